import Findings
import Text
import Catalog
import Profile
import Services

/// Checks for limits that AWS or Terraform would not enforce until deployment.
extension DeliveryCheck {
  mutating func checkLimits() {
    let subnets = profile.delivery.network.subnets
    for (index, item) in subnets.enumerated() {
      guard let other = subnets[..<index].first(where: { $0.subnet.value == item.subnet.value }) else { continue }
      diagnostics.warning(
        .duplicateSubnet,
        "zones `\(other.zone.value)` and `\(item.zone.value)` have the same subnet, but a subnet belongs to one zone",
        at: item.subnet.mark,
        help: "use a subnet in `\(item.zone.value)`"
      )
    }
    if cluster.hostedZone != nil, let node = cluster.nodes.first(where: { !$0.host.includes(".") }) {
      diagnostics.error(
        .hostWithoutDomain,
        "host name `\(node.host)` has no domain, so it can't have a DNS record in the hosted zone",
        at: node.mark ?? profile.nodes.mark,
        help: "add the hosted zone's domain, as in `\(node.host).example.internal`"
      )
    }
    let count = SecurityGroupRule.all(of: cluster).count
    if cluster.makesSecurityGroup && count > Self.ruleQuota {
      diagnostics.warning(
        .manyRules,
        "the CIDR blocks in `network` need \(count) security group rules, but the default quota is \(Self.ruleQuota)",
        at: profile.delivery.network.clients.first?.mark ?? profile.delivery.network.administrators.first?.mark,
        help:
          "use fewer, wider blocks, or request an increase of the quota \"Inbound or outbound rules per security group\""
      )
    }
    let groups = profile.instance.securityGroups
    if groups.count > Self.groupQuota {
      let message =
        "\(groups.count) security groups are listed, but the default quota is \(Self.groupQuota) per instance"
      let mark = groups[Self.groupQuota].mark
      if groups.count > Self.maximumGroupQuota {
        diagnostics.error(.manyRules, message, at: mark, help: "list at most \(Self.groupQuota) security groups")
      } else {
        diagnostics.warning(
          .manyRules,
          message,
          at: mark,
          help:
            "list fewer security groups, or request an increase of the quota \"Security groups per network interface\""
        )
      }
    }
    // With Terraform, reject a throughput above 1,000 MiB/s. Terraform's AWS provider still enforces that former EBS
    // limit (github.com/hashicorp/terraform-provider-aws, issue 44762).
    let throughputs = [cluster.data.volume, cluster.rootVolume].compactMap(\.throughput)
    for throughput in throughputs where cluster.delivers(.terraform) && throughput.value > 1000 {
      diagnostics.error(
        .volumeThroughput,
        "Terraform's AWS provider rejects a throughput of \(throughput.value) MiB/s",
        at: throughput.mark,
        help: "use a value from 125 to 1000"
      )
    }
    checkInterBrokerListener()
    checkIdleTimeout()
    if let isPublic = cluster.listeners.first(where: \.isPublic), cluster.hasGroups,
      cluster.nodes.contains(where: { $0.address != nil })
    {
      diagnostics.error(
        .noPublicAddress,
        "listener `\(isPublic.name.value)` advertises a public address, but instances with a fixed private address don't get a public address",
        at: isPublic.advertisedHosts.mark ?? isPublic.name.mark,
        help: "remove `address` from every node, or change the listener's `advertise`"
      )
    }
  }

  /// Warns if EC2 would drop idle connections before the broker closes them.
  ///
  /// Kafka closes an idle connection after 10 minutes by default. Nitro v6 instances drop it sooner, without notifying either side.
  private mutating func checkIdleTimeout() {
    guard let type = cluster.nodes.map(\.instanceType).first(where: { InstanceType.isNitroV6($0.value) }) else {
      return
    }
    let limit = InstanceType.nitroV6IdleSeconds
    let property = profile.broker.first { $0.name.value == "connections.max.idle.ms" }
    if let milliseconds = property.flatMap({ Int($0.value.value) }), (1..<limit * 1000).contains(milliseconds) {
      return
    }
    diagnostics.warning(
      .idleTimeout,
      "EC2 silently drops connections to \(type.value) instances that are idle for \(limit) seconds. The client's next request can then time out",
      at: property?.value.mark ?? type.mark,
      help: "let the brokers close idle connections earlier: `broker: {connections.max.idle.ms: 300000}`"
    )
  }

  /// Reports an inter-broker listener that advertises public addresses.
  ///
  /// The security group would block traffic between the brokers. Its rule for that traffic references the security
  /// group itself, and such a rule matches only private addresses (Amazon VPC user guide, "Security group
  /// referencing").
  private mutating func checkInterBrokerListener() {
    let listener = cluster.interBrokerListener
    guard listener.advertises("public-ipv4"), cluster.makesSecurityGroup else { return }
    let message =
      "inter-broker listener `\(listener.name.value)` advertises public addresses, but the security group allows only private "
      + "traffic between nodes"
    let mark = listener.advertisedHosts.mark ?? listener.name.mark
    let help = "put an internal listener first, such as `{name: INTERNAL, port: 29092}`"
    if cluster.hasGroups && cluster.nodes.count > 1 {
      diagnostics.error(.publicBetweenBrokers, message, at: mark, help: help)
    } else {
      diagnostics.warning(.publicBetweenBrokers, message, at: mark, help: help)
    }
  }

  /// The default quota of rules per security group (Amazon VPC user guide, "Amazon VPC quotas").
  private static let ruleQuota = 60

  /// The default and the maximum quota of security groups per network interface (Amazon VPC user guide, "Amazon VPC quotas").
  private static let (groupQuota, maximumGroupQuota) = (5, 16)
}
