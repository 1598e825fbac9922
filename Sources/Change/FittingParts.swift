import Cluster
import Text
package import YAML

/// The parts that a node may have and still be as it was rendered last, in the words by which `cluster.sh roll` knows them.
///
/// `render` judges by `NodeChange` what a change needs, and `roll` only looks whether a node has one of these. So nothing is replaced or
/// restarted for a newer program alone, or for what no node reads.
package struct FittingParts: Sendable {
  /// What is judged by itself, as the end of its key in a node's record, which the script reads too.
  package enum Kind: String, CaseIterable, Sendable {
    /// The launch, by the mark in the user-data.
    case launch
    /// The compose file, by the beginning of its SHA-256.
    case composeFile = "docker-compose.yml"
    /// The list of users and ACLs, in the same way.
    case acls
  }

  /// The text of a render manifest or of `cluster.sh` without the lines that list accepted hashes.
  static func removed(from record: [UInt8]) -> [UInt8] {
    let others = record.lines.filter { line in
      !line.starts(with: "ACCEPTED_HASHES=".utf8) && !String(decoding: line, as: UTF8.self).includes("\"\(prefix)")
    }
    return Array(others.joined(separator: [UInt8(ascii: "\n")]))
  }

  /// Adds launch hashes to a manifest that has none, so that a replacement that was pending at an upgrade stays pending.
  ///
  /// That release's `roll` compared the instance type, and the user-data without the files that a restart updates.
  /// `is_instance_current` in roll.sh computes the same hash from an instance.
  /// - Parameters:
  ///   - manifest: the earlier render's manifest.
  ///   - read: reads a file of the earlier output directory.
  /// - Returns: the manifest with a launch hash for each node whose user-data could be read.
  package static func addingLaunchHashes(to manifest: ClusterRecord, read: (String) -> [UInt8]?) -> ClusterRecord {
    let key = prefix + Kind.launch.rawValue
    var manifest = manifest
    for (id, facts) in manifest.nodes where facts[key] == nil {
      guard let type = facts["launch_template.InstanceType"]?.scalar?.text,
        let userData = read("broker-\(id)/user-data.yaml") ?? read("brokers/user-data.yaml")
      else { continue }
      var text = "\(type)\n"
      var isSkipped = false
      let document = String(decoding: userData, as: UTF8.self).putting("\n", for: "\r\n")
      for line in document.split(at: "\n", omittingEmptySubsequences: false).dropLast() {
        if let path = line.rest(after: "- path: ") {
          isSkipped =
            path.ends(with: "docker-compose.yml") || path.ends(with: "acls")
            || path.ends(with: ".yml") && path.begins(with: "/etc/kafka-node/broker-")
        } else if let first = line.utf8.first, first.isLetter, !first.isCapital {
          isSkipped = false
        }
        if !isSkipped { text += "\(line)\n" }
      }
      manifest.nodes[id]?[key] = .string("old-\(text.sha256.prefix(8))")
    }
    return manifest
  }

  /// What the keys in a record begin with.
  private static let prefix = "fits."
  /// What an instance of an earlier version has in the place of a mark.
  private static let unmarked = "none"

  private var parts: [Kind: [String]]

  /// What a node fits that is launched from today's files.
  package init(launch mark: String, composeFile: [UInt8], acls: String) {
    parts = [.launch: [mark], .composeFile: [Self.mark(of: composeFile)], .acls: [Self.mark(of: Array(acls.utf8))]]
  }

  /// What the nodes of a record fit; where it says nothing, they have the files beside it, and no mark.
  package init(given: Mapping, composeFile: [UInt8], acls: [UInt8]) {
    parts = [
      .launch: [Self.unmarked], .composeFile: [Self.mark(of: composeFile)], .acls: [Self.mark(of: acls)],
    ]
    for kind in Kind.allCases {
      guard let marks = given[Self.prefix + kind.rawValue]?.scalar?.text else { continue }
      parts[kind] = marks.split(at: " ").map(String.init)
    }
  }

  /// Lets a node keep what it had before, as far as a change doesn't ask for another.
  package mutating func add(_ earlier: FittingParts, through change: NodeChange) {
    for (kind, marks) in earlier.parts where !change.needsNew(kind) {
      let own = parts[kind] ?? []
      parts[kind] = marks.filter { !own.contains($0) } + own
    }
  }

  /// The entries of a node's record.
  package var entries: [(key: String, value: Node)] {
    Kind.allCases.map { (Self.prefix + $0.rawValue, .string((parts[$0] ?? []).joined(separator: " "))) }
  }

  /// The mark of a launch: the same as long as its nodes get the same of what only a new instance learns.
  /// - Parameter nodes: what each is given, and its compose file.
  /// - Returns: the mark.
  package static func mark(ofLaunch nodes: [(given: Mapping, composeFile: Node?)]) -> String {
    let facts = nodes.map { node in
      let project = (node.composeFile?.mapping?.entries ?? []).filter { NodeChange.projectKeys.contains($0.key) }
      return Node(.mapping(Mapping(node.given.entries.filter { NodeChange.isOfInstance($0.key) } + project)))
    }
    return mark(of: Node(.sequence(facts)).jsonBytes)
  }

  private static func mark(of bytes: [UInt8]) -> String {
    String(String(decoding: bytes, as: UTF8.self).sha256.prefix(8))
  }
}
