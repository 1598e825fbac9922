import Foundation
import TestSupport
import Testing

/// Changes after which a cluster would have lost a broker, its clients or its users, if nobody said so.
@Suite(.waiting) struct RunningClusterTests {
  private static let zones = "zones: [us-east-1a, us-east-1b, us-east-1c]"
  private static let nodes = "nodes: {count: 3, host: 'kafka-{id}.example', \(zones)}"

  private func profile(_ more: String = "", release: String = "8.3.0", nodes: String = RunningClusterTests.nodes)
    -> String
  {
    let more = more.contains("delivery:") ? more : "delivery: [launch-template]\n\(more)"
    return "cluster: shop\nrelease: \(release)\n\(nodes)\n\(more)\n"
  }

  /// A cluster that was rendered from one profile, and what a command says of the next one.
  private func outcome(
    _ first: String,
    then next: String,
    _ command: String = "check",
    between edit: (Scratch) throws -> Void = { _ in }
  ) throws -> Outcome {
    let scratch = try Scratch()
    try scratch.write(first, to: "shop.yaml")
    let made = try scratch.run(["render", "shop.yaml"])
    #expect(made.status == 0, "\(made.errors)")
    try edit(scratch)
    try scratch.write(next, to: "shop.yaml")
    return try scratch.run([command, "shop.yaml"])
  }

  @Test func `a group of all brokers isn't made smaller before the right instances have ended`() throws {
    let subnets = "abc".map { "us-east-1\($0): subnet-0123456\($0)" }.joined(separator: ", ")
    let more = """
      services: {controller: {on: [1, 2, 3]}, broker: }
      identity: volume
      delivery: [autoscaling]
      network: {subnets: {\(subnets)}}
      instance: {security_groups: [sg-01234567]}
      """
    let six = profile(more, nodes: Self.nodes.replacing("count: 3", with: "count: 6"))
    let refused = try outcome(six, then: profile(more))
    #expect(
      refused.status == 1 && refused.errors.contains("end their instances, as \"Fewer brokers\" in docs/grow.md says")
    )
    let shrunk = try outcome(six, then: profile(more), "render") { scratch in
      _ = try scratch.shell("rm -r output/shop/broker-[456]")
    }
    #expect(shrunk.errors.contains("removing brokers 4, 5 and 6 shrinks the Auto Scaling group"), "\(shrunk.errors)")
    #expect(
      shrunk.output.contains("step 1: if the instances of brokers 4, 5 and 6 still run, end them"),
      "\(shrunk.output)"
    )
  }

  @Test(arguments: ["broker-2/docker-compose.yml", "broker-2"])
  func `a broker whose files are lost isn't taken for a new one`(_ path: String) throws {
    let outcome = try outcome(profile(), then: profile(), "render") { scratch in
      _ = try scratch.shell("rm -r output/shop/\(path)")
    }
    #expect(outcome.status == 1 && outcome.errors.contains("put back"), "\(outcome.errors)")
  }

  @Test func `a changed KMS key comes with the command that encrypts the authority anew`() throws {
    func key(_ digit: Character) -> String {
      profile("security: {kms_key: \(String(repeating: digit, count: 8))-1111-1111-1111-111111111111}")
    }
    let output = try outcome(key("1"), then: key("2"), "render").output
    #expect(output.contains("step 1: encrypt the authority with the new key: aws ssm get-parameter"), "\(output)")
    #expect(output.contains("--overwrite") && output.contains("--key-id 22222222-"))
  }

  @Test func `the first stop to a secured cluster begins with its authority, roles and ports`() throws {
    let output = try outcome(profile(), then: profile("security: {plaintext: everybody}"), "render").output
    let steps = output.split(separator: "\n").filter { $0.contains("  step ") }
    #expect(steps.prefix(4).contains { $0.contains("make the cluster's authority") }, "\(output)")
    #expect(
      steps.prefix(4).contains { $0.contains("makes the roles") }
        && steps.prefix(4).contains { $0.contains("at port 29094") }
    )
    #expect(steps.firstIndex { $0.contains("replace") } ?? 0 > 2)
  }

  @Test func `the new release is in the templates before the instances are replaced`() throws {
    let output = try outcome(profile(release: "8.2.0"), then: profile(), "render").output
    #expect(output.contains("step 1: `./output/shop/cluster.sh launch` brings the files to AWS"), "\(output)")
    #expect(output.contains("step 2: replace the instances one after the other\n"), "\(output)")
  }

  @Test func `users of PLAIN come by a restart, which reads them`() throws {
    func users(_ name: String) -> String { profile("security: {mechanism: PLAIN, users: {\(name): [{topic: a}]}}") }
    let output = try outcome(users("bob"), then: users("bobby"), "render").output
    #expect(output.contains("cluster.sh roll` restarts them one after the other"), "\(output)")
  }

  @Test func `the way back from a secured cluster is the same, stop by stop`() throws {
    let errors = try outcome(profile("security: {}"), then: profile()).errors
    #expect(
      errors.contains("help: write `security: {plaintext: clients}` first, and give every broker its new files"),
      "\(errors)"
    )
  }

  @Test(arguments: [
    ("services: [controller, broker, kafka-ui]", "services: [controller, broker]"),
    ("", "instance: {tags: {team: data}}"),
  ])
  func `what a node can do without takes no new instance`(_ before: String, _ after: String) throws {
    let output = try outcome(profile(before), then: profile(after), "render").output
    #expect(!output.contains("a new instance brings"), "\(output)")
  }

  @Test func `clients of a node with another name are told of`() throws {
    func one(_ host: String) -> String { profile(nodes: "nodes: {count: 1, host: \(host).example}") }
    let output = try outcome(one("a"), then: one("b"), "render").output
    #expect(output.contains("step 1: let both a.example and b.example lead to the node"), "\(output)")
  }

  @Test func `zones for some brokers alone keep topics from being made beside ZooKeeper`() throws {
    let bare = Self.nodes.replacing(", \(Self.zones)", with: "")
    let before = profile("services: [zookeeper, broker]", release: "7.6.0")
    let errors = try outcome(before, then: profile("services: [zookeeper, broker]", release: "7.6.0", nodes: bare))
      .errors
    #expect(errors.contains("no topic can be made while some brokers have a zone and others none"), "\(errors)")
  }

  @Test func `images that have a user of their own get their data, whatever owner a profile has from before`() throws {
    let scratch = try Scratch()
    try scratch.write(profile("data: {owner: 12345}"), to: "shop.yaml")
    let outcome = try scratch.run(["render", "shop.yaml", "--encoding", "plain"])
    #expect(
      outcome.errors.contains(
        "shop.yaml:5:15: warning: owner "
      )
    )
    #expect(try scratch.read("output/shop/broker-1/user-data.yaml").contains("OWNER='1000:1000'"))
  }
}
