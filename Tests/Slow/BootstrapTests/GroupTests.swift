import TestSupport
import Testing

@testable import BootstrapTests

/// What a node that doesn't claim its volume does in an Auto Scaling group.
@Suite(.waiting, .needsMachine)
struct GroupTests {
  private static let single = Machine.plain.replacing("count: 3", with: "count: 1")

  /// Without a state, the metadata service returns 404, as it does outside a group.
  private func machine(_ profile: String = single, state: String?) throws -> Machine {
    let machine = try Machine(["STEPS": "disk mount directories start"], profile: profile)
    try machine.connectToEC2(volumes: [])
    if let state { try machine.write(state, to: "/metadata/autoscaling/target-lifecycle-state") }
    return machine
  }

  private static let boot = "kafka-node boot > /log 2>&1; grep -c ' up .*quiet-pull zookeeper broker$' /calls"

  @Test(arguments: [
    (single, nil, true), (single, "Detached", true), (single, "InService", false), (single, "Standby", false),
    (single.replacing("owner: 12345", with: "claim: false"), "InService", true), (Machine.plain, "InService", true),
  ])
  func `only a single broker in a group leaves its volume unused`(profile: String, state: String?, starts: Bool) throws
  {
    let machine = try machine(profile, state: state)
    let disk = try machine.attach(isEncrypted: false)
    let run = try machine.run("\(Self.boot); blkid -o value -s TYPE \(disk.device)")
    #expect(run.output == (starts ? "1\nxfs\n" : "0\n"))
  }

  @Test func `a membership that appears after the volume is formatted still stops the broker, unless it has data`()
    throws
  {
    let machine = try machine(state: "InService")
    try machine.attachDataVolume()
    let run = try machine.run("\(Self.boot); touch /data/kafka-data/recovery-point-offset-checkpoint; \(Self.boot)")
    #expect(run.output == "0\n1\n")
  }

  @Test func `a blank broker waits while the metadata service does not respond`() throws {
    let machine = try Machine(["STEPS": "disk"], profile: Self.single)
    try machine.attach(isEncrypted: false)
    #expect(try machine.run("kafka-node disk").output.contains("the instance metadata service did not respond"))
  }

  @Test(arguments: ["dev", "kraft-dev", "quickstart"])
  func `the printed command renders the profile for a group`(name: String) throws {
    let machine = try machine(state: "InService")
    try machine.set(["CLUSTER": name])
    try machine.attach(isEncrypted: false)
    let message = try machine.run("kafka-node disk").output
    let command = try #require(message.firstMatch(of: /kafka-cloud-init (render .*)/)?.1, "\(message)")
    let scratch = try Scratch()
    let outcome = try scratch.shell("\"$PROGRAM\" render \(name) && \"$PROGRAM\" \(command)")
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try scratch.read("group/\(name)/brokers/user-data.yaml").contains("STEPS='packages claim "))
  }

  @Test(arguments: [("InService", 1), ("Detached", 0)])
  func `the status warns of the group, and stays healthy`(state: String, warnings: Int) throws {
    let run = try machine(Machine.plain, state: state).run(
      """
      \(Machine.mount); printf '%s Up 3 minutes\\n' zookeeper broker > /containers; : > /logs
      echo NAME=localhost >> /etc/kafka-node/node.env
      kafka-node status > /status; echo $?; sed -n 2p /status; grep -c '^warning: .* Auto Scaling group' /status
      """
    )
    #expect(run.output == "0\nhealthy\n\(warnings)\n")
  }
}
