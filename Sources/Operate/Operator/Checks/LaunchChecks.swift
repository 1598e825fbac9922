import AWS
import Operations

/// The checks before resources are created for new instances.
struct LaunchChecks {
  let draft: Draft
  let untagged: [UntaggedInstance]

  private var context: Context { draft.context }
  private var cluster: ClusterDescription { draft.cluster }
  private var inventory: Inventory { draft.inventory }

  /// Returns what the plan does about lost data volumes, if there are any.
  func run() throws -> LostVolumes? {
    try Neighbors(in: context).checkIDIsUnused(by: inventory)
    try checkStageIsPrepared()
    var lost: LostVolumes?
    // Unless nodes claim their volumes, only a new instance creates one.
    if cluster.dataVolume.isClaimed && !inventory.brokersWithoutVolume.isEmpty || draft.classification.state == .new {
      askBesideUntaggedCluster()
      lost = try LostVolumes(planningIn: draft)
    }
    // A new cluster starts with the files of the stage, so there is nothing to roll out.
    if let stage: ClusterDescription.Stage = cluster.stage, !inventory.hasVolumesOrInstances {
      draft.remember([.started, .prepared, .done].map { .stage(stage.number, $0) })
    }
    if let listener: String = cluster.resources.publicListener { try checkPublicAddresses(for: listener) }
    // Untagged instances would count twice against the quota, and one without a broker is still booting.
    if untagged.isEmpty && inventory.members(of: nil).isEmpty { try AccountChecks.run(in: draft) }
    try checkDataVolumes()
    return lost
  }

  /// The new files break a cluster that is not prepared for them.
  private func checkStageIsPrepared() throws(Failure) {
    guard let stage: ClusterDescription.Stage = cluster.stage, stage.altersQuorum,
      ![.prepared, .done].contains(where: draft.records.hasReached)
    else { return }
    throw Failure(
      "the rendered files are a stage that only \(context.script) roll can start: \(stage.purpose). To repair the cluster first, check "
        + "out the previous profile and output directory. If the cluster was never launched, render with --not-launched."
    )
  }

  /// Asks before a second, empty cluster gets the host names of one that runs without its tags.
  private func askBesideUntaggedCluster() {
    let advice: InstanceAdvice = InstanceAdvice(survey: Survey(of: inventory, untagged: untagged), context: context)
    let question: String = "Launch a new, empty cluster?"
    if !untagged.isEmpty {
      advice.onUntaggedInstances.forEach(context.console.log)
      draft.plan.ask(question, answeredBy: nil)
    } else if cluster.launch.mayLackTags && !inventory.hasVolumesOrInstances && draft.classification.state != .launched
    {
      context.console.log(
        "No cluster \(cluster.name) was found. If you launched it without cluster.sh, its instances may lack their tags."
      )
      advice.onTaggingAny.forEach(context.console.log)
      draft.plan.ask(question)
    }
  }

  /// A node can't boot without the public address that its listener advertises.
  ///
  /// The launch templates leave that address to the subnet (Amazon VPC user guide, "Modify the IP addressing attributes of your subnet").
  private func checkPublicAddresses(for listener: String) throws {
    let all: [Subnet] = try draft.records.instanceVPCs.first.map(context.aws.subnets) ?? draft.network.subnets()
    for node in cluster.nodes {
      let instance: Instance? = inventory.members(of: node.broker).first?.instance
      let inZone: [Subnet] = all.filter { $0.zone == node.zone ?? $0.zone }
      let candidates: [Subnet] =
        (node.subnet.map(ID.init) ?? instance?.subnet).map { id in all.filter { $0.id == id } }
        ?? (inZone.contains(where: \.isDefault) ? inZone.filter(\.isDefault) : inZone)
      // The user's own launch template or an Elastic IP address can give an instance its public address.
      guard let subnet: ID<Subnet> = candidates.first?.id, !candidates.contains(where: \.assignsPublicAddresses),
        instance?.publicAddress == nil
      else { continue }
      throw Failure(
        "listener \(listener) advertises a public address, but \(subnet) of broker \(node.broker) assigns none, so the broker could not "
          + "start. Remove the listener and use \(context.script) tunnel, or choose public subnets in network.subnets. If \(subnet) routes to an "
          + "internet gateway, you can instead run: aws ec2 modify-subnet-attribute --region \(context.region) --subnet-id \(subnet) --map-public-ip-on-launch"
      )
    }
  }

  private func checkDataVolumes() throws {
    try context.checkIsUnambiguous(inventory)
    for (broker, volume) in inventory.dataVolumes {
      // EBS can't attach across zones. Without a claim or a subnet in the profile, the instance is launched in the volume's zone.
      guard let node: ClusterDescription.Node = cluster.node(broker),
        cluster.dataVolume.isClaimed || node.subnet != nil,
        let zone: String = node.zone, zone != volume.zone
      else { continue }
      let advice: String =
        draft.classification.mayHaveRun
        ? "see docs/recover.md to move the broker with \(context.script) relocate or \(context.script) restore"
        : "if the cluster has never run, start over with \(context.script) delete --and-data"
      throw Failure(
        "broker \(broker) is in \(zone), but its data volume \(volume.id) is in \(volume.zone). Restore the previous zone in the profile, or \(advice)."
      )
    }
    if !cluster.dataVolume.isClaimed { try inventory.running.forEach(checkVolumeOutlives) }
  }

  /// The inventory omits a volume that EC2 deletes with its instance.
  private func checkVolumeOutlives(_ member: Member) throws {
    guard let broker: Int = member.broker else { return }
    if let disk: ID<EBSVolume> = member.disk, !inventory.volumeIDs.contains(disk),
      try context.aws.volumes([disk]).contains(where: \.isDeletedOnTermination)
    {
      throw Failure(
        "terminating \(member.id) would delete \(disk), the data volume of broker \(broker), because DeleteOnTermination is set. To keep the "
          + "volume, run: \(InstanceAdvice(survey: Survey(of: inventory), context: context).keepingVolume(of: member.id))"
      )
    }
    if inventory.dataVolumes(of: broker).isEmpty
      && !inventory.restoreVolumes.contains(where: { $0.volume.instance == member.id })
    {
      draft.plan.add("No data volume was found for broker \(broker). Its data may be deleted with the instance.")
    }
  }
}
