import Catalog
package import Change
package import Cluster
package import Delivery
package import Findings
import Operations
import Services
import Text
import YAML

/// The output of the previous render, which is an input to the next render.
package struct EarlierOutput: Sendable {
  static let cloudFormationPath = "cloudformation.yaml"

  /// The directory's path, for messages.
  let folder: String
  /// The running nodes; nil if the directory has no cluster.
  package let deployment: Deployment?
  /// The render manifest, which is reconstructed if kafka-cloud-init 0.1 or 0.2 wrote the directory.
  let record: RenderManifest?
  /// The list of users and ACLs; empty if there is none.
  let acls: [UInt8]
  /// The Terraform and CloudFormation files.
  package let files: DeployedFiles
  /// The files that kafka-cloud-init generated, as opposed to the user's own files.
  let written: WrittenFiles
  /// An error for each damaged file.
  ///
  /// If any file is damaged, changes to the cluster can't be checked.
  package let findings: Diagnostics

  /// Reads an output directory.
  /// - Parameters:
  ///   - folder: the directory's path, for messages.
  ///   - names: the directory's entries.
  ///   - read: returns a file's bytes or a read error; nil if the file does not exist.
  package init(folder: String, names: [String], read: (String) -> Result<[UInt8], Diagnostic>?) {
    self.folder = folder
    var findings = Diagnostics()
    // Report a file that can't be read. Treating it as missing would silently change the next render.
    func bytes(_ path: String) -> [UInt8]? {
      let result = read(path)
      if case .failure(let finding) = result { findings.append(finding) }
      return try? result?.get()
    }
    func text(_ path: String) -> Source? {
      guard let bytes = bytes(path) else { return nil }
      let source = Source(name: "\(folder)/\(path)", bytes: FileChange.text(bytes))
      guard let damage = Damage(of: source) else { return source }
      findings.error(.unreadableEarlierOutput, damage.message, at: damage.mark, help: damage.help)
      return nil
    }
    func document(_ path: String) -> Node? {
      guard let source = text(path) else { return nil }
      var found = Diagnostics()
      // Parse JSON with the YAML parser, since JSON is valid YAML.
      let document = Node.parse(source, limit: .answer, into: &found)
      if document?.mapping == nil {
        findings.error(
          .unreadableEarlierOutput,
          "this file is not in the generated format, so changes to the running cluster can't be checked",
          at: found.all.first?.mark ?? SourceMark(source: source, line: 1, column: 1),
          help: Damage.restoring(source.name),
          notes: found.all.map { Diagnostic.Note($0.message, at: $0.mark) }
        )
      }
      return document
    }

    acls = bytes("acls") ?? []
    // Don't call `bytes` in an operand of `&&`. It captures the variable `findings`, and the optimizer of Swift 6.3.1
    // frees that variable's box on the path that skips the operand.
    var isOlderThanCommands = false
    if ReleasedFolder.hasCluster(names), !names.contains(where: { $0.isSame(as: ClusterScript.placeOfLaunch) }) {
      let script = bytes(ClusterScript.path)
      isOlderThanCommands = script.map(ClusterScript.followsOlder) ?? true
    }
    var files = DeployedFiles(
      terraform: Terraform.kept.map(\.path).compactMap(document),
      terraformVariables: document(Terraform.File.rootVariables.path),
      cloudFormation: document(Self.cloudFormationPath),
      isOlderThanCommands: isOlderThanCommands
    )
    if names.contains(where: { $0.isSame(as: ClusterScript.placeOfLaunch) }) {
      files.features = OperatorPolicy.Feature.all(
        inPolicy: document(OperatorPolicy.path),
        cloudFormation: files.cloudFormation,
        terraform: files.terraform
      )
    }
    self.files = files
    let isReleased = ReleasedFolder.isLast(names) { try? read($0)?.get() }
    let tree = document(RenderManifest.path)
    let last = tree.flatMap(RenderManifest.init)
    if let tree, !isReleased {
      // Compute the launch template hashes if they are missing. The first version of this program that generated
      // cluster.sh did not record them.
      let hasScript = names.contains { $0.isSame(as: ClusterScript.path) }
      record = last.map { last in
        hasScript ? AcceptedHashes.addingLaunchHashes(to: last) { try? read($0)?.get() } : last
      }
      let format = tree.mapping?["format"]
      if record == nil || format?.scalar.flatMap({ Int($0.text) }) ?? .max > RenderManifest.format {
        findings.error(
          .unreadableEarlierOutput,
          "this version of the program doesn't support the format of this render manifest",
          at: format?.mark ?? tree.mark,
          help:
            "use the version that wrote the file, or a later version; if the file was edited by hand, \(Damage.restoring("\(folder)/\(RenderManifest.path)"))"
        )
      }
    } else if !findings.hasErrors, ReleasedFolder.hasCluster(names) {
      record = ReleasedFolder.record(names: names, text: { text($0)?.bytes }, document: document)
    } else {
      record = nil
    }
    written = WrittenFiles(last, names: names, isReleased: isReleased)
    var nodes: [NodeFacts] = []
    for id in record?.nodes.keys.sorted() ?? [] {
      let path = "broker-\(id)/docker-compose.yml"
      guard let file = document(path) else { continue }
      let node = NodeFacts(id: id, composeFile: file)
      if node == nil && file.mapping != nil {
        findings.error(
          .unreadableEarlierOutput,
          "this is not a broker's compose file, so changes to node \(id) can't be checked",
          at: file.mark?.firstCharacter,
          help: Damage.restoring("\(folder)/\(path)")
        )
      }
      nodes += [node].compactMap(\.self)
    }
    // Read the list of topics. Don't treat an empty file as damaged, because the user may delete lines from it.
    let topics = bytes(Topic.fileName).map { String(decoding: FileChange.text($0), as: UTF8.self) } ?? ""
    let history = bytes(ClusterScript.placeOfLaunch)
    self.findings = findings
    guard let record, !record.nodes.isEmpty, !findings.hasErrors else {
      deployment = nil
      return
    }
    var deployment = Deployment(folder: folder, nodes: nodes, record: record)
    deployment.makers =
      files.makers + (record.texts("delivery")?.contains { $0.isSame(as: "autoscaling") } == true ? [.autoscaling] : [])
    if !files.volumes.isEmpty {
      deployment.volumes = files.volumes
      deployment.claimsVolumes = deployment.claimsVolumes ?? true
    }
    deployment.topics = topics.split(at: "\n").compactMap(Topic.init)
    deployment.stage = StageRecord(manifest: record, history: history ?? [])
    deployment.vpc = files.vpc
    deployment.makesSecurityGroup = files.makesSecurityGroup
    self.deployment = deployment
  }

  /// The values from the previous render that fill in settings missing from the profile.
  ///
  /// Nil if the previous files are damaged.
  package var precedent: PreviousRender? {
    guard let deployment else { return findings.hasErrors ? nil : PreviousRender.none }
    let told = (record?.texts("delivery") ?? []).compactMap(DeliveryForm.init)
    let forms = DeliveryForm.allCases.filter { (told + deployment.makers).contains($0) }
    let services = deployment.nodes.flatMap(\.running)
    var previous = PreviousRender(
      // If a `delivery` method creates Auto Scaling groups, list it first. That method probably launched the running instances.
      forms: forms.isEmpty ? [.launchTemplate] : forms.filter(\.hasGroups) + forms.filter { !$0.hasGroups },
      services: Service.all.filter(services.contains)
    )
    previous.quorum = deployment.quorum
    previous.release = record?.text("release").flatMap(Release.named)
    previous.migration = deployment.migration
    previous.topics = deployment.topics
    return previous
  }
}

/// A problem that makes a generated file unreadable, such as merge conflict markers.
private struct Damage {
  let message: String
  let mark: SourceMark
  let help: String

  static func restoring(_ path: String) -> String {
    "restore it with `git checkout HEAD -- \(path)` or from a backup"
  }

  /// Detects damage; nil if the file is intact.
  init?(of source: Source) {
    let bytes = source.bytes
    func mark(_ line: Int) -> SourceMark { SourceMark(source: source, line: line, column: 1) }
    if bytes.allSatisfy({ $0 == UInt8(ascii: "\n") }) {
      self.init(message: "the file is empty", mark: mark(1), help: Self.restoring(source.name))
    } else if bytes.contains(0) {
      let help = "save it as UTF-8, or \(Self.restoring(source.name))"
      self.init(message: "the file is not UTF-8 text", mark: mark(1), help: help)
    } else if bytes.starts(with: "version https://git-lfs.github.com/".utf8) {
      self.init(
        message: "the file is a Git LFS pointer",
        mark: mark(1),
        help: "run `git lfs pull`"
      )
    } else {
      let lines = bytes.lines
      let marks = ["<<<<<<<", "|||||||", ">>>>>>>"].map { Array($0.utf8) }
      guard let line = lines.firstIndex(where: { line in marks.contains { line.starts(with: $0) } }) else { return nil }
      self.init(
        message: "the file has merge conflict markers, so changes to the running cluster can't be checked",
        mark: mark(line + 1),
        help:
          "keep the side of the merge that is deployed on the nodes: `git checkout --ours \(source.name)` or `git checkout --theirs \(source.name)`"
      )
    }
  }

  private init(message: String, mark: SourceMark, help: String) {
    self.message = message
    self.mark = mark
    self.help = help
  }
}
