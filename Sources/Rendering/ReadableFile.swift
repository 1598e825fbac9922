import Bootstrap
import Delivery
import Findings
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
  private var template: Node?
  private let isJSON: Bool
  private let others: [ReadablePart]

  init(_ bytes: [UInt8], at path: String) {
    let text = unpacked(bytes)
    isJSON = path.ends(with: ".json")
    let isTemplate =
      path.ends(with: "/launch-template.json") || path.ends(with: ".tf.json")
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
      others = [ReadablePart(path: nil, text: ClusterScript.settings(in: text))]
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

extension Node {
  /// Removes each new entry that is a near copy of an entry in `other`.
  ///
  /// A near copy differs only in one number, such as the broker id.
  fileprivate func withoutRepeatedEntries(of other: Node, _ names: inout [String]) -> Node {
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
            ([entry.key: entry.value] as Node).jsonBytes,
            ([other.key: other.value] as Node).jsonBytes
          )
      }
      if isRepeated { names.append(entry.key) }
      return isRepeated ? nil : entry
    }
    return Node(.mapping(mapping))
  }
}

/// Whether two texts are equal except that one number is consistently replaced by another.
func differInOneNumber(_ one: [UInt8], _ other: [UInt8]) -> Bool {
  var pair: (one: ArraySlice<UInt8>, other: ArraySlice<UInt8>)?
  var (rest, others) = (one[...], other[...])
  while let byte = rest.first, let second = others.first {
    guard byte.isDigit, second.isDigit else {
      if byte != second { return false }
      rest.removeFirst()
      others.removeFirst()
      continue
    }
    let (number, next) = (rest.prefix(while: \.isDigit), others.prefix(while: \.isDigit))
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

private func tree(_ text: [UInt8]) -> Node? {
  var ignored = Diagnostics()
  return Node.parse(Source(name: "", bytes: text), into: &ignored)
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

/// Decodes the content of a `write_files` entry.
///
/// `encoding` is a value such as b64, base64, gz+b64 or gzip+base64 (see cloud-init's cc_write_files.py).
private func decoded(_ content: String, encoding: String?) -> [UInt8] {
  let bytes = Array(content.utf8)
  // Remove spaces before decoding, because YAML turns the line breaks in a long unquoted value into spaces.
  guard encoding?.ends(with: "64") == true, let inner = decodedBase64(bytes.filter { $0 != UInt8(ascii: " ") })
  else { return bytes }
  return gunzipped(inner) ?? inner
}

private func partsOfUserData(_ text: [UInt8]) -> [ReadablePart] {
  guard var document = tree(text)?.mapping else { return [ReadablePart(path: nil, text: text)] }
  var parts: [ReadablePart] = []
  let files = (document["write_files"]?.sequence ?? []).map { item -> Node in
    guard var file = item.mapping, let path = file["path"]?.scalar, let content = file["content"]?.scalar else {
      return item
    }
    file["content"] = nil
    parts.append(ReadablePart(path: path.text, text: decoded(content.text, encoding: file["encoding"]?.scalar?.text)))
    return Node(.mapping(file))
  }
  if !files.isEmpty { document["write_files"] = Node(.sequence(files)) }
  return [ReadablePart(path: nil, text: Node(.mapping(document)).yamlBytes)] + parts
}

extension Node {
  /// Replaces all embedded user-data with a placeholder, and appends the files in that user-data to `parts`.
  fileprivate func withoutUserData(in template: Node, _ parts: inout [ReadablePart]) -> Node {
    if let text = decodedText(in: template), text.starts(with: userDataHeader) {
      parts += partsOfUserData(text)
      return .string("user-data")
    }
    // The diff of bundle.sh shows what the parameters hold.
    if (mapping?["Name"] ?? mapping?["name"])?.scalar?.text.includes("/board/") == true {
      return .string("part of \(NodeBundle.path)")
    }
    switch content {
    case .scalar: return self
    case .sequence(let items): return Node(.sequence(items.map { $0.withoutUserData(in: template, &parts) }))
    case .mapping(var mapping):
      for index in mapping.entries.indices {
        mapping.entries[index].value = mapping.entries[index].value.withoutUserData(in: template, &parts)
      }
      return Node(.mapping(mapping))
    }
  }

  /// The CloudFormation template without `Mappings.UserData`, which holds the user-data text that all nodes share.
  fileprivate var withoutSharedUserData: Node {
    guard var template = mapping, var mappings = template["Mappings"]?.mapping else { return self }
    mappings["UserData"] = nil
    template["Mappings"] = mappings.entries.isEmpty ? nil : Node(.mapping(mappings))
    return Node(.mapping(template))
  }

  /// Decodes a YAML value that may contain user-data.
  ///
  /// The value is either a string, or CloudFormation functions that assemble the user-data from pieces.
  private func decodedText(in template: Node) -> [UInt8]? {
    if let scalar { return unpacked(Array(scalar.text.utf8)) }
    if let argument = mapping?["Fn::Base64"] { return argument.decodedText(in: template) }
    if let pieces = mapping?["Fn::Join"]?.sequence?.last?.sequence {
      let texts = pieces.compactMap { $0.decodedText(in: template) }
      return texts.count == pieces.count ? texts.flatMap(\.self) : nil
    }
    guard let keys = mapping?["Fn::FindInMap"]?.sequence else { return nil }
    let value = keys.reduce(template.mapping?["Mappings"]) { $0?.mapping?[$1.scalar?.text ?? ""] }
    return value?.scalar.map { unpacked(Array($0.text.utf8)) }
  }
}
