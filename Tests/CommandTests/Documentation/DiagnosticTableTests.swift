import Foundation
import TestSupport
import Testing

/// The table in docs/findings.md, which the `findings` command prints.
@Suite(.waiting) struct DiagnosticTableTests {
  private struct Row: Decodable, Equatable {
    let id: String
    var meaning, remedy: String
  }

  /// The matches of a Perl regular expression in the Swift sources, sorted.
  private static func matches(of expression: String) throws -> [String] {
    let sources = Scratch.checkout.appending(path: "Sources").path
    return try Scratch().execute(["/usr/bin/env", "grep", "-rhoP", "--include=*.swift", expression, sources])
      .output.split(separator: "\n").map(String.init).sorted()
  }

  private static func declaredIDs() throws -> [String] { try matches(of: #"static let \w+: Self = \.init\("\K[^"]+"#) }

  /// The expected rows of the page.
  ///
  /// A cell is either an actual message of the program, or a hand-written sentence, which ends with a period and is
  /// kept. If a message was reworded, the row gets the new message with the longest common prefix.
  private static func renewed(_ rows: [Row]) throws -> [Row] {
    let said = DiagnosticRecorder.all
    return try declaredIDs().compactMap { id in
      let row = rows.first { $0.id == id }
      func fits(_ cell: String?, _ text: String?) -> Bool { cell.map { $0.hasSuffix(".") || $0 == text } ?? false }
      let texts = (said[id] ?? []).map { Row(id: id, meaning: $0.message, remedy: $0.help ?? "") }
      if let row,
        texts.isEmpty || texts.contains(where: { fits(row.meaning, $0.meaning) && fits(row.remedy, $0.remedy) })
      {
        return row
      }
      // For a new id, prefer the shortest message that doesn't quote an empty value.
      func likeness(_ text: Row) -> (Int, Int) {
        let length = text.meaning.contains("``") ? 1_000 : text.meaning.count + text.remedy.count
        return (text.meaning.commonPrefix(with: row?.meaning ?? "").count, -length)
      }
      guard var best = texts.max(by: { likeness($0) < likeness($1) }) else { return nil }
      if let row, row.meaning.hasSuffix(".") { best.meaning = row.meaning }
      if let row, row.remedy.hasSuffix(".") { best.remedy = row.remedy }
      return best
    }
  }

  @Test func `the page has an up-to-date row for every id`() throws {
    let page = Scratch.checkout.appending(path: "docs/findings.md")
    let text = try String(contentsOf: page, encoding: .utf8)
    let rows = text.matches(of: #/\| `(.+?)` \| (.*) \| (.*) \|\n/#).map {
      Row(id: String($0.1), meaning: String($0.2), remedy: String($0.3))
    }
    let renewed = try Self.renewed(rows)
    if ProcessInfo.processInfo.environment["RENEW_GOLDENS"] != nil {
      let head = text.prefix(upTo: text.firstRange(of: "| `")?.lowerBound ?? text.endIndex)
      let table = renewed.map { "| `\($0.id)` | \($0.meaning) | \($0.remedy) |\n" }.joined()
      try Data((head + table).utf8).write(to: page)
    } else {
      #expect(renewed.filter { !rows.contains($0) } == [], "`make goldens` renews them")
    }
    #expect(
      renewed.map(\.id) == (try Self.declaredIDs()),
      "add a row by hand for an id that no test triggers"
    )
    #expect(renewed.map(\.id) == Set(renewed.map(\.id)).sorted(), "an id is declared twice")
    #expect(Set(DiagnosticRecorder.all.keys).subtracting(renewed.map(\.id)) == [], "declare an id like the others")
    #expect(renewed.filter(\.remedy.isEmpty) == [], "add a remedy by hand for a diagnostic without help")
  }

  @Test func `the program prints the page`() throws {
    let rows = try JSONDecoder().decode([Row].self, from: Scratch().run(["findings", "--json"]).bytes)
    #expect(rows.map(\.id) == (try Self.declaredIDs()))
    #expect(rows.allSatisfy { !$0.meaning.isEmpty && !$0.remedy.isEmpty })
  }

  @Test func `findings explains a single id`() throws {
    let outcome = try Scratch().run(["findings", "yaml-tab"])
    #expect(
      outcome == Outcome(status: 0, bytes: Data("yaml-tab\n  A tab indents a line.\n  Use blanks.\n".utf8), errors: "")
    )
  }

  @Test func `a misspelt id gets a suggestion instead of the full list`() throws {
    let outcome = try Scratch().run(["findings", "yaml-tap"])
    #expect(outcome.status == 64 && outcome.errors.utf8.count < 250)
    #expect(outcome.errors.hasSuffix(" others [usage]\n  help: did you mean `yaml-tab`?\n"))
  }

  @Test func `every id is used in the sources`() throws {
    let declared = Set(try Self.matches(of: #"static let \K\w+(?=: Self = \.init\(")"#))
    #expect(declared.subtracting(try Self.matches(of: #"\.\K[a-z]\w+"#)) == ["codeOmitted"])
  }
}
