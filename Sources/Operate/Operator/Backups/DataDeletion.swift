import AWS
import Operations

/// Deletes the data volumes, each only after a completed snapshot, unless the user has declined those.
struct DataDeletion {
  private let time: String
  /// The volumes that the brokers have.
  private let inUse: [ID<EBSVolume>]
  /// Those that an interrupted restore holds back from their brokers, while it has started others.
  ///
  /// They belong to the same final backup.
  private let withheld: [ID<EBSVolume>]
  /// All volumes, each with the time that names its final backup.
  private let volumes: [(data: Inventory.DataVolume, time: String)]

  init(planningIn draft: Draft) throws {
    let (inventory, time): (Inventory, String) = (draft.inventory, draft.context.currentTime)
    try draft.context.checkIsUnambiguous(inventory)
    // Another instance could write to a volume after its final snapshot.
    try inventory.checkNoStrangerHolds(inventory.allVolumes.map(\.volume))
    // An interrupted `delete` may have given the withheld volumes its time already.
    let times: [String] = inventory.dataVolumes.compactMap { RestoreTag(of: $0.volume)?.time }
    let withheld: [ID<EBSVolume>] = inventory.setAside.filter { tag, _ in
      !times.isEmpty && inventory.dataVolumes(of: tag.broker).isEmpty && (tag.role == .new || times.contains(tag.time))
    }.map(\.volume.id)
    // `restore` starts the brokers with the newest snapshots first, so older data gets its snapshot earlier.
    let older: [(tag: RestoreTag, volume: EBSVolume)] = inventory.setAside.sorted {
      ($0.tag.started ?? "None", $0.tag.broker, $0.volume.id) < ($1.tag.started ?? "None", $1.tag.broker, $1.volume.id)
    }
    volumes =
      older.map { tag, volume in ((tag.broker, volume), withheld.contains(volume.id) ? time : tag.time) }
      + inventory.dataVolumes.map { ($0, time) }
    (self.time, self.withheld, inUse) = (time, withheld, inventory.dataVolumeIDs)

    let takesSnapshots: Bool = !draft.context.options.contains(.noSnapshot)
    for (broker, volume) in inventory.allVolumes {
      let manner: String = takesSnapshots && volume.state != .error ? "after a final snapshot" : "WITHOUT A SNAPSHOT"
      let sentence: String =
        "DELETE the data volume \(volume.id) of broker \(broker) (\(volume.size) GiB, created \(volume.createTime.day)) \(manner)."
        + (inUse.contains(volume.id) ? "" : " It is set aside.")
      for action: Plan.Action in [.untag, .delete] { draft.plan.allow(action, on: [volume.id], sentence) }
    }
    let size: Int = inventory.allVolumes.reduce(0) { $0 + $1.volume.size }
    // Amazon EBS pricing, standard snapshots in us-east-1.
    if takesSnapshots && size > 0 {
      draft.plan.note(
        "At about 0.05 USD per GB of written data, the snapshots cost up to \((size + 19) / 20) USD a month."
      )
    }
  }

  /// Hides the volumes from the nodes first, so that none claims one after its snapshot.
  func apply(in execution: Execution) throws {
    try execution.waitUntilListed(inUse, among: \.dataVolumeIDs)
    try execution.setAside(inUse + withheld, at: time)
    try execution.waitUntilListed(inUse + withheld) {
      $0.restoreVolumes.filter { $0.tag.role == .old }.map(\.volume.id)
    }
    try waitUntilDetached(in: execution)
    if !execution.context.options.contains(.noSnapshot) { try takeFinalSnapshots(in: execution) }
    var failed: [ID<EBSVolume>] = []
    for id in volumes.map(\.data.volume.id) {
      do {
        try execution.aws.delete(id, under: execution.plan)
      } catch let error as AWSError {
        execution.console.log(error.message)
        failed.append(id)
      }
    }
    guard failed.isEmpty else {
      throw Failure(
        "could not delete \(failed.joined(by: " ")). Fix the error shown above, then run this command again."
      )
    }
    try execution.verify(advice: "Run this command again for a new plan.") {
      let left: [ID<EBSVolume>] = execution.inventory.volumeIDs
      return left.isEmpty ? nil : "these volumes of \(execution.cluster.name) still exist: \(left.joined(by: " "))"
    }
  }

  /// An instance could write to a volume after its final snapshot, even while it shuts down.
  private func waitUntilDetached(in execution: Execution) throws {
    try execution.wait(advice: "No volume was deleted. Detach them, then run this command again.") {
      let attached: [ID<EBSVolume>] = execution.inventory.allVolumes.map(\.volume)
        .filter { $0.instance != nil && $0.state != .error }.map(\.id)
      return attached.isEmpty ? nil : "these volumes are still attached: \(attached.joined(by: " "))"
    }
  }

  /// Returns only when every volume has a completed snapshot from this run, except those that EBS reports as lost.
  ///
  /// Somebody may have written to a volume since an interrupted run. A further snapshot is incremental, so it is fast and costs little.
  private func takeFinalSnapshots(in execution: Execution) throws {
    let usable: [(data: Inventory.DataVolume, time: String)] = volumes.filter { $0.data.volume.state != .error }
    // An st1 or sc1 volume can have only one pending snapshot (Amazon EBS user guide, "Create Amazon EBS snapshots").
    let pending: [Snapshot] = try execution.context.snapshots().filter { snapshot in
      snapshot.state == .pending && usable.contains { $0.data.volume.id == snapshot.volumeID }
    }
    try execution.waitForSnapshots(pending.map(\.snapshotID), orElse: "no volume was deleted")
    let snapshots: [ID<Snapshot>] = try usable.map { try execution.startSnapshot(of: $0.data, at: $0.time) }
    try execution.waitForSnapshots(snapshots, orElse: "no volume was deleted")
  }
}

extension Inventory {
  /// Throws if one of the volumes is attached to an instance that isn't the cluster's.
  func checkNoStrangerHolds(_ volumes: [EBSVolume]) throws(Failure) {
    for volume in volumes {
      guard let instance: ID<Instance> = volume.instance, !has(instance) else { continue }
      throw Failure("\(volume.id) is attached to \(instance), which is not part of this cluster. Detach it first.")
    }
  }
}
