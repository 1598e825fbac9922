import Catalog
package import Cluster
import Services

/// A fix in the boot steps that protects data, which a running node gets only by being replaced.
package struct NodeFix: Sendable {
  /// A word in the code of every node that has the fix.
  package let marker: String
  /// What can happen without the fix.
  package let risk: String
  private let applies: @Sendable (Cluster) -> Bool

  private static let all: [NodeFix] = [
    NodeFix(marker: "SIGNATURE=", risk: "a node accepts a forged CA") {
      $0.security?.parameter != nil
    },
    NodeFix(
      marker: "xfs_spaceman",
      risk: "Kafka restarts on a full disk, and erases records"
    ) {
      $0.release.number >= Version(8, 0, 0)
    },
    NodeFix(marker: "has_free_space", risk: "Kafka starts on a full disk after a power loss") {
      $0.release.number >= Version(8, 0, 0)
    },
    NodeFix(marker: "wait_if_blank", risk: "a blank volume can erase all replicas") {
      $0.holdsBlankBrokers
    },
    NodeFix(marker: "check_quorum", risk: "`kafka-node status` misses a voter that is down") {
      $0.quorum.count > 1 && !$0.hasZooKeeper
    },
    NodeFix(marker: "check_ensemble", risk: "`kafka-node status` misses a ZooKeeper server that is down") {
      $0.quorum.count > 1 && $0.hasZooKeeper
    },
  ]

  /// The fixes that matter to a cluster, and that its new instances have.
  package static func all(of cluster: Cluster) -> [NodeFix] { all.filter { $0.applies(cluster) } }
}
