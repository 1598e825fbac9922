import Catalog
import Cluster
import Delivery
import Services
import Text

/// A condition that an `#if` line in the shell files of `cluster.sh` can test.
package enum ScriptFeature: String, CaseIterable, Sendable {
  // Facts about the cluster.
  case advertisesAddresses = "advertises-addresses"
  case alarms
  case altersQuorum = "alters-quorum"
  case deployRecreatesLostVolumes = "cannot-hold"
  case claims
  case clientUsers = "client-users"
  case clusterID = "cluster-id"
  case createsVolumes = "creates-volumes"
  case deletesParameters = "deletes-parameters"
  case dynamicAddresses = "dynamic-addresses"
  case dynamicQuorum = "dynamic-quorum"
  case findsClients = "finds-clients"
  case fixedAddresses = "fixed-addresses"
  case givenNetwork = "given-network"
  case hasBackup = "has-backup"
  case hasGroups = "has-groups"
  case kafka23 = "kafka-2.3"
  case latestImage = "latest-image"
  case migrating
  case oldHashes = "old-hashes"
  case ownGroup = "own-group"
  case restartsOnlyBroker = "restarts-only-broker"
  case secured
  case severalBrokers = "several-brokers"
  case sshFromHere = "ssh-from-here"
  case suspendsRebalancing = "suspends-rebalancing"
  case volumeIdentity = "volume-identity"

  // The script includes the shell file of this name.
  case backup
  case bundle
  case byHand = "by-hand"
  case cloudformation
  case dns
  case earlierVolumes = "earlier-volumes"
  case groups
  case instances
  case relocate
  case replicas
  case roles
  case securityGroup = "security-group"
  case sharedAuthority = "shared-authority"
  case stage
  case stageGrowth = "stage-growth"
  case stageMigration = "stage-migration"
  case terraform
  case topicChanges = "topic-changes"
  case tunnel
  case untagged
  case zookeeper
  case zookeeperTools = "zookeeper-tools"

  // The setting of this name has a value.
  case backupKeyPolicy = "BACKUP_KEY_POLICY"
  case ebsKeys = "EBS_KEYS"
  case imageNames = "IMAGE_NAMES"
  case pasted = "PASTED"
  case privateZone = "PRIVATE_ZONE"
  case profileAccount = "PROFILE_ACCOUNT"
  case publicListener = "PUBLIC_LISTENER"
  case region = "REGION"
  case registryPort = "REGISTRY_PORT"
  case stageNext = "STAGE_NEXT"
  case stageQuestion = "STAGE_QUESTION"
  case vpc = "VPC"

  /// Whether the condition holds for a script with these shell files and settings.
  func holds(for cluster: Cluster, stage: Stage?, parts: [CommandFile], settings: [ClusterScript.Setting]) -> Bool {
    func value(of name: String) -> String { settings.first { $0.name.bytewise.elementsEqual(name) }?.value ?? "" }
    switch self {
    case .advertisesAddresses: return ClientExamples.listenerWithAddresses(of: cluster) != nil
    case .alarms: return cluster.alarmReceiver != nil
    case .altersQuorum: return stage?.change.altersQuorum == true
    case .deployRecreatesLostVolumes:
      // Deploying would replace a lost volume with a blank volume while other brokers are still down.
      if cluster.launchMethod == .terraform { return cluster.hasVolumeIdentity }
      return cluster.launchMethod == .cloudformation && cluster.claimsVolumes
        && !cluster.nodeGroups.allSatisfy(\.canNameVolumes)
    case .claims: return cluster.claimsVolumes
    case .clientUsers: return !ClusterScript.clientUsers(of: cluster).isEmpty
    case .clusterID: return cluster.explicitClusterID != nil
    case .createsVolumes: return cluster.claimsVolumes && cluster.launchMethod != .terraform
    case .deletesParameters: return parts.contains(.bundle) || parts.contains(.sharedAuthority)
    case .dynamicAddresses: return cluster.nodes.contains { $0.address == nil }
    case .dynamicQuorum: return cluster.hasDynamicQuorum
    case .findsClients:
      return cluster.createsSecurityGroup && [.cloudformation, .launchTemplate].contains(cluster.launchMethod)
        && cluster.network.clients.isEmpty
    case .fixedAddresses: return cluster.nodes.contains { $0.address != nil }
    case .givenNetwork: return cluster.network.vpc != nil || cluster.nodes.contains { cluster.subnet(of: $0) != nil }
    case .hasBackup: return cluster.backupDays != nil
    case .hasGroups: return cluster.launchMethod != .launchTemplate
    case .kafka23: return cluster.release.version.bytewise.hasPrefix("5.3.")
    case .latestImage: return cluster.nodeGroups.contains { $0.imageParameter != nil }
    case .migrating: return cluster.migration.map { $0.stage >= .brokers } ?? false
    case .oldHashes:
      let hashes = value(of: ClusterScript.acceptedHashesName)
      return hashes.bytewise.contains(":launch:none") || hashes.bytewise.contains(":launch:old-")
    case .ownGroup: return cluster.needsUserManagedGroup
    case .restartsOnlyBroker: return stage?.restartsOnlyBroker == true
    case .secured: return cluster.isSecured
    case .severalBrokers: return cluster.nodes.count > 1
    case .sshFromHere: return ClusterScript.needsSSH(cluster)
    case .suspendsRebalancing:
      return cluster.launchMethod == .autoscaling
        || cluster.launchMethod == .cloudformation && cluster.hasVolumeIdentity
    case .volumeIdentity: return cluster.hasVolumeIdentity

    case .backup, .bundle, .byHand, .cloudformation, .dns, .earlierVolumes, .groups, .instances, .relocate, .replicas,
      .roles,
      .securityGroup, .sharedAuthority, .stage, .stageGrowth, .stageMigration, .terraform, .topicChanges, .tunnel,
      .untagged,
      .zookeeper,
      .zookeeperTools:
      return parts.contains { $0.name == rawValue }

    case .backupKeyPolicy, .ebsKeys, .imageNames, .pasted, .privateZone, .profileAccount, .publicListener, .region,
      .registryPort, .stageNext,
      .stageQuestion, .vpc:
      return !value(of: rawValue).isEmpty
    }
  }
}
