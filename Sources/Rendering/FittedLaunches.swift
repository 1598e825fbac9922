import Bootstrap
import Catalog
import Change
import Cluster
import Compose
import Delivery
import Findings
import Services
import State
import Text
import YAML

/// A cluster's launch templates with their user-data.
///
/// To fit EC2's size limit, the user-data may be compressed, or some files may move to a bundle that nodes download at boot.
struct FittedLaunches {
  /// The limit in bytes on the total size of a cluster's user-data.
  ///
  /// For comparison, a secured cluster of 1,000 nodes needs 43 MiB.
  private static let mostDocumentBytes = 64 << 20

  /// The cluster.
  ///
  /// If the user-data is too large for EC2, the cluster gains a bundle to download at boot, and an IAM role to read it.
  let cluster: Cluster
  let builder: UserDataBuilder
  /// Each node's entry in the render manifest, by broker id.
  private(set) var given: [Int: Mapping] = [:]
  /// The hash of each launch template's settings.
  private(set) var marks: [String] = []
  private(set) var launches: [RenderedLaunch] = []
  /// The errors that make the user-data unusable.
  ///
  /// If there are errors, `launches` is incomplete.
  private(set) var errors = Diagnostics()

  /// Builds user-data that fits EC2's size limit.
  ///
  /// If the user-data is too large, each new attempt moves more files into a bundle that nodes download at boot. If no
  /// attempt fits, the result contains the error from the last attempt.
  static func first(
    of cluster: Cluster,
    nodes: [[RenderedNode]],
    composeFiles: [Int: Node],
    encoding: Encoding
  ) -> FittedLaunches {
    var fitted = FittedLaunches(of: cluster, nodes: nodes, composeFiles: composeFiles, encoding: encoding)
    for content in BundleContent.allCases where fitted.errors.all.first?.id == .userDataTooLarge {
      if content == .monitoring && !cluster.hasMetrics { continue }
      var cluster = cluster
      cluster.bundle = content
      // Update the instance profiles, because nodes need an IAM role to download the bundle.
      cluster.pull(nodes.joined().flatMap(\.images))
      fitted = FittedLaunches(of: cluster, nodes: nodes, composeFiles: composeFiles, encoding: encoding)
    }
    return fitted
  }

  private init(of cluster: Cluster, nodes: [[RenderedNode]], composeFiles: [Int: Node], encoding: Encoding) {
    self.cluster = cluster
    builder = UserDataBuilder(for: nodes, in: cluster)
    var total = 0
    for (launch, nodes) in zip(cluster.launches, nodes) {
      let template = LaunchTemplate(of: launch, in: cluster)
      let facts = nodes.map { Rendering.given(to: $0, of: nodes, by: template, in: cluster) }
      for (node, facts) in zip(nodes, facts) { given[node.node.id] = facts }
      let mark = AcceptedHashes.mark(ofLaunch: zip(nodes, facts).map { ($1, composeFiles[$0.node.id]) })
      marks.append(mark)
      // With CloudFormation or Terraform, compress either all user-data or none, as decided by the first node.
      // CloudFormation can share common text between nodes only if their user-data has the same encoding.
      let needsGzip = cluster.keepsState && launches.first?.userData.gzip != nil
      let userData = builder.userData(of: launch, nodes, mark: mark, mayBePlain: !needsGzip)
      total += userData.document.count
      if total * cluster.launches.count > Self.mostDocumentBytes * marks.count {
        reportTotal()
        return
      }
      guard userData.fits else {
        reportSize(of: userData, node: launch.nodes[0].id)
        return
      }
      launches.append(RenderedLaunch(template: template, nodes: nodes, userData: userData, encoding: encoding))
    }
  }

  /// The nodes whose user-data was built.
  var nodes: [Rollout.NewNode] {
    zip(launches, marks).flatMap { launch, mark in
      launch.nodes.map { node in
        let id = node.node.id
        return Rollout.NewNode(
          id: id,
          composeFile: node.composeFile,
          launchHash: mark,
          manifestEntry: given[id] ?? Mapping()
        )
      }
    }
  }

  private mutating func reportTotal() {
    errors.error(
      .tooMuchOutput,
      "the user-data of \(cluster.launches.count) nodes exceeds \(Self.mostDocumentBytes) bytes",
      at: cluster.mark,
      help: "shorten or remove long values in the profile"
    )
  }

  private mutating func reportSize(of userData: UserData, node: Int) {
    let parts = userData.parts
    let largest = parts.count <= 30 ? parts : Array(parts.sorted { $0.size > $1.size }.prefix(30))
    errors.error(
      .userDataTooLarge,
      "the user-data of node \(node) is \(userData.gzip?.count ?? 0) bytes even as gzip; EC2's limit is \(UserData.limit)",
      at: cluster.mark,
      help:
        "shorten `cloud_config` or the files of your own services, or download large files in `cloud_config.runcmd`",
      notes: largest.map { Diagnostic.Note("\($0.size) bytes before gzip: \($0.name)", at: nil) }
    )
  }
}
