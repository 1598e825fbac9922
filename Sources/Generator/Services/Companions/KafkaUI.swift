import Catalog
import YAML

extension Service {
  /// Kafka UI, a free and maintained web UI that has a login and needs no ZooKeeper (github.com/kafbat/kafka-ui).
  package static let kafkaUI: Service = Service(
    name: "kafka-ui",
    title: "Kafka UI",
    placement: .oneNode,
    facts: { _ in
      ServiceFacts(
        service: .kafkaUI,
        image: "ghcr.io/kafbat/kafka-ui:v1.5.0",
        license: ServiceFacts.License.apache,
        port: 8080,
        peerPorts: [],
        volumes: [],
        heapVariable: "JAVA_OPTS",
        architectures: architectures
      )
    },
    isDefault: { !isManagerDefault($0) },
    heap: Heap(divisor: 32, bounds: 256...512),
    images: ImageRules(
      names: ["kafka-ui"],
      isVersionedIndependently: true,
      architectures: ["ghcr.io/kafbat/kafka-ui": { _ in architectures }]
    ),
    identifyingVariables: ["KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS"],
    // Kafka UI is a Spring Boot application, so this variable sets its `server.port`.
    portVariables: ["SERVER_PORT"],
    settings: { _ in [afterBroker] },
    // This value turns off the login (Kafka UI documentation, "Authentication").
    unauthenticatedValues: ["AUTH_TYPE": ["DISABLED"]],
    variables: kafkaUIVariables,
    hasHTTPS: true,
    acls: { _ in
      [
        ACL(.topic, [.describeConfigs, .read]), ACL(.group, [.describe]), ACL(.cluster, [.describe, .describeConfigs]),
      ]
    },
    // Allow everything except managing users and ACLs. With those two permissions, a UI user could grant themselves any access.
    readWriteACLs: { cluster in
      // Kafka UI's producer is idempotent by default, so it needs the IdempotentWrite ACL on brokers older than Kafka 2.8.
      let writes: [ACL.Operation] = cluster.release.hasIdempotentWrite ? [.idempotentWrite] : []
      return [ACL(.topic, [.all]), ACL(.group, [.all]), ACL(.cluster, [.describe, .describeConfigs] + writes)]
    },
    // Set the uid explicitly, because the image does not pin the uid of its default user.
    uid: 1000,
    // The image is based on Alpine and has no bash (api/Dockerfile of github.com/kafbat/kafka-ui).
    healthCheck: { "nc -z localhost \($0.port)" },
    statusPath: health,
    secrets: [password],
    login: Login(user: user, password: password)
  )
}

private let user = "admin"
private let health = "actuator/health"
private let password = "KAFKA_UI_PASSWORD"

/// The CPU architectures of the Kafka UI image, according to the release workflow of github.com/kafbat/kafka-ui.
private let architectures: [Architecture] = [.x86_64, .aarch64]

/// The environment variables of Kafka UI, based on the examples in documentation/compose of github.com/kafbat/kafka-ui.
private func kafkaUIVariables(_ context: ServiceContext) -> [Variable] {
  let connect = context.url(of: .connect)
  return [
    .set("KAFKA_CLUSTERS_0_NAME", text: context.cluster.name),
    .address("KAFKA_CLUSTERS_0_BOOTSTRAPSERVERS", context.client.bootstrapServers),
  ] + context.client.securityVariables(prefix: "KAFKA_CLUSTERS_0_PROPERTIES_") + [
    .address("KAFKA_CLUSTERS_0_SCHEMAREGISTRY", context.url(of: .schemaRegistry)),
    .set("KAFKA_CLUSTERS_0_KAFKACONNECT_0_NAME", connect == nil ? nil : "connect"),
    .address("KAFKA_CLUSTERS_0_KAFKACONNECT_0_ADDRESS", connect),
    .address(
      "KAFKA_CLUSTERS_0_KSQLDBSERVER",
      context.url(of: .ksqldbServer) ?? context.url(of: .ksqlServer)
    ),
    // Turn on the login form; by default Kafka UI requires no login.
    .set("AUTH_TYPE", "LOGIN_FORM"),
    .set("SPRING_SECURITY_USER_NAME", text: user),
    // The node generates the password at first boot, and Compose reads it from the `.env` file.
    .set("SPRING_SECURITY_USER_PASSWORD", text: "${\(password)}"),
    // Both would list the topics, consumer groups and offsets without a login.
    Variable(name: "KAFKA_CLUSTERS_0_METRICS_PROMETHEUSEXPOSE", value: .unlessSet(.string("false"))),
    Variable(name: "MANAGEMENT_ENDPOINTS_WEB_EXPOSURE_INCLUDE", value: .unlessSet("health")),
  ] + (context.cluster.isFullySecured ? httpsVariables : [])
    + (context.cluster.isSecured ? [Variable(name: Service.readOnly, value: .unlessSet("true"))] : [])
}

extension Service {
  /// The variable that makes Kafka UI read-only.
  package static let readOnly = "KAFKA_CLUSTERS_0_READONLY"
}

/// Sets `server.ssl.key-store` and its password (Spring Boot documentation, "Externalized Configuration").
private var httpsVariables: [Variable] {
  [
    .set("SERVER_SSL_KEYSTORE", text: "file:\(Certificate.path)/node.p12"),
    .set("SERVER_SSL_KEYSTOREPASSWORD", text: "${\(Certificate.password)}"),
  ]
}
