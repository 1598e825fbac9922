import Catalog
package import Cluster
import Operations
import Text
package import YAML

/// What rendered files descend from, which `cluster.sh` compares with what AWS reports.
package struct Lineage: Sendable {
  /// The files' own `Cluster.dataRequirements`; nil if an earlier version of this program recorded none.
  private var requirements: String?
  /// The other states that `render` has checked the files against, as shell patterns.
  package private(set) var predecessors: [String] = []
  /// Hashes of the user-data that the directory held before, oldest first, by which a cluster without an id is recognized.
  package private(set) var earlierUserData: [String] = []
  private var userData: [String] = []

  /// Two nodes suffice to recognize a cluster while one is down.
  private static let hashedNodeCount: Int = 2
  private static let maxHashCount: Int = 40
  private static let requirementsKey: String = "requires"
  private static let predecessorsKey: String = "deploys_over"
  static let userDataKey: String = "earlier_user_data"

  init() {}

  /// Reads the lineage of the previous render.
  init(_ manifest: RenderManifest, read: (String) -> [UInt8]?) {
    func words(_ key: String) -> [String] { manifest.text(key)?.bytewise.split(separator: " ").map(String.init) ?? [] }
    requirements = manifest.text(Self.requirementsKey)
    // Version 0.5 has the requirements only in cluster.sh.
    if requirements == nil,
      let line = read(ClusterScript.path)?.normalizedText.lines.first(where: { $0.starts(with: "REQUIRES='".utf8) })
    {
      requirements = String(decoding: line.dropFirst("REQUIRES='".utf8.count).dropLast(), as: UTF8.self)
    }
    predecessors = words(Self.predecessorsKey)
    earlierUserData = words(Self.userDataKey)
    let directories: [String] =
      ["brokers"] + manifest.nodes.keys.sorted().prefix(Self.hashedNodeCount).map { "broker-\($0)" }
    userData = directories.compactMap { read("\($0)/user-data.yaml") }.map(Self.hash)
  }

  /// The lineage of new files; `previous` is nil for a new cluster and for a draft.
  package init(of cluster: Cluster, documents: [[UInt8]], stage: Stage?, after previous: Deployment?) {
    requirements = cluster.dataRequirements
    guard let previous else { return }
    let earlier: Lineage = previous.lineage
    if let state = earlier.requirements, state != requirements {
      predecessors = [state]
    } else if previous.manifest.text(Self.requirementsKey) != nil {
      predecessors = earlier.predecessors
    } else if let stage, let release = previous.nodes.first?.release?.release.number,
      stage.number != previous.stage.number || !previous.stage.isDone
    {
      // An earlier version of this program did not record the state before the stage, so only its release is bounded.
      predecessors = ["release:\(release.major).\(release.minor)/*"]
      if stage.change == .upgrade {
        predecessors += ["release:\(release.major).[0-\(release.minor)]/*", "release:[0-\(release.major - 1)].*"]
      }
    }
    if cluster.explicitClusterID != nil { return }
    var seen: Set<String> = Set(documents.prefix(Self.hashedNodeCount).map(Self.hash))
    earlierUserData = (earlier.earlierUserData + earlier.userData).filter { seen.insert($0).inserted }.suffix(
      Self.maxHashCount
    )
  }

  /// The entries in the render manifest.
  package var entries: [(key: String, value: YAMLNode)] {
    [
      (Self.requirementsKey, requirements ?? ""), (Self.predecessorsKey, predecessors.joined(separator: " ")),
      (Self.userDataKey, earlierUserData.joined(separator: " ")),
    ].filter { !$1.isEmpty }.map { ($0, .string($1)) }
  }

  /// Hashes the header, the bundle's name and the files that a restart can update, as `hash_user_data` in rendered.sh does.
  private static func hash(ofUserData document: [UInt8]) -> String {
    let lines = AcceptedHashes.lines(ofUserData: document).enumerated().filter { index, line in
      index == 1 || line.isUpdatable || line.text.utf8.drop { $0 == UInt8(ascii: " ") }.starts(with: "BUNDLE=".utf8)
    }
    return AcceptedHashes.hash(of: Array(lines.map { "\($1.text)\n" }.joined().utf8))
  }
}
