import AWS
import Operations
import Text

extension AccountChecks {
  /// A missing default route is only a warning: the nodes may use a proxy, VPC endpoints or mirrors.
  @Sendable func checkOutboundAccess(into findings: inout [Finding]) throws {
    let reason: String = "Nodes must download packages and images."
    let tables: [RouteTable] = try aws.routeTables(of: situation.network.vpc())
    let choice: SubnetChoice = SubnetChoice(in: situation)
    for node in nodes {
      let id: ID<Subnet> = try choice.subnet(of: node)
      guard let subnet: Subnet = try situation.network.subnets().first(where: { $0.id == id }),
        let table: RouteTable = tables.first(where: { $0.subnets.contains(id) }) ?? tables.first(where: \.isMain)
      else { continue }
      guard let route: RouteTable.Route = table.defaultRoute else {
        findings.append(
          .warning(
            "\(id) has no default route. \(reason) Add one: aws ec2 create-route --region \(context.region) --route-table-id \(table.routeTableID) "
              + "--destination-cidr-block 0.0.0.0/0 --nat-gateway-id NAT_GATEWAY (in a public subnet: --gateway-id INTERNET_GATEWAY)"
          )
        )
        continue
      }
      guard route.leadsToInternetGateway else { continue }
      if cluster.launch.createsGroups, !cluster.launch.tracksResources,
        try context.files.launchTemplate(of: node).fixedAddress != nil
      {
        findings.append(
          .warning(
            "\(id) routes to an internet gateway, but a node with a fixed address gets no public IP address. \(reason) Use a subnet with a NAT gateway."
          )
        )
      } else if !subnet.assignsPublicAddresses {
        findings.append(
          .warning(
            "\(id) routes to an internet gateway, but assigns no public IP addresses. \(reason) Use a subnet with a NAT gateway, or run: "
              + context.commandToAssignPublicAddresses(in: id)
          )
        )
      }
    }
  }

  /// Route 53 rejects a DNS record outside the zone's domain (its developer guide, "Working with records").
  @Sendable func checkHostedZone(into findings: inout [Finding]) throws {
    guard let id: ID<HostedZone> = cluster.dns.existingZone.map(ID.init),
      situation.inventory.members.isEmpty || context.command == .roll
    else {
      return
    }
    let domain: String = try aws.hostedZone(id).domain
    if let host: String = cluster.listedHosts.first(where: { !$0.isName(in: domain) }) {
      findings.append(
        .error(
          "\(host) is outside \(domain), the domain of the hosted zone \(id). Change nodes.host or route53.zone_id, and render again."
        )
      )
    }
    let claims: HostNameClaims = try HostNameClaims(in: id, of: situation)
    let records: [DNSRecord] = claims.records.filter { $0.isAddress && cluster.listedHosts.contains($0.host) }
    findings += try Neighbors(in: context).clusters(behind: records, beside: situation.inventory).map {
      .error(
        "\($0) points to the cluster \($1), and a new node would overwrite that DNS record. Change nodes.host, and render again."
      )
    }
    if situation.classification.state == .launched { return }
    // A cluster in another region or account can use the same hosted zone.
    findings += try records.compactMap { record in
      record.isPlaceholder
        ? try claims.refusal(
          ofReserved: record.host,
          canAsk: context.command == .prepare || cluster.launch.needsOwnGroup
        ).map(Finding.error)
        : .warning(
          "\(record.host) already resolves to \(record.values.joined(by: " ")). If another cluster uses that name, change nodes.host."
        )
    }
  }

  /// See the Route 53 developer guide, "Considerations when working with a private hosted zone".
  @Sendable func checkDNS(into findings: inout [Finding]) throws {
    guard try cluster.templateNodes.contains(where: { try context.files.launchTemplate(of: $0).fixedAddress == nil })
    else { return }
    let isFatal: Bool = try situation.inventory.members.isEmpty && usesPrivateZone()
    let vpc: ID<VPC> = try situation.network.vpc()
    for attribute in DNSAttribute.allCases where try aws.isOff(attribute, in: vpc) {
      let text: String =
        "\(attribute.rawValue) is off in \(vpc), so host names in a private hosted zone do not resolve. Turn it on: "
        + "aws ec2 modify-vpc-attribute --region \(context.region) --vpc-id \(vpc) --enable-dns-\(attribute)"
      findings.append(isFatal ? .error(text) : .warning(text))
    }
    guard cluster.dns.hasOwnZone, let domain: String = cluster.dns.domain else { return }
    let details: VPC = try situation.network.details()
    let resolver: String = AddressRange(details.blocks[0])?.address(at: 2) ?? ""
    let servers: [String] = try aws.nameServers(of: details).filter {
      !["AmazonProvidedDNS", "169.254.169.253", "fd00:ec2::253", resolver].contains($0)
    }
    if servers.isEmpty { return }
    findings.append(
      .warning(
        "\(vpc) uses custom DNS servers (\(servers.joined(by: " "))). The brokers resolve each other only if those servers forward "
          + "\(domain) to the VPC's resolver, \(resolver). Add a forwarding rule, or give each node an address in the profile."
      )
    )
  }

  private func usesPrivateZone() throws -> Bool {
    if let zone: String = cluster.dns.existingZone { return try !aws.hostedZone(ID(zone)).vpcs.isEmpty }
    guard cluster.dns.isWrittenByOperator else { return cluster.dns.hasOwnZone }
    return try HostedZoneChanges.createsZone(in: situation, beside: []) || situation.network.zoneID() != nil
  }

  @Sendable func checkDockerRanges(into findings: inout [Finding]) throws {
    let vpc: VPC = try situation.network.details()
    for range in cluster.resources.dockerRanges {
      for block in vpc.blocks where range.overlaps(block: block) {
        let text: String =
          "Docker's range \(range) overlaps \(block) of \(vpc.vpcID), so the nodes cannot reach hosts there. Change it in "
          + "network.containers, or in your compose file, and render again."
        findings.append(situation.inventory.members.isEmpty ? .error(text) : .warning(text))
      }
    }
  }
}

extension Context {
  func commandToAssignPublicAddresses(in subnet: ID<Subnet>) -> String {
    "aws ec2 modify-subnet-attribute --region \(region) --subnet-id \(subnet) --map-public-ip-on-launch"
  }
}
