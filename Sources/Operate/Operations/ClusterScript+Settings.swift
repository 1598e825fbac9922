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
    // Use the private address for SSH if administrators connect only from private CIDR blocks. The security group would
    // block their connections to the public address.
    let usesPublicAddress = network.administrators.isEmpty || network.hasRemoteAdministrators
    let clientPorts: [Int] = cluster.clientListeners.map(\.port.value).filter {
      $0 != cluster.interBrokerListener.port.value
    }
    let cost: MonthlyCost = cluster.monthlyCost
    let settings: [Setting] = [
      ("NODES", nodes.joined(separator: "\n")),
      ("VOTERS", cluster.quorum.map { String($0.id) }.joined(separator: " ")),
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
      ("FINALIZATION", cluster.finalizationCommand ?? ""),
      ("NODE_FIXES", NodeFix.dataFixes(of: cluster).map(\.row).joined(separator: "\n")),
      ("BOOT_FIXES", NodeFix.bootFixes(of: cluster).map(\.row).joined(separator: "\n")),
      ("INDEX_REPAIR", NodeFix.indexRepair.marker),
      flag("FLUSHES_BY_DEFAULT", cluster.flushesByDefault),
      ("REQUIRES", cluster.dataRequirements),
      ("COST", cost.total.map(String.init) ?? ""),
      ("PRICE_CAVEAT", cluster.priceCaveat),
      ("BOOTSTRAP_SERVERS", cluster.bootstrapServers(cluster.externalClientListener)),
      ("STOPPED_COST", cost.whileStopped.map(String.init) ?? ""),
      ("ALARMS", Alarm.all(of: cluster).map { "\(cluster.stackName)-\($0.name)" }.joined(separator: " ")),
      ("ALARM_STACK", cluster.alarmStack?.name ?? ""),
      ("BACKUP_ALARM_PARAMETER", cluster.hasBackupAlarm ? AlarmStack.policyParameter : ""),
      ("ADVERTISED_PORT", ClientExamples.listenerWithAddresses(of: cluster).map { String($0.port) } ?? ""),
      ("ADVERTISED_FIELD", ClientExamples.listenerWithAddresses(of: cluster)?.field ?? ""),
      ("CLIENT_EXAMPLES", ClientExamples.text(of: cluster)),
      ("SPRING_SETTINGS", cluster.isSecured ? ClientExamples.springSettings(of: cluster).joined(separator: "\n") : ""),
      ("CLIENT_USERS", clientUsers(of: cluster)),
      ("CLIENT_PROTOCOL", cluster.externalClientListener.securityProtocol.value.rawValue),
      ("CLIENT_PORTS", clientPorts.map { String($0) }.joined(separator: ",")),
      ("ADMITTING_PORTS", cluster.clientPorts.map { String($0.port) }.joined(separator: " ")),
      ("ADMISSION_ADVICE", cluster.admissionAdvice ?? ""),
      flag("AWAITS_CLIENTS", cluster.awaitsClients),
      ("CONNECT_WITHOUT_ROLE", cluster.brokersWithoutConnectorRole.map { String($0) }.joined(separator: " ")),
      flag("NAMES_CLIENTS", !network.clients.isEmpty),
      flag("NAMES_VPC", network.namesVPC),
      ("DATA_MOUNT", cluster.data.mount.value),
      flag("DECODES_USER_DATA", cluster.operatingSystem.decodesBase64UserData),
      ("SSH_USER", cluster.operatingSystem.user),
      ("SSH_ADDRESS", usesPublicAddress ? "PublicIpAddress" : "PrivateIpAddress"),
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
      flag("DYNAMIC_QUORUM", cluster.hasDynamicQuorum),
      flag(
        "BETWEEN_STAGES",
        cluster.migration != nil || cluster.security?.plaintext != nil || !cluster.postponed.isEmpty
      ),
      flag("MIGRATING", cluster.migration.map { $0.stage >= .brokers } ?? false),
    ]
    return settings + userInterfaces(of: cluster) + settingsOfTunnel(of: cluster) + settingsOfGrowth(of: cluster)
      + (cluster.route == .cloudFormation ? [("PARAMETERS", parameters(of: cluster))] : [])
      + awsCLISettings(of: cluster) + AccountSettings.all(of: cluster)
  }

  /// The nodes whose broker keeps a copy of the KRaft metadata log that is not a voter's.
  private static func nodesWithMetadataCopy(in cluster: Cluster) -> [ClusterNode] {
    cluster.mode == .kraft ? cluster.nodes.filter { !$0.isBrokerController } : []
  }

  /// What the release no longer accepts in a topic that an earlier release created.
  static func topicSettings(of release: Release) -> [Setting] {
    let minimums = TopicSetting.raisedMinimums(in: release.kafka).map { "\($0.name)=\($0.least)" }
    return [
      ("REMOVED_TOPIC_SETTINGS", TopicSetting.removed(by: release.kafka).joined(separator: " ")),
      ("TOPIC_MINIMUMS", minimums.joined(separator: " ")),
    ]
  }

  /// One row for each user, with the user name and the name of the test topic (`first`).
  ///
  /// If the user isn't allowed to read the test topic, the row has a hyphen instead. The result is empty if clients
  /// don't authenticate.
  static func clientUsers(of cluster: Cluster) -> String {
    guard let security = cluster.security, cluster.externalClientListener.securityProtocol.value.usesTLS else {
      return ""
    }
    return security.users.map { user in
      let reads = user.acls.contains { acl in
        acl.resource == .topic && acl.operations.contains { [.read, .all].contains($0) }
          && (["*", "first"].contains(acl.name) || acl.isPrefix && "first".bytewise.hasPrefix(acl.name))
      }
      return "\(user.name) \(reads ? "first" : "-")"
    }.joined(separator: "\n")
  }

  /// One row for each web UI: service, broker, port and URL.
  ///
  /// If the UI has a login, the row also has the user name and the name of the password variable.
  private static func userInterfaces(of cluster: Cluster) -> [Setting] {
    let rows = cluster.services.compactMap { placed -> String? in
      let service = placed.facts.service
      guard service.isUserInterface, let port = placed.facts.port, let url = cluster.url(of: placed, on: "localhost")
      else { return nil }
      // Omit the generated login if the profile configures authentication itself.
      let isOpen = placed.environment.contains { service.unauthenticatedValues[$0.name.value] != nil }
      let login = isOpen ? nil : service.login
      let place = [service.name, "\(cluster.nodes[placed.firstIndex].id)", "\(port)", url]
      return (place + (login.map { [$0.user, $0.password] } ?? [])).joined(separator: " ")
    }
    return rows.isEmpty ? [] : [("UI", rows.joined(separator: "\n")), ("MOUNT", cluster.data.mount.value)]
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

  /// Whether `cluster.sh` must allow SSH from the machine that runs it.
  ///
  /// SSH is needed if the nodes have no IAM role, because Systems Manager then can't reach them.
  private static func needsSSH(_ cluster: Cluster) -> Bool {
    !cluster.createsIAMRoles && cluster.network.administrators.isEmpty
  }

  /// The security group's rules, one row for each source with its ports.
  ///
  /// Empty unless `cluster.sh` itself creates the security group.
  private static func rules(of cluster: Cluster) -> [String] {
    if !cluster.createsSecurityGroup || !cluster.route.isPasted { return [] }
    return ingress(of: cluster) + (needsSSH(cluster) ? ["here 22"] : [])
  }

  private static func ingress(of cluster: Cluster) -> [String] {
    Ingress.all(of: cluster).map { rule in
      let source =
        switch rule.source {
        case .nodes: "nodes"
        case .vpc: "vpc"
        case .admitted: "admitted"
        case .named(let source): source
        }
      return ([source] + rule.ports.map(String.init)).joined(separator: " ")
    }
  }
}
