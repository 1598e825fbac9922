import Catalog
import Services
package import Bootstrap
package import Cluster
package import Change
import Compose
import Delivery
package import Findings
import Text
package import YAML

/// A cluster that has been rendered and checked.
///
/// The contents of `files` are generated on demand.
package struct Rendering: Sendable {
  package let cluster: Cluster
  /// The rendered launch templates, in the same order as `cluster.launches`.
  package let launches: [RenderedLaunch]
  /// The cluster-wide steps that are needed to apply a change.
  ///
  /// For the action that each node needs, see `changes`.
  package let order: ChangeOrder
  /// The change to each previously rendered node, by broker id.
  package private(set) var changes: [Int: NodeChange] = [:]
  /// The files in the output directory that this program generated.
  package let written: WrittenFiles
  /// Each node's entry in the render manifest, by broker id.
  private(set) var given: [Int: Mapping] = [:]
  package private(set) var files: [OutputFile] = []
  /// Builds the user-data, support.sh, and the bundle that nodes download at boot.
  let builder: UserDataBuilder
  /// The version of kafka-cloud-init.
  let program: String
  /// The compose file passed with `--upstream`, if any.
  let upstream: Source?
  /// The Terraform and CloudFormation files of the previous render.
  let earlier: DeployedFiles
  /// The output directory's path, as shown to the user.
  let folder: String

  /// Renders a cluster, or returns nil if errors prevent rendering.
  ///
  /// All diagnostics are reported before any file is generated, in this order: the output directory, the compose files, the changes since
  /// the previous render, and size limits. A rejected change is an error, but its files can still be generated.
  /// - Parameters:
  ///   - cluster: the resolved profile.
  ///   - program: the version of kafka-cloud-init.
  ///   - upstream: the compose file to start from instead of the release's own.
  ///   - encoding: the requested user-data encoding.
  ///   - earlier: the previous render; nil skips the comparison.
  ///   - diagnostics: receives errors, warnings and notes.
  package init?(
    of cluster: Cluster,
    by program: String,
    upstream: Node? = nil,
    encoding: Encoding = .plain,
    earlier: EarlierOutput? = nil,
    into diagnostics: inout Diagnostics
  ) {
    if let earlier { diagnostics.append(contentsOf: earlier.findings) }
    var cluster = cluster
    // If a running cluster has no hosted zone, don't create one. Its host names already resolve some other way.
    if cluster.madeZone != nil, let deployment = earlier?.deployment, deployment.hostedZone == nil {
      cluster.hostedZone = nil
    }
    var after: [NodeFacts] = []
    var files: [Int: Node] = [:]
    let old = Dictionary((earlier?.deployment?.nodes ?? []).map { ($0.id, $0.composeFile) }) { first, _ in first }
    let nodes = Self.nodes(of: cluster, upstream: upstream, into: &diagnostics) { node, file in
      if let old = old[node.id], let given = earlier?.record?.nodes[node.id] {
        file = NodeChange.fitting(file, to: old, given: given)
      }
      files[node.id] = file
      guard earlier?.deployment != nil else { return }
      after += [NodeFacts(id: node.id, composeFile: file)].compactMap(\.self)
    }
    guard let nodes else { return nil }
    let rendered = nodes.flatMap(\.self)
    cluster.pull(rendered.flatMap(\.images))
    cluster.networkCount = rendered.map(\.networkCount).max() ?? 1
    let fitted = FittedLaunches.first(of: cluster, nodes: nodes, composeFiles: files, encoding: encoding)
    if !fitted.errors.hasErrors { cluster = fitted.cluster }
    var order = ChangeOrder()
    if let deployment = earlier?.deployment {
      var found = Diagnostics()
      order = ChangeCheck.check(from: deployment, to: after, of: cluster, into: &found)
      cluster.stage = order.stage
      // If a change is rejected, add a note on how to start over. A `missingEarlierOutput` error needs no such note,
      // because it includes its own advice.
      if found.all.contains(where: { $0.severity == .error && $0.id != .missingEarlierOutput }) {
        found.note(
          .neverLaunched,
          "if this cluster was never launched, remove \(deployment.folder) and render again",
          at: nil
        )
      }
      diagnostics.append(contentsOf: found)
    } else if earlier != nil {
      Self.checkName(of: cluster, into: &diagnostics)
      if let migration = cluster.migration, earlier?.findings.hasErrors != true {
        diagnostics.error(
          .stageOrder,
          "`migration` is set, but \(earlier?.folder ?? "") does not contain the output of an existing cluster",
          at: migration.mark,
          help: "restore that directory from git or a backup. For a new cluster, remove `migration` and `zookeeper`"
        )
      }
    }
    diagnostics.append(contentsOf: fitted.errors)
    if fitted.errors.hasErrors || earlier?.findings.hasErrors == true { return nil }
    self.cluster = cluster
    launches = fitted.launches
    builder = fitted.builder
    given = fitted.given
    self.order = order
    self.program = program
    self.upstream = upstream?.mark?.source
    folder = earlier?.folder ?? "output/\(cluster.name)"
    self.earlier = earlier?.files ?? DeployedFiles(terraform: [], cloudFormation: nil)
    written = earlier?.written ?? WrittenFiles(nil, names: [], isReleased: false)
    var parts: [Int: AcceptedHashes] = [:]
    for (launch, mark) in zip(launches, fitted.marks) {
      for node in launch.nodes {
        parts[node.node.id] = AcceptedHashes(launch: mark, composeFile: node.composeFile, acls: cluster.aclsFile)
      }
    }
    if let deployment = earlier?.deployment, let record = earlier?.record {
      compare(after, with: deployment, record, acls: earlier?.acls ?? [], keeping: &parts)
      if upstream == nil, let name = record.facts["upstream"]?.mapping?["name"]?.scalar?.text {
        Self.reportGone(name, of: cluster, into: &diagnostics)
      }
    }
    for (id, parts) in parts { for (key, value) in parts.entries { given[id]?[key] = value } }
    self.files = makeFiles()
    if cluster.bundle != nil { reportBundle(into: &diagnostics) }
    checkTemplate(into: &diagnostics)
    AccessPolicy.checkSize(in: cluster, into: &diagnostics)
  }

  /// The last component of the source's path.
  static func fileName(of source: Source) -> String { String(source.name.split(at: "/").last ?? "") }

  /// Computes the change to each existing node.
  ///
  /// A node keeps running its current boot steps until its instance is replaced. If the change doesn't affect a file on
  /// the node, that file's old hash still counts as up to date.
  private mutating func compare(
    _ after: [NodeFacts],
    with before: Deployment,
    _ record: RenderManifest,
    acls: [UInt8],
    keeping parts: inout [Int: AcceptedHashes]
  ) {
    let files = Dictionary(after.map { ($0.id, $0.composeFile) }) { first, _ in first }
    let old = Dictionary(before.nodes.map { ($0.id, $0.composeFile) }) { first, _ in first }
    for (id, new) in given {
      guard let before = old[id], let after = files[id], let facts = record.nodes[id] else { continue }
      let change = NodeChange(composeFile: (before, after), facts: (facts, new))
      changes[id] = change
      if change.action != .replacement { given[id]?[NodeChange.stepsKey] = facts[NodeChange.stepsKey] }
      let composeFile = old[id]?.mark?.source.bytes ?? []
      parts[id]?.add(AcceptedHashes(given: facts, composeFile: composeFile, acls: acls), through: change)
    }
  }

  /// Warns that the previous render used `--upstream` but this one doesn't.
  ///
  /// The nodes would lose the settings from the upstream compose file, such as retention.
  private static func reportGone(_ upstream: String, of cluster: Cluster, into diagnostics: inout Diagnostics) {
    diagnostics.warning(
      .upstreamGone,
      "the previous render used `\(upstream)`; without `--upstream`, the nodes lose that file's settings",
      at: cluster.mark,
      help: "pass the file again with `--upstream FILE`"
    )
  }

  private func reportBundle(into diagnostics: inout Diagnostics) {
    let what = cluster.bundle == .full ? "part of their configuration" : "the dashboard and alerts"
    diagnostics.note(
      .bundleNeeded,
      "the user-data is too large even as gzip, so the nodes download \(what) from Parameter Store. Their instance role "
        + "needs read access. Before they boot, upload \(NodeBundle.path) with `cluster.sh launch` or `cluster.sh upload-bundle`",
      at: cluster.mark
    )
  }

  /// CloudFormation's size limit in bytes for a template stored in S3 (AWS CloudFormation user guide, "Quotas").
  private static let largestStoredTemplate = 1 << 20
  /// The maximum number of entries that CloudFormation allows in each section of a template.
  private static let mostEntries = [("Resources", 500), ("Parameters", 200), ("Outputs", 200)]

  private func checkTemplate(into diagnostics: inout Diagnostics) {
    // Check only clusters with more than 16 launch templates. Smaller clusters never reach CloudFormation's limits.
    guard cluster.delivers(.cloudformation), launches.count > 16 else { return }
    let template = template(asGzip: true)
    let excess = Self.mostEntries.compactMap { section, most -> (what: String, most: Int)? in
      let count = template.sections[section]?.mapping?.entries.count ?? 0
      return count > most ? ("\(count) \(section.lowercased())", most) : nil
    }
    let size = excess.isEmpty ? template.bytes().count : 0
    guard
      let (what, most) = excess.first
        ?? (size > Self.largestStoredTemplate ? ("\(size) bytes", Self.largestStoredTemplate) : nil)
    else { return }
    diagnostics.error(
      .templateTooLarge,
      "the CloudFormation template has \(what), but the AWS limit is \(most)",
      at: cluster.forms.first { $0.value == .cloudformation }?.mark ?? cluster.mark,
      help: "use `terraform` instead, or set `identity: volume` so that all nodes share the same user-data"
    )
  }

  /// Warns if the cluster uses the name of a built-in profile.
  ///
  /// The warning appears only on the first render, because a running cluster cannot be renamed.
  private static func checkName(of cluster: Cluster, into diagnostics: inout Diagnostics) {
    if cluster.givenID != nil || !Cluster.shippedNames.contains(cluster.name) { return }
    diagnostics.warning(
      .sharedName,
      "`\(cluster.name)` is the name of an example profile; two clusters with the same name in one AWS account can "
        + "claim each other's volumes",
      at: cluster.mark,
      help: "choose another name"
    )
  }

  // MARK: Sizes

  /// The launch template with the largest user-data; nil if there are no launch templates.
  ///
  /// In a tie, the first one wins.
  package var largest: RenderedLaunch? {
    launches.max { $0.document.count < $1.document.count }
  }

  /// The size in bytes of each launch template's user-data after gzip compression.
  package var compressedSizes: [Int] {
    launches.map(\.compressed.count)
  }
}
