import AWS
import Text

/// Gives all brokers the data of a backup, and sets their current volumes aside.
struct RestoreCommand: ChangingCommand {
  /// A prefix of a time in UTC.
  let limit: String

  /// It replaces all data, so the files must fit the backup instead of the running cluster.
  var needs: Needs { Needs(unattended: [], acceptsInterruptedRestore: true, checksFiles: false) }

  func plan(in draft: Draft) throws -> Work {
    let plan: RestorePlan = try RestorePlan(upTo: limit, in: draft)
    return { try Restoration(of: plan, in: $0).run() }
  }
}

struct ListBackupsCommand: Command {
  func run(in context: Context) throws -> Int32 {
    let backups: [Backup] = Backup.all(snapshots: try context.snapshots(), inventory: try context.inventory())
    guard !backups.isEmpty else {
      throw Failure(
        "there are no backups. For daily ones, add backup: {days: 7} to the profile, render, and run \(context.script) launch."
      )
    }
    for backup in backups {
      let kind: String? =
        switch backup.kind {
        case .volumes: "volumes set aside"
        case .final: backup.parts.last?.stage?.bytewise.replacing("/", with: " the stage ") ?? "final snapshots"
        case .daily: nil
        }
      let missing: String? = backup.hasAllBrokers ? nil : "without broker \(backup.missing.joined(by: ","))"
      let misfit: String? = backup.fit == .no ? "does not fit the rendered files" : nil
      context.console.print([backup.time, missing, kind, misfit].compactMap(\.self).joined(separator: ", "))
      // Scripts pass a line of the standard output to `restore`.
      if backup.kind == .daily { context.console.log("  taken \(backup.period)") }
    }
    return 0
  }
}
