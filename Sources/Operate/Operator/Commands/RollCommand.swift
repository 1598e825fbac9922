import AWS
import Bootstrap
import Operations
import Platform
import State
import Text

/// Deploys all that `launch` would, and updates one broker at a time.
struct RollCommand: ChangingCommand {
  var needs: Needs { Needs(addsClusterID: true) }

  func plan(in draft: Draft) throws -> Work { try Roll(planningIn: draft).apply }
}

private final class Roll {
  private static let upToDate: String = "All brokers are up to date."

  private let deployer: Deployer
  /// The brokers without an instance.
  private let missing: [Int]
  private var updates: [BrokerUpdate]
  private var unfixed: [(broker: Int, reason: String)]
  private var pulls: ImagePulls = ImagePulls()
  private var topics: TopicChanges?
  private var tags: ProfileTags?
  private var revocation: Revocation?
  private var restoresLeaders: Bool = false

  private var replaced: [Int] { updates.filter { $0.action == .replace }.map(\.broker) }

  init(planningIn draft: Draft) throws {
    let isDryRun: Bool = draft.context.options.contains(.dryRun)
    (deployer, missing) = (Deployer(in: draft), draft.inventory.brokersWithoutInstance)
    if !isDryRun { try Self.checkIsRunning(with: deployer.provisioner, in: draft) }
    let present: [Int] = Set(draft.cluster.brokers).subtracting(missing).sorted()
    let members: [Member] = draft.inventory.members(ofAny: present)
    try draft.readAhead([Self.askNodes] + deployer.readings + Draft.userData(of: members))
    let survey: BrokerUpdates = try BrokerUpdates(of: present, provisioner: deployer.provisioner, in: draft)
    (updates, unfixed) = (survey.updates, survey.unfixed)
    draft.brokerActions = missing.map { ($0, .replace) } + updates.map { ($0.broker, $0.action) }
    if isDryRun {
      // Scripts read these lines, so they come before any check that refuses the roll.
      for (broker, action) in draft.brokerActions { draft.console.print("\(broker) \(action.rawValue)") }
      try Self.checkIsRunning(with: deployer.provisioner, in: draft)
    }
    let planner: BrokerPlanner = BrokerPlanner(draft: draft, deployer: deployer)
    for broker in replaced {
      try draft.checkHasVolume(broker)
      try draft.checkIsReplaceable(broker)
    }
    try planner.successors.check(missing + replaced)
    try Flush.checkIsChosen(for: draft.cluster, running: survey.reports)
    try StagePlanner(draft: draft, deployer: deployer).plan()
    try deployer.plan(launching: draft.cluster.brokers, in: draft)
    try deployer.planDNS(replacing: missing + replaced, in: draft)
    try planBrokers(with: planner, in: draft)
    topics = try TopicChanges(besideRollIn: draft)
    revocation = try Revocation(planningIn: draft)
    try UncleanElections(in: draft).plan(in: draft)
    tags = ProfileTags(planningIn: draft)
    try planner.checkFilesAreCurrent()
    guard isDryRun else { return }
    let changesAlarms: Bool = (deployer.provisioner as? DirectProvisioner)?.changesAlarms == true
    if areBrokersCurrent && revocation?.dropped.isEmpty != false && !changesAlarms && tags?.hasChanges != true {
      draft.console.print(Self.upToDate)
    }
    topics?.report.map(draft.console.print)
  }

  /// Asks each node all that the plan needs to know of it, with one request.
  @Sendable private static func askNodes(in draft: Draft) throws {
    let (context, cluster): (Context, ClusterDescription) = (draft.context, draft.cluster)
    let members: [Member] = draft.inventory.members(ofAny: cluster.brokers).filter(\.isRunning)
    let common: [NodeFunction] =
      [.describeFiles(markers: cluster.fixes.map(\.marker)), .printComposeFile]
      + (cluster.isSecured ? [.printACLs, .printGrants] : [])
      + (cluster.keepsUncleanElections ? [.printElectionTimes] : [])
    let topics: [NodeFunction]? = try cluster.topics.map {
      [.isRegistered(broker: cluster.brokers[0]), .compareTopics(with: try context.files.topics(), limits: $0)]
    }
    let ofFirst: [NodeFunction] = (topics ?? []) + (cluster.nodes.count > 1 ? [.listFewReplicas] : [])
    try context.askAhead(
      members.compactMap { member in
        member.broker.map {
          (member.instance, common + [.printRank(of: $0)] + ($0 == cluster.brokers[0] ? ofFirst : []))
        }
      }
    )
  }

  private var areBrokersCurrent: Bool { updates.isEmpty && missing.isEmpty && unfixed.isEmpty }

  /// A roll changes a cluster that exists.
  ///
  /// Without instances, it only resumes the replacement of the last one.
  private static func checkIsRunning(with provisioner: any Provisioner, in draft: Draft) throws {
    if draft.inventory.members.isEmpty {
      try provisioner.load(in: draft)
      guard provisioner.isDeployed, !draft.inventory.dataVolumes.isEmpty else {
        throw Failure(
          "no cluster \(draft.cluster.name) is running in account \(draft.context.account), \(draft.context.region). Check your credentials. "
            + "To create the cluster, run \(draft.script) launch."
        )
      }
    }
    let lost: [Int] = draft.records.brokersWithLostVolume
    guard lost.isEmpty else {
      throw Failure("no data volume found for broker \(lost.joined(by: ", ")). Run \(draft.script) launch first.")
    }
  }

  private func planBrokers(with planner: BrokerPlanner, in draft: Draft) throws {
    for update in updates { try plan(update, with: planner, in: draft) }
    for (_, reason) in unfixed { draft.plan.add(reason, as: .manualChange) }
    if areBrokersCurrent { draft.plan.note("No broker needs a restart or a new instance.") }
    let rebalances: Bool = try draft.cluster.brokers.allSatisfy {
      try draft.context.files.composeFile(of: $0).setting("AUTO_LEADER_REBALANCE_ENABLE")?.lowercased() != "false"
    }
    restoresLeaders =
      draft.cluster.nodes.count > 1 && rebalances && (!missing.isEmpty || updates.contains { $0.action != .grant })
    if restoresLeaders { draft.plan.note("At the end, return each partition to its preferred leader.") }
  }

  private func plan(_ update: BrokerUpdate, with planner: BrokerPlanner, in draft: Draft) throws {
    let broker: Int = update.broker
    switch update.action {
    case .replace: try planner.planReplacement(of: broker, because: update.difference)
    case .restart:
      draft.plan.add("Restart broker \(broker) on \(try draft.member(of: broker).id) with the new compose file.")
    case .grant: draft.plan.add("Update the users and ACLs on broker \(broker), without a restart.")
    }
    try draft.inventory.runningMember(of: broker).map(Risks(draft: draft).planACLs(on:))
    if update.action == .grant { return }
    let running: ComposeFile? = try planner.planComposeChanges(of: broker, to: update.composeFile)
    Flush.planChange(from: running, to: update.composeFile, in: draft)
    pulls.plan(for: update, running: running, in: draft)
    guard draft.cluster.stage?.name == StageKind.addNodes.rawValue, !draft.records.hasReached(.done) else {
      return try planner.planOutage(of: broker)
    }
    draft.plan.note(
      "Broker \(broker) goes down only after the copy. Topics with `replicas: 1` in the profile can be offline meanwhile."
    )
  }

  func apply(in execution: Execution) throws {
    let (cluster, stage): (ClusterDescription, StageRun) = (execution.cluster, StageRun(execution: execution))
    execution.console.progress.enqueue(missing + updates.map(\.broker))
    try pulls.run(isDeployed: false, in: execution)
    try topics?.prepare(in: execution)
    try stage.begin()
    try deployer.apply(launching: cluster.brokers, in: execution)
    try pulls.run(isDeployed: true, in: execution)
    if updates.isEmpty { try execution.growFileSystems(except: missing) }
    try stage.continueAfterDeployment()
    try checkTemplates(for: updates, in: execution)
    if !missing.isEmpty { updates = try updatesOfNewInstances(in: execution) + updates }
    for update in updates { try BrokerRoll(execution: execution, launcher: deployer.provisioner.launcher).run(update) }
    try HealthWait(in: execution).runUnlessReplicating(calm: 0)
    execution.console.progress.show(activity: "Verifying the result")
    try stage.finish()
    try deployer.verify(in: execution)
    try execution.verifyBrokers(renewed: cluster.brokers)
    try UncleanElections(in: execution).end(in: execution)
    try revocation?.apply(in: execution)
    try topics?.apply(in: execution)
    if restoresLeaders { try restoreLeaders(in: execution) }
    try deployer.provisioner.finish(in: execution)
    try tags?.apply(in: execution)
    try report(in: execution)
  }

  private func checkTemplates(for updates: [BrokerUpdate], in phase: some Situated) throws {
    try phase.checkTemplates(of: updates.filter { $0.action == .replace }.map(\.broker))
    try phase.checkTemplatesHaveFixes(of: updates.filter(\.isForFix).map(\.broker))
  }

  /// An Auto Scaling group can launch an instance from the previous template just before the deployment.
  private func updatesOfNewInstances(in execution: Execution) throws -> [BrokerUpdate] {
    try execution.waitForInstances()
    return try execution.revise(joining: [.terminate]) { draft in
      let survey: BrokerUpdates = try BrokerUpdates(of: missing, provisioner: deployer.provisioner, in: draft)
      unfixed += survey.unfixed
      try checkTemplates(for: survey.updates, in: draft)
      for update in survey.updates where update.action == .replace {
        let member: Member = try draft.member(of: update.broker)
        try draft.planTermination(
          of: [member],
          "Replace broker \(update.broker): terminate its new instance \(member.id), which lacks the rendered files."
        )
      }
      return survey.updates
    }
  }

  /// A restarted broker leads nothing until Kafka's next check, which runs every five minutes (leader.imbalance.check.interval.seconds).
  private func restoreLeaders(in execution: Execution) throws {
    guard let member: Member = execution.inventory.runningBrokers.first else { return }
    let result: ProcessResult = try execution.context.nodes.call(.electPreferredLeaders, on: member.instance)
    if result.isSuccess { return }
    let cause: String? = (result.outputText.lines + result.errorText.lines).last { !$0.bytewise.hasPrefix("\tat ") }
    execution.console.log(
      "Note: the preferred leader election failed (\(cause ?? "")). Kafka repeats it on its own, by default within five minutes."
    )
  }

  private func report(in execution: Execution) throws {
    let console: Console = execution.console
    for (_, reason) in unfixed { console.log("Warning: \(reason)") }
    if unfixed.isEmpty && execution.context.files.predatesIndexRepair {
      try execution.remember([.fixed(NodeFix.indexRepair.marker)])
    }
    console.print(
      unfixed.isEmpty
        ? Self.upToDate
        : "Broker \(unfixed.map(\.broker).joined(by: ", ")) still needs a new instance. Everything else is up to date."
    )
    if topics != nil { console.print(TopicChanges.noDifferences) }
    if let next: String = execution.cluster.lifecycle.stage?.next, !next.isEmpty {
      console.log("The stage is complete. Next: \(next)")
    }
  }
}
