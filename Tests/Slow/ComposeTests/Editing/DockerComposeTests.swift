import Diagnostics
import Foundation
import TestSupport
import Testing
import YAML

@testable import ComposeTests

/// Checks that the real docker-compose accepts every generated file and reads it as intended.
@Suite(.waiting, .enabled(if: hasCompose, "needs Compose 2: Scripts/unpack-tools compose"))
struct DockerComposeTests {
  /// The output of `docker-compose config`, given a node's `.env`.
  private func config(_ file: ComposedFile, sourceLocation: SourceLocation = #_sourceLocation) throws -> YAMLNode {
    let directory = try TemporaryDirectory()
    let variables = [
      "APPLICATION_SECRET=s", "KAFKA_MANAGER_PASSWORD=p", "KAFKA_UI_PASSWORD=p", "GRAFANA_PASSWORD=p",
      "STORE_PASSWORD=p", "LOCAL_IPV4=10.0.1.11", "X=taken", "id=taken",
    ]
    try directory.write(file.yaml, to: "docker-compose.yml")
    try directory.write(variables.joined(separator: "\n") + "\n", to: ".env")
    let result = try run(["docker-compose", "config"], in: directory)
    #expect(result.status == 0, "\(result.errors)", sourceLocation: sourceLocation)
    var diagnostics = DiagnosticCollector()
    let node = YAMLNode.parse(Source(name: "config", text: result.output), into: &diagnostics)
    return try #require(node, "\(diagnostics.diagnostics)", sourceLocation: sourceLocation)
  }

  /// Expects docker-compose to list the same services as the files define.
  func expectServices(of files: [ComposedFile], sourceLocation: SourceLocation = #_sourceLocation) throws {
    for file in files {
      let config = try config(file, sourceLocation: sourceLocation)
      #expect(ComposedFile(config).services.sorted() == file.services.sorted(), sourceLocation: sourceLocation)
    }
  }

  @Test func `docker-compose accepts every node's file and lists its services`() throws {
    let profiles = [
      (profile(nodes: 1), 1), (profile(nodes: 3), 3), (profile(nodes: 1, everything), 1),
      (profile(nodes: 4, everything), 4),
      (addressed + everything, 3), (CustomServiceTests.text, 3),
      (profile(nodes: 1, "services: [zookeeper, broker]"), 1),
      (profile(nodes: 1, "listeners: [{name: A, port: 1, advertise: local-ipv4}]"), 1),
      (profile(nodes: 2, "metrics: {}"), 2),
    ]
    try expectServices(of: profiles.flatMap { text, nodes in try (0..<nodes).map { try composed(text, node: $0) } })
  }

  @Test func `docker-compose accepts a file whose services were renamed`() throws {
    let file = try RecognitionTests.generatedFile()
    try expectServices(of: [file])
  }

  @Test func `docker-compose accepts the merged and corrected settings`() throws {
    try expectServices(of: LocalSettingTests.brokerCases.map { try LocalSettingTests.file($0.0) })
    try expectServices(
      of: LocalSettingTests.networkCases.map { try LocalSettingTests.file("", "networks: {default: \($0.0)}") }
    )
  }

  @Test func `profile values survive docker-compose unchanged`() throws {
    let values = [
      "a'b", "a\"b", "$(id)", "`id`", "${X}", "${X:-y}", "${", "$X", "$$", "$", "%s", "-rf", "a: b", "a #b", "yes",
      "0755",
      "1e3", "22:22", "~", "null", "", " a ", "{}", "*a", "&a", "!a", "|", "é", "日本", "🙂", "\\n", "a\\b",
      String(repeating: "$'\" ", count: 1000),
    ]
    func entries(_ prefix: String) -> String {
      values.enumerated().map { index, value in
        "\(prefix)\(index): \"" + value.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
      }.joined(separator: ", ")
    }
    let text = profile(
      nodes: 1,
      "broker: {\(entries("com.example.v"))}\nservices: {broker: {environment: {\(entries("V"))}}, zookeeper: }"
    )
    // docker-compose prints a compose file, so dollar signs are still doubled.
    let environment = ComposedFile(try config(try composed(text, allowing: ["misread-value", "literal-placeholder"])))
      .containerEnvironment("broker")
    for (index, value) in values.enumerated() {
      #expect(environment["KAFKA_COM_EXAMPLE_V\(index)"] == value)
      #expect(environment["V\(index)"] == value)
    }
  }

  @Test func `docker-compose reads the node's variables from the env file`() throws {
    let file = try composed(profile(nodes: 1, "listeners: [{name: A, port: 1, advertise: local-ipv4}]"))
    let config = ComposedFile(try config(file))
    #expect(config.environment("kafka-manager")["APPLICATION_SECRET"] == "s")
    #expect(config.environment("kafka-manager")["KAFKA_MANAGER_PASSWORD"] == "p")
    #expect(config.environment("broker")["KAFKA_ADVERTISED_LISTENERS"] == "A://10.0.1.11:1")
  }
}
