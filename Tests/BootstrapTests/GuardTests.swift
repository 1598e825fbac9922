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
}
