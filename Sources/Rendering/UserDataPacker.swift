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
  /// For comparison, a secured cluster of 1,000 nodes needs about 50 MiB.
  private static let maxDocumentBytes = 64 << 20

  /// The cluster with the images and the bundle that this form of user-data downloads.
  let cluster: Cluster
  let builder: UserDataBuilder
  /// Each node's entry in the render manifest, by broker id.
  private(set) var manifestEntries: [Int: Mapping] = [:]
  /// The hash of each launch template's settings.
  private(set) var launchHashes: [String] = []
  private(set) var nodeGroups: [RenderedNodeGroup] = []
  /// The errors that make the user-data unusable.
  ///
  /// If there are errors, `nodeGroups` is incomplete.
  private(set) var errors = DiagnosticCollector()
  /// The CloudFormation template, if it was built to measure it.
  private(set) var template: [UInt8]?
  /// Whether CloudFormation's size limit has decided the layout, and not EC2's.
  private(set) var isLimitedByTemplate: Bool = false

  /// Builds user-data that fits EC2's size limit.
  ///
  /// The profile's content decides the form: it is the first in which that content fits beside the code of `Baseline`. Our
  /// current code then gets the first layout that fits. If no form fits, the result contains the error from the last attempt.
  static func packing(_ cluster: Cluster, compose: ComposeFiles, encoding: Encoding, previous: UserDataFormat?)
    -> UserDataPacker
  {
    let images: [String] = compose.nodes.joined().flatMap(\.images)
    func attempt(_ form: UserDataFormat, _ layout: CodeLayout, after earlier: UserDataPacker? = nil) -> UserDataPacker {
      var format: UserDataFormat = form
      format.layout = layout
      let cluster: Cluster = cluster.downloading(images: images, format: format)
      return UserDataPacker(of: cluster, compose: compose, encoding: encoding, reusing: earlier)
    }
    func firstFit(_ form: UserDataFormat, _ layouts: [CodeLayout], after earlier: UserDataPacker? = nil)
      -> UserDataPacker?
    {
      for layout in layouts {
        let packer: UserDataPacker = attempt(form, layout, after: earlier)
        if !packer.isTooLarge { return packer }
      }
      return nil
    }
    let complete: [CodeLayout] = CodeLayout.allCases.filter(\.isComplete)
    let kept: UserDataFormat? = keptForm(of: cluster, encoding: encoding, previous: previous)
    let forms: [UserDataFormat] =
      [.text, .gzip] + BundleContent.allCases.filter { $0 != .monitoring || cluster.hasMetrics }.map { .bundled($0) }
    for form in forms.drop(while: { $0 != kept ?? .text }) {
      // Users can't tell the two full bundles apart, so the first has no boundary to keep.
      let hasBoundary: Bool = form.bundle != .full
      // `readable` is larger than the baseline. A running cluster may keep its form beyond the boundary.
      let preferred: [CodeLayout] = form == kept || !hasBoundary ? complete : [.readable]
      if let packer: UserDataPacker = firstFit(form, preferred) { return packer }
      if hasBoundary, let baseline: UserDataPacker = firstFit(form, [.baseline]) {
        let others: [CodeLayout] = CodeLayout.allCases.filter { !preferred.contains($0) && $0 != .baseline }
        return baseline.errors.hasErrors ? baseline : firstFit(form, others, after: baseline) ?? baseline
      }
    }
    return attempt(.bundled(.fullWithMainSteps), .minimal)
  }

  /// The user-data in the first layout whose CloudFormation template needs no S3 bucket, if that of `Baseline` needs none.
  ///
  /// Whoever deploys the template directly depends on that as others depend on the form. `user_data_form` lifts this limit.
  func fittingTemplate(compose: ComposeFiles, encoding: Encoding, carryover: Carryover) -> UserDataPacker {
    guard cluster.delivers(.cloudformation), cluster.requestedForm == nil, !errors.hasErrors,
      nodeGroups.count <= TemplateFile.maxInlineNodeGroups
    else { return self }
    func measured(_ packer: UserDataPacker) -> UserDataPacker {
      var packer: UserDataPacker = packer
      packer.template = TemplateFile(userData: packer, carryover: carryover).bytes
      return packer
    }
    func fitting(_ layout: CodeLayout) -> UserDataPacker? {
      var format: UserDataFormat = cluster.userDataFormat
      format.layout = layout
      let smaller: Cluster = cluster.downloading(images: compose.nodes.joined().flatMap(\.images), format: format)
      var packer: UserDataPacker = UserDataPacker(of: smaller, compose: compose, encoding: encoding, reusing: self)
      if packer.errors.hasErrors { return nil }
      packer = measured(packer)
      packer.isLimitedByTemplate = true
      return packer.needsBucket ? nil : packer
    }
    let current: UserDataPacker = measured(self)
    guard current.needsBucket, let baseline: UserDataPacker = fitting(.baseline) else { return current }
    let smaller: [CodeLayout] = CodeLayout.allCases.filter { $0 > cluster.userDataFormat.layout && $0 != .baseline }
    return smaller.lazy.compactMap(fitting).first ?? baseline
  }

  private var needsBucket: Bool { (template?.count ?? 0) > CloudFormation.Template.inlineLimit }

  /// The form that the profile asks for, or else that of the running cluster.
  private static func keptForm(of cluster: Cluster, encoding: Encoding, previous: UserDataFormat?) -> UserDataFormat? {
    switch cluster.requestedForm {
    case .text: .text
    case .gzip: .gzip
    case .bundle: .bundled(.full)
    case nil where previous?.bundle == .monitoring && !cluster.hasMetrics: .gzip
    // With that encoding, both forms have the gzip file.
    case nil where previous == .gzip && encoding.isCompressed: nil
    case nil: previous
    }
  }

  private var isTooLarge: Bool {
    if errors.hasErrors { return errors.all.first?.id == .userDataTooLarge }
    if cluster.bundle == .fullWithMainSteps { return false }
    // A template that repeats the user-data for each node needs an S3 bucket. Prefer a bundle if it asks nothing of the user.
    return cluster.delivers(.cloudformation) && !cluster.usesAWSCLI && cluster.instanceProfile == nil
      && cluster.userDataFormat.isCompressed && !CloudFormation.canShareText(of: nodeGroups.map(\.document))
  }

  /// `earlier` is a complete attempt in the same form, whose manifest entries don't depend on the layout.
  private init(of cluster: Cluster, compose: ComposeFiles, encoding: Encoding, reusing earlier: UserDataPacker?) {
    self.cluster = cluster
    builder = UserDataBuilder(for: compose.nodes, in: cluster)
    manifestEntries = earlier?.manifestEntries ?? [:]
    var total = 0
    for (nodeGroup, nodes) in zip(cluster.nodeGroups, compose.nodes) {
      let template = LaunchTemplate(of: nodeGroup, in: cluster)
      let launchHash: String =
        earlier?.launchHashes[launchHashes.count] ?? addManifestEntries(of: nodes, by: template, compose: compose)
      launchHashes.append(launchHash)
      let userData = builder.userData(of: nodeGroup, nodes, launchHash: launchHash)
      total += userData.document.count
      if total * cluster.nodeGroups.count > Self.maxDocumentBytes * launchHashes.count {
        reportTotal()
        return
      }
      guard userData.isWithinSizeLimit else {
        reportSize(of: userData, node: nodeGroup.nodes[0].id)
        return
      }
      nodeGroups.append(RenderedNodeGroup(template: template, nodes: nodes, userData: userData, encoding: encoding))
    }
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
