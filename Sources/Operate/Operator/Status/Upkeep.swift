import AWS
import Operations
import Platform

/// The lines of `status` about backups and AMIs.
///
/// None makes the cluster unhealthy, so a failed read is only reported.
struct Upkeep: Sendable {
  /// A daily backup may be this many hours old, because the policy's time of day varies.
  private static let maxBackupHours: Int = 48
  /// A newer AMI is mentioned once it is this many hours old.
  private static let imageHours: Int = 30 * 24

  /// Lines for standard output, and for standard error.
  struct Messages: Sendable {
    var results: [String] = []
    var errors: [String] = []
    var newestBackup: NewestBackup?
  }

  struct NewestBackup: Sendable {
    let time: Timestamp?
    let text: String
  }

  let inventory: Inventory
  let context: Context

  private var cluster: ClusterDescription { context.cluster }
  private var now: Double { context.effects.clock.now }

  /// Reads all that it needs at the same time.
  func messages() throws -> [Messages] {
    let checks: [@Sendable () throws -> Messages] =
      (cluster.dataVolume.backupTag.map { tag in [{ onBackupTags(tag) }, onBackupPolicy, onNewestBackup] }
        ?? [])
      + (cluster.launch.imageNames.isEmpty ? [] : [onImage])
    return try checks.concurrentMap { try $0() }
  }

  private func onBackupTags(_ tag: String) -> Messages {
    let untagged: [Int] = inventory.dataVolumes.filter { $0.volume.backupTag != tag }.map(\.broker)
    return Messages(
      results: untagged.isEmpty
        ? [] : ["Warning: broker \(untagged.joined(by: ", ")) is not being backed up. Run \(context.script) launch."]
    )
  }

  @Sendable private func onBackupPolicy() throws -> Messages {
    switch try Lookup({ try context.backupPolicies(of: cluster.name) }) {
    case .unknown(let error):
      return Messages(errors: [error.message, "Note: could not check the backup policy. The error is shown above."])
    case .known(let policies):
      guard let policy: LifecyclePolicy = policies.first else {
        let launch: String = "\(context.script) launch"
        let fix: String =
          cluster.launch.tracksResources
          ? "Remove backup from the profile, render, and run \(launch). Then add it again in the same way."
          : "Run \(launch)."
        return Messages(results: ["Warning: the backup policy of \(cluster.name) is missing. \(fix)"])
      }
      guard [.disabled, .error].contains(policy.state) else { return Messages() }
      return Messages(results: [
        "Warning: the backup policy \(policy.policyID) is in the state \(policy.state.rawValue), and takes no snapshots. To enable it, run: "
          + "aws dlm update-lifecycle-policy --region \(context.region) --policy-id \(policy.policyID) --state ENABLED"
      ])
    }
  }

  @Sendable private func onNewestBackup() throws -> Messages {
    switch try Lookup(context.snapshots) {
    case .unknown(let error): Messages(errors: [error.message])
    case .known(let snapshots):
      onNewest(of: Backup.all(snapshots: snapshots, inventory: inventory).filter { $0.kind != .volumes })
    }
  }

  private func onNewest(of backups: [Backup]) -> Messages {
    let advice: String = "Check the policy in Data Lifecycle Manager."
    if let time: String = backups.last(where: { $0.hasAllBrokers && $0.fit != .no })?.time,
      let hours: Int = Timestamp(time)?.hours(before: now)
    {
      return Messages(
        results: hours > Self.maxBackupHours ? ["Warning: backups should be daily. \(advice)"] : [],
        newestBackup: NewestBackup(time: Timestamp(time), text: "\(time) UTC, \(hours) hours ago")
      )
    }
    if !backups.isEmpty {
      return Messages(results: [
        "Warning: no usable backup exists: none has all brokers and fits the rendered files. To list the backups, run \(context.script) restore."
      ])
    }
    guard let hours: Int = inventory.oldestDataVolumeTime?.hours(before: now),
      hours > Self.maxBackupHours
    else {
      return Messages(newestBackup: NewestBackup(time: nil, text: "none yet"))
    }
    return Messages(results: [
      "Warning: no usable backup exists, although the data volumes are \(hours) hours old. \(advice)"
    ])
  }

  /// Anyone can publish an AMI under any name, so only those of the running one's owner count.
  ///
  /// Those of one day are one version.
  @Sendable private func onImage() throws -> Messages {
    guard case .known(let listed) = try Lookup({ try context.aws.images(named: cluster.launch.imageNames) }) else {
      return Messages()
    }
    let images: [Image] = listed.sorted { $0.creationDate < $1.creationDate }
    guard
      let oldest: Image = images.first(where: { image in
        inventory.members.contains { $0.instance.imageID == image.imageID }
      }),
      let newer: Image = images.first(where: {
        $0.ownerID == oldest.ownerID && $0.creationDate.day > oldest.creationDate.day
      }),
      newer.creationDate.hours(before: now) >= Self.imageHours
    else { return Messages() }
    return Messages(results: [
      "A newer AMI than \(oldest.imageID) has been available since \(newer.creationDate.day). To move to the latest one, run \(context.script) roll --new-image."
    ])
  }
}
