import Bootstrap
import Cluster
import Text
import YAML

/// Embeds user-data in the CloudFormation template.
///
/// Text that all nodes share is stored only once.
extension CloudFormation {
  /// The limit of a parameter's value (CloudFormation user guide, "Quotas"), in bytes.
  ///
  /// None is documented for a mapping's value.
  private static let maxValueLength: Int = 4_096

  /// Stores the shared suffix of the nodes' user-data once, as a `Mappings` section and the references to its pieces.
  private static func share(_ text: [UInt8], asGzip: Bool) -> (mapping: YAMLNode, references: [YAMLNode]) {
    var pieces: [(key: String, value: YAMLNode)] = []
    var rest: ArraySlice<UInt8> = text[...]
    while !rest.isEmpty {
      var end: Int = min(rest.startIndex + maxValueLength, rest.endIndex)
      // Cut at a character boundary, and not beside white space, which a block scalar could lose.
      if end < rest.endIndex {
        let boundaries = (rest.startIndex + 1...end).reversed().lazy.filter { !UTF8.isContinuation(text[$0]) }
        end =
          boundaries.first { text[$0] > UInt8(ascii: " ") && text[$0 - 1] > UInt8(ascii: " ") } ?? boundaries.first
          ?? end
      }
      let piece: String = String(decoding: rest[..<end], as: UTF8.self)
      pieces.append(
        (
          (asGzip ? "Gzip" : "Text") + (pieces.isEmpty ? "" : "\(pieces.count + 1)"),
          asGzip ? .string(piece) : .literal(piece)
        )
      )
      rest = rest[end...]
    }
    return (
      ["UserData": ["OfAllNodes": .mapping(pieces)]],
      pieces.map { ["Fn::FindInMap": ["UserData", "OfAllNodes", .string($0.key)]] }
    )
  }

  /// The user-data of all launch templates, split into a prefix for each launch template and one shared suffix.
  struct Documents {
    /// The `UserData` value of each launch template, in the order of the documents.
    let ofLaunches: [YAMLNode]
    /// The `Mappings` section that contains the shared suffix; nil if the user-data was not split.
    let mapping: YAMLNode?
    /// The bytes by which the user-data would exceed EC2's limit if it were split, which costs up to 1 KB in gzip.
    var excessIfSplit: Int = 0
  }

  /// Embeds the user-data documents as base64-encoded gzip, or as plain text without a compressor.
  ///
  /// CloudFormation converts plain text to base64 itself.
  static func documents(_ documents: [[UInt8]], compressor: Compressor?) -> Documents {
    if compressor != nil || documents.contains(where: { String(decoding: $0, as: UTF8.self).hasDynamicReference }) {
      return packed(documents, compressor: compressor)
    }
    let shared = commonSuffix(of: documents)
    let (mapping, references) = share(shared, asGzip: false)
    let nodes = documents.map { document -> YAMLNode in
      let own = YAMLNode.literal(String(decoding: document.dropLast(shared.count), as: UTF8.self))
      return ["Fn::Base64": shared.isEmpty ? own : ["Fn::Join": ["", YAMLNode(.sequence([own] + references))]]]
    }
    return Documents(ofLaunches: nodes, mapping: shared.isEmpty ? nil : mapping)
  }

  /// Embeds the user-data as base64, so that CloudFormation doesn't resolve dynamic references in it.
  ///
  /// With gzip, each document's prefix and the shared suffix are compressed separately, and CloudFormation concatenates
  /// them. Concatenated gzip streams decompress to a single text (RFC 1952, section 2.2).
  private static func packed(_ documents: [[UInt8]], compressor: Compressor?) -> Documents {
    func whole(excessIfSplit: Int = 0) -> Documents {
      let encoded = documents.map { YAMLNode.string(base64(compressor?.gzip($0) ?? $0)) }
      return Documents(ofLaunches: encoded, mapping: nil, excessIfSplit: excessIfSplit)
    }
    let shared = commonSuffix(of: documents)
    guard let compressor, !shared.isEmpty else { return whole() }
    let end = compressor.gzip(shared)
    let beginnings = documents.map { gzipAlignedForBase64(Array($0.dropLast(shared.count)), by: compressor) }
    let excess = (beginnings.map(\.count).max() ?? 0) + end.count - UserData.limit
    if excess > 0 { return whole(excessIfSplit: excess) }
    let (mapping, references) = share(Array(base64(end).utf8), asGzip: true)
    return Documents(
      ofLaunches: beginnings.map { ["Fn::Join": ["", YAMLNode(.sequence([.string(base64($0))] + references))]] },
      mapping: mapping
    )
  }

  /// The longest suffix that all documents share, starting at an unindented line.
  ///
  /// The result is empty if the suffix is too short to save space.
  private static func commonSuffix(of documents: [[UInt8]]) -> [UInt8] {
    guard let first = documents.first, let count = documents.dropFirst().map(first.commonSuffixCount).min() else {
      return []
    }
    let shared = first.suffix(count)
    let start = shared.indices.dropFirst().first { index in
      shared[index - 1] == UInt8(ascii: "\n") && shared[index] > UInt8(ascii: " ")
    }
    guard let start, shared.endIndex - start > 1000 else { return [] }
    return Array(shared[start...])
  }
}
