import AWS
import Catalog
import Operations
import State
import Text

/// The tags that this program gives its resources.
extension Tagged {
  var clusterName: String? { tags?[Tag.clusterKey] }
  var clusterID: String? { tags?[Tag.clusterIDKey] }
  var taggedBroker: Int? { tags?[Tag.brokerKey].flatMap { Int($0) } }
  /// The value by which the backup policy selects a volume, and which its snapshots inherit.
  var backupTag: String? { tags?[Tag.backupKey] }
  /// What the data requires of the rendered files.
  var requirements: String? { tags?[Tag.requirementsKey] }
}

extension Snapshot {
  static let finalKey: String = "kafka-final"
  static let stageKey: String = "kafka-stage"

  /// The name of its backup, if a command has taken it.
  var finalTime: String? { tags?[Self.finalKey] }
  /// `before/NAME` or `after/NAME`, if `roll` took it around a stage.
  var stage: String? { tags?[Self.stageKey] }
}

extension Instance {
  /// Whether `stop` has begun to stop the cluster, and `start` has not finished.
  var isMarkedAsStopped: Bool { tags?[Self.stoppedTag.key] == Self.stoppedTag.value }

  static let stoppedTag: (key: String, value: String) = ("kafka-stopped", "yes")
}

/// The part that a volume has in a restore, from the tag `kafka-restore`: `ROLE/BROKER/TIME[/STARTED]`.
struct RestoreTag: Sendable {
  /// The volume was created from the backup, or was set aside for such a one.
  enum Role: String {
    case new, old
  }

  static let key: String = "kafka-restore"

  let role: Role?
  let broker: Int
  /// The time of its data.
  let time: String
  /// When the snapshot started from which the volume was created, and which may expire before the restore is finished.
  let started: String?

  init(_ role: Role, broker: Int, time: String, started: String?) {
    (self.role, self.broker, self.time, self.started) = (role, broker, time, started)
  }

  init?(of volume: EBSVolume) {
    let parts: [String] = volume.tags?[Self.key]?.bytewise.split(separator: "/").map(String.init) ?? []
    guard parts.count >= 3, let broker: Int = Int(parts[1]) else { return nil }
    (role, self.broker, time, started) = (Role(rawValue: parts[0]), broker, parts[2], parts.dropFirst(3).first)
  }

  var tag: (key: String, value: String) {
    (Self.key, [role?.rawValue, "\(broker)", time, started].compactMap(\.self).joined(separator: "/"))
  }
}

extension ClusterDescription {
  var nameTag: (key: String, value: String) { (Tag.clusterKey, name) }

  var securityGroupName: String { "kafka-\(name)" }
  /// Only the instances of a shared launch template need no tag that says which broker they are.
  var hasSharedTemplate: Bool { dataVolume.givesIdentity && nodes.count > 1 }
  /// Whether its release is of this line, such as `[8, 2]`, or of a later one.
  func hasRelease(from line: [Int]) -> Bool { !Requirements("release:\(release)").line.lexicographicallyPrecedes(line) }
  /// The first node of each launch template.
  var templateNodes: [Node] { nodes.uniqued(by: \.directory) }

  func nodes(of brokers: [Int]) -> [Node] { nodes.filter { brokers.contains($0.broker) } }

  /// Whether a node's file with this hash counts as up to date.
  func accepts(_ hash: String, for kind: AcceptedHashes.Kind, of broker: Int) -> Bool {
    " \(fileHashes ?? "") ".bytewise.contains(" \(broker):\(kind.rawValue):\(hash) ")
  }

  /// Whether the directory has held such files before.
  func hadFiles(hashed hash: String) -> Bool { " \(earlierHashes) ".bytewise.contains(" \(hash) ") }

  /// These tags, followed by those of all of the cluster's resources.
  func tags(after own: [(key: String, value: String?)]) -> [(key: String, value: String)] {
    own.compactMap { key, value in value.map { (key, $0) } } + resources.tags.map { ($0.first ?? "", $0.last ?? "") }
  }

  /// A resource with the cluster's name may be that of a namesake.
  func hasSameID(as resource: some Tagged) -> Bool { resource.clusterID == id }
}

extension [Snapshot] {
  /// The newest one, unless that is a final snapshot outside a stage, with which the data was deleted on purpose.
  var newestBackup: ID<Snapshot>? {
    let newest: Snapshot? = self.max { ($0.startTime, $0.snapshotID) < ($1.startTime, $1.snapshotID) }
    return newest?.finalTime == nil || newest?.stage != nil ? newest?.snapshotID : nil
  }
}
