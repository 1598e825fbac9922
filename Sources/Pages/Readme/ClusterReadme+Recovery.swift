import Bootstrap
import Catalog
import Cluster
import Diagnostics
import Services

/// What to do on a node, without `cluster.sh`, about the failures that the node itself reports.
extension ClusterReadme {
  static func fullVolume(of cluster: Cluster) -> String {
    let mount: String = cluster.data.mount.value
    // Before Kafka 2.5, topic settings need ZooKeeper (KIP-543).
    let tool: String =
      cluster.release.number >= Version(5, 5, 0)
      ? "kafka-configs"
      : (cluster.isSecured ? "env KAFKA_OPTS=\(Certificate.loginOption) " : "")
        + "kafka-configs --zookeeper \(cluster.plainZooKeeper(on: cluster.nodes[0]) ?? "")"
    return """
      Above 98%, a node stops its broker, and starts it again at 96%. To keep all records, enlarge the volume in the EC2 console; the node \
      grows the file system. To delete old records instead:

      1. Stop the producers.
      2. On each full node, release the reserve of 5%: `sudo rm \(mount)/reserve`. The broker starts, and the node recreates the reserve below 85%.
      3. Find the largest topics with `sudo du -m \(mount)/kafka-data | sort -n | tail`, and shorten their retention, here to one day. \
      Kafka deletes the older records within ten minutes, even unread ones.

             sudo kafka-node tool \(tool) --alter --entity-type topics --entity-name TOPIC --add-config retention.ms=86400000
      """
  }

  /// Empty if the nodes don't hold back a blank broker.
  static func lostVolume(of cluster: Cluster) -> String {
    if !cluster.holdsBlankBrokers { return "" }
    return """
      Give a broker its own volume or a blank one, **never a snapshot**. With a blank volume, it copies its partitions from the others. While it \
      could erase their replicas instead, its node waits, and `sudo kafka-node status` says so. Start the other nodes. If it still waits, give it its own \
      volume in place of the blank one (docs/recover.md). If that is lost, run `sudo kafka-node elect-leaders` on the node, which gives up the records \
      that the newly elected replicas lack.

      **Start the nodes that have data first.** A blank node can form a quorum with one that has stale metadata, and a majority of \
      blank nodes forms an empty one; see docs/recover.md of kafka-cloud-init.
      """
  }
}
