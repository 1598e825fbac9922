import Foundation
import TestSupport
import Testing

/// Changes that would silently cost a running cluster a broker, its clients or its users.
@Suite(.waiting) struct RunningClusterTests {
  private static let zones = "zones: [us-east-1a, us-east-1b, us-east-1c]"
  private static let nodes = "nodes: {count: 3, host: 'kafka-{id}.example', \(zones)}"

  private func profile(_ more: String = "", release: String = "8.3.0", nodes: String = RunningClusterTests.nodes)
    -> String
  {
    let more = more.contains("delivery:") ? more : "delivery: [launch-template]\n\(more)"
    return "cluster: shop\nrelease: \(release)\n\(nodes)\n\(more)\n"
  }

  /// Renders the first profile, then runs a command on the next.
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

  @Test func `a shared Auto Scaling group shrinks only after the removed brokers are terminated`() throws {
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
      refused.status == 1
        && refused.errors.contains("terminate their instances (see \"Fewer brokers\" in docs/change.md)")
    )
    let shrunk = try outcome(six, then: profile(more), "render") { scratch in
      _ = try scratch.shell("rm -r output/shop/broker-[456]")
    }
    #expect(shrunk.errors.contains("removing brokers 4, 5 and 6 shrinks the Auto Scaling group"), "\(shrunk.errors)")
    #expect(
      shrunk.output.contains("step 1: terminate the instances of brokers 4, 5 and 6"),
      "\(shrunk.output)"
    )
  }

  @Test(arguments: ["broker-2/docker-compose.yml", "broker-2"])
  func `a broker whose files are missing is not treated as new`(_ path: String) throws {
    let outcome = try outcome(profile(), then: profile(), "render") { scratch in
      _ = try scratch.shell("rm -r output/shop/\(path)")
    }
    #expect(outcome.status == 1 && outcome.errors.contains("help: restore "), "\(outcome.errors)")
  }

  @Test func `a changed KMS key comes with the command to re-encrypt the CA`() throws {
    func key(_ digit: Character) -> String {
      profile("security: {kms_key: \(String(repeating: digit, count: 8))-1111-1111-1111-111111111111}")
    }
    let output = try outcome(key("1"), then: key("2"), "render").output
    #expect(output.contains("step 1: re-encrypt the CA with the new key: aws ssm get-parameter"), "\(output)")
    #expect(output.contains("--overwrite") && output.contains("--key-id 22222222-"))
  }

  @Test func `the first stage of securing a cluster leaves its CA, roles and ports to roll`() throws {
    let output = try outcome(profile(), then: profile("security: {plaintext: everybody}"), "render").output
    let steps = output.split(separator: "\n").filter { $0.contains("  step ") }
    #expect(steps.first?.contains("cluster.sh roll") == true, "\(output)")
    #expect(output.contains(/"Update the IAM role".*"Open a port".*"Secure a running cluster"/), "\(output)")
  }

  @Test func `an upgrade has one list of steps, which starts with roll`() throws {
    let outcome = try outcome(profile(release: "8.2.0"), then: profile(), "render")
    let steps = (outcome.errors + outcome.output).matches(of: /step \d: .*/).map(\.0)
    try #require(steps.count == 2, "\(outcome.errors)\(outcome.output)")
    #expect(steps[0].contains("`./output/shop/cluster.sh roll`") && steps[1].contains("finalize the upgrade"))
    #expect(!outcome.output.contains("cluster.sh launch") && !outcome.output.contains("copy broker-ID"))
  }

  @Test func `changing PLAIN users needs a restart, because Kafka reads them at startup`() throws {
    func users(_ name: String) -> String { profile("security: {mechanism: PLAIN, users: {\(name): [{topic: a}]}}") }
    let output = try outcome(users("bob"), then: users("bobby"), "render").output
    #expect(output.contains("cluster.sh roll` restarts the brokers one at a time"), "\(output)")
  }

  @Test func `removing security goes through the same stages in reverse`() throws {
    let errors = try outcome(profile("security: {}"), then: profile()).errors
    #expect(
      errors.contains("help: set `security: {plaintext: clients}` first, and deploy that change to every broker"),
      "\(errors)"
    )
  }

  @Test(arguments: [
    ("services: [controller, broker, kafka-ui]", "services: [controller, broker]"),
    ("", "instance: {tags: {team: data}}"),
  ])
  func `removing a service or adding a tag needs no new instance`(_ before: String, _ after: String) throws {
    let output = try outcome(profile(before), then: profile(after), "render").output
    #expect(!output.contains("needs a new instance"), "\(output)")
  }

  @Test func `renaming a single node starts with making both names resolve`() throws {
    func one(_ host: String) -> String { profile(nodes: "nodes: {count: 1, host: \(host).example}") }
    let output = try outcome(one("a"), then: one("b"), "render").output
    #expect(output.contains("step 1: make both a.example and b.example resolve to the node"), "\(output)")
  }

  @Test func `removing zones in ZooKeeper mode warns that topic creation will fail during the rollout`() throws {
    let bare = Self.nodes.replacing(", \(Self.zones)", with: "")
    let before = profile("services: [zookeeper, broker]", release: "7.6.0")
    let errors = try outcome(before, then: profile("services: [zookeeper, broker]", release: "7.6.0", nodes: bare))
      .errors
    #expect(
      errors.contains("topics can't be created while some brokers have a rack (`broker.rack`) and others don't"),
      "\(errors)"
    )
  }

  @Test func `an image with its own user owns the data, regardless of the profile's owner`() throws {
    let scratch = try Scratch()
    try scratch.write(profile("data: {owner: 12345}"), to: "shop.yaml")
    let outcome = try scratch.run(["render", "shop.yaml", "--encoding", "plain"])
    #expect(
      outcome.errors.contains(
        "shop.yaml:5:15: warning: owner "
      )
    )
    #expect(try scratch.read("output/shop/cluster.json").contains(#"OWNER": "1000:1000""#))
  }
}
