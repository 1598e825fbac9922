import Foundation
import TestSupport
import Testing

@testable import BootstrapTests

/// The steps that call AWS, with a stand-in for it (Commands/aws).
@Suite(.waiting, .needsMachine)
struct ClaimTests {
  private func machine(_ volumes: String..., identity: String = "fixed", more: String = "") throws -> Machine {
    let machine = try Machine(profile: Machine.delivered + "\nidentity: \(identity)\n\(more)")
    try machine.connectToEC2(volumes: volumes)
    return machine
  }

  @Test func `the broker's available volume is attached, and a reboot does not call EC2`() throws {
    let machine = try machine("vol-2 eu-west-1a available None None 2", "vol-1 eu-west-1a available None None 1")
    let run = try machine.run("kafka-node claim; cat /ec2/attached")
    #expect(run.output == "vol-1 i-1\n")
    try machine.attach(Machine.makeOurs)
    #expect(try machine.run("rm -r /ec2; kafka-node claim").status == 0)
  }

  @Test(
    "a copy of a broker's instance starts nothing and attaches nothing",
    arguments: [
      "vol-7 eu-west-1a in-use i-0 /dev/sdf 1", "vol-7 eu-west-1a available None None 1",
      "vol-7 eu-west-1a in-use i-1 /dev/sdg 1",
    ]
  )
  func copy(original: String) throws {
    let machine = try machine(original)
    try machine.attach(Machine.makeOurs)
    try machine.replace("pgrep", by: "exit 1")
    let run = try machine.run(
      """
      printf i-0 > /metadata/instance-id; kafka-node claim; \(Self.beforeDocker) > /dev/null; echo original $?
      printf i-1 > /metadata/instance-id; kafka-node claim; \(Self.beforeDocker) &> /dev/null; echo copy $?; ls /ec2/attached
      """
    )
    #expect(
      run.output.hasPrefix("original 0\nkafka-node: this instance is a copy of i-0, so its data may be stale."),
      "\(run.output)"
    )
    #expect(run.output.contains("Terminate it.\ncopy 1\nls: "), "\(run.output)")
  }

  @Test func `a copy of a broker's instance becomes the broker if it has the tagged volume`() throws {
    let machine = try machine("vol-1 eu-west-1a in-use i-1 /dev/sdf 1")
    try machine.attach(Machine.makeOurs)
    try machine.write("i-0\n", to: "/etc/kafka-node/claimed-by")
    let run = try machine.run("kafka-node claim && \(Self.beforeDocker) && rm -r /ec2 && kafka-node claim")
    #expect(run.status == 0, "\(run.output)")
  }

  @Test func `a reboot needs neither the metadata service nor the EC2 API`() throws {
    let machine = try machine("vol-1 eu-west-1a in-use i-1 /dev/sdf 1")
    try machine.attach(Machine.makeOurs)
    let run = try machine.run("kafka-node claim && rm -r /ec2 /metadata && \(Self.beforeDocker) && kafka-node claim")
    #expect(run.status == 0, "\(run.output)")
  }

  /// Runs the commands that systemd runs before it starts Docker.
  private static let beforeDocker =
    "sed -n 's/^ExecStartPre=//p' /etc/systemd/system/docker.service.d/kafka-node.conf | sh -e"

  @Test func `a volume that is already attached is not attached again`() throws {
    let run = try machine("vol-1 eu-west-1a in-use i-1 /dev/sdf 1").run(
      "kafka-node claim; echo status $?; ls /ec2/attached"
    )
    #expect(run.output.hasPrefix("status 0\nls: "), "\(run.output)")
  }

  @Test(
    "a volume that is unavailable or belongs to another cluster is not attached",
    arguments: [
      "vol-1 eu-west-1a in-use i-2 /dev/sdf 1", "vol-1 eu-west-1b available None None 1",
      "vol-1 eu-west-1a creating None None 1", "vol-1 eu-west-1a available None None 1 anothers-id",
    ]
  )
  func others(volume: String) throws {
    let run = try machine(volume).run("kafka-node claim; echo status $?; ls /ec2/attached")
    #expect(
      run.output.contains("kafka-node: no data volume is available in eu-west-1a. Found: ")
    )
    #expect(run.output.contains("vol-1 (broker 1, eu-west-1") == !volume.hasSuffix("id"))
    #expect(run.output.contains("status 1\nls: "), "\(run.output)")
  }

  @Test func `a broker with two tagged volumes gets neither, and other brokers are not affected`() throws {
    let volumes = ["vol-1 eu-west-1a available None None 1", "vol-2 eu-west-1a available None None 1"]
    let run = try machine(volumes[0], volumes[1]).run("kafka-node claim; ls /ec2/attached")
    #expect(
      run.output.hasPrefix(
        "kafka-node: broker 1 has several volumes. Found: vol-1 (broker 1, eu-west-1a, available) vol-2 (broker 1, "
          + "eu-west-1a, available). Remove the tag kafka-broker-id from the wrong ones.\nls: "
      ),
      "\(run.output)"
    )
    let other = try machine(volumes[0], volumes[1], "vol-3 eu-west-1a available None None 3", identity: "volume")
    #expect(try other.run("kafka-node claim; cat /ec2/attached").output.hasSuffix("vol-3 i-1\n"))
  }

  @Test func `of two tagged volumes, the one in the instance's kafka-volumes tag is attached`() throws {
    let machine = try machine("vol-1 eu-west-1a available None None 1", "vol-2 eu-west-1a available None None 1")
    try machine.write("vol-2\n", to: "/ec2/tag-kafka-volumes")
    let run = try machine.run("kafka-node claim &> /dev/null; cat /ec2/attached")
    #expect(run.output == "vol-2 i-1\n")
  }

  @Test func `a broker does not start on an unused volume while another volume has its tags`() throws {
    let machine = try machine("vol-2 eu-west-1a available None None 1", "vol-1 eu-west-1a in-use i-1 /dev/sdf 1")
    try machine.write("vol-1\n", to: "/ec2/tag-kafka-volumes")
    try machine.replace("pgrep", by: "exit 1")
    // A false signature must not count as data here either.
    let unused = try machine.attach("printf JM | dd of=$disk bs=1 seek=\((320 << 20) - 512)")
    let before = unused.lastWrite
    // At the next boot Docker starts before the steps.
    let run = try machine.run("kafka-node claim; echo status $?; kafka-node check_volume > /dev/null")
    #expect(
      run.output == """
        kafka-node: volume vol-1 is blank, and broker 1 also has vol-2. To use the other volume, run on your workstation: ./cluster.sh launch
        status 1

        """
    )
    #expect(unused.lastWrite == before)
    // A volume that is in use is the broker's own, whatever an earlier stack left behind.
    #expect(try machine.run("mkfs.xfs -qfK \(unused.device); kafka-node claim").status == 0)
  }

  @Test func `a volume that Linux does not see is rescanned, then detached and attached again`() throws {
    let machine = try machine("vol-1 eu-west-1a available None None 1")
    try machine.replace("sleep", by: "echo $1 >> /waits")
    let run = try machine.run(
      """
      touch /ec2/stuck; kafka-node claim; cat /rescan; awk '{sum += $1} END {print sum}' /waits
      rm /ec2/stuck; kafka-node claim; echo status $?; grep -o '..tach-volume' /ec2/calls
      """
    )
    #expect(
      run.output == """
        kafka-node: volume vol-1 did not appear within 90 seconds. It was detached, and will be attached again.
        1
        90
        status 0
        attach-volume
        detach-volume
        attach-volume

        """
    )
  }

  @Test func `a volume is not detached because lsblk fails`() throws {
    let machine = try machine("vol-1 eu-west-1a in-use i-1 /dev/sdf 1")
    try machine.replace("lsblk", by: "exit 1")
    #expect(try machine.run("kafka-node claim; echo status $?; grep -c detach /ec2/calls").output == "status 1\n0\n")
  }

  @Test("a root volume with the cluster's tags is ignored", arguments: ["/dev/xvda", "/dev/sda1"])
  func root(device: String) throws {
    let machine = try machine("vol-9 eu-west-1a in-use i-1 \(device) 1", "vol-1 eu-west-1a available None None 1")
    #expect(try machine.run("kafka-node claim; cat /ec2/attached").output == "vol-1 i-1\n")
  }

  @Test func `a waiting stack is signalled once, and a finished stack does not block the boot`() throws {
    let told = try machine()
    try told.write("kafka-a Broker1Group\n", to: "/ec2/tag-kafka-stack")
    try told.write("waits", to: "/ec2/stack")
    let run = try told.run("kafka-node signal; kafka-node signal; grep signal-resource /ec2/calls")
    #expect(
      run.output
        == "cloudformation signal-resource --status SUCCESS --unique-id i-1 --stack-name kafka-a --logical-resource-id Broker1Group\n"
    )
    let late = try machine()
    try late.write("kafka-a Broker1Group\n", to: "/ec2/tag-kafka-stack")
    #expect(try late.run("kafka-node signal; echo status $?").output == "status 0\n")
    try late.write("Stack [kafka-a] does not exist", to: "/ec2/message")
    #expect(try late.run("rm /etc/kafka-node/signal; kafka-node signal").status == 1, "a wrong stack name is reported")
    // A signal that failed is sent again.
    let lost = try machine()
    try lost.write("kafka-a Broker1Group\n", to: "/ec2/tag-kafka-stack")
    try lost.write("waits", to: "/ec2/stack")
    try lost.write("- throttle", to: "/ec2/faults")
    let answers = try lost.run("kafka-node signal; echo status $?; kafka-node signal; echo status $?")
    #expect(answers.output.contains("status 1\n") && answers.output.hasSuffix("status 0\n"), "\(answers.output)")
    #expect(
      try machine().run("kafka-node signal; ! grep signal-resource /ec2/calls").status == 0,
      "no stack, no signal"
    )
  }

  @Test("a lost race or a lost response only costs a retry", arguments: ["- gone", "- lost", "throttle"])
  func faults(faults: String) throws {
    let machine = try machine(
      "vol-1 eu-west-1a available None None 1",
      "vol-2 eu-west-1a available None None 2",
      identity: "volume"
    )
    try machine.write(faults, to: "/ec2/faults")
    let run = try machine.run(
      "kafka-node claim; echo status $?; kafka-node claim; sort -u /ec2/attached | wc -l; cat /ec2/volumes"
    )
    #expect(run.output.contains("status 1\n") && run.output.contains("\n1\n"), "\(run.output)")
    #expect(run.output.components(separatedBy: "i-1\t").count == 2)
  }

  @Test func `a node takes its broker id and files from the volume's tag`() throws {
    let machine = try machine("vol-2 eu-west-1a available None None 2", identity: "volume")
    let run = try machine.run(
      """
      kafka-node claim; echo status $?
      . /etc/kafka-node/node.env; echo "$BROKER_ID $HOST $VOLUME_UUID"; grep BROKER_ID: /etc/kafka-node/docker-compose.yml
      """
    )
    #expect(
      run.output.contains("kafka-node: this instance is now broker 2.\nstatus 0\n")
    )
    #expect(run.output.contains("\n2 kafka-2.example.internal "), "\(run.output)")
    #expect(run.output.hasSuffix("KAFKA_BROKER_ID: 2\n"))
  }

  @Test func `the only broker of a cluster also takes its files from the volume's tag`() throws {
    let profile = "cluster: a\n\(Machine.delivered.replacing("count: 3", with: "count: 1"))\nidentity: volume"
    let files = try userDataFiles(profile: profile)
    let (common, own) = try (
      #require(files["/etc/kafka-node/node.env"]), #require(files["/etc/kafka-node/broker-1.env"])
    )
    #expect(common.contains("BROKER_ID=''") && !common.contains("VOLUME_UUID="))
    #expect(own.contains("BROKER_ID='1'") && own.contains("VOLUME_UUID="))
  }

  @Test func `a volume that is tagged for no broker of the profile stops the boot`() throws {
    let run = try machine("vol-9 eu-west-1a available None None 9", identity: "volume").run("kafka-node claim")
    #expect(run.status == 1)
    #expect(
      run.output.hasSuffix(
        "vol-9 is tagged for broker 9, which is not in the profile. Correct its tag kafka-broker-id.\n"
      )
    )
  }

  @Test func `the node writes its DNS record in the profile's hosted zone or the cluster's own`() throws {
    let machine = try machine()
    let run = try machine.run(
      """
      count() { kafka-node route53; echo $? $(tr -d '\\n' < /ec2/calls | grep -oP 'UPSERT.*?kafka-1.example.internal.*?10.0.0.9' | wc -l); }
      count; echo 10.0.0.9 kafka-1.example.internal >> /etc/hosts; count
      sed -i s/10.0.0.9/10.0.0.8/ /etc/hosts; count; echo throttle > /ec2/faults; count 2> /dev/null
      """
    )
    #expect(run.output == "0 1\n0 1\n0 2\n0 3\n", "a reboot repairs a wrong record, but does not depend on AWS")
    // The first is another VPC's, which the role can't write to.
    try machine.replace("aws", by: "echo \"$4\" >> /zones; case $2 in list*) echo Z1 Z2 ;; *) [ \"$4\" != Z1 ] ;; esac")
    let made = try machine.run(
      "echo HOSTED_ZONE=orders.internal >> /etc/kafka-node/node.env; rm /etc/kafka-node/route53; kafka-node route53; cat /zones"
    )
    #expect(made.output == "orders.internal\nZ1\nZ2\n", "\(made.output)")
  }

  @Test func `a terminating instance deletes its DNS record, and a rebooting or stopping one keeps it`() throws {
    let machine = try Machine(
      profile: "release: 8.3.0\nnodes: {count: 1, host: 'k.\(Machine.anyCluster).internal', zones: [eu-west-1a]}\n"
        + "services: [controller, broker]\ndelivery: [cloudformation]\n"
    )
    try machine.connect()
    try machine.write("eu-west-1", to: "/metadata/placement/region")
    try machine.write("i-1", to: "/metadata/instance-id")
    try machine.write("10.0.0.9", to: "/metadata/local-ipv4")
    // The marker has another instance's address if this instance was launched from an AMI of a broker.
    try machine.write("10.0.0.8\n", to: "/etc/kafka-node/route53")
    try machine.replace(
      "aws",
      by: "case $2 in list*) echo Z1 ;; describe-instances) cat /state ;; *) tr -d '\\n' <<< \"$*\" >> /records ;; esac"
    )
    try machine.replace("systemctl", by: "cat /jobs")
    let run = try machine.run(
      """
      echo reboot.target > /jobs; kafka-node leave; [ -e /records ] || [ ! -e /etc/kafka-node/route53 ] || echo stays
      echo poweroff.target > /jobs; echo stopping > /state; kafka-node leave; [ -e /records ] || echo stays
      echo shutting-down > /state; kafka-node leave; grep -c 'Z1.*DELETE.*10.0.0.9' /records
      [ -e /etc/kafka-node/route53 ] || echo gone
      """
    )
    #expect(run.output == "stays\nstays\n1\ngone\n", "\(run.output)")
  }

  @Test func `the lifecycle hook completes only when all replicas are in sync, and is not called again`() throws {
    let machine = try machine()
    try machine.replace("kafka-topics", by: "cat /lagging")
    let run = try machine.run(
      """
      echo waits > /ec2/hook; printf '\\tTopic: a\\tPartition: 0\\tLeader: 1\\tReplicas: 1,2\\tIsr: 1\\n' > /lagging; kafka-node lifecycle-hook; echo status $?
      > /lagging; kafka-node lifecycle-hook; echo status $?; grep -c complete /ec2/calls; rm /ec2/hook
      echo throttle > /ec2/faults; kafka-node lifecycle-hook; rm -f /ec2/faults /etc/kafka-node/lifecycle-hook; kafka-node lifecycle-hook
      """
    )
    #expect(run.status == 0, "the hook may have timed out")
    #expect(
      run.output == """
        kafka-node: the Auto Scaling group is waiting because 1 of 1 partitions are under-replicated.
        status 1
        status 0
        1

        """,
      "\(run.output)"
    )
  }
}
