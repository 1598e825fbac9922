import Diagnostics
import TestSupport
import Testing
import YAML

/// Every setting in a compose file either takes effect or is reported at its location.
@Suite struct ReplacedTests {
  /// A compose file with one broker; the arguments are added to its environment, its service and `services`.
  private static func upstream(
    _ environment: String = "",
    _ more: String = "",
    image: String = "confluentinc/cp-kafka:8.1.4",
    services: String = ""
  ) -> String {
    """
    services:
      kafka:
        image: \(image)
        \(more)
        environment:
          KAFKA_NODE_ID: 1
          KAFKA_PROCESS_ROLES: broker,controller
          KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
          KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
          KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://kafka:9092
          \(environment)
      \(services)

    """
  }

  private static let connect = """
    connect:
        image: confluentinc/cp-kafka-connect:8.1.4
        environment: {CONNECT_BOOTSTRAP_SERVERS: 'kafka:9092', CONNECT_GROUP_ID: c, CONNECT_CONFIG_STORAGE_TOPIC: cc,
          CONNECT_OFFSET_STORAGE_TOPIC: co, CONNECT_STATUS_STORAGE_TOPIC: cs, CONNECT_REST_ADVERTISED_HOST_NAME: connect,
    """

  private static func three(_ more: String = "services: [controller, broker]") -> String {
    profile(nodes: 3, release: "8.1.4", more)
  }

  private static let one = profile(nodes: 1, release: "8.1.4", "services: [broker]")

  // MARK: Brokers and controllers

  @Test func `separate controllers get the properties of the file's combined process`() throws {
    let settings = ["KAFKA_NUM_PARTITIONS": "12", "KAFKA_DELETE_TOPIC_ENABLE": "false", "KAFKA_SUPER_USERS": "User:a"]
    let lines = settings.map { "\($0): '\($1)'" }.joined(separator: "\n      ")
    let file = try composed(
      Self.three(),
      upstream: Self.upstream(lines + "\n      KAFKA_METRIC_REPORTERS: com.acme.Reporter")
    )
    for service in ["controller", "broker"] {
      let environment = file.environment(service)
      for (name, value) in settings { #expect(environment[name] == value, "\(service) \(name)") }
      // The class exists only in the broker's container.
      #expect(environment["KAFKA_METRIC_REPORTERS"] == (service == "broker" ? "com.acme.Reporter" : nil))
    }
  }

  @Test func `only controllers get the quorum auto-join setting`() throws {
    let variable = "KAFKA_CONTROLLER_QUORUM_AUTO_JOIN_ENABLE"
    let property = "broker: {controller.quorum.auto.join.enable: true}"
    let isolated = profile(nodes: 3, release: "8.3.0", "services: [controller, broker]")
    let image = "confluentinc/cp-kafka:8.3.0"
    for file in [
      try composed(isolated + property),
      try composed(isolated, upstream: Self.upstream("\(variable): 'true'", image: image)),
    ] {
      #expect(file.environment("broker")[variable] == nil && file.environment("controller")[variable] == "true")
    }
    let combined = try composed(profile(nodes: 3, release: "8.3.0", "services: [broker]\n\(property)"))
    #expect(combined.environment("broker")[variable] == "true")
  }

  // MARK: Licences

  @Test func `third-party reporters, interceptors and class paths are kept`() throws {
    let connect = """
      \(Self.connect)
          CONNECT_PRODUCER_INTERCEPTOR_CLASSES: 'io.confluent.monitoring.clients.interceptor.A,io.opentelemetry.B',
          CLASSPATH: '/usr/share/java/monitoring-interceptors/a.jar:/opt/otel/*'}
      """
    let file = try composed(
      Self.three("services: [controller, broker, connect]"),
      upstream: Self.upstream("KAFKA_METRIC_REPORTERS: com.linkedin.Reporter", services: connect)
    )
    #expect(file.environment("broker")["KAFKA_METRIC_REPORTERS"] == "com.linkedin.Reporter")
    #expect(file.environment("connect")["CONNECT_PRODUCER_INTERCEPTOR_CLASSES"] == "io.opentelemetry.B")
    #expect(file.environment("connect")["CLASSPATH"] == "/opt/otel/*")
  }

  @Test func `licensed images, features and services get warnings`() throws {
    let variable = "KAFKA_CONFLUENT_TIER_FEATURE"
    try expect(
      Self.upstream(
        "«\(variable)»: 'true'\n      KAFKA_CONFLUENT_TIER_BACKEND: S3",
        image: "«confluentinc/cp-server:8.1.4»",
        services: "«center»: {image: 'confluentinc/cp-enterprise-control-center:8.1.4'}"
      ),
      for: Self.one,
      gives: .warning("licensed-image"),
      .warning("licensed-feature"),
      .warning("licensed-service")
    )
  }

  // MARK: Options

  @Test func `log driver, limits and grace period are kept, and overridden settings get warnings`() throws {
    let options = "logging: {driver: awslogs}\n    ulimits: {nofile: 200000}\n    stop_grace_period: 9m"
    let file = try composed(Self.one, upstream: Self.upstream("", options))
    #expect(file["broker", "logging"]?.mapping?["driver"]?.scalar?.text == "awslogs")
    #expect(file["broker", "ulimits"]?.mapping?["nofile"]?.scalar?.text == "200000")
    #expect(file.text("broker", "stop_grace_period") == "9m")
    try expect(Self.upstream("«KAFKA_HEAP_OPTS»: -Xmx6g"), for: Self.one, gives: .warning("replaced-setting"))
    try expect(Self.upstream("", "«read_only»: true"), for: Self.one, gives: .warning("replaced-setting"))
  }

  @Test func `changed ports are reported`() throws {
    try expect(Self.upstream("", "ports: [«'19092:9092'»]"), for: Self.one, gives: .warning("other-port"))
    try expect(
      Self.upstream(services: "app: {image: 'a/b:1', ports: [«'9308:9308'»]}"),
      for: Self.one,
      gives: .note("replaced-setting")
    )
  }

  @Test func `removing ZooKeeper gets a warning`() throws {
    try expect(
      """
      services:
        «zookeeper»: {image: 'confluentinc/cp-zookeeper:7.9.0', environment: {ZOOKEEPER_CLIENT_PORT: 2181}}
        broker: {image: 'confluentinc/cp-kafka:7.9.0', environment: {KAFKA_ZOOKEEPER_CONNECT: 'zookeeper:2181'}}

      """,
      for: profile(nodes: 1, release: "7.9.0", "services: [broker]"),
      gives: .warning("service-left-out")
    )
  }

  // MARK: Identifying services

  @Test func `services with host networking belong to one cluster`() throws {
    func kafka(_ id: Int, _ roles: String, _ port: Int) -> String {
      let name = roles == "broker" ? "PLAINTEXT" : "CONTROLLER"
      let advertised = roles == "broker" ? ", KAFKA_ADVERTISED_LISTENERS: '\(name)://localhost:\(port)'" : ""
      return """
          k\(id):
            image: confluentinc/cp-kafka:8.1.4
            network_mode: host
            environment: {KAFKA_NODE_ID: \(id), KAFKA_PROCESS_ROLES: \(roles), KAFKA_LISTENERS: '\(name)://localhost:\(port)',
              KAFKA_CONTROLLER_QUORUM_VOTERS: '1@localhost:9093'\(advertised)}

        """
    }
    let text = "services:\n" + kafka(1, "controller", 9093) + kafka(2, "broker", 19092) + kafka(3, "broker", 29092)
    let diagnostics = edit(try cluster(Self.three()), node: 0, upstream: Source(name: "c.yml", text: text)).diagnostics
    #expect(diagnostics.filter { $0.severity == .error } == [])
  }

  @Test(arguments: ["/opt/start.sh", "[bash, -c, 'wait-for zoo:1 && exec /opt/run-kafka']"])
  func `a broker started by a custom script is still identified`(_ command: String) throws {
    let file = try composed(Self.one, upstream: Self.upstream("", "command: \(command)"))
    #expect(file.services == ["broker"] && file["broker", "command"] != nil)
  }

  @Test func `ksqlDB is identified by its image's start script`() throws {
    let ksql = """
      ksqldb:
          image: confluentinc/ksqldb-server:0.29.0
          environment: {KSQL_BOOTSTRAP_SERVERS: 'kafka:9092', KSQL_LISTENERS: 'http://0.0.0.0:8090'}
          command: [bash, -c, 'install-connectors && /usr/bin/docker/run']
      """
    let file = try composed(
      profile(nodes: 1, release: "7.9.0", "services: [broker, ksqldb-server]"),
      upstream: Self.upstream(image: "confluentinc/cp-kafka:7.9.0", services: ksql)
    )
    #expect(file.services == ["broker", "ksqldb-server"])
    #expect(file.text("ksqldb-server", "image") == "confluentinc/ksqldb-server:0.29.0")
  }

  @Test(arguments: ["quay.io/debezium/kafka:3.0.0.Final", "quay.io/strimzi/kafka:0.45.0-kafka-3.9.0"])
  func `another vendor's Kafka image is rejected, because it stores data elsewhere`(_ image: String) throws {
    try expect(Self.upstream(image: "«\(image)»"), for: Self.one, gives: .error("other-release"))
  }

  // MARK: Compose validation

  @Test(arguments: ["{«TOKEN»: }", "{«TOKEN»: null}", "[«TOKEN»]"])
  func `a variable that Compose would take from the calling shell is rejected`(_ environment: String) throws {
    try expect(
      Self.upstream(services: "app: {image: 'a/b:1', environment: \(environment)}"),
      for: Self.one,
      gives: .error("unset-variable")
    )
  }

  @Test(arguments: ["'80800:80'", "'a:80'", "'80:80/http'", "'1-3:1-2'"])
  func `invalid ports and service names are rejected`(_ port: String) throws {
    try expect(
      Self.upstream(services: "app: {image: 'a/b:1', ports: [«\(port)»]}\n  «my app»: {image: 'a/b:1'}"),
      for: Self.one,
      gives: .error("refused-by-compose"),
      .error("refused-by-compose")
    )
  }

  @Test func `unknown keys and undefined dependencies are rejected`() throws {
    try expect(
      """
      «volume»: {data: }
      services:
        broker: {image: 'confluentinc/cp-kafka:8.1.4', «enviroment»: {A: b}, depends_on: [«nobody»], x-note: 1}

      """,
      for: Self.one,
      gives: .error("refused-by-compose"),
      .error("refused-by-compose"),
      .error("refused-by-compose")
    )
  }

  @Test func `a policy class that the controllers lack gets a warning`() throws {
    try expect(
      Self.upstream("«KAFKA_CREATE_TOPIC_POLICY_CLASS_NAME»: com.acme.Policy"),
      for: Self.three(),
      gives: .warning("replaced-setting")
    )
  }
}
