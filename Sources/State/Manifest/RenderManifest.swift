import Text
package import YAML

/// The render manifest, `cluster.json`.
///
/// The manifest stores the settings that the next render needs but can't recover from the other output files. Entries are sorted
/// and written one per line, so that git can merge the file and diffs are readable.
package struct RenderManifest: Sendable {
  /// The path within the cluster's output directory.
  package static let path = "cluster.json"
  /// The version of the `cluster.json` format that this program writes.
  ///
  /// A file with a higher format version may contain entries that this program doesn't understand.
  package static let format = 1
  /// The key that is present if the cluster may have been launched by hand before `cluster.sh` existed.
  package static let launchedManuallyKey = "may_be_launched_manually"
  /// The key of the release on which an upgrade of several steps began.
  package static let upgradeOriginKey = "upgraded_from"

  /// The cluster-wide settings.
  package var facts: Mapping
  /// The settings of each node, by broker id.
  ///
  /// Each key says where the setting is used, such as `node.env.MOUNT`, `launch_template.ImageId`, `user_data.timezone`
  /// or `write_files./etc/motd`. A long value from the profile is replaced by its SHA-256.
  package var nodes: [Int: Mapping]

  /// Creates a render manifest, empty by default.
  package init(facts: Mapping = Mapping(), nodes: [Int: Mapping] = [:]) {
    self.facts = facts
    self.nodes = nodes
  }

  /// Reads a render manifest, and returns nil if the document is not a valid render manifest.
  package init?(_ document: Node) {
    guard var facts = document.mapping, facts["format"] != nil, let all = facts["instances"]?.mapping,
      let own = facts["nodes"]?.mapping
    else { return nil }
    nodes = [:]
    for entry in own.entries {
      guard let id = Int(entry.key), let facts = entry.value.mapping else { return nil }
      nodes[id] = Mapping(facts.entries + all.entries.filter { facts[$0.key] == nil })
    }
    facts["instances"] = nil
    facts["nodes"] = nil
    self.facts = facts
  }

  /// The render manifest as a JSON document.
  ///
  /// Settings that all nodes share are written once, under `instances`.
  package var document: Node {
    let first = nodes.values.first ?? Mapping()
    let all = first.entries.filter { entry in nodes.values.allSatisfy { entry.value.isSame(as: $0[entry.key]) } }
    let common = Set(all.map(\.key))
    var document = facts
    document["format"] = .integer(Self.format)
    document["instances"] = Node(.mapping(Mapping(all)))
    document["nodes"] = .mapping(
      nodes.map { id, facts in
        (String(id), Node(.mapping(Mapping(facts.entries.filter { !common.contains($0.key) }))))
      }
    )
    return Node(.mapping(document)).sorted
  }

  /// The value of a cluster-wide scalar setting, or nil if it is absent.
  package func text(_ key: String) -> String? { facts[key]?.scalar?.text }

  /// The value of a cluster-wide list setting, or nil if it is absent.
  package func texts(_ key: String) -> [String]? { facts[key]?.sequence?.compactMap { $0.scalar?.text } }
}

extension Node {
  /// A copy of the YAML tree in which the keys of every mapping are sorted bytewise.
  fileprivate var sorted: Node {
    switch content {
    case .scalar: self
    case .sequence(let items): Node(.sequence(items.map(\.sorted)))
    case .mapping(let mapping):
      .mapping(
        mapping.entries.map { ($0.key, $0.value.sorted) }.sorted { $0.0.utf8.lexicographicallyPrecedes($1.0.utf8) }
      )
    }
  }

  /// Whether two YAML trees have the same content, ignoring style and key order.
  package func isSame(as other: Node?) -> Bool {
    switch (content, other?.content) {
    case (.scalar(let one), .scalar(let other)): one.text.isSame(as: other.text)
    case (.sequence(let one), .sequence(let other)):
      one.count == other.count && zip(one, other).allSatisfy { $0.isSame(as: $1) }
    case (.mapping(let one), .mapping(let other)):
      one.entries.count == other.entries.count && one.entries.allSatisfy { $0.value.isSame(as: other[$0.key]) }
    default: false
    }
  }

  /// The SHA-256 of the value, independent of its YAML style.
  ///
  /// The render manifest stores this hash in place of a long value.
  package var digest: Node { .string(String(decoding: jsonBytes, as: UTF8.self).sha256) }
}
