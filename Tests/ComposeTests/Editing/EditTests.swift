import Diagnostics
import TestSupport
import Testing
import YAML

/// The settings that are generated for a release's built-in compose file.
@Suite struct EditTests {
  // MARK: Listeners

  @Test func `a single broker advertises its host name, and localhost for local clients`() throws {
    let environment = try composed(profile(nodes: 1)).environment("broker")
    #expect(
      environment["KAFKA_ADVERTISED_LISTENERS"]
        == "PLAINTEXT://kafka.example.com:29092,PLAINTEXT_HOST://localhost:9092"
    )
    #expect(environment["KAFKA_LISTENERS"] == "PLAINTEXT://0.0.0.0:29092,PLAINTEXT_HOST://0.0.0.0:9092")
    #expect(
      environment["KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"] == "PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT"
    )
  }

  @Test func `no two brokers advertise the same address, because Kafka rejects duplicates`() throws {
    let advertised = try (0..<3).flatMap { node in
      try composed(profile(nodes: 3), node: node).environment("broker")["KAFKA_ADVERTISED_LISTENERS"]?
        .split(separator: ",").map(String.init) ?? []
    }
    #expect(advertised.count == 6 && Set(advertised).count == 6, "\(advertised)")
  }

  @Test func `every advertised port is published, and the localhost listener only on localhost`() throws {
    #expect(try composed(profile(nodes: 1)).list("broker", "ports") == ["29092:29092", "127.0.0.1:9092:9092"])
  }

  @Test func `each listener in the profile keeps its protocol, name and port`() throws {
    let cluster = try cluster(
      profile(
        nodes: 3,
        """
        listeners:
        - {name: INTERNAL, port: 29092}
        - {name: EXTERNAL, port: 19092, protocol: SASL_PLAINTEXT, advertise: 'b{id}.kafka.example.com'}
        broker: {sasl.enabled.mechanisms: PLAIN, listener.name.external.plain.sasl.jaas.config: x}
        """
      )
    )
    let file = try #require(edit(cluster, node: 1).file)
    let environment = file.environment("broker")
    #expect(
      environment["KAFKA_ADVERTISED_LISTENERS"]
        == "INTERNAL://kafka-2.example.internal:29092,EXTERNAL://b2.kafka.example.com:19092"
    )
    #expect(environment["KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"] == "INTERNAL:PLAINTEXT,EXTERNAL:SASL_PLAINTEXT")
    #expect(file.list("broker", "ports") == ["29092:29092", "19092:19092"])
  }

  @Test func `the inter-broker listener is the first one that doesn't advertise localhost`() throws {
    let file = try composed(
      profile(nodes: 1, "listeners: [{name: LOCAL, port: 9092, advertise: localhost}, {name: INTERNAL, port: 29092}]")
    )
    #expect(file.environment("broker")["KAFKA_INTER_BROKER_LISTENER_NAME"] == "INTERNAL")
  }

  @Test(
    arguments: [
      ("PLAINTEXT", "PLAINTEXT", nil), ("PLAINTEXT", "SSL", "PLAINTEXT"), ("INTERNAL", "PLAINTEXT", "INTERNAL"),
    ] as [(String, String, String?)]
  )
  func `the inter-broker listener name is omitted only if Kafka's default matches`(
    _ name: String,
    _ securityProtocol: String,
    _ variable: String?
  ) throws {
    let cluster = try cluster(
      profile(
        nodes: 1,
        release: "7.9.0",
        """
        listeners: [{name: \(name), port: 9093, protocol: \(securityProtocol)}, {name: INSIDE, port: 29092}]
        services: [zookeeper, broker]
        broker: {ssl.keystore.type: PEM, ssl.keystore.key: k, ssl.keystore.certificate.chain: c}
        """
      )
    )
    let file = try #require(edit(cluster, node: 0).file)
    #expect(file.environment("broker")["KAFKA_INTER_BROKER_LISTENER_NAME"] == variable)
  }

  @Test(arguments: ["5.3.1", "5.5.0", "7.9.0"])
  func `Schema Registry needs only one broker to start, and its topic has three replicas`(_ release: String) throws {
    let environment = try composed(profile(nodes: 3, release: release)).environment("schema-registry")
    #expect(!environment.keys.contains { $0.contains("MIN_BROKERS") })
    #expect(environment["SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR"] == "3")
  }

  @Test func `addresses that are only known at boot come from the env file`() throws {
    let listeners = """
      listeners:
      - {name: INSIDE, port: 29092, advertise: local-ipv4}
      - {name: OUTSIDE, port: 9092, advertise: public-hostname}
      """
    let file = try composed(profile(nodes: 2, listeners))
    #expect(
      file.environment("broker")["KAFKA_ADVERTISED_LISTENERS"]
        == "INSIDE://${LOCAL_IPV4}:29092,OUTSIDE://${PUBLIC_HOSTNAME}:9092"
    )
    // The other nodes' addresses are unknown, so clients bootstrap from the local broker.
    #expect(file.environment("rest-proxy")["KAFKA_REST_BOOTSTRAP_SERVERS"] == "broker:29092")
  }

  // MARK: Names

  @Test func `the broker has network aliases for the node's name and every advertised name`() throws {
    let file = try composed(
      profile(nodes: 1, "listeners: [{name: A, port: 1, advertise: a.example.com}, {name: B, port: 2}]")
    )
    #expect(file.text("broker", "hostname") == nil)
    #expect(
      file["broker", "networks"]?.mapping?["default"]?.mapping?["aliases"]?.sequence?.map { $0.scalar?.text }
        == ["kafka.example.com", "a.example.com"]
    )
  }

  @Test func `with fixed addresses, every container lists the other nodes but not its own`() throws {
    let file = try composed(addressed + everything, node: 1)
    for service in file.services {
      #expect(file.list(service, "extra_hosts") == ["kafka-1:10.0.1.11", "kafka-3:10.0.3.11"], "\(service)")
    }
  }

  @Test func `with DNS, no container has extra hosts`() throws {
    let file = try composed(profile(nodes: 3))
    for service in file.services { #expect(file[service, "extra_hosts"] == nil) }
  }

  // MARK: Nodes

  @Test func `nodes differ in broker id, rack, server id and host name`() throws {
    let text = """
      cluster: a
      release: 5.3.1
      nodes: {count: 3, first_id: 11, host: 'k{id}.example', zones: [eu-west-1a, eu-west-1b, eu-west-1c]}
      """
    let files = try (0..<3).map { try composed(text, node: $0) }
    #expect(files.map { $0.environment("broker")["KAFKA_BROKER_ID"] } == ["11", "12", "13"])
    #expect(
      files.map { $0.environment("broker")["KAFKA_BROKER_RACK"] } == ["eu-west-1a", "eu-west-1b", "eu-west-1c"]
    )
    #expect(files.map { $0.environment("zookeeper")["ZOOKEEPER_SERVER_ID"] } == ["1", "2", "3"])
    #expect(files[1].yaml.contains("aliases: [k12.example]"))
    #expect(
      files.map { $0.environment("rest-proxy")["KAFKA_REST_ID"] } == ["11", "12", "13"].map { "rest-proxy-\($0)" }
    )
    #expect(
      files.map { $0.environment("schema-registry")["SCHEMA_REGISTRY_HOST_NAME"] }
        == ["k11.example", "k12.example", "k13.example"]
    )
    #expect(files.map { $0.services.contains("kafka-manager") } == [true, false, false])
  }

  @Test func `all ZooKeeper servers have the same server list, ordered by server id`() throws {
    let text = profile(nodes: 3, "services: {broker: , zookeeper: {on: [3, 1, 2]}}")
    let files = try (0..<3).map { try composed(text, node: $0).environment("zookeeper") }
    let list = ["3", "1", "2"].map { "kafka-\($0).example.internal:2888:3888" }.joined(separator: ";")
    #expect(files.map { $0["ZOOKEEPER_SERVERS"] } == [list, list, list])
    #expect(files.map { $0["ZOOKEEPER_SERVER_ID"] } == ["2", "3", "1"])
    #expect(files.allSatisfy { $0["ZOOKEEPER_QUORUM_LISTEN_ON_ALL_IPS"] == "true" })
  }

  @Test func `a standalone ZooKeeper server has no server list or id`() throws {
    let environment = try composed(profile(nodes: 1)).environment("zookeeper")
    #expect(environment["ZOOKEEPER_SERVERS"] == nil && environment["ZOOKEEPER_SERVER_ID"] == nil)
  }

  @Test(arguments: [
    (1, ["127.0.0.1:2181:2181"]), (2, ["2181:2181"]), (3, ["2181:2181", "2888:2888", "3888:3888"]),
  ])
  func `ZooKeeper exposes only the ports that other nodes need`(_ nodes: Int, _ ports: [String]) throws {
    #expect(try composed(profile(nodes: nodes)).list("zookeeper", "ports") == ports)
  }

  @Test func `ZooKeeper deletes its old snapshots`() throws {
    let environment = try composed(profile(nodes: 1)).environment("zookeeper")
    #expect(environment["ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL"] == "24")
  }

  @Test func `a node without ZooKeeper doesn't refer to a local server`() throws {
    let file = try composed(profile(nodes: 4), node: 3)
    #expect(!file.services.contains("zookeeper") && file["broker", "depends_on"] == nil)
    #expect(
      file.environment("broker")["KAFKA_ZOOKEEPER_CONNECT"]
        == (1...3).map { "kafka-\($0).example.internal:2181" }.joined(separator: ",")
    )
  }

  @Test func `a service on another node is addressed by that node's name`() throws {
    let text = profile(nodes: 3, "services: {zookeeper: , broker: , rest-proxy: , schema-registry: {on: [3, 2]}}")
    let urls = try (0..<3).map {
      try composed(text, node: $0).environment("rest-proxy")["KAFKA_REST_SCHEMA_REGISTRY_URL"]
    }
    #expect(
      urls == [
        "http://kafka-2.example.internal:8081", "http://schema-registry:8081", "http://schema-registry:8081",
      ]
    )
  }

  @Test func `a service that no node runs is not mentioned`() throws {
    let text = profile(nodes: 1, "services: [zookeeper, broker, connect, rest-proxy, ksql-server]")
    #expect(!(try composed(text).yaml.contains("schema-registry")))
  }

  @Test(arguments: [(1000, nil), (1001, "false")] as [(Int, String?)])
  func `a broker id above 1000 disables broker id generation`(_ id: Int, _ value: String?) throws {
    let text = "cluster: a\nrelease: 5.3.1\nnodes: {count: 1, first_id: \(id), host: a.example}\n"
    #expect(try composed(text).environment("broker")["KAFKA_BROKER_ID_GENERATION_ENABLE"] == value)
  }

  // MARK: Replication

  @Test(arguments: [(1, "1", "1"), (2, "2", "1"), (3, "3", "2"), (5, "3", "2")])
  func `replication factors follow the number of brokers`(_ nodes: Int, _ copies: String, _ least: String) throws {
    let file = try composed(profile(nodes: nodes, everything))
    let broker = file.environment("broker")
    #expect(broker["KAFKA_DEFAULT_REPLICATION_FACTOR"] == copies)
    #expect(broker["KAFKA_MIN_INSYNC_REPLICAS"] == least)
    // With three brokers, Kafka's defaults are already right.
    let isSaid = nodes < 3
    #expect(broker["KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR"] == (isSaid ? copies : nil))
    #expect(broker["KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"] == (isSaid ? copies : nil))
    #expect(broker["KAFKA_TRANSACTION_STATE_LOG_MIN_ISR"] == (isSaid ? least : nil))
    let connect = file.environment("connect")
    for topic in ["CONFIG", "OFFSET", "STATUS"] {
      #expect(connect["CONNECT_\(topic)_STORAGE_REPLICATION_FACTOR"] == copies)
    }
    let registry = file.environment("schema-registry")["SCHEMA_REGISTRY_KAFKASTORE_TOPIC_REPLICATION_FACTOR"]
    #expect(registry == (nodes == 1 ? nil : copies))
    #expect(file.environment("ksql-server")["KSQL_KSQL_STREAMS_REPLICATION_FACTOR"] == (nodes == 1 ? nil : copies))
  }

  @Test func `a lower replication factor in the profile also lowers min ISR`() throws {
    let text = profile(
      nodes: 3,
      "broker: {default.replication.factor: 1, transaction.state.log.replication.factor: 2}"
    )
    let broker = try composed(text).environment("broker")
    #expect(broker["KAFKA_DEFAULT_REPLICATION_FACTOR"] == "1" && broker["KAFKA_MIN_INSYNC_REPLICAS"] == "1")
    #expect(broker["KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR"] == "2")
    #expect(broker["KAFKA_TRANSACTION_STATE_LOG_MIN_ISR"] == "1")
  }

  // MARK: Properties, variables and images

  @Test func `a broker property becomes the variable that the image expects`() throws {
    let text = profile(nodes: 1, "broker: {log.retention.hours: 72, log.cleanup.policy: 'compact'}")
    let broker = try composed(text, allowing: ["kept-for-ever"]).environment("broker")
    #expect(broker["KAFKA_LOG_RETENTION_HOURS"] == "72" && broker["KAFKA_LOG_CLEANUP_POLICY"] == "compact")
  }

  @Test func `a broker property in the profile overrides the generated value`() throws {
    let broker = try composed(
      profile(nodes: 3, "broker: {auto.create.topics.enable: true, group.initial.rebalance.delay.ms: 5}")
    ).environment("broker")
    #expect(broker["KAFKA_AUTO_CREATE_TOPICS_ENABLE"] == "true")
    #expect(broker["KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS"] == "5")
  }

  @Test func `topic auto-creation and Confluent support metrics are off`() throws {
    let broker = try composed(profile(nodes: 1)).environment("broker")
    #expect(broker["KAFKA_AUTO_CREATE_TOPICS_ENABLE"] == "false")
    #expect(broker["KAFKA_CONFLUENT_SUPPORT_METRICS_ENABLE"] == "false")
  }

  @Test(arguments: [
    "a'b", "a\"b", "$(id)", "`id`", "${X}", "$X", "$$", "$", "%s", "-rf", "a: b", "a #b", "yes", "0755", "1e3", "~", "",
    " a ", "{}", "é", "日本", "🙂", String(repeating: "$", count: 100_000),
  ])
  func `a profile value reaches the container unchanged`(_ value: String) throws {
    let quoted = "\"" + value.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"") + "\""
    let text = profile(
      nodes: 1,
      "broker: {authorizer.class.name: \(quoted)}\nservices: {broker: {environment: {TZ: \(quoted)}}, zookeeper: }"
    )
    let environment = try composed(text, allowing: ["misread-value", "literal-placeholder"])
      .containerEnvironment("broker", ["X": "taken", "id": "taken"])
    #expect(environment["KAFKA_AUTHORIZER_CLASS_NAME"] == value && environment["TZ"] == value)
  }

  @Test func `dollar signs in profile values are doubled to prevent interpolation`() throws {
    let file = try composed(profile(nodes: 1, "broker: {authorizer.class.name: 'a$b${c}$$'}"))
    #expect(file.environment("broker")["KAFKA_AUTHORIZER_CLASS_NAME"] == "a$$b$${c}$$$$")
  }

  @Test func `a value keeps its source location in the profile`() throws {
    let text = MarkedText(profile(nodes: 1, "broker: {compression.type: «zstd»}"))
    let file = try composed(text.text)
    let value = file["broker", "environment"]?.mapping?["KAFKA_COMPRESSION_TYPE"]
    #expect([value?.location?.place] == text.places)
  }

  @Test func `a profile variable is added only to its own service`() throws {
    let file = try composed(profile(nodes: 1, "services: {zookeeper: , broker: {environment: {KAFKA_OPTS: -Da=b}}}"))
    #expect(file.environment("broker")["KAFKA_OPTS"] == "-Da=b" && file.environment("zookeeper")["KAFKA_OPTS"] == nil)
  }

  @Test func `images come from the release unless the profile overrides them`() throws {
    let file = try composed(
      profile(nodes: 1, "services: {zookeeper: , broker: {image: 'mirror.example:5000/cp-kafka:5.3.1'}}")
    )
    #expect(file.text("broker", "image") == "mirror.example:5000/cp-kafka:5.3.1")
    #expect(file.text("zookeeper", "image") == "confluentinc/cp-zookeeper:5.3.1")
  }

  @Test func `each JVM gets its heap size, and the broker allocates its heap up front`() throws {
    let file = try composed(
      profile(nodes: 1, "services: {zookeeper: , broker: {heap: 2g}, schema-registry: , kafka-manager: {heap: 300m}}")
    )
    #expect(file.environment("broker")["KAFKA_HEAP_OPTS"] == "-Xms2048m -Xmx2048m -XX:+ExitOnOutOfMemoryError")
    #expect(file.environment("zookeeper")["KAFKA_HEAP_OPTS"] == "-Xmx512m -XX:+ExitOnOutOfMemoryError")
    #expect(file.environment("schema-registry")["SCHEMA_REGISTRY_HEAP_OPTS"] == "-Xmx512m -XX:+ExitOnOutOfMemoryError")
    #expect(file.environment("kafka-manager")["JAVA_OPTS"] == "-Xmx300m -XX:+ExitOnOutOfMemoryError")
  }

  // MARK: Services

  @Test(arguments: [1, 3]) func `Connect has every variable that its image requires`(_ nodes: Int) throws {
    let connect = try composed(profile(nodes: nodes, everything)).environment("connect")
    for name in [
      "BOOTSTRAP_SERVERS", "GROUP_ID", "CONFIG_STORAGE_TOPIC", "OFFSET_STORAGE_TOPIC", "STATUS_STORAGE_TOPIC",
      "KEY_CONVERTER", "VALUE_CONVERTER", "VALUE_CONVERTER_SCHEMA_REGISTRY_URL", "REST_ADVERTISED_HOST_NAME",
      "REST_PORT", "INTERNAL_KEY_CONVERTER", "INTERNAL_VALUE_CONVERTER", "PLUGIN_PATH",
    ] {
      #expect(connect["CONNECT_\(name)"]?.isEmpty == false, "\(name)")
    }
    #expect(connect["CONNECT_REST_ADVERTISED_HOST_NAME"] == (nodes == 1 ? "connect" : "kafka-1.example.internal"))
  }

  @Test func `Connect uses the release's image, and its group and topics are named after the cluster`() throws {
    let file = try composed(profile(nodes: 3, everything))
    #expect(file.text("connect", "image") == "confluentinc/cp-kafka-connect:5.3.1")
    let connect = file.environment("connect")
    #expect(connect["CONNECT_GROUP_ID"] == "test-connect")
    for (topic, name) in [("CONFIG", "configs"), ("OFFSET", "offsets"), ("STATUS", "status")] {
      #expect(connect["CONNECT_\(topic)_STORAGE_TOPIC"] == "test-connect-\(name)")
    }
  }

  @Test(arguments: ["", "{environment: {CONNECT_GROUP_ID: own, CONNECT_PLUGIN_PATH: /own}}"])
  func `Connect loads plug-ins from the data volume, and profile variables take precedence`(_ more: String) throws {
    let file = try composed(
      profile(nodes: 1, "services: {zookeeper: , broker: , connect: \(more)}"),
      allowing: ["list-replaced"]
    )
    #expect(file.list("connect", "volumes") == ["/data/connect-plugins:/connect-plugins"])
    let connect = file.environment("connect")
    #expect(
      connect["CONNECT_PLUGIN_PATH"]
        == (more.isEmpty ? "/usr/share/java,/usr/share/confluent-hub-components,/connect-plugins" : "/own")
    )
    #expect(connect["CONNECT_GROUP_ID"] == (more.isEmpty ? "test-connect" : "own"))
  }

  @Test func `Connect without Schema Registry uses the JSON converter`() throws {
    let connect = try composed(profile(nodes: 1, "services: [zookeeper, broker, connect]")).environment("connect")
    #expect(connect["CONNECT_VALUE_CONVERTER"] == "org.apache.kafka.connect.json.JsonConverter")
    #expect(connect["CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL"] == nil)
  }

  @Test func `KSQL gets the Connect URL only if Connect runs`() throws {
    let with = try composed(profile(nodes: 1, everything)).environment("ksql-server")
    #expect(with["KSQL_KSQL_CONNECT_URL"] == "http://connect:8083")
    #expect(try composed(profile(nodes: 1)).environment("ksql-server")["KSQL_KSQL_CONNECT_URL"] == nil)
  }

  @Test func `Kafka Manager has a login, and its secrets are not in the file`() throws {
    let manager = try composed(profile(nodes: 1)).environment("kafka-manager")
    #expect(manager["ZK_HOSTS"] == "zookeeper:2181" && manager["KAFKA_MANAGER_AUTH_ENABLED"] == "true")
    #expect(manager["APPLICATION_SECRET"] == "${APPLICATION_SECRET}")
    #expect(manager["KAFKA_MANAGER_PASSWORD"] == "${KAFKA_MANAGER_PASSWORD}")
  }

  @Test func `Kafka Manager writes no pid file, which would block a restart`() throws {
    #expect(try composed(profile(nodes: 1)).text("kafka-manager", "command") == "-Dpidfile.path=/dev/null")
  }

  @Test func `data directories are mounted from the data volume at the images' paths`() throws {
    let file = try composed(profile(nodes: 1, "data: {mount: /srv/kafka}"))
    #expect(file.list("broker", "volumes") == ["/srv/kafka/kafka-data:/var/lib/kafka/data"])
    #expect(
      file.list("zookeeper", "volumes") == [
        "/srv/kafka/zk-data:/var/lib/zookeeper/data", "/srv/kafka/zk-txn-logs:/var/lib/zookeeper/log",
      ]
    )
    #expect(file["schema-registry", "volumes"] == nil)
  }

  @Test func `every service restarts after a crash`() throws {
    let file = try composed(profile(nodes: 1, everything))
    #expect(file.services.count == 7)
    for service in file.services {
      #expect(file.text(service, "restart") == "unless-stopped", "\(service)")
      // Docker's daemon configuration sets the log driver.
      #expect(file[service, "logging"] == nil, "\(service)")
    }
  }

  @Test func `the broker has time for a controlled shutdown, and a high open file limit`() throws {
    let file = try composed(profile(nodes: 1))
    #expect(file.text("broker", "stop_grace_period") == "6m")
    #expect(file["broker", "ulimits"]?.mapping?["nofile"]?.scalar?.text == "100000")
  }

  @Test func `comments explain surprising settings`() throws {
    let yaml = try composed(profile(nodes: 3)).yaml
    #expect(
      yaml.contains(
        """
              # Clients use PLAINTEXT_HOST.
              KAFKA_LISTENERS: PLAINTEXT://
        """
      )
    )
    #expect(yaml.contains("\n    networks: {") && yaml.contains("\n      KAFKAREST_HEAP_OPTS: "))
    let one = try composed(profile(nodes: 1, "listeners: [{name: ONLY, port: 9092}]")).yaml
    #expect(!one.contains("Clients"))
  }

  @Test func `services appear in the release's order`() throws {
    #expect(
      try composed(profile(nodes: 1, everything)).services
        == ["zookeeper", "broker", "schema-registry", "connect", "rest-proxy", "ksql-server", "kafka-manager"]
    )
  }

  @Test(arguments: 0..<4) func `no service depends on one that the node doesn't run`(_ node: Int) throws {
    let file = try composed(
      profile(nodes: 4, "services: {zookeeper: , broker: , connect: {on: [2]}, ksql-server: }"),
      node: node
    )
    for service in file.services {
      for other in file.list(service, "depends_on") ?? [] { #expect(file.services.contains(other), "\(service)") }
    }
  }
}
