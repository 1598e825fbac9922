import AWS
import Catalog
import struct Delivery.MaintenancePolicy
import Operations
import Text

/// The launch templates and Auto Scaling groups.
extension PasteReview {
  /// Checks the version that the node's next instance would get.
  func mistakes(inTemplateOf node: ClusterDescription.Node, among groups: [String: AutoScalingGroup]) throws
    -> [Mistake]
  {
    // An instance of a shared launch template has no broker until it has attached a volume.
    let instances: [(broker: Int?, instance: Instance)] =
      inventory.members.map { ($0.broker, $0.instance) } + untagged.map { ($0.broker, $0.instance) }
    let group: String =
      instances.filter { cluster.dataVolume.givesIdentity || $0.broker == node.broker }.compactMap(
        \.instance.autoScalingGroup
      ).first
      ?? node.group
    let reference: TemplateReference = groups[group]?.template ?? TemplateReference(latestOf: node.group)
    let version: TemplateVersion? = try context.aws.version(reference)
    let repairs: [Mistake] =
      try version.map { version in
        try self.repairs(of: version.data, for: node).map {
          .warning("in a new version of the launch template \(version.name), \($0)")
        }
      } ?? []
    guard reference.version != TemplateReference.latestVersion,
      try !repairs.isEmpty || version?.number != context.aws.version(reference.latest)?.number
    else { return repairs }
    return repairs + [
      .warning(
        "the Auto Scaling group \(group) uses version \(reference.version) of its launch template, so a new version has no effect. "
          + "Edit the group, and select the version Latest."
      )
    ]
  }

  private func repairs(of data: TemplateData, for node: ClusterDescription.Node) throws -> [String] {
    let rendered: TemplateData = try context.files.launchTemplate(of: node)
    let userData: UserData = UserData(base64: data.encodedUserData ?? "")
    let file: String = context.userDataPath(of: node)
    var repairs: [String] = []
    if try !userData.hasSameText(as: context.files.userData(of: node)) {
      repairs.append("paste \(file). Its user-data differs from that file.")
    }
    if isUnreadable(userData) { repairs.append("paste \(file) again, and select \(Self.checkbox). \(Self.unreadable)") }
    if let type: String = rendered.instanceType, data.instanceType != type {
      repairs.append("select the instance type \(type), for which the heaps are sized.")
    }
    let keys: [String] = [Tag.clusterKey, Tag.clusterIDKey] + (cluster.hasSharedTemplate ? [] : [Tag.brokerKey])
    if keys.contains(where: { data.instanceTags?[$0] != rendered.instanceTags?[$0] }) {
      repairs.append(
        "add the tags of instances as in \(context.directory.path(of: "README.md")), by which this script finds them."
      )
    }
    if let profile: String = rendered.profile?.name, data.profile?.name != profile {
      repairs.append("select \(profile) as the instance profile.")
    }
    // Without a value, Amazon Linux 2023 gets 2 (EC2 API reference, RegisterImage: ImdsSupport).
    if data.metadataOptions?.hopLimit ?? 2 > hopLimit {
      repairs.append("set the metadata response hop limit to \(hopLimit). \(hopLimitRisk)")
    }
    // Without a value, the account's default and then the AMI decide (EC2 user guide, "Order of precedence for instance metadata options").
    if data.metadataOptions?.requiresTokens != true {
      repairs.append(#"select the metadata version "V2 only (token required)". \#(tokenRisk)"#)
    }
    // A single instance can get its security group at launch.
    let missing: [String] = securityGroups(missingFrom: data.securityGroups)
    if !missing.isEmpty && (cluster.launch.needsOwnGroup || !inventory.groups.isEmpty) {
      repairs.append("select \(missing.joined(by: " ")) as a security group.")
    }
    return repairs
  }

  func mistakes(in group: AutoScalingGroup, named name: String) throws -> [Mistake] {
    let nodes: [ClusterDescription.Node] = cluster.nodes.filter { node in
      cluster.dataVolume.givesIdentity || node.group == name
        || inventory.members(of: node.broker).contains { $0.instance.autoScalingGroup == name }
    }
    let size: Int = cluster.dataVolume.givesIdentity ? nodes.count : 1
    var repairs: [String] = []
    if group.minSize != size || group.maxSize != size {
      repairs.append(
        "the capacity is \(group.minSize) to \(group.maxSize). Set the minimum, desired and maximum capacity to \(size)."
      )
    }
    if Pattern("ELB|LATTICE").matches(group.healthCheckType) {
      repairs.append("use only EC2 health checks. A load balancer's check can terminate a broker that is starting.")
    }
    if group.rebalancesZones {
      repairs.append("suspend the process AZRebalance, which can terminate a healthy broker.")
    }
    let wanted: MaintenancePolicy = MaintenancePolicy(groupSize: size)
    let actual: AutoScalingGroup.HealthyRange? = group.instanceMaintenancePolicy
    if actual?.minHealthyPercentage != wanted.minHealthyPercentage
      || actual?.maxHealthyPercentage != wanted.maxHealthyPercentage
    {
      repairs.append(
        #"set the instance maintenance policy "Terminate and launch", with \#(wanted.minHealthyPercentage)% to \#(wanted.maxHealthyPercentage)% healthy. "#
          + "A replacement must wait for its volume, one at a time. An AWS CLI from before 2024 cannot read this setting."
      )
    }
    if cluster.hasSharedTemplate, group.subnets.count > 1, let spread: String = group.zoneDistribution,
      spread != "balanced-only"
    {
      repairs.append(
        #"set the Availability Zone distribution "Balanced only". Otherwise a replacement can start in a zone without a free volume."#
      )
    }
    return try (repairs + self.repairs(ofSubnets: group.subnets, for: nodes)).map {
      .warning("in the Auto Scaling group \(name), \($0)")
    }
  }

  /// A volume can be attached only in its own zone.
  private func repairs(ofSubnets selected: [ID<Subnet>], for nodes: [ClusterDescription.Node]) throws -> [String] {
    let zones: Set<String> = Set(nodes.compactMap(\.zone))
    if zones.isEmpty || selected.isEmpty { return [] }
    let usable: [Subnet] = try situation.network.subnets().filter {
      selected.contains($0.id) && zones.contains($0.zone)
    }
    let surplus: [ID<Subnet>] = selected.filter { !usable.map(\.id).contains($0) }
    let lacking: [String] = zones.subtracting(usable.map(\.zone)).sorted()
    var repairs: [String] = []
    if !surplus.isEmpty {
      repairs.append(
        "remove the subnet \(surplus.joined(by: " ")). It is outside \(try situation.network.vpc()) or the brokers' zones, so an instance there cannot work."
      )
    }
    if !lacking.isEmpty {
      let examples: [ID<Subnet>] = try subnets.subnets(
        of: cluster.nodes.filter { $0.zone.map(lacking.contains) == true }
      )
      repairs.append("add a subnet in \(lacking.joined(by: " ")), such as \(examples.joined(by: ",")).")
    }
    return repairs
  }
}

extension Context {
  /// The file to paste, as the user can type its path.
  func userDataPath(of node: ClusterDescription.Node) -> String {
    directory.path(of: "\(node.directory)/\(cluster.launch.userDataFile)")
  }
}
