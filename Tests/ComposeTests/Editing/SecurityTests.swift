import Catalog
import Cluster
import Foundation
import Services
import TestSupport
import Testing

/// Container settings in a secured cluster.
struct SecurityTests {
  /// A secured cluster with a given release, size and metadata service.
  struct Case: CustomTestStringConvertible {
    let release: Release
    let nodes: Int
    /// `zookeeper`, `controller`, or nil for combined mode.
    let metadataService: String?

    var hasZooKeeperTLS = false

    var testDescription: String {
      "\(release.version), \(metadataService ?? "combined"), \(nodes)\(hasZooKeeperTLS ? ", ZooKeeper with TLS" : "")"
    }

    /// The profile with every service that the release has.
    var profile: String {
      let names = release.services.map(\.service.name).filter {
        !["zookeeper", "controller", metadataService == "zookeeper" ? nil : "kafka-manager"].contains($0)
      }
      let mechanism =
        release.hasScram(in: metadataService == "zookeeper" ? .zookeeper : .kraft) ? "SCRAM-SHA-512" : "PLAIN"
      return ComposeTests.profile(
        nodes: nodes,
        release: release.version,
        """
        services: [\(([metadataService].compactMap(\.self) + names).joined(separator: ", "))]
        instance: {type: m5.4xlarge}
        security: {mechanism: \(mechanism)\(hasZooKeeperTLS ? ", zookeeper: tls" : "")}
        """
      )
    }
  }

  static let cases =
    ReleaseLine.all.compactMap { line in
      Release.all.first { $0.line.major == line.major && $0.line.minor == line.minor }
    }.flatMap { release in
      release.modes.flatMap { $0 == .zookeeper ? ["zookeeper"] : ["controller", nil] }.flatMap { metadataService in
        [1, 3].map { Case(release: release, nodes: $0, metadataService: metadataService) }
      }
    }
    + ["5.5.0", "7.9.0"].compactMap(Release.named).flatMap { release in
      [1, 3].map { Case(release: release, nodes: $0, metadataService: "zookeeper", hasZooKeeperTLS: true) }
    }

  @Test(arguments: cases) func `no service in a secured cluster connects to Kafka in plaintext`(_ one: Case) throws {
    let file = try composed(one.profile)
    for service in file.services {
      let environment = file.environment(service)
      #expect(!environment.values.contains { $0.includesPlainText }, "\(service): \(environment)")
      // Every service with bootstrap servers needs a key store.
      let asks = environment.filter { $0.key.hasSuffix("BOOTSTRAP_SERVERS") || $0.key.hasSuffix("BOOTSTRAPSERVERS") }
      if asks.isEmpty { continue }
      #expect(environment.contains { $0.key.hasSuffix("SSL_KEYSTORE_LOCATION") }, "\(service)")
      let mount = "/data/.certificates/\(service):/etc/kafka/secrets:ro"
      #expect(file.list(service, "volumes")?.contains(mount) == true, "\(service)")
    }
  }

  private func safe(_ more: String = "", nodes: Int = 1, release: String = "8.3.0") -> String {
    profile(nodes: nodes, release: release, "security: {}\n\(more)")
  }

  @Test func `Connect's workers, consumers, producers and admin client each have a key store`() throws {
    let environment = try composed(safe("services: [broker, connect]")).environment("connect")
    for part in ["", "CONSUMER_", "PRODUCER_", "ADMIN_"] {
      #expect(environment["CONNECT_\(part)SECURITY_PROTOCOL"] == "SSL")
      #expect(environment["CONNECT_\(part)SSL_KEYSTORE_LOCATION"] == "/etc/kafka/secrets/node.p12")
    }
    // Otherwise the image's health check would use TLS on the plaintext port (healthcheck.sh in kafka-images).
    #expect(environment["CONNECT_SSL_ENDPOINT_IDENTIFICATION_ALGORITHM"] == nil)
  }

  @Test func `with certificate authentication, brokers enable no SASL mechanism`() throws {
    let environment = try composed(profile(nodes: 1, release: "8.3.0", "security: {mechanism: certificates}"))
      .environment("broker")
    #expect(environment["KAFKA_SASL_ENABLED_MECHANISMS"] == nil)
    #expect(environment["KAFKA_SSL_CLIENT_AUTH"] == "required")
    #expect(
      environment["KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"]?.hasPrefix("INTERNAL:SSL,CLIENT:SSL,") == true
    )
  }

  @Test func `the user's JVM options are kept alongside the JAAS option`() throws {
    let services = "services: {broker: {environment: {KAFKA_OPTS: '-javaagent:/a.jar'}}}"
    #expect(
      try composed(safe(services)).environment("broker")["KAFKA_OPTS"]
        == "-javaagent:/a.jar -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf"
    )
  }

  @Test func `unauthenticated ports are bound to localhost unless other nodes need them`()
    throws
  {
    let services = "services: [broker, schema-registry, rest-proxy, kafka-ui]"
    let one = try composed(safe(services))
    #expect(one.list("broker", "ports") == ["127.0.0.1:29094:29094", "9094:9094"])
    #expect(one.list("schema-registry", "ports") == ["127.0.0.1:8081:8081", "8085:8085"])
    #expect(one.list("rest-proxy", "ports") == ["127.0.0.1:8082:8082"])
    #expect(one.list("kafka-ui", "ports") == ["8080:8080"])
    let three = try composed(safe(services, nodes: 3))
    #expect(three.list("schema-registry", "ports") == ["127.0.0.1:8081:8081", "8085:8085"])
    #expect(three.environment("schema-registry")["SCHEMA_REGISTRY_INTER_INSTANCE_PROTOCOL"] == "https")
    // A node without Schema Registry uses another node's.
    let elsewhere = try composed(safe("services: {broker: {}, schema-registry: {on: [1, 2]}}", nodes: 3))
    #expect(elsewhere.list("schema-registry", "ports") == ["8081:8081", "8085:8085"])
    #expect(three.list("rest-proxy", "ports") == ["127.0.0.1:8082:8082"])
  }

  @Test func `clients use a separate TLS port of Schema Registry, and local services keep the plain one`()
    throws
  {
    let file = try composed(safe("services: [broker, schema-registry, connect, kafka-ui]"))
    let registry = file.environment("schema-registry")
    #expect(registry["SCHEMA_REGISTRY_LISTENERS"] == "http://0.0.0.0:8081,https://0.0.0.0:8085")
    #expect(registry["SCHEMA_REGISTRY_SSL_CLIENT_AUTHENTICATION"] == "REQUIRED")
    // Jetty rejects a store unless it is given the password that the store's digest was created with.
    #expect(registry["SCHEMA_REGISTRY_SSL_TRUSTSTORE_PASSWORD"] == "${KEY_STORE_PASSWORD}")
    #expect(
      file.environment("connect")["CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL"] == "http://schema-registry:8081"
    )
    let interface = file.environment("kafka-ui")
    #expect(interface["KAFKA_CLUSTERS_0_SCHEMAREGISTRY"] == "http://schema-registry:8081")
    #expect(interface["SERVER_SSL_KEYSTORE"] == "file:/etc/kafka/secrets/node.p12")
    let open = try composed(profile(nodes: 1, release: "8.3.0", "security: {plaintext: clients}"))
    #expect(open.environment("schema-registry")["SCHEMA_REGISTRY_LISTENERS"] == nil)
    #expect(open.environment("kafka-ui")["SERVER_SSL_KEYSTORE"] == nil)
    let early = try composed(profile(nodes: 1, release: "6.0.0", "security: {}"))
    #expect(early.list("schema-registry", "ports") == ["127.0.0.1:8081:8081"])
  }

  @Test func `an image that runs as root runs as the data owner if the profile sets one`() throws {
    let owned = try composed(profile(nodes: 1, "data: {owner: 12345}"))
    #expect(owned.text("broker", "user") == "12345:0" && owned.text("zookeeper", "user") == "12345:0")
    #expect(owned["schema-registry", "user"] == nil)
    #expect(try composed(profile(nodes: 1))["broker", "user"] == nil)
    // These images have their own user.
    #expect(try composed(profile(nodes: 1, release: "7.9.0", "data: {owner: 12345}"))["broker", "user"] == nil)
  }

  private func tls(_ more: String, nodes: Int = 3) -> String {
    profile(nodes: nodes, release: "5.5.0", "security: {zookeeper: tls}\n\(more)")
  }

  @Test func `with TLS, ZooKeeper accepts plaintext only from containers on its own node`() throws {
    let file = try composed(tls("services: {zookeeper: {}, broker: {}, kafka-manager: {on: [1]}}"))
    let server = file.environment("zookeeper")
    #expect(server["ZOOKEEPER_SECURE_CLIENT_PORT"] == "2181" && server["ZOOKEEPER_CLIENT_PORT"] == "12181")
    #expect(server["ZOOKEEPER_SSL_QUORUM"] == "true")
    #expect(file.list("zookeeper", "ports") == ["2181:2181", "2888:2888", "3888:3888"])
    #expect(file.list("zookeeper", "volumes")?.last == "/data/.certificates/zookeeper:/etc/kafka/secrets:ro")
    #expect(file.environment("kafka-manager")["ZK_HOSTS"] == "zookeeper:12181")
    let broker = file.environment("broker")
    #expect(broker["KAFKA_ZOOKEEPER_CONNECT"]?.hasPrefix("zookeeper:2181,kafka-2.example.internal:2181,") == true)
    #expect(broker["KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE"] == "true")
    #expect(
      broker["KAFKA_OPTS"]?.hasSuffix(" -Dzookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty")
        == true
    )
    #expect(try composed(tls("", nodes: 1)).environment("zookeeper")["ZOOKEEPER_SSL_QUORUM"] == nil)
  }

  @Test func `a secured cluster also secures ZooKeeper`() throws {
    let file = try composed(safe(release: "5.3.1"))
    #expect(file.environment("broker")["KAFKA_ZOOKEEPER_SET_ACL"] == "true")
    #expect(file.environment("broker")["KAFKA_AUTHORIZER_CLASS_NAME"] == "kafka.security.auth.SimpleAclAuthorizer")
    #expect(
      file.environment("zookeeper")["KAFKA_OPTS"]
        == "-Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf "
        + "-Dzookeeper.authProvider.1=org.apache.zookeeper.server.auth.SASLAuthenticationProvider"
    )
  }
}

extension String {
  /// Whether this sets PLAINTEXT as a protocol or a URL scheme.
  fileprivate var includesPlainText: Bool { contains(":PLAINTEXT") || contains("PLAINTEXT:") || self == "PLAINTEXT" }
}
