import AWS
import Catalog
import Operations

/// Shows in the plan what the restart or the replacement of a broker does.
final class BrokerPlanner: Planning {
  private static let shownPartitions: Int = 20

  let draft: Draft
  private let deployer: Deployer
  /// The compose files of the nodes that have answered in time.
  private var installed: [Int: ComposeFile] = [:]
  /// The rows of `NodeFunction.listFewReplicas`.
  private var fewReplicas: [[String]]?

  init(draft: Draft, deployer: Deployer) { (self.draft, self.deployer) = (draft, deployer) }

  var successors: Successors { Successors(draft: draft, provisioner: deployer.provisioner) }

  /// `difference` is a predicate about the instance.
  func planReplacement(of broker: Int, because difference: String?) throws {
    guard let member: Member = try memberIfAny(of: broker) else {
      return try deployer.planInstances(for: [broker], in: draft)
    }
    let volume: ID<EBSVolume>? = try volume(of: broker)?.id
    try draft.planTermination(
      of: [member],
      "Replace broker \(broker): stop Kafka, terminate \(member.id), and wait for a new instance\(volume.map { " with the data volume \($0)" } ?? "")."
        + (difference.map { " The instance \($0)." } ?? "")
    )
    if try changesAddress(of: broker) {
      draft.plan.note("The bootstrap address changes, because broker \(broker) advertises the address of its instance.")
    }
    try planLeftVolume(of: member, of: broker, next: volume)
    try successors.planDifferences(of: member)
  }

  /// The tag may have been removed from the wrong one of two copies.
  ///
  /// Without a `next` volume, the question about a blank one suffices.
  private func planLeftVolume(of member: Member, of broker: Int, next: ID<EBSVolume>?) throws {
    guard let disk: ID<EBSVolume> = member.disk, disk != next,
      try aws.volumes([disk]).contains(where: { $0.state != .error })
    else { return }
    draft.plan.add(
      "Leave \(disk) behind, which \(member.id) holds now. Records that only this volume has will be LOST to Kafka. To keep using it, cancel, "
        + (next.map { "remove the tag \(Tag.brokerKey) from \($0), " } ?? "")
        + "and run: aws ec2 create-tags --region \(context.region) --resources \(disk) --tags Key=\(Tag.brokerKey),Value=\(broker)"
    )
    if let next { draft.plan.ask("Give broker \(broker) the volume \(next) instead of \(disk)?") }
  }

  /// Returns the compose file that the broker runs, if that is known.
  ///
  /// A node that is down can't show its file, and must still be replaceable.
  @discardableResult
  func planComposeChanges(of broker: Int, to new: ComposeFile) throws -> ComposeFile? {
    guard let member: Member = try memberIfAny(of: broker) else { return nil }
    if member.isRunning, let text: String = try context.answer(to: .printComposeFile, from: member) {
      let old: ComposeFile = ComposeFile(text)
      installed[broker] = text.isEmpty ? nil : old
      let changes: Differences = Differences(from: old.document, to: new.document)
      if !changes.isEmpty { draft.plan.add("The compose file of broker \(broker) changes\(changes).") }
    }
    let running: ComposeFile? = try installed[broker] ?? context.userData(of: member.id).composeFile(of: broker)
    if let running { try Risks(draft: draft).planSettings(of: broker, from: running) }
    return running
  }

  /// Shows the partitions that are offline or reject writes while the broker is down.
  func planOutage(of broker: Int) throws {
    if cluster.brokers == [broker] {
      return draft.plan.note(
        "All partitions are offline while broker \(broker) is down, because it is the only broker."
      )
    }
    fewReplicas =
      try fewReplicas
      ?? inventory.runningBrokers.firstResult { try context.answer(to: .listFewReplicas, from: $0) }?.lines.map(\.words)
    guard let fewReplicas else {
      return draft.plan.note(
        "No broker could list the partitions. Any partition with a single replica is offline while its broker is down."
      )
    }
    let outcomes: [(state: String, text: String)] = [
      ("offline", "are offline while broker \(broker) is down, because it has their only replica"),
      (
        "read-only",
        "reject writes with acks=all while broker \(broker) is down, because min.insync.replicas needs all their replicas"
      ),
    ]
    for (state, text) in outcomes {
      let partitions: [String] = fewReplicas.filter { $0.starts(with: ["\(broker)", state]) }.compactMap(\.last)
      if partitions.isEmpty { continue }
      let more: String =
        partitions.count > Self.shownPartitions ? " and \(partitions.count - Self.shownPartitions) more" : ""
      draft.plan.note("These partitions \(text): \(partitions.prefix(Self.shownPartitions).joined(by: " "))\(more).")
    }
  }

  /// Must follow the rest of the plan.
  func checkFilesAreCurrent() throws {
    try deployer.checkFilesAreCurrent(in: draft, installedFile: installed[cluster.brokers[0]])
  }
}
