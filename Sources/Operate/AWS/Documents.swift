import Diagnostics
import Text
package import YAML

/// Documents whose structure isn't fixed, such as a policy.
extension YAMLNode {
  /// Nil if the text is neither YAML nor JSON.
  package init?(parsing text: String) {
    var ignored: DiagnosticCollector = DiagnosticCollector()
    guard let node: YAMLNode = .parse(Source(name: "", text: text), limit: .commandOutput, into: &ignored) else {
      return nil
    }
    self = node
  }

  /// JSON on one line, for an option of the CLI.
  var argument: String {
    var bytes: [UInt8] = []
    inFlow.appendJSON(to: &bytes, keepsFlow: true)
    return String(decoding: bytes.dropLast(), as: UTF8.self)
  }
}

/// The option that tags a new EC2 resource.
func tagSpecification(of type: String, _ tags: [(key: String, value: String)]) -> [String] {
  let specification: YAMLNode = [
    "ResourceType": .string(type),
    "Tags": .sequence(tags.map { ["Key": .string($0.key), "Value": .string($0.value)] }),
  ]
  return ["--tag-specifications", YAMLNode.sequence([specification]).argument]
}

/// An option with its value; nothing without one.
func option(_ name: String, _ value: (some CustomStringConvertible)?) -> [String] {
  value.map { [name, $0.description] } ?? []
}
