import Catalog
package import Cluster
package import Compose
import Services
import Text
import YAML

/// The user-data of one launch template: a `#cloud-config` document.
package struct UserData: Sendable {
  /// EC2's size limit for user-data, in bytes before base64 encoding (Amazon EC2 user guide, "Work with instance user data").
  package static let limit = 16_384

  /// The document, as cloud-init reads it.
  package let document: [UInt8]
  /// The document as gzip; nil in the text form.
  package let gzip: [UInt8]?
  fileprivate let header: [String]
  fileprivate let tree: Mapping

  /// Whether the user-data fits EC2's size limit.
  package var isWithinSizeLimit: Bool { (gzip ?? document).count <= Self.limit }

  /// The size in bytes of each embedded file, and of each other top-level section of the user-data.
  package var sizesByPart: [(name: String, size: Int)] {
    (tree["write_files"]?.sequence ?? []).map { ($0.mapping?["path"]?.scalar?.text ?? "", $0.yamlBytes.count) }
      + tree.entries.dropFirst().map { ($0.key, $0.value.yamlBytes.count) }
  }

  /// The name and description of each boot step that the given nodes run.
  package static func steps(of nodes: [RenderedNode], in cluster: Cluster) -> [(step: String, text: String)] {
    BootPart.needed(by: nodes, in: cluster).filter(\.isStep).map { ($0.name, $0.summary) }
  }

  /// Writes the document as YAML.
  ///
  /// libyaml can't write comments, so the header comments are prepended to its output.
  fileprivate init(header: [String], tree: Mapping, isCompressed: Bool) {
    let comments = header + (isCompressed ? ["Paste the gzip file instead."] : [])
    document =
      Array("#cloud-config\n\(comments.map { "# \($0)\n" }.joined())".utf8) + YAMLNode(.mapping(tree)).yamlBytes
    gzip = isCompressed ? Bootstrap.gzip(document) : nil
    self.header = header
    self.tree = tree
  }
}

/// Builds the user-data of a cluster's launch templates, and stores the parts that they share.
package struct UserDataBuilder: Sendable {
  /// The name of the shell file with the support functions, both in /etc/kafka-node and in the output directory.
  package static let supportName = "support.sh"

  /// The content that nodes download at boot because it doesn't fit in the user-data; nil if everything fits.
  package let bundle: NodeBundle?
  private let cluster: Cluster
  private let script: BootScript
  private let isCompressed: Bool
  /// The first commands of `runcmd`.
  private let startCommands: [String]
  /// The files that are the same on all nodes.
  private let commonFiles: [YAMLNode]

  /// The source of support.sh, including its comments.
  package var supportSource: String { script.source }

  /// Prepares the parts of the user-data that all launch templates share.
  ///
  /// `nodeGroups` has one list of nodes for each launch template.
  package init(for nodeGroups: [[RenderedNode]], in cluster: Cluster) {
    self.cluster = cluster
    isCompressed = cluster.userDataFormat.isCompressed
    let networkCount: Int = nodeGroups.joined().map(\.networkCount).max() ?? 1
    let systemFiles: [NodeFile] = SystemFiles.all(of: cluster, networkCount: networkCount)
    let installed: [NodeFile] = systemFiles.filter { Self.canBeInstalledLater($0, in: cluster) }
    startCommands = installed.isEmpty ? SystemFiles.commands(of: cluster) : ["kafka-node units"]
    let script: BootScript = BootScript(
      for: nodeGroups.flatMap(\.self),
      in: cluster,
      installer: installed.isEmpty ? nil : SystemFiles.installer(of: installed, in: cluster)
    )
    self.script = script
    let acls = NodeFile.acls(of: cluster)
    bundle = cluster.bundle.map { _ in
      let files = nodeGroups.flatMap { NodeFile.all(of: $0, in: cluster) } + acls
      return NodeBundle(functions: script.bundled, files: files.filter(\.isBundled), below: cluster.bundlePath ?? "")
    }
    // cloud-init's schema requires the permissions as a string.
    let main: YAMLNode = [
      "path": "/usr/sbin/kafka-node", "permissions": .string("0755"), "content": .literal(script.main),
    ]
    let written: [NodeFile] =
      acls.filter { !$0.isBundled } + systemFiles.filter { !Self.canBeInstalledLater($0, in: cluster) }
    // If the whole document is gzipped, embed support.sh as plain text. Text compresses better than base64.
    let support: YAMLNode =
      isCompressed ? Self.supportFile(of: script, in: cluster).item : Self.encodedSupport(of: script)
    commonFiles = written.map(\.item) + [main, support] + SystemFiles.scriptRunner(of: cluster)
  }

  /// Whether a file is written by support.sh, which comes too late for a file that the profile replaces or extends.
  private static func canBeInstalledLater(_ file: NodeFile, in cluster: Cluster) -> Bool {
    let layout: CodeLayout = cluster.userDataFormat.layout
    let ownFiles: [YAMLNode] = cluster.cloudConfig["write_files"]?.sequence ?? []
    return layout != .readable && layout != .baseline
      && !ownFiles.contains { $0.mapping?["path"]?.scalar?.text == file.path }
  }

  private static let supportPath: String = "/etc/kafka-node/\(supportName)"

  private static func supportFile(of script: BootScript, in cluster: Cluster) -> NodeFile {
    let isIndented: Bool = !cluster.userDataFormat.isCompressed || !cluster.userDataFormat.layout.isCondensed
    return NodeFile(path: supportPath, content: script.support(keepsIndentation: isIndented))
  }

  private static func encodedSupport(of script: BootScript) -> YAMLNode {
    let bytes: [UInt8] = gzip(Array(script.support(keepsIndentation: false).utf8), usesLargeBlocks: true)
    return ["path": .string(supportPath), "encoding": "gz+b64", "content": .string(base64(bytes))]
  }

  /// The document to compress, in which support.sh is not encoded a second time.
  package func documentForGzip(of userData: UserData) -> [UInt8] {
    if isCompressed { return userData.document }
    let support = Self.supportFile(of: script, in: cluster)
    var tree = userData.tree
    tree["write_files"] = .sequence(
      (tree["write_files"]?.sequence ?? []).map {
        $0.mapping?["path"]?.scalar?.text == support.path ? support.item : $0
      }
    )
    return UserData(header: userData.header, tree: tree, isCompressed: false).document
  }

  /// The user-data of a launch template, which may be too large for EC2.
  ///
  /// `launchHash` is the hash by which `cluster.sh` recognises instances of this launch template.
  package func userData(of nodeGroup: NodeGroup, _ nodes: [RenderedNode], launchHash: String) -> UserData {
    let files = NodeFile.all(of: nodes, in: cluster).compactMap(item) + commonFiles
    let header = header(of: nodeGroup, launchHash: launchHash)
    let tree: Mapping = tree(files)
    let userData = UserData(header: header, tree: tree, isCompressed: isCompressed)
    // The boundaries of version 0.6 include this second attempt.
    if cluster.userDataFormat.layout != .baseline || userData.isWithinSizeLimit || cluster.packages.isEmpty {
      return userData
    }
    return UserData(header: [header[0]], tree: tree, isCompressed: isCompressed)
  }

  private func item(_ file: NodeFile) -> YAMLNode? {
    if let bundle, file.path == NodeFile.settingsPath {
      return NodeFile(path: file.path, content: "BUNDLE=\(bundle.name.shellQuoted)\n\(file.content)").item
    }
    guard file.isBundled else { return file.item }
    // The monitoring files are downloaded after the containers have started, so write a placeholder for each file.
    // Docker would otherwise create a directory at the missing file's path.
    return cluster.bundle == .monitoring ? NodeFile(path: file.path, content: "{}\n").item : nil
  }

  /// The whole cloud-config document: the generated files and commands, followed by the profile's `cloud_config`.
  private func tree(_ files: [YAMLNode]) -> Mapping {
    let config = cluster.cloudConfig
    let commands = config["runcmd"]?.sequence ?? []
    let start = startCommands + (commands.isEmpty ? [] : SystemFiles.prerequisites(of: cluster))
    var tree: Mapping = [
      "write_files": YAMLNode(.sequence(files + SystemFiles.withBootDropIns(config["write_files"]?.sequence ?? []))),
      "runcmd": YAMLNode(.sequence(start.map(YAMLNode.string) + commands)),
    ]
    if !cluster.packages.isEmpty {
      tree["packages"] =
        YAMLNode.sequence(
          cluster.packages.map { package in
            package.version.map { [.string(package.name), .string($0)] } ?? .string(package.name)
          }
        ).inFlow
    }
    tree.entries += config.entries.filter { tree[$0.key] == nil }
    return tree
  }

  /// The comments at the top of the user-data.
  ///
  /// `cluster.sh` reads the first comment.
  private func header(of nodeGroup: NodeGroup, launchHash: String) -> [String] {
    let broker =
      cluster.hasVolumeIdentity
      ? "any of the \(nodeGroup.nodes.count) brokers of \(cluster.name); a tag on its data volume sets the broker id"
      : "broker \(nodeGroup.nodes[0].id) of \(cluster.name), \(nodeGroup.nodes[0].host)"
    let id = cluster.hasVolumeIdentity ? "ID" : String(nodeGroup.nodes[0].id)
    let tags = Tag.identity(of: cluster).map { "\($0.key)=\($0.value)" } + ["\(Tag.brokerKey)=\(id)"]
    let hasAdvice: Bool = !cluster.userDataFormat.layout.isCondensed
    return [
      "kafka-cloud-init: \(broker), launch \(launchHash)",
      hasAdvice ? "Troubleshooting: sudo kafka-node status" : nil,
      cluster.claimsVolumes ? "Requires an existing data volume with the tags \(tags.joined(separator: " "))" : nil,
      hasAdvice && !cluster.claimsVolumes
        ? "An Auto Scaling replacement starts empty without data.claim and route53." : nil,
      cluster.needsPermissions
        ? nodeGroup.instanceProfile.map { "Requires the IAM role of instance profile \($0)." } : nil,
      cluster.hostedZone.map { "Requires the Route 53 hosted zone \($0)." },
      bundle.map { _ in
        "Requires the bundle in Parameter Store\(cluster.usesAWSCLI ? ": ./cluster.sh upload-bundle" : ".")"
      },
    ].compactMap(\.self)
  }
}
