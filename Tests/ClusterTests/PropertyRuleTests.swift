import TestSupport
import Testing

/// Values that Kafka or an image would reject only at startup.
@Suite struct PropertyRuleTests {
  private func refused(_ release: String, _ name: String, _ value: String) {
    let quorum = release < "7.4" ? "zookeeper" : "controller"
    let mode = release < "8" ? "services: [\(quorum), broker]\n" : ""
    expect(
      profile(nodes: 3, release: release, "\(mode)broker: {\(name): «'\(value)'»}"),
      gives: .error("property-value")
    )
  }

  @Test func `Kafka's startup validation rules are applied`() {
    refused("7.2.0", "compression.type", "none")
    refused("8.3.0", "group.consumer.session.timeout.ms", "30000")
    refused("8.3.0", "group.consumer.heartbeat.interval.ms", "60000")
    refused("7.9.8", "inter.broker.protocol.version", "2.8")
    refused("7.9.8", "offsets.commit.required.acks", "5")
    refused("7.6.0", "control.plane.listener.name", "PLAINTEXT")
    refused("7.9.8", "log.roll.ms", "0")
    refused("7.9.8", "max.connections.per.ip.overrides", "foo")
  }

  @Test func `a protocol version that never existed is rejected`() {
    expect(
      profile(
        nodes: 3,
        release: "7.3.1",
        "services: [zookeeper, broker]\nbroker: {inter.broker.protocol.version: «'2.9'»}"
      ),
      gives: .error("property-value")
    )
  }

  @Test func `RSA-only cipher suites are rejected in a secured cluster`() throws {
    let security = "security: {}\nbroker: {ssl.cipher.suites: "
    expect(
      profile(nodes: 1, release: "8.3.0", security + "«TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384»}"),
      gives: .error("property-value")
    )
    _ = try cluster(profile(nodes: 1, release: "8.3.0", security + "TLS_AES_256_GCM_SHA384}"))
  }

  @Test func `an image that is known not to start is rejected`() {
    expect(profile(nodes: 1, release: "8.1.0", "services: [broker, «connect»]"), gives: .error("broken-image"))
  }

  @Test func `a variable that makes the image exit is rejected`() {
    let services = "services: {broker: , schema-registry: {environment: {«SCHEMA_REGISTRY_PORT»: '8081'}}}"
    expect(profile(nodes: 1, release: "8.3.0", services), gives: .error("unread-variable"))
  }

  @Test func `an inter-broker listener on a public address gets a warning`() {
    let listeners = "listeners: [{name: PUB, port: 9092, advertise: «public-ipv4»}]\n"
    expect(profile(nodes: 1, release: "8.3.0", listeners), gives: .warning("public-between-brokers"))
  }
}
