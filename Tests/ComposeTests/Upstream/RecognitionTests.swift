@testable import Compose
import Diagnostics
import TestSupport
import Testing
import YAML

/// The services of a single-host compose file are mapped to the cluster's services, whatever their names.
@Suite struct RecognitionTests {
  private static let three = profile(nodes: 3, release: "7.9.0", "services: [zookeeper, broker, schema-registry]")
  private static let one = profile(nodes: 1, release: "8.3.0", "services: [broker]")

  /// Three brokers, two ZooKeeper servers, a Schema Registry with a custom name and port, and two other services.
  static let written = """
    version: '3'
    x-kafka: &kafka
      image: confluentinc/cp-kafka:7.9.0
      depends_on: [zoo1, zoo2]
    services:
      zoo1:
        image: confluentinc/cp-zookeeper:7.9.0
        hostname: zoo1
        container_name: zoo1
        ports: ['22181:22181']
        environment: {ZOOKEEPER_CLIENT_PORT: 22181, ZOOKEEPER_SERVER_ID: 1, ZOOKEEPER_SERVERS: zoo1:1:2;zoo2:1:2}
      zoo2:
        image: confluentinc/cp-zookeeper:7.9.0
        environment: [ZOOKEEPER_CLIENT_PORT=32181, ZOOKEEPER_SERVER_ID=2, ZOOKEEPER_SERVERS=zoo1:1:2;zoo2:1:2]
      kafka1:
        <<: *kafka
        hostname: kafka1.local
        ports: ['19092:19092', '9991:9991']
        environment:
          KAFKA_BROKER_ID: 1
          KAFKA_ZOOKEEPER_CONNECT: zoo1:22181,zoo2:32181
          KAFKA_LISTENERS: IN://0.0.0.0:9093,OUT://0.0.0.0:19092
          KAFKA_ADVERTISED_LISTENERS: IN://kafka1:9093,OUT://localhost:19092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:PLAINTEXT
          KAFKA_INTER_BROKER_LISTENER_NAME: IN
          KAFKA_LOG_RETENTION_HOURS: 72
          KAFKA_JMX_PORT: 9991
        volumes: ['kafka1-data:/var/lib/kafka/data']
      kafka2: &kafka2
        <<: *kafka
        ports: ['29092:29092']
        environment:
          KAFKA_BROKER_ID: 2
          KAFKA_ZOOKEEPER_CONNECT: zoo1:22181,zoo2:32181
          KAFKA_LISTENERS: IN://0.0.0.0:9093,OUT://0.0.0.0:29092
          KAFKA_ADVERTISED_LISTENERS: IN://kafka2:9093,OUT://localhost:29092
          KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: IN:PLAINTEXT,OUT:PLAINTEXT
          KAFKA_INTER_BROKER_LISTENER_NAME: IN
          KAFKA_LOG_RETENTION_HOURS: 72
          KAFKA_JMX_PORT: 9992
        volumes: ['kafka2-data:/var/lib/kafka/data']
      kafka3: {<<: *kafka2, ports: ['39092:39092']}
      registry:
        image: confluentinc/cp-schema-registry:7.9.0
        depends_on: [kafka1, kafka2]
        ports: ['8085:8085']
        environment:
          SCHEMA_REGISTRY_HOST_NAME: registry
          SCHEMA_REGISTRY_LISTENERS: http://0.0.0.0:8085
          SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS: kafka1:9093,kafka2:9093
      kafdrop:
        image: obsidiandynamics/kafdrop:4.0.2
        depends_on: {kafka1: {condition: service_started}, kafka2: {condition: service_started}}
        links: ['kafka1:kafka', 'kafka2:kafka', registry]
        ports: ['9000:9000']
        environment:
          KAFKA_BROKERCONNECT: kafka1:9093,kafka2:9093,kafka3:9093
          SCHEMAREGISTRY_CONNECT: http://registry:8085
          ZOOKEEPER_HOST: zoo2
          CMD_ARGS: --topic=kafka1 /kafka1/kafka2 kafka1.example.com:9093
      topics:
        image: confluentinc/cp-kafka:7.9.0
        command: [bash, -c, kafka-topics --bootstrap-server kafka1.local:9093 --create --topic a]
        environment: {KAFKA_BROKER_ID: ignored, KAFKA_ZOOKEEPER_CONNECT: ignored}
    volumes: {kafka1-data: , kafka2-data: }

    """

  /// A node's compose file, generated from `written`.
  static func generatedFile(node: Int = 0) throws -> ComposedFile {
    let (file, diagnostics) = edit(try cluster(three), node: node, upstream: Source(name: "c.yaml", text: written))
    let ports = [("zoo1", 22181, 2181), ("kafka1", 19092, 9092), ("registry", 8085, 8081)]
    #expect(
      diagnostics.withoutRoutineNotes.filter { $0.severity != .note }.map(\.message)
        == ports.map {
          "clients connect to `\($0)` on port \($1) in the compose file, but must use port \($2) on the nodes"
        }
    )
    return try #require(file)
  }

  @Test func `duplicate brokers and ZooKeeper servers are merged into one service per node`() throws {
    #expect(try Self.generatedFile().services == ["zookeeper", "broker", "schema-registry", "kafdrop", "topics"])
    #expect(try Self.generatedFile(node: 2).environment("broker")["KAFKA_BROKER_ID"] == "3")
  }

  @Test func `per-container settings are removed and shared settings are kept`() throws {
    let file = try Self.generatedFile()
    #expect(
      file.text("zookeeper", "container_name") == "zookeeper" && file.text("zookeeper", "hostname") == "zookeeper"
    )
    #expect(file.environment("broker")["KAFKA_LOG_RETENTION_HOURS"] == "72")
    #expect(file.list("broker", "ports") == ["29092:29092", "9092:9092", "127.0.0.1:9991:9991"])
    #expect(file.list("broker", "volumes") == ["/data/kafka-data:/var/lib/kafka/data"])
    #expect(file.node.mapping?["volumes"] == nil && file.node.mapping?["x-kafka"] == nil)
  }

  @Test func `services are moved to the cluster's ports`() throws {
    let file = try Self.generatedFile()
    #expect(file.environment("zookeeper")["ZOOKEEPER_CLIENT_PORT"] == "2181")
    #expect(file.list("zookeeper", "ports") == ["2181:2181", "2888:2888", "3888:3888"])
    #expect(file.environment("schema-registry")["SCHEMA_REGISTRY_LISTENERS"] == "http://0.0.0.0:8081")
    #expect(file.list("schema-registry", "ports") == ["8081:8081"])
  }

  @Test func `dependencies are renamed and deduplicated, and no service depends on itself`() throws {
    let file = try Self.generatedFile()
    #expect(
      file.list("broker", "depends_on") == ["zookeeper"] && file.list("schema-registry", "depends_on") == ["broker"]
    )
    #expect(file["kafdrop", "depends_on"]?.mapping?.entries.map(\.key) == ["broker"])
    #expect(file.list("kafdrop", "links") == ["broker:kafka", "schema-registry"])
  }

  @Test func `hosts and ports are rewritten and deduplicated, but lookalikes are kept`() throws {
    let file = try Self.generatedFile()
    #expect(
      file.environment("kafdrop") == [
        "KAFKA_BROKERCONNECT": "broker:29092", "SCHEMAREGISTRY_CONNECT": "http://schema-registry:8081",
        "ZOOKEEPER_HOST": "zookeeper", "CMD_ARGS": "--topic=kafka1 /kafka1/kafka2 kafka1.example.com:9093",
      ]
    )
    #expect(
      file.list("topics", "command")?.last == "kafka-topics --bootstrap-server broker:29092 --create --topic a"
    )
  }

  @Test func `a changed listener port is reported`() throws {
    try expect(
      """
      services:
        broker: {image: 'confluentinc/cp-kafka:7.9.0'}
        zookeeper: {image: 'confluentinc/cp-zookeeper:7.9.0'}
        registry:
          image: confluentinc/cp-schema-registry:7.9.0
          environment: {SCHEMA_REGISTRY_LISTENERS: «'http://0.0.0.0:8085'»}

      """,
      for: profile(nodes: 1, release: "7.9.0", "services: [zookeeper, broker, schema-registry]"),
      gives: .note("other-port")
    )
  }

  @Test(arguments: [
    "image: our/kafka:8.3.0", "image: 'our.registry:5000/kafka:v8.3.0'",
    "{image: 'our/streaming:8.3.0', environment: {KAFKA_PROCESS_ROLES: 'broker,controller'}}",
    "{image: 'our/streaming:8.3.0', environment: [KAFKA_ADVERTISED_LISTENERS=A://b:1]}",
    "{image: 'confluentinc/cp-kafka:8.3.0', command: [bash, -c, 'prepare; exec /etc/confluent/docker/run']}",
  ])
  func `a broker is identified by its image or its variables`(_ service: String) throws {
    let text = service.hasPrefix("{") ? service : "{\(service)}"
    #expect(try composed(Self.one, upstream: "services: {queue: \(text)}").services == ["broker"])
  }

  @Test func `controllers are identified by their roles, and removed in combined mode`()
    throws
  {
    let upstream = """
      services:
        controller-1: {image: 'our/kafka:8.3.0', environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 1}}
        controller-2: {image: 'our/kafka:8.3.0', environment: {KAFKA_PROCESS_ROLES: controller, KAFKA_NODE_ID: 2}}
        broker-1:
          image: our/kafka:8.3.0
          environment: {KAFKA_PROCESS_ROLES: broker, KAFKA_NODE_ID: 4}
          depends_on: [controller-1, controller-2]

      """
    let combined = try composed(Self.one, upstream: upstream)
    #expect(combined.services == ["broker"] && combined["broker", "depends_on"] == nil)
    let isolated = try composed(
      profile(nodes: 1, release: "8.3.0", "services: [controller, broker]"),
      upstream: upstream
    )
    #expect(isolated.services == ["controller", "broker"])
    #expect(isolated.list("broker", "depends_on") == ["controller"])
  }

  @Test func `brokers that differ in a setting that the program doesn't override are rejected`() throws {
    try expect(
      """
      services:
        k1:
          image: confluentinc/cp-kafka:8.3.0
          environment: {KAFKA_PROCESS_ROLES: broker, ‹KAFKA_LOG_RETENTION_HOURS›: 24, KAFKA_NODE_ID: 1}
        «k2»:
          image: confluentinc/cp-kafka:8.3.0
          environment: {KAFKA_PROCESS_ROLES: broker, «KAFKA_LOG_RETENTION_HOURS»: 72, KAFKA_NODE_ID: 2}
          «user»: root

      """,
      for: Self.one,
      gives: .warning("other-number-of-brokers"),
      .error("different-services", notes: 1),
      .error("different-services")
    )
  }

  @Test func `an unrelated service with a reserved name is rejected`() throws {
    try expect(
      """
      services:
        «broker»: {image: 'eclipse-mosquitto:2'}
        ‹kafka›: {image: 'confluentinc/cp-kafka:8.3.0'}

      """,
      for: Self.one,
      gives: .error("other-service-of-name", notes: 1)
    )
  }

  @Test func `include is rejected`() throws {
    try expect(
      "«include»: [other.yaml]\nservices: {kafka: {image: 'confluentinc/cp-kafka:8.3.0'}}\n",
      for: Self.one,
      gives: .error("spread-compose-file")
    )
  }

  @Test func `a file without a broker is rejected`() throws {
    try expect(
      "services:\n  «topics»: {image: 'confluentinc/cp-kafka:8.3.0', command: kafka-topics --list}\n",
      for: Self.one,
      gives: .error("no-broker")
    )
  }

  @Test(
    arguments: [
      ("a1:9092", "broker:29092"), ("a1:9092,a2:9092", "broker:29092"),
      ("A://a1:9092,B://a2:9092", "A://broker:29092,B://broker:29092"),
      ("http://a1/x", "http://broker/x"), ("u:p@a1", "u:p@broker"), ("a1:7071", "broker:7071"),
      ("a1", nil), ("xa1:9092", nil), ("a1.b:9092", nil), ("/a1/a2", nil), ("a1:", nil), ("", nil), ("x,x", nil),
      ("x,x,a1:9092", "x,x,broker:29092"), ("e\u{301}a1:9092", "e\u{301}broker:29092"),
    ] as [(String, String?)]
  )
  func `a name is a host if a port follows it or a scheme or user precedes it`(_ text: String, _ rewritten: String?) {
    let target = HostReferences.Target(service: "broker", ports: [9092: 29092])
    #expect(HostReferences(hosts: ["a1": target, "a2": target]).rewriting(in: text) == rewritten)
  }
}
