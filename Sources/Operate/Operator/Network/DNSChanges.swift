import AWS
import Operations
import Platform
import Text

/// Points the brokers' host names to their instances, for a cluster whose nodes don't do that themselves.
struct DNSChanges {
  private let context: Context
  private let network: ClusterNetwork
  private let vpc: ID<VPC>
  private var zone: ID<HostedZone>?
  /// The addresses that were last written or printed.
  private var published: [String] = []

  private var cluster: ClusterDescription { context.cluster }

  /// Plans every DNS record that is missing or outdated; nil if the nodes write them.
  init?(planningIn draft: Draft) throws {
    guard draft.context.cluster.dns.isWrittenByOperator else { return nil }
    (context, network, vpc) = (draft.context, draft.network, try draft.network.dnsVPC())
    zone = try network.privateZone(of: vpc)
    guard let zone else {
      let hosts: [String] = cluster.nodes.map(\.host)
      draft.plan.allow(
        .overwrite,
        on: hosts,
        "Print the DNS records for \(hosts.joined(separator: " ")), or ask to create a private hosted zone for them."
      )
      return
    }
    let all: [DNSRecord] = try context.aws.records(in: zone)
    for node in cluster.nodes {
      let old: [String] = try addresses(of: node.host, among: all, in: zone, inventory: draft.inventory)
      let new: String? = draft.inventory.members(of: node.broker).first?.instance.privateAddress
      if old == [new] { continue }
      let shown: String = old.isEmpty ? "none" : old.joined(separator: " ")
      draft.plan.allow(
        .overwrite,
        on: [node.host],
        "Set the DNS record \(node.host): \(shown) → \(new ?? "the address of the new instance")."
      )
      if old == [DNSRecord.placeholder] {
        try planUse(ofReservedName: node.host.lowercased(), in: zone, draft: draft)
      } else if try !old.isEmpty && !(old.count == 1 && isOwn(address: old[0], in: zone, draft: draft)) {
        draft.plan.add(
          "\(node.host) does not point to this cluster. Clients that use that name for \(shown) will connect to broker \(node.broker) instead."
        )
        draft.plan.ask("Overwrite the DNS record \(node.host)?")
      }
    }
  }

  /// Throws if it is another cluster's DNS record, whose clients would otherwise connect here.
  private func addresses(of host: String, among all: [DNSRecord], in zone: ID<HostedZone>, inventory: Inventory) throws
    -> [String]
  {
    let values: [String] = all.filter { $0.resolves && $0.host == host.lowercased() }.flatMap(\.values)
    guard values.allSatisfy({ AddressRange(address: $0) != nil }) else {
      throw Failure(
        "\(host) is an alias of \(values.joined(separator: " ")). Choose different host names in the profile."
      )
    }
    if values.isEmpty || values.contains(where: inventory.hasAddress) { return values }
    let others: [Instance] = try context.aws.instances(withPrivateAddresses: values).filter {
      ($0.vpc == vpc || $0.clusterName != nil) && $0.clusterName != cluster.name
    }
    if others.isEmpty { return values }
    throw Failure(
      "\(host) resolves to \(others.map(\.id).joined(by: " ")), which is not part of this cluster. Delete that record from the hosted zone "
        + "\(zone), or choose different host names in the profile."
    )
  }

  /// All clusters reserve their host names with the same address.
  private func planUse(ofReservedName host: String, in id: ID<HostedZone>, draft: Draft) throws {
    let records: Records = draft.records
    guard !draft.classification.mayHaveRun, let zone: HostedZone = try network.details(of: id),
      !records.hasRecorded(.placeholder, host, inZone: id), !records.isOwn(zone),
      records.isHistoryComplete || records.belongsToNeighbor(zone)
    else { return }
    // With the user's own security groups, no tagged resource shows that another checkout of this cluster has written a placeholder.
    guard !cluster.network.securityGroups.isEmpty, !cluster.launch.tracksResources, !records.belongsToNeighbor(zone)
    else {
      throw Failure(
        "another cluster has reserved \(host) in the hosted zone \(id). Change nodes.host, and render again. If no cluster needs that "
          + "DNS record, delete it. If another checkout of this cluster has written it, copy its file prepared-in or launched-in."
      )
    }
    draft.plan.add(
      "Use \(host), which another cluster, or another checkout of this one, has reserved. To skip the question, copy prepared-in from that checkout."
    )
    draft.plan.ask("Were the host names reserved for this cluster?", acceptsOption: false)
    draft.remember([records.fact(.placeholder, host, inZone: id)])
  }

  /// EC2 forgets the address of a terminated instance.
  ///
  /// So any unused address of the VPC counts, if the cluster has been launched.
  private func isOwn(address: String, in zone: ID<HostedZone>, draft: Draft) throws -> Bool {
    if draft.inventory.hasAddress(address) { return true }
    guard draft.classification.state == .launched,
      try draft.records.history.hasRecordedLaunch || network.details(of: zone)?.vpcs == [vpc],
      let single: AddressRange = AddressRange(address: address),
      try context.aws.vpc(vpc)?.blocks.contains(where: { AddressRange($0)?.contains(single) == true }) == true
    else { return false }
    // Load balancers and pods have addresses too.
    return try !context.aws.networkInterfaces(in: vpc).contains {
      $0.otherAddresses.contains(address) && $0.clusterName != cluster.name
    }
  }

  /// Writes the planned DNS records of the current instances, or prints them if there is no zone.
  mutating func apply(in execution: Execution) throws {
    let planned: [(host: String, address: String)] = cluster.nodes.filter {
      execution.plan.allows(.overwrite, on: $0.host)
    }.flatMap { node in
      execution.inventory.members(of: node.broker).compactMap(\.instance.privateAddress).map { (node.host, $0) }
    }
    if planned.isEmpty || planned.map(\.address) == published { return }
    zone = try zone ?? network.privateZone(of: vpc) ?? createZoneIfWanted(in: execution)
    if let zone {
      let all: [DNSRecord] = try context.aws.records(in: zone)
      for (host, address) in planned
      where try addresses(of: host, among: all, in: zone, inventory: execution.inventory) != [address] {
        try context.aws.overwriteRecord(of: host, in: zone, with: address, under: execution.plan)
      }
    } else {
      context.console.log("Create these DNS records. Brokers and clients need them:")
      for (host, address) in planned { context.console.log("  \(host) A \(address)") }
    }
    published = planned.map(\.address)
  }

  private func createZoneIfWanted(in execution: Execution) throws -> ID<HostedZone>? {
    guard context.console.isInteractive, let domain: String = cluster.dns.domain else { return nil }
    context.console.log(
      "\(vpc) has no private hosted zone for \(domain). Creating one would hide that domain's other DNS records inside the VPC."
    )
    let isWanted: Bool =
      try cluster.dns.isDomainShared
      ? context.console.ask("No application in the VPC could resolve them. To create it anyway, type the domain:")
        == domain
      : context.console.confirms("Create it?")
    guard isWanted else { return nil }
    let zone: ID<HostedZone> = try network.explainingSharedVPC(vpc) {
      try context.aws.createPrivateZone(
        for: domain,
        of: vpc,
        in: context.region,
        comment: execution.records.zoneComment,
        reference: "\(cluster.name)-\(Int(context.effects.clock.now))"
      )
    }
    try execution.remember([execution.records.fact(.zone, zone)])
    return zone
  }
}

extension Inventory {
  fileprivate func hasAddress(_ address: String) -> Bool { members.contains { $0.instance.privateAddress == address } }
}
