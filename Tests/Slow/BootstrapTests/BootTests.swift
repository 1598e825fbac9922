import TestSupport
import Testing

@testable import BootstrapTests

/// Whole boots: what they need, and what they continue without.
@Suite(.waiting, .needsMachine)
struct BootTests {
  /// A machine with this broker's volume and a git server.
  private func machine(profile: String = Machine.plain) throws -> Machine {
    let machine = try Machine(profile: profile)
    try machine.attachDataVolume()
    try machine.makeRepository()
    return machine
  }

  @Test func `a boot runs every step, and starts the broker before the companion services`() throws {
    let machine = try machine(profile: Machine.complete)
    try machine.connect()
    try machine.write("10.0.0.1", to: "/metadata/local-ipv4")
    try machine.write("[1,2,3]", to: "/kafka-manager-brokers")
    let first = try machine.run("kafka-node boot; cat /opt/kafka-node/cp-all-in-one/docker-compose.yml")
    #expect(first.output.contains("KAFKA_BROKER_ID: 1\n"), "the checkout has this node's compose file")
    let second = try machine.run(
      "rm /calls; kafka-node boot | grep '^kafka-node: '; echo ${PIPESTATUS[0]}; grep ' up ' /calls",
      withStepNames: true
    )
    let compose = "docker compose -f /etc/kafka-node/docker-compose.yml up -d --pull missing --quiet-pull"
    #expect(
      second.output == """
        \(machine.stepNames.map { "kafka-node: \($0)" }.joined(separator: "\n"))
        0
        \(compose) --no-start --no-recreate broker
        \(compose) zookeeper
        \(compose) zookeeper broker
        \(compose) --no-start --no-recreate kafka-manager
        \(compose) kafka-manager

        """
    )
  }

  @Test func `a reboot needs no network, and keeps volume and passwords`() throws {
    let machine = try machine(profile: Machine.complete.replacing("local-ipv4", with: "host"))
    let first = try machine.run(
      "kafka-node boot; cat /data/.kafka-node; date > /data/kafka-data/topic; rm -r /repository"
    )
    #expect(first.output.contains("KAFKA_MANAGER_PASSWORD="))
    try machine.write("", to: "/mirror-down")
    let second = try machine.run("rm /calls; kafka-node boot; cat /data/.kafka-node; ls /data/kafka-data; cat /calls")
    #expect(second.output.contains(first.output.split(separator: "\n").last ?? "-"))
    #expect(second.output.contains("\ntopic\n"))
    #expect(!second.output.contains("apt-get -"), "\(second.output)")
  }

  @Test(
    "the service retries from the first step until Kafka has started, and after that only what failed",
    arguments: [("/repository", "checkout"), ("/brokers", "verify"), ("/disks", "disk")]
  )
  func service(fault: (missing: String, step: String)) throws {
    let machine = try machine(profile: Machine.withRegistry)
    // The fault is fixed while the service waits for the second time.
    try machine.replace(
      "sleep",
      by: "[ $1 -ge 30 ] || exit 0; echo >> /waits; [ $(wc -l < /waits) != 2 ] || mv /gone \(fault.missing)"
    )
    try machine.replace("blkid", by: #"[ -e /disks ] && exec /usr/sbin/blkid "$@""#)
    let run = try machine.run(
      "mv \(fault.missing) /gone; /usr/bin/timeout 120 kafka-node service; echo status $?",
      withStepNames: true
    )
    let steps = run.output.matches(of: #/kafka-node: ([a-z-]+)\n/#).map { String($0.output.1) }
    let all = machine.stepNames
    let before = Array(all.prefix { $0 != fault.step })
    let repeated = (fault.step == "disk" ? before : []) + [fault.step]
    #expect(steps == before + [fault.step] + repeated + repeated + all.dropFirst(before.count + 1), "\(run.output)")
    #expect(run.output.hasSuffix("status 0\n"), "\(run.output)")
  }

  @Test func `boot and the service that it starts run each step only once`() throws {
    let machine = try machine()
    try machine.replace(
      "systemctl",
      by: "[ \"$1 $2\" != 'start kafka-node' ] || { kafka-node service > /service 9>&- & }"
    )
    let run = try machine.run(
      "kafka-node boot > /boot; while pgrep -f 'node service' > /dev/null; do sleep 1; done; cat /boot /service | grep ^kafka-node:",
      withStepNames: true
    )
    #expect(run.output == machine.stepNames.map { "kafka-node: \($0)\n" }.joined())
  }

  @Test func `a retry does not start a companion again that has started once`() throws {
    let machine = try machine(profile: Machine.plain.replacing("broker]", with: "broker, schema-registry, rest-proxy]"))
    try machine.replace("sleep", by: "rm /no-image")
    let run = try machine.run(
      "echo rest-proxy > /no-image; kafka-node service &> /dev/null; sed -n 's/.*--quiet-pull \\([a-z].*\\)/\\1/p' /calls"
    )
    #expect(run.output == "zookeeper\nzookeeper broker\nschema-registry\nrest-proxy\n")
  }

  @Test func `a hung pull blocks no other command`() throws {
    let run = try machine(profile: Machine.withRegistry).run(
      """
      kafka-node mount; touch /stalled; kafka-node services &> /dev/null &
      until grep -qs ' up ' /calls; do sleep 1; done
      rm /stalled; for step in mount directories start services; do timeout 20 kafka-node $step > /dev/null || echo $step; done
      """
    )
    #expect(run.output == "")
  }

  @Test func `a failed optional step does not block later steps, and its state says so`() throws {
    let machine = try machine(profile: Machine.withRegistry)
    try machine.set(["OPTIONAL_STEPS": "schemas"])
    try machine.replace("kafka-topics", by: "[[ $* != *--create* ]]")
    let run = try machine.run("kafka-node boot > /dev/null 2>&1; cd /run/kafka-node/steps; cat schemas services")
    #expect(run.output == "optional: could not create _schemas. Start the other brokers.\ndone\n")
  }

  @Test func `a node that learns its id from its volume runs only that broker's steps`() throws {
    let machine = try machine()
    try machine.replace("dpkg", by: "echo \"STEPS='packages mount'\" >> /etc/kafka-node/node.env")
    let run = try machine.run("kafka-node boot | grep ^kafka-node:", withStepNames: true)
    #expect(run.output == "kafka-node: packages\nkafka-node: mount\n")
  }

  @Test(
    "the guard's unit stops the broker first at a shutdown, within two minutes, and otherwise stops nothing",
    arguments: [
      ("stopping", "docker stop -t 120 broker\ndocker compose -f /etc/kafka-node/docker-compose.yml stop\n"),
      ("running", ""),
    ]
  )
  func stop(system: String, calls: String) throws {
    let machine = try Machine()
    try machine.replace("systemctl", by: "[ $1 != is-system-running ] || echo \(system)")
    let run = try machine.run(
      "touch /calls; sed -n 's/^ExecStop=-//p' /etc/systemd/system/kafka-room.service | sh; cat /calls"
    )
    #expect(run.output == calls)
  }

  @Test func `nothing starts without the volume`() throws {
    let run = try Machine().run("kafka-node boot; echo status $?; grep docker /calls")
    #expect(
      run.output.hasSuffix("step disk failed: no volume is attached as /dev/sdf. Found: \nstatus 1\n"),
      "\(run.output)"
    )
  }

  @Test("a boot that is killed anywhere is completed by the next", arguments: Array(stride(from: 8, to: 480, by: 59)))
  func killed(command: Int) throws {
    let machine = try machine()
    // Bash reads this before each script; the trap runs before each of its simple commands.
    try machine.write(
      "set -T; trap 'echo >> /count; (($(wc -l < /count) != \(command))) || kill -9 0' DEBUG",
      to: "/kill"
    )
    _ = try machine.run("(setsid -w env BASH_ENV=/kill kafka-node boot)")
    let run = try machine.run(
      """
      wc -l < /count; kafka-node boot | tail -n 1; stat -c %u /data/zk-data /data/kafka-data; grep -c ' /data ' /etc/fstab
      cat /opt/kafka-node/cp-all-in-one/docker-compose.yml | head -n 1
      """
    )
    #expect(run.output.contains("\n12345\n12345\n1\nservices:\n"), "\(run.output)")
  }

  @Test func `other users are told to use sudo`() throws {
    let run = try Machine().run("setpriv --reuid 65534 kafka-node status")
    #expect(run.status == 1 && run.output == "kafka-node: run this with sudo.\n", "\(run.output)")
  }

  @Test(
    "bad usage exits with status 64 and lists the commands",
    arguments: ["", "format", "fail x", "''", "-h", "hosts"]
  )
  func usage(arguments: String) throws {
    let machine = try Machine()
    let run = try machine.run("kafka-node \(arguments)")
    let steps = machine.stepNames.joined(separator: "|")
    #expect(run.status == 64)
    #expect(
      run.output.hasPrefix("usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|\(steps)")
    )
  }

  @Test func `a blocked git server is tried less often, and holds up no other step`() throws {
    let machine = try machine()
    try machine.set(["STEPS": "verify checkout"])
    try machine.replace("sleep", by: "echo $1 >> /pauses; [ $(wc -l < /pauses) -lt 4 ] || kill $PPID")
    try machine.replace("git", by: "[ $1 != init ] || exec mkdir -p $3; timeout 20 kafka-node mount; exit 1")
    let run = try machine.run("kafka-node service &> /dev/null; ls /data && cat /pauses")
    #expect(run.output == "30\n60\n120\n240\n")
  }

  @Test func `a boot completes after Kafka Manager has left the compose file`() throws {
    let machine = try machine(profile: Machine.plain.replacing("broker]", with: "broker, kafka-manager]"))
    let run = try machine.run("sed -i '/^  kafka-manager:/,$d' /etc/kafka-node/docker-compose.yml; kafka-node boot")
    #expect(run.status == 0, "\(run.output)")
  }

  @Test func `a companion's missing image delays the lifecycle hook, but not the topics`() throws {
    let profile = Machine.delivered.replacing("broker]", with: "broker, rest-proxy]") + "\ntopics: {payments: {}}"
    let machine = try machine(profile: profile)
    try machine.connectToEC2(volumes: [])
    let run = try machine.run(
      """
      printf 'kafka:9092 (id: %s rack: null) -> (\\n' 1 2 3 > /brokers; echo rest-proxy > /no-image; echo waits > /ec2/hook
      kafka-node boot &> /dev/null; cat /topics; kafka-node status | grep -o '^step .* failed'; grep complete /ec2/calls
      """
    )
    #expect(run.output == "payments\nstep services failed\n")
  }

  @Test(arguments: ["700", "755"])
  func `a secured node keeps a volume of version 0.11 locked while it waits, and then starts`(mode: String) throws {
    let machine = try machine(profile: Machine.plain + "\nsecurity: {authority_file: /ca}\nuser_data_form: gzip")
    try machine.write(SecuredNode.ca, to: "/ca")
    let run = try machine.run(
      """
      if [ -e /bundle.sh ]; then (. /etc/kafka-node/node.env; . /bundle.sh; install_bundle); cp /bundle.sh /etc/kafka-node; fi
      boot() { kafka-node boot &> /log; cut -d ' ' -f 1,2 /run/kafka-node/steps/start; lsattr -ld /data/kafka-data | grep -o Immutable; }
      kafka-node mount; kafka-node directories; chmod \(mode) /data/kafka-data; chattr +i /data/kafka-data
      : > /zookeeper; : > /brokers; boot; rm /zookeeper; boot; stat -c %a /data/kafka-data
      """
    )
    #expect(run.output == "failed: waiting\nImmutable\ndone\n700\n")
  }
}
