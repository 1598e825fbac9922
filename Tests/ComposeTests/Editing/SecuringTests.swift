import Catalog
import TestSupport
import Testing

/// Container settings during the stages of securing a running cluster.
@Suite struct SecuringTests {
  private func environment(_ service: String, _ plaintext: String, _ release: String, _ services: String) throws
    -> [String: String]
  {
    try composed(
      ComposeTests.profile(
        nodes: 3,
        release: release,
        "services: [\(services), broker, schema-registry]\nsecurity: {plaintext: \(plaintext)}"
      )
    ).environment(service)
  }

  @Test(arguments: [("everybody", "PLAINTEXT"), ("clients", "INTERNAL")])
  func `the secured listeners are added before the brokers switch to them`(_ plaintext: String, _ own: String)
    throws
  {
    let broker = try environment("broker", plaintext, "7.9.0", "zookeeper")
    #expect(
      broker["KAFKA_LISTENER_SECURITY_PROTOCOL_MAP"]
        == "INTERNAL:SSL,CLIENT:SASL_SSL,PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT"
    )
    #expect(broker["KAFKA_INTER_BROKER_LISTENER_NAME", default: "PLAINTEXT"] == own)
    #expect(broker["KAFKA_SUPER_USERS"] == "User:CN=kafka;User:ANONYMOUS")
  }

  @Test(arguments: [("everybody", "CONTROLLER", 9093), ("clients", "QUORUM", 9095)])
  func `controllers listen on both listeners, and clients use the one that all of them have`(
    _ plaintext: String,
    _ first: String,
    _ port: Int
  ) throws {
    let controller = try environment("controller", plaintext, "8.3.0", "controller")
    let broker = try environment("broker", plaintext, "8.3.0", "controller")
    let listeners = "CONTROLLER://:9093,QUORUM://:9095".split(separator: ",")
    #expect(controller["KAFKA_LISTENERS"]?.split(separator: ",").sorted() == listeners)
    #expect(controller["KAFKA_CONTROLLER_LISTENER_NAMES"]?.hasPrefix("\(first),") == true)
    // Kafka warns if a broker-only node lists more than one.
    #expect(broker["KAFKA_CONTROLLER_LISTENER_NAMES"] == first)
    for environment in [controller, broker] {
      #expect(environment["KAFKA_CONTROLLER_QUORUM_VOTERS"]?.contains("kafka-2.example.internal:\(port),") == true)
    }
  }

  @Test func `brokers authenticate to ZooKeeper from the second stage, and don't set ACLs yet`()
    throws
  {
    let noLogin = "-Dzookeeper.sasl.client=false -Dzookeeper.sasl.clientconfig=None"
    for (plaintext, logsIn) in [("everybody", false), ("clients", true)] {
      let broker = try environment("broker", plaintext, "5.3.1", "zookeeper")
      #expect(broker["KAFKA_OPTS"]?.contains(noLogin) == !logsIn)
      #expect(broker["ZOOKEEPER_SASL_ENABLED"] == (logsIn ? nil : "false"), "for the image's ZooKeeper readiness check")
      #expect(broker["KAFKA_ZOOKEEPER_SET_ACL"] == nil)
    }
  }

  @Test(arguments: ["everybody", "clients"]) func `companion services switch to TLS last`(_ plaintext: String) throws {
    let registry = try environment("schema-registry", plaintext, "8.3.0", "controller")
    #expect(registry["SCHEMA_REGISTRY_KAFKASTORE_BOOTSTRAP_SERVERS"] == "PLAINTEXT://broker:29092")
    #expect(registry["SCHEMA_REGISTRY_KAFKASTORE_SECURITY_PROTOCOL"] == nil)
  }
}
