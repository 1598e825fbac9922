import AWS
import Operations
import Text

/// One snapshot, or one volume that a restore has set aside, for each broker, all from about the same time.
struct Backup {
  enum Kind { case volumes, final, daily }

  /// Whether the brokers can start on its data with the rendered files.
  ///
  /// On data that those don't fit, the brokers never start, or they start without their topics.
  enum Fit { case yes, no, unknown }

  /// One broker's share of a backup.
  struct Part {
    let backup: String
    let kind: Kind
    let broker: Int
    /// Nil for a volume that was set aside.
    let snapshot: ID<Snapshot>?
    /// The volume whose data it holds.
    let origin: ID<EBSVolume>
    /// In GiB.
    let size: Int
    /// The time of the data, in ISO 8601.
    let taken: String
    /// When its snapshot started; nil for a volume that a broker has used.
    let started: String?
    let requirements: String?
    var stage: String?

    var source: String { snapshot?.description ?? origin.description }
  }

  /// The name by which `restore` selects it.
  let time: String
  /// Volumes come before snapshots, so that a restore reuses those of an interrupted run.
  let parts: [Part]
  /// The brokers that it lacks.
  let missing: [Int]
  let fit: Fit
  /// Nil if it records nothing.
  let requirement: FileRequirement?

  var kind: Kind { parts[parts.count - 1].kind }
  var hasAllBrokers: Bool { missing.isEmpty }

  /// When its data was taken, such as `at 2026-12-21T03:00:07`.
  var period: String {
    let candidates: [[String]] = [parts.filter { $0.kind != .volumes }.map(\.taken), parts.compactMap(\.started)]
    let times: [Substring] = (candidates.first { !$0.isEmpty } ?? [time]).map { $0.prefix(19) }.sorted()
    return times[0] == times.last ? "at \(times[0])" : "from \(times[0]) to \(times[times.count - 1])"
  }

  /// When the broker's snapshot started.
  ///
  /// `delete` may have taken another of a restored volume.
  func start(of broker: Int) -> String? { parts.filter { $0.broker == broker }.compactMap(\.started).min() }

  /// Groups the snapshots and set-aside volumes into backups, oldest first.
  static func all(snapshots: [Snapshot], inventory: Inventory) -> [Backup] {
    let cluster: ClusterDescription = inventory.cluster
    let own: [Snapshot] = snapshots.filter { $0.state == .completed }
    // A repeated `delete` takes a volume's snapshot again, and a restore uses the first part of each broker.
    let finals: [Part] = own.sorted { $0.startTime > $1.startTime }.compactMap { snapshot in
      snapshot.finalTime.flatMap { Part(snapshot, kind: .final, of: $0) }
    }
    let parts: [Part] = setAsideParts(in: inventory) + finals + dailyParts(of: own)
    return Dictionary(grouping: parts, by: \.backup).sorted { $0.key < $1.key }.map { time, members in
      let (fit, requirement): (Fit, FileRequirement?) = fit(of: members, among: parts, to: cluster)
      let missing: [Int] = cluster.brokers.filter { !members.map(\.broker).contains($0) }
      return Backup(time: time, parts: members, missing: missing, fit: fit, requirement: requirement)
    }
  }

  private static func setAsideParts(in inventory: Inventory) -> [Part] {
    inventory.restoreVolumes.filter { $0.volume.state != .error }.map { tag, volume in
      Part(
        backup: tag.time,
        kind: .volumes,
        broker: tag.broker,
        snapshot: nil,
        origin: volume.id,
        size: volume.size,
        taken: tag.time,
        started: tag.started,
        requirements: volume.requirements
      )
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
    return runs.flatMap { run in run.compactMap { Part($0, kind: .daily, of: run[run.count - 1].startTime.minute) } }
  }

  private static func fit(of members: [Part], among parts: [Part], to cluster: ClusterDescription) -> (
    Fit, FileRequirement?
  ) {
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
        return (unfinished == stage && requirements == required ? .yes : .no, .during(stage: String(unfinished)))
      }
      // A backup that records nothing requires the same as the snapshots before the next stage.
      if next.stage?.bytewise.hasPrefix("before/") == true { requirements = requirements ?? next.requirements }
    }
    if let requirements { return (requirements == required ? .yes : .no, .state(Requirements(requirements))) }
    guard
      let label: String = laterStages.first(where: { $0.requirements == required || $0.stage == "before/\(stage)" })?
        .stage
    else { return (.unknown, nil) }
    return (.no, .before(stage: label.bytewise.split(separator: "/").suffix(1).joined()))
  }
}

extension Backup.Part {
  /// Nil unless the snapshot is of a broker's volume.
  fileprivate init?(_ snapshot: Snapshot, kind: Backup.Kind, of backup: String) {
    guard let broker: Int = snapshot.taggedBroker else { return nil }
    self.init(
      backup: backup,
      kind: kind,
      broker: broker,
      snapshot: snapshot.snapshotID,
      origin: snapshot.volumeID,
      size: snapshot.volumeSize ?? 0,
      taken: kind == .final ? backup : snapshot.startTime.text,
      started: snapshot.startTime.exactText,
      requirements: snapshot.requirements,
      stage: kind == .final ? snapshot.stage : nil
    )
  }
}
