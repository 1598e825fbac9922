import Cluster
package import Findings
import Services
package import YAML

extension Pipeline {
  /// A parsed document with the diagnostics from parsing it.
  package struct Document: Sendable {
    /// The parsed YAML; nil if the document can't be parsed.
    let tree: Node?
    let findings: Diagnostics

    /// Wraps a document that is already parsed.
    package init(_ tree: Node?, findings: Diagnostics) {
      self.tree = tree
      self.findings = findings
    }

    /// Parses a source file.
    package init(_ source: Source) {
      var findings = Diagnostics()
      tree = Node.parse(source, into: &findings)
      self.findings = findings
    }
  }

  /// Rejects clusters that would overwrite each other's output or DNS records.
  static func checkConflicts(among clusters: [Cluster], into diagnostics: inout Diagnostics) {
    var names: Set<String> = []
    for cluster in clusters where !names.insert(cluster.name).inserted {
      diagnostics.error(
        .duplicateCluster,
        "two profiles have the cluster name `\(cluster.name)`",
        at: cluster.mark,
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
          at: node.mark ?? cluster.nodesMark ?? cluster.mark,
          help: "give each cluster its own host names"
        )
        break
      }
    }
  }
}
