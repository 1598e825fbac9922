import Catalog
import Findings
import Text

/// Checks replication factors and min ISR against each other and the broker count.
extension BrokerPropertyCheck {
  /// Each replication factor property, paired with the min ISR property that applies to the same topics.
  private static let factors = [
    (factor: "default.replication.factor", least: "min.insync.replicas", topics: "topics have"),
    (factor: "offsets.topic.replication.factor", least: "min.insync.replicas", topics: "the offsets topic has"),
    (
      factor: "transaction.state.log.replication.factor", least: "transaction.state.log.min.isr",
      topics: "the transaction log has"
    ),
    (
      factor: "share.coordinator.state.topic.replication.factor", least: "share.coordinator.state.topic.min.isr",
      topics: "the share group state topic has"
    ),
  ]

  /// Whether the property is a replication factor or a min ISR, and so can't exceed the number of brokers.
  func isReplication(_ name: String) -> Bool {
    Self.factors.contains { $0.factor == name || $0.least == name }
  }

  func setting(_ name: String) -> Sourced<Int>? {
    properties.last { $0.name.value == name }.flatMap { property in
      Int(property.value.value).map { Sourced($0, at: property.value.mark) }
    }
  }

  /// The effective value of a replication factor property.
  func copies(_ factor: String) -> Int { setting(factor)?.value ?? min(3, brokers) }

  /// The effective value of a min ISR property.
  ///
  /// The default is 2 if there are three or more replicas, otherwise 1.
  func minInSync(_ name: String) -> Int {
    let copies = Self.factors.filter { $0.least == name }.map { self.copies($0.factor) }.min() ?? 1
    return setting(name)?.value ?? (copies > 2 ? 2 : 1)
  }

  /// Warns about settings that Kafka accepts but that can lose records or block writes later.
  mutating func warnAboutRiskySettings() {
    let (least, factor) = ("min.insync.replicas", "default.replication.factor")
    let copies = copies(factor)
    if let setting = setting(least), copies > 1, setting.value == copies {
      diagnostics.warning(
        .allInSync,
        "`broker.\(least)` equals the replication factor (\(copies)), so writes with acks=all fail whenever one broker is down",
        at: setting.mark,
        help: "lower the value to \(copies - 1)"
      )
    }
    if brokers > 1, let setting = setting(factor), setting.value == 1 {
      diagnostics.warning(
        .singleCopies,
        "topics would have only one replica. If a broker's data volume is lost, the records on it are lost too",
        at: setting.mark,
        help: "remove the property to use the default of \(min(3, brokers)) replicas"
      )
    }
    for (factor, least, topics) in Self.factors where factor != "default.replication.factor" {
      warnAboutInternalTopic(topics, factor: factor, least: least)
    }
  }

  /// Warns if an internal topic's replication settings can't tolerate the loss of one broker.
  private mutating func warnAboutInternalTopic(_ topic: String, factor: String, least: String) {
    let safe = min(3, brokers)
    // Avoid a duplicate warning. If the offsets topic's replication factor lowers the default min ISR,
    // `checkReplication` already warns about that factor.
    let isReported = least == "min.insync.replicas" && lowersMinInSync
    if let setting = setting(factor), (1..<safe).contains(setting.value), !isReported {
      diagnostics.warning(
        .singleCopies,
        setting.value == 1
          ? "\(topic) only 1 replica. Clients that depend on it stall while a broker restarts, and lose their state if a data volume is lost"
          : "\(topic) only 2 replicas. While a broker is down, writes to it either fail or reach only one replica",
        at: setting.mark,
        help: "remove `\(factor)` to use the default of \(safe) replicas"
      )
    }
    guard least != "min.insync.replicas", let setting = setting(least) else { return }
    let copies = copies(factor)
    if copies > 1, setting.value == copies {
      diagnostics.warning(
        .allInSync,
        "`broker.\(least)` equals the replication factor (\(copies)), so the topic's clients fail whenever one broker is down",
        at: setting.mark,
        help: "lower the value to \(copies - 1)"
      )
    } else if copies > 2, setting.value == 1 {
      diagnostics.warning(
        .oneCopy,
        "`broker.\(least)` is 1, so a write can be acknowledged by a single replica. The write is lost if that replica's volume fails",
        at: setting.mark,
        help: "remove the property to use the default of 2"
      )
    }
  }

  /// Whether `min.insync.replicas` defaults to 1 only because the offsets topic has fewer than three replicas.
  private var lowersMinInSync: Bool {
    brokers > 2 && copies("offsets.topic.replication.factor") < 3 && copies("default.replication.factor") > 2
      && setting("min.insync.replicas") == nil
  }

  /// Checks that the replication factor doesn't exceed the broker count, and that min ISR doesn't exceed the replication factor.
  mutating func checkReplication() {
    for (factor, _, _) in Self.factors {
      guard let setting = setting(factor), !(1...brokers).contains(setting.value) else { continue }
      diagnostics.error(
        .replicationFactor,
        "`broker.\(factor)` is \(setting.value), but the cluster has \(brokers) \(brokers == 1 ? "broker" : "brokers")",
        at: setting.mark,
        help: brokers == 1 ? "use 1" : "use a value from 1 to \(brokers)"
      )
    }
    let offsets = "offsets.topic.replication.factor"
    if let fewer = setting(offsets), lowersMinInSync {
      diagnostics.warning(
        .oneCopy,
        "the offsets topic has only \(fewer.value) \(fewer.value == 1 ? "replica" : "replicas"), which puts committed offsets at risk. To keep that topic writable, kafka-cloud-init also lowers `min.insync.replicas` to 1 for all topics",
        at: fewer.mark,
        help: "remove `\(offsets)`"
      )
    }
    var reported: Set<String> = []
    for (factor, least, topics) in Self.factors where !reported.contains(least) {
      let copies = copies(factor)
      guard let setting = setting(least), (1...brokers).contains(copies), !(1...copies).contains(setting.value) else {
        continue
      }
      let isLowered = setting.value > copies && release.limitsMinISRToReplicas
      diagnostics.append(
        Diagnostic(
          isLowered ? .warning : .error,
          .minInsyncReplicas,
          "`broker.\(least)` is \(setting.value), but \(topics) \(copies) \(copies == 1 ? "replica" : "replicas")"
            + (isLowered ? ", so Kafka uses \(copies) instead" : ""),
          at: setting.mark,
          help: copies == 1
            ? "use 1"
            : "use a value from 1 to \(copies). A value of \(copies - 1) keeps writes working while one broker is down"
        )
      )
      reported.insert(least)
    }
  }
}
