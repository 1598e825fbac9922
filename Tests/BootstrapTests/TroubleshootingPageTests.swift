import Foundation
import Testing

/// docs/troubleshooting.md, which people search for their instance's message, compared with the messages of the steps.
struct TroubleshootingPageTests {
  /// The messages that start the page's list items, split at `…`.
  private let phrases: [[String]]
  private let script: String

  init() throws {
    let page = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "../../docs/troubleshooting.md")
    phrases = try String(contentsOf: page, encoding: .utf8).split(separator: "\n").filter { $0.hasPrefix("- `") }
      .flatMap { row in row.prefix(upTo: row.firstRange(of: "`: ")?.upperBound ?? row.endIndex).matches(of: /`([^`]+)`/)
      }
      .map { $0.output.1.components(separatedBy: "…") }
    script = try stepFiles.map { try String(contentsOfFile: "\(steps)/\($0)", encoding: .utf8) }.joined()
  }

  /// The quoted arguments of some commands in the scripts, with `…` for variables and substitutions.
  private func texts(after words: String) throws -> [String] {
    try script.matches(of: Regex<(Substring, Substring)>("\\b(?:\(words)) \"([^\"]+)\"")).map {
      $0.output.1.replacing(/\${[^}]*}|\$\([^)]*\)|\$\w+/, with: "…").description
    }
  }

  private func has(_ text: String, _ phrase: [String]) -> Bool {
    var rest = text[...]
    for part in phrase where !part.isEmpty {
      guard let place = rest.firstRange(of: part) else { return false }
      rest = rest[place.upperBound...]
    }
    return true
  }

  @Test func `every error message is on the page`() throws {
    let reasons = try texts(after: "fail").filter {
      $0.contains(/[a-z]/)
    }
    #expect(reasons.count > 20)
    #expect(reasons.filter { reason in !phrases.contains { has(reason, $0) } } == [])
  }

  @Test func `every message on the page still exists`() throws {
    // `count_under_replicated` prints its message after the awk variable `all`.
    let said =
      try texts(after: "fail|echo|all")
      + script.components(separatedBy: "\n").filter { $0.contains(#/ echo |_MESSAGE=/#) }
    #expect(phrases.count > 15)
    // These messages come from mount and dnf.
    let ours = phrases.filter { !$0[0].hasPrefix("mount:") && !$0[0].hasPrefix("Failed to download metadata") }
    #expect(ours.filter { phrase in !said.contains { has($0, phrase) } } == [])
  }
}
