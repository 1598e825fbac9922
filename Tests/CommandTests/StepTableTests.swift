import Foundation
import TestSupport
import Testing

/// The tables of docs/boot.md, which say of each boot step what the comment before it says.
@Suite struct StepTableTests {
  /// The steps of a boot, by their names in the list of the script's parts.
  private static func steps() throws -> Set<String> {
    let list = Scratch.checkout.appending(path: "Sources/Bootstrap/BootScript.swift")
    return Set(try String(contentsOf: list, encoding: .utf8).matches(of: #/ \.step\("(.+?)"/#).map { String($0.1) })
  }

  /// The lines of a comment between the first line of a step's file and its function, as one.
  private static func comment(of step: Substring) throws -> String {
    let file = Scratch.checkout.appending(path: "Sources/Bootstrap/Steps/\(step).sh")
    return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst().prefix {
      $0.hasPrefix("# ")
    }
    .map { $0.dropFirst(2) }.joined(separator: " ")
  }

  @Test func `the page says of every step what its comment says`() throws {
    let page = Scratch.checkout.appending(path: "docs/boot.md")
    let text = try String(contentsOf: page, encoding: .utf8)
    let row = #/\| `([a-z0-9-]+)` \| .* \| (.*) \|\n/#
    let renewed = try text.replacing(row) { "| `\($0.1)` | \(try Self.comment(of: $0.1)) | \($0.2) |\n" }
    if ProcessInfo.processInfo.environment["RENEW_GOLDENS"] != nil { try Data(renewed.utf8).write(to: page) }
    let known = Set(text.split(separator: "\n"))
    #expect(renewed.split(separator: "\n").filter { !known.contains($0) } == [], "`make goldens` renews them")
    #expect(text.matches(of: row).map { String($0.1) }.sorted() == (try Self.steps().sorted()), "each has one row")
  }
}
