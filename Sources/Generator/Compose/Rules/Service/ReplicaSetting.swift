import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// A replication factor in a variable, the command or a file of a custom or third-party service.
struct ReplicaSetting {
  let name: String
  let count: Int
  let source: ServiceValue

  /// Parts of the names of limits, and of other systems' replication factors.
  private static let otherMeanings: [String] = [
    "insync", "standby", "minreplica", "maxreplica", "cassandra", "keyspace", "dfs", "ingester",
  ]

  static func all(in source: ServiceValue) -> [ReplicaSetting] {
    let words = source.words
    let namesTopic = words.contains { word in ["topic", "ksql"].contains { word.lowercased().bytewise.contains($0) } }
    return words.indices.dropFirst().compactMap { index -> ReplicaSetting? in
      // -1 selects the brokers' default.
      guard let count = Int(words[index]), count > 0 else { return nil }
      // YAML can nest `factor` under `replication`.
      let name = words[index - 1] == "factor" && index > 1 ? "\(words[index - 2]).factor" : words[index - 1]
      let letters = name.lowercaseLetters
      let suffixes = ["replicationfactor"] + (namesTopic ? ["replicas", "replication", "replicacount"] : [])
      guard suffixes.contains(where: { letters.bytewise.hasSuffix($0) }),
        !otherMeanings.contains(where: { letters.bytewise.contains($0) })
      else { return nil }
      return ReplicaSetting(name: name, count: count, source: source)
    }
  }
}
