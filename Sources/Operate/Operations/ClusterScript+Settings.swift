import Bootstrap
import Catalog
import Cluster
import Delivery
import Diagnostics
import Services
import Text
import YAML

/// The variables in the header of `cluster.sh`.
extension ClusterScript {
  typealias Setting = (name: String, value: String)

  static func flag(_ name: String, _ isSet: Bool) -> Setting { (name, isSet ? "yes" : "") }

  static func settings(of cluster: Cluster) -> [Setting] {
    let network = cluster.network
    let nodes = cluster.nodeGroups.flatMap { nodeGroup in
      nodeGroup.nodes.map { node in
        [
          String(node.id), node.host, node.zone?.value ?? "-", cluster.subnet(of: node) ?? "-", node.address ?? "-",
          node.instanceType.value, nodeGroup.directoryName, nodeGroup.image,
        ].joined(separator: " ")
      }
    }
    let listener: ClusterDescription.Clients.InstanceListener? = .init(of: cluster)
    let cost: MonthlyCost = cluster.monthlyCost
    let settings: [Setting] = [
      ("NODES", nodes.joined(separator: "\n")),
      ("METADATA_COPIES", nodesWithMetadataCopy(in: cluster).map { String($0.id) }.joined(separator: " ")),
      ("CLUSTER", cluster.name),
      ("STACK", cluster.stackName),
      ("CLUSTER_ID", cluster.explicitClusterID?.value ?? ""),
      flag("SHIPPED_NAME", Cluster.shippedNames.contains(cluster.name)),
      ("PROFILE_ACCOUNT", cluster.account ?? ""),
      ("REGION", cluster.region ?? ""),
      ("VPC", network.vpc?.value ?? ""),
      ("DOMAIN", cluster.hostNamesFollowInstances ? "" : cluster.commonDomain?.lowercased() ?? ""),
      flag("SHARED_DOMAIN", cluster.hasSharedDomain),
      ("POLICIES", AccessPolicy.managedPolicies(of: cluster).joined(separator: " ")),
      ("BOUNDARY", cluster.permissionsBoundary ?? ""),
      ("IDENTITY", cluster.identity.value.rawValue),
      flag("CLAIMS", cluster.claimsVolumes),
      ("RELEASE", cluster.release.version),
      ("NODE_FIXES", NodeFix.dataFixes(of: cluster).map(\.row).joined(separator: "\n")),
      ("BOOT_FIXES", NodeFix.bootFixes(of: cluster).map(\.row).joined(separator: "\n")),
      ("INDEX_REPAIR", NodeFix.indexRepair.marker),
      flag("FLUSHES_BY_DEFAULT", cluster.flushesByDefault),
      ("REQUIRES", cluster.dataRequirements),
      ("COST", cost.total.map(String.init) ?? ""),
      ("PRICE_CAVEAT", cluster.priceCaveat),
      ("STOPPED_COST", cost.whileStopped.map(String.init) ?? ""),
      ("ALARMS", Alarm.all(of: cluster).map { "\(cluster.stackName)-\($0.name)" }.joined(separator: " ")),
      ("ALARM_STACK", cluster.alarmStack?.name ?? ""),
      ("BACKUP_ALARM_PARAMETER", cluster.hasBackupAlarm ? AlarmStack.policyParameter : ""),
      ("ADVERTISED_PORT", listener.map { String($0.port) } ?? ""),
      ("ADVERTISED_FIELD", listener?.host.fieldName ?? ""),
      flag("HAS_TUNNEL", cluster.forwardedListener != nil),
      ("ADMITTING_PORTS", cluster.clientPorts.map { String($0.port) }.joined(separator: " ")),
      ("ADMISSION_ADVICE", cluster.admissionAdvice ?? ""),
      flag("AWAITS_CLIENTS", cluster.awaitsClients),
      ("CONNECT_WITHOUT_ROLE", cluster.brokersWithoutConnectorRole.map { String($0) }.joined(separator: " ")),
      flag("NAMES_CLIENTS", !network.clients.isEmpty),
      flag("NAMES_VPC", network.namesVPC),
      ("SSH_USER", cluster.operatingSystem.user),
      ("SSH_ADDRESS", network.usesPublicAddressForSSH ? "PublicIpAddress" : "PrivateIpAddress"),
      ("PUBLIC_LISTENER", cluster.listeners.first(where: \.isPublic)?.name.value ?? ""),
      flag("SECURED", cluster.isSecured),
      ("CLIENT_MECHANISM", cluster.security?.mechanism.rawValue ?? ""),
      ("AUTHORITY_PARAMETER", cluster.security?.parameter ?? ""),
      ("AUTHORITY_KEY", cluster.security?.parameter == nil ? "" : cluster.caKMSKey ?? "alias/aws/ssm"),
      ("BUNDLE_PATH", cluster.bundlePath ?? ""),
      flag("USES_AWS_CLI", cluster.routes.includeAWSCLI),
      flag("TRACKS_RESOURCES", cluster.route.tracksResources),
      flag("NEEDS_OWN_GROUP", cluster.route == .pastedSharedGroup),
      flag("WRITES_DNS", cluster.scriptWritesDNSRecords),
      flag("NEEDS_DATA", cluster.hasDynamicQuorum || cluster.migration != nil),
      flag(
        "BETWEEN_STAGES",
        cluster.migration != nil || cluster.security?.plaintext != nil || !cluster.postponed.isEmpty
      ),
    ]
    return settings + settingsOfGrowth(of: cluster)
      + (cluster.route == .cloudFormation ? [("PARAMETERS", parameters(of: cluster))] : [])
      + awsCLISettings(of: cluster) + AccountSettings.all(of: cluster)
  }

  /// The nodes whose broker keeps a copy of the KRaft metadata log that is not a voter's.
  private static func nodesWithMetadataCopy(in cluster: Cluster) -> [ClusterNode] {
    cluster.mode == .kraft ? cluster.nodes.filter { !$0.isBrokerController } : []
  }

  static func settings(of topics: ClusterDescription.Topics) -> [Setting] {
    [
      flag("DECLARES_TOPICS", topics.areDeclared),
      ("REMOVED_TOPIC_SETTINGS", topics.removedSettings.joined(separator: " ")),
      ("TOPIC_MINIMUMS", topics.minimums.joined(separator: " ")),
    ]
  }

  /// The names of the CloudFormation parameters that `cluster.sh` must find values for.
  ///
  /// A subnet parameter has the suffix `:ZONE`, and a volume parameter has the suffix `:BROKER`.
  private static func parameters(of cluster: Cluster) -> String {
    let zones = cluster.nodes.zones.filter { cluster.network.subnet(in: $0) == nil }
    let ofGroup = cluster.createsSecurityGroup ? (cluster.network.vpc == nil ? ["Vpc"] : []) : []
    let clients =
      cluster.createsSecurityGroup && (cluster.network.clients.isEmpty || cluster.network.namesVPC) ? ["Clients"] : []
    let subnets = zones.map { "\(CloudFormation.parameter(ofSubnetIn: $0)):\($0)" }
    let volumes = (cluster.claimsVolumes ? cluster.nodeGroups : []).filter(\.canNameVolumes).flatMap(\.nodes).map {
      "\(CloudFormation.volumeKey($0.id))Id:\($0.id)"
    }
    let key = cluster.caKeyAlias == nil ? [] : ["AuthorityKeyId:key"]
    return (ofGroup + clients + subnets + volumes + key).joined(separator: " ")
  }

  /// The settings for the AWS resources that `cluster.sh` creates directly with the AWS CLI.
  static func awsCLISettings(of cluster: Cluster) -> [Setting] {
    let volume = cluster.data.volume
    let type = volume.type.value
    let own = cluster.tags.map { Tag(key: $0.name.value, value: $0.value.value) }
    let tags = (Tag.identity(of: cluster) + own).map {
      "{\"Key\": \($0.key.jsonQuoted), \"Value\": \($0.value.jsonQuoted)}"
    }
    // The volume types are listed from slowest to fastest (Amazon EBS user guide, "Amazon EBS volume types").
    let slowerTypes = ["standard", "sc1", "st1", "gp2", "gp3", "io1", "io2"].prefix { $0 != type.rawValue }
    let backup: Backup? = Backup(of: cluster)
    let groups = (cluster.route.isPasted ? [] : cluster.nodeGroups).map { nodeGroup in
      let subnets = nodeGroup.nodes.zones.compactMap(cluster.network.subnet)
      return "\(nodeGroup.name) \(nodeGroup.nodes.count) \(subnets.joined(separator: ","))"
    }
    return [
      ("SCALING_GROUPS", groups.joined(separator: "\n")),
      ("SLOWER_TYPES", slowerTypes.joined(separator: " ")),
      ("SECURITY_GROUPS", cluster.securityGroups.joined(separator: ",")),
      ("RULES", rules(of: cluster).joined(separator: "\n")),
      ("INGRESS", cluster.createsSecurityGroup ? "" : ingress(of: cluster).joined(separator: "\n")),
      ("INSTANCE_PROFILE", cluster.instanceProfile?.value ?? ""),
      ("SESSION_ROLE", cluster.route == .console ? "" : cluster.sessionRole ?? ""),
      ("DEVICE", cluster.data.device),
      // The script reads the size as the last word.
      ("VOLUME", volume.options(with: [.free, .onlyIncrease])),
      ("ENCRYPTED", volume.options(with: [.impossible])),
      ("TAGS", tags.joined(separator: ", ")),
      ("BACKUP_ROLE", Backup.cliRoleName(of: cluster)),
      ("BACKUP_TRUST", backup?.trustPolicyLine ?? ""), ("BACKUP_ROLE_POLICY", backup?.policyARN ?? ""),
      ("BACKUP_KEY_POLICY", Backup.keyPolicyLine(of: cluster) ?? ""),
      ("BACKUP_TAG", backup == nil ? "" : Tag.backup(of: cluster).value),
      ("BACKUP_DAYS", cluster.backupDays.map { String($0) } ?? ""),
      ("BACKUP_NAME", backup?.description ?? ""), ("LIFECYCLE", backup?.compactJSON ?? ""),
      ("ROLE_POLICIES", cluster.createsIAMRoles && !cluster.route.tracksResources ? "iam/policy*.json" : ""),
    ]
  }

  /// Whether the security group that `cluster.sh` creates allows SSH from the machine that runs it.
  ///
  /// SSH is needed if the nodes have no IAM role, because Systems Manager then can't reach them.
  static func admitsOperator(_ cluster: Cluster) -> Bool {
    cluster.createsSecurityGroup && cluster.route.isPasted && !cluster.createsIAMRoles
      && cluster.network.administrators.isEmpty
  }

  /// The security group's rules, one row for each source with its ports.
  ///
  /// Empty unless `cluster.sh` itself creates the security group.
  private static func rules(of cluster: Cluster) -> [String] {
    if !cluster.createsSecurityGroup || !cluster.route.isPasted { return [] }
    return ingress(of: cluster) + (admitsOperator(cluster) ? ["here 22"] : [])
  }

  private static func ingress(of cluster: Cluster) -> [String] {
    ClusterDescription.Resources.Opening.all(of: cluster).map {
      ([$0.source] + $0.ports.map(String.init)).joined(separator: " ")
    }
  }
}
