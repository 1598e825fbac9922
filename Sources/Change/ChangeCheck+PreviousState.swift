import Cluster
import Findings
import Services
import State
import YAML

/// The checks for each kind of previous state.
extension ChangeCheck {
  static func check(
    from state: PreviousState,
    to composeFiles: [Int: Node],
    of cluster: Cluster,
    into diagnostics: inout Diagnostics
  ) -> ChangeOrder {
    switch state.content {
    case .damaged(let errors):
      diagnostics.append(contentsOf: errors)
    case .absent:
      checkMigration(ofNew: cluster, in: state.directory, into: &diagnostics)
    case .present(let deployment):
      var found = Diagnostics()
      let order = check(from: deployment, to: nodes(of: cluster, composeFiles), of: cluster, into: &found)
      // A `missingEarlierOutput` error includes its own advice.
      if found.all.contains(where: { $0.severity == .error && $0.id != .missingEarlierOutput }) {
        found.note(.neverLaunched, "if this cluster was never launched, remove \(deployment.folder) and render again", at: nil)
      }
      diagnostics.append(contentsOf: found)
      return order
    }
    return ChangeOrder()
  }

  private static func nodes(of cluster: Cluster, _ composeFiles: [Int: Node]) -> [NodeFacts] {
    cluster.launches.flatMap(\.nodes).compactMap { node in
      composeFiles[node.id].flatMap { NodeFacts(id: node.id, composeFile: $0) }
    }
  }

  private static func checkMigration(ofNew cluster: Cluster, in directory: String, into diagnostics: inout Diagnostics) {
    guard let migration = cluster.migration else { return }
    diagnostics.error(
      .stageOrder,
      "`migration` is set, but \(directory) does not contain the output of an existing cluster",
      at: migration.mark,
      help: "restore that directory from git or a backup. For a new cluster, remove `migration` and `zookeeper`"
    )
  }
}
