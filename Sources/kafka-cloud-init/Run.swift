import Services
import Arguments
import Bootstrap
import Change
import Cluster
import Compose
import Findings
import Rendering
import Text
import YAML

/// The state of one command: the clusters named on the command line, and the diagnostics so far.
struct Run {
  let invocation: Invocation
  var diagnostics: Diagnostics
  private var pipeline: Pipeline
  private var earlier: EarlierOutputs
  /// Resolves the profiles against the output directory as it is now.
  private let resolve: () -> (Pipeline, EarlierOutputs, Diagnostics)
  /// The exit status, if reading the input has already failed.
  private let failure: ExitStatus?

  /// Reads the profiles and the upstream compose file that are named on the command line.
  init(_ invocation: Invocation) {
    self.invocation = invocation
    var input = Input(overrides: invocation.values(of: .set), delivery: invocation.values(of: .delivery))
    let ofArguments = input.diagnostics
    let profiles = invocation.operands.map { input.profile($0) }
    let upstream = invocation.value(of: .upstream).map { input.composeFile($0) }
    failure = ofArguments.hasErrors ? .usage : input.isUnreadable ? .inputOrOutput : nil
    resolve = {
      let earlier = EarlierOutputs(in: invocation.value(of: .output) ?? "output")
      var diagnostics = ofArguments
      let pipeline = Pipeline(
        profiles: profiles,
        upstream: upstream,
        precedent: { name in
          let output = earlier[name]
          // With `--stdout` and no previous render, don't apply the default `delivery`. Assume that the user will paste
          // the user-data into their own launch template.
          return invocation.has(.stdout) && output.deployment == nil ? nil : output.precedent
        },
        into: &diagnostics
      )
      return (pipeline, earlier, diagnostics)
    }
    (pipeline, earlier, diagnostics) = resolve()
  }

  /// Reads the output directory again, because another run may have replaced it before this run took the lock.
  mutating func reload() { (pipeline, earlier, diagnostics) = resolve() }

  /// The clusters whose profiles have no errors.
  var clusters: [Cluster] { pipeline.clusters }

  var hasErrors: Bool { diagnostics.hasErrors }

  var encoding: Encoding { invocation.value(of: .encoding) ?? .plain }

  var outputPath: String { earlier.path }

  func directory(of cluster: Cluster) -> String { earlier.directory(of: cluster.name) }

  /// Renders the node that `--node` selects, exactly as `render` would write it.
  ///
  /// If the cluster has only one node, `--node` is optional.
  mutating func renderedNode() -> (launch: RenderedLaunch, node: RenderedNode)? {
    guard let id = chosenNode()?.id, let fresh = rendering() else { return nil }
    // Read the previous output, because it can affect the generated files. Ignore its diagnostics, because checking
    // whether a change is safe is the job of `render` and `diff`.
    var ignored = Diagnostics()
    let rendering = hasEarlierOutput(fresh.cluster) ? renderings(into: &ignored).first ?? fresh : fresh
    for launch in rendering.launches {
      if let node = launch.nodes.first(where: { $0.node.id == id }) { return (launch, node) }
    }
    return nil
  }

  private mutating func chosenNode() -> ClusterNode? {
    guard clusters.count == 1 else {
      diagnostics.error(
        .whichNode,
        "`--stdout` prints one node, but \(clusters.count) profiles were given",
        at: nil,
        help: "specify only one profile"
      )
      return nil
    }
    let nodes = clusters[0].nodes
    let ids = nodes.count > 10 ? "\(nodes[0].id) to \(nodes[nodes.count - 1].id)" : listed(nodes.map { "\($0.id)" })
    if let wanted = invocation.value(of: .node) {
      if let node = nodes.first(where: { "\($0.id)" == wanted }) { return node }
      diagnostics.error(.unknownNode, "unknown node `\(wanted)`", at: nil, help: "valid ids: \(ids)")
    } else if nodes.count == 1 {
      return nodes[0]
    } else {
      diagnostics.error(
        .whichNode,
        "the cluster has \(nodes.count) nodes",
        at: nil,
        help: "select one with `--node`: \(ids)"
      )
    }
    return nil
  }

  /// Renders each cluster, and compares it with its previous output.
  ///
  /// Omits clusters that can't be rendered.
  mutating func renderings() -> [Rendering] {
    var found = diagnostics
    let renderings = renderings(into: &found)
    diagnostics = found
    for rendering in renderings { checkForeignFiles(rendering) }
    return renderings
  }

  private func renderings(into diagnostics: inout Diagnostics) -> [Rendering] {
    pipeline.renderings(by: Version.number, encoding: encoding, earlier: { earlier[$0.name] }, into: &diagnostics)
  }

  private func hasEarlierOutput(_ cluster: Cluster) -> Bool { earlier[cluster.name].deployment != nil }

  /// Reports conflicts between the generated files and the user's own files.
  ///
  /// There is a conflict if `render` would overwrite a user's file, or if a user's Terraform file clashes with the generated module.
  private mutating func checkForeignFiles(_ rendering: Rendering) {
    let directory = directory(of: rendering.cluster)
    if kind(at: directory) == nil { return }
    for name in (try? names(in: "\(directory)/terraform")) ?? [] where name.ends(with: ".tf") {
      let path = "\(directory)/terraform/\(name)"
      guard let bytes = try? readFile(path, .regular) else { continue }
      rendering.checkTerraform(Source(name: path, bytes: bytes), into: &diagnostics)
    }
    for file in rendering.files where !rendering.written.contains(file.path) {
      let path = "\(directory)/\(file.path)"
      guard kind(at: path) == .other, let old = try? readFile(path, .regular), old != file.bytes else { continue }
      diagnostics.error(
        .foreignFile,
        "\(path) was not generated by kafka-cloud-init, and would be overwritten",
        at: nil,
        help: "rename your file, or move it to another directory"
      )
    }
  }

  /// Renders the first cluster without comparing it with earlier output.
  mutating func rendering() -> Rendering? {
    pipeline.renderings(by: Version.number, encoding: encoding, into: &diagnostics).first
  }

  /// The files that `render` would add, change or remove.
  ///
  /// Throws if a file is unreadable, unless `ignoringUnreadable` is set.
  func changes(of rendering: Rendering, ignoringUnreadable: Bool = false) throws(FileError) -> [FileChange] {
    let directory = directory(of: rendering.cluster)
    var changes: [FileChange] = []
    func compare(_ path: String, with new: [UInt8]?) throws(FileError) {
      let place = "\(directory)/\(path)"
      var old: [UInt8]?
      do throws(FileError) {
        if kind(at: place) != nil { old = try readFile(place, .regular) }
      } catch {
        if !ignoringUnreadable { throw error }
      }
      changes += [FileChange(path, from: old, to: new)].compactMap(\.self)
    }
    let files = rendering.files
    for file in files { try compare(file.path, with: file.bytes) }
    let paths = Set(files.map(\.path))
    for path in try kafka_cloud_init.files(below: directory)
    where !paths.contains(path) && rendering.written.contains(path) {
      try compare(path, with: nil)
    }
    return changes
  }

  /// The steps that apply the changed files to the running nodes.
  func plan(of changes: [FileChange], _ rendering: Rendering) -> ChangePlan {
    ChangePlan(
      of: changes,
      in: directory(of: rendering.cluster),
      rendering.cluster,
      nodes: rendering.changes,
      order: rendering.order,
      isRefused: hasErrors
    )
  }

  /// Prints the diagnostics and returns the exit status.
  func finish() -> ExitStatus {
    report(diagnostics.all, color: invocation.value(of: .color) ?? .auto)
    return status
  }

  var status: ExitStatus {
    failure ?? (hasErrors ? .failure : .success)
  }
}

extension WrittenFiles {
  /// Reads the previous output in a directory.
  ///
  /// Throws if the directory can't be read. Without its contents, there is no way to tell generated files from the user's files.
  init(in directory: String) throws(FileError) {
    let record = "\(directory)/\(RenderManifest.path)"
    let names = kind(at: directory) == nil ? [] : try kafka_cloud_init.names(in: directory)
    self.init(record: kind(at: record) == nil ? nil : try readFile(record, .regular), names: names) { path in
      try? readFile("\(directory)/\(path)", .regular)
    }
  }
}

/// Reads each cluster's earlier output on first use, and caches it.
private final class EarlierOutputs {
  /// The output path, which may end with a slash.
  let path: String
  private var known: [String: EarlierOutput] = [:]

  init(in path: String) { self.path = path }

  func directory(of cluster: String) -> String { path.ends(with: "/") ? path + cluster : "\(path)/\(cluster)" }

  subscript(cluster: String) -> EarlierOutput {
    if let output = known[cluster] { return output }
    let output = EarlierOutput(directory: directory(of: cluster))
    known[cluster] = output
    return output
  }
}

extension EarlierOutput {
  init(directory: String) {
    self.init(folder: directory, names: (try? kafka_cloud_init.names(in: directory)) ?? []) { path in
      let path = "\(directory)/\(path)"
      if kind(at: path) == nil { return nil }
      do throws(FileError) {
        return .success(try readFile(path, .regular))
      } catch {
        return .failure(Diagnostic(error, at: nil))
      }
    }
  }
}
