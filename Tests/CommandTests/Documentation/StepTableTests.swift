import Foundation
import TestSupport
import Testing

/// Keeps the step tables in docs/node.md in sync with the comment on each boot step.
@Suite struct StepTableTests {
  /// The step names listed in BootScript.swift.
  private static func steps() throws -> Set<String> {
    let list = Scratch.checkout.appending(path: "Sources/Bootstrap/BootScript.swift")
    let properties = try String(contentsOf: list, encoding: .utf8).matches(of: #/ \.step\(\.(\w+)/#).map(\.1)
    return Set(properties.map { String($0).replacing(/[A-Z]/) { "-" + $0.0.lowercased() } })
  }

  /// The first sentence of the comment at the top of a step's file.
  private static func comment(of step: Substring) throws -> String {
    let file = Scratch.checkout.appending(path: "Sources/Bootstrap/Steps/\(step).sh")
    return try String(contentsOf: file, encoding: .utf8).split(separator: "\n").dropFirst().prefix {
      $0.hasPrefix("# ")
    }
    .map { $0.dropFirst(2) }.joined(separator: " ").replacing(/\. [A-Z].*/, with: ".")
  }

  @Test func `the boot page describes each step with the step's own comment`() throws {
    let page = Scratch.checkout.appending(path: "docs/node.md")
    let text = try String(contentsOf: page, encoding: .utf8)
    let row = #/\| `([a-z0-9-]+)` \| .* \| (.*) \|\n/#
    let renewed = try text.replacing(row) { "| `\($0.1)` | \(try Self.comment(of: $0.1)) | \($0.2) |\n" }
    if ProcessInfo.processInfo.environment["RENEW_GOLDENS"] != nil {
      return try Data(renewed.utf8).write(to: page)
    }
    let known = Set(text.split(separator: "\n"))
    #expect(renewed.split(separator: "\n").filter { !known.contains($0) } == [], "run `make goldens` to update")
    #expect(text.matches(of: row).map { String($0.1) }.sorted() == (try Self.steps().sorted()), "one row per step")
  }
}
