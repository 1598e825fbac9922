import Arguments
import Diagnostics
import Pages
import Platform
import Text

/// Prints a page or a section of the manual.
enum HelpCommand {
  /// A common word is in a hundred sections.
  private static let maxOtherMatches: Int = 12
  /// Longer lines are hard to read.
  private static let maxWidth: Int = 100

  static func run(_ invocation: Invocation) throws(FileError) -> ExitStatus {
    let (words, color) = (invocation.operands, invocation.value(of: .color) ?? .auto)
    let page = ManualPage.all.first { [$0.name, "\($0.name).md", "docs/\($0.name).md"].contains(words[0]) }
    if let page, words.count == 1 { return try show(page.text, color: color) }

    let query = words.dropFirst(page == nil ? 0 : 1).joined(separator: " ")
    let matches: [ManualSection] = Manual.sections(matching: query, in: page)
    guard let best = matches.first else {
      report([missingTopic(query, in: page)], color: color)
      return .usage
    }
    return try show(best.markdown + seeAlso(matches.dropFirst()), color: color)
  }

  private static func seeAlso(_ others: ArraySlice<ManualSection>) -> String {
    if others.isEmpty { return "" }
    let items: [String] = others.prefix(maxOtherMatches).map { "- `help \($0.page) \($0.anchor)`: \($0.title)\n" }
    let omitted: Int = others.count - items.count
    return "\n## See also\n\n\(items.joined())"
      + (omitted > 0 ? "- \(omitted) more: add a word to narrow the search\n" : "")
  }

  private static func show(_ markdown: String, color: ColorChoice) throws(FileError) -> ExitStatus {
    guard let columns = terminalColumns() else {
      try printOutput(markdown)
      return .success
    }
    try showInPager(TerminalPage.text(of: markdown, width: min(columns, maxWidth), isColored: color.isOnOutput))
    return .success
  }

  private static func missingTopic(_ query: String, in page: ManualPage?) -> Diagnostic {
    if let page {
      let help = "use one of \(formattedList(page.sections.map(\.anchor), "or"))"
      return Diagnostic(.error, .usage, "the page `\(page.name)` has no section \(quoted(query))", at: nil, help: help)
    }
    let topics = Program.kafkaCloudInit.commands.map(\.name) + ManualPage.all.map(\.name)
    let help =
      nearest(to: query, in: topics).map { "did you mean `\($0)`?" }
      ?? "run `kafka-cloud-init help` to list the commands and pages"
    return Diagnostic(.error, .usage, "no command, page or section matches \(quoted(query))", at: nil, help: help)
  }
}
