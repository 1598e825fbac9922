import TestSupport
import Testing

@testable import BootstrapTests

/// When a broker without data may start.
@Suite(.waiting, .needsMachine)
struct BlankVolumeTests {
  private static let combined = """
    release: 7.9.8
    nodes: {count: 3, host: 'kafka-{id}.example.internal'}
    services: [broker]
    instance: {type: m5.large}
    """

  /// Broker 1 on a blank volume, in a cluster whose broker 2 is up.
  ///
  /// Each row has a leader, the replicas and the ISR.
  private func machine(_ rows: [String] = [], profile: String = Machine.plain) throws -> Machine {
    let machine = try Machine(["STEPS": "directories start verify"], profile: profile)
    try machine.write("Mode: follower\nNode count: 214\n", to: "/zookeeper")
    try machine.write("kafka-2:29092 (id: 2 rack: null) -> (\n", to: "/brokers")
    let lines = rows.map { $0.split(separator: " ", omittingEmptySubsequences: false) }.map {
      "\tTopic: a\tPartition: 1\tLeader: \($0[0])\tReplicas: \($0[1])\tIsr: \($0[2])\n"
    }
    try machine.write(lines.joined(), to: "/partitions")
    return machine
  }

  /// Returns "started", or the error.
  private func run(_ command: String, on machine: Machine, after setUp: String = ":") throws -> String {
    try machine.run(
      """
      sleep() { SECONDS=$((SECONDS + 30)); }
      export -f sleep
      \(Machine.mount); kafka-node directories; \(setUp); kafka-node \(command) 2>&1 | grep -P '^kafka-node: (?!step ).* '
      grep -q 'quiet-pull \\(zookeeper \\)\\?broker$' /calls && echo started
      """
    ).output
  }

  @Test(arguments: [
    [], ["2 1,2,3 2,3"], ["none 1 1"], ["none 2,3 3"], ["none 11,21 11"], ["2 1,2,11 2,11"],
  ])
  func `it starts if it can't become the leader of a partition with other replicas`(rows: [String]) throws {
    #expect(try run("start", on: machine(rows)) == "started\n")
  }

  /// Kafka 2.3 prints no ISR for a partition without a leader.
  @Test(arguments: [
    ("none 1,2 1", true), ("-1 2,1 1", true), ("none 2,1 ", true), ("none 1,2 2", true), ("2 2,1 2,1", false),
    ("none 1,2,3 3", false),
  ])
  func `it waits while it could, and advises an election only if waiting can't help`(row: String, advises: Bool) throws
  {
    let output = try run("start", on: machine(["2 1,2,3 2,3", row]))
    #expect(output.hasPrefix("kafka-node: this broker has no data, and would erase the replicas on broker 2"))
    #expect(
      output.hasSuffix(advises ? "only it had: sudo kafka-node elect-leaders\n" : ". Start the other brokers.\n")
    )
  }

  @Test func `elect-leaders does not advise itself`() throws {
    #expect(try run("elect-leaders", on: machine(["none 1,2 1"])).hasSuffix("on broker 2. Start the other brokers.\n"))
  }

  @Test(arguments: [
    ("vol01", "vol02", ":", "elect-leaders"), ("vol01", "vol01", ":", ""), ("", "vol02", ":", ""),
    ("vol01", "", ":", ""),
    ("vol01", "vol02", "rm /brokers", "Check their status."),
    ("vol01", "vol02", "rm /brokers; echo kafka > /unreachable", "rm /data/.volume-id"),
    ("vol01", "vol02", "rm /brokers /zookeeper; echo kafka > /unreachable", "rm /data/.volume-id"),
    ("vol01", "vol02", "sed -i 's/none/2/; s/Isr: 1/Isr: 2/' /partitions", ""),
  ])
  func `a known copy starts only once running brokers show that it would not lead them`(
    recorded: String,
    attached: String,
    setUp: String,
    advice: String
  ) throws {
    let machine = try machine(["none 1,2 1"])
    try machine.replace("lsblk", by: "echo \(attached)")
    let data = "touch /data/kafka-data/recovery-point-offset-checkpoint; printf '\(recorded)' > /data/.volume-id"
    let output = try run("start", on: machine, after: "\(data); \(setUp); trap 'xargs < /data/.volume-id' EXIT")
    #expect(
      advice.isEmpty
        ? output == "started\n\(attached.isEmpty ? recorded : attached)\n"
        : output.contains("has a copy of its volume") && output.hasSuffix("\(advice)\nvol01\n"),
      "\(output)"
    )
  }

  @Test(arguments: [("2 3", true), ("1 2", false)])
  func `a new cluster names the missing node, and restarts an unregistered controller`(voters: String, restarts: Bool)
    throws
  {
    let machine = try machine(profile: Self.combined)
    try machine.replace("kafka-dump-log", by: #"echo FEATURE_LEVEL_RECORD; printf '{"controllerId":%s,\n' \#(voters)"#)
    #expect(
      try run("start", on: machine, after: "rm /brokers; echo kafka-3 > /unreachable")
        == "kafka-node: waiting for kafka-3.example.internal:9093. Check its instance, DNS record and port.\n"
    )
    #expect(try machine.run("cat /calls").output.contains("docker restart controller") == restarts)
  }

  @Test(arguments: ["rm /brokers", "rm /brokers; : > /zookeeper", "echo 'exit 1' > /commands/kafka-topics"])
  func `it waits if it can't ask`(fault: String) throws {
    let output = try run("start", on: machine(), after: fault)
    #expect(output.contains("waiting for kafka-2.") && !output.contains("started"), "\(output)")
  }

  @Test func `a broker that is still up counts for more than a new quorum`() throws {
    #expect(try run("start", on: machine(["2 2,1 2,1"]), after: "rm /zookeeper").contains("would erase"))
  }

  @Test func `a broker that another command has started meanwhile is no error`() throws {
    let machine = try machine(["2 1,2 2,1"])
    let start = "chattr -i /data/kafka-data; touch /data/kafka-data/recovery-point-offset-checkpoint"
    try machine.replace("kafka-topics", by: "cat /partitions; \(start)")
    #expect(try run("start", on: machine) == "started\n")
  }

  @Test func `it does not trust one empty list of partitions`() throws {
    let machine = try machine(["none 1,2 1"])
    try machine.replace("kafka-topics", by: "if [ -e /asked ]; then cat /partitions; fi; touch /asked")
    #expect(try run("start", on: machine).contains("would erase"))
  }

  @Test(arguments: [
    "rm /zookeeper /brokers", "rm /brokers",
    "touch /data/kafka-data/recovery-point-offset-checkpoint",
  ])
  func `a first launch and a node with data do not wait`(setUp: String) throws {
    let machine = try machine(["none 1,2 1"])
    try machine.replace("zookeeper-shell", by: "echo []")
    #expect(try run("start", on: machine, after: setUp) == "started\n")
  }

  @Test(arguments: [
    ("start", "1 2 3 3", "", true), ("start", "1 2 3", "REGISTER_BROKER_RECORD", true),
    ("start", "1 2 3", "TOPIC_RECORD", false), ("start", "1 2 2", "", false),
    ("elect-leaders 3", "1 2", "", true),
  ])
  func `a KRaft quorum is new if all voters have registered, and it never had a topic`(
    command: String,
    voters: String,
    more: String,
    isNew: Bool
  ) throws {
    let machine = try machine(["none 1,2 1"], profile: Self.combined)
    try machine.replace(
      "kafka-dump-log",
      by: #"echo FEATURE_LEVEL_RECORD \#(more); printf '{"controllerId":%s,\n' \#(voters)"#
    )
    #expect(
      try run(command, on: machine, after: "rm /brokers; echo controller > /stopped").contains("started") == isNew
    )
    let calls = try machine.run("cat /calls").output
    #expect(calls.contains("KAFKA_PROCESS_ROLES=controller -e KAFKA_LISTENERS=CONTROLLER://:9093 broker"))
  }

  @Test func `the broker of a previous volume can't write to a blank one when Docker starts`() throws {
    let write = "touch /data/kafka-data/meta.properties 2> /dev/null; echo $?"
    let machine = try Machine()
    try machine.attachDataVolume()
    let run = try machine.run(
      "kafka-node mount; kafka-node check_volume > /dev/null; \(write); kafka-node start > /dev/null; \(write)"
    )
    #expect(run.output == "1\n0\n")
  }

  @Test(arguments: [
    ("none 1,2 1", "", "started"), ("none 1,2,3 3", "", "broker 3 may have more records."),
    ("none 1,2,3 3", "3", "started"), ("none 1,3 3", "3", "started"), ("none 1,2 1", "--help", "name only"),
    ("none 1,2 1", "1", "name only"),
  ])
  func `elect-leaders continues only without brokers that are named as lost`(row: String, lost: String, says: String)
    throws
  {
    let machine = try machine([row])
    try machine.replace(
      "kafka-configs",
      by: #"echo "${*: -2}" >> /told; sed -i '/Replicas: 1,2/{s/none/2/; s/Isr: .*/Isr: 2/}' /partitions"#
    )
    #expect(try run("elect-leaders \(lost)", on: machine).contains(says))
    let setting = "-config unclean.leader.election.enable"
    #expect(
      try machine.run("cat /told 2> /dev/null").output
        == (says == "started" ? "--add\(setting)=true\n--delete\(setting)\n" : "")
    )
  }

  @Test func `elect-leaders holds the broker back if its first query fails`() throws {
    let machine = try machine(["none 1,2 1"])
    try machine.replace("kafka-broker-api-versions", by: "[ -e /asked ] && cat /brokers || { : > /asked; exit 1; }")
    #expect(try run("elect-leaders 2 3", on: machine).hasSuffix("on broker 2. Start the other brokers.\n"))
  }

  @Test func `elect-leaders takes the step start over from the runner`() throws {
    let report =
      "grep -oE \"stop (kafka-node-boot|broker)$\" /calls; cat /run/kafka-node/steps/{start,verify} 2> /dev/null"
    let output = try run("elect-leaders 3", on: machine(["none 1,3 3"]), after: "trap '\(report)' EXIT")
    #expect(output.hasSuffix("started\nstop kafka-node-boot\nstop broker\ndone\n"), "\(output)")
  }

  @Test func `elect-leaders says what to do before it enables unclean elections`() throws {
    let machine = try machine(["none 1,2 1"])
    try machine.replace("kafka-configs", by: "[[ $* = *--add-config* ]]")
    #expect(
      try run("elect-leaders", on: machine)
        .hasPrefix("kafka-node: unclean elections stay on until each broker restarts")
    )
  }
}
