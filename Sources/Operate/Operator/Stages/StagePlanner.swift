import AWS
import Cluster
import Operations
import Platform
import State

/// Checks that the stage of the rendered files can start, and shows what is left of it.
///
/// A stage is one rollout of a change that needs several. The history has its progress, and `render` reads that.
struct StagePlanner: Planning {
  let draft: Draft
  let deployer: Deployer

  func plan() throws {
    guard let stage: ClusterDescription.Stage = cluster.stage,
      let work: ClusterDescription.Lifecycle.StageWork = cluster.lifecycle.stage,
      !records.hasReached(.done)
    else { return }
    let (hasStarted, isUpgrade): (Bool, Bool) = (
      records.hasReached(.started), StageKind(rawValue: stage.name)?.change == .upgrade
    )
    if hasStarted {
      draft.plan.add("Resume the stage: \(stage.purpose).")
    } else {
      try work.steps.filter { $0.phase == .check }.forEach(check)
      draft.plan.add("Start the stage: \(stage.purpose).")
      if let question: String = work.question { draft.plan.ask(question) }
      if isUpgrade { draft.plan.ask("Start the upgrade?") }
    }
    if cluster.isUpgradingWithPinnedProtocol {
      draft.plan.note("There is NO WAY BACK if this release has a newer ZooKeeper, except to restore the snapshots.")
    } else if isUpgrade {
      draft.plan.note(
        "There is NO WAY BACK once a broker has been upgraded, except to restore the snapshots, which loses newer records."
      )
    }
    draft.plan.add(
      inventory.dataVolumes.isEmpty
        ? "No snapshots are taken for the stage, because no data volume has the cluster's tags."
        : "Take a snapshot of each data volume \(hasStarted ? "after" : "before and after") the stage, and wait for it. These snapshots are billed until you delete them."
    )
    for step in work.steps where step.phase != .prepare || !records.hasReached(.prepared) {
      if let sentence: String = step.sentence { draft.plan.add(sentence) }
    }
  }

  private func check(_ step: Stage.Step) throws {
    if step.action == .checkCAParameter {
      try deployer.planAuthority(in: draft)
      try deployer.request.authority?.checkMatchesFirstBroker(in: draft)
    }
    if let problem: String = try step.brokers.firstResult(of: { try problem(of: NodeFunction(step), on: $0) }) {
      throw Failure("\(problem). The stage has not started, and nothing was changed.")
    }
  }
}

extension Stage.Step {
  /// Nil for a step that only checks or waits.
  fileprivate var sentence: String? {
    switch action {
    case .enableDynamicQuorum: "Move the list of voters into the metadata log (kraft.version=1)."
    case .addVoters:
      "Make the new controllers voters, once the deployment has succeeded and all of them have caught up."
    case .setReplicas: "Copy the partitions to their new replicas, at up to 50 MB/s."
    case .setDefaultMinISR: "Set the cluster-wide min.insync.replicas to \(arguments.joined())."
    case .setInternalMinISR:
      "Set min.insync.replicas of the transaction and share group topics to \(arguments.joined())."
    case .removeOwnCA: "Delete the CA from the first broker's data volume, once it is in Parameter Store."
    case .convertMetaProperties: "Convert each broker's meta.properties back to the format of ZooKeeper mode."
    case .stopController: "Stop all controllers."
    case .raiseControllerEpoch: "Raise the controller epoch in ZooKeeper."
    case .releaseZooKeeper: "Delete the controllers' znodes, so that a broker becomes the controller."
    case .resetController: "Set the controllers' metadata aside."
    case .startController: "Start the controllers with empty metadata."
    case .setBootstrap: "Switch the listener that Kafka's tools use on each node."
    case .protectZnodes: "Set ACLs on the existing znodes."
    case .waitForBrokers, .checkCAParameter, .checkVoter, .checkClusterID, .checkController, .checkMigrated,
      .checkNoZooKeeperBrokers,
      .checkZooKeeperCurrent, .checkDualWrite, .checkZooKeeperMode, .hasSetting, .lacksSetting, .checkUsers:
      nil
    }
  }
}

extension ClusterDescription {
  var isUpgradingRelease: Bool { stage?.name == StageKind.upgradeRelease.rawValue }
  var isUpgradingWithPinnedProtocol: Bool {
    isUpgradingRelease && Requirements(dataVolume.requirements)[.protocol] != nil
  }
}

extension Situated {
  var isChangingQuorum: Bool { cluster.stage?.altersQuorum == true && !records.hasReached(.done) }

  /// The new files break a cluster that is not prepared for them, so only `roll` may deploy them first.
  func checkStageIsPrepared() throws(Failure) {
    guard isChangingQuorum, !records.hasReached(.prepared) else { return }
    throw Failure(
      "the rendered files are a stage that only \(script) roll can start: \(cluster.stage?.purpose ?? ""). To repair the cluster first, check "
        + "out the previous profile and output directory. If the cluster was never launched, render with --not-launched."
    )
  }

  /// Calls a function that prints nothing if it succeeds, and otherwise the reason.
  func problem(of step: NodeFunction, on broker: Int) throws -> String? {
    guard let member: Member = inventory.runningMember(of: broker) else {
      return "broker \(broker) has no running instance"
    }
    let result: ProcessResult = try context.nodes.call(step, on: member.instance)
    let output: String = result.outputText.withoutFinalLineBreaks
    if result.isSuccess { return output.isEmpty ? nil : "on broker \(broker), \(output)" }
    return "on broker \(broker), \(step.words[0]) failed: \(output.isEmpty ? result.errorText.lastLine : output)"
  }
}
