import Bootstrap
import Cluster
import Compose
import Delivery

/// The CloudFormation template of a cluster, with its user-data.
struct TemplateFile {
  /// With more launch templates, the template needs S3 whatever the encoding.
  static let maxInlineNodeGroups: Int = 16

  let content: CloudFormation.Template
  let bytes: [UInt8]

  /// Embeds the user-data as plain text if the size limits of EC2 and CloudFormation allow that.
  ///
  /// Otherwise it is compressed, and a readable copy or a summary is added to the template's metadata if there is space.
  init(of userData: PackedUserData) {
    let (stack, nodeGroups): (Stack, [RenderedNodeGroup]) = (userData.stack, userData.nodeGroups)
    let limit: Int = CloudFormation.Template.inlineLimit
    let mayFit: Bool = nodeGroups.count <= Self.maxInlineNodeGroups
    if mayFit && !nodeGroups[0].encoding.isCompressed {
      let text: CloudFormation.Template = .init(of: stack, userData: nodeGroups.map(\.document), asGzip: false)
      let bytes: [UInt8] = text.bytes()
      if bytes.count <= limit {
        (content, self.bytes) = (text, bytes)
        return
      }
    }
    let documents: [[UInt8]] = userData.documentsForGzip
    let nodes: [RenderedNode] = nodeGroups.flatMap(\.nodes)
    let readings: [CloudFormation.ReadableUserData] = [
      .document(documents[0]),
      .summary(steps: UserData.steps(of: nodes, in: userData.cluster), composeFile: nodes[0].composeFile),
    ]
    let compressed: CloudFormation.Template = .init(of: stack, userData: documents, asGzip: true)
    content = compressed
    bytes = (mayFit ? readings : []).lazy.map(compressed.bytes).first { $0.count <= limit } ?? compressed.bytes()
  }
}
