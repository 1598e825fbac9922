import AWS
import Operations
import Platform
import Text

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// Lowers each committed offset that lies beyond the restored end of its partition.
///
/// The offsets can be from a later snapshot than the records. A group would then skip the next records that are written.
struct RestoredOffsets: Applying {
  /// What an unfinished restore must still do.
  ///
  /// By the next run, producers may have hidden the ends, and repaired groups may have read past them.
  private struct Remainder: Codable {
    let key: String
    var targets: [GroupOffset]
    let unreadGroups: [GroupOffset.Group]
  }

  private static let path: String = "\(OutputDirectory.untracked)/restored-offsets.json"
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
        + (draft.cluster.hasRelease(from: [8, 0]) && !draft.cluster.hasRelease(from: [8, 2])
          ? " Before release 8.2, that leaves out share and streams groups." : "")
    )
    draft.plan.note(
      "Keep your applications stopped until the restore has finished, or a group may read new records twice. If a group whose offsets "
        + "must be lowered is active, the restore fails. Stop that group, and run this command again."
    )
  }

  func lower(on member: Member) throws {
    let tools: GroupTools = GroupTools(context: context, member: member, advice: advice)
    let listing: GroupTools.Listing = try tools.offsets()
    let ends: [Partition: GroupTools.End] = try tools.ends(of: listing.offsets.map(\.partition), before: cutoff)
    var remainder: Remainder = Remainder(
      key: key,
      targets: try targets(for: listing.offsets, at: ends),
      unreadGroups: listing.failures.map(\.group)
    )
    func keepPending(in listing: GroupTools.Listing) throws {
      remainder.targets = Self.pending(remainder.targets, in: listing)
      try context.directory.saveUntracked(Array(JSONEncoder().encode(remainder)), as: Self.path)
    }
    var current: GroupTools.Listing? = listing
    try context.wait(atMost: Self.secondsToExpire, advice: "Stop the consumers of any active group. \(advice)") {
      let before: GroupTools.Listing = try current ?? tools.offsets()
      current = nil
      try keepPending(in: before)
      if remainder.targets.isEmpty { return .done }
      var errors: [GroupOffset.Group: String] = Dictionary(before.failures.map { ($0.group, $0.error) }) { first, _ in
        first
      }
      for group in remainder.targets.map(\.group).uniqued(by: \.self) where errors[group] == nil {
        errors[group] = try reset(group, to: remainder.targets.filter { $0.group == group }, with: tools)
      }
      try keepPending(in: tools.offsets())
      let left: [String] = remainder.targets.map(\.group).uniqued(by: \.self).map {
        "the group \($0.name) would skip records (\(errors[$0] ?? "it has committed again"))"
      }
      return Progress(problem: left.isEmpty ? nil : left.joined(by: "; "))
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
    let earlier: Remainder? = try context.directory.contents(of: Self.path)
      .flatMap { try? JSONDecoder().decode(Remainder.self, from: Data($0)) }.flatMap { $0.key == key ? $0 : nil }
    let current: [GroupOffset] = offsets.compactMap { committed in
      guard let end: GroupTools.End = ends[committed.partition] else { return nil }
      let isFirstLook: Bool = earlier?.unreadGroups.contains(committed.group) ?? true
      return committed.offset > (isFirstLook ? end.offset : end.latest)
        ? GroupOffset(group: committed.group, partition: committed.partition, offset: end.offset) : nil
    }
    return ((earlier?.targets ?? []) + current).uniqued { [$0.group, $0.partition] as [AnyHashable] }
  }

  /// Only those that are below the group's offset, so that none moves forward, and those whose group can't be read.
  private static func pending(_ targets: [GroupOffset], in listing: GroupTools.Listing) -> [GroupOffset] {
    let offsets: [GroupOffset.Group: [GroupOffset]] = Dictionary(grouping: listing.offsets, by: \.group)
    return targets.filter { target in
      offsets[target.group]?.contains { $0.partition == target.partition && $0.offset > target.offset }
        ?? listing.failures.contains { $0.group == target.group }
    }
  }

  /// Returns the tool's error, if any.
  private func reset(_ group: GroupOffset.Group, to targets: [GroupOffset], with tools: GroupTools) throws -> String? {
    let changes: [String] = targets.map { "\($0.partition) to \($0.offset)" }.sorted()
    console.logOnce("Lowering the offsets of the group \(group.name): \(changes.joined(by: ", "))")
    return try tools.reset(group, to: targets, endingBefore: cutoff)
  }
}
