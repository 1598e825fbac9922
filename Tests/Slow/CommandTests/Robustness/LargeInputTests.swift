import Foundation
import TestSupport
import Testing

/// Inputs of up to 1 MiB that are entirely invalid or unrealistically large.
///
/// Each once took minutes or longer because of a search that was repeated for every item.
struct LargeInputTests {
  private static let head = "cluster: dev\nrelease: 8.3.0\nnodes: {count: 1, host: a.example}\n"

  private static func repeated(_ number: Int, _ item: (Int) -> String) -> String {
    (0..<number).map(item).joined()
  }

  private static let shapes: [(name: String, make: @Sendable () -> String)] = [
    ("unknown keys", { head + repeated(30_000) { "key\($0): 1\n" } }),
    ("keys twice", { head + repeated(30_000) { _ in "cluster: a\n" } }),
    ("unknown aliases", { head + "x: [" + repeated(30_000) { "&a\($0) 1, *b\($0), " } + "]\n" }),
    ("broker properties", { head + "broker:\n" + repeated(30_000) { "  log.retention.hoars\($0): 1\n" } }),
    ("near misses", { head + "broker:\n" + repeated(900) { "  log.retention.hoars\($0): 1\n" } }),
    ("ids of on", { head + "services: {broker: {on: [" + repeated(40_000) { "\($0 + 5)," } + "]}}\n" }),
    ("variables", { head + "services: {broker: {environment: {" + repeated(30_000) { "V\($0): 1, " } + "}}}\n" }),
    ("listeners", { head + "listeners: [" + repeated(15_000) { "{name: L\($0), port: 1}, " } + "]\n" }),
    ("ranges", { head + "network: {clients: [" + repeated(40_000) { "10.\($0 / 256).\($0 % 256).0/24, " } + "]}\n" }),
    ("files", { head + "cloud_config: {write_files: [" + repeated(20_000) { "{path: x\($0)}, " } + "]}\n" }),
    ("commands", { head + "cloud_config: {runcmd: [" + repeated(40_000) { "\($0)," } + "]}\n" }),
    (
      "nodes", { "cluster: dev\nrelease: 8.3.0\nnodes: [" + repeated(15_000) { "{id: \($0), host: h\($0)}, " } + "]\n" }
    ),
    ("a long line", { "{" + repeated(30_000) { "key\($0): 1, " } + "}" }),
    ("marks", { head + "x: a" + String(repeating: "\u{301}", count: 400_000) + "\n" }),
  ]

  @Test(.timeLimit(.minutes(45)), arguments: shapes.map(\.name))
  func `a huge invalid profile is rejected with bounded output`(_ name: String) throws {
    let make = try #require(Self.shapes.first { $0.name == name }).make
    let scratch = try Scratch()
    try scratch.write(make(), to: "p.yaml")
    for arguments in [["check", "p.yaml"], ["check", "--json", "p.yaml"]] {
      let outcome = try scratch.run(arguments)
      #expect(outcome.status == 1)
      #expect(outcome.output.utf8.count + outcome.errors.utf8.count < 200_000)
    }
  }

  @Test func `diagnostics beyond the limit are summarized in one line, in text and in JSON`() throws {
    let scratch = try Scratch()
    try scratch.write(Self.head + Self.repeated(1_000) { "key\($0): 1\n" }, to: "p.yaml")
    let text = try scratch.run(["check", "p.yaml"])
    #expect(text.status == 1)
    #expect(text.errors.matches(of: /p.yaml:\d+:1: error: unknown key/).count == 100)
    #expect(
      text.errors.contains(
        """
        p.yaml:104:1: error: 900 more errors not shown, starting at this line [more-findings]
          key100: 1
          ^~~~~~
          help: fix the first 100 and run the command again

        """
      )
    )
    struct ExpectedDiagnostic: Decodable {
      let id: String
      let message: String
      let line: Int?
    }
    let json = try scratch.run(["check", "--json", "p.yaml"])
    #expect(json.status == 1)
    let diagnostics = try JSONDecoder().decode([ExpectedDiagnostic].self, from: json.bytes)
    #expect(diagnostics.count == 101)
    #expect(diagnostics.last?.id == "more-findings" && diagnostics.last?.line == 104)
    #expect(diagnostics.last?.message == "900 more errors not shown, starting at this line")
  }

  @Test(.timeLimit(.minutes(45)))
  func `a long value for a thousand nodes is rejected before it is copied to each`() throws {
    let scratch = try Scratch()
    let nodes =
      "cluster: dev\nrelease: 8.3.0\nnodes: {count: 1000, host: 'a{id}.example', zones: [us-east-1a, us-east-1b, us-east-1c]}\n"
    let value = String(repeating: "$-", count: 250_000)
    try scratch.write(nodes + "services: {broker: {environment: {A: '\(value)'}}}\n", to: "p.yaml")
    let outcome = try scratch.run(["check", "p.yaml"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors == """
        p.yaml:1:10: error: the compose files of 1000 nodes total more than 8388608 bytes [too-much-output]
          cluster: dev
                   ^~~
          help: shorten or remove long values in the profile

        """
    )
  }

  /// Large settings for a profile with a thousand nodes.
  ///
  /// Each once took minutes.
  private static let products: [(name: String, more: @Sendable () -> String)] = [
    ("properties", { "broker: {" + repeated(300) { "my.plugin.a\($0): 1, " } + "}\n" }),
    ("listeners", { "listeners: [" + repeated(900) { "{name: L\($0), port: \($0 + 10_000)}, " } + "]\n" }),
    ("variables", { "services: {broker: {environment: {" + repeated(900) { "V\($0): 1, " } + "}}}\n" }),
    // Dollar signs are doubled in compose files, so the limit is only reached near the last node.
    ("dollars", { "services: {broker: {environment: {A: '" + String(repeating: "$", count: 4_200) + "'}}}\n" }),
    ("services", { "services: {broker: , " + repeated(300) { "s\($0): {image: 'a:1.0.0'}, " } + "}\n" }),
    ("a file", { "cloud_config: {write_files: [{path: /a, content: \(String(repeating: "a", count: 900_000))}]}\n" }),
  ]

  @Test(.timeLimit(.minutes(45)), arguments: products.map(\.name))
  func `a thousand large nodes are rejected before all are rendered`(_ name: String) throws {
    let more = try #require(Self.products.first { $0.name == name }).more
    let scratch = try Scratch()
    let nodes = "cluster: dev\nrelease: 8.3.0\nnodes: {count: 1000, host: 'a{id}.example'}\n"
    try scratch.write(nodes + more(), to: "p.yaml")
    let outcome = try scratch.run(["check", "p.yaml"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(" of 1000 nodes "), "\(outcome.errors)")
  }

  private static let files: [(name: String, make: @Sendable () -> String)] = [
    ("ports", { "    ports: [" + repeated(30_000) { "'\($0 + 10_000):\($0)', " } + "]\n" }),
    (
      "variables in variables",
      { "    labels: ['" + repeated(100_000) { _ in "${A:-" } + String(repeating: "}", count: 100_000) + "']\n" }
    ),
  ]

  @Test(.timeLimit(.minutes(45)), arguments: files.map(\.name))
  func `a 1 MiB upstream file is processed quickly`(_ name: String) throws {
    let more = try #require(Self.files.first { $0.name == name }).make
    let scratch = try Scratch()
    try scratch.write(Self.head, to: "p.yaml")
    let broker = "  broker:\n    image: confluentinc/cp-kafka:8.3.0\n    environment: {KAFKA_NODE_ID: 1}\n"
    try scratch.write("services:\n" + broker + more(), to: "u.yml")
    let outcome = try scratch.run(["render", "p.yaml", "--upstream", "u.yml"])
    #expect([0, 1].contains(outcome.status) && outcome.errors.utf8.count < 200_000)
  }

  @Test func `--set may be given at most 1000 times`() throws {
    let scratch = try Scratch()
    let set = (0..<1_001).flatMap { ["--set", "broker.my.plugin.\($0 % 7)=1"] }
    let outcome = try scratch.run(["check", "dev"] + set)
    #expect(outcome.status == 64)
    #expect(
      outcome.errors.hasPrefix(
        """
        kafka-cloud-init: error: `--set` is given 1001 times; the limit is 1000 [too-many-overrides]
          help: move the values to a profile that extends this one

        """
      )
    )
    #expect(try scratch.run(["check", "dev"] + set.dropLast(2)).status == 0)
  }
}
