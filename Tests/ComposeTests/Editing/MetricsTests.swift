import Diagnostics
import Compose
import TestSupport
import Testing

/// Kafka and ZooKeeper metrics in the nodes' compose files.
@Suite struct MetricsTests {
  private static let agent = """
    # Load the Prometheus JMX exporter if it is installed.
    for agent in /usr/share/java/cp-base-new/jmx_prometheus_javaagent-*.jar; do
      if [ -f "$$agent" ] && [ -f /etc/kafka-metrics/agent.yml ]; then metrics="-javaagent:$$agent=9404:/etc/kafka-metrics/agent.yml"; fi
    done
    export EXTRA_ARGS="$${EXTRA_ARGS--name kafkaServer -loggc} $${metrics-}"

    """

  @Test func `the broker and controller serve metrics on separate ports with the image's agent`() throws {
    let file = try composed(
      profile(nodes: 3, release: "8.3.0", "services: [controller, broker, rest-proxy]\nmetrics: {services: []}")
    )
    let start = "/etc/confluent/docker/run"
    let own = ["exec \"$$@\"\n", "bash", "env", "-u", "KAFKA_ADVERTISED_LISTENERS", start]
    for (service, ports, command) in [
      ("broker", ["9404:9404"], ["exec \(start)\n"]), ("controller", ["9093:9093", "9405:9404"], own),
    ] {
      #expect(file.list(service, "command") == ["bash", "-c", Self.agent + command[0]] + command.dropFirst())
      #expect(file.list(service, "ports")?.suffix(ports.count) == ports[...])
      #expect(file.list(service, "volumes")?.last == "/etc/kafka-node/metrics:/etc/kafka-metrics:ro")
    }
    #expect(file["rest-proxy", "command"] == nil)
  }

  @Test func `images before 6 point 2 use the agent that the node downloads`() throws {
    let file = try composed(profile(nodes: 1, release: "6.1.0", "services: [zookeeper, broker]\nmetrics: {}"))
    let script = try #require(file.list("zookeeper", "command")?.last)
    #expect(script.contains("for agent in /etc/kafka-metrics/jmx_prometheus_javaagent-*.jar;"))
    #expect(script.contains("--name zookeeper -loggc}"))
    #expect(file.list("zookeeper", "ports") == ["127.0.0.1:2181:2181", "9405:9404"])
  }

  @Test(
    arguments: [
      ("[/run.sh, a b]", ["\(agent)exec \"$$@\"\n", "bash", "/run.sh", "a b"]),
      (
        "bash -c '/update.sh && /etc/confluent/docker/run'",
        ["\(agent)exec bash -c '/update.sh && /etc/confluent/docker/run'\n"]
      ),
    ]
  )
  func `an upstream file's command runs after the agent setup`(_ command: String, _ expected: [String]) throws {
    let upstream = """
      services:
        broker:
          image: confluentinc/cp-kafka:7.9.0
          command: \(command)
          environment: {KAFKA_PROCESS_ROLES: 'broker,controller', KAFKA_ADVERTISED_LISTENERS: 'PLAINTEXT://broker:29092'}
      """
    let found = edit(
      try cluster(profile(nodes: 1, release: "7.9.0", "services: [broker]\nmetrics: {}")),
      node: 0,
      upstream: Source(name: "docker-compose.yml", text: upstream)
    )
    let file = try #require(found.file, "\(found.diagnostics)")
    #expect(file.list("broker", "command") == ["bash", "-c"] + expected)
  }

  @Test func `an upstream service can't have the name of a monitoring service`() throws {
    let upstream =
      "services:\n  broker: {image: 'confluentinc/cp-kafka:8.3.0'}\n  «grafana»: {image: 'grafana/grafana:12.0.0'}\n"
    try expect(
      upstream,
      for: profile(nodes: 1, release: "8.3.0", "services: [broker]\nmetrics: {}"),
      gives: .error("service-given-twice")
    )
    let other = try composed(
      profile(nodes: 1, release: "8.3.0", "services: [broker]"),
      upstream: upstream.replacing(/[«»]/, with: "")
    )
    #expect(other.text("grafana", "image") == "grafana/grafana:12.0.0")
  }
}
