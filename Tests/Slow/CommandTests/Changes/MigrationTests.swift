import Foundation
import Operations
import TestSupport
import Testing

@testable import CommandTests

/// The migration from ZooKeeper to KRaft.
@Suite(.waiting) struct MigrationTests {
  private static let id = ["kafka_cluster_id": StagedCluster.kafkaID]

  /// The values of a variable in a compose file: the controller's, then the broker's.
  private func values(_ name: String, in file: String) -> [String] {
    file.split(separator: "\n").compactMap {
      $0.split(separator: " KAFKA_\(name): ").dropFirst().first.map(String.init)
    }
  }

  @Test func `each stage has the settings of Kafka's migration guide`() throws {
    let cluster = try StagedCluster.zooKeeper(["security": "{}"])
    let expected = [
      ("controllers", roles: ["controller"], migrating: 1, connected: 2, voters: 1),
      ("brokers", ["controller"], 2, 2, 2),
      ("kraft", ["controller", "broker"], 1, 1, 2),
      ("finalized", ["controller", "broker"], 0, 0, 2),
    ]
    for (value, roles, migrating, connected, voters) in expected {
      try cluster.migrate(through: value)
      let file = try cluster.compose(1)
      #expect(values("PROCESS_ROLES", in: file) == roles, "\(value)")
      #expect(values("ZOOKEEPER_METADATA_MIGRATION_ENABLE", in: file).count == migrating, "\(value)")
      #expect(values("ZOOKEEPER_CONNECT", in: file).count == connected, "\(value)")
      #expect(values("CONTROLLER_QUORUM_VOTERS", in: file).count == voters, "\(value)")
      #expect(values("AUTHORIZER_CLASS_NAME", in: file).count { $0.hasSuffix("StandardAuthorizer") } == roles.count)
      #expect(file.contains("kafka-ui:") == (roles.count == 2) && file.contains("kafka-manager:") == (roles.count == 1))
    }
  }

  @Test(arguments: [true, false])
  func `the migration ends in an ordinary KRaft cluster with the same volumes`(listsServices: Bool) throws {
    let cluster = try StagedCluster.zooKeeper(listsServices ? [:] : ["services": "{zookeeper: {heap: 300m}}"])
    func uuids() throws -> [Substring] {
      try cluster.read("broker-2/user-data.yaml").matches(of: /(?:VOLUME_UUID|CLUSTER_ID)='[^']*'/).map(\.0)
    }
    let before = try uuids()
    try cluster.migrate(through: "controllers", "brokers", "kraft", "finalized")
    let services = listsServices ? "[controller, broker, kafka-ui]" : "{controller: {heap: 300m}}"
    let last = try cluster.run("render", ["migration": nil, "services": services])
    #expect(last.output.contains("needs a new instance"), "\(last)")
    #expect(try !cluster.compose(1).contains("zookeeper"))
    #expect(try !before.isEmpty && uuids() == before, "\(before)")
    try cluster.roll()
    #expect(try cluster.errors(["kafka_cluster_id": nil]) == ["cluster-id-changed"])
  }

  @Test func `each stage before the last is rolled back by the previous value`() throws {
    let cluster = try StagedCluster.zooKeeper()
    let before = try cluster.compose(1)
    #expect(
      try cluster.migrate(through: "controllers", "brokers", "kraft", "brokers", "controllers", nil) == [
        "add-controllers", "migrate-metadata", "migrate-brokers", "revert-brokers", "revert-metadata",
        "remove-controllers",
      ]
    )
    #expect(try cluster.compose(1) == before)
  }

  @Test(arguments: [("100", false), ("100 + SECONDS", false), ("4990 + SECONDS", true)])
  func `the rollback from kraft waits until ZooKeeper has all committed metadata`(offset: String, passes: Bool) throws {
    let cluster = try StagedCluster.zooKeeper()
    try cluster.migrate(through: "controllers", "brokers", "kraft", "brokers")
    let step = try #require(try cluster.steps.first { $0.hasPrefix("check 1 ") }).dropFirst("check 1 ".count)
    let functions = try cluster.description.nodeScript.replacing(
      ". /etc/kafka-node/node.env",
      with: ":",
      maxReplacements: 1
    )
    try cluster.scratch.write(functions, to: "functions.sh")
    let outcome = try cluster.scratch.shell(
      """
      . ./functions.sh
      BOOTSTRAP=broker
      sleep() { SECONDS=$((SECONDS + $1)); }
      tool() { printf 'LeaderId:               10001\\nHighWatermark:          5000\\n'; }
      ask_zookeeper() { echo "{\\"version\\":0,\\"kraft_metadata_offset\\":$((\(offset)))}"; }
      \(step)
      """
    )
    #expect(outcome.output.isEmpty == passes && outcome.errors.isEmpty, "\(outcome)")
  }

  @Test func `a stage that is out of order is rejected`() throws {
    let cluster = try StagedCluster.zooKeeper(Self.id)
    #expect(try cluster.errors(["migration": "brokers"]) == ["stage-order"])
    try cluster.render(["migration": "controllers"])
    #expect(try cluster.errors(["migration": "brokers"]) == ["stage-order"])
    try cluster.roll()
    try cluster.migrate(through: "brokers", "kraft")
    #expect(try cluster.errors(["migration": "controllers"]) == ["stage-order"])
    #expect(try cluster.errors(["migration": nil, "services": "[controller, broker]"]) == ["stage-order"])
    try cluster.render(["migration": "finalized"])
    #expect(try cluster.work?.question?.hasPrefix("After this stage") == true)
    #expect(try cluster.run("check", ["migration": "kraft"]).status == 0)
    try cluster.roll(until: "started")
    #expect(try cluster.errors(["migration": "kraft"]) == ["stage-order"])
  }

  @Test func `a repeated stage is not complete because of its first run`() throws {
    let cluster = try StagedCluster.zooKeeper()
    try cluster.migrate(through: "controllers", "brokers", "controllers")
    try cluster.render(["migration": "brokers"])
    #expect(try cluster.errors(["migration": "kraft"]) == ["stage-order"])
  }

  @Test func `a stage gets a new number after the manifest is restored from an earlier commit`() throws {
    let cluster = try StagedCluster.zooKeeper()
    try cluster.migrate(through: "controllers")
    try cluster.scratch.write(cluster.read("launched-in") + "stage 2 done\n", to: "output/shop/launched-in")
    try cluster.render(["migration": "brokers"])
    #expect(try cluster.errors(["migration": "kraft"]) == ["stage-order"])
  }

  @Test func `undoing an edit needs a stage only if the nodes have changed`() throws {
    let cluster = try StagedCluster.zooKeeper()
    try cluster.migrate(through: "controllers")
    try cluster.render(["migration": "brokers"])
    #expect(try cluster.render(["migration": "controllers"]) == nil)
    try cluster.render(["migration": "brokers"])
    try cluster.roll(until: "started")
    #expect(try cluster.render(["migration": "controllers"]) == "revert-metadata")
    #expect(try cluster.render(["migration": "brokers"]) == "migrate-metadata")
  }

  @Test func `the cluster id can be corrected until roll has checked it`() throws {
    let cluster = try StagedCluster.zooKeeper()
    try cluster.render(["migration": "controllers", "kafka_cluster_id": String(repeating: "A", count: 22)])
    try cluster.render(Self.id)
    #expect(try cluster.steps.first == "check 1,2,3 check_cluster_id \(StagedCluster.kafkaID)")
    try cluster.roll(until: "started")
    #expect(try cluster.errors(["kafka_cluster_id": String(repeating: "B", count: 22)]) == ["cluster-id-changed"])
  }

  @Test(arguments: [
    ["kafka_cluster_id": nil], ["release": "7.6.0"], ["release": "7.9.0"], ["services": "[broker]"],
    ["security": "{plaintext: everybody}"], ["broker": "{inter.broker.protocol.version: 3.9}"],
  ])
  func `a profile that cannot migrate gets one error`(edit: [String: String?]) throws {
    let cluster = try StagedCluster.zooKeeper(Self.id)
    #expect(try cluster.errors(edit.merging(["migration": "controllers"]) { $1 }) == ["migration-setting"])
  }

  @Test func `the release cannot change during a migration, and a new cluster cannot start in one`() throws {
    let cluster = try StagedCluster.zooKeeper(["release": "7.9.7"])
    try cluster.migrate(through: "controllers")
    #expect(try cluster.errors(["release": "7.9.8"]) == ["several-orders"])
    #expect(try cluster.errors(["cluster": "other"]) == ["stage-order"])
  }

  @Test func `ZooKeeper and the controller never share the metrics port`() throws {
    let cluster = try StagedCluster.zooKeeper(["metrics": "{}", "instance": "{type: m5.xlarge}"])
    for (value, job) in [("controllers", "zookeeper"), ("brokers", "controller")] {
      try cluster.migrate(through: value)
      #expect(try cluster.compose(1).ranges(of: "9405:9404").count == 1)
      #expect(try cluster.read("prometheus.yml").matches(of: /job_name: (zookeeper|controller)/).map(\.1) == [job[...]])
    }
  }
}
