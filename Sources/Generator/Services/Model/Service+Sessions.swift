package import Catalog

extension Service {
  /// The session timeout of each kind of group member that the service runs.
  ///
  /// Each has the variables that set it, in order of precedence, and its default in milliseconds. Sources: SchemaRegistryConfig.java,
  /// and Kafka's DistributedConfig.java and ConsumerConfig.java.
  package func sessionTimeouts(in release: Release) -> [(variables: [String], standard: Int)] {
    // KIP-735 raised the consumer's default in Kafka 3.0.
    let consumer: Int = release.number < Version(7, 0, 0) ? 10_000 : 45_000
    let timeouts: [(prefixes: [String], standard: Int)] =
      switch self {
      case .schemaRegistry: [(["SCHEMA_REGISTRY_KAFKAGROUP_"], 10_000)]
      case .connect: [(["CONNECT_"], 10_000), (["CONNECT_CONSUMER_"], consumer)]
      case .restProxy: [(["KAFKA_REST_CONSUMER_", "KAFKA_REST_CLIENT_", "KAFKA_REST_"], consumer)]
      case .ksqlServer, .ksqldbServer: [(["KSQL_KSQL_STREAMS_CONSUMER_", "KSQL_KSQL_STREAMS_", "KSQL_"], consumer)]
      default: []
      }
    return timeouts.map { ($0.prefixes.map { "\($0)SESSION_TIMEOUT_MS" }, $0.standard) }
  }
}
