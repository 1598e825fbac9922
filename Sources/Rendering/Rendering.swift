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

/// What a cluster's folder gets: everything is decided and checked, and `files` are made as their bytes are asked for.
package struct Rendering: Sendable {
  /// The cluster.
  package let cluster: Cluster
  /// What is launched, in the order of the cluster's launches.
  package let launches: [RenderedLaunch]
  /// What to do for the change beside what each node needs.
  package let order: ChangeOrder
  /// What changes about each node that the folder has, by its broker id.
  package private(set) var changes: [Int: NodeChange] = [:]
  /// Which files of the folder are the program's.
  package let written: WrittenFiles
  /// What each node is given, by its broker id.
  private(set) var given: [Int: Mapping] = [:]
  /// The files of the cluster's folder.
  package private(set) var files: [OutputFile] = []
  /// The support functions and the bundle.
  let builder: UserDataBuilder
  /// The version of the program.
  let program: String
  /// The compose file that was given, if one was.
  let upstream: Source?
  /// What tools with a state of their own have in the folder.
  let earlier: DeployedFiles
  /// The folder, as the operator knows it.
  let folder: String

  /// Renders a cluster; nil after errors that leave nothing to show.
  ///
  /// The findings come before any file: first those about the folder, then those about the compose files, about what lies
  /// between the folder and these, and about their size. A change that is refused is an error, and its files can be made
  /// all the same.
  /// - Parameters:
  ///   - cluster: the cluster.
  ///   - program: the version of the program.
  ///   - upstream: the compose file to start from instead of the release's own.
  ///   - encoding: the form of the user-data.
  ///   - earlier: what the folder has; nil compares with nothing.
  ///   - diagnostics: where to report.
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
    // Whoever runs a cluster has made its names lead to it already.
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
      // Whoever lacks files is told so already.
      if found.all.contains(where: { $0.severity == .error && $0.id != .missingEarlierOutput }) {
        found.note(.neverLaunched, "not launched yet? Remove \(deployment.folder) and render again", at: nil)
      }
      diagnostics.append(contentsOf: found)
    } else if earlier != nil {
      Self.checkName(of: cluster, into: &diagnostics)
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
    var parts: [Int: FittingParts] = [:]
    for (launch, mark) in zip(launches, fitted.marks) {
      for node in launch.nodes {
        parts[node.node.id] = FittingParts(launch: mark, composeFile: node.composeFile, acls: cluster.aclsFile)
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

  /// The name of a file without its folders.
  static func fileName(of source: Source) -> String { String(source.name.split(at: "/").last ?? "") }

  /// Finds what changes about the nodes that are there; each keeps its boot steps until it is replaced, and what else still fits.
  private mutating func compare(
    _ after: [NodeFacts],
    with before: Deployment,
    _ record: ClusterRecord,
    acls: [UInt8],
    keeping parts: inout [Int: FittingParts]
  ) {
    let files = Dictionary(after.map { ($0.id, $0.composeFile) }) { first, _ in first }
    let old = Dictionary(before.nodes.map { ($0.id, $0.composeFile) }) { first, _ in first }
    for (id, new) in given {
      guard let before = old[id], let after = files[id], let facts = record.nodes[id] else { continue }
      let change = NodeChange(composeFile: (before, after), facts: (facts, new))
      changes[id] = change
      if change.action != .replacement { given[id]?[NodeChange.stepsKey] = facts[NodeChange.stepsKey] }
      let composeFile = old[id]?.mark?.source.bytes ?? []
      parts[id]?.add(FittingParts(given: facts, composeFile: composeFile, acls: acls), through: change)
    }
  }

  /// What a compose file of the operator's says of the brokers goes without it, their retention say.
  private static func reportGone(_ upstream: String, of cluster: Cluster, into diagnostics: inout Diagnostics) {
    diagnostics.warning(
      .upstreamGone,
      "the nodes' files were made of `\(upstream)`, and what that says and the profile doesn't would be gone from them",
      at: cluster.mark,
      help: "give it again: `--upstream FILE`"
    )
  }

  private func reportBundle(into diagnostics: inout Diagnostics) {
    let what = cluster.bundle == .full ? "part of their configuration" : "the dashboard and alerts"
    diagnostics.note(
      .bundleNeeded,
      "the user-data is too large even as gzip, so the nodes download \(what) from Parameter Store. Their instance role "
        + "must be able to read it, and `cluster.sh launch` or `cluster.sh upload-bundle` must upload \(NodeBundle.path) first",
      at: cluster.mark
    )
  }

  /// The largest template that CloudFormation takes, from S3 (AWS CloudFormation user guide, "Quotas").
  private static let largestStoredTemplate = 1 << 20
  /// The most entries that it takes of a section.
  private static let mostEntries = [("Resources", 500), ("Parameters", 200), ("Outputs", 200)]

  private func checkTemplate(into diagnostics: inout Diagnostics) {
    // A few launches can't be too much.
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
      "the CloudFormation template has \(what), and AWS takes \(most)",
      at: cluster.forms.first { $0.value == .cloudformation }?.mark ?? cluster.mark,
      help: "write `terraform` in its place, or `identity: volume`, with which all nodes have one user-data"
    )
  }

  /// Warns of a name that others have too, as long as nothing is rendered: a cluster that runs can't change it.
  private static func checkName(of cluster: Cluster, into diagnostics: inout Diagnostics) {
    if cluster.givenID != nil || !Cluster.shippedNames.contains(cluster.name) { return }
    diagnostics.warning(
      .sharedName,
      "the program comes with a profile called `\(cluster.name)`, and two clusters of one name in an account take each "
        + "other's volumes",
      at: cluster.mark,
      help: "choose another name"
    )
  }

  // MARK: Sizes

  /// The launch with the largest document, the first of several; nil when all are empty.
  package var largest: RenderedLaunch? {
    launches.max { $0.document.count < $1.document.count }
  }

  /// The bytes that EC2 would count of each launch's user-data as gzip.
  package var compressedSizes: [Int] {
    launches.map(\.compressed.count)
  }
}
