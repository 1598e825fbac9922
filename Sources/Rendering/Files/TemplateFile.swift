import Bootstrap
import Catalog
import Cluster
import Compose
import Delivery

/// The CloudFormation template of a cluster, with its user-data.
struct TemplateFile {
  /// With more launch templates, the template needs S3 whatever the encoding.
  static let maxInlineNodeGroups: Int = 16
  private static let limit: Int = CloudFormation.Template.inlineLimit
  /// The most bytes that zopfli has been seen to save in a template.
  private static let maxSavingOfZopfli: Int = 2_500

  let content: CloudFormation.Template
  let bytes: [UInt8]

  /// Embeds the user-data as plain text if the size limits of EC2 and CloudFormation allow that.
  ///
  /// Otherwise it is compressed, and a readable copy or a summary is added to the template's metadata if there is space.
  init(of userData: PackedUserData) {
    let (stack, nodeGroups) = (userData.stack, userData.nodeGroups)
    let mayFit = nodeGroups.count <= Self.maxInlineNodeGroups
    if mayFit && !nodeGroups[0].encoding.isCompressed {
      let text = CloudFormation.Template(of: stack, userData: nodeGroups.map(\.document), compressor: nil)
      let bytes = text.bytes()
      if bytes.count <= Self.limit {
        (content, self.bytes) = (text, bytes)
        return
      }
    }
    let documents = userData.documentsForGzip
    var compressed = CloudFormation.Template(of: stack, userData: documents, compressor: .zlib)
    if Self.needsZopfli(compressed, for: userData) {
      compressed = CloudFormation.Template(of: stack, userData: documents, compressor: .zopfli)
    }
    let nodes = nodeGroups.flatMap(\.nodes)
    let readings: [CloudFormation.ReadableUserData] = [
      .document(documents[0]),
      .summary(steps: BootCode.steps(of: nodes, in: userData.cluster), composeFile: nodes[0].composeFile),
    ]
    content = compressed
    bytes = (mayFit ? readings : []).lazy.map(compressed.bytes).first { $0.count <= Self.limit } ?? compressed.bytes()
  }

  /// Whether a template that zlib has compressed narrowly misses a limit of EC2 or of CloudFormation.
  private static func needsZopfli(_ template: CloudFormation.Template, for userData: PackedUserData) -> Bool {
    guard userData.packing.uses(.zopfli) else { return false }
    // With zlib, EC2 would reject this node's user-data.
    let nodeNeedsZopfli = userData.nodeGroups.contains { $0.userData.gzip != nil && $0.userData.compressor == .zopfli }
    if nodeNeedsZopfli || userData.packing.triesZopfli(forExcess: template.excessIfSplit) { return true }
    return (1...maxSavingOfZopfli).contains(template.denseBytes.count - limit)
  }
}
