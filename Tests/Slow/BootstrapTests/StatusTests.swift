import Bootstrap
import Foundation
import Rendering
import TestSupport
import Testing

@testable import BootstrapTests

/// The output of `kafka-node status` and `kafka-node tool`.
@Suite(.waiting, .needsMachine)
struct StatusTests {
  /// Runs `kafka-node status` with a volume and containers, after a script.
  private func status(_ options: String = "", after script: String = ":") throws -> Machine.Run {
    try Machine().run(
      """
      \(Machine.mount); printf 'zookeeper Up 3 minutes\\nbroker Up 3 minutes\\n' > /containers
      ip link set lo up; ip address add 10.1.1.1/32 dev lo
      \(script); grep -q kafka-1 /etc/hosts || echo '10.1.1.1 kafka-1.example.internal' >> /etc/hosts
      kafka-node status \(options)
      """
    )
  }

  @Test func `status of a healthy broker lists the brokers that it sees, and succeeds`() throws {
    let run = try status(after: "echo 'all is done' > /journal")
    #expect(run.status == 0)
    #expect(
      run.output.contains(
        #/^broker 1 of c-\w+ sees brokers: 1\nhealthy\nFilesystem .*\n.* \/\n.* \/data\nzookeeper Up 3/#
      ),
      "\(run.output)"
    )
    #expect(run.output.hasSuffix("all is done\n"))
  }

  @Test(
    "a first start, an old restart, a finished job and a failed optional step are healthy",
    arguments: [
      "sed -i '1s/Up.*/Up 12 seconds/' /containers", "echo zookeeper 3 unless-stopped > /restarts",
      "sed -i '1s/Up.*/Exited (0) 1 hour ago/' /containers; echo zookeeper 0 no > /restarts",
      "mkdir -p /run/kafka-node/steps; echo 'optional: git fetch failed' > /run/kafka-node/steps/checkout",
    ]
  )
  func healthy(setUp: String) throws {
    let run = try status(after: setUp)
    #expect(run.status == 0 && run.output.contains("\nhealthy\n"), "\(run.output)")
  }

  @Test(
    "status reports each problem and fails",
    arguments: [
      (
        "mount -o remount,size=1m /data; head -c 950k /dev/zero > /data/topic", "/data is 93% used. Enlarge the volume."
      ),
      (
        "mount -o remount,size=1m /data; head -c 1020k /dev/zero > /data/topic",
        "/data is full. Enlarge the volume, or stop the producers and delete /data/reserve."
      ),
      ("sed -i '1s/$/ (unhealthy)/' /containers", "container zookeeper is not up: Up 3 minutes (unhealthy)"),
      (
        "echo zookeeper/2181 > /unreachable",
        "this zookeeper is not in a quorum. If that lasts while the other nodes work: sudo docker restart zookeeper"
      ),
      (
        "echo 'a:1 (id: 1 rack: null) -> ERROR: time-out' > /brokers",
        "this broker did not respond in time. If that lasts while the other nodes work: sudo docker restart broker"
      ),
      (
        "mkdir -p /run/kafka-node; touch /run/kafka-node/stalled",
        "kafka-node: /data is stalled. Check the status of its EBS volume."
      ),
      (
        "printf 'broker Up 2 minutes\\nzookeeper Exited (1) 2 minutes ago\\nown Up 1 minute\\n' > /containers",
        "container zookeeper is not up: Exited (1) 2 minutes ago"
      ),
      ("sed -i '1s/Up.*/Exited (0) 1 hour ago/' /containers", "container zookeeper is not up: Exited (0) 1 hour ago"),
      ("sed -i '1s/$/ (Paused)/' /containers", "container zookeeper is not up: Up 3 minutes (Paused)"),
      (
        "sed -i '1s/Up.*/Restarting (1) 2 seconds ago/' /containers",
        "container zookeeper is not up: Restarting (1) 2 seconds ago"
      ),
      (
        "sed -i '1s/Up.*/Up 1 second/' /containers; echo zookeeper 12 unless-stopped > /restarts",
        "container zookeeper is not up: Up 1 second"
      ),
      (
        "echo kafka-2.example.internal/2181 > /unreachable",
        "ZooKeeper at kafka-2.example.internal:2181 is not in a quorum. Before a restart, find the sick node."
      ),
      (
        "echo 'b:1 (id: 2 rack: a) -> ERROR: time-out' >> /brokers",
        "broker 2 is registered, but does not respond. Before a restart, find the sick node."
      ),
      (
        "printf '\\tTopic: a\\tPartition: 0\\tLeader: none\\tReplicas: 2\\tIsr: \\n' > /list",
        "1 of 1 partitions have no leader. Before a restart, find the sick node."
      ),
      (
        "rm /etc/kafka-node/docker-compose.yml",
        "services are unknown, because Compose rejects /etc/kafka-node/docker-compose.yml."
      ),
      ("sed -i 1d /containers", "container zookeeper is not up: missing"),
      (
        "echo '10.9.9.9 kafka-1.example.internal' >> /etc/hosts",
        "kafka-1.example.internal resolves to 10.9.9.9, not this instance."
      ),
      ("echo '10.0.0.2 kafka-1' >> /etc/hosts", "kafka-1.example.internal resolves to nothing, not this instance."),
      (
        "printf '#!/bin/sh\\necho E: mirror down; exit 100' > /commands/apt-get; touch /interrupted; kafka-node boot &> /dev/null",
        "step packages failed: E: mirror down"
      ),
      (
        "echo 'exit 1' > /commands/kafka-topics",
        "partitions are unknown, because kafka-topics failed. Before a restart, find the sick node."
      ),
      (
        "printf '\\tTopic: a\\tPartition: %s\\tLeader: 1\\tReplicas: 1,2\\tIsr: %s\\n' 0 1,2 1 2 2 '' > /list",
        "2 of 3 partitions are under-replicated. Before a restart, find the sick node."
      ),
    ]
  )
  func fault(example: (make: String, says: String)) throws {
    let machine = "echo 'cat /list 2> /dev/null; :' > /commands/kafka-topics"
    let run = try status(after: "\(machine); \(example.make)")
    #expect(run.status == 1)
    #expect(run.output.split(separator: "\n").dropFirst().first == example.says[...], "\(run.output)")
  }

  @Test func `status advises no restart on a full volume`() throws {
    let run = try status(after: "mount -o remount,size=1m /data; head -c 1020k /dev/zero > /data/topic; rm /brokers")
    #expect(run.output.contains("/data is full") && !run.output.contains("docker restart"), "\(run.output)")
  }

  /// Topics as Kafka 2.3 and 4.3 describe them.
  private static let topics = """
    Topic:single\tPartitionCount:1\tReplicationFactor:1\tConfigs:min.insync.replicas=2
    \tTopic: single\tPartition: 0\tLeader: 1\tReplicas: 1\tIsr: 1
    Topic: pair\tTopicId: d37kY1\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=2,segment.bytes=1
    \tTopic: pair\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: \tLastKnownElr:
    Topic: loose\tTopicId: d37kY2\tPartitionCount: 1\tReplicationFactor: 2\tConfigs: min.insync.replicas=1
    \tTopic: loose\tPartition: 0\tLeader: 1\tReplicas: 1,2\tIsr: 1,2\tElr: \tLastKnownElr:
    Topic: usual\tTopicId: d37kY3\tPartitionCount: 1\tReplicationFactor: 3\tConfigs: min.insync.replicas=2
    \tTopic: usual\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2,3\tElr: \tLastKnownElr:

    """

  @Test func `a healthy node names the topics that a restart takes down, and cluster.sh counts no problem`() throws {
    let machine = try Machine()
    try machine.write(Self.topics, to: "/partitions")
    try machine.write(
      String(contentsOfFile: "\(nodeFunctions)/on-node.sh", encoding: .utf8),
      to: "/on-node.sh"
    )
    let run = try machine.run(
      """
      \(Machine.mount); printf 'zookeeper Up 3 minutes\\nbroker Up 3 minutes\\n' > /containers
      ip link set lo up; ip address add 10.1.1.1/32 dev lo; echo NAME=localhost >> /etc/kafka-node/node.env
      kafka-node status > /status; echo $?; sed -n 2,3p /status
      . /etc/kafka-node/node.env; . /on-node.sh; are_certificates_fresh() { :; }; find_causes() { echo problem; }
      report_status 1 skip | sed 1d
      """
    )
    let note = "note: a restart takes down these topics, which have too few replicas: single pair\n"
    #expect(run.output == "0\nhealthy\n" + note + note)
  }

  @Test func `cluster.sh lists the partitions that are offline or reject writes while a broker is down`() throws {
    let run = shell(
      """
      topics() { cat; }
      eval "$(sed -n '/^list_few_replicas/,/^}/p' '\(nodeFunctions)/node-changes.sh')"
      list_few_replicas << 'END'
      \(Self.topics)END
      """
    )
    #expect(run.output == "1 offline single-0\n1 read-only pair-0\n2 read-only pair-0\n")
  }

  /// The output of `kafka-metadata-quorum describe --replication`, of which Kafka 3.9 added the second column.
  @Test(arguments: [
    ("10002 AAAA 9 0 99000 99000 Follower", "healthy"),
    ("10002 AAAA 5 4 60000 60000 Follower", "controller 10002 is not in a quorum. Before a restart"),
    ("10002 -1 10 -1 -1 Follower", "controller 10002 is not in a quorum. Before a restart"),
    (
      "10001 AAAA 5 4 60000 60000 Follower",
      "this controller is not in a quorum. If that lasts while the other nodes work: sudo docker restart controller"
    ),
    (
      "1 AAAA 5 4 60000 60000 Follower",
      "this broker is not in a quorum. If that lasts while the other nodes work: sudo docker restart broker"
    ),
    ("2 AAAA 5 4 60000 60000 Observer", "healthy"), ("'; exit 1; '", "the quorum did not respond in time."),
  ])
  func `status checks each KRaft voter`(row: String, says: String) throws {
    let profile = Machine.plain.replacing("5.3.1", with: "8.3.0").replacing("zookeeper", with: "controller")
    let machine = try Machine(profile: profile.replacing("data: {owner: 12345}\n", with: ""))
    try machine.replace(
      "kafka-metadata-quorum",
      by: """
        echo NodeId DirectoryId LogEndOffset Lag LastFetchTimestamp LastCaughtUpTimestamp Status
        echo 10003 AAAA 9 0 100000 100000 Leader
        echo '\(row)'
        """
    )
    let run = try machine.run(
      """
      \(Machine.mount); printf 'controller Up 3 minutes\\nbroker Up 3 minutes\\n' > /containers
      ip link set lo up; ip address add 10.1.1.1/32 dev lo; echo NAME=localhost >> /etc/kafka-node/node.env; kafka-node status | sed -n 2p
      """
    )
    #expect(run.output.hasPrefix(says), "\(run.output)")
  }

  @Test(
    "cluster.sh reports why a broker is down",
    arguments: [
      (
        "java.net.UnknownHostException: kafka-2.example.internal: Name or service not known",
        "kafka-2.example.internal does not resolve"
      ),
      (
        "[Log partition=a-0] Recovering unflushed segment 0 (kafka.log.Log)",
        "Kafka is recovering its logs"
      ),
      ("java.io.IOException: No space left on device", "No space left on a volume"),
      (
        "# Native memory allocation (mmap) failed to map 17179869184 bytes for committing",
        "Java cannot allocate a heap of 16384 MB"
      ),
      (
        "Out of memory: Killed process 2201 (java) total-vm:5210340kB", "Linux killed a Java process for lack of memory"
      ),
      ("java.lang.OutOfMemoryError: Java heap space", "The container broker ran out of heap"),
      ("Error response from daemon: manifest for a:1 not found: manifest unknown", "An image does not exist"),
      ("Error response from daemon: no matching manifest for linux/arm64/v8", "An image is not built for"),
      ("Error response from daemon: pull access denied for a", "An image is private"),
      (
        "Error response from daemon: Get \"https://ghcr.io/v2/\": context deadline exceeded",
        "The registry ghcr.io cannot be reached"
      ),
      (
        "toomanyrequests: You have reached your pull rate limit.",
        "The registry's pull rate limit"
      ),
    ]
  )
  func cause(example: (message: String, says: String)) throws {
    let machine = try Machine()
    let functions = try String(contentsOfFile: "\(nodeFunctions)/on-node.sh", encoding: .utf8)
    try machine.write(functions, to: "/on-node.sh")
    let run = try machine.run("echo; echo 'x \(example.message)' > /logs; echo > /journal; . /on-node.sh; find_causes")
    #expect(run.output.hasPrefix("\n\(example.says)") && run.output.split(separator: "\n").count == 1, "\(run.output)")
  }

  @Test func `cluster.sh recognizes each fix in a new node's code`() throws {
    let profile = Machine.securedByParameter.replacing("count: 1, host: kafka.", with: "count: 3, host: 'k{id}.")
      .replacing("internal}", with: "internal'}\nuser_data_form: bundle")
    let machine = try Machine(profile: profile)
    let functions = try String(contentsOfFile: "\(nodeFunctions)/on-node.sh", encoding: .utf8)
    try machine.write(functions, to: "/on-node.sh")
    let cluster = try rendering(profile: "cluster: prod\n" + profile).cluster
    let markers = (NodeFix.dataFixes(of: cluster) + NodeFix.bootFixes(of: cluster)).map(\.marker)
    let run = try machine.run(
      "mv /bundle.sh /etc/kafka-node; . /on-node.sh; list_missing_markers \(markers.joined(separator: " ")) later_fix"
    )
    #expect(markers.count == 8 && run.output == "lacks: later_fix\n", "\(run.output)")
  }

  @Test(
    "status still reports and fails when its own tools are broken",
    arguments: [
      "touch /docker-waits", "rm /brokers", "umount /data; rm /brokers", "rm /brokers /commands/journalctl",
      // The tool waits for ever; its minute lasts a second here.
      """
      rm /brokers; mkfifo /brokers; printf '#!/bin/sh\nshift; exec /usr/bin/timeout 1 "$@"\n' > /commands/timeout
      chmod +x /commands/timeout
      """,
    ]
  )
  func trouble(fault: String) throws {
    let run = try status(after: "echo 'kafka-node: no volume is attached' > /journal; \(fault)")
    #expect(run.status == 1)
    #expect(run.output.contains("sees brokers: none\n"), "\(run.output)")
    #expect(run.output.contains("no volume is attached") || fault.contains("journalctl"), "\(run.output)")
  }

  @Test("status before a claim reports only what the node waits for", arguments: ["touch /docker-waits", ":"])
  func unclaimed(docker: String) throws {
    let run = try Machine(profile: Machine.delivered + "\nidentity: volume\n").run(
      """
      \(docker); rm /brokers; mkdir -p /run/kafka-node/steps; echo 'failed: no volume' > /run/kafka-node/steps/claim
      kafka-node status
      """
    )
    #expect(run.output.hasPrefix("broker none of "), "\(run.output)")
    #expect(run.output.contains("none\nstep claim failed: no volume\n/data is not mounted yet.\n"), "\(run.output)")
    #expect(run.status == 1 && !run.output.contains(/unbound|Docker is not running/), "\(run.output)")
  }

  @Test func `a broker that does not respond is not listed`() throws {
    let lines = #"a:9092 (id: 1 rack: null) -> (\nb:9092 (id: 2 rack: null) -> ERROR: time-out\n"#
    let run = try status(after: "printf '\(lines)' > /brokers")
    #expect(run.output.contains("sees brokers: 1\n"), "\(run.output)")
  }

  @Test func `status --json is valid JSON for any text`() throws {
    let script = #"printf 'a "b" \\ c\td\n' > /journal; printf 'x (id: 3 r\nx (id: 1 r\n' > /brokers"#
    let states = #"mkdir -p /run/kafka-node/steps; cd $_; echo done > disk; echo 'optional: a: "b"' > checkout"#
    let run = try status("--json", after: "\(script); \(states)")
    let answer = try #require(try JSONSerialization.jsonObject(with: Data(run.output.utf8)) as? [String: Any])
    #expect(answer["up"] as? Bool == true)
    #expect(answer["sees"] as? [Int] == [1, 3])
    #expect(
      answer["steps"] as? [String: [String: String]]
        == ["disk": ["state": "done", "error": ""], "checkout": ["state": "optional", "error": #"a: "b""#]]
    )
    #expect((answer["text"] as? [String])?.last == #"a "b" \ cd"#)
  }

  @Test(
    "a tool does not inherit the broker's environment",
    arguments: ["KAFKA_HEAP_OPTS", "KAFKA_OPTS", "JMX_PORT"]
  )
  func tool(variable: String) throws {
    let run = try Machine().run(
      "echo \(variable)=1 > /container.env; kafka-node tool kafka-broker-api-versions; cat /calls"
    )
    #expect(!run.output.contains("reaches the tool"))
    #expect(run.output.contains("(id: 1 "))
  }

  @Test(
    "a tool gets the broker's address unless the command line has one",
    arguments: [
      ("kafka-topics --list", "--bootstrap-server localhost:29092 --list"),
      ("kafka-topics --zookeeper z:2181 --list", "--zookeeper z:2181 --list"),
      ("kafka-console-producer --topic a", "--broker-list localhost:29092 --topic a"),
      ("kafka-console-producer --broker-list b:1", "--broker-list b:1"),
      ("kafka-reassign-partitions --broker-list 1", "--bootstrap-server localhost:29092 --broker-list 1"),
      ("kafka-dump-log --files a", "--files a"), ("kafka-run-class a.B", "a.B"),
      ("kafka-transactions find-hanging", "--bootstrap-server localhost:29092 find-hanging"),
      ("kafka-get-offsets --topic a", "--bootstrap-server localhost:29092 --topic a"),
      ("kafka-groups --list", "--bootstrap-server localhost:29092 --list"),
    ]
  )
  func address(command: String, arguments: String) throws {
    let machine = try Machine()
    try machine.replace(String(command.prefix { $0 != " " }), by: "echo \"$*\"")
    #expect(try machine.run("kafka-node tool \(command)").output == "\(arguments)\n")
  }

  @Test
  func `a tool on a secured node gets the broker's address and client settings, unless the command has an address`()
    throws
  {
    let run = try SecuredNode().run(
      """
      kafka-node tool kafka-topics --list; kafka-node tool kafka-topics --bootstrap-server other:1 --list
      kafka-node tool kafka-configs --describe; grep ^kafka- /calls
      """
    )
    let settings = "--bootstrap-server broker:29094 --command-config /etc/kafka/secrets/client.properties"
    #expect(run.output.contains("kafka-topics \(settings) --list\nkafka-topics --bootstrap-server other:1 --list\n"))
    #expect(run.output.contains("kafka-configs \(settings) --describe\n"), "\(run.output)")
  }

  @Test(arguments: [
    ("kafka-cluster", "--config"), ("kafka-console-consumer", "--consumer.config"),
    ("kafka-console-producer", "--producer.config"), ("kafka-leader-election", "--admin.config"),
  ])
  func `a tool gets the client settings under its own option`(tool: String, option: String) throws {
    let machine = try Machine(profile: Machine.secured)
    try machine.replace(tool, by: "echo \"$*\"")
    let run = try machine.run("kafka-node tool \(tool) word")
    #expect(run.output.contains(":29094 \(option) /etc/kafka/secrets/client.properties"), "\(run.output)")
  }

  @Test(
    "no command hangs while Docker waits for the volume",
    arguments: ["status", "compose stop", "services"]
  )
  func docker(command: String) throws {
    let run = try Machine().run("touch /docker-waits; kafka-node \(command); cat /calls")
    #expect(!run.output.contains("for ever"), "\(run.output)")
  }
}
