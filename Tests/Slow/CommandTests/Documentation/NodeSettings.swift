import Foundation
import TestSupport
import Testing

/// The variables and boot steps that a new instance of a broker gets.
struct NodeSettings: Decodable {
  let settings: [String: String]
  let launchHash: String
  /// `roll` replaces an instance whose launch hash is not among these.
  let acceptedHashes: [String]

  /// Why a running node can do without the new value of a variable, or without a new step.
  private static let reasons = [
    "BUNDLE":
      "a node downloads its bundle once; `roll` installs the ACLs, and any other file in it asks for a new instance",
    "COMMIT": "Kafka doesn't run from the checkout",
    "step schemas": "it only creates a topic early, while the first brokers start",
    "SCHEMAS": "only the step `schemas` reads it",
    "PEERS": "only a node with a blank or restored volume reads it, and each procedure gives that a new instance",
    "PEER_VOTERS": "as for PEERS",
    "step topics": "`roll` creates the topics",
    "BROKER_COUNT": "only the step `topics` reads it",
    "OPTIONAL_STEPS": "it names only steps, which are compared themselves",
  ]

  static func all(of cluster: String, in scratch: Scratch) throws -> [String: NodeSettings] {
    let script = Scratch.checkout.appending(path: "Tests/Slow/CommandTests/Documentation/node_settings.py").path
    let outcome = try scratch.execute(["/usr/bin/python3", script, "output/\(cluster)"])
    try #require(outcome.status == 0, "\(outcome.errors)")
    return try JSONDecoder().decode([String: NodeSettings].self, from: Data(outcome.output.utf8))
  }

  func replaces(_ running: NodeSettings) -> Bool { !acceptedHashes.contains(running.launchHash) }

  /// What still differs on the `running` node after a `roll`, without a stated reason.
  func unexplainedDifferences(from running: NodeSettings) -> [String] {
    if replaces(running) { return [] }
    let names = Set(settings.keys).union(running.settings.keys).subtracting(Self.reasons.keys)
    return names.filter { settings[$0] != running.settings[$0] }.sorted()
  }
}
