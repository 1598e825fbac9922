import Diagnostics
import Catalog
import Cluster
import Compose
import TestSupport
import Testing
import YAML

/// Editing an upstream file removes what can't be kept and leaves the rest unchanged.
@Suite struct UpstreamTests {
  /// A compose file with ZooKeeper and a broker, plus extra broker lines, services and top-level keys.
  private static func upstream(broker: String = "", services: String = "", top: String = "") -> String {
    """
    services:
      zookeeper: {image: 'confluentinc/cp-zookeeper:5.3.1'}
      broker:
        image: confluentinc/cp-kafka:5.3.1
    \(broker.split(separator: "\n").map { "    \($0)" }.joined(separator: "\n"))
    \(services.split(separator: "\n").map { "  \($0)" }.joined(separator: "\n"))
    \(top)
    """
  }

  private static let small = profile(nodes: 1, "services: [zookeeper, broker]")

  // MARK: Licences

  @Test(arguments: [("cp-enterprise-kafka", "5.3.1"), ("cp-server", "8.3.0")])
  func `a licensed broker gets the community image, and loses its licensed settings`(image: String, release: String)
    throws
  {
    let variables: [String] = [
      "KAFKA_METRIC_REPORTERS: io.confluent.X", "CONFLUENT_METRICS_ENABLE: 'true'", "CONFLUENT_SUPPORT_CUSTOMER_ID: a",
      "KAFKA_CONFLUENT_LICENSE_TOPIC_REPLICATION_FACTOR: 1", "KAFKA_CONFLUENT_BALANCER_TOPIC_REPLICATION_FACTOR: 1",
      "KAFKA_CONFLUENT_TELEMETRY_EXPORTER_A_TYPE: http",
    ]
    let text: String = profile(nodes: 1, release: release)
    let broker: String =
      "{image: 'confluentinc/\(image):\(release)', environment: {\(variables.joined(separator: ", "))}}"
    let file: ComposedFile = try composed(text, upstream: "services: {broker: \(broker)}")
    #expect(file.text("broker", "image") == "confluentinc/cp-kafka:\(release)")
    #expect(try file.environment("broker") == composed(text).environment("broker"))
  }

  @Test func `a service with a licensed image is removed, whatever its name`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(services: "replicator: {image: 'mirror.example/x/cp-enterprise-replicator:5.3.1'}")
    )
    #expect(file.services == ["zookeeper", "broker"])
  }

  // MARK: References

  @Test(
    arguments: [
      ("depends_on: [zookeeper, connect]", "[zookeeper]"),
      ("depends_on: [connect]", nil),
      ("depends_on: {connect: {condition: service_healthy}, zookeeper: {condition: service_started}}", "{zookeeper}"),
      ("depends_on: {connect: {condition: service_healthy}}", nil),
      ("links: [zookeeper, 'connect:c']", "[zookeeper]"),
      ("volumes_from: ['connect:ro', zookeeper]", "[zookeeper]"),
      ("network_mode: service:connect", nil),
      ("network_mode: service:zookeeper", "service:zookeeper"),
      ("ipc: service:connect", nil),
      ("pid: host", "host"),
    ] as [(String, String?)]
  )
  func `no key refers to a removed service`(_ line: String, _ left: String?) throws {
    let services = "connect: {image: 'confluentinc/cp-kafka-connect:5.3.1'}\nmonitor:\n  image: a/c:1\n  \(line)"
    let file = try composed(Self.small, upstream: Self.upstream(services: services))
    let key = String(line.prefix { $0 != ":" })
    let node = file["monitor", key]
    let text =
      node?.sequence.map { "[\($0.compactMap { $0.scalar?.text }.joined(separator: ", "))]" }
      ?? node?.mapping.map { "{\($0.entries.map(\.key).joined(separator: ", "))}" } ?? node?.scalar?.text
    #expect(text == left)
  }

  @Test(arguments: [
    ("http://connect:8083", true), ("connect:8083", true), ("http://connect", true), ("https://connect/path", true),
    ("http://user:secret@connect:8083/", true), ("a:1,connect:8083", true), ("http://a:1;http://connect:2", true),
    ("connect", false), ("connect: me", false), ("http://connect.example.com:8083", false), ("my-connect:8083", false),
    ("http://broker:8083/connect:1", false), ("jdbc:connect", false), ("", false), ("broker:29092", false),
  ])
  func `a variable that uses a removed service as a host is removed`(_ value: String, _ goes: Bool) throws {
    let services =
      "connect: {image: 'confluentinc/cp-kafka-connect:5.3.1'}\nmonitor: {image: 'a/c:1', environment: {A: '\(value)', B: kept}}"
    let upstream = Source(name: "c.yaml", text: Self.upstream(services: services))
    let (file, diagnostics) = edit(try cluster(Self.small), node: 0, upstream: upstream)
    #expect(file?.environment("monitor") == (goes ? ["B": "kept"] : ["A": value, "B": "kept"]))
    #expect(diagnostics.withoutRoutineNotes.map(\.id) == ["service-left-out"] + (goes ? ["dropped-variable"] : []))
  }

  @Test func `a variable that is removed with a service gets a warning`() throws {
    try expect(
      Self.upstream(
        services: "sr: {image: 'cp-schema-registry:5.3.1'}\napp: {image: 'a/c:1', environment: {«A»: 'sr:8081'}}"
      ),
      for: Self.small,
      gives: .warning("dropped-variable")
    )
  }

  @Test(arguments: ["secrets", "configs"])
  func `a relative file of a secret or config gets a warning`(_ key: String) throws {
    try expect(
      Self.upstream(services: "web: {image: 'a/b:1', \(key): [a]}", top: "\(key): {a: {file: «./a»}, b: {file: ./b}}"),
      gives: .warning("relative-path")
    )
  }

  @Test func `unused named volumes are removed`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(
        broker: "volumes: ['old:/var/lib/kafka/data', 'kept:/extra', {type: volume, source: long, target: /long}]",
        services: "connect: {image: 'confluentinc/cp-kafka-connect:5.3.1', volumes: ['gone:/x']}",
        top: "volumes: {old: , kept: {driver: local}, long: , gone: }"
      )
    )
    #expect(file.node.mapping?["volumes"]?.mapping?.entries.map(\.key) == ["kept", "long"])
  }

  @Test func `an empty volumes section is removed`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(broker: "volumes: ['old:/var/lib/kafka/data']", top: "volumes: {old: }")
    )
    #expect(file.node.mapping?["volumes"] == nil)
  }

  // MARK: Images

  @Test func `image names that use externally defined variables are expanded`() throws {
    let upstream =
      "services: {broker: {image: '${REPOSITORY}/cp-kafka:${TAG}'}, rest-proxy: {image: '${REPOSITORY}/cp-kafka-rest:${TAG}'}}"
    let file = try composed(profile(nodes: 1, release: "5.4.11"), upstream: upstream)
    #expect(file.text("broker", "image") == "confluentinc/cp-kafka:5.4.11")
    #expect(file.text("rest-proxy", "image") == "confluentinc/cp-kafka-rest:5.4.11")
  }

  @Test func `wrong image tags in some branches are corrected, but rejected for a mirror`() throws {
    let upstream = Self.upstream().replacing("5.3.1", with: "5.5.10")
    let profile = profile(nodes: 1, release: "5.5.2", "services: [zookeeper, broker]")
    #expect(try composed(profile, upstream: upstream).text("broker", "image") == "confluentinc/cp-kafka:5.5.2")
    try expect(
      upstream.replacing("confluentinc/cp-kafka:5.5.10", with: "«mirror.example/cp-kafka:5.5.10»"),
      for: profile,
      gives: .error("other-release")
    )
  }

  // MARK: Added settings

  @Test func `the broker depends on a ZooKeeper service that is added`() throws {
    let file = try composed(Self.small, upstream: "services: {broker: {image: 'confluentinc/cp-kafka:5.3.1'}}")
    #expect(file.list("broker", "depends_on") == ["zookeeper"])
    #expect(try composed(Self.small, upstream: Self.upstream())["broker", "depends_on"] == nil)
  }

  @Test(arguments: ["zookeeper", "controller"])
  func `the file's identity, quorum, listener and directory settings are replaced`(_ metadataService: String) throws {
    let text = profile(nodes: 3, release: "7.9.8", "services: [\(metadataService), broker]")
    let variables = [
      "KAFKA_BROKER_ID", "KAFKA_NODE_ID", "KAFKA_PROCESS_ROLES", "KAFKA_ZOOKEEPER_CONNECT",
      "KAFKA_ADVERTISED_HOST_NAME",
      "KAFKA_ADVERTISED_PORT", "KAFKA_PORT", "KAFKA_LOG_DIR", "KAFKA_LOG_DIRS", "KAFKA_METADATA_LOG_DIR", "CLUSTER_ID",
      "KAFKA_CONTROLLER_QUORUM_VOTERS", "KAFKA_CONTROLLER_QUORUM_BOOTSTRAP_SERVERS", "KAFKA_CONTROLLER_LISTENER_NAMES",
      "KAFKA_ADVERTISED_LISTENERS", "KAFKA_INTER_BROKER_LISTENER_NAME",
    ]
    let environment = "environment: {\(variables.map { "\($0): other" }.joined(separator: ", ")), TZ: Asia/Seoul}"
    let file = try composed(
      text,
      upstream: Self.upstream(
        broker: environment,
        services: "controller: {image: 'confluentinc/cp-server:5.3.1', \(environment)}"
      ).replacing("5.3.1", with: "7.9.8")
    )
    let own = try composed(text)
    for service in own.services where service != "zookeeper" {
      var expected = own.environment(service)
      expected["TZ"] = "Asia/Seoul"
      #expect(file.environment(service) == expected)
    }
  }

  @Test(arguments: [(1, "1"), (3, "3")])
  func `the ksqlDB processing log is replicated like other topics`(_ nodes: Int, _ expected: String) throws {
    let name = "KSQL_KSQL_LOGGING_PROCESSING_TOPIC_REPLICATION_FACTOR"
    let upstream = Self.upstream(
      services: "ksqldb-server: {image: 'confluentinc/cp-ksqldb-server:5.3.1', environment: {\(name): 1}}"
    ).replacing("5.3.1", with: "7.6.12")
    func copies(_ environment: String = "", upstream: String?) throws -> String? {
      let text = profile(nodes: nodes, "services: {zookeeper: , broker: , ksqldb-server: {\(environment)}}")
      let warnings: Set<String> = environment.isEmpty ? [] : ["replication-factor", "single-copies"]
      return try composed(text.replacing("5.3.1", with: "7.6.12"), upstream: upstream, allowing: warnings)
        .environment("ksqldb-server")[name]
    }
    #expect(try copies(upstream: upstream) == expected)
    #expect(try copies(upstream: nil) == nil)
    #expect(try copies("environment: {\(name): 2}", upstream: upstream) == "2")
  }

  // MARK: Kept settings

  @Test func `keys and variables that the program doesn't manage are kept in order`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(
        broker: """
          environment: {TZ: Asia/Seoul, KAFKA_LOG4J_LOGGERS: 'a=WARN'}
          cap_add: [SYS_NICE]
          labels: {a: '$$b'}
          mem_limit: 4g
          healthcheck: {test: nc -z localhost 9999}
          """,
        top: "x-note: {a: 1}\nnetworks: {default: {driver: bridge}}"
      )
    )
    #expect(
      file.keys(of: "broker") == [
        "image", "environment", "cap_add", "labels", "mem_limit", "healthcheck", "container_name", "networks", "ports",
        "volumes", "restart", "stop_grace_period", "ulimits",
      ]
    )
    #expect(
      file["broker", "healthcheck"]?.mapping?["test"]?.scalar?.text == "bash -c '</dev/tcp/localhost/29092'",
      "the file's health check would use a port that nothing listens on"
    )
    #expect(file["broker", "environment"]?.mapping?.entries.prefix(2).map(\.key) == ["TZ", "KAFKA_LOG4J_LOGGERS"])
    #expect(file["broker", "labels"]?.mapping?["a"]?.scalar?.text == "$$b")
    #expect(file.node.mapping?.entries.map(\.key) == ["services", "x-note", "networks"])
  }

  @Test func `an unknown service keeps its settings and position`() throws {
    let file = try composed(
      Self.small,
      upstream: "services:\n  first: {image: 'a/b:1', command: [x, '$$y'], environment: {A: a, B: 1}}\n"
        + "  broker: {image: 'confluentinc/cp-kafka:5.3.1'}\n  last: {build: /app}\n"
    )
    #expect(file.services == ["first", "broker", "last", "zookeeper"])
    #expect(
      file.yaml.hasPrefix("services:\n  first: {image: 'a/b:1', command: [x, '$$y'], environment: {A: a, B: 1}}\n")
    )
    #expect(file.keys(of: "last") == ["build"])
  }

  @Test func `the version key is removed, because newer Compose releases warn about it`() throws {
    let file = try composed(profile(nodes: 1), upstream: Self.upstream(top: "version: '2'"))
    #expect(file.node.mapping?.entries.map(\.key) == ["services"])
  }

  @Test func `an environment list is read like a mapping`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(
        broker:
          "environment: [KAFKA_BROKER_ID=9, TZ=Asia/Seoul, 'A=b=c', EMPTY=, KAFKA_METRIC_REPORTERS=io.confluent.X]"
      )
    )
    let environment = file.environment("broker")
    #expect(environment["KAFKA_BROKER_ID"] == "1" && environment["TZ"] == "Asia/Seoul" && environment["A"] == "b=c")
    #expect(environment["EMPTY"] == "" && environment["KAFKA_METRIC_REPORTERS"] == nil)
  }

  @Test func `an empty environment is accepted`() throws {
    let file = try composed(Self.small, upstream: Self.upstream(broker: "environment:"))
    #expect(file.environment("broker")["KAFKA_BROKER_ID"] == "1")
  }

  @Test func `a container port is published once, as the profile specifies`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(
        broker: "ports: ['9092:9092', '0.0.0.0:29092:29092/tcp', {target: 9092, published: 19092}]"
      )
    )
    #expect(file.list("broker", "ports") == ["29092:29092", "127.0.0.1:9092:9092"])
  }

  @Test func `the data path is mounted once, from the data volume, and other mounts are kept`() throws {
    let file = try composed(
      Self.small,
      upstream: Self.upstream(
        broker: "volumes: ['./data:/var/lib/kafka/data:rw', '/a:/etc/kafka/secrets:ro', "
          + "{type: bind, source: /x, target: /var/lib/kafka/data}]"
      )
    )
    #expect(
      file.list("broker", "volumes") == ["/data/kafka-data:/var/lib/kafka/data", "/a:/etc/kafka/secrets:ro"]
    )
  }

  @Test(arguments: [
    "extra_hosts: ['db:10.9.9.9', 'kafka-1:10.9.9.8']", "extra_hosts: {db: 10.9.9.9, kafka-1: 10.9.9.8}",
  ])
  func `the file's extra hosts are kept alongside the cluster's`(_ line: String) throws {
    let file = try composed(addressed, node: 1, upstream: Self.upstream(broker: line))
    #expect(file.list("broker", "extra_hosts") == ["kafka-1:10.0.1.11", "kafka-3:10.0.3.11", "db:10.9.9.9"])
  }

  @Test(arguments: [
    (
      "networks: [front, back]",
      "{front: {aliases: [kafka.example.com]}, back: {aliases: [kafka.example.com]}, default: {aliases: [kafka.example.com]}}"
    ),
    (
      "networks: {front: {aliases: [kafka.example.com, k]}}",
      "{front: {aliases: [kafka.example.com, k]}, default: {aliases: [kafka.example.com]}}"
    ),
    (
      "networks: {front: {ipv4_address: 172.16.0.2}}",
      "{front: {ipv4_address: 172.16.0.2, aliases: [kafka.example.com]}, default: {aliases: [kafka.example.com]}}"
    ),
  ])
  func `the broker keeps its networks, with the node's name as an alias in each`(
    _ line: String,
    _ networks: String
  ) throws {
    let top = "networks: {front: {ipam: {config: [{subnet: 172.16.0.0/24}]}}, back: }"
    let file = try composed(Self.small, upstream: Self.upstream(broker: line, top: top))
    #expect(file.yaml.contains("    networks: \(networks)\n"))
  }

  @Test func `a mirrored image is kept unless the profile sets one`() throws {
    let upstream = Self.upstream().replacing("confluentinc/cp-kafka", with: "mirror.example/cp-kafka")
    #expect(try composed(Self.small, upstream: upstream).text("broker", "image") == "mirror.example/cp-kafka:5.3.1")
    let profile = profile(nodes: 1, "services: {zookeeper: , broker: {image: 'b.example/k:1'}}")
    #expect(try composed(profile, upstream: upstream).text("broker", "image") == "b.example/k:1")
  }

  // MARK: Rejected files

  @Test(arguments: ["«a»: 1\n", "«-» a\n", "«text»\n", "«s»ervices: [a]\n", "«s»ervices: ~\n"])
  func `a document without a services mapping is rejected`(_ text: String) throws {
    try expect(text, gives: .error("compose-without-services"))
  }

  @Test func `a compose file without a broker is rejected`() throws {
    try expect("services:\n  «web»: {image: 'a/b:1'}\n  db: {image: 'a/c:1'}\n", gives: .error("no-broker"))
  }

  @Test func `a service that is not a mapping is rejected`() throws {
    try expect(Self.upstream(services: "web: «text»"), gives: .error("bad-service"))
  }

  @Test func `an environment that is neither a list nor a mapping is rejected`() throws {
    try expect(Self.upstream(broker: "environment: «text»"), gives: .error("bad-environment"))
  }

  @Test(arguments: ["«=b»", "«''»", "«[»a]"])
  func `an environment item without a name is rejected`(_ item: String) throws {
    try expect(Self.upstream(broker: "environment: [A=b, \(item)]"), gives: .error("bad-environment"))
  }

  @Test(arguments: [
    "volumes: [«'./conf:/etc/conf:ro'»]", "volumes: [{type: bind, target: /x, source: «./conf»}]",
    "build: «./conf»", "build: {context: «./conf»}",
  ])
  func `a relative path gets a warning unless the profile sets its own checkout`(_ line: String) throws {
    let upstream = Self.upstream(services: "web: {image: 'a/b:1', \(line)}")
    let warning = ExpectedDiagnostic.warning("relative-path")
    try expect(upstream, gives: warning)
    let own = profile(nodes: 1, "checkout: {repository: 'https://git.example.com/a'}")
    #expect(
      edit(try cluster(own), node: 0, upstream: MarkedText(upstream).source).diagnostics.withoutRoutineNotes == []
    )
  }

  @Test(arguments: [
    "$NAME", "${NAME}", "a${NAME}b", "$$${NAME}", "${OTHER:-x}${NAME}", "${NAME?needed}", "${NAME:?}",
    "\u{600}$NAME", "\u{200D}${NAME\u{301}}", "$NAME\u{301}", "$$\u{301}$NAME",
  ])
  func `a variable that is not set on the node is rejected`(_ value: String) throws {
    try expect(
      Self.upstream(services: "web: {image: 'a/b:1', labels: {a: «'\(value)'»}, command: [«'\(value)'»]}"),
      gives: Self.unset,
      Self.unset
    )
  }

  private static let unset = ExpectedDiagnostic.error("unset-variable")

  @Test(arguments: ["$$NAME", "$${NAME}", "${NAME:-x}", "${NAME-}", "$", "$1", "100$", "a$-b", "$\u{301}NAME"])
  func `a literal dollar sign or a variable with a default is accepted`(_ value: String) throws {
    try expect(Self.upstream(services: "web: {image: 'a/b:1', labels: {a: '\(value)'}}"))
  }

  @Test func `the node's own variables, and variables in removed settings, are accepted`() throws {
    try expect(
      Self.upstream(
        broker: "environment: {KAFKA_LISTENERS: '$A', B: '${LOCAL_IPV4}'}",
        services: "connect: {image: '$A/b:$C'}",
        top: "x-note: $A"
      ),
      for: profile(
        nodes: 1,
        "services: [zookeeper, broker]\nlisteners: [{name: A, port: 29092, advertise: local-ipv4}]"
      )
    )
  }

  @Test func `an error in the file is reported once, not once per node`() throws {
    let text = Self.upstream(broker: "environment: text")
    let profile = Source(name: "profile.yaml", text: profile(nodes: 3))
    let diagnostics = render(profile, upstream: Source(name: "docker-compose.yml", text: text)).diagnostics
    #expect(diagnostics.all.filter { $0.location?.source.name != "profile.yaml" }.map(\.id) == [.badEnvironment])
  }
}
