import AWS
import Operations
import Platform

struct StartCommand: ChangingCommand {
  var needs: Needs { Needs(acceptsStoppedCluster: true, checksFiles: false) }

  func plan(in draft: Draft) throws -> Work {
    let (context, members): (Context, [Member]) = (draft.context, draft.inventory.members)
    let (groups, alarms): ([String], [String]) = (
      try context.groups(in: draft.inventory), context.cluster.launch.alarms
    )
    let stopped: [ID<Instance>] = members.filter { [.stopping, .stopped].contains($0.instance.state) }.map(\.id)
    let tagged: [ID<Instance>] = members.filter(\.instance.isMarkedAsStopped).map(\.id)
    if !stopped.isEmpty { draft.plan.add("Start these instances: \(stopped.joined(by: " ")).") }
    if !groups.isEmpty {
      draft.plan.add(
        "Resume the health checks, launches and terminations of these Auto Scaling groups: \(groups.joined(by: " "))."
      )
    }
    if !alarms.isEmpty { draft.plan.add("Enable the actions of these alarms: \(alarms.joined(by: " ")).") }
    draft.plan.allow(.untag, on: tagged, "Remove the tag \(Instance.stoppedTag.key) from \(tagged.joined(by: " ")).")
    draft.dns = try DNSChanges(of: context.cluster.nodes, planningIn: draft)

    return { execution in
      try start(stopped, in: execution)
      for group in groups { try context.aws.resume(group: group) }
      try context.aws.enableActions(ofAlarms: alarms)
      if !tagged.isEmpty { try context.aws.removeTags(Instance.stoppedTag.key, from: tagged, under: execution.plan) }
      let missing: [Int] = execution.inventory.brokersWithoutInstance
      guard missing.isEmpty else {
        throw Failure("broker \(missing.joined(by: ", ")) has no instance. Run \(context.script) launch.")
      }
      try HealthWait(in: execution).run(showing: context.cluster.brokers)
      try execution.verify {
        try problemWithSupervision(in: execution) ?? execution.inventory.problemWithBrokers
      }
      try context.checkIsUnambiguous(execution.inventory)
      context.console.print("All brokers are up.")
    }
  }

  private func start(_ instances: [ID<Instance>], in execution: Execution) throws {
    let (context, members): (Context, [Member]) = (execution.context, execution.inventory.members)
    // After an interrupted `stop`, an instance can be running without its broker. The wait for the brokers reports a failure.
    for member in members where member.isRunning && member.instance.isMarkedAsStopped {
      try context.nodes.call(.startBroker, on: member.instance).errorText.lines.forEach(context.console.log)
    }
    let stopping: [ID<Instance>] = members.filter { $0.instance.state == .stopping }.map(\.id)
    if !stopping.isEmpty { try context.aws.waitUntilStopped(stopping) }
    context.console.log("Starting the brokers. This takes several minutes.")
    // One at a time, so that a zone without capacity doesn't keep the others down.
    var failed: [ID<Instance>] = []
    for instance in instances {
      guard case .unknown(let error) = try Lookup({ try context.aws.start(instance) }) else { continue }
      context.console.log(error.message)
      failed.append(instance)
    }
    guard failed.isEmpty else {
      throw Failure(
        "could not start \(failed.joined(by: " ")). Run \(context.script) start again. If the zone has no capacity, you can change the "
          + "type of a stopped instance in the EC2 console."
      )
    }
    if !members.isEmpty { try context.aws.waitForStatusChecks(of: members.map(\.id)) }
  }

  private func problemWithSupervision(in execution: Execution) throws -> String? {
    let tagged: [Member] = execution.inventory.members.filter(\.instance.isMarkedAsStopped)
    guard tagged.isEmpty else {
      return "these instances still have the tag \(Instance.stoppedTag.key): \(tagged.map(\.id).joined(by: " "))"
    }
    let suspended: [String] = try execution.context.suspendedGroups(in: execution.inventory)
    return suspended.isEmpty ? nil : "these Auto Scaling groups are still suspended: \(suspended.joined(by: " "))"
  }
}
