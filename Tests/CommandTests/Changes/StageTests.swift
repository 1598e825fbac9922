import Cluster
import Foundation
import Operations
import TestSupport
import Testing
import Text

/// A cluster `shop` whose profile is edited and rendered repeatedly.
final class StagedCluster {
  static let zones = "zones: [us-east-1a, us-east-1b, us-east-1c]"
  static let one = "{count: 1, host: kafka.shop.internal, zones: [us-east-1a]}"
  static let grown = "{count: 3, host: kafka.shop.internal, \(zones)}"
  static let three = "{count: 3, host: 'kafka-{id}.shop.internal', \(zones)}"
  static let kafkaID = "-krrlqdPQh65fYAN99UInQ"
  private static let operatorActions: [Stage.Action] = [.waitForBrokers, .addVoters, .setReplicas, .checkCAParameter]

  let scratch: Scratch
  private var settings = ["cluster": "shop", "release": "8.3.0", "delivery": "[cloudformation]"]

  init(_ settings: [String: String?]) throws {
    scratch = try Scratch()
    try render(settings)
  }

  static func zooKeeper(_ more: [String: String?] = [:]) throws -> StagedCluster {
    let settings: [String: String?] = [
      "release": "7.9.8", "nodes": three, "services": "[zookeeper, broker, kafka-manager]",
      "cluster_id": "KW5G_gHGGG2lmAZFYR_8Ww",
    ]
    return try StagedCluster(settings.merging(more) { $1 })
  }

  /// Runs a command on the edited profile, where nil removes a key.
  func run(_ command: String, _ changes: [String: String?] = [:], _ options: String...) throws -> Outcome {
    var edited = settings
    for (key, value) in changes { edited[key] = value }
    try scratch.write(edited.sorted { $0.key < $1.key }.map { "\($0): \($1)\n" }.joined(), to: "shop.yaml")
    let outcome = try scratch.run([command, "shop.yaml"] + options)
    if command == "render" && outcome.status == 0 { settings = edited }
    return outcome
  }

  /// Renders an edit that must be accepted, and returns the name of the stage.
  @discardableResult func render(_ changes: [String: String?] = [:]) throws -> String? {
    let outcome = try run("render", changes)
    try #require(outcome.status == 0, "\(outcome.errors)")
    let functions = try description.nodeScript.bytewise.split(separator: "\n").compactMap { line in
      let name = line.utf8.prefix { $0 == UInt8(ascii: "_") || (UInt8(ascii: "a")...UInt8(ascii: "z")).contains($0) }
      return line.utf8.dropFirst(name.count).starts(with: "() {".utf8) ? String(name) : nil
    }
    for step in try work?.steps ?? [] {
      let isDefined =
        step.brokers.isEmpty ? Self.operatorActions.contains(step.action) : functions.contains(step.action.rawValue)
      #expect(isDefined, "\(step)")
    }
    #expect(functions.count == Set(functions).count, "a function is defined twice")
    return try stage?.name
  }

  /// The ids of the errors of an edit, which must leave the output directory unchanged.
  func errors(_ changes: [String: String?]) throws -> [String] {
    let before = try scratch.tree("output")
    let errors = try run("render", changes).errors.matches(of: /error: .* \[(.*)\]\n/).map { String($0.1) }
    #expect(try scratch.tree("output") == before)
    return errors
  }

  /// Records the progress of the stage, as `cluster.sh roll` does.
  func roll(until event: String = "done") throws {
    let history = (try? read("launched-in")) ?? "123456789012 us-east-1\n"
    try scratch.write("\(history)stage \(try #require(try stage).number) \(event)\n", to: "output/shop/launched-in")
  }

  /// Renders and rolls each value of `migration`, and returns the names of the stages.
  @discardableResult func migrate(through values: String?...) throws -> [String?] {
    try values.map { value in
      let name = try render(["migration": value, "kafka_cluster_id": Self.kafkaID])
      try roll()
      return name
    }
  }

  func read(_ path: String) throws -> String { try scratch.read("output/shop/\(path)") }

  func compose(_ broker: Int) throws -> String { try read("broker-\(broker)/docker-compose.yml") }

  var description: ClusterDescription {
    get throws { try scratch.description(of: "shop") }
  }

  var work: ClusterDescription.Lifecycle.StageWork? {
    get throws { try description.lifecycle.stage }
  }

  /// The stage's steps, each as `PHASE BROKERS ACTION ARGUMENT...`, with `local` for an action of the operator.
  var steps: [String] {
    get throws {
      try (work?.steps ?? []).map { step in
        let place = step.brokers.isEmpty ? "local" : step.brokers.map(String.init).joined(separator: ",")
        return ([step.phase.rawValue, place, step.action.rawValue] + step.arguments).joined(separator: " ")
      }
    }
  }

  private var stage: Manifest.Stage? {
    get throws { try JSONDecoder().decode(Manifest.self, from: scratch.data("output/shop/cluster.json")).stage }
  }

  private struct Manifest: Decodable {
    struct Stage: Decodable {
      let name: String
      let number: Int
    }
    let stage: Stage?
  }
}

/// The stages of securing and upgrading.
///
/// Tests/Harnesses/RealKafka/stages runs every kind of stage against real Kafka.
@Suite(.waiting) struct StageTests {
  @Test func `each stage of securing checks the previous one, and the last moves the tools to TLS`() throws {
    let cluster = try StagedCluster.zooKeeper()
    #expect(try cluster.render(["security": "{plaintext: everybody}"]) == "add-tls")
    #expect(try cluster.render(["security": "{plaintext: clients}"]) == "use-tls")
    #expect(try cluster.steps.first == "check 1,2,3 has_setting KAFKA_SSL_KEYSTORE_LOCATION")
    #expect(try cluster.render(["security": "{}"]) == "close-plaintext")
    #expect(
      try cluster.steps == [
        "check 1,2,3 has_setting KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL",
        "prepare 1,2,3 set_bootstrap broker:29094 --command-config /etc/kafka/secrets/client.properties",
        "finish 1 protect_znodes zookeeper:2181",
      ]
    )
    #expect(
      try cluster.render(["security": "{plaintext: clients}", "network": "{clients: [vpc]}"]) == "open-plaintext"
    )
    #expect(try cluster.steps == ["finish 1,2,3 set_bootstrap localhost:29092"])
  }

  @Test func `the protocol is raised only when every broker has the new image`() throws {
    let cluster = try StagedCluster.zooKeeper(["release": "7.7.1"])
    let pinned = "{inter.broker.protocol.version: 3.7}"
    #expect(try cluster.render(["release": "7.9.8", "broker": pinned]) == "upgrade-release")
    #expect(try cluster.render(["broker": nil]) == "upgrade-protocol")
    #expect(try cluster.steps == ["check 1,2,3 has_setting confluentinc/cp-kafka:7.9.8"])
  }

  @Test func `a complete stage stays in the files until a node changes`() throws {
    let cluster = try StagedCluster(["release": "8.2.0", "nodes": StagedCluster.three])
    #expect(try cluster.render(["release": "8.3.0"]) == "upgrade-release")
    #expect(try cluster.work?.next.contains(/kafka-features .* upgrade --metadata 4.3/) == true)
    try cluster.roll()
    #expect(try cluster.run("render", [:], "--check").status == 0)
    #expect(try cluster.render(["broker": "{num.partitions: 2}"]) == nil)
    #expect(try cluster.description.stage == nil && cluster.work == nil)
  }
}
