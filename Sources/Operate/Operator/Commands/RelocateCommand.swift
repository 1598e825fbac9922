import AWS
import Operations
import Platform

/// Moves brokers to their new zones, where each replicates from the others into a blank volume.
struct RelocateCommand: ChangingCommand {
  let brokers: [Int]

  private var list: String { brokers.joined(by: ", ") }

  func plan(in draft: Draft) throws -> Work {
    let (deployer, inventory): (Deployer, Inventory) = (Deployer(in: draft), draft.inventory)
    let successors: Successors = Successors(draft: draft, provisioner: deployer.provisioner)
    try checkOthers(in: draft)
    let (oldVolumes, oldInstances): ([ID<EBSVolume>], [Member]) = (
      volumesToLeave(in: inventory), instancesToLeave(in: inventory)
    )
    let blank: [ClusterDescription.Node] = draft.cluster.nodes(of: brokers).filter { node in
      inventory.dataVolumes(of: node.broker).allSatisfy { oldVolumes.contains($0.id) }
    }
    if !blank.isEmpty || !oldInstances.isEmpty {
      try checkRedundancy(in: draft)
      try successors.check(brokers)
      // A deployment gives its own groups their new subnets.
      if deployer.provisioner.launcher != nil { try draft.checkGroupZones(of: brokers, pasted: nil) }
    }
    draft.planSettingAside(oldVolumes)
    for node in blank {
      draft.plan.add(
        "Give broker \(node.broker) a blank volume in \(node.zone ?? ""), and fill it from the other brokers."
      )
    }
    try deployer.provisioner.load(in: draft)
    try deployer.planAuthority(in: draft)
    let release: Work = deployer.provisioner.planRelease(ofVolumesOf: blank.map(\.broker), in: draft)
    // Neither CloudFormation nor Terraform can plan to change the zone of the old volumes.
    draft.plan.add(
      "Deploy the rendered files. That plan depends on the new volumes, so it is shown once the old ones are set aside."
    )
    try draft.planTermination(
      of: oldInstances,
      "Stop Kafka, and terminate \(oldInstances.map(\.id).joined(by: " ")). The new instances start in the new zones."
    )
    try oldInstances.forEach(successors.planDifferences)
    try deployer.planDNS(replacing: oldInstances.compactMap(\.broker), in: draft)
    if !blank.isEmpty {
      draft.plan.ask(
        "Move broker \(blank.map(\.broker).joined(by: ", ")) without its data volume?",
        answeredBy: .blankVolumes
      )
    }
    try deployer.checkFilesAreCurrent(in: draft)

    return { execution in
      try execution.setAside(oldVolumes, at: execution.context.currentTime)
      try execution.waitUntilSetAside(oldVolumes)
      try release(execution)
      try deployer.createBlankVolumes(for: blank.map(\.broker), in: execution)
      try move(from: oldInstances.map(\.id), with: deployer, in: execution)
      try verify(with: deployer, in: execution)
      for node in execution.cluster.nodes(of: brokers) {
        execution.console.print("Broker \(node.broker) is up in \(node.zone ?? "").")
      }
      if oldVolumes.isEmpty { return }
      execution.console.print(
        "These volumes hold the previous data, and are billed until you delete them: \(oldVolumes.joined(by: " "))"
      )
    }
  }

  private func checkOthers(in draft: Draft) throws {
    try draft.checkStageIsPrepared()
    try draft.context.checkIsUnambiguous(draft.inventory)
    if let node: ClusterDescription.Node = draft.cluster.nodes(of: brokers).first(where: { $0.zone == nil }) {
      throw Failure(withoutZone: node.broker)
    }
    guard draft.inventory.members.contains(where: { $0.broker.map(brokers.contains) == false }) else {
      throw Failure("no other broker has an instance to replicate from. Run \(draft.script) restore instead.")
    }
    try draft.checkZones(of: draft.inventory.dataVolumes.filter { !brokers.contains($0.broker) })
    try LostVolumes.checkNoneIsLost(besides: brokers, in: draft)
  }

  /// Throws unless the other brokers have all records, and a majority of the quorum.
  private func checkRedundancy(in draft: Draft) throws {
    let all: [Int] = draft.cluster.nodeFunctions.voters
    let voters: [ClusterDescription.Node] = draft.cluster.nodes(of: brokers.filter(all.contains))
    guard voters.isEmpty || voters.count == 1 && all.count >= 3 else {
      throw Failure(
        "the quorum cannot spare the data of broker \(voters.map(\.broker).joined(by: ", ")). Move one of at least three controller or "
          + "ZooKeeper nodes at a time, or run \(draft.script) restore."
      )
    }
    let isAnyRunning: Bool = draft.inventory.running.contains { $0.broker.map(brokers.contains) == false }
    let check: NodeFunction = .checkRedundancy(of: brokers, voter: voters.first)
    guard
      let problems: String = try isAnyRunning
        ? draft.askAnyNode(check, ignoring: brokers) : "no other broker is running"
    else {
      return
    }
    throw Failure(
      "broker \(list) cannot move without its data volume yet: \(problems.lines.joined(by: "; ")). Check \(draft.script) status."
    )
  }

  private func volumesToLeave(in inventory: Inventory) -> [ID<EBSVolume>] {
    inventory.dataVolumes.filter {
      brokers.contains($0.broker) && $0.volume.zone != inventory.cluster.node($0.broker)?.zone
    }.map(\.volume.id)
  }

  /// If only volumes identify the brokers, an instance whose volume is set aside has no broker any more.
  private func instancesToLeave(in inventory: Inventory) -> [Member] {
    let holders: [ID<Instance>?] = inventory.restoreVolumes.filter { brokers.contains($0.tag.broker) }.map(
      \.volume.instance
    )
    return inventory.members.filter { member in
      guard let broker: Int = member.broker else {
        return holders.contains(member.id) || !inventory.cluster.nodes.contains { $0.zone == member.instance.zone }
      }
      return brokers.contains(broker) && member.instance.zone != inventory.cluster.node(broker)?.zone
    }.sorted { $0.id < $1.id }
  }

  /// Deploys first, so that an Auto Scaling group launches the successors in the new zones.
  private func move(from planned: [ID<Instance>], with deployer: Deployer, in execution: Execution) throws {
    let launcher: InstanceLauncher? = deployer.provisioner.launcher
    try execution.planAgain { draft in
      try deployer.plan(launching: brokers, in: draft)
      try deployer.checkFilesAreCurrent(in: draft)
    }
    try deployer.apply(launching: brokers, in: execution)
    try execution.checkTemplates(of: brokers)
    try execution.checkGroupZones(of: brokers, pasted: launcher?.group)
    try launcher?.prepareSuccessors(of: execution.inventory.members(among: planned), in: execution)
    let old: [Member] = (instancesToLeave(in: execution.inventory) + execution.inventory.members(among: planned))
      .uniqued(by: \.id)
    if !old.isEmpty { try terminate(old, planned: planned, in: execution) }
    if execution.inventory.groups.isEmpty { try launcher?.launch(brokers, in: execution) }
  }

  private func terminate(_ old: [Member], planned: [ID<Instance>], in execution: Execution) throws {
    let launched: [Member] = old.filter { !planned.contains($0.id) && $0.group != nil }
    try execution.revise(joining: [.terminate]) {
      try $0.planTermination(
        of: launched,
        "Terminate \(launched.map(\.id).joined(by: " ")), which an Auto Scaling group launched in the old zone meanwhile."
      )
    }
    try execution.plan.require(.terminate, on: old.map(\.id))
    for member in old where try !execution.stopKafka(on: member).isSuccess {
      execution.console.log("Could not stop Kafka on \(member.id). Terminating it without a controlled shutdown.")
    }
    try execution.aws.terminate(old.map(\.id), under: execution.plan)
    try execution.waitForTermination(of: old.map(\.id))
    try execution.reload()
  }

  private func verify(with deployer: Deployer, in execution: Execution) throws {
    execution.console.log("Waiting for broker \(list) to start and replicate. This can take hours for large volumes.")
    let advice: String =
      "If the broker is still replicating, run this command again to keep waiting; otherwise check \(execution.script) status."
    try HealthWait(in: execution, advice: advice).run()
    try deployer.verify(in: execution)
    try execution.verifyBrokers(renewed: brokers)
    try execution.verify {
      let left: [String] =
        volumesToLeave(in: execution.inventory).map(\.description)
        + instancesToLeave(in: execution.inventory).map(\.id.description)
      return left.isEmpty ? nil : "these resources are still in the old zone: \(left.joined(by: " "))"
    }
    try deployer.provisioner.finish(in: execution)
  }
}
