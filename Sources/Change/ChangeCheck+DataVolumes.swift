import Catalog
import Cluster
import Findings
import Services
import State
import Text

extension ChangeCheck {
  /// Checks changes to existing data volumes.
  ///
  /// EBS can't modify some properties in place. If one of those changed, Terraform or CloudFormation would replace the
  /// volume with an empty one.
  mutating func checkDataVolumes() {
    for node in cluster.nodes {
      guard let (zone, mark) = zone(ofVolumeOf: node), let new = node.zone?.value, new != zone else { continue }
      diagnostics.error(
        .zoneChanged,
        "node \(node.id) would move to zone `\(new)`, but its data volume must stay in `\(zone)`",
        at: node.zone?.mark ?? cluster.mark,
        help:
          "keep the current zone. If you need a broker in the other zone, add one there and reassign the partitions to it. Then remove the old broker",
        notes: [Diagnostic.Note("the previous render set the zone here", at: mark)]
      )
    }
    let volume = cluster.data.volume
    let kept = before.volumes.filter { deployed in cluster.nodes.contains { $0.id == deployed.brokerID } }
    if let (size, mark) = kept.compactMap(\.size).max(by: { $0.value < $1.value }), volume.size.value < size {
      diagnostics.error(
        .volumeShrunk,
        "EBS can't shrink the data volumes from \(size) to \(volume.size.value) GiB",
        at: volume.size.mark ?? cluster.mark,
        help: "set `data.volume.size` to \(size) or more",
        notes: [Diagnostic.Note("the previous render set the size here", at: mark)]
      )
    }
    if let (isEncrypted, mark) = kept.compactMap(\.isEncrypted).first(where: { $0.value != volume.encrypted.value }) {
      diagnostics.error(
        .encryptionChanged,
        "the data volumes are \(isEncrypted ? "" : "not ")encrypted, and EBS can't change the encryption of an existing volume",
        at: volume.encrypted.mark ?? cluster.mark,
        help: "write `data: {volume: {encrypted: \(isEncrypted)}}`",
        notes: [Diagnostic.Note("the previous render set the encryption here", at: mark)]
      )
    }
    if volume.encrypted.value, let old = kept.first(where: { $0.kmsKey != volume.kmsKey?.value }) {
      diagnostics.error(
        .encryptionChanged,
        "the KMS key of existing data volumes can't change",
        at: volume.kmsKey?.mark ?? cluster.mark,
        help: old.kmsKey.map { "write `data: {volume: {kms_key: \($0)}}`" } ?? "remove `data.volume.kms_key`"
      )
    }
    let performance = [
      volume.type.value.rawValue, volume.iops.map { "\($0.value)" }, volume.throughput.map { "\($0.value)" },
    ]
    let grows = kept.compactMap(\.size).contains { $0.value < volume.size.value }
    let differs = kept.compactMap(\.performance).contains { $0 != performance }
    if !grows && !differs { return }
    order.ends.append("`\(before.script) launch` modifies the data volumes")
    // Skip the warning if Terraform or CloudFormation manages the volumes, because those tools apply the new settings.
    // `launch` then only has to grow the file systems.
    if !kept.contains(where: { $0.performance != nil }) { return }
    diagnostics.warning(
      .volumeKept,
      "replacing the instances does not apply the new volume settings to the existing data volumes",
      at: volume.size.mark ?? volume.type.mark ?? cluster.mark,
      help: "run `\(before.script) launch` to modify the volumes"
    )
  }

  /// The Availability Zone of a node's existing data volume.
  ///
  /// If the previous render didn't record the zone, falls back on the previous `broker.rack`, which holds the zone's name.
  private func zone(ofVolumeOf node: ClusterNode) -> (text: String, mark: SourceMark?)? {
    if let zone = before.volumes.first(where: { $0.brokerID == node.id })?.zone { return zone }
    let rack = pairs.first { $0.after.id == node.id }?.before.variable("KAFKA_BROKER_RACK")
    return rack.map { ($0.text, $0.mark) }
  }
}
