import Catalog
import YAML

extension Service {
  /// The prefixes of the environment variables that configure the service's Kafka producer.
  ///
  /// This is the producer that writes users' records. The recommended prefix comes first.
  ///
  /// Sources: the configuration references of Kafka Connect, REST Proxy and ksqlDB.
  package var producerPrefixes: [String] {
    switch self {
    case .connect: ["CONNECT_PRODUCER_"]
    case .restProxy: ["KAFKA_REST_PRODUCER_", "KAFKA_REST_CLIENT_", "KAFKA_REST_"]
    case .ksqlServer, .ksqldbServer: ["KSQL_KSQL_STREAMS_", "KSQL_KSQL_STREAMS_PRODUCER_", "KSQL_PRODUCER_", "KSQL_"]
    default: []
    }
  }
}

extension ServiceContext {
  /// Sets acks=all, which producers default to only since Kafka 3.0 (KIP-679), so that a record survives the loss of its leader.
  func acknowledgements(_ name: String) -> [Variable] {
    cluster.hasPeers && cluster.release.number < Version(7, 0, 0)
      ? [Variable(name: name, value: .unlessSet("all"))] : []
  }
}
