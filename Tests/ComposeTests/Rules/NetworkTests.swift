import TestSupport
import Testing
import YAML

/// The subnets of a compose file's networks.
@Suite struct NetworkTests {
  private static let small = profile(nodes: 1, "services: [zookeeper, broker]")

  private func upstream(_ top: String, broker: String = "") -> String {
    """
    services:
      zookeeper:
        image: confluentinc/cp-zookeeper:5.3.1
        environment: {ZOOKEEPER_CLIENT_PORT: 2181}
        \(broker)
      broker:
        image: confluentinc/cp-kafka:5.3.1
        environment: {KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181'}
        \(broker)
    \(top)

    """
  }

  @Test func `the generated file leaves subnets to Docker's daemon configuration`() throws {
    #expect(try composed(Self.small).node.mapping?["networks"] == nil)
  }

  @Test(arguments: [
    "networks: {default: {ipam: {config: [{subnet: 10.9.0.0/24}]}}}",
    "networks: {default: {driver: macvlan}}",
  ])
  func `a file's own settings for the default network are kept`(_ top: String) throws {
    #expect(try composed(Self.small, upstream: upstream(top)).yaml.hasSuffix("\n\(top)\n"))
  }

  @Test(arguments: ["default", "front"])
  func `a subnet that overlaps a node's address is rejected`(_ name: String) throws {
    let node = "{id: 1, host: kafka.example.com, address: 10.9.7.5}"
    let profile = "cluster: test\nrelease: 5.3.1\nnodes: [\(node)]\nservices: [zookeeper, broker]\n"
    let text = MarkedText(upstream("networks: {\(name): {ipam: {config: [{subnet: «10.9.0.0/16»}]}}}"))
    let expected = ExpectedDiagnostic.error("container-range", notes: 1)
    let diagnostics = edit(try cluster(profile), node: 0, upstream: text.source).diagnostics
    #expect(diagnostics.withoutRoutineNotes.map(\.withoutNotes) == text.diagnostics([expected]).map(\.withoutNotes))
  }

  @Test(arguments: ["", "container_name: kafka1"])
  func `a container is named after its service, as the boot steps expect`(_ line: String) throws {
    let services = try composed(Self.small, upstream: upstream("", broker: line)).node.mapping?["services"]?.mapping
    #expect(services?["broker"]?.mapping?["container_name"]?.scalar?.text == "broker")
    #expect(services?["zookeeper"]?.mapping?["container_name"]?.scalar?.text == "zookeeper")
  }
}
