import AWS
import Operations
import State

/// Asks before files that may be out of date lose data or widen access.
///
/// A user who rendered over the deployed files has seen the change in the warnings of `render`. Other files may undo a change that
/// nobody here has seen.
struct OlderFilesCheck: Planning {
  let draft: Draft
  /// The template of the cluster's stack, if it has one.
  var deployedTemplate: String?
  /// The compose file on the first broker's node, which somebody may have installed by hand.
  var installedFile: ComposeFile?

  /// Must follow the rest of the plan.
  func run() throws {
    guard draft.isRisky else { return }
    let node: ClusterDescription.Node = cluster.nodes[0]
    let template: TemplateReference? = try nextTemplate(of: node)
    let own: String = try context.files.userData(of: node).hash
    let deployed: String = try template.flatMap(context.version)?.userData.hash ?? UserData("").hash
    let wasDeployed: Bool =
      try deployed != own && template.map(aws.allVersions)?.contains { $0.userData.hash == own } == true
    // The files look like the next step. But if an earlier version has them, somebody has deployed them and gone back since.
    let isDescended: Bool =
      deployed == own || cluster.hadFiles(hashed: deployed) && (cluster.hadFiles(hashed: own) || !wasDeployed)
    if isDescended && isTemplateDescended && isInstalledFileKnown { return }
    // A job that renders into an empty directory has no earlier hashes, and no history either.
    let hasWholeLineage: Bool = !cluster.earlierHashes.isEmpty && !cluster.hadFiles(hashed: Lineage.gap)
    let wasOvertaken: Bool = cluster.earlierHashes.isEmpty && !isTemplateDescended || !isDescended && wasDeployed
    if hasWholeLineage || history.hasRecordedLaunch && wasOvertaken {
      draft.plan.note(
        "These files are not based on what is deployed, so they may undo somebody else's change. Did you run git pull?"
      )
    } else {
      draft.plan.note(
        "These files do not record what they were rendered over, so they may undo somebody else's change."
      )
      guard console.isInteractive else { return }
    }
    draft.plan.ask("The plan can lose data or widen access. Apply it from these files?")
  }

  private var isTemplateDescended: Bool {
    guard let hash: String = deployedTemplate?.templateHash else { return true }
    return hash == context.files.template?.templateHash || cluster.hadFiles(hashed: hash)
  }

  private var isInstalledFileKnown: Bool {
    guard let hash: String = installedFile?.hash else { return true }
    return cluster.accepts(hash, for: .composeFile, of: cluster.brokers[0]) || cluster.hadFiles(hashed: hash)
  }
}

extension String {
  /// The hash of a CloudFormation template, which is the same after CloudFormation has stored it.
  var templateHash: String { Lineage.hash(ofTemplate: asUnixFile) }
}
