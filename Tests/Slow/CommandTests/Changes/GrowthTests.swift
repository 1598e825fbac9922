import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// One KRaft broker grows to three.
@Suite(.waiting) struct GrowthTests {
  private static let three = ["nodes": StagedCluster.grown]

  private func single(_ more: [String: String?] = [:]) throws -> StagedCluster {
    try StagedCluster(more.merging(["nodes": StagedCluster.one]) { $1 })
  }

  private func grown(_ more: [String: String?] = [:]) throws -> StagedCluster {
    let cluster = try single(more)
    try cluster.render(Self.three)
    try cluster.roll()
    #expect(try cluster.render() == "add-nodes")
    return cluster
  }

  @Test func `the new nodes appear only after roll has made the quorum dynamic`() throws {
    let cluster = try single()
    #expect(try cluster.render(Self.three) == "dynamic-quorum")
    #expect(try cluster.compose(1).contains("'9093:9093'"))
    try cluster.roll(until: "started")
    #expect(try cluster.render() == "dynamic-quorum")
    #expect(!cluster.scratch.exists("output/shop/broker-2"))
    try cluster.roll()
    #expect(try cluster.render() == "add-nodes")
    #expect(cluster.scratch.exists("output/shop/broker-3"))
  }

  @Test func `every command says which stage the files are, before and after they are written`() throws {
    let cluster = try single()
    let edit = Self.three.merging(["broker": "{min.insync.replicas: 2}"]) { $1 }
    func expectNote(_ outcome: Outcome) {
      #expect(outcome.errors.contains("Growing takes 3 rollouts, and the cluster then costs about 253 USD"))
      #expect(outcome.errors.contains("these files are stage 1 of 3 of growing the cluster"), "\(outcome.errors)")
      #expect(outcome.errors.contains("They leave out brokers 2 and 3 and `min.insync.replicas`"))
    }
    for command in ["plan", "diff", "check", "render", "render"] { expectNote(try cluster.run(command, edit)) }
    expectNote(try cluster.run("render", edit, "--check"))
    expectNote(try cluster.run("render", edit, "--stdout"))
    expectNote(try cluster.run("compose", edit, "--node", "2"))
    try cluster.roll()
    #expect(try cluster.run("render").errors.contains(/stage 2 of 3 .* They match the profile/))
    try cluster.roll()
    #expect(try !cluster.run("plan").errors.contains("[stage]"))
  }

  @Test func `a command that writes nothing warns about a change that render rejects`() throws {
    let outcome = try single().run("plan", ["data": "{mount: /srv/kafka}"])
    #expect(outcome.status == 0 && outcome.errors.contains(/warning: .*\[data-moved\]/))
  }

  @Test(arguments: [nil, "[controller, broker]"])
  func `no node can form a quorum, and the first keeps its name, id and roles`(services: String?) throws {
    let cluster = try grown(["services": services])
    let servers = "kafka.shop.internal:9093,kafka-2.shop.internal:9093,kafka-3.shop.internal:9093"
    let id = try single().compose(1).firstMatch(of: /CLUSTER_ID: .*/)?.0
    for (broker, host) in [(1, "kafka"), (2, "kafka-2"), (3, "kafka-3")] {
      let file = try cluster.compose(broker)
      #expect(!file.contains("VOTERS") && !file.contains("--standalone"))
      #expect(file.contains("BOOTSTRAP_SERVERS: \(servers)\n") && file.contains("hostname: \(host).shop.internal\n"))
      #expect(file.ranges(of: "--no-initial-controllers").count == 1)
      #expect(file.contains("ROLES: broker,controller") == (services == nil))
      #expect(file.contains(try #require(id)))
    }
    try cluster.roll()
    try cluster.render(["broker": "{num.partitions: 2}"])
    #expect(try cluster.compose(3).contains("--no-initial-controllers"))
  }

  @Test(arguments: [nil, "[controller, broker]"])
  func `new controllers start as observers, and get auto-join only after roll has made them voters`(services: String?)
    throws
  {
    let cluster = try grown(["services": services])
    func joining() throws -> [Int] { try (1...3).filter { try cluster.compose($0).contains("AUTO_JOIN") } }
    #expect(try joining() == [])
    #expect(try cluster.steps.prefix(2) == ["deployed local wait_for_brokers", "deployed local add_voters"])
    try cluster.roll(until: "prepared")
    #expect(try cluster.render() == "add-nodes")
    #expect(try joining() == [])
    try cluster.roll()
    #expect(try cluster.render() == nil)
    #expect(try joining() == [1, 2, 3])
  }

  @Test func `a rollback of the stack keeps the volumes of the new brokers`() throws {
    let template = try grown().read("cloudformation.yaml")
    #expect(template.ranges(of: "DeletionPolicy: Retain\n").count == 3 && !template.contains("RetainExceptOnCreate"))
  }

  @Test func `settings and topics that need three brokers wait for the second stage`() throws {
    let cluster = try single(["topics": "{old: , scratch: {replicas: 1}}"])
    try cluster.render(
      Self.three.merging([
        "broker": "{default.replication.factor: 3, min.insync.replicas: 2}",
        "topics": "{old: , scratch: {replicas: 2}, new: {replicas: 3}}",
        "services": "{broker: , kafka-ui: {on: [3]}}",
      ]) { $1 }
    )
    #expect(try cluster.compose(1).contains("KAFKA_MIN_INSYNC_REPLICAS: 1") && cluster.compose(1).contains("kafka-ui:"))
    #expect(try !cluster.read("topics").contains("factor 3"))
    #expect(try cluster.steps.contains("prepare 1 set_default_min_isr 1"))
    try cluster.roll()
    try cluster.render()
    #expect(try cluster.steps.contains("deployed local set_replicas old:3 scratch:2 new:3 :3"))
    #expect(try cluster.steps.contains("finish 1 set_default_min_isr 2"))
  }

  @Test func `a secured cluster checks the CA parameter before it launches new nodes`() throws {
    #expect(try grown(["security": "{}"]).steps.first == "check local check_ca_parameter")
  }

  @Test(arguments: [false, true])
  func `undoing the edit restores the static quorum only if roll has not started`(hasStarted: Bool) throws {
    let cluster = try single()
    try cluster.render(Self.three)
    if hasStarted { try cluster.roll(until: "started") }
    #expect(try cluster.render(["nodes": StagedCluster.one]) == (hasStarted ? "dynamic-quorum" : nil))
    #expect(try cluster.compose(1).contains("VOTERS") == !hasStarted)
  }

  @Test(arguments: [nil, "8.3.0"])
  func `an earlier release gets one error, which says to upgrade first`(release: String?) throws {
    let cluster = try single(["release": "8.1.0"])
    let edit = Self.three.merging(["release": release ?? "8.1.0"]) { $1 }
    #expect(try cluster.errors(edit) == ["quorum-changed"])
    #expect(try cluster.run("check", edit).errors.contains("first upgrade to `release: "))
  }

  @Test func `growing is not combined with another change that has its own steps`() throws {
    #expect(try single().errors(["nodes": StagedCluster.three]) == ["renamed-host"])
    let upgrade = Self.three.merging(["release": "8.3.0"]) { $1 }
    #expect(try single(["release": "8.2.0"]).errors(upgrade) == ["several-orders"])
    #expect(try grown(["release": "8.2.0"]).errors(["release": "8.3.0"]) == ["stage-order"])
  }

  @Test func `a grown cluster can add controllers, but not remove them`() throws {
    let cluster = try grown(["services": "[controller, broker]"])
    try cluster.roll()
    #expect(try cluster.errors(["services": "{controller: {on: [1]}, broker: }"]) == ["quorum-changed"])
    #expect(try cluster.render(["nodes": StagedCluster.grown.replacing("count: 3", with: "count: 5")]) == "add-voters")
    #expect(try cluster.compose(5).contains("--no-initial-controllers") && !cluster.compose(5).contains("AUTO_JOIN"))
    #expect(
      try cluster.steps.contains("deployed local add_voters")
        && !cluster.steps.joined().contains("set_replicas")
    )
  }

  @Test func `a custom image gets the start command, and a custom command is rejected`() throws {
    let mirrored = try grown(["services": "{broker: {image: registry.example.com/kafka:8.3.0}}"])
    #expect(try mirrored.compose(2).contains("--no-initial-controllers"))
    let cluster = try single()
    let file = "services: {broker: {image: 'confluentinc/cp-kafka:8.3.0', command: [/opt/start]}}"
    try cluster.scratch.write(file, to: "own.yml")
    #expect(try cluster.run("check", Self.three, "--upstream", "own.yml").errors.contains("its own start command"))
  }
}
