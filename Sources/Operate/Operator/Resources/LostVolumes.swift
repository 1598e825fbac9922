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
    Self.planBlankVolumes(for: lost.joined(by: ", "), in: draft)
    // Only `prepare` starts no instance.
    if !draft.inventory.members.isEmpty || context.command != .prepare {
      held = lost
    } else if isLaunched {
      throw Failure(
        "no other broker is running that could take over. Start the others first, or run \(context.script) launch. Then pass --blank-volumes."
      )
    }
  }

  /// Whether the nodes can't know that the other replicas of a partition are lost too.
  var needsHelpToStart: Bool { brokers.count > 1 || !remaining.isEmpty }

  /// Throws if another broker has lost its volume too, which a deployment would take for a new one, and give a blank volume.
  static func checkNoneIsLost(besides brokers: [Int], in draft: Draft) throws(Failure) {
    let others: [Int] = draft.records.brokersWithLostVolume.filter { !brokers.contains($0) }
    if others.isEmpty { return }
    throw Failure(
      "no data volume found for broker \(others.joined(by: ", ")) either. If a volume has only lost its tag, \(draft.script) status prints "
        + "the fix. Otherwise see \"Two volumes are lost\" in docs/recover.md."
    )
  }

  static func planBlankVolumes(for brokers: String, in draft: Draft) {
    let context: Context = draft.context
    context.console.log(
      "No data volume found for broker \(brokers). If the volume exists but is untagged, cancel and tag it (docs/recover.md). With a blank "
        + "volume the broker replicates from the others. Records with no other replica are lost, unless \(context.script) restore lists a backup."
    )
    draft.plan.add(
      "Give broker \(brokers) a blank volume. Partitions whose last in-sync replica was on the lost volume get an unclean election."
    )
    if draft.cluster.keepsUncleanElections {
      draft.plan.note(
        context.command == .prepare
          ? "Kafka 2.3 then keeps unclean elections on, so run \(context.script) roll afterwards, which restarts the other brokers."
          : "Kafka 2.3 then keeps unclean elections on, so restart the other brokers, one at a time. --no-wait leaves that to roll."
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
    if listed == nil { draft.plan.note("Snapshots may have its data, but AWS denied listing them.") }
    let snapshots: [Snapshot] = listed ?? []
    let newest: String = snapshots.sorted {
      ($0.startTime, $0.taggedBroker ?? 0) > ($1.startTime, $1.taggedBroker ?? 0)
    }
    .uniqued(by: \.taggedBroker).map(\.snapshotID).joined(by: " ")
    if !newest.isEmpty {
      draft.plan.note("The snapshots \(newest) may have its data. To use them instead, run \(context.script) restore.")
    }
    draft.plan.ask(
      "\(newest.isEmpty ? "" : "The snapshots \(newest) stay unused. ")Start an empty cluster?",
      answeredBy: .blankVolumes
    )
  }

  /// Takes snapshots that `restore` can use, and waits for them.
  func saveRemainingVolumes(in execution: Execution) throws {
    let time: String = context.currentTime
    let started: [ID<Snapshot>] = try remaining.map { data in
      let snapshot: ID<Snapshot> = try execution.startSnapshot(of: data, at: time)
      context.console.log("Broker \(data.broker): saving its data volume as snapshot \(snapshot)")
      return snapshot
    }
    try execution.waitForSnapshots(started, orElse: "no broker got a blank volume")
  }

  /// Returns once the other brokers lead the partitions of the held ones.
  func waitForTakeover(in execution: Execution) throws {
    if held.isEmpty { return }
    context.console.log(
      "Broker \(held.joined(by: ", ")) will not start until the other brokers have taken over its partitions."
    )
    try execution.wait { try problemWithTakeover(in: execution) }
  }

  /// Tries once to give the held brokers' partitions to the others.
  func problemWithTakeover(in execution: Execution) throws -> String? {
    if held.allSatisfy({ !execution.inventory.dataVolumes(of: $0).isEmpty }) { return nil }
    try execution.updateDNS()
    guard let other: Member = execution.inventory.running.first(where: { $0.broker.map(held.contains) == false }) else {
      return "no other broker is running"
    }
    let result: ProcessResult = try context.nodes.call(.electLeaders(without: held), on: other.instance)
    return result.isSuccess ? nil : (result.outputText + result.errorText).withoutFinalLineBreaks
  }

  /// A node holds back a blank broker while a partition with other replicas has no leader.
  func startBlankBrokers(in execution: Execution) throws {
    for member in execution.inventory.members(ofAny: brokers) where member.isRunning {
      let result: ProcessResult = try context.nodes.call(.start(without: brokers), on: member.instance)
      for reason in Self.reasonsToWait(in: result.outputText + result.errorText) {
        context.console.logOnce("The blank brokers wait, because \(reason). Start it.")
      }
    }
  }

  /// The parts of a node's output that read like "broker 3 may have more records".
  static func reasonsToWait(in output: String) -> [String] {
    let ending: String = " may have more records"
    return output.lines.filter { $0.bytewise.contains(ending) }.map { line in
      line.prefix(before: ending).dropFirst(line.prefix(before: "broker ").count) + ending
    }
  }
}
