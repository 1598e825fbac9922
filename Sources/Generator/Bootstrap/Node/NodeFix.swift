package import Catalog
package import Cluster
import Services
import Text

/// A fix in the boot steps, which a running node gets only by being replaced.
package struct NodeFix: Sendable {
  /// The first version of this program that has the fix.
  private let version: Version
  /// A word in the code of every node that has the fix.
  package let marker: String
  /// What can happen without the fix.
  package let risk: String
  private let applies: @Sendable (Cluster) -> Bool

  /// These matter to an instance with a blank or restored volume, so running instances can do without them.
  private static let bootFixes: [NodeFix] = [
    NodeFix(
      version: Version(0, 12, 0),
      marker: "restrict_directories",
      risk: "a secured broker that has to wait on a blank or restored volume never starts"
    ) {
      $0.isSecured && $0.holdsBlankBrokers
    }
  ]

  /// The fix without which a broker must not flush each write: that setting makes every segment roll leave an unflushed index.
  package static let indexRepair: NodeFix = NodeFix(
    version: Version(0, 14, 0),
    marker: "repair_time_indexes",
    risk: "a power loss can make Kafka delete whole segments"
  ) { _ in true }

  private static let dataFixes: [NodeFix] = [
    indexRepair,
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
      $0.release.number >= Version(8, 0, 0)
    },
    NodeFix(version: Version(0, 7, 0), marker: "wait_if_blank", risk: "a blank volume can erase all replicas") {
      $0.holdsBlankBrokers
    },
    NodeFix(version: Version(0, 8, 0), marker: "has_own_data", risk: "a volume from a snapshot can erase newer records")
    { $0.holdsBlankBrokers },
    NodeFix(
      version: Version(0, 8, 0),
      marker: "ask_brokers",
      risk: "`kafka-node status` can print `healthy` when a restart is unsafe"
    ) {
      $0.nodes.count > 1
    },
  ]

  /// Whether nodes lack the fix, given their code and the version of this program that rendered it.
  ///
  /// The code decides if it is known, because version 0.7 omitted fixes from user-data that had no space for them.
  package func isMissing(fromCode code: String?, renderedBy program: Version) -> Bool {
    guard let code else { return program < version }
    return !code.bytewise.contains(marker)
  }

  /// The fixes that protect a cluster's data.
  package static func dataFixes(of cluster: Cluster) -> [NodeFix] { dataFixes.filter { $0.applies(cluster) } }

  /// The fixes that only a cluster's next instances need.
  package static func bootFixes(of cluster: Cluster) -> [NodeFix] { bootFixes.filter { $0.applies(cluster) } }
}
