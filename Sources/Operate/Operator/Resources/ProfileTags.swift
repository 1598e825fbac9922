import AWS
import Catalog
import Operations
import Text

/// Gives the profile's `instance.tags` to the instances and volumes that exist already.
///
/// A launch template only tags what it creates, and it never creates a data volume again. Nothing records who has added a tag, so
/// none is removed.
struct ProfileTags {
  private let wanted: [(key: String, value: String)]
  /// `prepare` changes no instance.
  private let includesInstances: Bool
  private(set) var hasChanges: Bool = false

  init(planningIn draft: Draft) {
    wanted = draft.cluster.tags(after: []).filter { ![Tag.clusterKey, Tag.clusterIDKey].contains($0.key) }
    includesInstances = draft.context.command != .prepare
    for (key, value) in wanted {
      let outdated: [(id: String, tags: Tags?)] = resources(in: draft.inventory).filter { $0.tags?[key] != value }
      if outdated.isEmpty { continue }
      let old: [String] = Set(outdated.map { $0.tags?[key] ?? "none" }).sorted()
      draft.plan.add(
        "Set the tag \(key) of \(outdated.map(\.id).joined(by: " ")): \(old.joined(by: ", ")) → \(value)."
      )
      hasChanges = true
    }
  }

  private func resources(in inventory: Inventory) -> [(id: String, tags: Tags?)] {
    let volumes: [EBSVolume] = inventory.dataVolumes.map(\.volume) + (includesInstances ? inventory.rootVolumes : [])
    let members: [Member] = includesInstances ? inventory.members : []
    return members.map { (id: "\($0.id)", tags: $0.instance.tags) } + volumes.map { (id: "\($0.id)", tags: $0.tags) }
  }

  private func outdated(in inventory: Inventory) -> [String] {
    resources(in: inventory).filter { resource in wanted.contains { resource.tags?[$0.key] != $0.value } }.map(\.id)
  }

  /// Must be a command's last change, because an organization's policy may reject a tag, and that must not stop a repair.
  func apply(in execution: Execution) throws {
    if outdated(in: execution.inventory).isEmpty { return }
    try execution.verify {
      let outdated: [String] = self.outdated(in: execution.inventory)
      if outdated.isEmpty { return nil }
      try execution.aws.tag(outdated, withAll: wanted)
      return "these resources do not have the profile's tags: \(outdated.joined(by: " "))"
    }
  }
}
