import Catalog
import Findings
import Services
import Text

/// Checks the profile's topics against the cluster and the release's Kafka version.
struct TopicCheck: DiagnosticReporter {
  let cluster: Cluster
  var diagnostics = Diagnostics()

  mutating func check() {
    if cluster.topics.isEmpty { return }
    let known = TopicSetting.known(to: cluster.release.kafka)
    var names: [String: String] = [:]
    for topic in cluster.topics {
      // Kafka rejects two topic names that differ only in `.` and `_` (Topic.hasCollision in org.apache.kafka.common.internals).
      if let other = names.updateValue(topic.name.value, forKey: topic.name.value.putting("_", for: ".")) {
        diagnostics.error(
          .topicCollision,
          "topic `\(topic.name.value)` collides with `\(other)`: Kafka rejects topic names that differ only in `.` and `_`",
          at: topic.name.mark,
          help: "rename one of the two topics"
        )
      }
      checkOwner(of: topic)
      for setting in topic.config { check(setting, of: topic, known) }
      checkReplicas(of: topic)
      checkAccess(to: topic)
    }
  }

  private mutating func checkOwner(of topic: Topic) {
    let name = topic.name.value
    let service = cluster.services.first { placed in
      placed.facts.service.namesInKafka.contains { variable, standard in
        variable.ends(with: "_TOPIC")
          && (placed.environment.last { $0.name.value == variable }?.value.value ?? standard) == name
      }
    }
    let isKafkas = ["__consumer_offsets", "__transaction_state", "__share_group_state", "__cluster_metadata"]
    guard let owner = isKafkas.contains(name) ? "Kafka" : service.map({ "`\($0.facts.service.name)`" }) else { return }
    diagnostics.error(
      .internalTopic,
      "`\(name)` is an internal topic of \(owner), and changing its settings could destroy its data",
      at: topic.name.mark,
      help: "remove the topic from `topics`; it is created automatically"
    )
  }

  // MARK: Settings

  private mutating func check(_ setting: Setting, of topic: Topic, _ known: [BrokerProperty]) {
    let (name, text) = (setting.name.value, setting.value.value)
    guard let definition = known.first(where: { $0.name == name }) else { return reportUnknown(setting, known) }
    let invalid = "invalid value \(quoted(text)) for `topics.\(topic.name.value).config.\(name)`"
    if name.ends(with: ".throttled.replicas") {
      diagnostics.error(
        .ownedProperty,
        "`\(name)` cannot be set in the profile, because each partition reassignment sets it and then removes it",
        at: setting.name.mark,
        help: "remove the setting"
      )
    } else if let wanted = definition.typeWanted(insteadOf: text) {
      diagnostics.error(
        .propertyType,
        "\(invalid): Kafka requires \(wanted)",
        at: setting.value.mark,
        help: definition.help(forValueWithUnit: text)
      )
    } else if text.isEmpty {
      diagnostics.error(
        .propertyValue,
        "\(invalid): `kafka-topics` cannot set an empty value",
        at: setting.value.mark,
        help: name == "cleanup.policy" ? "to keep all records, use `retention.ms: -1`" : "remove the setting"
      )
    } else if let wanted = valueWanted(insteadOf: text, by: definition) {
      diagnostics.error(
        .propertyValue,
        "\(invalid): Kafka \(cluster.release.kafkaVersion) requires \(wanted)",
        at: setting.value.mark
      )
    } else if name == "unclean.leader.election.enable", text == "true" {
      diagnostics.warning(
        .uncleanElection,
        "`\(name)=true` lets an out-of-sync replica become leader, which can lose records",
        at: setting.value.mark,
        help: "remove the property unless data loss is acceptable"
      )
    }
  }

  private func valueWanted(insteadOf text: String, by definition: BrokerProperty) -> String? {
    // Some topic settings have no range in Kafka's definition, because Kafka validates them in code. For those, use the
    // range of the broker property with the same name.
    let ofBroker = definition.values == .any ? BrokerProperty.Known(to: cluster.release.kafka)[definition.name] : nil
    if let wanted = (ofBroker ?? definition).valueWanted(insteadOf: text) { return wanted }
    let tiered = "remote.log.storage.system.enable"
    if definition.name == "remote.storage.enable", text == "true",
      !cluster.brokerProperties.contains(where: { $0.name.value == tiered && $0.value.value == "true" })
    {
      return "`false`, unless the brokers have `\(tiered)=true`"
    }
    let isWord = text.split(at: ",", omittingEmptySubsequences: false).allSatisfy { item in
      !item.isEmpty && item.utf8.allSatisfy { $0.isLetter || $0.isDigit || ".+-".utf8.contains($0) }
    }
    return isWord ? nil : "a value that contains only letters, digits, `.` and `-`"
  }

  private mutating func reportUnknown(_ setting: Setting, _ known: [BrokerProperty]) {
    let name = setting.name
    let suggestion = SettingSuggestion(for: name.value, value: setting.value.value, at: name.mark)
    let keys = [
      "partitions": "partitions", "num.partitions": "partitions", "replicas": "replicas",
      "replication.factor": "replicas", "default.replication.factor": "replicas",
    ]
    let others = TopicSetting.all.filter { $0.name == name.value }
    let help: String
    if let key = keys[name.value] {
      help = "set `\(key)` on the topic itself, outside `config`"
    } else if let last = others.last?.last, last < cluster.release.kafka {
      help = "remove the setting: it was dropped in Kafka \(last.next)"
    } else if let first = others.first {
      help = "remove the setting, or use a release with Kafka \(first.first) or later"
    } else if let suggested = suggestion.help(forTopicAmong: known, using: &diagnostics) {
      help = suggested
    } else {
      help = "use a setting from \"Topic Configs\" in the Kafka documentation, such as `retention.ms`"
    }
    diagnostics.error(
      .unknownProperty,
      "Kafka \(cluster.release.kafkaVersion) has no topic setting `\(name.value)`",
      at: name.mark,
      help: help
    )
  }

  // MARK: Replicas and access

  private mutating func checkReplicas(of topic: Topic) {
    let (name, replicas, brokers) = (topic.name.value, topic.replicas.value, cluster.nodes.count)
    let own = topic["min.insync.replicas"]
    let least = own.flatMap { Int($0.value) } ?? cluster.minInSyncReplicas
    let mark = own?.mark ?? topic.replicas.mark
    let has = "topic `\(name)` has \(replicas) \(replicas == 1 ? "replica" : "replicas")"
    let remedy = "set `min.insync.replicas: \(max(1, replicas - 1))` in the topic's `config`"
    // Skip a topic that uses the brokers' default replication settings, because `BrokerPropertyCheck` checks those.
    let isDefault = replicas == cluster.defaultReplicationFactor
    if isDefault && own == nil { return }
    if replicas > brokers {
      diagnostics.error(
        .replicationFactor,
        "\(has), but the cluster has \(brokers) \(brokers == 1 ? "broker" : "brokers")",
        at: topic.replicas.mark,
        help: "remove `replicas` to use the default of \(cluster.defaultReplicationFactor)"
      )
    } else if least > replicas, !cluster.release.limitsMinISRToReplicas {
      diagnostics.error(
        .minInsyncReplicas,
        "\(has), but its `min.insync.replicas` is \(least)",
        at: mark,
        help: remedy
      )
    } else if least > replicas, own != nil {
      diagnostics.warning(
        .minInsyncReplicas,
        "\(has), so Kafka lowers its `min.insync.replicas` from \(least) to \(replicas)",
        at: mark,
        help: remedy
      )
    } else if replicas > 1, least >= replicas {
      diagnostics.warning(
        .allInSync,
        "\(has), and its `min.insync.replicas` requires all of them. Writes with acks=all fail whenever one of its brokers is down",
        at: mark,
        help: remedy
      )
    } else if replicas == 1, !isDefault {
      diagnostics.warning(
        .singleCopies,
        "\(has). If a broker's data volume is lost, the topic's records on it are lost too",
        at: topic.replicas.mark,
        help: "remove `replicas` to use the default of \(cluster.defaultReplicationFactor)"
      )
    }
  }

  private mutating func checkAccess(to topic: Topic) {
    // Skip this check while a plaintext listener is open, because clients can then connect without authenticating.
    guard let security = cluster.security, security.plaintext == nil else { return }
    let name = topic.name.value
    let isUsable = security.users.lazy.flatMap(\.acls).contains { acl in
      acl.resource == .topic && acl.operations.contains { [.all, .read, .write].contains($0) }
        && (acl.name == "*" || acl.name == name || acl.isPrefix && name.begins(with: acl.name))
    }
    if isUsable { return }
    diagnostics.warning(
      .topicWithoutUser,
      "no user has permission to read or write topic `\(name)`",
      at: topic.name.mark,
      help: "add `{topic: \(name)}` to a user under `security.users`"
    )
  }
}
