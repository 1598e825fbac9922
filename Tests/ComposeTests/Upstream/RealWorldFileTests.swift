import Diagnostics
import TestSupport
import Testing
import YAML

/// Real-world compose files must behave on several nodes as they did on one host.
@Suite struct RealWorldFileTests {
  private static let three = profile(nodes: 3, release: "8.3.0", "services: [broker, schema-registry]")

  /// A compose file with a broker named `kafka`, extra settings for it, and text to append.
  private func file(_ broker: String = "", _ more: String = "") -> String {
    "services:\n  kafka: {image: 'confluentinc/cp-kafka:8.3.0'\(broker)}\n\(more)"
  }

  /// The first node's compose file, ignoring diagnostics.
  private func first(_ upstream: String, _ profile: String = three) throws -> ComposedFile {
    try #require(edit(cluster(profile), node: 0, upstream: Source(name: "c.yaml", text: upstream)).file)
  }

  // Compose interpolates variables, normalizes paths, and keeps the last of two mounts with the same target.
  @Test(arguments: [
    "${DATA:-./data}/kafka:/var/lib/kafka/data", "data:/var/lib/kafka/data/", "./x:/var/lib//kafka/./data",
  ])
  func `the broker's data stays on the data volume however the file spells the path`(_ volume: String) throws {
    #expect(
      try first(file(", volumes: ['\(volume)']")).list("broker", "volumes") == ["/data/kafka-data:/var/lib/kafka/data"]
    )
  }

  @Test func `hosts in variable defaults are rewritten`() throws {
    let app = "  app: {image: 'a/b:1', environment: {BOOTSTRAP: '${KAFKA:-kafka:9092}', COUNT: '${N:-3}'}}\n"
    let environment = try first(file("", app)).environment("app")
    #expect(environment["BOOTSTRAP"] == "broker:9092")
    // Compose casts a numeric default itself, after interpolation.
    #expect(environment["COUNT"] == "${N:-3}")
  }

  // Bound to a host name, the service would be unreachable for its health check.
  @Test(arguments: ["sr", "localhost", "0.0.0.0"])
  func `a service listens on all interfaces, whichever host the file binds it to`(_ host: String) throws {
    let registry = """
        sr: {image: 'confluentinc/cp-schema-registry:8.3.0', environment: {SCHEMA_REGISTRY_LISTENERS: 'http://\(host):8081'}}

      """
    let environment = try first(file("", registry)).environment("schema-registry")
    #expect(environment["SCHEMA_REGISTRY_LISTENERS"] == "http://0.0.0.0:8081")
  }

  @Test func `brokers of two clusters are not merged`() throws {
    func broker(_ name: String, _ metadataService: String) -> String {
      "  \(name): {image: 'confluentinc/cp-kafka:7.9.0', environment: {KAFKA_ZOOKEEPER_CONNECT: '\(metadataService):2181'}}\n"
    }
    func zoo(_ name: String) -> String { "  \(name): {image: 'confluentinc/cp-zookeeper:7.9.0'}\n" }
    let profile = profile(nodes: 2, release: "7.9.0", "services: [zookeeper, broker]")
    try expect(
      "services:\n" + broker("‹kafka-a›", "zoo-a") + broker("«kafka-b»", "zoo-b") + zoo("zoo-a") + zoo("zoo-b"),
      for: profile,
      gives: .error("several-clusters", notes: 1)
    )
    // The ZooKeeper servers are outside the file, or have other names in it.
    let elsewhere = "services:\n" + broker("kafka-a", "zk1.example") + broker("kafka-b", "zk2.example")
    #expect(try first(elsewhere, profile).services == ["broker", "zookeeper"])
  }

  @Test(arguments: [
    (#"{"a":{"b":1},"c":2}"#, #"{"a":{"b":1},"c":2}"#), ("${HOST:-kafka}:9092", "broker:9092"), ("x{", "x{"),
  ])
  func `a variable's default ends at the matching brace`(_ fallback: String, _ value: String) throws {
    let app = "  app: {image: 'a/b:1', environment: {X: '${X:-\(fallback)}'}}\n"
    #expect(try first(file("", app)).environment("app")["X"] == value)
  }

  @Test func `listeners that become identical are deduplicated`() throws {
    let listeners = "http://sr:8081,http://localhost:8081"
    let registry =
      "  sr: {image: 'confluentinc/cp-schema-registry:8.3.0', environment: {SCHEMA_REGISTRY_LISTENERS: '\(listeners)'}}\n"
    let environment = try first(file("", registry)).environment("schema-registry")
    #expect(environment["SCHEMA_REGISTRY_LISTENERS"] == "http://0.0.0.0:8081")
  }

  @Test func `a user's own Prometheus is kept, and Confluent's demo Prometheus is removed`() throws {
    let own = "  prometheus: {image: 'prom/prometheus:v3.0.0'}\n"
    #expect(try first(file("", own)).services.contains("prometheus"))
    let sample = "  prometheus: {image: 'confluentinc/cp-enterprise-prometheus:2.2.0'}\n"
    #expect(try !first(file("", sample)).services.contains("prometheus"))
  }

  @Test func `a multi-line variable that refers to a removed service is kept`() throws {
    let app = """
        connect: {image: 'confluentinc/cp-kafka-connect:8.3.0'}
        akhq:
          image: akhq:1
          environment:
            AKHQ: «|»
              url: http://connect:8083
              title: x

      """
    let text = MarkedText(file("", app))
    let (edited, diagnostics) = edit(try cluster(Self.three), node: 0, upstream: text.source)
    #expect(edited?.environment("akhq")["AKHQ"]?.contains("title: x") == true)
    #expect(diagnostics.contains { $0.id == "gone-host" && $0.message.hasPrefix("`AKHQ` of service `akhq` refers to") })
  }

  // Containers left from a project with another name would still hold the broker's name and the subnet.
  @Test func `a custom project name is removed`() throws {
    #expect(try first("name: shop\n" + file()).node.mapping?["name"] == nil)
  }

  @Test func `JMX advertises the broker's new name`() throws {
    let options = "-Djava.rmi.server.hostname=kafka -Dx=1"
    let environment = try first(file(", environment: {KAFKA_JMX_OPTS: '\(options)'}")).environment("broker")
    #expect(environment["KAFKA_JMX_OPTS"] == "-Djava.rmi.server.hostname=broker -Dx=1")
  }

  @Test func `a replication factor of 1 in the file is raised to 3`() throws {
    let share = "KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR"
    #expect(try first(file(", environment: {\(share): 1}")).environment("broker")[share] == "3")
    #expect(try first(file()).environment("broker")[share] == nil)
  }

  @Test func `a command that creates a topic with one replica gets a warning`() throws {
    let job =
      "  init: {image: 'confluentinc/cp-kafka:8.3.0', «command»: 'kafka-topics --create --topic a --replication-factor 1'}\n"
    try expect(file("", job), for: Self.three, gives: .warning("topic-of-one-copy"))
    try expect(
      file("", job.replacing("factor 1", with: "factor 12")),
      for: Self.three,
      gives: .note("replication-factor")
    )
  }

  @Test func `variables of other ZooKeeper images are translated to Confluent's names`() throws {
    let file = """
      services:
        zoo: {image: 'confluentinc/cp-zookeeper:7.9.0', environment: {ZOO_AUTOPURGE_PURGEINTERVAL: 6}}
        kafka: {image: 'confluentinc/cp-kafka:7.9.0'}

      """
    let environment = try first(file, profile(nodes: 1, release: "7.9.0", "services: [zookeeper, broker]"))
      .environment("zookeeper")
    #expect(environment["ZOOKEEPER_AUTOPURGE_PURGE_INTERVAL"] == "6")
  }

  @Test func `an Apache Kafka start script is removed, because Confluent's images lack it`() throws {
    let command = ", command: [sh, -c, 'bin/kafka-server-start.sh config/server.properties']"
    let edited = try first(file(command))
    #expect(edited["broker", "command"] == nil)
  }
}
