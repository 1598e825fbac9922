import Catalog
import YAML

extension Service {
  /// The KSQL server, which exists in releases up to 5.4.
  package static let ksqlServer: Service = ksql(
    "ksql-server",
    title: "KSQL",
    facts: { $0.number < firstKsqlDB ? ksqlFacts(.ksqlServer, in: $0, image: "cp-ksql-server") : nil },
    isDefault: { !$0.isSecured },
    upgradeNotes: [
      // Source: ksqlDB documentation, "Upgrading to ksqlDB 5.5 from KSQL 5.4".
      UpgradeNote(
        version: firstKsqlDB,
        text: """
          ksqlDB does not resume KSQL queries: save their statements, replace `ksql-server` with `ksqldb-server`, \
          set a new KSQL_KSQL_SERVICE_ID, and run the statements again
          """
      )
    ]
  )

  /// The ksqlDB server, which replaces KSQL from release 5.5.
  package static let ksqldbServer: Service = ksql(
    "ksqldb-server",
    title: "ksqlDB",
    facts: { $0.number < firstKsqlDB ? nil : ksqlFacts(.ksqldbServer, in: $0, image: "cp-ksqldb-server") },
    // Don't run ksqlDB by default in a secured cluster, or in a release where its licence is unclear.
    isDefault: { !$0.release.hasUnclearKsqlLicense && !$0.isSecured }
  )

  private static func ksql(
    _ name: String,
    title: String,
    facts: @escaping @Sendable (Release) -> ServiceFacts?,
    isDefault: @escaping @Sendable (DefaultCluster) -> Bool,
    upgradeNotes: [UpgradeNote] = []
  ) -> Service {
    Service(
      name: name,
      title: title,
      facts: facts,
      isDefault: isDefault,
      hasUnclearLicense: { $0.hasUnclearKsqlLicense },
      heap: Heap(divisor: 8, bounds: 512...4096),
      // The ksqlDB project published standalone images with 0.x versions (CHANGELOG.md of
      // github.com/confluentinc/ksql).
      images: ImageRules(
        names: ["cp-ksql-server", "cp-ksqldb-server", "ksqldb-server"],
        independentlyVersioned: ["ksqldb-server", "ksqldb-cli"]
      ),
      identifyingVariables: ["KSQL_BOOTSTRAP_SERVERS"],
      portVariables: ["KSQL_LISTENERS"],
      settings: { _ in [afterBroker, ("environment", ["KSQL_LISTENERS": "http://0.0.0.0:8088"])] },
      licensedVariables: ["KSQL_PRODUCER_INTERCEPTOR_CLASSES", "KSQL_CONSUMER_INTERCEPTOR_CLASSES"],
      variables: ksqlVariables,
      // Queries may read, write and create any topic.
      acls: { _ in
        [ACL(.topic, [.all]), ACL(.group, [.all]), ACL(.transactionalID, [.all]), ACL(.cluster, [.describeConfigs])]
      },
      healthCheck: { $0.portProbe($0.port) },
      // The `/info` endpoint reports the server's status (ksqlDB documentation, "Introspect server status").
      statusPath: "info",
      // ksqlDB finds its stored queries by the service id (ksqlDB configuration reference, `ksql.service.id`).
      state: State(
        names: [("KSQL_KSQL_SERVICE_ID", "default_")],
        dataLossMessage: "\(title) would start with no streams, tables or queries, because its service id would change"
      ),
      upgradeNotes: upgradeNotes
    )
  }

  /// The release in which KSQL became ksqlDB.
  private static let firstKsqlDB = Version(5, 5, 0)

  private static func ksqlFacts(_ service: Service, in release: Release, image: String) -> ServiceFacts {
    .confluent(
      service,
      in: release,
      image: image,
      license: release.hasUnclearKsqlLicense
        ? "Confluent Community License or commercial: Confluent's documentation is inconsistent"
        : ServiceFacts.License.community,
      port: 8088,
      heapVariable: "KSQL_HEAP_OPTS"
    )
  }
}

private func ksqlVariables(_ context: ServiceContext) -> [Variable] {
  let cluster = context.cluster
  let factor = YAMLNode.integer(cluster.replicationFactor)
  let advertisesToPeers = context.runsOnSeveralNodes && cluster.release.hasAdvertisedKsqlListener
  var variables = context.client.variables(prefix: "KSQL_")
  variables += [
    .address("KSQL_KSQL_SCHEMA_REGISTRY_URL", context.url(of: .schemaRegistry)),
    .address("KSQL_KSQL_CONNECT_URL", context.url(of: .connect)),
    // Other ksqlDB servers forward queries to this address.
    .set(
      "KSQL_KSQL_ADVERTISED_LISTENER",
      text: advertisesToPeers ? "http://\(context.node.host):\(context.port)" : nil
    ),
  ]
  if cluster.hasPeers {
    variables += [
      .set("KSQL_KSQL_INTERNAL_TOPIC_REPLICAS", factor),
      .set("KSQL_KSQL_STREAMS_REPLICATION_FACTOR", factor),
    ]
  }
  // `KSQL_KSQL_STREAMS_PRODUCER_ACKS` doesn't apply to INSERT statements (getProducerClientConfigProps of github.com/confluentinc/ksql).
  variables += context.acknowledgements("KSQL_KSQL_STREAMS_ACKS")
  // The processing log and embedded Connect are optional features. Override the replication factors of their topics
  // only if the compose file already sets those variables.
  let topics = ["KSQL_LOGGING_PROCESSING_TOPIC"] + ["CONFIG", "OFFSET", "STATUS"].map { "CONNECT_\($0)_STORAGE" }
  return variables + topics.map { Variable(name: "KSQL_\($0)_REPLICATION_FACTOR", value: .replacingIfSet(factor)) }
}
