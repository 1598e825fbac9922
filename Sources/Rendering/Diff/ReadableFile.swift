import Bootstrap
import Delivery
import Diagnostics
import Operations
import Text
import YAML

/// The decoded text of a generated file, or of a file that is embedded in user-data.
struct ReadablePart {
  /// The path on the instance; nil for the generated file itself.
  let path: String?
  let text: [UInt8]
}

/// A generated file prepared for comparison: gzip and base64 are decoded, and embedded files are split out.
struct ReadableFile {
  /// The parsed launch template, Terraform module or CloudFormation template, with the user-data removed.
  private var template: YAMLNode?
  private let isJSON: Bool
  private let others: [ReadablePart]

  init(_ bytes: [UInt8], at path: String) {
    let text = unpacked(bytes)
    isJSON = path.bytewise.hasSuffix(".json")
    let isTemplate =
      path.bytewise.hasSuffix("/launch-template.json") || path.bytewise.hasSuffix(".tf.json")
      || path == CloudFormation.path
    if text.starts(with: userDataHeader) {
      others = partsOfUserData(text)
    } else if isTemplate, let tree = tree(text) {
      var parts: [ReadablePart] = []
      template = tree.withoutSharedUserData.withoutUserData(in: tree, &parts)
      // Keep only the files that the user-data writes. Drop the rest of the cloud-config, because the diff of
      // user-data.yaml already shows it.
      others = parts.filter { $0.path != nil }
    } else if path == ClusterScript.path {
      // An earlier version's script has thousands of lines, and the description's diff shows the settings.
      others = [ReadablePart(path: nil, text: Array(text.lines.prefix(2).joined(separator: "\n".utf8)))]
    } else {
      others = [ReadablePart(path: nil, text: text)]
    }
  }

  var parts: [ReadablePart] {
    (template.map { [ReadablePart(path: nil, text: isJSON ? $0.jsonBytes : $0.yamlBytes)] } ?? []) + others
  }

  /// Removes the Terraform or CloudFormation entries of brokers that are missing from `other`, and returns the entries' names.
  ///
  /// An entry is removed only if it matches another broker's entry apart from the broker id. Showing it would add nothing to the diff.
  mutating func removeRepeatedEntries(of other: ReadableFile) -> [String] {
    guard let old = other.template, let new = template else { return [] }
    var names: [String] = []
    template = new.withoutRepeatedEntries(of: old, &names)
    return names
  }
}

extension YAMLNode {
  /// Removes each new entry that is a near copy of an entry in `other`.
  ///
  /// A near copy differs only in one number, such as the broker id.
  fileprivate func withoutRepeatedEntries(of other: YAMLNode, _ names: inout [String]) -> YAMLNode {
    guard var mapping, let others = other.mapping else { return self }
    mapping.entries = mapping.entries.compactMap { entry in
      var entry = entry
      if let old = others[entry.key] {
        entry.value = entry.value.withoutRepeatedEntries(of: old, &names)
        return entry
      }
      let isRepeated = others.entries.contains { other in
        differInOneNumber(Array(entry.key.utf8), Array(other.key.utf8))
          && differInOneNumber(
            ([entry.key: entry.value] as YAMLNode).jsonBytes,
            ([other.key: other.value] as YAMLNode).jsonBytes
          )
      }
      if isRepeated { names.append(entry.key) }
      return isRepeated ? nil : entry
    }
    return YAMLNode(.mapping(mapping))
  }
}

/// Whether two texts are equal except that one number is consistently replaced by another.
func differInOneNumber(_ one: [UInt8], _ other: [UInt8]) -> Bool {
  var pair: (one: ArraySlice<UInt8>, other: ArraySlice<UInt8>)?
  var (rest, others) = (one[...], other[...])
  while let byte = rest.first, let second = others.first {
    guard byte.isASCIIDigit, second.isASCIIDigit else {
      if byte != second { return false }
      rest.removeFirst()
      others.removeFirst()
      continue
    }
    let (number, next) = (rest.prefix(while: \.isASCIIDigit), others.prefix(while: \.isASCIIDigit))
    if number != next {
      if let pair, pair.one != number || pair.other != next { return false }
      pair = (number, next)
    }
    rest = rest[number.endIndex...]
    others = others[next.endIndex...]
  }
  return rest.isEmpty && others.isEmpty && pair != nil
}

private let userDataHeader = Array("#cloud-config\n".utf8)

private func tree(_ text: [UInt8]) -> YAMLNode? {
  var ignored = DiagnosticCollector()
  return YAMLNode.parse(Source(name: "", bytes: text), into: &ignored)
}

/// Decodes base64, gzip or both.
///
/// Text that is not encoded is returned unchanged.
private func unpacked(_ bytes: [UInt8]) -> [UInt8] {
  if let text = gunzipped(bytes) { return text }
  // Don't decode short text, because ordinary words can be valid base64.
  guard bytes.count > 100, let inner = decodedBase64(bytes) else { return bytes }
  return gunzipped(inner) ?? inner
}

private func partsOfUserData(_ text: [UInt8]) -> [ReadablePart] {
  guard var document = tree(text)?.mapping else { return [ReadablePart(path: nil, text: text)] }
  var parts: [ReadablePart] = []
  let files = (document["write_files"]?.sequence ?? []).map { item -> YAMLNode in
    guard var file = item.mapping, let path = file["path"]?.scalar, let content = item.decodedContent else {
      return item
    }
    file["content"] = nil
    parts.append(ReadablePart(path: path.text, text: content))
    return YAMLNode(.mapping(file))
  }
  if !files.isEmpty { document["write_files"] = YAMLNode(.sequence(files)) }
  return [ReadablePart(path: nil, text: YAMLNode(.mapping(document)).yamlBytes)] + parts
}

extension YAMLNode {
  /// Replaces all embedded user-data with a placeholder, and appends the files in that user-data to `parts`.
  fileprivate func withoutUserData(in template: YAMLNode, _ parts: inout [ReadablePart]) -> YAMLNode {
    if let text = decodedText(in: template), text.starts(with: userDataHeader) {
      parts += partsOfUserData(text)
      return .string("user-data")
    }
    // The diff of bundle.sh shows what the parameters hold.
    if (mapping?["Name"] ?? mapping?["name"])?.scalar?.text.bytewise.contains("/board/") == true {
      return .string("part of \(NodeBundle.path)")
    }
    switch content {
    case .scalar: return self
    case .sequence(let items): return YAMLNode(.sequence(items.map { $0.withoutUserData(in: template, &parts) }))
    case .mapping(var mapping):
      for index in mapping.entries.indices {
        mapping.entries[index].value = mapping.entries[index].value.withoutUserData(in: template, &parts)
      }
      return YAMLNode(.mapping(mapping))
    }
  }

  /// The CloudFormation template without `Mappings.UserData`, which holds the user-data text that all nodes share.
  fileprivate var withoutSharedUserData: YAMLNode {
    guard var template = mapping, var mappings = template["Mappings"]?.mapping else { return self }
    mappings["UserData"] = nil
    template["Mappings"] = mappings.entries.isEmpty ? nil : YAMLNode(.mapping(mappings))
    return YAMLNode(.mapping(template))
  }

  /// Decodes a YAML value that may contain user-data.
  ///
  /// The value is either a string, or CloudFormation functions that assemble the user-data from pieces.
  private func decodedText(in template: YAMLNode) -> [UInt8]? {
    if let scalar { return unpacked(Array(scalar.text.utf8)) }
    if let argument = mapping?["Fn::Base64"] { return argument.decodedText(in: template) }
    guard let pieces = mapping?["Fn::Join"]?.sequence?.last?.sequence, let own = pieces.first?.decodedText(in: template)
    else { return nil }
    let shared: [String] = pieces.dropFirst().compactMap { piece in
      piece.mapping?["Fn::FindInMap"]?.sequence?.reduce(template.mapping?["Mappings"]) {
        $0?.mapping?[$1.scalar?.text ?? ""]
      }?.scalar?.text
    }
    return shared.count == pieces.count - 1 ? own + unpacked(Array(shared.joined().utf8)) : nil
  }
}
