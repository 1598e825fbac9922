import TestSupport
import Testing

/// Settings in the profile that keep the nodes from reaching each other, or name a place that doesn't exist.
@Suite struct NameResolutionTests {
  private static let zoned =
    "nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}"
  private static let daemon = #""live-restore": true, "log-driver": "local""#

  private func shop(_ more: String, nodes: String = zoned) -> String {
    "cluster: shop\nrelease: 8.3.2\n\(nodes)\n\(more)\n"
  }

  private func file(_ path: String, _ content: String) -> String {
    "route53: {}\ncloud_config: {write_files: [{path: \(path), content: «\(content.quoted)»}]}"
  }

  @Test(arguments: [
    ("/etc/resolv.conf", "nameserver 8.8.8.8", "nameserver 10.0.0.2\nnameserver 8.8.8.8"),
    ("/etc/systemd/resolved.conf.d/a.conf", "DNS=1.1.1.1", "FallbackDNS=1.1.1.1"),
    ("/etc/hosts", "10.0.0.5 kafka-2.shop.internal", "10.0.0.5 db.shop.internal"),
    (
      "/etc/docker/daemon.json", #"{\#(daemon), "default-address-pools": [], "dns": ["8.8.8.8"]}"#,
      #"{\#(daemon), "default-address-pools": [], "dns": ["169.254.169.253"]}"#
    ),
  ])
  func `a file that hides the other brokers gets a warning`(path: String, hiding: String, harmless: String) {
    expect(shop(file(path, hiding)), gives: .warning("broker-cut-off"))
    expect(MarkedText(shop(file(path, harmless))).text)
  }

  @Test func `a public server is a note for host names that may be public, and harmless for one broker`() {
    let config = "cloud_config: {runcmd: [«echo nameserver 8.8.8.8 > /etc/resolv.conf»]}"
    expect(shop(config, nodes: Self.zoned.replacing(".internal", with: ".example.com")), gives: .note("broker-cut-off"))
    expect(MarkedText(shop(config, nodes: "nodes: {count: 1, host: kafka.shop.internal}")).text)
  }

  @Test func `a range of Docker's must avoid the default VPC, unless the profile names another`() {
    expect(shop("network: {containers: «172.31.8.0/24»}"), gives: .error("container-range"))
    expect(
      shop("network: {containers: 172.31.8.0/24, vpc: vpc-0123456789abcdef0}"),
      besides: incidentalWarnings.union(["missing-subnet"])
    )
    let pools = #"{\#(Self.daemon), "default-address-pools": [{"base": "172.16.0.0/12", "size": 24}]}"#
    expect(shop(file("/etc/docker/daemon.json", pools)), gives: .error("container-range"))
  }

  @Test(arguments: [
    ("ca-central-1a, ca-central-1b, «ca-central-1c»", true), ("ca-central-1a, ca-central-1b, ca-central-1d", false),
    ("ap-northeast-1a, «ap-northeast-1b», ap-northeast-1c", true), ("us-west-1a, us-west-1b, «us-west-1c»", true),
    ("us-west-1b, us-west-1c", false),
  ])
  func `a zone that its region lacks gets a warning`(zones: String, isMissing: Bool) {
    let text = shop("", nodes: "nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [\(zones)]}")
    if isMissing { expect(text, gives: .warning("unknown-region")) } else { expect(text) }
  }
}
