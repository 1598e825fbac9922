import Catalog
import Diagnostics
import Services
import Text

/// Checks each topic's replication factor and min ISR.
struct TopicReplicaRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    for topic in context.cluster.topics { checkReplicas(of: topic, in: context, into: &diagnostics) }
  }

  private func checkReplicas(of topic: Topic, in context: Resolution, into diagnostics: inout DiagnosticCollector) {
    let (name, replicas, brokers) = (topic.name.value, topic.replicas.value, context.cluster.nodes.count)
    let own = topic["min.insync.replicas"]
    let least = own.flatMap { Int($0.value) } ?? context.cluster.minInSyncReplicas
    let location = own?.location ?? topic.replicas.location
    let has = "topic `\(name)` has \(replicas) \(replicas == 1 ? "replica" : "replicas")"
    let remedy = "set `min.insync.replicas: \(max(1, replicas - 1))` in the topic's `config`"
    // Skip a topic that uses the brokers' default replication settings, because `ReplicationRule` checks those.
    let isDefault = replicas == context.cluster.defaultReplicationFactor
    if isDefault && own == nil { return }
    if replicas > brokers {
      diagnostics.error(
        .replicationFactor,
        "\(has), but the cluster has \(brokers) \(brokers == 1 ? "broker" : "brokers")",
        at: topic.replicas.location,
        help: "remove `replicas` to use the default of \(context.cluster.defaultReplicationFactor)"
      )
    } else if least > replicas, !context.cluster.release.limitsMinISRToReplicas {
      diagnostics.error(
        .minInsyncReplicas,
        "\(has), but its `min.insync.replicas` is \(least)",
        at: location,
        help: remedy
      )
    } else if least > replicas, own != nil {
      diagnostics.warning(
        .minInsyncReplicas,
        "\(has), so Kafka lowers its `min.insync.replicas` from \(least) to \(replicas)",
        at: location,
        help: remedy
      )
    } else if replicas > 1, least >= replicas {
      diagnostics.warning(
        .allInSync,
        "\(has), and its `min.insync.replicas` requires all of them. Writes with acks=all fail whenever one of its brokers is down",
        at: location,
        help: remedy
      )
    } else if replicas > 2, least == 1 {
      diagnostics.note(
        .oneCopy,
        "\(has), but its `min.insync.replicas` is 1. A write with acks=all can be on a single replica, and is lost if that replica's volume fails",
        at: location,
        help:
          "set `min.insync.replicas: 2` in the topic's `config`, unless writes must continue while two brokers are down"
      )
    } else if replicas == 1, !isDefault {
      diagnostics.warning(
        .singleCopies,
        "\(has). If a broker's data volume is lost, the topic's records on it are lost too",
        at: topic.replicas.location,
        help: "remove `replicas` to use the default of \(context.cluster.defaultReplicationFactor)"
      )
    }
  }
}
