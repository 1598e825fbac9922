import AWS
import Foundation
import TestSupport
import Testing

@testable import Operator
@testable import BootstrapTests

/// Gives the messages of the real boot steps to the code of the operator that searches them.
///
/// If a test fails after a message was reworded, restore the message: the operator must also understand the nodes that earlier
/// versions launched. `StatusTests` covers the search of a node's code for fixes.
@Suite(.waiting, .needsMachine)
struct NodeMessageTests {
  private static let readers = ["on-node", "node-changes", "access", "restored-data", "grants"]

  /// Starts the containers of a healthy broker, whose host name resolves.
  private static let healthyBroker = """
    printf '%s Up 3 minutes\\n' zookeeper broker schema-registry > /containers; : > /logs
    ip link set lo up; ip address add 10.1.1.1/32 dev lo; echo NAME=localhost >> /etc/kafka-node/node.env
    """

  /// Adds the command `cluster FUNCTION ARGUMENT...`, which runs one of the operator's node functions.
  private func addReaders(to machine: Machine) throws {
    let paths =
      ["\(steps)/Kafka/kafka.sh", "\(steps)/Security/split-acls.sh"]
      + Self.readers.map { "\(nodeFunctions)/\($0).sh" }
    let functions = try paths.map { try String(contentsOfFile: $0, encoding: .utf8) }.joined()
    try machine.replace(
      "cluster",
      by: "set -o pipefail; . /etc/kafka-node/node.env\n\(functions)\n\"$@\""
    )
  }

  private func machine(steps: String = "directories start") throws -> Machine {
    let machine = try Machine(["STEPS": steps])
    try addReaders(to: machine)
    return machine
  }

  @Test(arguments: [
    ("a blank volume", ":", "start_without 1 3", "done\nvol02\n"),
    ("a copy", "touch /data/kafka-data/recovery-point-offset-checkpoint", "accept_copy", "failed\n"),
    (
      "a copy without peers", "touch /data/kafka-data/recovery-point-offset-checkpoint; echo kafka > /unreachable",
      "accept_copy", "failed\n"
    ),
    ("a blank volume, which is not a copy", ":", "accept_copy", "failed\nvol01\n"),
    ("no reply from the other brokers", "mv /brokers /later", "start_without 1 3", "failed\nvol01\n"),
  ])
  func `a broker that is held back is released according to its reason`(
    _: String,
    setUp: String,
    call: String,
    result: String
  ) throws {
    let machine = try machine()
    try machine.write("Mode: follower\nNode count: 214\n", to: "/zookeeper")
    try machine.write("kafka-2:29092 (id: 2 rack: null) -> (\n", to: "/brokers")
    try machine.write("\tTopic: a\tPartition: 1\tLeader: none\tReplicas: 1,3\tIsr: 1\n", to: "/partitions")
    try machine.replace("lsblk", by: "echo vol02")
    try machine.replace("kafka-configs", by: "true")
    let run = try machine.run(
      """
      sleep() { SECONDS=$((SECONDS + 30)); }; export -f sleep
      \(Machine.mount); kafka-node directories; echo vol01 > /data/.volume-id; \(setUp)
      kafka-node boot &> /dev/null
      { mv /later /brokers; cluster \(call); } &> /dev/null
      cut -d : -f 1 /run/kafka-node/steps/start; cat /data/.volume-id 2> /dev/null
      """
    )
    #expect(run.output == result)
  }

  @Test func `the waits that restore ends itself are recognized`() throws {
    let pasted = try machine(steps: "disk")
    let claiming = try Machine(profile: Machine.delivered)
    try claiming.connectToEC2(volumes: [])
    for (machine, step) in [(pasted, "disk"), (claiming, "claim")] {
      let run = try machine.run("kafka-node \(step) 2>&1")
      #expect(BootErrors.isWaitForRestore(run.output), "\(run.output)")
    }
    #expect(!BootErrors.isWaitForRestore("step disk failed: /dev/xvdf holds other data."))
  }

  @Test(arguments: [("1 2", ""), ("2 3", "0.log\n")])
  func `the boot waits while a listed broker's copy of the metadata is deleted, and no other log is`(
    listed: String,
    kept: String
  ) throws {
    let run = try machine().run(
      """
      \(Machine.mount)
      for log in {kafka,controller}-data/__cluster_metadata-0 kafka-data/orders-0; do mkdir -p /data/$log; touch /data/$log/0.log; done
      mountpoint() { [ -e /mounted ]; }; systemctl() { :; }; export -f mountpoint systemctl
      cluster discard_metadata_after_mount \(listed)
      timeout 1 kafka-node directories &> /dev/null || echo waited
      touch /mounted
      kafka-node directories > /dev/null
      ls /data/controller-data/*/0.log /data/kafka-data/orders-0/0.log > /dev/null && ls /data/kafka-data/__cluster_metadata-0
      """
    )
    #expect(run.output == "waited\n\(kept)", "\(run.output)")
    #expect(run.status == 0, "\(run.output)")
  }

  @Test(arguments: [
    "Received request or response with leader OptionalInt[10002] and epoch 4 which is inconsistent with current leader",
    "java.io.IOException: Leaders epoch, 5 is less than accepted epoch, 6",
    "Attempt to truncate to offset 702, which is below the current high watermark 824",
  ])
  func `a node whose metadata conflicts with the quorum's is sent to the manual`(line: String) throws {
    let machine = try machine()
    try machine.write("\(line)\n", to: "/message")
    let run = try machine.run("\(Self.healthyBroker); cp /message /logs; cluster find_causes")
    #expect(run.output.hasSuffix("help A voter that cannot join\n"), "\(run.output)")
  }

  @Test func `a refused election names the broker that is down`() throws {
    let machine = try machine()
    try machine.write("kafka-2:29092 (id: 2 rack: null) -> (\n", to: "/brokers")
    try machine.write("\tTopic: a\tPartition: 1\tLeader: none\tReplicas: 1,3\tIsr: 3\n", to: "/partitions")
    let run = try machine.run(
      """
      mkdir -p /run/kafka-node/steps; echo would erase > /run/kafka-node/steps/start
      cluster start_without 1 2>&1
      """
    )
    #expect(LostVolumes.reasonsToWait(in: run.output) == ["broker 3 may have more records"], "\(run.output)")
  }

  @Test func `a running step is named`() throws {
    let machine = try machine(steps: "directories")
    try machine.replace("chown", by: "cluster describe_boot > /described")
    let run = try machine.run("\(Machine.mount); kafka-node boot &> /dev/null; cat /described")
    #expect(run.output == "still booting, at the step directories\n")
  }

  @Test func `a failed step is found on the console, in the step's state and in the status`() throws {
    let run = try machine().run(
      """
      sleep() { SECONDS=$((SECONDS + 30)); }; export -f sleep
      \(Machine.mount); \(Self.healthyBroker)
      kafka-node directories; touch /data/kafka-data/recovery-point-offset-checkpoint
      echo broker > /no-image; kafka-node boot &> /console
      cat /console; echo ---; cluster find_causes; echo ---; cluster report_status 1 skip
      """
    )
    let expected = #/((?s).*)---\nAn image does not exist.*\n---\n((?s).*)/#
    let (_, console, report) = try #require(run.output.wholeMatch(of: expected), "\(run.output)").output
    let errors = BrokerAdvice.bootError(onConsole: String(console))
    #expect(
      errors.count == 1 && errors[0].wholeMatch(of: /step start failed: .*manifest unknown.*/) != nil,
      "\(console)"
    )
    #expect(NodeReport(String(report)).failedService == "boot", "\(report)")
  }

  @Test(arguments: [
    ("sed -i '1s/Up.*/Exited (1) 2 minutes ago/' /containers", "zookeeper" as String?, false),
    (
      #"df() { if [ "$*" = '-m --output=pcent /' ]; then echo 95%; else command df "$@"; fi; }; export -f df"#,
      nil, true
    ),
  ])
  func `a problem in the node's status is understood by the operator`(fault: String, service: String?, isFull: Bool)
    throws
  {
    let run = try machine().run(
      """
      \(Machine.mount); \(Self.healthyBroker); \(fault)
      cluster report_status 1 skip
      """
    )
    let report = NodeReport(run.output)
    #expect(report.failedService == service && report.isRootVolumeNearlyFull == isFull, "\(run.output)")
  }

  /// `list_brokers` is disabled, so that the list can only come from the status.
  @Test func `the status of a healthy node is reduced to its summary, and hand-made users are passed on`() throws {
    let node = try SecuredNode("{users: {late: []}}")
    try addReaders(to: node.machine)
    try node.machine.replace("kafka-metadata-quorum", by: "exit 0")
    let run = try node.run(
      """
      \(Self.healthyBroker)
      df() { command df "${@/#\\/*//run}"; }
      docker() { if [[ $* = *StartedAt* ]]; then date -Is; else command docker "$@"; fi; }
      export -f df docker
      for step in keys passwords new-users; do kafka-node $step &> /dev/null; done
      kafka-node status | grep -c certificates
      cluster eval 'list_brokers() { :; }; report_status 1 skip'
      echo 'user by-hand' >> /data/.users-made; sed -i /late/d /etc/kafka-node/acls; cluster update_users
      """
    )
    #expect(run.output.wholeMatch(of: #/1\nup, sees 1, volume \d+%\n[^\n]*user by-hand\n/#) != nil, "\(run.output)")
  }

  @Test func `the blank volume is recognized if the node reports an earlier one`() throws {
    let machine = try Machine(profile: Machine.delivered)
    try machine.connectToEC2(volumes: [
      "vol-2 eu-west-1a available None None 1", "vol-1 eu-west-1a in-use i-1 /dev/sdf 1",
    ])
    try machine.write("vol-1\n", to: "/ec2/tag-kafka-volumes")
    try machine.attach(isEncrypted: false)
    let claim = try machine.run("kafka-node claim 2>&1").output
    #expect(["vol-1", "vol-2"].map { LaunchCommand.isReportedBlank(ID($0), in: claim) } == [true, false], "\(claim)")
  }
}
