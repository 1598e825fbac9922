import AWS
import Operations
import Platform
import Text

/// Reads and sets the groups' offsets with Kafka's tools on one node.
struct GroupTools {
  typealias Group = GroupOffset.Group

  struct Listing {
    var offsets: [GroupOffset] = []
    /// The groups whose offsets can't be read, each with the error.
    var failures: [(group: Group, error: String)] = []
  }

  /// Where a partition ended before the records from a time on.
  struct End {
    let offset: Int
    /// Where it ends now.
    let latest: Int
    /// The options with which a tool goes there.
    let options: [String]
  }

  /// A record that is dated more than this many seconds ahead says nothing about when it was written.
  private static let clockSkew: Double = 300

  let context: Context
  let member: Member
  /// For a failure.
  let advice: String

  /// The tools of the other kinds can set offsets from Kafka 4.2 on, before which those are previews.
  private var kinds: [Group.Kind] {
    context.cluster.hasRelease(from: [8, 2]) ? [.consumer, .share, .streams] : [.consumer]
  }

  func offsets() throws -> Listing {
    var listing: Listing = Listing()
    let first: [NodeFunction] = kinds.map {
      .askGroups($0, $0 == .consumer ? ["--describe", "--all-groups"] : ["--list"])
    }
    for (kind, result) in zip(kinds, try context.nodes.call([(member.instance, first)])[0]) {
      if kind == .consumer && result.toolError == nil {
        listing.offsets += GroupOffset.all(inTables: result.outputText, of: kind)
        continue
      }
      // Kafka 2.3 has no --all-groups, and in later releases it fails if one group has an offset of a topic that doesn't exist.
      let list: ProcessResult = try kind == .consumer ? call(.askGroups(kind, ["--list"])) : result
      for group in try output(of: list, about: "the \(kind) groups").lines.map({ Group(kind: kind, name: $0) }) {
        do {
          listing.offsets += try offsets(of: group)
        } catch let failure as Failure {
          listing.failures.append((group, failure.message))
        }
      }
    }
    return listing
  }

  private func offsets(of group: Group) throws -> [GroupOffset] {
    if group.kind == .streams, let offsets: [GroupOffset] = try offsets(ofStopped: group) { return offsets }
    let result: ProcessResult = try call(
      .askGroups(group.kind, ["--describe", "--group=\(group.name)"] + (group.kind == .streams ? ["--verbose"] : []))
    )
    if let error: String = result.toolError { throw Failure(error) }
    let offsets: [GroupOffset] = GroupOffset.all(inTables: result.outputText, of: group.kind)
    if group.kind == .streams && !result.outputText.bytewise.contains("CURRENT-OFFSET") {
      throw Failure("it has members, but no tasks")
    }
    return offsets
  }

  /// Nil for an active group.
  ///
  /// Up to Kafka 4.4.0, `--describe` shows only the partitions of a streams group's members.
  private func offsets(ofStopped group: Group) throws -> [GroupOffset]? {
    let internalTopics: [String] = try output(of: call(.printTopicNames), about: "the topics").lines.filter {
      $0.bytewise.hasPrefix("\(group.name)-") && ["-repartition", "-topic"].contains(where: $0.bytewise.hasSuffix)
    }
    var offsets: [Partition: Int] = [:]
    for scope in [["--all-input-topics"], internalTopics.map { "--input-topic=\($0)" }] where !scope.isEmpty {
      let result: ProcessResult = try call(
        .askGroups(
          .streams,
          ["--reset-offsets", "--dry-run", "--export", "--to-current", "--group=\(group.name)"] + scope
        )
      )
      if (result.outputText + result.errorText).bytewise.contains("is inactive") { return nil }
      let found: [Partition: Int] = Partition.offsets(inExport: result.outputText)
      // For a group without offsets, it can fail without an error.
      if let error: String = result.toolError, result.status != 1 || error.bytewise.hasPrefix("Error") {
        throw Failure(error)
      }
      offsets.merge(found) { $1 }
    }
    return offsets.map { GroupOffset(group: group, partition: $0, offset: $1) }
  }

  /// Producers may have written since `cutoff`, so the end is before the first record with a later timestamp.
  ///
  /// In a partition with a record that is dated in the future, the timestamps prove nothing.
  func ends(of partitions: [Partition], before cutoff: Timestamp) throws -> [Partition: End] {
    if partitions.isEmpty { return [:] }
    let future: Timestamp = Timestamp(now: context.effects.clock.now + Self.clockSkew)
    let targets: [[String]] = [["--to-latest"]] + [cutoff, future].map { ["--to-datetime", "\($0.text).000"] }
    // A dry run for a group that doesn't exist works in every release. For a time without a later record, it gives the end.
    let command: [String] =
      ["--reset-offsets", "--dry-run", "--export", "--group=kafka-cloud-init.none"] + Self.options(for: partitions)
    let found: [[Partition: Int]] = try targets.map {
      Partition.offsets(
        inExport: try output(of: call(.askGroups(.consumer, command + $0)), about: "the ends of the partitions")
      )
    }
    return try Dictionary(
      uniqueKeysWithValues: Set(partitions).map { partition in
        guard let latest: Int = found[0][partition], let new: Int = found[1][partition],
          let misdated: Int = found[2][partition]
        else {
          throw Failure("could not find the end of \(partition). \(advice)")
        }
        return (
          partition,
          misdated < latest
            ? End(offset: latest, latest: latest, options: targets[0])
            : End(offset: min(new, latest), latest: latest, options: targets[1])
        )
      }
    )
  }

  /// Returns the tool's error, if any.
  ///
  /// The tool of the share groups takes no offsets, so those go to the ends before `cutoff`, if these are still the offsets.
  func reset(_ group: Group, to offsets: [GroupOffset], endingBefore cutoff: Timestamp) throws -> String? {
    guard group.kind == .share else { return try call(.reset(group, to: offsets)).toolError }
    let ends: [Partition: End] = try ends(of: offsets.map(\.partition), before: cutoff)
    if let hidden: GroupOffset = offsets.first(where: { ends[$0.partition]?.offset != $0.offset }) {
      return
        "new records hide offset \(hidden.offset) of \(hidden.partition); move the group to or before it with kafka-share-groups --reset-offsets"
    }
    return try Dictionary(grouping: offsets.map(\.partition)) { ends[$0]?.options ?? [] }.compactMap {
      target,
      partitions in
      try call(
        .askGroups(
          .share,
          ["--reset-offsets", "--execute", "--group=\(group.name)"] + Self.options(for: partitions) + target
        )
      ).toolError
    }.first
  }

  private func call(_ function: NodeFunction) throws -> ProcessResult {
    try context.nodes.call(function, on: member.instance)
  }

  private func output(of result: ProcessResult, about subject: String) throws -> String {
    if let error: String = result.toolError { throw Failure("could not list \(subject) (\(error)). \(advice)") }
    return result.outputText
  }

  private static func options(for partitions: [Partition]) -> [String] {
    Dictionary(grouping: Set(partitions), by: \.topic).map {
      "--topic=\($0):\($1.map(\.number).sorted().joined(by: ","))"
    }.sorted()
  }
}

extension ProcessResult {
  /// The tools print most errors to standard output, and may still exit with status 0 (printError in ConsumerGroupCommand).
  fileprivate var toolError: String? {
    (outputText.lines + errorText.lines).first { $0.bytewise.hasPrefix("Error: ") }
      ?? (isSuccess ? nil : errorText.lines.first ?? "the tool failed")
  }
}
