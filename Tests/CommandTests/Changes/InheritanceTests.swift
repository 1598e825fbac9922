import Foundation
import TestSupport
import Testing

/// What a cluster of version 0.13 keeps, although a new one would not get it.
@Suite(.waiting) struct InheritanceTests {
  private func released() throws -> Scratch {
    let scratch = try Scratch()
    try #require(try scratch.shell("cp -R '\(Scratch.checkout.path)'/Tests/Released/9abb0e1/. .").status == 0)
    return scratch
  }

  /// The ports that the VPC can reach, and the metadata hop limit.
  private func access(_ arguments: [String], in scratch: Scratch) throws -> String {
    let outcome = try scratch.run(["render", "open"] + arguments)
    try #require(outcome.status == 0, "\(outcome)")
    let ports = try scratch.description(of: "open").ports(openTo: "vpc")?.map(String.init).joined(separator: " ")
    let template = try scratch.read("output/open/broker-1/launch-template.json")
    let limit = template.firstMatch(of: #/HopLimit": (\d)/#)?.1 ?? "none"
    return "\(ports ?? "none"), \(limit)"
  }

  @Test func `the VPC and the connectors keep their access in every later render, also on a new port`() throws {
    let scratch = try released()
    #expect(try access([], in: scratch) == "29092 8083, 2")
    #expect(try access(["--set", "services=[broker, connect, schema-registry]"], in: scratch) == "29092 8081 8083, 2")
  }

  @Test func `a cluster that has never run inherits nothing`() throws {
    #expect(try access(["--not-launched"], in: released()) == "none, 1")
  }

  @Test func `a fatal setting that already runs stays a warning`() throws {
    let scratch = try released()
    func findings(_ arguments: String...) throws -> Set<Substring> {
      let errors = try scratch.run(["render", "risky"] + arguments).errors
      return Set(errors.matches(of: /(warning|error): .*\[(open-to-the-world|wrong-unit)\]/).map { $0.1 + " " + $0.2 })
    }
    for _ in 1...2 { #expect(try findings() == ["warning open-to-the-world", "warning wrong-unit"]) }
    #expect(try findings("--set", "broker.log.retention.ms=24").contains("error wrong-unit"))
    #expect(try findings("--output", "empty").contains("error open-to-the-world"))
  }
}
