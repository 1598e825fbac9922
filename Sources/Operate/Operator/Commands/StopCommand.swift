import AWS
import Operations
import Platform

struct StopCommand: ChangingCommand {
  var needs: Needs { Needs(acceptsStoppedCluster: true, checksFiles: false) }

  func plan(in draft: Draft) throws -> Work {
    let (context, inventory): (Context, Inventory) = (draft.context, draft.inventory)
    let (cluster, ids): (ClusterDescription, [ID<Instance>]) = (context.cluster, inventory.members.map(\.id))
    if ids.isEmpty { throw Failure("\(cluster.name) has no instances.") }
    let exposed: [Member] = inventory.members.filter {
      $0.disk == nil && !inventory.dataVolumes.map(\.volume.instance).contains($0.id)
    }
    guard exposed.isEmpty else {
      throw Failure(
        "no EBS data volume is attached to \(exposed.map(\.id).joined(by: " ")), so a stop could erase data. Check \(context.script) status."
      )
    }
    try context.aws.checkCanStop(ids)
    let (groups, alarms): ([String], [String]) = (try context.groups(in: inventory), cluster.launch.alarms)
    draft.plan.allow(
      .suspend,
      on: groups,
      "Suspend the health checks of these Auto Scaling groups, which would replace stopped instances: \(groups.joined(by: " "))."
    )
    draft.plan.allow(.suspend, on: alarms, "Disable the actions of these alarms: \(alarms.joined(by: " ")).")
    draft.plan.allow(
      .stop,
      on: ids,
      "Stop Kafka, then these instances, and tag them \(Instance.stoppedTag.key): \(ids.joined(by: " "))."
    )
    draft.plan.note(
      "Records and backups keep expiring while the cluster is stopped. Kafka deletes expired records when it starts again."
    )
    draft.plan.ask("Kafka will be unavailable until you run \(context.script) start. Stop \(cluster.name)?")

    return { execution in
      context.console.resume(by: "\(Console.usualResumption), or run \(context.script) start")
      // Tag the instances first: if this command is interrupted, the other commands then ask for `start`.
      try context.aws.tag(ids, with: Instance.stoppedTag)
      for group in groups { try context.aws.suspendHealthChecks(ofGroup: group, under: execution.plan) }
      try context.aws.disableActions(ofAlarms: alarms, under: execution.plan)
      context.console.log("Stopping the brokers. This can take six minutes.")
      // A controlled shutdown needs the quorum, so the voters stop last.
      for areVoters in [false, true] {
        try stopBrokers(
          on: execution.inventory.running.filter {
            ($0.broker.map(cluster.nodeFunctions.voters.contains) == true) == areVoters
          },
          in: context
        )
      }
      try context.aws.stop(ids, under: execution.plan)
      try context.aws.waitUntilStopped(ids)
      try execution.verify { problem(withStopping: ids, in: execution.inventory) }
      context.console.print(
        "Stopped \(cluster.name). Its volumes and other resources are still billed\(cluster.costWhileStopped.map { ": \($0)" } ?? "")."
      )
      context.console.print("To start it again, run \(context.script) start.")
    }
  }

  /// Stops them at the same time, because in combined mode a controlled shutdown needs the other controllers.
  private func stopBrokers(on members: [Member], in context: Context) throws {
    try context.nodes.prepare(members.map(\.instance))
    let results: [ProcessResult] = try members.concurrentMap { member in
      member.broker.map { context.console.progress.show("stopping", of: $0) }
      return try context.nodes.call(.stopBroker, on: member.instance)
    }
    results.flatMap(\.errorText.lines).forEach(context.console.log)
    if results.allSatisfy(\.isSuccess) { return }
    context.console.log(
      "A broker did not stop, and may need log recovery at its next start. If you cancel now, run \(context.script) start."
    )
    try context.confirm(Plan.Question("Stop the instances anyway?", answeredBy: nil))
  }

  private func problem(withStopping ids: [ID<Instance>], in inventory: Inventory) -> String? {
    let others: [Member] = inventory.members.filter { $0.instance.state != .stopped }
    guard others.isEmpty else { return "these instances are not stopped: \(others.map(\.id).joined(by: " "))" }
    return Set(ids).isSubset(of: inventory.members.map(\.id))
      ? nil : "EC2 no longer lists all of \(ids.joined(by: " "))"
  }
}
