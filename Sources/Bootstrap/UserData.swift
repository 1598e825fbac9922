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
  /// The document as gzip if that was requested, or if any node's document is too large as text; otherwise nil.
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
  /// The files that are the same on all nodes.
  private let commonFiles: [YAMLNode]

  /// The source of support.sh, including its comments.
  package var supportSource: String { script.source }

  /// Prepares the parts of the user-data that all launch templates share.
  ///
  /// `launches` has one list of nodes for each launch template. `isCompressed` selects gzip for all of them.
  package init(for launches: [[RenderedNode]], in cluster: Cluster, isCompressed: Bool) {
    self.cluster = cluster
    self.isCompressed = isCompressed
    let script = BootScript(for: launches.flatMap(\.self), in: cluster)
    self.script = script
    let acls = NodeFile.acls(of: cluster)
    bundle = cluster.bundle.map { _ in
      let files = launches.flatMap { NodeFile.all(of: $0, in: cluster) } + acls
      return NodeBundle(functions: script.bundled, files: files.filter(\.isBundled), below: cluster.bundlePath ?? "")
    }
    // cloud-init's schema requires the permissions as a string.
    let main: YAMLNode = [
      "path": "/usr/sbin/kafka-node", "permissions": .string("0755"), "content": .literal(script.main),
    ]
    let file = Self.supportFile(of: script)
    // If the whole document is gzipped, embed support.sh as plain text. Text compresses better than base64.
    let support: YAMLNode =
      isCompressed
      ? file.item
      : ["path": .string(file.path), "encoding": "gz+b64", "content": .string(base64(script.packedSupport))]
    let networkCount: Int = launches.joined().map(\.networkCount).max() ?? 1
    commonFiles =
      acls.filter { !$0.isBundled }.map(\.item) + SystemFiles.all(of: cluster, networkCount: networkCount).map(\.item)
      + [main, support]
  }

  private static func supportFile(of script: BootScript) -> NodeFile {
    NodeFile(path: "/etc/kafka-node/\(supportName)", content: script.support)
  }

  /// The document to compress, in which support.sh is not encoded a second time.
  package func documentForGzip(of userData: UserData) -> [UInt8] {
    if isCompressed { return userData.document }
    let support = Self.supportFile(of: script)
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
  package func userData(of launch: NodeGroup, _ nodes: [RenderedNode], launchHash: String) -> UserData {
    let files = NodeFile.all(of: nodes, in: cluster).compactMap(item) + commonFiles
    let header = header(of: launch, launchHash: launchHash)
    let userData = UserData(header: header, tree: tree(files), isCompressed: isCompressed)
    if userData.isWithinSizeLimit || cluster.packages.isEmpty { return userData }
    // Version 0.5 listed the packages only once. Omit the advice, which the README has too, so that its profiles keep their form.
    return UserData(header: [header[0]], tree: userData.tree, isCompressed: isCompressed)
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
    let start = SystemFiles.commands(of: cluster) + (commands.isEmpty ? [] : SystemFiles.prerequisites(of: cluster))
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
  private func header(of launch: NodeGroup, launchHash: String) -> [String] {
    let broker =
      cluster.hasVolumeIdentity
      ? "any of the \(launch.nodes.count) brokers of \(cluster.name); a tag on its data volume sets the broker id"
      : "broker \(launch.nodes[0].id) of \(cluster.name), \(launch.nodes[0].host)"
    let id = cluster.hasVolumeIdentity ? "ID" : String(launch.nodes[0].id)
    let tags = Tag.identity(of: cluster).map { "\($0.key)=\($0.value)" } + ["\(Tag.brokerKey)=\(id)"]
    return [
      "kafka-cloud-init: \(broker), launch \(launchHash)",
      "Troubleshooting: sudo kafka-node status",
      cluster.claimsVolumes
        ? "Requires an existing data volume with the tags \(tags.joined(separator: " "))"
        : "An Auto Scaling replacement starts empty without data.claim and route53.",
      cluster.needsPermissions
        ? launch.instanceProfile.map { "Requires the IAM role of instance profile \($0)." } : nil,
      cluster.hostedZone.map { "Requires the Route 53 hosted zone \($0)." },
      bundle.map { _ in
        "Requires the bundle in Parameter Store\(cluster.usesAWSCLI ? ": ./cluster.sh upload-bundle" : ".")"
      },
    ].compactMap(\.self)
  }
}
