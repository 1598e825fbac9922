import Text
import Catalog
import YAML

/// The keys of the profile: the one table that the reader, its suggestions, completion and the JSON Schema work from.
///
/// They stand in the order in which a profile would have them. What each key says is in docs/profile.md.
package enum Schema {
  /// The most items of a list, and the most names that the operator chooses in a mapping: what would be made of more has
  /// no room in user-data or in a cluster.
  static let mostItems = 1_000

  /// How many brokers a cluster may have.
  package static let brokerCounts = 1...mostItems

  /// Broker ids: a 32-bit integer in Kafka (KafkaConfig's broker.id).
  static let brokerIDs = Shape.integer(0...Int(Int32.max))

  /// The ports that an instance can have.
  static let ports = Shape.integer(1...65_535)

  /// The whole profile.
  static let profile = Section([
    Key("extends", .text(nil)),
    Key("cluster", .text(.cluster), needed: "name the cluster, such as `cluster: prod`", example: "prod"),
    Key("release", .text(nil), needed: "say which Confluent Platform, such as `release: 8.3.0`", example: "8.3.0"),
    Key("cluster_id", .text(.clusterID), example: "q1Sh-9_ISia_zwGINzRvyQ"),
    Key("account", .text(.account), example: "'123456789012'"),
    Key(
      "nodes",
      .either(
        .mapping(nodePattern),
        .list(.mapping(node), least: 1),
        wanted: "a mapping of keys to values or a list of nodes"
      ),
      needed: "say how many and by what names, such as `nodes: {count: 1, host: kafka.example.com}`",
      example: "{count: 3, host: 'kafka-{id}.example.internal'}"
    ),
    Key("listeners", .list(.mapping(listener), least: 1), example: "[{name: PLAINTEXT, port: 29092}]"),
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
    Key("data", .mapping(data)),
    Key("checkout", .mapping(checkout)),
    Key("instance", .mapping(instance)),
    Key("network", .mapping(network)),
    Key("delivery", .list(.choice(of: DeliveryForm.self)), example: "[terraform]"),
    Key("identity", .choice(of: BrokerIdentity.self), default: "fixed", example: "volume"),
    Key("route53", .mapping(route53)),
    Key("lifecycle_hook", .boolean, example: "true"),
    Key("alarms", .mapping(alarms)),
    Key("backup", .mapping(backup), example: "{days: 7}"),
    Key("cloud_config", .mapping(cloudConfig)),
  ])
}
