import Diagnostics
import TestSupport
import Testing

/// Settings that would bypass access control or block access that the cluster needs.
@Suite struct AccessTests {
  private func secured(_ more: String, services: String = "[controller, broker, kafka-ui, schema-registry]") -> String {
    profile(nodes: 3, "services: \(services)\n\(more)").replacing("5.3.1", with: "8.3.0")
  }

  @Test(arguments: ["ssl.principal.mapping.rules: DEFAULT", "ssl.client.auth: none", "ssl.keystore.location: /x"])
  func `a secured client listener's authentication cannot be overridden`(property: String) {
    let (name, value) = (property.prefix { $0 != ":" }, property.drop { $0 != ":" })
    expect(secured("security: {}\nbroker: {«listener.name.client.\(name)»\(value)}"), gives: .error("owned-property"))
    expect(secured("security: {}\nbroker: {listener.name.client.ssl.client.auth: required}"))
  }

  @Test func `the controllers' authentication cannot be overridden`() {
    expect(
      secured(
        "security: {}",
        services: "{broker: , controller: {environment: {«KAFKA_SSL_CLIENT_AUTH»: none}}}"
      ),
      gives: .error("owned-variable")
    )
  }

  @Test(arguments: [
    ("kafka-ui", "AUTH_TYPE", "DISABLED"), ("schema-registry", "SCHEMA_REGISTRY_SSL_CLIENT_AUTHENTICATION", "NONE"),
  ])
  func `turning off a service's authentication gets a warning`(
    _ service: String,
    _ variable: String,
    _ value: String
  ) {
    expect(
      secured("", services: "{controller: , broker: , \(service): {environment: {\(variable): «\(value)»}}}"),
      gives: .warning("service-opened")
    )
  }

  @Test func `a service must keep listening on its standard port`() {
    func registry(_ listeners: String) -> String {
      secured(
        "",
        services: "{controller: , broker: , schema-registry: {environment: {SCHEMA_REGISTRY_LISTENERS: \(listeners)}}}"
      )
    }
    expect(
      registry("«'http://0.0.0.0:9999'»"),
      gives: .error("service-port-moved")
    )
    expect(registry("'http://0.0.0.0:8081/,http://0.0.0.0:9999'"))
  }

  @Test func `a custom service on the host network gets a warning about the CA`() {
    expect(
      secured("security: {}", services: "{controller: , broker: , agent: {image: 'a:1', «network_mode»: host}}"),
      gives: .warning("authority-in-reach")
    )
  }

  @Test func `the last of two conflicting mount options applies`() {
    expect(
      secured("", services: "{controller: , broker: , agent: {image: 'a:1', volumes: [«'/data:/d:ro,rw'»]}}"),
      gives: .error("data-mounted-for-writing")
    )
  }

  @Test func `an address without a prefix length and a topic wildcard are rejected`() {
    expect(secured("network: {administrators: [«203.0.113.7»]}"), gives: .error("bad-address-range"))
    expect(secured("security: {users: {a: [{topic: «orders*»}]}}"), gives: .error("bad-topic"))
  }

  @Test func `a private key in user-data gets a warning`() {
    let key = "{path: /etc/a.pem, content: «'-----BEGIN PRIVATE KEY-----'»}"
    expect(secured("cloud_config: {write_files: [\(key)]}"), gives: .warning("secrets-in-user-data"))
  }
}
