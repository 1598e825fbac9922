import Foundation
import TestSupport
import Testing

/// People copy a code block with the indentation that it has in the raw file, or in what `help` shows on a terminal.
@Suite(.waiting) struct PastedBlockTests {
  private func trimmed(_ text: String) -> [String] {
    text.components(separatedBy: "\n").map { $0.trimmingCharacters(in: .whitespaces) }
  }

  /// Each block of the page, as the text has it.
  private func copies(of page: MarkdownPage, from text: String) throws -> [(block: MarkdownPage.Block, copy: String)] {
    let (lines, trimmedLines) = (text.components(separatedBy: "\n"), trimmed(text))
    var start = 0
    return try page.blocks.map { block in
      let range = try #require(trimmedLines[start...].firstRange(of: trimmed(block.text).dropLast()), "\(block.text)")
      start = range.upperBound
      return (block, lines[range].joined(separator: "\n") + "\n")
    }
  }

  @Test(arguments: MarkdownPage.paths) func `each block survives pasting`(path: String) throws {
    let page = try MarkdownPage(path)
    let texts = [page.text] + (path.hasPrefix("docs/") ? [try helpOnTerminal(path)] : [])
    let pasted = try texts.flatMap { try copies(of: page, from: $0) }
    let sensitive = pasted.filter { ["yaml", "python"].contains($0.block.language) }
    #expect(sensitive.filter { $0.copy != $0.block.text }.map(\.copy) == [])

    // An interactive shell reads each block, with history expansion, but runs none.
    let commands = pasted.filter { $0.block.language == "sh" }.map(\.copy)
    let input = commands.map { "if false; then\n\($0)fi; echo read\n" }.joined()
    let outcome = try Scratch().execute(
      ["/usr/bin/env", "HISTFILE=", "setsid", "--wait", "bash", "--norc", "--noediting", "-i"],
      input: Data(input.utf8)
    )
    let errors = outcome.errors.matches(of: /bash: (?!cannot set terminal|no job control).*/).map(\.0)
    #expect(errors == [] && outcome.output == String(repeating: "read\n", count: commands.count))
  }
}
