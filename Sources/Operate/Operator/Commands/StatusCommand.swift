import AWS
import Operations
import Platform
import Text

struct StatusCommand: Command {
  func run(in context: Context) throws -> Int32 {
    let console: Console = context.console
    let inventory: Inventory = try context.inventory()
    if inventory.isStopped {
      for member in inventory.members {
        console.print("\(member.brokerName) \(member.id) \(member.instance.state.rawValue)")
      }
      throw context.stoppedFailure
    }
    let upkeep: BackgroundJob<[Upkeep.Messages], any Error> = BackgroundJob(
      Upkeep(inventory: inventory, context: context).messages
    )
    let suspendedGroups: BackgroundJob<[String], any Error> = BackgroundJob {
      try context.suspendedGroups(in: inventory)
    }
    let survey: Survey = try Survey(of: inventory, in: context)

    let areBrokersHealthy: Bool = try printBrokers(of: survey, in: context)
    try printOtherAdvice(on: survey, in: context)
    let suspended: [String] = try suspendedGroups.value()
    for group in suspended {
      console.print(
        "The Auto Scaling group \(group) is suspended, so it would not replace a failed instance. To resume it, run \(context.script) start"
      )
    }
    try context.checkNoRestoreIsPending(in: inventory)
    if !survey.answers.isEmpty && context.history.isOnlyPrepared {
      console.log(
        "Warning: the launch is not finished\(context.cluster.launch.alarms.isEmpty ? "" : ", so there are no alarms"). Run \(context.script) prepare again."
      )
    }
    for user in context.cluster.clients.users {
      try SavedCertificate(of: user.name, in: context).map { console.print($0.notice) }
    }
    for messages in try upkeep.value() {
      messages.errors.forEach(console.log)
      messages.results.forEach(console.print)
    }

    // The first node has also checked the cluster as a whole.
    guard areBrokersHealthy, suspended.isEmpty, let (member, answer) = survey.answers.first,
      let report: NodeReport = answer.report
    else { return 1 }
    guard report.clusterProblems.isEmpty else { throw Failure(report.clusterProblems.joined(separator: "\n")) }
    console.print("healthy")
    for note in report.notes { console.log("Note: \(note)") }
    try noteOnFinalization(askingOn: member.instance, in: context).map(console.log)
    return 0
  }

  /// Returns whether none has a problem.
  private func printBrokers(of survey: Survey, in context: Context) throws -> Bool {
    var isHealthy: Bool = true
    for node in context.cluster.nodes {
      let condition: BrokerCondition = survey.condition(of: node.broker)
      context.console.print(
        "\(node.broker) \(node.host) \(condition.member?.id.description ?? "") \(condition.summary)"
      )
      let problems: [String] = condition.report?.problems ?? []
      let advice: [String] = try BrokerAdvice(survey: survey, context: context).lines(for: node.broker, in: condition)
      // All brokers may report the same problem.
      for line in problems { context.console.printOnce("  \(line)") }
      for line in advice { context.console.print("  \(line)") }
      isHealthy = isHealthy && problems.isEmpty && advice.isEmpty
    }
    return isHealthy
  }

  private func printOtherAdvice(on survey: Survey, in context: Context) throws {
    let (console, advice): (Console, InstanceAdvice) = (
      context.console, InstanceAdvice(survey: survey, context: context)
    )
    FullVolumeAdvice(reports: survey.reports, cluster: context.cluster, script: context.script).lines.forEach(
      console.print
    )
    for fix in context.cluster.fixes {
      let brokers: [Int] = survey.reports.filter { $0.report.missingFixes.contains(fix.marker) }.map(\.broker)
      if brokers.isEmpty { continue }
      console.log(
        "Warning: broker \(brokers.joined(by: ", ")) lacks a fix, without which \(fix.risk). Run \(context.script) roll."
      )
    }
    advice.onUnsuitableGroups.forEach(console.log)
    (advice.onFormerInstances + (try advice.onUnclaimedInstances()) + advice.onUntaggedInstances).forEach(console.print)
    advice.onClusterID.forEach(console.log)
    try advice.onFailedLaunches().forEach(console.logOnce)
  }

  /// The user finalizes a KRaft upgrade on a node, so only Kafka knows whether that is done.
  private func noteOnFinalization(askingOn instance: Instance, in context: Context) throws -> String? {
    let cluster: ClusterDescription = context.cluster
    if let stage: ClusterDescription.Stage = cluster.stage, !context.history.hasRecorded(.stage(stage.number, .done)) {
      return nil
    }
    if cluster.dataVolume.requirements.bytewise.contains("/protocol:") {
      return
        "Note: the upgrade is not finalized. When you no longer need to downgrade, remove inter.broker.protocol.version from the "
        + "profile, render, and run \(context.script) roll."
    }
    guard let command: String = cluster.finalization else { return nil }
    let advice: String = "To finalize it, which cannot be undone, run on one node: \(command)"
    let versions: [Substring] = try context.nodes.call(.printMetadataVersions, on: instance).outputText.lastLine
      .bytewise.split(separator: " ")
    guard versions.count == 2 else {
      return cluster.isUpgradingRelease ? "Note: could not check whether the upgrade is finalized. \(advice)" : nil
    }
    let (supported, finalized): (Substring, Substring) = (versions[0], versions[1])
    guard finalized != supported, "\(command) ".bytewise.contains(" \(supported) ") else { return nil }
    return "Note: the upgrade from Kafka \(finalized) is not finalized. \(advice)"
  }
}
