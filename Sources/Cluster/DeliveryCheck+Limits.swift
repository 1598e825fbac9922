import Findings
import Text
import Catalog
import Profile
import Services

/// What AWS or Terraform refuses only when it is applied.
extension DeliveryCheck {
  mutating func checkLimits() {
    let subnets = profile.delivery.network.subnets
    for (index, item) in subnets.enumerated() {
      guard let other = subnets[..<index].first(where: { $0.subnet.value == item.subnet.value }) else { continue }
      diagnostics.warning(
        .duplicateSubnet,
        "zones `\(other.zone.value)` and `\(item.zone.value)` have the same subnet, and a subnet is in one zone",
        at: item.subnet.mark,
        help: "name a subnet of `\(item.zone.value)`"
      )
    }
    if cluster.hostedZone != nil, let node = cluster.nodes.first(where: { !$0.host.includes(".") }) {
      diagnostics.error(
        .hostWithoutDomain,
        "host name `\(node.host)` has no domain, and a hosted zone has only names of its own",
        at: node.mark ?? profile.nodes.mark,
        help: "add the domain of the zone, such as `\(node.host).example.internal`"
      )
    }
    let count = SecurityGroupRule.all(of: cluster).count
    if cluster.makesSecurityGroup && count > Self.rulesOfGroup {
      diagnostics.warning(
        .manyRules,
        "the ranges of `network` make \(count) rules for the security group, and EC2 takes \(Self.rulesOfGroup) unless you ask for more",
        at: profile.delivery.network.clients.first?.mark ?? profile.delivery.network.administrators.first?.mark,
        help: "write fewer, wider ranges, or ask for a higher quota \"Inbound or outbound rules per security group\""
      )
    }
    let groups = profile.instance.securityGroups
    if groups.count > Self.groupsOfInterface {
      let message = "there are \(groups.count) security groups, and an instance takes \(Self.groupsOfInterface)"
      let mark = groups[Self.groupsOfInterface].mark
      if groups.count > Self.mostGroupsOfInterface {
        diagnostics.error(.manyRules, message, at: mark, help: "name \(Self.groupsOfInterface) or fewer")
      } else {
        diagnostics.warning(
          .manyRules,
          "\(message) unless your account has asked for more",
          at: mark,
          help: "name fewer, or ask for a higher quota \"Security groups per network interface\""
        )
      }
    }
    // Its provider doesn't know the newer limit (github.com/hashicorp/terraform-provider-aws, issue 44762).
    let throughputs = [cluster.data.volume, cluster.rootVolume].compactMap(\.throughput)
    for throughput in throughputs where cluster.delivers(.terraform) && throughput.value > 1000 {
      diagnostics.error(
        .volumeThroughput,
        "Terraform's provider takes no throughput of \(throughput.value) MiB/s",
        at: throughput.mark,
        help: "use 125 to 1000"
      )
    }
    checkInterBrokerListener()
    checkIdleTimeout()
    if let isPublic = cluster.listeners.first(where: \.isPublic), cluster.hasGroups,
      cluster.nodes.contains(where: { $0.address != nil })
    {
      diagnostics.error(
        .noPublicAddress,
        "listener `\(isPublic.name.value)` advertises a public address, and an instance whose private one is kept gets none",
        at: isPublic.advertisedHosts.mark ?? isPublic.name.mark,
        help: "remove the nodes' `address`, or advertise another name"
      )
    }
  }

  /// Kafka closes an idle connection after 10 minutes by default. If EC2 has dropped it by then, neither side is told.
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
      "EC2 silently drops connections to \(type.value) instances after \(limit) idle seconds, so a client's next request can time out",
      at: property?.value.mark ?? type.mark,
      help: "let the brokers close idle connections earlier: `broker: {connections.max.idle.ms: 300000}`"
    )
  }

  /// A rule for a security group itself lets in private addresses alone (Amazon VPC user guide, "Security group referencing").
  private mutating func checkInterBrokerListener() {
    let listener = cluster.interBrokerListener
    guard listener.advertises("public-ipv4"), cluster.makesSecurityGroup else { return }
    let message =
      "the brokers and their services would meet at public addresses by listener `\(listener.name.value)`, from which their security "
      + "group lets nobody in"
    let mark = listener.advertisedHosts.mark ?? listener.name.mark
    let help = "put a listener for the inside of the VPC first, such as `{name: INTERNAL, port: 29092}`"
    if cluster.hasGroups && cluster.nodes.count > 1 {
      diagnostics.error(.publicBetweenBrokers, message, at: mark, help: help)
    } else {
      diagnostics.warning(.publicBetweenBrokers, message, at: mark, help: help)
    }
  }

  /// The quota of rules for a security group that an account begins with (Amazon VPC user guide, "Amazon VPC quotas").
  private static let rulesOfGroup = 60

  /// How many security groups a network interface can have, at first and at most (ibid.).
  private static let (groupsOfInterface, mostGroupsOfInterface) = (5, 16)
}
