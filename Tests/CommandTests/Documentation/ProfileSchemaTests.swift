import Foundation
import TestSupport
import Testing

/// The committed JSON schema, which `make schema` regenerates, and the first errors that a new user sees.
@Suite(.waiting) struct ProfileSchemaTests {
  private static func text(_ path: String) throws -> String {
    try String(contentsOf: Scratch.checkout.appending(path: path), encoding: .utf8)
  }

  @Test func `the committed schema is what the program prints`() throws {
    let outcome = try Scratch().run(["schema"])
    #expect(outcome.status == 0 && outcome.errors.isEmpty)
    #expect(outcome.output == (try Self.text("docs/profile.schema.json")), "run `make schema`")
  }

  @Test func `the profile reference contains the table that the program prints`() throws {
    let table = try Scratch().run(["schema", "--reference"]).output
    #expect(try Self.text("docs/profile.md").contains("\n\n\(table)\n"))
  }

  @Test(arguments: try profiles()) func `each shipped profile points editors to the schema`(profile: String) throws {
    #expect(try Self.text(profile).hasPrefix("# yaml-language-server: $schema=../docs/profile.schema.json\n"))
  }

  /// This is what an editor's language server or a pre-commit hook would report.
  @Test(.enabled(if: LocalAWS.has("check-jsonschema"), "needs check-jsonschema: Scripts/install-python-tools"))
  func `a JSON Schema validator accepts the shipped profiles and reports errors`() throws {
    let scratch = try Scratch()
    let schema = Scratch.checkout.appending(path: "docs/profile.schema.json").path
    try scratch.write("cluster: a\nrelease: 8.3.0\nnodes: {count: 0, host: k.example}\nbrokr: {}\n", to: "bad.yaml")
    let outcome = try scratch.shell(
      "check-jsonschema --schemafile '\(schema)' profiles/*.yaml bad.yaml",
      environment: LocalAWS.environment
    )
    #expect(outcome.status == 1)
    #expect(!outcome.output.contains("profiles/"), "\(outcome.output)")
    #expect(outcome.output.contains("'brokr' was unexpected"))
    #expect(outcome.output.contains("0 is less than the minimum of 1"))
  }

  private static func profiles() throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: Scratch.checkout.appending(path: "profiles").path).sorted()
      .map { "profiles/\($0)" }
  }

  @Test(arguments: ["", "\n", "# nothing yet\n"])
  func `the help for an empty profile shows a starting point`(text: String) throws {
    let scratch = try Scratch()
    try scratch.write(text, to: "profiles/new.yaml")
    let outcome = try scratch.run(["check", "new"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains("profiles/new.yaml:1:1: error: this profile is empty [yaml-empty]\n"))
    let help = try #require(outcome.errors.split(separator: "help: ").last)
    // The suggested lines must be a valid profile.
    let lines = help.split(separator: "\n").dropFirst().map { String($0.dropFirst(4)) }
    #expect(lines.count == 4)
    try scratch.write(lines.joined(separator: "\n"), to: "profiles/new.yaml")
    #expect(try scratch.run(["check", "new"]).status == 0)
  }

  @Test func `a duplicate key doesn't hide other errors`() throws {
    let scratch = try Scratch()
    try scratch.write(
      "cluster: a\ncluster: b\nrelease: 8.3.0\nnodes: {count: 0, host: k.example}\nbroker: {log.retention.hours: soon}\n",
      to: "profiles/new.yaml"
    )
    let errors = try scratch.run(["check", "new"]).errors
    #expect(errors.contains("new.yaml:2:1: error: duplicate key `cluster`"))
    #expect(errors.contains("new.yaml:4:16: error: `nodes.count` must be between 1 and 1000, but is 0"))
    #expect(errors.contains("new.yaml:5:31: error: invalid value `soon` for `broker.log.retention.hours`"))
  }
}
