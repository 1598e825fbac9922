import Diagnostics
import YAML

extension YAMLNode {
  /// Parses text that is expected to be valid.
  static func parsed(_ text: String) throws -> YAMLNode {
    var diagnostics = DiagnosticCollector()
    guard let node = YAMLNode.parse(Source(name: "t.yaml", text: text), into: &diagnostics) else {
      throw diagnostics.all.first
        ?? Diagnostic(.error, .unknownKey, "the parser returned neither a node nor a diagnostic", at: nil)
    }
    return node
  }

  var yaml: String {
    var output: [UInt8] = []
    appendYAML(to: &output)
    return String(decoding: output, as: UTF8.self)
  }

  var json: String {
    var output: [UInt8] = []
    appendJSON(to: &output)
    return String(decoding: output, as: UTF8.self)
  }

  /// The node's types and exact text, without locations or styles, for comparison.
  var shape: String {
    switch content {
    case .scalar(let scalar):
      switch scalar.type {
      case .string: "s\(Array(scalar.text.utf8))"
      case .null: "null"
      case .boolean, .integer, .float: scalar.text
      }
    case .sequence(let items):
      "[" + items.map(\.shape).joined(separator: ",") + "]"
    case .mapping(let mapping):
      "{" + mapping.entries.map { "\(Array($0.key.utf8)):\($0.value.shape)" }.joined(separator: ",") + "}"
    }
  }
}

/// The diagnostics for a source, each formatted as `line:column+length id: message (help) [line:column note]`.
func diagnostics(in source: Source) -> [String] {
  var diagnostics = DiagnosticCollector()
  _ = YAMLNode.parse(source, into: &diagnostics)
  return diagnostics.all.map { diagnostic in
    func place(_ location: SourceRange?) -> String {
      location.map { "\($0.line):\($0.column)+\($0.length)" } ?? "nowhere"
    }
    let help = diagnostic.help.map { " (\($0))" } ?? ""
    let notes = diagnostic.notes.map { " [\(place($0.location)) \($0.message)]" }.joined()
    return "\(place(diagnostic.location)) \(diagnostic.id.rawValue): \(diagnostic.message)\(help)\(notes)"
  }
}

func diagnostics(in text: String) -> [String] {
  diagnostics(in: Source(name: "t.yaml", text: text))
}
