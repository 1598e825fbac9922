import Catalog
import Cluster
import Findings
import Services
import State
import Text

extension ChangeCheck {
  /// Checks a change of cluster id.
  ///
  /// Kafka stores the id in meta.properties on each data volume. If the profile sets `cluster_id`, each volume's file
  /// system UUID is also derived from the id.
  mutating func checkClusterID() {
    let mark = cluster.givenID?.mark ?? cluster.mark
    // During a KRaft migration, let the user correct the cluster id until the first controller is deployed.
    let isUnused = before.stage.pending == .addControllers && !before.stage.isStarted
    if !isUnused, let old = before.nodes.lazy.compactMap(\.clusterID).first,
      let new = after.lazy.compactMap(\.clusterID).first, old.text != new.text
    {
      diagnostics.error(
        .clusterIDChanged,
        "the cluster id would change to \(quoted(new.text)), but Kafka formatted the data volumes with cluster id \(quoted(old.text))",
        at: cluster.kafkaClusterID?.mark ?? mark,
        help:
          "write `\(before.hasKafkaClusterID || cluster.kafkaClusterID != nil ? "kafka_" : "")cluster_id: \(old.text)`",
        notes: [Diagnostic.Note("the previous render set the cluster id here", at: old.mark)]
      )
      return
    }
    // Skip the check if the previous render didn't record its launch template. Without it, the volumes' cluster id is unknown.
    guard before.claimsVolumes != nil, before.givenID != cluster.givenID?.value else { return }
    if let old = before.givenID {
      diagnostics.error(
        .clusterIDChanged,
        "the volumes have cluster id \(quoted(old)), but the nodes would look for volumes with "
          + (cluster.givenID.map { "\(quoted($0.value))" } ?? "no cluster id"),
        at: mark,
        help: "write `cluster_id: \(old)`"
      )
    } else if let new = cluster.givenID?.value {
      // Ask the user to tag the existing instances and volumes, because the `claim` boot step and `cluster.sh` look them up by tag.
      let step = "tag the existing instances and volumes: \(tagging(with: new))"
      order.preparations.append(step)
      diagnostics.warning(
        .clusterIDTag,
        "the existing instances and data volumes lack the tag `\(Tag.clusterIDKey)`. After this change, they are looked up by that tag",
        at: mark,
        help: "first \(step)"
      )
    }
  }

  private func tagging(with id: String) -> String {
    let filter = "--filters \(Tag.cluster(cluster).filter)"
    let untagged = "?!(Tags[?Key==`\(Tag.clusterIDKey)`])"
    return "aws ec2 create-tags\(regionOption) --tags Key=\(Tag.clusterIDKey),Value=\(id) --resources "
      + "$(aws ec2 describe-instances\(regionOption) --output text \(filter) Name=instance-state-name,Values=running,stopped "
      + "--query 'Reservations[].Instances[\(untagged)][].InstanceId') "
      + "$(aws ec2 describe-volumes\(regionOption) --output text \(filter) --query 'Volumes[\(untagged)].VolumeId')"
  }
}
