import AWS
import Operations
import Platform
import Text

/// Waits until the cluster has been healthy for a while, and reports why new instances don't come up.
struct HealthWait {
  /// In seconds.
  private static let defaultCalm: Int = 30
  private static let timeBetweenReports: Double = 30

  private let execution: Execution

  private var context: Context { execution.context }
  private var cluster: ClusterDescription { context.cluster }
  private var inventory: Inventory { execution.inventory }
  private var voters: [ClusterDescription.Node] { cluster.nodeFunctions.voters.compactMap(cluster.node) }

  init(in execution: Execution) { self.execution = execution }

  /// - Parameters:
  ///   - calm: the seconds for which there must be no problem; by default, those in `CALM`.
  ///   - prepare: runs before each look at the cluster, with a new inventory.
  /// - Throws: `Failure`, if a problem outlasts `PATIENCE`.
  func run(calm: Int? = nil, preparingBy prepare: () throws -> Void = {}) throws {
    let calm: Double = Double(calm ?? context.effects.seconds(in: "CALM") ?? Self.defaultCalm)
    var (healthySince, nextReport): (Double?, Double) = (nil, 0)
    try context.wait {
      try execution.reload()
      try prepare()
      guard let problems: String = try problems() else {
        let since: Double = healthySince ?? context.effects.clock.now
        healthySince = since
        return context.effects.clock.now >= since + calm ? .done : .waiting(nil)
      }
      healthySince = nil
      if cluster.stage?.addsBrokers == true { try repairVoters(for: problems) }
      if context.effects.clock.now >= nextReport {
        try reportBootErrors()
        nextReport = context.effects.clock.now + Self.timeBetweenReports
      }
      return .waiting(problems)
    }
    try execution.remember([.launched(cluster.brokers)])
  }

  private func problems() throws -> String? {
    if let problems: String = try askAnyNode(.checkCluster) { return problems }
    // A repair removes the old voter entry before it adds the new one, and can fail in between. Until a growth has added its
    // voters, they are expected to be missing.
    guard cluster.stage?.addsBrokers == true, [.votersAdded, .done].contains(where: execution.records.hasReached)
    else { return nil }
    return try askAnyNode(.checkVoters(voters.map(\.broker)))?.lines.map { $0.prefix(before: ",") }.joined(
      separator: "\n"
    )
  }

  /// The problems that the first reachable node reports, or why none is reachable.
  private func askAnyNode(_ check: NodeFunction) throws -> String? {
    var reason: String =
      inventory.running.isEmpty ? "no instance is running" : "no instance has attached a data volume yet"
    // A node without a broker would report that all brokers are down.
    for member in inventory.running where member.broker != nil {
      let result: ProcessResult = try context.nodes.call(check, on: member.instance)
      if result.isSuccess { return result.outputText.lines.isEmpty ? nil : result.outputText.withoutFinalLineBreaks }
      reason = "\(member.id) is unreachable: \(result.errorText.lastLine)"
      if reason.bytewise.contains("AccessDenied") { throw Failure(reason) }
    }
    return reason
  }

  /// Auto-join is off during a growth, so a controller that got a blank volume can't replace its voter entry itself.
  private func repairVoters(for problems: String) throws {
    let hasOldEntry: Bool = problems.bytewise.contains("old voter entry")
    guard hasOldEntry || problems.bytewise.contains("is not a voter") else { return }
    for voter in voters where !hasOldEntry {
      if let problem: String = try problem(of: .checkCaughtUp, on: voter.broker) {
        return context.console.logOnce("Waiting to add the voters: \(problem)")
      }
    }
    for voter in voters {
      let repair: NodeFunction = hasOldEntry ? .repairVoter(as: voter.host) : .joinQuorum(as: voter.host)
      try problem(of: repair, on: voter.broker).map { context.console.logOnce("Waiting: \($0)") }
    }
  }

  private func problem(of step: NodeFunction, on broker: Int) throws -> String? {
    guard let member: Member = inventory.members(of: broker).first(where: \.isRunning) else {
      return "broker \(broker) has no running instance"
    }
    let result: ProcessResult = try context.nodes.call(step, on: member.instance)
    let output: String = result.outputText.withoutFinalLineBreaks
    if result.isSuccess { return output.isEmpty ? nil : "on broker \(broker), \(output)" }
    return "on broker \(broker), \(step.words[0]) failed: \(output.isEmpty ? result.errorText.lastLine : output)"
  }

  private func reportBootErrors() throws {
    let survey: Survey = Survey(
      of: inventory,
      formerInstances: try FormerInstance.all(in: inventory, from: context.aws)
    )
    let (brokers, instances): (BrokerAdvice, InstanceAdvice) = (
      BrokerAdvice(survey: survey, context: context), InstanceAdvice(survey: survey, context: context)
    )
    for member in inventory.running
    where member.instance.launchTime.hours(before: context.effects.clock.now) < BrokerAdvice.bootHours {
      for error in try brokers.bootError(of: member.id) {
        context.console.logOnce(
          "Broker \(member.broker?.description ?? "without an ID") (\(member.id)) is retrying: \(error)"
        )
        // The nodes' policy selects the key by its alias (KMS developer guide, "ABAC for AWS KMS").
        if error.bytewise.contains("could not read the CA parameter") {
          context.console.logOnce("That is normal for five minutes after the CA's KMS key was created.")
        }
      }
    }
    (try instances.onFailedLaunches() + cluster.brokers.flatMap(brokers.onStuckVolumes) + instances.onFormerInstances)
      .forEach(context.console.logOnce)
  }
}
