package import State
package import YAML

extension AcceptedHashes {
  /// The hash of a launch template.
  ///
  /// The hash covers only the settings that can't change without replacing the instance.
  /// - Parameter nodes: each node's render manifest entries and compose file.
  /// - Returns: the hash.
  package static func mark(ofLaunch nodes: [(given: Mapping, composeFile: Node?)]) -> String {
    let facts = nodes.map { node in
      let project = (node.composeFile?.mapping?.entries ?? []).filter { NodeChange.projectKeys.contains($0.key) }
      return Node(.mapping(Mapping(node.given.entries.filter { NodeChange.isOfInstance($0.key) } + project)))
    }
    return mark(of: Node(.sequence(facts)).jsonBytes)
  }
}
