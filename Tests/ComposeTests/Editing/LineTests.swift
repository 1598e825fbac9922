import Diagnostics
import TestSupport
import Testing

/// Every line of a compose file either reaches the node's file or is mentioned in a diagnostic.
@Suite struct LineTests {
  private static func one(_ more: String = "services: [broker]") -> String { profile(nodes: 1, release: "8.3.0", more) }

  /// A compose file with one broker; the arguments are added to its environment, its service and `services`.
  private static func file(_ environment: String = "", _ broker: String = "", _ services: String = "") -> String {
    """
    services:
      kafka:
        image: confluentinc/cp-kafka:8.3.0
        \(broker)
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          KAFKA_AUTO_CREATE_TOPICS_ENABLE: true
          \(environment)
      \(services)

    """
  }

  // MARK: The rule

  /// Covers every kind of setting.
  @Test(arguments: [
    "cap_add: [SYS_NICE]", "command: /etc/confluent/docker/run", "container_name: kafka-prod", "cpus: 2",
    "dns: [10.0.0.2]",
    "entrypoint: [/sbin/tini, --]", "expose: ['9999']", "extra_hosts: ['db:10.0.0.7']", "extra_hosts: {db: 10.0.0.7}",
    "healthcheck: {test: [CMD, 'true'], retries: 30}", "init: true", "labels: {team: data}",
    "logging: {driver: awslogs}", "mem_limit: 8g", "networks: {default: {aliases: [bus]}}", "pid: host",
    "privileged: true",
    "read_only: true", "restart: always", "stop_signal: SIGINT", "sysctls: [net.core.somaxconn=1024]", "tmpfs: [/tmp]",
    "ulimits: {nofile: 200000}", "user: '1001'", "volumes: ['/data/extra:/extra']", "working_dir: /tmp",
    "environment: {KAFKA_LOG_RETENTION_HOURS: 5}", "environment: {KAFKA_LOG_DIRS: /var/lib/kafka/data/a}",
    "environment: {KAFKA_BROKER_RACK: rack-7}", "environment: {KAFKA_MIN_INSYNC_REPLICAS: 3}",
    "environment: {KAFKA_HEAP_OPTS: -Xmx5g}", "environment: {CLUSTER_ID: abcdefghijklmnopqrstuv}",
    "environment: {TZ: Asia/Seoul}",
  ])
  func `every setting is kept or reported`(_ line: String) throws {
    let (key, value) = (String(line.prefix { $0 != ":" }), String(line.drop { $0 != ":" }.dropFirst(2)))
    let variable = key == "environment" ? value.dropFirst().split(separator: ":").first.map(String.init) : nil
    let text = key == "environment" ? Self.file(String(value.dropFirst().dropLast())) : Self.file("", line)
    let (file, diagnostics) = edit(try cluster(Self.one()), node: 0, upstream: Source(name: "c.yml", text: text))
    let composed = try #require(file, "\(diagnostics)")
    let texts = value.split { "[]{}',: ".contains($0) }.map(String.init)
    let node =
      variable.map { composed.environment("broker")[$0] ?? "" } ?? composed["broker", key].map { "\($0)" } ?? ""
    let isKept = texts.allSatisfy { text in text == variable || node.contains(text) }
    let isNamed = diagnostics.contains { $0.message.contains("`\(variable ?? key)`") }
    #expect(isKept || isNamed, "\(node)\n\(diagnostics)")
  }

  @Test func `overridden settings are listed in a single note`() throws {
    try expect(
      Self.file("KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1", "container_name: broker")
        .replacing("KAFKA_LISTENERS", with: "«KAFKA_LISTENERS»"),
      for: profile(nodes: 3, release: "8.3.0", "services: [broker]"),
      gives: .note("nodes-own-setting")
    )
  }

  @Test func `a service that the profile doesn't list is reported`() throws {
    try expect(
      Self.file("", "", "«connect»: {image: 'confluentinc/cp-kafka-connect:8.3.0'}"),
      for: Self.one(),
      gives: .note("service-left-out")
    )
  }

  // MARK: Addresses

  @Test(arguments: [
    ("connect", "cp-kafka-connect", "CONNECT_BOOTSTRAP_SERVERS", "b-1.orders.example.com:9092"),
    (
      "connect", "cp-kafka-connect", "CONNECT_VALUE_CONVERTER_SCHEMA_REGISTRY_URL",
      "https://registry.orders.example.com"
    ),
    (
      "schema-registry", "cp-schema-registry", "SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS",
      "SSL://b-1.orders.example.com:9094"
    ),
    ("rest-proxy", "cp-kafka-rest", "KAFKA_REST_BOOTSTRAP_SERVERS", "10.1.2.3:9092,10.1.2.4:9092"),
    ("rest-proxy", "cp-kafka-rest", "KAFKA_REST_SCHEMA_REGISTRY_URL", "http://registry.example.com:8081"),
    ("ksqldb-server", "cp-ksqldb-server", "KSQL_BOOTSTRAP_SERVERS", "b-1.orders.example.com:9092"),
    ("ksqldb-server", "cp-ksqldb-server", "KSQL_KSQL_SCHEMA_REGISTRY_URL", "http://registry.example.com:8081"),
    ("ksqldb-server", "cp-ksqldb-server", "KSQL_KSQL_CONNECT_URL", "http://connect.example.com:8083"),
  ])
  func `an address outside the compose file is kept`(
    _ service: String,
    _ image: String,
    _ variable: String,
    _ address: String
  ) throws {
    let other = "\(service): {image: 'confluentinc/\(image):8.3.0', environment: {\(variable): '\(address)'}}"
    let names = "services: [broker, schema-registry, connect, rest-proxy, ksqldb-server]"
    #expect(try composed(Self.one(names), upstream: Self.file("", "", other)).environment(service)[variable] == address)
    // The address of one of the file's services is rewritten.
    let own = other.replacing(address, with: "kafka:9092")
    let environment = try composed(Self.one(names), upstream: Self.file("", "", own)).environment(service)
    #expect(environment[variable]?.contains("kafka:9092") == false)
  }

  @Test func `a service that points at another cluster doesn't get this cluster's settings`() throws {
    let connect = """
      connect: {image: 'confluentinc/cp-kafka-connect:8.3.0', environment: {CONNECT_BOOTSTRAP_SERVERS: 'b-1.example.com:9092',
          CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR: 2}}
      """
    let environment = try composed(
      Self.one("services: [broker, connect]\nsecurity: {}"),
      upstream: Self.file("", "", connect)
    ).environment("connect")
    #expect(environment["CONNECT_CONFIG_STORAGE_REPLICATION_FACTOR"] == "2")
    #expect(!environment.keys.contains { $0.contains("SECURITY_PROTOCOL") || $0.contains("SSL_") }, "\(environment)")
  }

  @Test func `hosts in hooks and labels are rewritten, but the user key is not`() throws {
    let more =
      "post_start: [{command: 'kafka-topics --bootstrap-server kafka:9092 --list'}]\n    labels: {at: 'kafka:9092'}"
    let file = try composed(Self.one(), upstream: Self.file("", more, "app: {image: 'shop:1', user: 'kafka:9092'}"))
    #expect(file.yaml.contains("--bootstrap-server broker:29092 --list") && file.yaml.contains("at: 'broker:29092'"))
    #expect(file.text("app", "user") == "kafka:9092")
  }

  // MARK: Ports

  @Test(arguments: [9092, 9094, 19092])
  func `a changed port for remote clients gets a warning`(_ port: Int) throws {
    let text = Self.file("", "ports: [«'\(port):\(port)'»]")
      .replacing("PLAINTEXT://:9092", with: "PLAINTEXT://:9090,OUT://:\(port)")
      .replacing("PLAINTEXT://kafka:9092", with: "PLAINTEXT://kafka:9090,OUT://kafka.example.org:\(port)")
    try expect(
      text,
      for: Self.one(),
      gives: .warning("other-port")
    )
    // The suggested listener resolves the warning.
    let listeners = "services: [broker]\nlisteners: [{name: CLIENT, port: \(port)}]"
    let diagnostics = edit(try cluster(Self.one(listeners)), node: 0, upstream: MarkedText(text).source).diagnostics
    #expect(!diagnostics.contains { $0.id == "other-port" })
  }

  @Test func `the tunnel's port is never suggested to clients`() throws {
    let text = Self.file("", "ports: ['19092:9092']")
    let cluster = try cluster(Self.one("services: [broker]\nlisteners: [{name: CLIENT, port: 29092}]\ntunnel: {}"))
    let found = edit(cluster, node: 0, upstream: MarkedText(text).source).diagnostics.first { $0.id == "other-port" }
    #expect(found?.message.contains("must use port 29092") == true)
  }

  @Test func `only the controller publishes the controller port`() throws {
    let file = try composed(
      profile(nodes: 3, release: "8.3.0", "services: [controller, broker]"),
      upstream: Self.file("KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER", "ports: ['9092:9092', '9093:9093']")
    )
    #expect(file.list("broker", "ports") == ["29092:29092", "9092:9092"])
    #expect(file.list("controller", "ports") == ["9093:9093"])
  }

  // MARK: Values

  @Test func `the compose file overrides the values that init writes, but not values that the user chose`() throws {
    let said = Self.file("KAFKA_NUM_PARTITIONS: 12\n      KAFKA_OFFSETS_RETENTION_MINUTES: 100000")
    let written = "services: [broker]\nbroker: {num.partitions: 3, offsets.retention.minutes: 43200}"
    let environment = try composed(Self.one(written), upstream: said).environment("broker")
    #expect(environment["KAFKA_NUM_PARTITIONS"] == "12" && environment["KAFKA_OFFSETS_RETENTION_MINUTES"] == "100000")
    try expect(
      Self.file("«KAFKA_NUM_PARTITIONS»: 12"),
      for: Self.one("services: [broker]\nbroker: {num.partitions: 6}"),
      gives: .warning("replaced-setting")
    )
  }

  @Test func `a file that relies on topic auto-creation gets a warning`() throws {
    try expect(
      Self.file().replacing("      KAFKA_AUTO_CREATE_TOPICS_ENABLE: true\n", with: "").replacing(
        "  kafka:\n",
        with: "  «kafka»:\n"
      ),
      for: Self.one(),
      gives: .warning("other-default")
    )
  }
}
