import Operations
import YAML

extension Context {
  /// What `--json` prints: the members that all documents have, and these.
  func document(with members: [(String, YAMLNode)]) -> YAMLNode {
    .mapping(
      [("format", 1), ("cluster", .string(cluster.name)), ("account", .string(account)), ("region", .string(region))]
        + members
    )
  }
}

extension YAMLNode {
  static func strings(_ texts: [String]) -> YAMLNode { .sequence(texts.map(YAMLNode.string)) }

  static func string(ifAny text: String?) -> YAMLNode { text.map(YAMLNode.string) ?? .null }
}
