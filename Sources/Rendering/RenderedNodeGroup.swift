package import Bootstrap
package import Cluster
package import Compose
package import Delivery
import Text

/// A launch template with its nodes and its user-data.
package struct RenderedNodeGroup: Sendable {
  /// The launch template, without user-data.
  package let template: LaunchTemplate
  /// The nodes that use the launch template.
  package let nodes: [RenderedNode]
  /// The encoding of the user-data that is sent to EC2.
  package let encoding: Encoding
  let userData: UserData
  /// `launchedBytes` in base64, which several files contain.
  let launchedBase64: String

  /// Combines a launch template with its user-data in the requested encoding.
  ///
  /// If the user-data is too large without compression, gzip with base64 is used instead.
  init(template: LaunchTemplate, nodes: [RenderedNode], userData: UserData, encoding: Encoding) {
    self.template = template
    self.nodes = nodes
    self.userData = userData
    self.encoding = userData.gzip != nil && !encoding.isCompressed ? .gzipBase64 : encoding
    launchedBase64 = base64(self.encoding.isCompressed ? userData.compressed : userData.document)
  }

  /// The launch template's name, directory and image.
  package var nodeGroup: NodeGroup { template.nodeGroup }

  /// The user-data, as cloud-init reads it.
  package var document: [UInt8] { userData.document }

  /// The bytes that count towards EC2's size limit: the user-data after any compression, but before base64.
  package var launchedBytes: [UInt8] { encoding.isCompressed ? userData.compressed : document }

  /// The user-data in the given encoding.
  package func encoded(_ encoding: Encoding) -> [UInt8] {
    switch encoding {
    case .plain: document
    case .gzip: userData.compressed
    case .base64: Array(base64(document).utf8)
    case .gzipBase64: Array((self.encoding.isCompressed ? launchedBase64 : base64(userData.compressed)).utf8)
    }
  }
}

extension UserData {
  fileprivate var compressed: [UInt8] { gzip ?? Compressor.zlib.gzip(document) }
}
