import Catalog
package import Change
package import Cluster
package import Delivery
package import Findings
import Services
import Text
import YAML

/// What an earlier run left in a cluster's folder, as far as a rendering depends on it.
package struct EarlierOutput: Sendable {
  /// Where the CloudFormation template is.
  static let cloudFormationPath = "cloudformation.yaml"

  /// The folder, as the operator knows it.
  let folder: String
  /// What is known of the nodes; nil when the folder has no cluster.
  package let deployment: Deployment?
  /// What its record says, or would say.
  let record: ClusterRecord?
  /// The list of users and ACLs; nothing where there is none.
  let acls: [UInt8]
  /// What tools with a state of their own have there.
  package let files: DeployedFiles
  /// Which files of the folder are the program's.
  let written: WrittenFiles
  /// What is wrong with the files, each an error: without them nobody knows what runs.
  package let findings: Diagnostics

  /// Reads what is there.
  /// - Parameters:
  ///   - folder: the folder, as the operator knows it.
  ///   - names: the names in it.
  ///   - read: the bytes of the file at a path in the folder, or why they can't be read; nil when there is none.
  package init(folder: String, names: [String], read: (String) -> Result<[UInt8], Diagnostic>?) {
    self.folder = folder
    var findings = Diagnostics()
    func text(_ path: String) -> Source? {
      switch read(path) {
      case nil: return nil
      case .failure(let finding): findings.append(finding)
      case .success(let bytes):
        let source = Source(name: "\(folder)/\(path)", bytes: FileChange.text(bytes))
        guard let damage = Damage(of: source) else { return source }
        findings.error(.unreadableEarlierOutput, damage.message, at: damage.mark, help: damage.help)
      }
      return nil
    }
    func document(_ path: String) -> Node? {
      guard let source = text(path) else { return nil }
      var found = Diagnostics()
      // JSON is YAML.
      let document = Node.parse(source, limit: .answer, into: &found)
      if document?.mapping == nil {
        findings.error(
          .unreadableEarlierOutput,
          "this isn't what the program wrote, so it isn't known what runs",
          at: found.all.first?.mark ?? SourceMark(source: source, line: 1, column: 1),
          help: Damage.restoring(source.name),
          notes: found.all.map { Diagnostic.Note($0.message, at: $0.mark) }
        )
      }
      return document
    }

    acls = (try? read("acls")?.get()) ?? []
    files = DeployedFiles(
      terraform: Terraform.kept.map(\.path).compactMap(document),
      terraformVariables: document(Terraform.File.rootVariables.path),
      cloudFormation: document(Self.cloudFormationPath),
      isOlderThanCommands: ReleasedFolder.hasCluster(names)
        && !names.contains { $0.isSame(as: ClusterScript.placeOfLaunch) }
        && (try? read(ClusterScript.path)?.get()).map(ClusterScript.followsOlder) ?? true
    )
    let isReleased = ReleasedFolder.isLast(names) { try? read($0)?.get() }
    let tree = document(ClusterRecord.path)
    let last = tree.flatMap(ClusterRecord.init)
    if let tree, !isReleased {
      // Only the release that introduced cluster.sh wrote a manifest without accepted hashes.
      let hasScript = names.contains { $0.isSame(as: ClusterScript.path) }
      record = last.map { last in
        hasScript ? FittingParts.addingLaunchHashes(to: last) { try? read($0)?.get() } : last
      }
      let format = tree.mapping?["format"]
      if record == nil || format?.scalar.flatMap({ Int($0.text) }) ?? .max > ClusterRecord.format {
        findings.error(
          .unreadableEarlierOutput,
          "this record has a form that this version of the program doesn't know",
          at: format?.mark ?? tree.mark,
          help:
            "use the version that wrote it, or a later one; if the file was changed by hand, \(Damage.restoring("\(folder)/\(ClusterRecord.path)"))"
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
          "this is no compose file of a broker, so it isn't known what runs on node \(id)",
          at: file.mark?.firstCharacter,
          help: Damage.restoring("\(folder)/\(path)")
        )
      }
      nodes += [node].compactMap(\.self)
    }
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
    deployment.vpc = files.vpc
    deployment.makesSecurityGroup = files.makesSecurityGroup
    self.deployment = deployment
  }

  /// What the cluster had, for what its profile leaves open; nil when the files don't tell.
  package var precedent: Precedent? {
    guard let deployment else { return findings.hasErrors ? nil : Precedent.none }
    let told = (record?.texts("delivery") ?? []).compactMap(DeliveryForm.init)
    let forms = DeliveryForm.allCases.filter { (told + deployment.makers).contains($0) }
    let services = deployment.nodes.flatMap(\.running)
    return Precedent(
      // What makes groups may have made the instances.
      forms: forms.isEmpty ? [.launchTemplate] : forms.filter(\.hasGroups) + forms.filter { !$0.hasGroups },
      services: Service.all.filter(services.contains)
    )
  }
}

/// What can have happened to a file since the program wrote it, so that it no longer says what runs.
private struct Damage {
  let message: String
  let mark: SourceMark
  let help: String

  /// How to get a file back.
  static func restoring(_ path: String) -> String {
    "put back the last version, by `git checkout HEAD -- \(path)` or from a backup"
  }

  /// Finds the damage of a file; nil for a whole one.
  init?(of source: Source) {
    let bytes = source.bytes
    func mark(_ line: Int) -> SourceMark { SourceMark(source: source, line: line, column: 1) }
    if bytes.allSatisfy({ $0 == UInt8(ascii: "\n") }) {
      self.init(message: "the file is empty", mark: mark(1), help: Self.restoring(source.name))
    } else if bytes.contains(0) {
      let help = "save it as UTF-8, or \(Self.restoring(source.name))"
      self.init(message: "the file isn't text in UTF-8", mark: mark(1), help: help)
    } else if bytes.starts(with: "version https://git-lfs.github.com/".utf8) {
      self.init(
        message: "Git LFS has the file, and this is a pointer to it",
        mark: mark(1),
        help: "get the file: `git lfs pull`"
      )
    } else {
      let lines = bytes.lines
      let marks = ["<<<<<<<", "|||||||", ">>>>>>>"].map { Array($0.utf8) }
      guard let line = lines.firstIndex(where: { line in marks.contains { line.starts(with: $0) } }) else { return nil }
      self.init(
        message: "the file has the marks of a merge conflict, so it isn't known what runs",
        mark: mark(line + 1),
        help:
          "take the side that the nodes have: `git checkout --ours \(source.name)` or `git checkout --theirs \(source.name)`"
      )
    }
  }

  private init(message: String, mark: SourceMark, help: String) {
    self.message = message
    self.mark = mark
    self.help = help
  }
}
