import Catalog
import Cluster
import Text
package import YAML

/// The second step of packing, "encode": the YAML tree of a node's user-data, in one packing.
package struct UserDataTree: Sendable {
  /// The lines that follow `#cloud-config`.
  let comments: [String]
  let root: Mapping

  package init(comments: [String], files: [YAMLNode], otherKeys: Mapping) {
    self.comments = comments
    root = Mapping([Mapping.Entry(key: "write_files", value: .sequence(files))] + otherKeys.entries)
  }

  /// `compressor` compresses the files that the packing encodes.
  package init(of node: NodeDescription, code: CodeLayout, packedAs packing: Packing, compressor: Compressor) {
    let cluster = node.cluster
    let movesSettings = packing.movesSettingsToSupport(in: cluster)

    func encoded(_ files: [YAMLNode], with saving: Packing.Saving) -> [YAMLNode] {
      packing.uses(saving) ? files.map { $0.encodedIfShorter(by: compressor) } : files
    }

    let settings = movesSettings ? node.environment.mainFile : node.environment.wholeFile
    let supportText = movesSettings ? code.support + node.environment.scriptForOtherSettings : code.support
    let support = Self.supportFile(supportText, packedAs: packing, compressor: compressor)
    let scripts = SystemFiles.scriptRunner(of: cluster, runsSupport: movesSettings)

    // The files that differ between nodes come first, so that a CloudFormation template can store the rest once.
    var files = encoded(node.composeFiles.map(\.item), with: .encodedComposeFiles)
    files += [settings.item]
    files += encoded(node.otherFiles.map(\.item), with: .encodedFiles)
    files += (NodeFile.acls(of: cluster).filter { !$0.isBundled } + code.units).map(\.item)
    files += [.executable(at: CodeLayout.mainPath, content: code.main), support]
    files += encoded(scripts + cluster.profileFiles, with: .encodedFiles)

    self.init(
      comments: Self.comments(of: node, packedAs: packing),
      files: files,
      otherKeys: cluster.cloudConfigKeys(after: code.commands)
    )
  }

  /// The document, as libyaml emits it.
  ///
  /// libyaml can't write comments, so they go before its output.
  package var bytes: [UInt8] {
    let header = "#cloud-config\n" + comments.map { "# \($0)\n" }.joined()
    return Array(header.utf8) + YAMLNode(.mapping(root)).yamlBytes
  }

  private static func comments(of node: NodeDescription, packedAs packing: Packing) -> [String] {
    var lines = [node.title]
    if packing.uses(.encodedComposeFiles) && !packing.uses(.noListeners) { lines += node.listeners }
    if !packing.uses(.noTroubleshooting) { lines.append("Troubleshooting: sudo kafka-node status") }
    if !packing.uses(.noAdvice) { lines += node.advice }
    if packing.form != .text { lines.append("Paste the gzip file instead.") }
    return lines
  }

  private static func supportFile(_ text: String, packedAs packing: Packing, compressor: Compressor) -> YAMLNode {
    let style: Scalar.Style = packing.uses(.oneLineSupport) ? .doubleQuoted : .literal
    let file: YAMLNode = [
      "path": .string(CodeLayout.supportPath), "content": YAMLNode(.scalar(Scalar(text, style: style))),
    ]
    return packing.form == .text ? file.encoded(by: compressor) : file
  }
}
