package import Catalog
package import Cluster

/// A fix in the boot steps that protects data, which a running node gets only by being replaced.
package struct NodeFix: Sendable {
  /// The first version of this program that has the fix.
  package let version: Version
  /// A word that the nodes' code has contained since then, by which `cluster.sh status` recognizes the fix.
  package let marker: String
  /// What can happen without the fix.
  package let risk: String
  private let applies: @Sendable (Cluster) -> Bool

  private static let all: [NodeFix] = [
    NodeFix(version: Version(0, 5, 0), marker: "SIGNATURE=", risk: "a node accepts a forged CA") {
      $0.security?.parameter != nil
    },
    NodeFix(
      version: Version(0, 6, 0),
      marker: "xfs_spaceman",
      risk: "Kafka restarts on a full disk, and erases records"
    ) {
      $0.release.number >= Version(8, 0, 0)
    },
    NodeFix(version: Version(0, 7, 0), marker: "has_free_space", risk: "Kafka starts on a full disk after a power loss")
    {
      $0.release.number >= Version(8, 0, 0) && $0.userDataFormat.layout != .baseline
    },
    NodeFix(version: Version(0, 7, 0), marker: "wait_if_blank", risk: "a blank volume can erase all replicas") {
      $0.holdsBlankBrokers
    },
  ]

  /// The fixes that matter to a cluster, and that its new instances have.
  package static func all(of cluster: Cluster) -> [NodeFix] { all.filter { $0.applies(cluster) } }
}
