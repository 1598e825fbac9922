package import Bootstrap
package import Cluster
package import Findings
import Services
package import YAML

/// Runs every stage from profiles to rendered files.
///
/// All commands and tests use this pipeline. Each runs only the stages that it needs.
package struct Pipeline: Sendable {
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

  /// One cluster for each profile that has no errors.
  package let clusters: [Cluster]
  /// The compose file passed with `--upstream`, which replaces the built-in compose file.
  private let upstream: Node?
  /// Whether `--upstream` named a file that can't be parsed.
  private let lacksUpstream: Bool

  /// Resolves profiles into clusters, and reports any problems in the profiles or the upstream compose file.
  ///
  /// `precedent` looks up a cluster's previous render by name.
  package init(
    profiles: [Document],
    upstream: Document? = nil,
    precedent: (String) -> PreviousRender? = { _ in nil },
    into diagnostics: inout Diagnostics
  ) {
    var clusters: [Cluster] = []
    for profile in profiles {
      // Keep each profile's errors separate, so that one run reports the errors of all profiles.
      var found = profile.findings
      clusters += [profile.tree.flatMap { Cluster.resolve($0, precedent: precedent, into: &found) }].compactMap(\.self)
      diagnostics.append(contentsOf: found.inReadingOrder)
    }
    if let upstream { diagnostics.append(contentsOf: upstream.findings) }
    // Reject duplicate cluster names, because the clusters would overwrite each other's output.
    var names: Set<String> = []
    for cluster in clusters where !names.insert(cluster.name).inserted {
      diagnostics.error(
        .duplicateCluster,
        "two profiles have the cluster name `\(cluster.name)`",
        at: cluster.mark,
        help: "set a different `cluster` in each profile"
      )
    }
    Self.checkRecords(of: clusters, into: &diagnostics)
    self.clusters = clusters
    self.upstream = upstream?.tree
    lacksUpstream = upstream != nil && upstream?.tree == nil
  }

  /// Rejects host names that two clusters share, because their nodes would overwrite each other's DNS records.
  private static func checkRecords(of clusters: [Cluster], into diagnostics: inout Diagnostics) {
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

  /// Renders the clusters.
  /// - Parameters:
  ///   - program: the version of this program.
  ///   - encoding: the encoding of the user-data.
  ///   - earlier: reads a cluster's previous output; nil skips the comparison.
  ///   - diagnostics: collects errors, warnings and notes.
  /// - Returns: the renderings of the clusters that could be rendered.
  package func renderings(
    by program: String,
    encoding: Encoding = .plain,
    earlier: (Cluster) -> EarlierOutput? = { _ in nil },
    into diagnostics: inout Diagnostics
  ) -> [Rendering] {
    if lacksUpstream { return [] }
    return clusters.compactMap { cluster in
      // An error in one cluster must not stop the next from rendering.
      var found = Diagnostics()
      defer { diagnostics.append(contentsOf: found) }
      return Rendering(
        of: cluster,
        by: program,
        upstream: upstream,
        encoding: encoding,
        earlier: earlier(cluster),
        into: &found
      )
    }
  }
}
