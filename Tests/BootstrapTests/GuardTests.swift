import TestSupport
import Testing

/// Which users can reach the instance metadata service, and so the instance role.
@Suite(
  .waiting,
  .needsMachine,
  .enabled(if: isInstalled("iptables"), "iptables is missing")
)
struct GuardTests {
  @Test func `only root and EC2 Instance Connect reach the instance metadata service`() throws {
    let node = try SecuredNode()
    try node.machine.connect()
    try node.machine.write("i-1", to: "/metadata/instance-id")
    try node.machine.replace(
      "connect",
      by: "setpriv --reuid $1 --clear-groups /usr/bin/curl -sfm 1 -o /dev/null -X PUT \\\n"
        + "-H 'X-aws-ec2-metadata-token-ttl-seconds: 60' http://169.254.169.254/latest/api/token && echo $1 || echo no $1"
    )
    let run = try node.run(
      """
      echo ec2-instance-connect:x:777:777::/:/bin/false >> /etc/passwd
      connect 65534; kafka-node guard; kafka-node guard; connect 65534; connect 1000; connect 777; connect 0
      iptables -S OUTPUT | wc -l; grep -h ^ExecStartPre= /etc/systemd/system/docker.service.d/*
      """
    )
    #expect(
      run.output == """
        65534
        no 65534
        no 1000
        777
        0
        3
        ExecStartPre=/usr/sbin/kafka-node check_volume
        ExecStartPre=-/usr/sbin/kafka-node guard

        """
    )
  }

  /// The service is on the machine's own loopback interface, and the container is a network namespace behind a veth pair.
  @Test(arguments: [("", "blocked"), (", metadata_hop_limit: 2", "reached")])
  func `a container reaches the service only if the profile raises the hop limit`(setting: String, result: String)
    throws
  {
    let machine = try Machine(profile: Machine.secured.replacing("m5.large", with: "m5.large" + setting))
    try machine.connect()
    let run = try machine.run(
      """
      mkfifo /ready; unshare -n sh -c 'echo $$ > /ready; exec tail -f /dev/null' &
      read -r container < /ready
      ip link add host type veth peer name guest netns $container; ip address add 198.18.0.1/24 dev host; ip link set host up
      nsenter -n -t $container sh -c 'ip address add 198.18.0.2/24 dev guest; ip link set guest up; ip route add default via 198.18.0.1'
      ask() { "$@" /usr/bin/curl -sm 1 -o /dev/null -X PUT http://169.254.169.254/latest/api/token && echo reached || echo blocked; }
      ask nsenter -n -t $container; kafka-node guard; kafka-node guard; ask nsenter -n -t $container; ask env
      """
    )
    #expect(run.output == "reached\n\(result)\nreached\n")
  }
}
