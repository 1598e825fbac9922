import AWS
import Catalog
import Operations

/// Keeps the tags of the data volumes up to date that backups depend on.
///
/// The backup policy selects volumes by one. The other records which settings the data requires: snapshots copy it, and `restore`
/// compares it.
struct DataVolumeTags {
  private let context: Context
  private let recordsRequirements: Bool

  private var wanted: ClusterDescription.DataVolume { context.cluster.dataVolume }

  init(planningIn draft: Draft) throws {
    context = draft.context
    // Until a stage has started, the data stays with the previous files.
    recordsRequirements =
      draft.classification.state == .launched
      && (draft.records.hasReached(.started) || !draft.inventory.hasVolumesOrInstances)
    let unselected: [ID<EBSVolume>] = volumesWithOtherBackupTag(in: draft.inventory)
    if !unselected.isEmpty && wanted.backupTag != nil {
      draft.plan.add("Tag \(unselected.joined(by: " ")) for daily backups.")
    } else if !unselected.isEmpty {
      draft.plan.allow(
        .untag,
        on: unselected,
        "Stop the daily backups of \(unselected.joined(by: " ")), because the profile no longer has `backup`. Existing snapshots are kept."
      )
      try Neighbors(in: context).addDependentBackups("Its backups will stop.", to: &draft.plan)
      draft.markAsRisky()
    }
    let outdated: [EBSVolume] = volumesWithOtherRequirements(in: draft.inventory)
    if outdated.isEmpty { return }
    let old: [String] = Set(outdated.map { $0.requirements ?? "none" }).sorted()
    draft.plan.add(
      "Set the tag \(Tag.requirementsKey) of \(outdated.map(\.id).joined(by: " ")): \(old.joined(by: " ")) → \(wanted.requirements). "
        + "A restore checks its snapshots against that tag."
    )
  }

  private func volumesWithOtherBackupTag(in inventory: Inventory) -> [ID<EBSVolume>] {
    inventory.dataVolumes.filter { $0.volume.backupTag != wanted.backupTag }.map(\.volume.id)
  }

  private func volumesWithOtherRequirements(in inventory: Inventory) -> [EBSVolume] {
    guard recordsRequirements else { return [] }
    return context.cluster.brokers.flatMap(inventory.dataVolumes).filter { $0.requirements != wanted.requirements }
  }

  func applyBackupTag(in execution: Execution) throws {
    let unselected: [ID<EBSVolume>] = volumesWithOtherBackupTag(in: execution.inventory)
    if !unselected.isEmpty, let tag: String = wanted.backupTag {
      try context.aws.tag(unselected, with: (Tag.backupKey, tag))
    } else if !unselected.isEmpty {
      try context.aws.removeTag(Tag.backupKey, from: unselected, under: execution.plan)
    }
  }

  func applyRequirements(in execution: Execution) throws {
    let outdated: [ID<EBSVolume>] = volumesWithOtherRequirements(in: execution.inventory).map(\.id)
    if !outdated.isEmpty { try context.aws.tag(outdated, with: (Tag.requirementsKey, wanted.requirements)) }
  }

  func problem(in inventory: Inventory) -> String? {
    let changed: [ID<EBSVolume>] =
      (volumesWithOtherBackupTag(in: inventory) + volumesWithOtherRequirements(in: inventory).map(\.id)).uniqued(
        by: \.self
      )
    return changed.isEmpty ? nil : "these data volumes do not have the planned tags: \(changed.joined(by: " "))"
  }
}
