import Foundation
import TestSupport
import Testing

/// The table in docs/findings.md, which the `findings` command prints.
@Suite(.waiting) struct DiagnosticTableTests {
  private struct Row: Decodable, Equatable {
    let id: String
    let meaning, remedy: String
  }

  /// The matches of a Perl regular expression in the Swift sources, sorted.
  private static func matches(of expression: String) throws -> [String] {
    let sources = Scratch.checkout.appending(path: "Sources").path
    return try Scratch().execute(["/usr/bin/env", "grep", "-rhoP", "--include=*.swift", expression, sources])
      .output.split(separator: "\n").map(String.init).sorted()
  }

  private static func declaredIDs() throws -> [String] { try matches(of: #"static let \w+: Self = \.init\("\K[^"]+"#) }

  @Test func `every id has a meaning in the page, and a remedy`() throws {
    let rows = try JSONDecoder().decode([Row].self, from: Scratch().run(["findings", "--json"]).bytes)
    #expect(rows.map(\.id) == (try Self.declaredIDs()))
    #expect(rows.filter { !$0.meaning.hasSuffix(".") || !$0.remedy.hasSuffix(".") } == [])
    #expect(Set(rows.map(\.id)).count == rows.count, "an id is declared twice")
    #expect(DiagnosticRecorder.ids.subtracting(rows.map(\.id)) == [], "declare an id like the others")
  }

  @Test func `findings explains a single id`() throws {
    let outcome = try Scratch().run(["findings", "yaml-tab"])
    #expect(
      outcome == Outcome(status: 0, bytes: Data("yaml-tab\n  A tab indents a line.\n  Use spaces.\n".utf8), errors: "")
    )
  }

  @Test func `a misspelt id gets a suggestion instead of the full list`() throws {
    let outcome = try Scratch().run(["findings", "yaml-tap"])
    #expect(outcome.status == 64 && outcome.errors.utf8.count < 250)
    #expect(outcome.errors.hasSuffix(" others [usage]\n  help: did you mean `yaml-tab`?\n"))
  }

  @Test func `every id is used in the sources`() throws {
    let declared = Set(try Self.matches(of: #"static let \K\w+(?=: Self = \.init\(")"#))
    #expect(declared.subtracting(try Self.matches(of: #"\.\K[a-z]\w+"#)) == [])
  }
}
