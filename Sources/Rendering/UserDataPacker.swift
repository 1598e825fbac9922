import Bootstrap
import Catalog
import Change
import Cluster
import Compose
import Delivery
import Diagnostics
import Services
import State
import Text
import YAML

/// A cluster's launch templates with their user-data.
///
/// To fit EC2's size limit, the user-data may be compressed, or some files may move to a bundle that nodes download at boot.
struct UserDataPacker {
  /// The limit in bytes on the total size of a cluster's user-data.
  ///
  /// For comparison, a secured cluster of 1,000 nodes needs 43 MiB.
  private static let maxDocumentBytes = 64 << 20

  /// The cluster with the images and the bundle that this form of user-data downloads.
  let cluster: Cluster
  let builder: UserDataBuilder
  /// Each node's entry in the render manifest, by broker id.
  private(set) var manifestEntries: [Int: Mapping] = [:]
  /// The hash of each launch template's settings.
  private(set) var launchHashes: [String] = []
  private(set) var launches: [RenderedNodeGroup] = []
  /// The errors that make the user-data unusable.
  ///
  /// If there are errors, `launches` is incomplete.
  private(set) var errors = DiagnosticCollector()

  /// Builds user-data that fits EC2's size limit.
  ///
  /// Takes the first form that fits for every node: plain, gzip, then gzip with more and more files in a bundle. If none
  /// fits, the result contains the error from the last attempt.
  static func smallestForm(of cluster: Cluster, compose: ComposeFiles, encoding: Encoding) -> UserDataPacker {
    let images: [String] = compose.nodes.joined().flatMap(\.images)
    func attempt(bundle: BundleContent?, isCompressed: Bool) -> UserDataPacker {
      UserDataPacker(
        of: cluster.downloading(images: images, bundle: bundle),
        compose: compose,
        encoding: encoding,
        isCompressed: isCompressed
      )
    }
    var fitted: UserDataPacker = attempt(bundle: nil, isCompressed: encoding.isCompressed)
    let bundles: [BundleContent?] = [nil] + BundleContent.allCases.filter { $0 != .monitoring || cluster.hasMetrics }
    for bundle in bundles where fitted.needsSmallerForm { fitted = attempt(bundle: bundle, isCompressed: true) }
    return fitted
  }

  private var needsSmallerForm: Bool {
    if errors.hasErrors { return errors.all.first?.id == .userDataTooLarge }
    // A template that repeats the user-data for each node needs an S3 bucket. Prefer a bundle if it asks nothing of the user.
    return cluster.delivers(.cloudformation) && !cluster.usesAWSCLI && cluster.instanceProfile == nil
      && launches.first?.userData.gzip != nil && !CloudFormation.canShareText(of: launches.map(\.document))
  }

  private init(of cluster: Cluster, compose: ComposeFiles, encoding: Encoding, isCompressed: Bool) {
    self.cluster = cluster
    builder = UserDataBuilder(for: compose.nodes, in: cluster, isCompressed: isCompressed)
    var total = 0
    for (launch, nodes) in zip(cluster.nodeGroups, compose.nodes) {
      let template = LaunchTemplate(of: launch, in: cluster)
      let facts = nodes.map { Rendering.manifestEntry(for: $0, of: nodes, by: template, in: cluster) }
      for (node, facts) in zip(nodes, facts) { manifestEntries[node.node.id] = facts }
      let launchHash = AcceptedHashes.launchHash(of: zip(nodes, facts).map { ($1, compose.trees[$0.node.id]) })
      launchHashes.append(launchHash)
      let userData = builder.userData(of: launch, nodes, launchHash: launchHash)
      total += userData.document.count
      if total * cluster.nodeGroups.count > Self.maxDocumentBytes * launchHashes.count {
        reportTotal()
        return
      }
      guard userData.isWithinSizeLimit else {
        reportSize(of: userData, node: launch.nodes[0].id)
        return
      }
      launches.append(RenderedNodeGroup(template: template, nodes: nodes, userData: userData, encoding: encoding))
    }
  }

  /// The nodes whose user-data was built.
  var nodes: [Rollout.NewNode] {
    zip(launches, launchHashes).flatMap { launch, launchHash in
      launch.nodes.map { node in
        let id = node.node.id
        return Rollout.NewNode(
          id: id,
          composeFile: node.composeFile,
          launchHash: launchHash,
          manifestEntry: manifestEntries[id] ?? Mapping()
        )
      }
    }
  }

  private mutating func reportTotal() {
    errors.error(
      .tooMuchOutput,
      "the user-data of \(cluster.nodeGroups.count) nodes exceeds \(Self.maxDocumentBytes) bytes",
      at: cluster.location,
      help: "shorten or remove long values in the profile"
    )
  }

  private mutating func reportSize(of userData: UserData, node: Int) {
    let parts = userData.sizesByPart
    let largest = parts.count <= 30 ? parts : Array(parts.sorted { $0.size > $1.size }.prefix(30))
    errors.error(
      .userDataTooLarge,
      "the user-data of node \(node) is \(userData.gzip?.count ?? 0) bytes even as gzip; EC2's limit is \(UserData.limit)",
      at: cluster.location,
      help:
        "shorten `cloud_config` or the files of your own services, or download large files in `cloud_config.runcmd`",
      notes: largest.map { Diagnostic.Note("\($0.size) bytes before gzip: \($0.name)", at: nil) }
    )
  }
}
