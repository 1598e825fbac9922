import AWS
import Catalog
import Operations
import Platform
import Text

/// Decides whether the brokers whose data volumes are lost may get blank ones.
struct LostVolumes {
  private let context: Context
  /// Those that get a blank volume.
  let brokers: [Int]
  /// Those to snapshot before an empty cluster starts on them.
  private var remaining: [Inventory.DataVolume] = []
  /// The brokers that get their blank volumes last.
  ///
  /// If one started before the others, Kafka could elect it leader, and the other replicas would truncate their logs.
  private(set) var held: [Int] = []

  private var cluster: ClusterDescription { context.cluster }

  /// Nil if no broker that may have run lacks its volume.
  init?(planningIn draft: Draft) throws {
    let lost: [Int] = draft.records.brokersWithLostVolume
    (context, brokers) = (draft.context, lost)
    if lost.isEmpty { return nil }
    let isLaunched: Bool = draft.classification.state == .launched
    if !isLaunched {
      context.console.log(
        "\(cluster.name) may have run before: AWS has or had its volumes, snapshots, DNS records or Auto Scaling group."
      )
    }
    if !draft.records.strayVolumes.isEmpty {
      context.console.log(
        "These volumes have the cluster's tag, but belong to no broker: \(draft.records.strayVolumes.joined(by: " "))"
      )
    }
    let voters: [Int] = cluster.nodeFunctions.voters
    guard lost.count(where: voters.contains) * 2 < voters.count else {
      try planEmptyCluster(without: lost.joined(by: ", "), in: draft)
      return
    }
    planBlankVolumes(for: lost.joined(by: ", "), in: draft)
    if !draft.inventory.members.isEmpty {
      held = lost
    } else if isLaunched {
      throw Failure(
        "no other broker is running that could take over. Start the others first, or run \(context.script) launch. Then pass --blank-volumes."
      )
    }
  }

  private func planBlankVolumes(for brokers: String, in draft: Draft) {
    context.console.log(
      "No data volume found for broker \(brokers). If the volume exists but is untagged, cancel and tag it (docs/recover.md). With a blank "
        + "volume the broker replicates from the others. Records with no other replica are lost, unless \(context.script) restore lists a backup."
    )
    draft.plan.add(
      "Give broker \(brokers) a blank volume. Partitions whose last in-sync replica was on the lost volume get an unclean election."
    )
    // A running broker ignores the deletion of unclean.leader.election.enable (KAFKA-9625).
    if cluster.release.bytewise.hasPrefix("5.3.") {
      draft.plan.add(
        "Kafka 2.3 then keeps unclean elections on, so run \(context.script) roll afterwards, which restarts the other brokers."
      )
    }
    draft.plan.ask("Give broker \(brokers) a blank volume?", answeredBy: .blankVolumes)
  }

  private mutating func planEmptyCluster(without brokers: String, in draft: Draft) throws {
    if cluster.nodeFunctions.hasDynamicQuorum {
      throw Failure(
        "no data volume found for broker \(brokers), so the controller quorum is lost and cannot be re-created. Restore a backup "
          + "(docs/recover.md). To start over, delete the cluster, remove this directory, and render again."
      )
    }
    context.console.log(
      "No data volume found for broker \(brokers), so the quorum is lost. With blank volumes the cluster starts without its topics and "
        + "records. If the volumes exist but are untagged, or you have a backup, see docs/recover.md."
    )
    remaining = draft.inventory.dataVolumes
    if !remaining.isEmpty {
      draft.plan.add("Take a snapshot of each remaining data volume: \(remaining.map(\.volume.id).joined(by: " ")).")
    }
    draft.plan.add("Give broker \(brokers) a blank volume, and start an empty cluster.")
    let listed: [Snapshot]? = try context.unlessDenied(checking: "snapshots", context.snapshots)
    if listed == nil { draft.plan.add("Snapshots may have its data, but AWS denied listing them.") }
    let snapshots: [Snapshot] = listed ?? []
    let newest: String = snapshots.sorted {
      ($0.startTime, $0.taggedBroker ?? 0) > ($1.startTime, $1.taggedBroker ?? 0)
    }
    .uniqued(by: \.taggedBroker).map(\.snapshotID).joined(by: " ")
    if !newest.isEmpty {
      draft.plan.add("The snapshots \(newest) may have its data. To use them instead, run \(context.script) restore.")
    }
    draft.plan.ask(
      "\(newest.isEmpty ? "" : "The snapshots \(newest) stay unused. ")Start an empty cluster?",
      answeredBy: .blankVolumes
    )
  }

  /// Takes snapshots that `restore` can use, and waits for them, because a pending snapshot can still fail.
  func saveRemainingVolumes() throws {
    if remaining.isEmpty { return }
    var started: [ID<Snapshot>] = []
    let time: String = Timestamp(now: context.effects.clock.now).text
    for (broker, volume) in remaining {
      let snapshot: ID<Snapshot> = try context.aws.createSnapshot(
        of: volume.id,
        description: "Final snapshot of broker \(broker) of \(cluster.name)",
        tags: cluster.tags(after: [
          (Tag.brokerKey, "\(broker)"), (Snapshot.finalKey, time), (Tag.requirementsKey, volume.requirements),
        ])
      )
      context.console.log("Broker \(broker): saving its data volume as snapshot \(snapshot)")
      started.append(snapshot)
    }
    context.console.log("Waiting for the snapshots \(started.joined(by: " ")). Large volumes can take hours.")
    try context.wait {
      let listed: [Snapshot] = try context.snapshots().filter { started.contains($0.snapshotID) }
      if let failed: Snapshot = listed.first(where: { $0.state == .error }) {
        throw Failure(
          "the snapshot \(failed.snapshotID) failed, so no broker got a blank volume. Run this command again."
        )
      }
      if listed.count < started.count { return .waiting("EC2 does not list all of the snapshots") }
      return listed.allSatisfy { $0.state == .completed } ? .done : .waiting(nil)
    }
  }

  /// Returns once the other brokers lead the partitions of the held ones.
  func waitForTakeover(in execution: Execution, beforeEachAttempt prepare: () throws -> Void) throws {
    if held.isEmpty { return }
    context.console.log(
      "Broker \(held.joined(by: ", ")) will not start until the other brokers have taken over its partitions."
    )
    try context.wait {
      try execution.reload()
      if held.allSatisfy({ !execution.inventory.dataVolumes(of: $0).isEmpty }) { return .done }
      try prepare()
      guard let other: Member = execution.inventory.running.first(where: { $0.broker.map(held.contains) == false })
      else {
        return .waiting("no other broker is running")
      }
      let result: ProcessResult = try context.nodes.call(.electLeaders(without: held), on: other.instance)
      return result.isSuccess ? .done : .waiting((result.outputText + result.errorText).withoutFinalLineBreaks)
    }
  }
}
