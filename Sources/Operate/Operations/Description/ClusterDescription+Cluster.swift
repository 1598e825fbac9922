import Bootstrap
import Catalog
package import Cluster
import Delivery
import Diagnostics
import Services

extension ClusterDescription {
  /// A hash that `roll` accepts as up to date for one part of a node.
  package typealias AcceptedHash = (broker: Int, part: String, hash: String)

  package typealias EarlierRenders = (
    acceptedHashes: [AcceptedHash], predecessors: [String], earlierHashes: [String], mayBePasted: Bool
  )

  /// `subnets` are those of the compose files.
  package init(
    of cluster: Cluster,
    subnets: [String],
    stage: RenderedStage?,
    history: EarlierRenders,
    userDataFile: String
  ) {
    format = Self.currentFormat
    name = cluster.name
    id = cluster.explicitClusterID?.value
    account = cluster.account
    region = cluster.region
    release = cluster.release.version
    hasShippedName = Cluster.shippedNames.contains(cluster.name)
    mechanism = cluster.security?.mechanism.rawValue
    authority = cluster.security?.parameter.map { Authority(parameter: $0, key: cluster.caKMSKey ?? "alias/aws/ssm") }
    bundlePath = cluster.bundlePath
    topics = Topics(of: cluster, stage: stage)
    costWhileStopped = cluster.monthlyCost.whileStopped.map { "about \($0) USD a month\(cluster.priceCaveat)" }
    earlierHashes = history.earlierHashes.joined(separator: " ")
    launchHashes = history.acceptedHashes.filter { $0.part == "launch" }.map { "\($0.broker):\($0.hash)" }.joined(
      separator: " "
    )
    fileHashes = history.acceptedHashes.filter { $0.part != "launch" }.map { "\($0.broker):\($0.part):\($0.hash)" }
      .joined(separator: " ")
    deployment = Lifecycle(of: cluster, stage: stage)
    resources = Resources(of: cluster, subnets: subnets)
    network = Network(
      vpc: cluster.network.vpc?.value,
      securityGroups: cluster.securityGroups,
      createsSecurityGroup: cluster.createsSecurityGroup && cluster.route.isPasted
    )
    dns = DNS(
      domain: cluster.managedZone ?? (cluster.hostNamesFollowInstances ? nil : cluster.commonDomain?.lowercased()),
      isDomainShared: cluster.hasSharedDomain,
      hasOwnZone: cluster.managedZone != nil,
      existingZone: cluster.existingZoneID,
      isWrittenByOperator: cluster.scriptWritesDNSRecords
    )
    nodes = cluster.nodeGroups.flatMap { group in
      group.nodes.map {
        Node(
          broker: $0.id,
          host: $0.host,
          zone: $0.zone?.value,
          subnet: cluster.subnet(of: $0),
          directory: group.directoryName,
          group: group.name
        )
      }
    }
    launch = Launch(
      mayLackTags: history.mayBePasted,
      tracksResources: cluster.route.tracksResources,
      createsGroups: !cluster.route.isPasted,
      needsOwnGroup: cluster.route == .pastedSharedGroup,
      usesAWSCLI: cluster.routes.includeAWSCLI,
      stack: cluster.stackName,
      alarms: Alarm.all(of: cluster).map { "\(cluster.stackName)-\($0.name)" },
      imageNames: Architecture.allCases.map { MachineImage.of(cluster.operatingSystem, $0) }
        .filter { image in cluster.nodeGroups.contains { $0.imageParameter == image.parameter } }.map(\.nameFilter),
      userDataFile: userDataFile,
      decodesUserData: cluster.operatingSystem.decodesBase64UserData
    )
    dataVolume = DataVolume(
      device: cluster.data.device,
      mount: cluster.data.mount.value,
      isClaimed: cluster.claimsVolumes,
      givesIdentity: cluster.hasVolumeIdentity,
      requirements: cluster.dataRequirements,
      checkedRequirements: history.predecessors,
      mustExist: cluster.hasDynamicQuorum || cluster.migration != nil,
      backupTag: Backup(of: cluster).map { _ in Tag.backup(of: cluster).value }
    )
    ssh = SSH(
      user: cluster.operatingSystem.user,
      usesPublicAddress: cluster.network.usesPublicAddressForSSH,
      // Systems Manager can't reach nodes without an IAM role.
      admitsLastOperator: network.createsSecurityGroup && !cluster.createsIAMRoles
        && cluster.network.administrators.isEmpty
    )
    self.stage = stage.map {
      Stage(
        number: $0.number,
        name: $0.name,
        purpose: $0.purpose,
        addsBrokers: $0.change == .growth,
        altersQuorum: $0.change.altersQuorum
      )
    }
    finalization = cluster.finalizationCommand
    fixes = NodeFix.dataFixes(of: cluster).map { Fix(marker: $0.marker, risk: $0.risk) }
    nodeFunctions = NodeFunctions(of: cluster, stage: stage)
    clients = Clients(of: cluster)
    tunnel = Tunnel(of: cluster)
    userInterfaces = cluster.services.compactMap { UserInterface($0, in: cluster) }
  }
}

extension ClusterDescription.Topics {
  init?(of cluster: Cluster, stage: RenderedStage?) {
    guard !cluster.topics.isEmpty || stage?.change == .upgrade else { return nil }
    areDeclared = !cluster.topics.isEmpty
    removedSettings = TopicSetting.removed(by: cluster.release.kafka)
    minimums = TopicSetting.raisedMinimums(in: cluster.release.kafka).map { "\($0.name)=\($0.least)" }
  }
}

/// `Stage`, which the description's own type of that name hides.
package typealias RenderedStage = Stage

extension Network {
  /// False if administrators connect only from private CIDR blocks, whose connections to a public address would be blocked.
  var usesPublicAddressForSSH: Bool { administrators.isEmpty || hasRemoteAdministrators }
}
