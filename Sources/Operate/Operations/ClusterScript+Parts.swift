import Bootstrap
import Catalog
import Cluster
import Services
import Text

extension ClusterScript {
  /// The shell files of a cluster's script, in order.
  ///
  /// A file is left out only if no other file calls it, or if another one defines the same functions.
  static func parts(of cluster: Cluster, stage: Stage?) -> [CommandFile] {
    let hasUI: Bool = cluster.services.contains { $0.facts.service.isUserInterface }
    let changesTopics: Bool = !cluster.topics.isEmpty || stage?.change == .upgrade
    var parts: [CommandFile] = [
      .head, .lock, .cli, .plan, .differences, .destructive, .account, .history, .resources, .checks, .setAside,
    ]
    parts += [.classification, .preconditions, .neighbors, .requirements, .runningState, .olderFiles]
    parts += [.rendered, .launch, .lostVolumes, .earlierVolumes, .beforeLaunch, .publicAddresses, .vpc]
    parts +=
      [.untagged, .deployment] + self.parts(of: cluster.route) + [
        .backupTags, .bundle, .zones, .dns, .alarmStack, .health,
      ]
    parts += [.connect, .users, .status, .fullDisk, .logs, .stop, .shell] + (hasUI ? [.ui] : [])
    parts += cluster.forwardedListener == nil ? [.noTunnel] : [.tunnel, .tunnelSessions]
    if hasUI || cluster.forwardedListener != nil { parts.append(.forward) }
    parts += [.replace, .formerInstances, .successor, .backups, .backupChoice, .restore, .startOrder]
    parts += [.restoreResult, .roll, .fixes, .flush, .uncleanElections, .images, .move, .delete, .caRemoval]
    parts += cluster.isSecured ? [.renew, .revocation] : [.noRevocation]
    parts +=
      cluster.security?.parameter != nil ? [.caParameter] : [.noCaParameter] + (cluster.isSecured ? [.caFile] : [])
    if cluster.bundlePath != nil { parts.append(.uploadBundle) }
    if cluster.nodes.count > 1 && cluster.nodes.contains(where: { $0.zone != nil }) { parts.append(.relocate) }
    parts += [changesTopics ? .topicChanges : .noTopicChanges, .replicas, .stage, .stageBackups]
    let grows: Bool = stage?.change == .growth || cluster.hasGrown
    if grows { parts.append(.voters) }

    // The nodes get everything from on-node.sh up to node-calls.sh.
    parts += [.onNode, .nodeChanges, .placement, .kafka, .zookeeperTools, .replicaPlan, .firstRecord, .dailyTools]
    parts += [
      .restoredData, .access, cluster.mode == .zookeeper || cluster.hasMigratingControllers ? .zookeeper : .controllers,
    ]
    parts += [.splitAcls, .grants]
    if changesTopics { parts += [.createTopic, .topicPlan] }
    if cluster.isSecured { parts.append(.authority) }
    if grows { parts.append(.stageGrowth) }
    return parts + self.parts(of: stage) + [.nodeCalls, .main]
  }

  /// The files that define the functions that deployment.sh lists.
  private static func parts(of route: LaunchRoute) -> [CommandFile] {
    switch route {
    case .cloudFormation: [.cloudformation, .stackParameters, .tracked, .volumes]
    case .terraform: [.terraform, .tracked]
    case .console, .pastedInstances, .pastedBrokerGroups, .pastedSharedGroup, .generatedGroups:
      [
        .awsCli, .launchTemplates, .securityGroup, .roles, .volumes, .groups, .pastedGroup, .hostedZone, .instances,
        .dnsRemoval, .keptSettings, .backupPolicy, .prepare, .paste,
      ]
    }
  }

  private static func parts(of stage: Stage?) -> [CommandFile] {
    switch stage?.change {
    case nil, .growth: []
    case .migration: [.stageSettings, .stageMigration]
    case .security: [.stageSettings, .stageSecurity]
    case .upgrade: [.stageSettings]
    }
  }
}

/// Plugins/EmbedFiles generates `CommandFile`, with a property for each shell file in `Commands`.
extension CommandFile {
  fileprivate static let createTopic: Self = CommandFile(
    name: StepFile.createTopic.name,
    text: StepFile.createTopic.text
  )
  fileprivate static let splitAcls: Self = CommandFile(name: StepFile.splitAcls.name, text: StepFile.splitAcls.text)
  fileprivate static let kafka: Self = CommandFile(name: StepFile.kafka.name, text: StepFile.kafka.text)

  /// The comment in the file's first line, which the files from Bootstrap/Steps lack.
  var summary: Substring {
    text.prefix(before: "\n").removingPrefix("# ") ?? "On a node: functions that the boot steps use too."
  }
}
