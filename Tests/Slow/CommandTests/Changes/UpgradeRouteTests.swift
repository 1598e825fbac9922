import Foundation
import Operations
import TestSupport
import Testing

@testable import CommandTests

/// The route that `check` prints, and what an upgrade does about settings.
@Suite(.waiting) struct UpgradeRouteTests {
  private static let pin = "{inter.broker.protocol.version: 2.3}"
  private static let trusting =
    "{broker: {}, zookeeper: {environment: {KAFKA_OPTS: -Dzookeeper.snapshot.trust.empty=true}}}"

  private func position(in errors: String) -> String? {
    errors.firstMatch(of: /is at step (\d+ of \d+) of the upgrade from release 5.3.1 to 8.3.[02]/).map { String($0.1) }
  }

  @Test func `the route from 5.3.1 keeps its numbers until the last rollout`() throws {
    let cluster = try StagedCluster.zooKeeper(["release": "5.3.1", "services": "[zookeeper, broker]"])
    let route = try cluster.run("check", ["release": "8.3.0"]).errors
    #expect(position(in: route) == "1 of 10" && route.contains("step 9, first: clients older than"), "\(route)")
    let edits: [(named: String, edit: [String: String?])] = [
      ("release: 7.5.2", ["release": "7.5.2", "broker": Self.pin, "services": Self.trusting]),
      ("release: 7.9.8", ["release": "7.9.8", "services": "[zookeeper, broker]"]),
      ("inter.broker.protocol.version", ["broker": nil]),
      ("migration: controllers", ["migration": "controllers", "kafka_cluster_id": StagedCluster.kafkaID]),
      ("migration: brokers", ["migration": "brokers"]), ("migration: kraft", ["migration": "kraft"]),
      ("migration: finalized", ["migration": "finalized"]),
      ("migration", ["migration": nil, "services": "[controller, broker]"]), ("release: 8.3.0", ["release": "8.3.0"]),
    ]
    try cluster.scratch.write("123456789012 us-east-1\n", to: "output/shop/launched-in")
    for (number, (named, edit)) in zip(1..., edits) {
      let before = try cluster.run("check", edit).errors
      let step = before.split(separator: "\n").first { $0.contains("step \(number) (you are here): ") }
      #expect(position(in: before) == "\(number) of 10" && step?.contains("`\(named)`") == true, "\(before)")
      let rendered = try cluster.run("render", edit)
      try #require(rendered.status == 0 && !rendered.errors.contains("of the upgrade from"), "\(rendered.errors)")
      #expect(try position(in: cluster.run("check").errors) == "\(number) of 10")
      try cluster.roll()
    }
    #expect(try position(in: cluster.run("check").errors) == nil)
  }

  @Test func `the route is listed beside the errors that the new release finds in the profile`() throws {
    let cluster = try StagedCluster.zooKeeper([
      "release": "5.3.1", "services": nil, "broker": "{zookeeper.session.timeout.ms: 18000}",
    ])
    let outcome = try cluster.run("check", ["release": "8.3.0"])
    #expect(outcome.status == 1 && position(in: outcome.errors) == "1 of 10", "\(outcome.errors)")
  }

  @Test func `an upgrade and a step of securing the cluster are not rendered together`() throws {
    let cluster = try StagedCluster([
      "release": "8.2.2", "nodes": StagedCluster.three, "security": "{plaintext: clients}",
    ])
    let outcome = try cluster.run("render", ["release": "8.3.0", "security": "{}"])
    #expect(outcome.status == 1 && outcome.errors.contains("[several-orders]"), "\(outcome.errors)")
  }

  @Test func `an upgrade that is not on the way to KRaft ends at the profile's release`() throws {
    let cluster = try StagedCluster.zooKeeper(["release": "7.1.0"])
    let errors = try cluster.run("check", ["release": "7.1.16"]).errors
    #expect(errors.contains("at step 1 of 1 of the upgrade from release 7.1.0 to 7.1.16"), "\(errors)")
    try cluster.render(["release": "7.1.16"])
    #expect(try !cluster.run("check").errors.contains("of the upgrade from"))
  }

  @Test func `a temporary setting gets a warning once its step is rolled out`() throws {
    let cluster = try StagedCluster.zooKeeper(["release": "5.3.1", "services": "[zookeeper, broker]"])
    try cluster.render(["release": "7.5.2", "broker": Self.pin, "services": Self.trusting])
    #expect(try cluster.work?.next.contains(/remove `inter.broker.*trust.empty/) == true)
    try cluster.roll(until: "started")
    #expect(try !cluster.run("check").errors.contains("temporary-setting"))
    try cluster.roll()
    let warnings = try cluster.run("check").errors.matches(of: /shop.yaml:(\d+):\d+: warning: .*\[temporary-setting\]/)
    #expect(warnings.map(\.1) == ["7", "1"])
  }

  @Test func `topic settings that the new release rejects are changed first`() throws {
    let topics = "{a: {config: {segment.bytes: 262144, message.downconversion.enable: false}}}"
    let cluster = try StagedCluster(["release": "7.9.8", "nodes": StagedCluster.three, "topics": topics])
    let plan = try cluster.run("render", ["release": "8.3.0", "topics": "{a: {config: {segment.bytes: 1048576}}}"])
    let first = "roll` first changes `message.downconversion.enable` and `segment.bytes` of topic `a` for Kafka 4.3"
    #expect(plan.output.contains(first), "\(plan)")
    #expect(try cluster.description.topics?.minimums.contains("segment.bytes=1048576") == true)
  }

  @Test func `the migration checks the settings of the upstream compose file`() throws {
    let cluster = try StagedCluster.zooKeeper(["kafka_cluster_id": StagedCluster.kafkaID])
    let compose = """
      services:
        kafka:
          image: confluentinc/cp-kafka:7.9.8
          environment:
            KAFKA_ZOOKEEPER_CONNECT: zookeeper:2181
            KAFKA_INTER_BROKER_PROTOCOL_VERSION: '3.9'
            KAFKA_AUTHORIZER_CLASS_NAME: kafka.security.authorizer.AclAuthorizer
            KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND: 'true'
        zookeeper:
          image: confluentinc/cp-zookeeper:7.9.8

      """
    try cluster.scratch.write(compose, to: "compose.yml")
    let errors = try cluster.run("check", ["migration": "controllers"], "--upstream", "compose.yml").errors
    let found = errors.matches(of: /compose.yml:(\d+):\d+: (\w+): .*\[migration-setting\]/).map { "\($0.1) \($0.2)" }
    #expect(found == ["6 error", "7 warning"], "\(errors)")
  }
}
