import Diagnostics
import TestSupport
import Testing
import YAML

/// Settings that work on the single host that a compose file was written for, but not on a node.
@Suite struct OneHostTests {
  private static let one = profile(nodes: 1, release: "8.3.0", "services: [broker]")
  private static let withZooKeeper = profile(nodes: 1, release: "7.9.0", "services: [zookeeper, broker]")

  /// A compose file with a broker named `kafka`, an extra setting for it, and more services.
  private static func file(_ kafka: String = "", _ more: String = "") -> String {
    "services:\n  kafka:\n    image: confluentinc/cp-kafka:8.3.0\n\(kafka.isEmpty ? "" : "    \(kafka)\n")\(more)"
  }

  // MARK: Settings that an image requires

  @Test(arguments: ["", ", environment: {ZOOKEEPER_CLIENT_PORT: 12181}", ", environment: {ZOO_PORT_NUMBER: 1}"])
  func `ZooKeeper always gets its client port, which its image requires`(_ more: String) throws {
    let upstream = """
      services:
        zookeeper: {image: 'confluentinc/cp-zookeeper:7.9.0'\(more)}
        kafka: {image: 'confluentinc/cp-kafka:7.9.0'}

      """
    let (file, diagnostics) = edit(
      try cluster(Self.withZooKeeper),
      node: 0,
      upstream: Source(name: "c.yaml", text: upstream)
    )
    #expect(diagnostics.withoutRoutineNotes.allSatisfy { $0.severity == .note })
    #expect(file?.environment("zookeeper")["ZOOKEEPER_CLIENT_PORT"] == "2181")
  }

  @Test func `Connect gets the converters that its image requires, unless the file sets them`() throws {
    let profile = profile(nodes: 1, release: "8.3.0", "services: [broker, schema-registry, connect]")
    func connect(_ environment: String) throws -> [String: String] {
      let more = "  connect: {image: 'confluentinc/cp-kafka-connect:8.3.0', environment: {\(environment)}}\n"
      return try composed(profile, upstream: Self.file("", more)).environment("connect")
    }
    let told = try connect("CONNECT_GROUP_ID: mine")
    #expect(told["CONNECT_KEY_CONVERTER"] == "org.apache.kafka.connect.storage.StringConverter")
    #expect(told["CONNECT_VALUE_CONVERTER"] == "io.confluent.connect.avro.AvroConverter")
    #expect(try connect("CONNECT_VALUE_CONVERTER: a.Own")["CONNECT_VALUE_CONVERTER"] == "a.Own")
  }

  @Test func `Kafka Manager writes no pid file, so it can restart after being killed`() throws {
    let upstream = """
      services:
        broker: {image: 'confluentinc/cp-kafka:5.3.1'}
        manager: {image: 'hlebalbau/kafka-manager:2.0.0.2'}

      """
    let file = try composed(profile(nodes: 1, "services: [zookeeper, broker, kafka-manager]"), upstream: upstream)
    #expect(file.text("kafka-manager", "command") == "-Dpidfile.path=/dev/null")
  }

  // MARK: Listeners

  @Test(arguments: [
    ("kafka", "environment: {KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://kafka:9092'}"), ("kafka", ""),
    ("broker", "environment: {KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://broker:9092'}"),
  ])
  func `a client in a container is not given the listener that advertises localhost`(
    _ name: String,
    _ kafka: String
  ) throws {
    let upstream = Self.file(kafka, "  app: {image: 'shop:1', environment: {BOOTSTRAP: '\(name):9092'}}\n")
      .replacing("  kafka:\n", with: "  \(name):\n")
    #expect(try composed(Self.one, upstream: upstream).environment("app") == ["BOOTSTRAP": "broker:29092"])
  }

  @Test func `a service's additional listener is kept`() throws {
    let listeners = "http://0.0.0.0:8081,https://0.0.0.0:8443"
    let more = "  schema-registry: {image: 'confluentinc/cp-schema-registry:8.3.0', "
    let file = try composed(
      profile(nodes: 1, release: "8.3.0", "services: [broker, schema-registry]"),
      upstream: Self.file("", more + "environment: {SCHEMA_REGISTRY_LISTENERS: '\(listeners)'}}\n")
    )
    #expect(file.environment("schema-registry")["SCHEMA_REGISTRY_LISTENERS"] == listeners)
  }

  // MARK: External resources

  @Test func `extends is rejected`() throws {
    try expect(
      Self.file("", "  app:\n    «extends»: {file: common.yml, service: app}\n"),
      for: Self.one,
      gives: .error("spread-compose-file")
    )
  }

  @Test(arguments: ["true", "{name: other}"])
  func `an external network or volume is rejected`(_ external: String) throws {
    try expect(
      Self.file("networks: [inside]", "  app: {image: 'shop:1', volumes: ['data:/data']}\n")
        + "networks: {inside: {«external»: \(external)}, unused: {external: true}}\n"
        + "volumes: {data: {«external»: \(external)}, unused: {external: true}}\n",
      for: Self.one,
      gives: .error("external-resource"),
      .error("external-resource")
    )
  }

  @Test(arguments: ["{external: false}", "{external: true, name: host}", "{driver: bridge}"])
  func `a network that Compose creates or Docker predefines is accepted`(_ network: String) throws {
    let more = "  app: {image: 'shop:1', networks: [inside]}\nnetworks: {inside: \(network)}\n"
    _ = try composed(Self.one, upstream: Self.file("", more))
  }

  // MARK: Scaling and profiles

  @Test(arguments: ["scale: 1", "deploy: {mode: replicated, replicas: 1}", "profiles: [kafka]"])
  func `scaling and profiles are removed from a cluster service`(_ line: String) throws {
    let file = try composed(Self.one, upstream: Self.file(line))
    #expect(!file.yaml.contains(line.prefix { $0 != ":" }))
  }

  @Test(arguments: ["scale: 3", "deploy: {replicas: 3}"])
  func `a scaled broker counts as several brokers`(_ line: String) throws {
    try expect(
      Self.file(line).replacing("  kafka:\n", with: "  «kafka»:\n"),
      for: Self.one,
      gives: .warning("other-number-of-brokers")
    )
  }

  @Test(arguments: [("command", "[start-kafka.sh]"), ("entrypoint", "bash -c 'exec /etc/kafka/docker/run'")])
  func `a command for a different image is removed`(_ key: String, _ command: String) throws {
    let text = Self.file("«\(key)»: \(command)")
    try expect(text, for: Self.one, gives: .warning("other-command"))
    let file = edit(try cluster(Self.one), node: 0, upstream: MarkedText(text).source).file
    #expect(file.map { $0["broker", key] == nil } == true)
  }

  @Test(arguments: ["[bash, -c, 'prepare; exec /etc/confluent/docker/run']", "[/scripts/start-kafka.sh]"])
  func `a command that the image contains or the file mounts is kept`(_ command: String) throws {
    #expect(try composed(Self.one, upstream: Self.file("command: \(command)"))["broker", "command"] != nil)
  }

  @Test(arguments: [
    ("mem_limit: ", "512m", ""), ("mem_limit: ", "536870912", ""),
    ("deploy: {resources: {limits: {memory: ", "0.5GB", "}}}"),
  ])
  func `a memory limit below the heap size gets a warning`(
    _ start: String,
    _ limit: String,
    _ end: String
  ) throws {
    try expect(Self.file("\(start)«\(limit)»\(end)"), for: Self.one, gives: .warning("memory-limit"))
  }

  @Test func `duplicate container names are rejected`() throws {
    try expect(
      Self.file("", "  other: {image: 'a/b:1', container_name: «broker»}\n"),
      for: Self.one,
      gives: .error("container-name-taken")
    )
  }

  @Test func `a note explains that a third-party service runs on every node`() throws {
    try expect(
      Self.file("", "  «db»: {image: 'postgres:16'}\n"),
      for: profile(nodes: 3, release: "8.3.0", "services: [broker]"),
      gives: .note("on-every-node")
    )
  }

  @Test func `data in a named volume gets a warning`() throws {
    let volumes = "volumes: {pg: , shared: {driver: nfs}}\n"
    func file(_ item: String) -> String {
      Self.file("", "  db: {image: 'postgres:16', volumes: [\(item)]}\n") + volumes
    }
    try expect(file("«'pg:/var/lib/postgresql/data'»"), for: Self.one, gives: .warning("data-on-root-volume"))
    for item in ["'/data/pg:/x'", "'pg:/x:ro'", "'shared:/x'"] { try expect(file(item), for: Self.one) }
  }

  // MARK: Other images' variables

  @Test func `Bitnami variables are translated, and brokers may differ in their ids`() throws {
    func broker(_ id: Int) -> String {
      """
        kafka-\(id):
          image: confluentinc/cp-kafka:8.3.0
          environment:
          - KAFKA_CFG_NODE_ID=\(id)
          - KAFKA_CFG_PROCESS_ROLES=controller,broker
          - KAFKA_CFG_LISTENERS=PLAINTEXT://:9092,CONTROLLER://:9093
          - KAFKA_CFG_ADVERTISED_LISTENERS=PLAINTEXT://kafka-\(id):9092
          - KAFKA_CFG_LOG_RETENTION_HOURS=48
          - KAFKA_CFG_AUTO_CREATE_TOPICS_ENABLE=true

      """
    }
    let file = try composed(
      profile(nodes: 2, release: "8.3.0", "services: [broker]"),
      upstream: "services:\n" + broker(0) + broker(1)
    )
    let environment = file.environment("broker")
    #expect(environment["KAFKA_LOG_RETENTION_HOURS"] == "48" && environment["KAFKA_NODE_ID"] == "1")
    #expect(environment["KAFKA_AUTO_CREATE_TOPICS_ENABLE"] == "true")
    #expect(!environment.keys.contains { $0.hasPrefix("KAFKA_CFG") })
    #expect(file.list("broker", "ports") == ["29092:29092", "9092:9092", "9093:9093"])
  }

  @Test func `server ids of Docker Hub's ZooKeeper image may differ and are removed`() throws {
    func server(_ id: Int) -> String {
      "  zoo\(id): {image: 'confluentinc/cp-zookeeper:7.9.0', environment: {ZOO_MY_ID: \(id), ZOO_SERVERS: 'server.1=zoo1:1:2'}}\n"
    }
    let file = try composed(
      Self.withZooKeeper,
      upstream: "services:\n\(server(1))\(server(2))  kafka: {image: 'confluentinc/cp-kafka:7.9.0'}\n"
    )
    #expect(file.environment("zookeeper").keys.allSatisfy { !$0.contains("SERVERS") && !$0.contains("MY_ID") })
  }

  @Test func `a topic list that only other images read gets a warning`() throws {
    try expect(
      Self.file("environment: {«KAFKA_CREATE_TOPICS»: 'a:1:1'}"),
      for: Self.one,
      gives: .warning("unread-variable")
    )
  }

  // MARK: References

  @Test(arguments: [
    ("[KAFKA_HOST=kafka, KAFKA_PORT=9092]", ["KAFKA_HOST": "broker", "KAFKA_PORT": "29092"]),
    ("{BROKER: kafka, PORT: 9092}", ["BROKER": "broker", "PORT": "9092"]),
    ("{KAFKA_HOSTS: 'kafka, kafka', DB_HOST: db}", ["KAFKA_HOSTS": "broker", "DB_HOST": "db"]),
  ])
  func `a bare host name and its port variable are rewritten in list and mapping form`(
    _ environment: String,
    _ expected: [String: String]
  ) throws {
    let upstream = Self.file("", "  app: {image: 'shop:1', environment: \(environment)}\n")
    #expect(try composed(Self.one, upstream: upstream).environment("app") == expected)
  }

  @Test func `hosts in a config's inline content are rewritten`() throws {
    let more = "  app: {image: 'shop:1', configs: [c]}\nconfigs: {c: {content: 'bootstrap: kafka:9092'}}\n"
    let file = try composed(Self.one, upstream: Self.file("", more))
    #expect(
      file.node.mapping?["configs"]?.mapping?["c"]?.mapping?["content"]?.scalar?.text == "bootstrap: broker:29092"
    )
  }
}
