import Catalog
import Cluster
import Findings
import State
import Text

/// Checks how changed broker properties affect topics and writes.
extension ChangeCheck {
  mutating func checkProperties(from first: NodeFacts, to next: NodeFacts) {
    /// The old and new values of a broker property that counts replicas, or nil if either is unknown.
    func replicas(_ property: String) -> (old: Int, new: Int)? {
      guard let name = cluster.release.variable(ofBrokerProperty: property),
        let old = first.variable(name).flatMap({ Int($0.text) }),
        let new = next.variable(name).flatMap({ Int($0.text) })
      else { return nil }
      return (old, new)
    }
    let factor = replicas("default.replication.factor")
    if let factor { checkLowered("default.replication.factor", factor, "new topics would have") }
    if let needed = replicas("min.insync.replicas"), needed.old != needed.new {
      checkRaised(needed, ofTopicsWith: factor?.old ?? 1)
      checkLowered("min.insync.replicas", needed, "a write with acks=all would wait for")
      if first.mode == .kraft && hasKafka(from: "4.1") && beginning != .addNodes { reportStoredMinimum(needed) }
    }
    checkRetention(from: first, to: next)
    checkDefaults(from: first, to: next)
    checkRacks(from: first, to: next)
    checkPropertyNames(from: first)
  }

  /// Warns when rack awareness is turned on or off.
  ///
  /// In ZooKeeper mode, topics can only be created if all brokers have a rack or none does
  /// (`AdminUtils.assignReplicasToBrokers` in github.com/apache/kafka).
  private mutating func checkRacks(from first: NodeFacts, to next: NodeFacts) {
    let name = "KAFKA_BROKER_RACK"
    guard first.mode == .zookeeper, before.nodes.count > 1,
      (first.variable(name) == nil) != (next.variable(name) == nil)
    else { return }
    diagnostics.warning(
      .racksChanged,
      "topics can't be created while some brokers have a rack (`broker.rack`) and others don't",
      at: nodesMark,
      help: "do not create topics until every broker is updated"
    )
  }

  private mutating func checkLowered(_ property: String, _ replicas: (old: Int, new: Int), _ what: String) {
    if replicas.new >= replicas.old { return }
    diagnostics.warning(
      .replicationLowered,
      "\(what) \(replicas.new) \(replicas.new == 1 ? "replica" : "replicas") instead of \(replicas.old)",
      at: propertyMark(property) ?? nodesMark,
      help: "to keep the current value, set `broker: {\(property): \(replicas.old)}`"
    )
  }

  private func hasKafka(from version: String) -> Bool {
    guard let first = KafkaVersion(version), let own = KafkaVersion(cluster.release.kafkaVersion) else { return false }
    return own >= first
  }

  /// Checks whether raising `min.insync.replicas` would block writes to existing topics.
  ///
  /// Existing topics keep their replication factor, even if the default is raised too.
  private mutating func checkRaised(_ needed: (old: Int, new: Int), ofTopicsWith factor: Int) {
    if needed.new <= needed.old || needed.new < factor { return }
    // Kafka 3.7 and later cap `min.insync.replicas` at the topic's replication factor (`effectiveMinIsr` in kafka.cluster.Partition).
    let isBounded = hasKafka(from: "3.7")
    let message =
      "a write with acks=all would need \(needed.new) in-sync replicas, but existing topics have replication factor \(factor)"
    let mark = propertyMark("min.insync.replicas") ?? nodesMark
    let help =
      "keep `broker: {min.insync.replicas: \(needed.old)}` until you have added replicas with kafka-reassign-partitions"
    if needed.new > factor && !isBounded {
      diagnostics.error(.minimumRaised, "\(message). All such writes would fail", at: mark, help: help)
    } else if factor > 1 {
      diagnostics.warning(
        .minimumRaised,
        "\(message). Writes would fail whenever a broker is down or restarting",
        at: mark,
        help: help
      )
    }
  }

  /// Warns that a change of `min.insync.replicas` in the broker's files may have no effect.
  ///
  /// With Eligible Leader Replicas, the controllers store the value as a dynamic config, which overrides the files.
  /// Eligible Leader Replicas is on in clusters created with Kafka 4.1 or later, but not in upgraded clusters.
  ///
  /// Sources: "Eligible Leader Replicas" in the Kafka documentation, and Kafka's ActivationRecordsGenerator.
  private mutating func reportStoredMinimum(_ needed: (old: Int, new: Int)) {
    let tool = "sudo kafka-node tool"
    let server = "--bootstrap-server \(cluster.bootstrapOfTools)"
    // Omit the condition for a dynamic quorum: the stages that grow a cluster always store `min.insync.replicas` as a dynamic config.
    let condition =
      cluster.hasDynamicQuorum
      ? "" : "if `\(tool) kafka-features \(server) describe` shows `eligible.leader.replicas.version` at level 1, "
    let step =
      "\(condition)run: \(tool) kafka-configs \(server) --alter --entity-type brokers --entity-default --add-config "
      + "min.insync.replicas=\(needed.new)"
    order.ends.append(step)
    diagnostics.warning(
      .minimumKept,
      "`min.insync.replicas` may stay at \(needed.old) after this change. A cluster that was created with Kafka 4.1 or later stores "
        + "the value as a dynamic config, which overrides the profile",
      at: propertyMark("min.insync.replicas") ?? nodesMark,
      help: "update every node first. Then, \(step)"
    )
  }

  /// Warns that a broker property with `_` in its name will take effect for the first time.
  ///
  /// Earlier versions of this program turned the `_` into a dot, so Kafka received the property under the wrong name.
  private mutating func checkPropertyNames(from first: NodeFacts) {
    for property in cluster.brokerProperties {
      let name = property.name.value
      let old = name.uppercased().putting("_", for: ".")
      let read = cluster.release.property(ofVariable: old)
      guard read != name, first.variable("KAFKA_" + old) != nil else { continue }
      diagnostics.warning(
        .propertyTakesEffect,
        "`\(name)` will now take effect. Until now, it was passed to Kafka under the wrong name `\(read)`",
        at: property.name.mark,
        help: "make sure that clients are ready for the setting before you replace the instances"
      )
    }
  }
}
