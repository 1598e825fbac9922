import Text
import Catalog
import YAML

/// The table of profile keys, shared by the reader, its suggestions, shell completion and the JSON Schema.
///
/// Keys are in the order of a typical profile. Their descriptions are in docs/profile.md.
package enum Schema {
  /// The maximum number of items in a list, or in a mapping with user-defined keys.
  ///
  /// No cluster needs more, and a longer list would not fit in the user-data.
  static let maxItems = 1_000

  package static let brokerCounts = 1...maxItems

  /// The valid range of broker ids, which Kafka stores as 32-bit integers (`broker.id` in KafkaConfig).
  static let brokerIDs = Shape.integer(0...Int(Int32.max))

  static let ports = Shape.integer(1...65_535)

  static let profile = Section([
    Key("extends", .text(nil)),
    Key("cluster", .text(.cluster), needed: "add a name, such as `cluster: prod`", example: "prod"),
    Key("release", .text(nil), needed: "add a Confluent Platform version, such as `release: 8.3.0`", example: "8.3.0"),
    Key("draft", .boolean, default: "false", example: "true"),
    Key("cluster_id", .text(.clusterID), example: "q1Sh-9_ISia_zwGINzRvyQ"),
    Key("kafka_cluster_id", .text(.kafkaClusterID), example: "3krrlqdPQh65fYAN99UInQ"),
    Key("migration", .choice(of: MigrationStage.self), example: "controllers"),
    Key("account", .text(.account), example: "'123456789012'"),
    Key(
      "nodes",
      .either(
        .mapping(nodePattern),
        .list(.mapping(node), least: 1),
        wanted: "a mapping or a list of nodes"
      ),
      needed: "add a count and host names, such as `nodes: {count: 1, host: kafka.example.com}`",
      example: "{count: 3, host: 'kafka-{id}.example.internal'}"
    ),
    Key("listeners", .list(.mapping(listener), least: 1), example: "[{name: PLAINTEXT, port: 29092}]"),
    Key("tunnel", .mapping(tunnel), example: "{}"),
    Key("security", .mapping(security), example: "{}"),
    Key("metrics", .mapping(metrics), example: "{}"),
    Key(
      "services",
      .either(
        .list(.text(nil), least: 1),
        .mapping(services),
        wanted: "a list of names or a mapping of names to settings"
      ),
      example: "[broker, schema-registry]"
    ),
    Key(
      "broker",
      .mapping(Section([], others: Key("*", .setting(nil), example: "72"), names: .property)),
      example: "{log.retention.hours: 72}"
    ),
    Key("topics", .mapping(topics), example: "{orders: {partitions: 6}}"),
    Key("data", .mapping(data)),
    Key("checkout", .mapping(checkout)),
    Key("instance", .mapping(instance)),
    Key("network", .mapping(network)),
    Key("delivery", .list(.choice(of: DeliveryMethod.self)), example: "[terraform]"),
    Key("identity", .choice(of: BrokerIdentity.self), default: "fixed", example: "volume"),
    Key("route53", .mapping(route53)),
    Key("lifecycle_hook", .boolean, example: "true"),
    Key("alarms", .mapping(alarms)),
    Key("backup", .mapping(backup), example: "{days: 7}"),
    Key("cloud_config", .mapping(cloudConfig)),
  ])
}
