import AWS
import Operations

/// Points the brokers' host names to their instances, for a cluster whose nodes don't do that themselves.
struct DNSChanges: Situated {
  /// As it was planned.
  let situation: Situation
  private var zone: ID<HostedZone>?
  /// The addresses that were last written or printed.
  private var published: [String] = []

  /// Plans each DNS record of these nodes that is missing or outdated; nil if the nodes write them.
  ///
  /// The `replaced` brokers get new instances. With `createsZone`, the plan creates a missing hosted zone.
  init?(
    of nodes: [ClusterDescription.Node],
    replacing replaced: [Int] = [],
    createsZone: Bool = false,
    planningIn draft: Draft
  ) throws {
    guard draft.cluster.dns.isWrittenByOperator, !nodes.isEmpty else { return nil }
    (situation, zone) = (draft.situation, try draft.network.zoneID())
    guard zone != nil || createsZone else {
      let hosts: [String] = cluster.nodes.map(\.host)
      draft.plan.allow(
        .overwrite,
        on: hosts,
        as: .note,
        "Print the DNS records for \(hosts.joined(separator: " ")), or ask to create a private hosted zone for them."
      )
      return
    }
    let claims: HostNameClaims? = try zone.map { try HostNameClaims(in: $0, of: draft.situation) }
    for node in nodes {
      let old: [String] = try claims?.addresses(of: node.host) ?? []
      let new: String? =
        replaced.contains(node.broker) ? nil : draft.inventory.members(of: node.broker).first?.instance.privateAddress
      if old == [new] { continue }
      draft.plan.allow(
        .overwrite,
        on: [node.host],
        "Set the DNS record \(node.host): \(old.isEmpty ? "none" : old.joined(by: " ")) → \(new ?? "the address of the new instance")."
      )
      try claims?.planTakeover(of: node, from: old, in: draft)
    }
  }

  /// Writes the planned DNS records of the current instances, or prints them if there is no zone.
  mutating func apply(in execution: Execution) throws {
    let wanted: [(host: String, address: String)] = cluster.nodes.filter {
      execution.plan.allows(.overwrite, on: $0.host)
    }.flatMap { node in
      execution.inventory.members(of: node.broker).compactMap(\.instance.privateAddress).map { (node.host, $0) }
    }
    if wanted.isEmpty || wanted.map(\.address) == published { return }
    zone = try zone ?? network.zoneID() ?? createZoneIfWanted(in: execution)
    if let zone {
      let claims: HostNameClaims = try HostNameClaims(in: zone, of: execution.situation)
      // A broker can have two instances for a moment, and a request can change a name only once.
      let outdated: [(host: String, address: String)] = try wanted.reversed().uniqued(by: \.host).reversed().filter {
        try claims.addresses(of: $0.host) != [$0.address]
      }
      if !outdated.isEmpty { try context.aws.overwrite(outdated, in: zone, under: execution.plan) }
    } else {
      context.console.log("Create these DNS records. Brokers and clients need them:")
      for (host, address) in wanted { context.console.log("  \(host) A \(address)") }
    }
    published = wanted.map(\.address)
  }

  private func createZoneIfWanted(in execution: Execution) throws -> ID<HostedZone>? {
    guard context.console.isInteractive, let domain: String = cluster.dns.domain else { return nil }
    context.console.log(
      "\(try network.dnsVPC()) has no private hosted zone for \(domain). Creating one would hide that domain's other DNS records inside the VPC."
    )
    let isWanted: Bool =
      try cluster.dns.isDomainShared
      ? context.console.ask("No application in the VPC could resolve them. To create it anyway, type the domain:")
        == domain
      : context.console.confirms("Create it?")
    return isWanted ? try network.createZone(for: domain, in: execution) : nil
  }
}
