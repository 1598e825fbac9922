import AWS
import Operations
import State

/// Asks before files that may be out of date lose data or widen access.
///
/// A user who rendered over the deployed files has seen the change in the warnings of `render`. Other files may undo a change that
/// nobody here has seen.
struct OlderFilesCheck {
  let draft: Draft

  private var context: Context { draft.context }
  private var cluster: ClusterDescription { draft.cluster }

  /// Must follow the rest of the plan.
  func run() throws {
    guard draft.isRisky else { return }
    let node: ClusterDescription.Node = cluster.nodes[0]
    let template: TemplateReference? = try nextTemplate(of: node)
    let own: String = try context.files.userData(of: node).hash
    let deployed: String = hash(of: try template.flatMap(context.aws.version))
    if deployed == own { return }
    let wasDeployed: Bool = try template.map(context.aws.allVersions)?.contains { hash(of: $0) == own } == true
    // The files look like the next step. But if an earlier version has them, somebody has deployed them and gone back since.
    if cluster.hadFiles(hashed: deployed) && (cluster.hadFiles(hashed: own) || !wasDeployed) { return }

    // A job that renders into an empty directory has no earlier hashes, and no history either.
    let hasWholeLineage: Bool = !cluster.earlierHashes.isEmpty && !cluster.hadFiles(hashed: Lineage.gap)
    if hasWholeLineage || draft.records.history.hasRecordedLaunch && wasDeployed {
      draft.plan.add(
        "These files are not based on what is deployed, so they may undo somebody else's change. Did you run git pull?"
      )
    } else {
      draft.plan.add("These files do not record what they were rendered over, so they may undo somebody else's change.")
      guard context.console.isInteractive else { return }
    }
    draft.plan.ask("The plan can lose data or widen access. Apply it from these files?")
  }

  private func hash(of version: TemplateVersion?) -> String {
    UserData(base64: version?.data.encodedUserData ?? "").hash
  }

  /// That of the node's next instance; nil if its Auto Scaling group doesn't exist.
  private func nextTemplate(of node: ClusterDescription.Node) throws -> TemplateReference? {
    let running: String? = draft.inventory.members(of: node.broker).compactMap(\.instance.autoScalingGroup).first
    guard let group: String = running ?? (cluster.launch.createsGroups ? node.group : nil) else {
      return TemplateReference(latestOf: node.group)
    }
    return try context.aws.autoScalingGroup(named: group)?.template
  }
}
