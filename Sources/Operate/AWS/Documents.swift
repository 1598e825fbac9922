import Diagnostics
import Text
package import YAML

/// Documents whose structure isn't fixed, such as a policy.
extension YAMLNode {
  /// Nil if the text is neither YAML nor JSON.
  package init?(parsing text: String) {
    var ignored: DiagnosticCollector = DiagnosticCollector()
    let text: String = text.first == "{" || text.first == "[" ? Self.escapingForYAML(json: text) : text
    guard let node: YAMLNode = .parse(Source(name: "", text: text), limit: .commandOutput, into: &ignored) else {
      return nil
    }
    self = node
  }

  /// A JSON string may contain characters that the YAML parser accepts only as escapes, as in anybody's tag.
  private static func escapingForYAML(json: String) -> String {
    if json.utf8.allSatisfy({ $0 < 0x7F }) { return json }
    var escaped: String = ""
    for scalar in json.unicodeScalars {
      switch scalar.value {
      case 0x7F...0x9F: escaped += "\\u00\(String(scalar.value, radix: 16))"
      case 0x2028, 0x2029, 0xFEFF, 0xFFFE, 0xFFFF: escaped += "\\u\(String(scalar.value, radix: 16))"
      default: escaped.unicodeScalars.append(scalar)
      }
    }
    return escaped
  }

  /// The value at a path of keys.
  ///
  /// Setting one creates any missing mappings on the path.
  package subscript(path: String...) -> YAMLNode? {
    get { path.reduce(self) { $0?.mapping?[$1] } }
    set { set(newValue, at: path[...]) }
  }

  private mutating func set(_ value: YAMLNode?, at path: ArraySlice<String>) {
    guard let key: String = path.first else { return }
    var entries: Mapping = mapping ?? Mapping()
    var child: YAMLNode? = path.count == 1 ? value : entries[key] ?? YAMLNode(.mapping(Mapping()))
    child?.set(value, at: path.dropFirst())
    entries[key] = child
    content = .mapping(entries)
  }

  /// Nil for a collection and for null.
  package var text: String? { scalar.flatMap { $0.type == .null ? nil : $0.text } }

  /// Empty unless this is a list.
  package var items: [YAMLNode] { sequence ?? [] }

  /// This node and all below it.
  package var descendants: [YAMLNode] { [self] + (mapping?.entries.map(\.value) ?? items).flatMap(\.descendants) }

  /// JSON on one line, for an option of the CLI.
  var argument: String {
    var bytes: [UInt8] = []
    inFlow.appendJSON(to: &bytes, keepsFlow: true)
    return String(decoding: bytes.dropLast(), as: UTF8.self)
  }
}

/// The option that tags a new EC2 resource.
func tagSpecification(of type: String, _ tags: [(key: String, value: String)]) -> [String] {
  let specification: YAMLNode = ["ResourceType": .string(type), "Tags": tagList(tags)]
  return ["--tag-specifications", YAMLNode.sequence([specification]).argument]
}

func tagList(_ tags: [(key: String, value: String)]) -> YAMLNode {
  .sequence(tags.map { ["Key": .string($0.key), "Value": .string($0.value)] })
}

/// An option with its value; nothing without one.
func option(_ name: String, _ value: (some CustomStringConvertible)?) -> [String] {
  value.map { [name, $0.description] } ?? []
}
