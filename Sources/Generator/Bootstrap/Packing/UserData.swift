import Catalog
import YAML

/// The third step of packing, "write": the bytes of one launch template's user-data.
package struct UserData: Sendable {
  /// EC2's size limit for user-data, in bytes before base64 encoding (Amazon EC2 user guide, "Work with instance user data").
  package static let limit: Int = 16_384

  /// The document, as cloud-init reads it.
  package let document: [UInt8]
  /// The document as gzip; nil in the text form.
  package let gzip: [UInt8]?
  package let compressor: Compressor
  private let tree: UserDataTree

  /// Encodes and writes a node's user-data, which may still be too large for EC2.
  package init(of node: NodeDescription, code: CodeLayout, packedAs packing: Packing) {
    let withZlib = UserData(of: node, code: code, packedAs: packing, compressor: .zlib)
    if packing.triesZopfli(forExcess: withZlib.excess) {
      // In text, the last few bytes are worth the time only once the header is shortened.
      let compressor: Compressor = packing.form == .text && !packing.uses(.noTroubleshooting) ? .quickZopfli : .zopfli
      self = UserData(of: node, code: code, packedAs: packing, compressor: compressor)
    } else {
      self = withZlib
    }
  }

  private init(of node: NodeDescription, code: CodeLayout, packedAs packing: Packing, compressor: Compressor) {
    self.compressor = compressor
    tree = UserDataTree(of: node, code: code, packedAs: packing, compressor: compressor)
    document = tree.bytes
    gzip = packing.form == .text ? nil : compressor.gzip(document)
  }

  /// The bytes by which the user-data exceeds EC2's size limit; negative if there is free space.
  package var excess: Int { (gzip ?? document).count - Self.limit }

  /// The size in bytes of each embedded file, and of each other top-level section of the user-data.
  package var sizesByPart: [(name: String, size: Int)] {
    let files = (tree.root["write_files"]?.sequence ?? []).map { file in
      (file.mapping?["path"]?.scalar?.text ?? "", file.yamlBytes.count)
    }
    return files + tree.root.entries.dropFirst().map { ($0.key, $0.value.yamlBytes.count) }
  }
}
