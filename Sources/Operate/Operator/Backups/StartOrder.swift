import AWS
import Catalog
import Operations
import Platform

/// Starts restored brokers in an order in which the newest metadata wins.
///
/// The snapshots of a backup are from different moments. If the older voters formed a quorum first, they would reuse epochs and offsets
/// that the newest one has already used, which neither KRaft nor ZooKeeper expects. So a node gets its volume only when it may start:
/// until then, the volume lacks its broker's tag. The order therefore also holds while no command runs.
struct StartOrder {
  /// The voter with the newest snapshot.
  let newestVoter: Int
  /// The brokers that start first.
  private let early: [Int]
  /// The instances from before the restore.
  private let stale: [ID<Instance>]

  /// Nil if the backup needs no order, as with volumes that were set aside, because no voter has forgotten what it did.
  init?(for backup: Backup, of cluster: ClusterDescription, replacing stale: [ID<Instance>]) {
    guard cluster.nodes.count > 1, cluster.brokers.allSatisfy({ backup.start(of: $0) != nil }) else { return nil }
    let all: [Int] = cluster.nodeFunctions.voters
    let voters: [Int] = all.sorted { (backup.start(of: $0) ?? "", $0) > (backup.start(of: $1) ?? "", $1) }
    // In a backup from the middle of a growth, the first broker is the only voter.
    let ranked: [Int] = ((cluster.nodeFunctions.hasDynamicQuorum ? [all[0]] : []) + voters).uniqued(by: \.self)
    // In a larger group than a bare majority, the older voters could outvote the newest.
    (newestVoter, early, self.stale) = (voters[0], ranked.prefix(all.count / 2 + 1).sorted(), stale)
  }

  /// `zones` has the zone of each broker's restored volume.
  func plan(in draft: Draft, zones: [Int: String]) {
    let (late, copies): ([Int], [Int]) = (
      draft.cluster.brokers.filter { !early.contains($0) }, draft.cluster.lifecycle.metadataCopies
    )
    draft.plan.add(
      "Start broker \(early.joined(by: ", ")) first, because broker \(newestVoter) has the newest snapshot of the quorum."
        + (late.isEmpty ? "" : " Broker \(late.joined(by: ", ")) waits for its volume until the quorum has a leader.")
    )
    if !copies.isEmpty {
      draft.plan.add(
        "Delete the cached metadata of broker \(copies.joined(by: ", ")) before it starts. The controllers' logs are kept."
      )
    }
    draft.plan.note(
      "If \(Set(early.compactMap { zones[$0] }).sorted().joined(by: " or ")) is down, Kafka cannot start. In that case, cancel, and give its broker "
        + "another zone in the profile. Then render with --allow-zone-change and the broker's id, and run this command again."
    )
  }

  /// Gives each broker its volume if it may start now.
  ///
  /// Returns what the others wait for.
  func advance(in execution: Execution) throws -> String? {
    try execution.updateDNS()
    return try giveVolumes(to: early, in: execution) ?? problemWithEarlyQuorum(in: execution)
      ?? giveVolumes(to: execution.cluster.brokers, in: execution)
  }

  /// The new instance to which the broker's restored volume is attached.
  private func holder(of broker: Int, in inventory: Inventory) -> Member? {
    inventory.members(among: inventory.dataVolumes(of: broker).compactMap(\.instance)).first { !stale.contains($0.id) }
  }

  private func giveVolumes(to brokers: [Int], in execution: Execution) throws -> String? {
    func waiting() -> [Int] { brokers.filter { holder(of: $0, in: execution.inventory) == nil } }
    if waiting().isEmpty { return nil }
    // A broker's copy of the metadata can be ahead of the restored quorum, which then reuses its offsets.
    let copies: [Int] = execution.cluster.lifecycle.metadataCopies
    let members: [Member] = waiting().filter(copies.contains).flatMap { candidates(for: $0, in: execution.inventory) }
      .uniqued(by: \.id)
    let unready: [ID<Instance>: ProcessResult] = Dictionary(
      uniqueKeysWithValues: zip(
        members.map(\.id),
        try execution.context.call(.discardMetadata(of: copies), on: members)
      )
    ).filter { !$0.value.isSuccess }
    let problems: [String] = try waiting().compactMap {
      try giveVolume(to: $0, unless: copies.contains($0) ? unready : [:], in: execution)
    }
    try execution.reload()
    return waiting().isEmpty
      ? nil : problems.last ?? "broker \(waiting().joined(by: ", ")) has not attached its restored volume yet"
  }

  private func volume(of broker: Int, in inventory: Inventory) -> EBSVolume? {
    inventory.dataVolumes(of: broker).first { inventory.view.orderedVolumes.contains($0.id) }
  }

  /// If only volumes identify the brokers, any instance in the zone can claim the broker's.
  private func candidates(for broker: Int, in inventory: Inventory) -> [Member] {
    let zone: String? = volume(of: broker, in: inventory)?.zone
    return inventory.running.filter {
      $0.disk == nil && $0.broker ?? broker == broker && $0.instance.zone == zone && !stale.contains($0.id)
    }
  }

  private func giveVolume(to broker: Int, unless unready: [ID<Instance>: ProcessResult], in execution: Execution) throws
    -> String?
  {
    let (inventory, cluster): (Inventory, ClusterDescription) = (execution.inventory, execution.cluster)
    guard let volume: EBSVolume = volume(of: broker, in: inventory) else {
      return "EC2 does not list the restored volume of broker \(broker)"
    }
    let candidates: [Member] = candidates(for: broker, in: inventory)
    if candidates.isEmpty { return "broker \(broker) has no running instance in \(volume.zone) yet" }
    for member in candidates {
      if let failure: ProcessResult = unready[member.id] {
        return "\(member.id) is not ready for the volume of broker \(broker): \(failure.errorText.lastLine)"
      }
    }
    if volume.taggedBroker == nil {
      execution.console.progress.show("starting with \(volume.id)", of: broker)
      try execution.tag(volume.id, asDataVolumeOf: broker)
    }
    guard !cluster.dataVolume.isClaimed else { return nil }
    // EC2 may not list an attachment of the previous round yet.
    try ignoring("VolumeInUse", "IncorrectState") {
      try execution.aws.attach(volume.id, to: candidates[0].id, as: cluster.dataVolume.device)
    }
    return nil
  }

  /// A broker can register only if the quorum commits a record.
  ///
  /// In a bare majority, every member has then replicated the leader's log.
  private func problemWithEarlyQuorum(in execution: Execution) throws -> String? {
    let inventory: Inventory = execution.inventory
    if execution.cluster.brokers.allSatisfy({ holder(of: $0, in: inventory) != nil }) { return nil }
    let hasQuorum: Bool = try early.contains { broker in
      try holder(of: broker, in: inventory).flatMap {
        try execution.context.answer(to: .isRegistered(broker: broker), from: $0)
      } != nil
    }
    return hasQuorum ? nil : "broker \(early.joined(by: ", ")) must start before the others"
  }
}

extension Execution {
  /// From now on, the broker's node can claim the volume.
  func tag(_ volume: ID<EBSVolume>, asDataVolumeOf broker: Int) throws {
    try aws.tag(
      [volume],
      withAll: [(Tag.brokerKey, "\(broker)")] + (cluster.dataVolume.backupTag.map { [(Tag.backupKey, $0)] } ?? [])
    )
  }
}
