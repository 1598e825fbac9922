import Catalog
import Cluster
import Compose
import Findings
import Services
import Text
import YAML

/// The nodes' compose files, with a total size limit that bounds memory use.
struct ComposeFiles {
  /// The nodes, grouped by launch template.
  private(set) var nodes: [[RenderedNode]] = []
  /// The compose files by broker id.
  private(set) var trees: [Int: Node] = [:]

  /// The size limit for all of a cluster's compose files; a typical cluster of 1,000 nodes needs 4 MiB.
  private static let mostComposeBytes = 8 << 20

  /// A lower bound on the total size of the compose files, computed without generating them.
  ///
  /// The bound counts only the listeners, the profile's environment variables, and the lines that every service has.
  private static func leastComposeBytes(of cluster: Cluster) -> Int {
    func size(_ name: String, _ value: String) -> Int { "      : \n".utf8.count + name.utf8.count + value.utf8.count }
    let ofBroker =
      cluster.brokerVariables.reduce(0) { $0 + size($1.name, $1.value.scalar?.text ?? "") }
      + cluster.listeners.reduce(0) { $0 + 3 * ($1.name.value.utf8.count + ":SSL,".utf8.count) }
    let sizes = cluster.services.map { placed in
      "    container_name: \n    restart: unless-stopped\n".utf8.count
        + placed.environment.reduce(0) { $0 + size($1.name.value, $1.value.value) }
        + (placed.facts.service.name == Service.broker.name ? ofBroker : 0)
    }
    return cluster.nodes.reduce(0) { sum, node in
      zip(cluster.services, sizes).reduce(sum) { $1.0.runs(on: node) ? $0 + $1.1 : $0 }
    }
  }

  /// Generates the files, or returns nil if there are errors.
  init?(of cluster: Cluster, upstream: Node?, carryover: Carryover, into diagnostics: inout Diagnostics) {
    // Start with an empty list of diagnostics, so that an unrelated earlier error does not stop these checks.
    var found = Diagnostics()
    defer { diagnostics.append(contentsOf: found) }
    func reportSize() {
      found.error(
        .tooMuchOutput,
        "the compose files of \(cluster.nodes.count) nodes total more than \(Self.mostComposeBytes) bytes",
        at: cluster.nodes.first { $0.address != nil }?.mark ?? cluster.mark,
        help: cluster.nodes.contains { $0.address != nil }
          ? "remove the addresses and use DNS or `route53` instead; each node's compose file lists every node's address"
          : "shorten or remove long values in the profile"
      )
    }
    if Self.leastComposeBytes(of: cluster) > Self.mostComposeBytes {
      reportSize()
      return nil
    }
    var size = 0
    for launch in cluster.launches {
      var nodes: [RenderedNode] = []
      for node in launch.nodes {
        guard var file = ComposeFile.edited(upstream, for: node, in: cluster, into: &found) else {
          return nil
        }
        if let settings = carryover.legacyComposeSettings[node.id] { file = settings.added(to: file) }
        trees[node.id] = file
        nodes.append(RenderedNode(node, composeFile: file, in: cluster))
        size += nodes[nodes.count - 1].composeFile.count
        if size > Self.mostComposeBytes {
          reportSize()
          return nil
        }
      }
      self.nodes.append(nodes)
    }
  }

  /// Adds what only the compose files can tell about a cluster: its private images and its number of networks.
  func completing(_ cluster: Cluster) -> Cluster {
    var cluster = cluster
    cluster.pull(nodes.joined().flatMap(\.images))
    cluster.networkCount = nodes.joined().map(\.networkCount).max() ?? 1
    return cluster
  }
}
