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
    let changesTopics: Bool = ClusterDescription.Topics(of: cluster, stage: stage) != nil
    let nodeFunctions: NodeFunctions = NodeFunctions(of: cluster, stage: stage)
    var parts: [CommandFile] = [
      .handOver, .head, .lock, .cli, .plan, .differences, .destructive, .account, .history, .resources, .checks,
      .setAside,
    ]
    parts += [.classification, .preconditions, .neighbors, .requirements, .runningState, .olderFiles]
    parts += [.rendered, .launch, .lostVolumes, .earlierVolumes, .beforeLaunch, .publicAddresses, .vpc]
    parts +=
      [.untagged, .deployment] + self.parts(of: cluster.route) + [
        .backupTags, .bundle, .zones, .dns, .alarmStack, .health,
      ]
    parts += [.users, .shell]
    parts += [.replace, .formerInstances, .successor, .backups, .backupChoice, .restore, .startOrder]
    parts += [.restoreResult, .roll, .fixes, .flush, .uncleanElections, .images, .delete, .caRemoval]
    parts += [cluster.isSecured ? .revocation : .noRevocation]
    parts.append(cluster.security?.parameter == nil ? .noCaParameter : .caParameter)
    if cluster.nodes.count > 1 && cluster.nodes.contains(where: { $0.zone != nil }) { parts.append(.relocate) }
    parts += [changesTopics ? .topicChanges : .noTopicChanges, .replicas, .stage, .stageBackups]
    if nodeFunctions.grows { parts.append(.voters) }
    parts += OperatorCommand.all(of: cluster).map(CommandFile.help)

    // The nodes get everything from on-node.sh up to node-calls.sh.
    return parts + nodeFunctions.files + self.parts(of: stage) + [.nodeCalls, .main]
  }

  /// The files that define the functions that deployment.sh lists.
  private static func parts(of route: LaunchRoute) -> [CommandFile] {
    switch route {
    case .cloudFormation: [.cloudformation, .stackParameters, .tracked, .volumes]
    case .terraform: [.terraform, .tracked]
    case .console, .pastedInstances, .pastedBrokerGroups, .pastedSharedGroup, .generatedGroups:
      [
        .awsCli, .launchTemplates, .securityGroup, .roles, .volumes, .groups, .pastedGroup, .hostedZone, .instances,
        .dnsRemoval, .keptSettings, .backupPolicy,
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
  /// The help of a command that hand-over.sh passes on, in the form in which main.sh finds that of the others.
  fileprivate static func help(of command: OperatorCommand) -> Self {
    CommandFile(
      name: "\(command.rawValue)-help",
      text: "# The help of `\(command.rawValue)`, which kafka-cloud-init runs.\n"
        + command.help.map { "## \($0)\n" }.joined()
    )
  }

  static let createTopic: Self = CommandFile(
    name: StepFile.createTopic.name,
    text: StepFile.createTopic.text
  )
  static let splitAcls: Self = CommandFile(name: StepFile.splitAcls.name, text: StepFile.splitAcls.text)
  static let kafka: Self = CommandFile(name: StepFile.kafka.name, text: StepFile.kafka.text)

  /// The comment in the file's first line, which the files from Bootstrap/Steps lack.
  var summary: Substring {
    text.prefix(before: "\n").removingPrefix("# ") ?? "On a node: functions that the boot steps use too."
  }
}
