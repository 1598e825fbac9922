import AWS
import Text
import YAML

/// Says how two documents differ, as `PATH OLD → NEW; ...`.
///
/// The items of a list share its path, so their order doesn't matter. A plan ends up in logs, so values that could be secret are left
/// out: user-data, blocks of text, and all that a compose file has besides images and Kafka's ordinary settings.
struct Differences: CustomStringConvertible {
  private static let secretWords: [String] = [
    "UserData", "PASS", "SECRET", "JAAS", "TOKEN", "KEY", "CREDENTIAL", "USER", "URL", "KAFKA_OPTS",
  ]

  private typealias Leaf = (path: String, value: String)

  let changes: [String]
  /// Whether the new document has a value that the old one lacks.
  let addsValues: Bool

  init(from old: YAMLNode?, to new: YAMLNode) {
    let before: [Leaf] = old.map { Self.leaves(of: $0, at: []) } ?? []
    let after: [Leaf] = Self.leaves(of: new, at: [])
    var balance: [[String]: Int] = [:]
    for leaf in before { balance[[leaf.path, leaf.value], default: 0] -= 1 }
    for leaf in after { balance[[leaf.path, leaf.value], default: 0] += 1 }
    let changed: [Leaf] = (before + after).filter { balance[[$0.path, $0.value]] != 0 }.uniqued { [$0.path, $0.value] }
    addsValues = balance.values.contains { $0 > 0 }
    changes = changed.map(\.path).uniqued(by: \.self).map { path in
      func values(withSign sign: Int) -> String {
        let values: [Leaf] = changed.filter { $0.path == path && balance[[path, $0.value]]?.signum() == sign }
        return values.isEmpty ? "none" : values.map(\.value).joined(separator: " ")
      }
      let change: String = "\(values(withSign: -1)) → \(values(withSign: 1))"
      let label: Substring = path.removingPrefix("services.") ?? path.removingPrefix("Properties.") ?? path[...]
      let isHidden: Bool = Self.isSecret(path) || change.bytewise.contains("\n")
      return "\(label.bytewise.replacing("environment.", with: "")) \(isHidden ? "changes" : change)"
    }
  }

  private static func isSecret(_ path: String) -> Bool {
    secretWords.contains(where: path.bytewise.contains)
      || path.bytewise.hasPrefix("services.") && !Pattern("[.]image$|[.]environment[.](KAFKA|ZOOKEEPER)_").matches(path)
  }

  private static func leaves(of node: YAMLNode, at path: [String]) -> [Leaf] {
    if path.last?.bytewise.hasSuffix("Tags") == true, let key: String = node["Key"]?.text {
      let value: String = node["Value"]?.leaves.compactMap(\.text).joined(separator: " ") ?? ""
      return [(path.joined(separator: "."), "\(key)=\(value)")]
    }
    return switch node.content {
    case .scalar(let scalar): scalar.type == .null ? [] : [(path.joined(separator: "."), scalar.text)]
    case .sequence(let items): items.flatMap { leaves(of: $0, at: path) }
    // The functions that assemble user-data count as one value.
    case .mapping(let mapping):
      mapping.entries.flatMap { leaves(of: $0.value, at: path.last == "UserData" ? path : path + [$0.key]) }
    }
  }

  var isEmpty: Bool { changes.isEmpty }

  /// The end of a sentence about the change.
  var description: String { isEmpty ? "" : ": \(changes.joined(separator: "; "))" }
}
