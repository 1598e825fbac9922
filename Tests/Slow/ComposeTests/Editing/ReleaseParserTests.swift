import Catalog
import Cluster
import Foundation
import TestSupport
import Testing

@testable import ComposeTests

@Suite(
  .waiting,
  .enabled(if: ReleaseParser.runtime != nil, "needs Kafka's jars: make kafka-runtime")
)
struct ReleaseParserTests {
  private static let metadata = ["LOCAL_IPV4": "10.0.1.11", "PUBLIC_HOSTNAME": "ec2-203-0-113-5.example.com"]

  private static let profiles = [
    profile(nodes: 1),
    profile(nodes: 2),
    profile(nodes: 3),
    addressed,
    profile(
      nodes: 3,
      """
      listeners:
      - {name: INSIDE, port: 29092, advertise: local-ipv4}
      - {name: OUTSIDE, port: 19092, advertise: public-hostname}
      - {name: NAMED, port: 39092, advertise: 'b{id}.kafka.example.com'}
      """
    ),
    profile(
      nodes: 1,
      """
      broker:
        log.retention.hours: 72
        log.cleanup.policy: compact,delete
        log.cleaner.min.cleanable.ratio: 0.5
        auto.leader.rebalance.enable: TRUE
        sasl.kerberos.kinit.cmd: 'a$b ${c} "d" %e'
      """
    ),
    "cluster: a\nrelease: 5.3.1\nnodes: {count: 3, first_id: 100000, host: 'k{id}.example', zones: [eu-west-1a]}\n",
  ]

  @Test(arguments: profiles) func `Kafka accepts every broker's environment and knows all its properties`(
    _ profile: String
  ) throws {
    let environment = try composed(profile, node: try cluster(profile).topology.nodes.count - 1)
      .containerEnvironment("broker", Self.metadata)
    // Confluent's wrapper reads the first. The image reads the second, but also turns it into a property.
    let answer = try ReleaseParser.shared.answer(to: environment, of: "kafka")
    #expect(answer == "accepted; not Kafka's: confluent.support.metrics.enable heap.opts")
  }

  @Test(arguments: profiles.filter { !$0.contains("listeners") && !$0.contains("broker:") })
  func `ZooKeeper accepts every server's environment`(_ profile: String) throws {
    let environment = try composed(profile).containerEnvironment("zookeeper")
    let answer = try ReleaseParser.shared.answer(to: environment, of: "zookeeper")
    #expect(answer == "accepted")
  }

  /// A cluster with a given release, size and metadata service.
  struct Case: CustomTestStringConvertible {
    let release: Release
    let nodes: Int
    /// `zookeeper`, `controller`, or nil for combined mode.
    let service: String?

    var testDescription: String { "\(release.version), \(service ?? "combined"), \(nodes)" }
  }

  private static let cases = ReleaseLine.all.compactMap { line in
    Release.all.first { $0.line.major == line.major && $0.line.minor == line.minor }
  }.flatMap { release in
    release.modes.flatMap { $0 == .zookeeper ? ["zookeeper"] : ["controller", nil] }.flatMap { service in
      [1, 3].map { Case(release: release, nodes: $0, service: service) }
    }
  }

  @Test(arguments: cases) func `every release line is accepted in each mode, on one node and on three`(_ one: Case)
    throws
  {
    let services = [one.service, "broker"].compactMap(\.self).joined(separator: ", ")
    try expectAccepted(profile(nodes: one.nodes, release: one.release.version, "services: [\(services)]"), one)
  }

  @Test(arguments: cases.filter { $0.service == "controller" && $0.nodes == 3 })
  func `controllers are accepted with metrics and with a custom image`(_ one: Case) throws {
    let (version, custom) = (one.release.version, "{image: 'example.com/kafka:\(one.release.version)'}")
    try expectAccepted(profile(nodes: 3, release: version, "services: [controller, broker]\nmetrics: {}"), one)
    try expectAccepted(profile(nodes: 3, release: version, "services: {controller: \(custom), broker: }"), one)
  }

  private func expectAccepted(_ profile: String, _ one: Case) throws {
    let file = try composed(profile, node: one.nodes - 1)
    for service in ["zookeeper", "controller", "broker"] where file.services.contains(service) {
      let component = service == "zookeeper" ? "zookeeper" : "kafka"
      let answer = try ReleaseParser.shared.answer(
        to: file.containerEnvironment(service),
        of: component,
        release: one.release.version
      )
      // Confluent's wrapper reads the first up to 5.5. The image turns the heap variable into a property up to 8.0.
      let foreign = answer.split(separator: ";").dropFirst().joined()
        .replacing("confluent.support.metrics.enable", with: "").replacing("heap.opts", with: "")
        .trimmingCharacters(in: .whitespaces)
      #expect(answer.hasPrefix("accepted") && ["", "not Kafka's:"].contains(foreign), "\(service): \(answer)")
    }
  }

  @Test(arguments: Set(cases.map(\.release.version)).sorted())
  func `properties with underscores and hyphens reach Kafka under the right names`(_ release: String) throws {
    let broker = """
      listeners: [{name: CLIENT_TLS, port: 9094}]
      broker:
        com.example.plug_in.some-thing_else: x
        listener.name.client_tls.num.network.threads: 3
        listener.name.client_tls.scram-sha-512.connections.max.reauth.ms: 1
        super.users: User:x
      """
    let environment = try composed(profile(nodes: 1, release: release, broker)).containerEnvironment("broker")
    let answer = try ReleaseParser.shared.answer(to: environment, of: "kafka", release: release)
    #expect(answer.hasPrefix("accepted; ") && answer.contains(" com.example.plug_in.some-thing_else "), "\(answer)")
    #expect(answer.hasSuffix(" super.users"), "\(answer)")
  }

  @Test func `Kafka and ZooKeeper accept the environments of renamed services`() throws {
    let file = try RecognitionTests.generatedFile(node: 2)
    for (service, component) in [("broker", "kafka"), ("zookeeper", "zookeeper")] {
      let environment = file.containerEnvironment(service)
      let answer = try ReleaseParser.shared.answer(to: environment, of: component, release: "7.9.0")
      #expect(answer.hasPrefix("accepted"), "\(service): \(answer)")
    }
  }

  /// Properties that only the authorizer or Confluent's wrapper reads, or that the image derives from its own
  /// variables.
  private static let foreign: Set<String> = ["super.users", "confluent.support.metrics.enable", "heap.opts", "opts"]

  @Test(arguments: SecurityTests.cases)
  func `Kafka and ZooKeeper of every release line accept a secured environment and know all its properties`(
    _ one: SecurityTests.Case
  )
    throws
  {
    let file = try composed(one.profile, node: one.nodes - 1)
    for service in ["zookeeper", "controller", "broker"] where file.services.contains(service) {
      let environment = file.containerEnvironment(service, ["KEY_STORE_PASSWORD": "secret"])
      let answer = try ReleaseParser.shared.answer(
        to: environment,
        of: service == "zookeeper" ? "zookeeper" : "kafka",
        release: one.release.version
      )
      #expect(answer.hasPrefix("accepted"), "\(service): \(answer)")
      let unknown = answer.split(separator: "not Kafka's: ").dropFirst().joined().split(separator: " ").map(String.init)
      #expect(Set(unknown).subtracting(Self.foreign) == [], "\(service): \(answer)")
    }
  }

  @Test func `the parser rejects an invalid value and reports an unknown property`() throws {
    var environment = try composed(profile(nodes: 1)).containerEnvironment("broker")
    environment["KAFKA_NUM_IO_THREADS"] = "many"
    environment["KAFKA_NUM_IO_THREAD"] = "1"
    let refused = try ReleaseParser.shared.answer(to: environment, of: "kafka")
    #expect(refused.hasPrefix("refused: ") && refused.contains("num.io.threads"))
    environment["KAFKA_NUM_IO_THREADS"] = "8"
    let accepted = try ReleaseParser.shared.answer(to: environment, of: "kafka")
    #expect(accepted.hasPrefix("accepted; ") && accepted.contains("num.io.thread"))
  }
}
