import Text
import Catalog
import YAML

/// The table of profile keys, shared by the reader, its suggestions, shell completion and the JSON Schema.
///
/// Keys are in the order of a typical profile.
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
    Key(
      "extends",
      .text(nil),
      description:
        "path of a base profile, relative to this file; mappings are merged key by key, and other values are replaced"
    ),
    Key(
      "cluster",
      .text(.cluster),
      needed: "add a name, such as `cluster: prod`",
      example: "prod",
      description: "name of the cluster and of its output directory"
    ),
    Key(
      "release",
      .text(nil),
      needed: "add a Confluent Platform version, such as `release: 8.3.0`",
      example: "8.3.0",
      description: "Confluent Platform version; `kafka-cloud-init catalog` lists the known releases"
    ),
    Key(
      "draft",
      .boolean,
      example: "true",
      description: "has no effect; see [before the launch](change.md#before-the-launch)"
    ),
    Key(
      "cluster_id",
      .text(.clusterID),
      example: "q1Sh-9_ISia_zwGINzRvyQ",
      description: """
        id that distinguishes the cluster from others with the same name. In KRaft mode it is also the Kafka cluster \
        id. It has 22 characters, like the output of `kafka-storage random-uuid`, and must never change
        """,
      ifOmitted: "none. KRaft mode then derives the Kafka cluster id from the cluster name"
    ),
    Key(
      "kafka_cluster_id",
      .text(.kafkaClusterID),
      example: "3krrlqdPQh65fYAN99UInQ",
      description: """
        Kafka's own cluster id, for a cluster that [migrates or has \
        migrated](old-releases.md#migrate-from-zookeeper-to-kraft) from ZooKeeper. It does not affect the data volumes' \
        tags or UUIDs
        """,
      ifOmitted: "`cluster_id`"
    ),
    Key(
      "migration",
      .choice(of: MigrationStage.self),
      example: "controllers",
      description: """
        stage of the [migration from ZooKeeper to KRaft](old-releases.md#migrate-from-zookeeper-to-kraft): `controllers`, \
        `brokers`, `kraft` or `finalized`
        """,
      ifOmitted: "none"
    ),
    Key(
      "account",
      .text(.account),
      example: "'123456789012'",
      description: "id of the AWS account, in quotes; `cluster.sh` refuses to run in any other account",
      ifOmitted: "the account of the first launch"
    ),
    Key(
      "nodes",
      .either(
        .mapping(nodePattern),
        .list(.mapping(node), least: 1),
        wanted: "a mapping or a list of nodes"
      ),
      needed: "add a count and host names, such as `nodes: {count: 1, host: kafka.example.com}`",
      example: "{count: 3, host: 'kafka-{id}.example.internal'}",
      description: "a pattern for all nodes (`count`, `host` …), or a list of nodes (`id`, `host` …)"
    ),
    Key(
      "listeners",
      .list(.mapping(listener), least: 1),
      example: "[{name: PLAINTEXT, port: 29092}]",
      description: "broker listeners; the first that doesn't advertise `localhost` is the inter-broker listener",
      ifOmitted: """
        `PLAINTEXT` on port 29092 and `PLAINTEXT_HOST` on port 9092. Both advertise the node's host name, except \
        that `PLAINTEXT_HOST` advertises `localhost` in a single-node cluster. A secured cluster has `INTERNAL` on \
        port 29094 and `CLIENT` on port 9094 instead
        """
    ),
    Key(
      "tunnel",
      .mapping(tunnel),
      example: "{}",
      description: """
        adds the listener that `cluster.sh tunnel` forwards to your machine; `{}` is enough. It is published only on \
        each instance's loopback address
        """,
      ifOmitted: "none; `tunnel` then works only with a single broker's `localhost` listener"
    ),
    Key(
      "security",
      .mapping(security),
      example: "{}",
      description: "enables TLS, client authentication and ACLs; `{}` is enough, see docs/secure.md",
      ifOmitted: "anyone who can reach the ports can read and write"
    ),
    Key(
      "metrics",
      .mapping(metrics),
      example: "{}",
      description: "enables monitoring with Prometheus and Grafana; `{}` is enough, see docs/monitor.md",
      ifOmitted: "no monitoring"
    ),
    Key(
      "services",
      .either(
        .list(.text(nil), least: 1),
        .mapping(services),
        wanted: "a list of names or a mapping of names to settings"
      ),
      example: "[broker, schema-registry]",
      description: """
        a list of names, or a mapping of names to settings. Kafka itself is `broker`, plus `zookeeper` or \
        `controller`. The companion services are `schema-registry`, `connect`, `rest-proxy` and `ksqldb-server` \
        (`ksql-server` up to release 5.4). The web UI is `kafka-ui` or, in ZooKeeper mode only, `kafka-manager`
        """,
      ifOmitted: "[depends on the release](old-releases.md#where-the-metadata-is-stored)"
    ),
    Key(
      "broker",
      .mapping(
        Section(
          [],
          others: Key("*", .setting(nil), example: "72", description: "value of the property, as Kafka documents it"),
          names: .property
        )
      ),
      example: "{log.retention.hours: 72}",
      description: """
        broker properties by their Kafka names, such as `log.retention.hours: 72`, or \
        `listener.name.client_tls.ssl.client.auth: required` for one listener
        """
    ),
    Key(
      "topics",
      .either(
        .list(.text(.declaredTopic)),
        .mapping(topics),
        wanted: "a list of names or a mapping of names to settings"
      ),
      example: "{orders: {partitions: 6}}",
      description: "[topics](use.md#topics) to create: a list of names, or a mapping of names to settings"
    ),
    Key("data", .mapping(data), description: "the data volume"),
    Key(
      "checkout",
      .mapping(checkout),
      description: "the cp-all-in-one repository that the nodes clone; `false` turns the checkout off"
    ),
    Key("instance", .mapping(instance), description: "the EC2 instances"),
    Key("network", .mapping(network), description: "the network that the instances are launched into"),
    Key(
      "delivery",
      .list(.choice(of: DeliveryMethod.self)),
      example: "[terraform]",
      description: "which files to generate: `launch-template`, `autoscaling`, `terraform`, `cloudformation`",
      ifOmitted: """
        the previous render's value. The first render uses `[cloudformation]`. If no stack can be generated for the \
        profile, for example because it has no zones, the first render uses `[launch-template]`
        """
    ),
    Key(
      "user_data_form",
      .choice(of: UserDataForm.self),
      example: "gzip",
      description: "the first [form of user-data](node.md#forms-of-user-data) to try",
      ifOmitted: "the form of the running cluster, or else `gzip`"
    ),
    Key(
      "identity",
      .choice(of: BrokerIdentity.self),
      default: "fixed",
      example: "volume",
      description: """
        how an instance gets its broker id. With `fixed`, each broker has its own launch template. With `volume`, \
        all brokers share one launch template, and the id comes from a tag on the data volume
        """
    ),
    Key(
      "route53",
      .mapping(route53),
      description: "makes each node write its DNS record to a Route 53 hosted zone at boot"
    ),
    Key(
      "lifecycle_hook",
      .boolean,
      example: "true",
      description:
        "whether an Auto Scaling group keeps a new instance in `Pending:Wait` until no partition is under-replicated",
      ifOmitted: "`true` if `delivery` includes `terraform`, so that an apply waits for the brokers. Otherwise `false`"
    ),
    Key(
      "alarms",
      .mapping(alarms),
      description: """
        creates CloudWatch alarms for a broker that is down, a full disk and under-replicated partitions; `plan` \
        shows the cost, see docs/monitor.md
        """
    ),
    Key(
      "backup",
      .mapping(backup),
      example: "{days: 7}",
      description: "enables daily EBS snapshots of the data volumes; see docs/recover.md"
    ),
    Key(
      "scripts",
      .list(.text(nil)),
      description: """
        paths of shell scripts, relative to this file. Each runs once per instance, before the broker starts; see \
        [Scripts](cloud-config.md#scripts)
        """
    ),
    Key("cloud_config", .mapping(cloudConfig), description: "additional cloud-init keys; see docs/cloud-config.md"),
  ])
}
