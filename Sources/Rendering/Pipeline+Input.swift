import Cluster
package import Diagnostics
import Services
package import YAML

extension Pipeline {
  /// A parsed document with the diagnostics from parsing it.
  package struct Document: Sendable {
    /// The parsed YAML; nil if the document can't be parsed.
    let tree: YAMLNode?
    let diagnostics: DiagnosticCollector

    /// Wraps a document that is already parsed.
    package init(_ tree: YAMLNode?, diagnostics: DiagnosticCollector) {
      self.tree = tree
      self.diagnostics = diagnostics
    }

    /// Parses a source file.
    package init(_ source: Source) {
      var diagnostics = DiagnosticCollector()
      tree = YAMLNode.parse(source, into: &diagnostics)
      self.diagnostics = diagnostics
    }
  }

  /// Rejects clusters that would overwrite each other's output or DNS records.
  static func checkConflicts(among clusters: [Cluster], into diagnostics: inout DiagnosticCollector) {
    var names: Set<String> = []
    for cluster in clusters where !names.insert(cluster.name).inserted {
      diagnostics.error(
        .duplicateCluster,
        "two profiles have the cluster name `\(cluster.name)`",
        at: cluster.location,
        help: "set a different `cluster` in each profile"
      )
    }
    var owners: [String: Cluster] = [:]
    for cluster in clusters {
      guard let zone = cluster.hostedZone else { continue }
      for node in cluster.nodes {
        guard let owner = owners.updateValue(cluster, forKey: "\(zone) \(node.host.lowercased())"),
          owner.name != cluster.name
        else { continue }
        diagnostics.error(
          .sharedHosts,
          "clusters `\(owner.name)` and `\(cluster.name)` both use the host name `\(node.host)` in hosted zone \(zone)",
          at: node.location ?? cluster.nodesLocation ?? cluster.location,
          help: "give each cluster its own host names"
        )
        break
      }
    }
  }
}
