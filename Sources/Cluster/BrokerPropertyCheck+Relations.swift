import Findings
import Text
import Catalog
import Profile

/// Checks for broker properties that override or contradict each other.
///
/// Source: `validateValues` of kafka.server.KafkaConfig in github.com/apache/kafka.
extension BrokerPropertyCheck {
  mutating func checkRelations() {
    checkUnits()
    checkBounds()
    // Kafka validates only the property that takes precedence.
    if let name = Self.units[0].first(where: { value($0) != nil }), name != "log.retention.ms",
      let setting = setting(name), setting.value == 0
    {
      report(name, setting.mark, "0", "-1 or at least 1", help: "use -1 to keep records forever")
    }
    if let most = setting("max.connections.per.ip"), most.value == 0, value("max.connections.per.ip.overrides") == nil {
      report(
        "max.connections.per.ip",
        most.mark,
        "0",
        "at least 1",
        help: "use 1 or more, or list the allowed hosts in `max.connections.per.ip.overrides`"
      )
    }
    let protocols = "group.coordinator.rebalance.protocols"
    if let setting = value(protocols),
      !setting.value.split(at: ",").contains(where: { $0.putting("", for: " ") == "classic" })
    {
      report(protocols, setting.mark, setting.value, "a list that includes `classic`")
    }
    if let remote = value("remote.log.storage.system.enable"), remote.value == "true",
      value("remote.log.storage.manager.class.name") == nil
    {
      report(
        "remote.log.storage.system.enable",
        remote.mark,
        "true",
        "`remote.log.storage.manager.class.name` to be set too"
      )
    }
    checkProtocolVersion()
    checkFormats()
    if let reporters = value("metric.reporters"), reporters.value.includes("io.confluent.") {
      diagnostics.warning(
        .propertyValue,
        "`broker.metric.reporters` lists a Confluent Server class. The broker image doesn't include that class, so the brokers would not start",
        at: reporters.mark,
        help: "remove the property; see docs/watch.md for the metrics that are available"
      )
    }
  }

  /// Checks that Kafka supports the value of `inter.broker.protocol.version`.
  ///
  /// KRaft mode requires 3.0 or later (see Kafka's `validateValues`).
  private mutating func checkProtocolVersion() {
    let name = "inter.broker.protocol.version"
    guard let setting = value(name) else { return }
    let version = KafkaVersion(setting.value.before("-"))
    let first = KafkaVersion(3, 0)
    if let version, version.exists, version <= release.kafka, mode == .zookeeper || first <= version { return }
    report(
      name,
      setting.mark,
      setting.value,
      mode == .kraft ? "\(first) to \(min(release.kafka, KafkaVersion(3, 9)))" : "a version up to \(release.kafka)"
    )
  }

  /// Reports malformed property values that would make a broker fail at startup.
  private mutating func checkFormats() {
    let overrides = "max.connections.per.ip.overrides"
    if let setting = value(overrides),
      !setting.value.putting("", for: " ").split(at: ",").allSatisfy({
        $0.split(at: ":").count > 1 && Int($0.split(at: ":").last ?? "") != nil
      })
    {
      report(overrides, setting.mark, setting.value, "a comma-separated list of HOST:NUMBER")
    }
    // Before Kafka 3.3, the definition of `compression.type` doesn't list the valid codecs, so list them here.
    let codecs = ["gzip", "lz4", "producer", "snappy", "uncompressed", "zstd"]
    if let setting = value("compression.type"), release.kafka < KafkaVersion(3, 3),
      !codecs.contains(setting.value.lowercased())
    {
      report("compression.type", setting.mark, setting.value, "\(listed(codecs, "or"))")
    }
    let acknowledgements = "offsets.commit.required.acks"
    let most = copies("offsets.topic.replication.factor")
    if let setting = setting(acknowledgements), !(-1...most).contains(setting.value) {
      report(acknowledgements, setting.mark, "\(setting.value)", "-1 to \(most) (the offsets topic's replica count)")
    }
    if mode == .kraft, let setting = value("control.plane.listener.name") {
      report(
        "control.plane.listener.name",
        setting.mark,
        setting.value,
        "this property to be unset in KRaft mode",
        help: "remove the property"
      )
    }
  }

  /// Properties that set the same value in different units, in order of precedence.
  private static let units = [
    ["log.retention.ms", "log.retention.minutes", "log.retention.hours"], ["log.roll.ms", "log.roll.hours"],
    ["log.roll.jitter.ms", "log.roll.jitter.hours"],
  ]

  private mutating func checkUnits() {
    for names in Self.units {
      let set = properties.filter { names.contains($0.name.value) }
      guard let holding = names.first(where: { name in set.contains { $0.name.value == name } }) else { continue }
      for property in set where property.name.value != holding {
        diagnostics.warning(
          .hiddenProperty,
          "`\(property.name.value)` is ignored because `\(holding)` takes precedence",
          at: property.name.mark,
          help: "remove one of them",
          notes: [
            Diagnostic.Note("this property takes precedence", at: set.first { $0.name.value == holding }?.name.mark)
          ]
        )
      }
    }
  }

  private mutating func checkBounds() {
    for relation in BrokerPropertyRelation.relations(of: properties.map(\.name.value), inKafka: release.kafka)
    where !isReplication(relation.large.name) && relation.large.name != "reserved.broker.max.id" {
      let (small, large) = (setting(relation.small.name), setting(relation.large.name))
      let (least, most) = (small?.value ?? relation.small.standard, large?.value ?? relation.large.standard)
      if small == nil && large == nil || least < most || least == most && !relation.isStrict { continue }
      if let unbounded = relation.unbounded, most <= unbounded { continue }
      if let large {
        let bound = relation.isStrict ? "more than" : "at least"
        report(relation.large.name, large.mark, "\(most)", "\(bound) `\(relation.small.name)` (\(least))")
      } else {
        let bound = relation.isStrict ? "less than" : "at most"
        report(relation.small.name, small?.mark, "\(least)", "\(bound) `\(relation.large.name)` (\(most))")
      }
    }
    // Kafka's default buffer size is 128 MiB.
    let (buffer, threads) = (setting("log.cleaner.dedupe.buffer.size"), setting("log.cleaner.threads"))
    if let threads, threads.value > 1, (buffer?.value ?? 128 << 20) / threads.value <= 1 << 20 {
      let name = "log.cleaner.dedupe.buffer.size"
      report(
        buffer == nil ? "log.cleaner.threads" : name,
        buffer?.mark ?? threads.mark,
        "\(buffer?.value ?? threads.value)",
        buffer == nil
          ? "fewer than 128, or a larger `\(name)`" : "more than \(threads.value << 20) (1 MiB per cleaner thread)"
      )
    }
  }

  /// The effective (last) value of a property in the profile.
  func value(_ name: String) -> Sourced<String>? { properties.last { $0.name.value == name }?.value }

  private mutating func report(
    _ name: String,
    _ mark: SourceMark?,
    _ text: String,
    _ wanted: String,
    help: String? = nil
  ) {
    diagnostics.error(
      .propertyValue,
      "invalid value \(quoted(text)) for `broker.\(name)`: Kafka \(release.kafkaVersion) requires \(wanted)",
      at: mark,
      help: help
    )
  }
}
