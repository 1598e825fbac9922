import Foundation
import TestSupport
import Testing

/// The code blocks of a page of the documentation.
struct MarkdownPage {
  struct Block {
    /// The first word after the opening fence; `sh` for an indented block.
    let language: String
    /// The second word after the opening fence, unless that is `name=NAME` or `edit=CLUSTERS`.
    let argument: String?
    /// That name, or for an indented block, the title of its step or section.
    let name: String?
    let text: String
    /// The clusters that `edit=` names; see ManualEditTests.
    var edit: String?
  }

  /// The pages for users and contributors, except those whose commands are not examples.
  static let paths =
    ["README.md", "ARCHITECTURE.md", "DESIGN.md"]
    + ((try? FileManager.default.subpathsOfDirectory(atPath: Scratch.checkout.appending(path: "docs").path)) ?? [])
    .filter { $0.hasSuffix(".md") }.sorted().map { "docs/\($0)" }

  /// The pages with a block in this language, and those that can't be read, so that their tests fail.
  static func paths(with language: String) -> [String] {
    paths.filter { (try? MarkdownPage($0))?.blocks.contains { $0.language == language } ?? true }
  }

  let text: String
  private(set) var blocks: [Block] = []

  init(_ path: String) throws { self.init(text: try Self.read(path)) }

  init(text: String) {
    self.text = text
    var lines = text.split(separator: "\n", omittingEmptySubsequences: false)[...]
    var (section, followsBlankLine) = ("", true)
    // A literal in the loop would be compiled for each line.
    let heading = #/(?:## |\*\*Step \d+: |<details><summary>)([\w ]+)/#
    while let line = lines.popFirst() {
      let indentation = line.prefix { $0 == " " }.count
      let content = line.dropFirst(indentation)
      func joined(_ lines: some Sequence<Substring>) -> String {
        lines.map { "\($0.dropFirst(indentation))\n" }.joined()
      }
      if let title = line.prefixMatch(of: heading) {
        section = String(title.1)
      } else if content.hasPrefix("```") {
        let info = content.dropFirst(3).split(separator: " ").map(String.init)
        let body = lines.prefix { !$0.drop { $0 == " " }.hasPrefix("```") }
        lines = lines.dropFirst(body.count + 1)
        let name = content.firstMatch(of: /name=(\S+)/).map { String($0.1) }
        blocks.append(
          Block(
            language: info.first ?? "",
            argument: info.dropFirst().first { !$0.contains("=") },
            name: name,
            text: joined(body),
            edit: content.firstMatch(of: /edit=(\w+)/).map { String($0.1) }
          )
        )
      } else if indentation >= 4 && followsBlankLine {
        let body = lines.prefix { $0.hasPrefix(line.prefix(indentation)) }
        lines = lines.dropFirst(body.count)
        blocks.append(Block(language: "sh", argument: nil, name: section, text: joined([line] + body)))
      }
      followsBlankLine = content.isEmpty
    }
  }

  /// The blocks with these names, without those that run on a node or a client.
  func code(_ names: String...) throws -> String {
    try names.map { name in
      let found = blocks.filter { $0.name == name && !$0.text.contains(/(sudo|kcat)\s/) }
      try #require(!found.isEmpty, "there is no block \(name)")
      return found.map(\.text).joined()
    }.joined()
  }

  /// Reads a file of the checkout.
  static func read(_ path: String) throws -> String {
    try String(contentsOf: Scratch.checkout.appending(path: path), encoding: .utf8)
  }
}
