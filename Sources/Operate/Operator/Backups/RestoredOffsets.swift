import AWS
import Operations
import Platform
import Text

/// Lowers each committed offset that lies beyond the restored end of its partition.
///
/// The offsets can be from a later snapshot than the records. A group would then skip the next records that are written.
struct RestoredOffsets: Applying {
  /// The offsets that an unfinished restore must still set, below a line that names its volumes.
  private static let path: String = "\(OutputDirectory.untracked)/restored-offsets"
  /// The members of a restored group count as active until their sessions expire, by default after 45 seconds.
  private static let secondsToExpire: Int = 120

  let execution: Execution
  /// A time after the backup, and before the restored brokers started.
  let cutoff: Timestamp
  /// What tells this restore from any other.
  let key: String
  let advice: String

  static func plan(in draft: Draft) {
    draft.plan.add(
      "Lower each committed offset that lies beyond the restored end of its partition. No offset moves forward."
    )
    draft.plan.note(
      "Keep your applications stopped until the restore has finished. If a group whose offsets must be lowered is active, the restore "
        + "fails. Stop that group, and run this command again."
    )
  }

  func lower(on member: Member) throws {
    let tools: GroupTools = GroupTools(context: context, member: member, advice: advice)
    var listing: GroupTools.Listing = try tools.offsets()
    let ends: [Partition: GroupTools.End] = try tools.ends(of: listing.offsets.map(\.partition), before: cutoff)
    let targets: [GroupOffset] = try targets(for: listing.offsets, at: ends)
    if !targets.isEmpty {
      // Producers may have hidden the ends by the time that the command runs again.
      if listing.failures.isEmpty { try save(targets) }
      var isListingCurrent: Bool = true
      try context.wait(atMost: Self.secondsToExpire, advice: "Stop the consumers of any active group. \(advice)") {
        if !isListingCurrent { listing = try tools.offsets() }
        isListingCurrent = false
        let errors: [GroupOffset.Group: String] = try reset(
          Self.pending(targets, among: listing.offsets),
          at: ends,
          with: tools
        )
        listing = try tools.offsets()
        let left: [String] = Self.pending(targets, among: listing.offsets).map(\.group).uniqued(by: \.self).map {
          "the group \($0.name) would skip records (\(errors[$0] ?? "it has committed again"))"
        }
        return Progress(problem: left.isEmpty ? nil : left.joined(by: "; "))
      }
    }
    guard listing.failures.isEmpty else {
      throw Failure(
        listing.failures.map { "could not read the offsets of the group \($0.name) (\($1)). " }.joined()
          + "If it has offsets of a topic that was not restored, create that topic. \(advice)"
      )
    }
    try remove(context.directory.path(of: Self.path))
  }

  /// The end for each offset that lies beyond it, or that did when an earlier run looked.
  private func targets(for offsets: [GroupOffset], at ends: [Partition: GroupTools.End]) throws -> [GroupOffset] {
    let current: [GroupOffset] = offsets.compactMap { committed in
      ends[committed.partition].flatMap {
        $0.offset < committed.offset
          ? GroupOffset(group: committed.group, partition: committed.partition, offset: $0.offset) : nil
      }
    }
    let lines: [String] =
      try context.directory.contents(of: Self.path).map { String(decoding: $0, as: UTF8.self).lines } ?? []
    guard lines.first == key else { return current }
    let saved: [GroupOffset] = lines.dropFirst().compactMap(GroupOffset.init(line:))
    // A share group can only go to the end as it is seen now.
    return saved.filter { $0.group.kind != .share }
      + current.filter { $0.group.kind == .share && saved.map(\.group).contains($0.group) }
  }

  private func save(_ targets: [GroupOffset]) throws {
    try context.directory.saveUntracked(
      Array(([key] + targets.map(\.line)).map { "\($0)\n" }.joined().utf8),
      as: Self.path
    )
  }

  /// Only those that are below the group's offset, so that none moves forward.
  private static func pending(_ targets: [GroupOffset], among current: [GroupOffset]) -> [GroupOffset] {
    let offsets: [GroupOffset.Group: [GroupOffset]] = Dictionary(grouping: current, by: \.group)
    return targets.filter { target in
      offsets[target.group]?.contains { $0.partition == target.partition && $0.offset > target.offset } == true
    }
  }

  /// Returns the error of each group that has one.
  private func reset(_ targets: [GroupOffset], at ends: [Partition: GroupTools.End], with tools: GroupTools) throws
    -> [GroupOffset.Group: String]
  {
    var errors: [GroupOffset.Group: String] = [:]
    for group in targets.map(\.group).uniqued(by: \.self) {
      let own: [GroupOffset] = targets.filter { $0.group == group }
      let changes: [String] = own.map { "\($0.partition.topic)-\($0.partition.number) to \($0.offset)" }.sorted()
      console.logOnce("Lowering the offsets of the group \(group.name): \(changes.joined(by: ", "))")
      errors[group] = try tools.reset(group, to: own, ends: ends)
    }
    return errors
  }
}
