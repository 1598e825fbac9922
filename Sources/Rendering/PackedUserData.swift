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

/// A cluster's launch templates, with their user-data in one packing.
struct PackedUserData {
  /// The limit in bytes on the total size of a cluster's user-data.
  ///
  /// For comparison, a secured cluster of 1,000 nodes needs about 50 MiB.
  private static let maxDocumentBytes = 64 << 20

  /// The cluster with the images and the bundle that its nodes download.
  let cluster: Cluster
  let builder: UserDataBuilder
  /// Each node's entry in the render manifest, by broker id.
  private var manifestEntries: [Int: Mapping] = [:]
  /// The hash of each launch template's settings.
  private var launchHashes: [String] = []
  private(set) var nodeGroups: [RenderedNodeGroup] = []
  /// The errors that make the user-data unusable.
  ///
  /// If there are errors, `nodeGroups` is incomplete.
  private(set) var errors = DiagnosticCollector()
  /// The bytes that must be saved to fit EC2's limit.
  private(set) var excess: Int = 0
  /// The CloudFormation template, if the cluster has one.
  private(set) var template: TemplateFile?
  private let carryover: Carryover

  /// Builds the user-data of each launch template, and stops at the first that is too large.
  init(as packing: Packing, by packer: UserDataPacker, after earlier: PackedUserData?) {
    let compose: ComposeFiles = packer.compose
    cluster = packer.cluster(packedAs: packing)
    carryover = packer.carryover
    builder = UserDataBuilder(for: compose.nodes, in: cluster, after: earlier?.builder)
    // Of a packing, only the bundle affects the render manifest.
    if let earlier, earlier.cluster.bundle == cluster.bundle {
      (manifestEntries, launchHashes) = (earlier.manifestEntries, earlier.launchHashes)
    }
    let margin: Int = packing.form == .text && packing.shrunk == .code ? UserData.margin : 0
    var total: Int = 0
    for (index, (nodeGroup, nodes)) in zip(cluster.nodeGroups, compose.nodes).enumerated() {
      let template: LaunchTemplate = LaunchTemplate(of: nodeGroup, in: cluster)
      if index == launchHashes.count {
        launchHashes.append(addManifestEntries(of: nodes, by: template, compose: compose))
      }
      let userData: UserData = builder.userData(of: nodeGroup, nodes, launchHash: launchHashes[index])
      total += userData.document.count
      if total * cluster.nodeGroups.count > Self.maxDocumentBytes * (index + 1) {
        reportTotal()
        return
      }
      if userData.excess + margin > 0 {
        excess = userData.excess + margin
        if cluster.bundle == .fullWithMainSteps { reportSize(of: userData, node: nodeGroup.nodes[0].id) }
        return
      }
      nodeGroups.append(
        RenderedNodeGroup(template: template, nodes: nodes, userData: userData, encoding: packer.encoding)
      )
    }
    if cluster.delivers(.cloudformation) { template = TemplateFile(of: self) }
    // A template that repeats the user-data for each node needs an S3 bucket. Prefer a bundle if it asks nothing of the user.
    if packing.form != .text && cluster.bundle != .fullWithMainSteps && !cluster.usesAWSCLI
      && cluster.instanceProfile == nil
    {
      excess = template?.content.excessIfSplit ?? 0
    }
  }

  var needsBucket: Bool { template?.bytes.count ?? 0 > CloudFormation.Template.inlineLimit }

  /// Zopfli is slow, so it is not tried on more bytes than it has been seen to save.
  var mayFitWithZopfli: Bool {
    if excess > 0 { return excess < 1_000 }
    return template?.content.denseBytes.count ?? 0 < CloudFormation.Template.inlineLimit + 2_500
  }

  var documentsForGzip: [[UInt8]] { builder.documentsForGzip(of: nodeGroups.map { ($0.userData, $0.nodes) }) }

  /// The AWS resources that the cluster needs.
  var stack: Stack {
    Stack(of: cluster, templates: nodeGroups.map(\.template), bundle: builder.bundle, carryover: carryover)
  }

  /// Adds the entries of a launch template's nodes, and returns their launch hash.
  private mutating func addManifestEntries(of nodes: [RenderedNode], by template: LaunchTemplate, compose: ComposeFiles)
    -> String
  {
    let facts: [Mapping] = nodes.map { Rendering.manifestEntry(for: $0, of: nodes, by: template, in: cluster) }
    for (node, facts) in zip(nodes, facts) { manifestEntries[node.node.id] = facts }
    return AcceptedHashes.launchHash(of: zip(nodes, facts).map { ($1, compose.trees[$0.node.id]) })
  }

  /// The nodes whose user-data was built.
  var nodes: [Rollout.NewNode] {
    zip(nodeGroups, launchHashes).flatMap { nodeGroup, launchHash in
      nodeGroup.nodes.map { node in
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
