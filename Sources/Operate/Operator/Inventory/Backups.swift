import AWS
import Operations
import Text

/// One snapshot, or one volume that a restore has set aside, for each broker, all from about the same time.
struct Backup: Sendable {
  enum Kind { case volumes, final, daily }

  /// Whether the brokers can start on its data with the rendered files.
  enum Fit { case yes, no, unknown }

  /// The name by which `restore` selects it.
  let time: String
  let kind: Kind
  let hasAllBrokers: Bool
  let fit: Fit

  /// Groups the snapshots and set-aside volumes into backups, oldest first.
  static func all(snapshots: [Snapshot], inventory: Inventory) -> [Backup] {
    let cluster: ClusterDescription = inventory.cluster
    let own: [Snapshot] = snapshots.filter {
      cluster.hasSameID(as: $0) && $0.taggedBroker != nil && $0.state == .completed
    }
    let parts: [Part] = setAsideParts(in: inventory) + finalParts(of: own) + dailyParts(of: own)
    return Dictionary(grouping: parts, by: \.backup).sorted { $0.key < $1.key }.map { time, members in
      Backup(
        time: time,
        kind: members[members.count - 1].kind,
        hasAllBrokers: Set(members.map(\.broker)).isSuperset(of: cluster.brokers),
        fit: fit(of: members, among: parts, to: cluster)
      )
    }
  }

  /// One broker's share of a backup.
  private struct Part {
    let backup: String
    let kind: Kind
    let broker: Int?
    /// The time of the data, in ISO 8601.
    let taken: String
    let requirements: String?
    var stage: String?
  }

  private static func setAsideParts(in inventory: Inventory) -> [Part] {
    inventory.restoreVolumes.filter { $0.volume.state != .error }.map { tag, volume in
      Part(backup: tag.time, kind: .volumes, broker: tag.broker, taken: tag.time, requirements: volume.requirements)
    }
  }

  private static func finalParts(of snapshots: [Snapshot]) -> [Part] {
    snapshots.compactMap { snapshot in
      snapshot.finalTime.map {
        Part(
          backup: $0,
          kind: .final,
          broker: snapshot.taggedBroker,
          taken: $0,
          requirements: snapshot.requirements,
          stage: snapshot.stage
        )
      }
    }
  }

  /// The snapshots that start within one hour of a day form one backup (Data Lifecycle Manager API reference, CreateRule).
  private static func dailyParts(of snapshots: [Snapshot]) -> [Part] {
    var runs: [[Snapshot]] = []
    for snapshot in snapshots.filter({ $0.backupTag != nil }).sorted(by: { $0.startTime < $1.startTime }) {
      if let run: [Snapshot] = runs.last, run[0].startTime.day == snapshot.startTime.day,
        snapshot.startTime.minutes(since: run[0].startTime) < 60,
        !run.contains(where: { $0.volumeID == snapshot.volumeID })
      {
        runs[runs.count - 1].append(snapshot)
      } else {
        runs.append([snapshot])
      }
    }
    return runs.flatMap { run in
      run.map {
        Part(
          backup: run[run.count - 1].startTime.minute,
          kind: .daily,
          broker: $0.taggedBroker,
          taken: $0.startTime.text,
          requirements: $0.requirements
        )
      }
    }
  }

  private static func fit(of members: [Part], among parts: [Part], to cluster: ClusterDescription) -> Fit {
    let (required, stage): (String, String) = (cluster.dataVolume.requirements, cluster.stage?.name ?? "")
    let taken: String = members.map(\.taken).max() ?? ""
    let recorded: [String] = Set(members.compactMap(\.requirements)).sorted()
    var requirements: String? = recorded.isEmpty ? nil : recorded.joined(separator: "/")
    let laterStages: [Part] = parts.filter { $0.stage != nil && $0.taken >= taken }.sorted {
      ($0.taken, $0.stage ?? "", $0.requirements ?? "") < ($1.taken, $1.stage ?? "", $1.requirements ?? "")
    }
    if let next: Part = laterStages.first {
      // The backup is from the middle of a stage, which only that stage's files can complete.
      if let unfinished: Substring = next.stage?.removingPrefix("after/"), next.taken != taken, requirements != nil,
        requirements == next.requirements
      {
        return unfinished == stage && requirements == required ? .yes : .no
      }
      // A backup that records nothing requires the same as the snapshots before the next stage.
      if next.stage?.bytewise.hasPrefix("before/") == true { requirements = requirements ?? next.requirements }
    }
    if let requirements { return requirements == required ? .yes : .no }
    return laterStages.contains { $0.requirements == required || $0.stage == "before/\(stage)" } ? .no : .unknown
  }
}
