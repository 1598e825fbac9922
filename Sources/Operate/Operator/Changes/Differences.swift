import Text
import YAML

/// Says how two documents differ, as `PATH OLD → NEW; ...`.
///
/// The items of a list share its path, so their order doesn't matter.
struct Differences: CustomStringConvertible {
  private typealias Leaf = (path: String, value: String)

  private let changes: [String]

  init(from old: YAMLNode?, to new: YAMLNode) {
    let before: [Leaf] = old.map { Self.leaves(of: $0, at: []) } ?? []
    let after: [Leaf] = Self.leaves(of: new, at: [])
    var balance: [[String]: Int] = [:]
    for leaf in before { balance[[leaf.path, leaf.value], default: 0] -= 1 }
    for leaf in after { balance[[leaf.path, leaf.value], default: 0] += 1 }
    let changed: [Leaf] = (before + after).filter { balance[[$0.path, $0.value]] != 0 }.uniqued { [$0.path, $0.value] }
    changes = changed.map(\.path).uniqued(by: \.self).map { path in
      func values(withSign sign: Int) -> String {
        let values: [Leaf] = changed.filter { $0.path == path && balance[[path, $0.value]]?.signum() == sign }
        return values.isEmpty ? "none" : values.map(\.value).joined(separator: " ")
      }
      return "\(path) \(values(withSign: -1)) → \(values(withSign: 1))"
    }
  }

  private static func leaves(of node: YAMLNode, at path: [String]) -> [Leaf] {
    switch node.content {
    case .scalar(let scalar): scalar.type == .null ? [] : [(path.joined(separator: "."), scalar.text)]
    case .sequence(let items): items.flatMap { leaves(of: $0, at: path) }
    case .mapping(let mapping): mapping.entries.flatMap { leaves(of: $0.value, at: path + [$0.key]) }
    }
  }

  var isEmpty: Bool { changes.isEmpty }

  /// The end of a sentence about the change.
  var description: String { isEmpty ? "" : ": \(changes.joined(separator: "; "))" }
}
