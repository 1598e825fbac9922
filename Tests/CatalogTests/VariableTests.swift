import Catalog
import Testing

/// How the images convert environment variables to properties.
@Suite struct VariableTests {
  @Test(arguments: [
    ("log.retention.hours", "KAFKA_LOG_RETENTION_HOURS"),
    ("listener.name.client_tls.ssl.client.auth", "KAFKA_LISTENER_NAME_CLIENT__TLS_SSL_CLIENT_AUTH"),
    (
      "listener.name.client.scram-sha-512.sasl.jaas.config",
      "KAFKA_LISTENER_NAME_CLIENT_SCRAM___SHA___512_SASL_JAAS_CONFIG"
    ),
    ("zookeeper.clientCnxnSocket", "KAFKA_ZOOKEEPER_CLIENT_CNXN_SOCKET"),
  ])
  func `an underscore in a property becomes two in the variable, and a hyphen three`(
    _ property: String,
    _ variable: String
  ) {
    for version in ["5.3.4", "5.4.3", "5.5.2", "6.0.0", "7.9.0", "8.0.0", "8.1.0", "8.3.0"] {
      #expect(Release.named(version)?.variable(ofBrokerProperty: property) == variable, "\(version)")
    }
  }

  @Test(arguments: ["5.3.1", "5.3.3", "5.4.0", "5.4.2", "5.5.0", "5.5.1"])
  func `older images can't express underscores or hyphens in a property`(_ version: String) throws {
    let release = try #require(Release.named(version))
    #expect(release.variable(ofBrokerProperty: "log.dirs") == "KAFKA_LOG_DIRS")
    for name in ["listener.name.client_tls.ssl.client.auth", "a-b", "a_b"] {
      #expect(release.variable(ofBrokerProperty: name) == nil)
    }
  }

  @Test(arguments: ["a._b", "a_.b", "a.-b", "a-.b", "a__b", "a.B", "listener.name.A.x"])
  func `a property that wouldn't survive a round trip has no variable`(_ name: String) {
    for version in ["5.3.1", "7.9.0", "8.3.0"] {
      #expect(Release.named(version)?.variable(ofBrokerProperty: name) == nil, "\(version)")
    }
  }

  @Test func `only older images can express two consecutive dots`() {
    #expect(Release.named("5.3.1")?.variable(ofBrokerProperty: "a..b") == "KAFKA_A__B")
    #expect(Release.named("7.9.0")?.variable(ofBrokerProperty: "a..b") == nil)
  }

  @Test(arguments: [("8.0.0", "KAFKA_LISTENER_NAME_A_SSL_CLIENT_AUTH"), ("8.1.0", nil)] as [(String, String?)])
  func `from 8.1, a one-letter listener name can't be expressed`(_ version: String, _ variable: String?) {
    #expect(Release.named(version)?.variable(ofBrokerProperty: "listener.name.a.ssl.client.auth") == variable)
  }

  @Test func `every Kafka property has a unique variable in every release`() {
    for release in Release.all {
      let names = BrokerProperty.VersionCatalog(to: release.kafka).all.map(\.name)
      let variables = names.compactMap(release.variable(ofBrokerProperty:))
      #expect(variables.count == names.count && Set(variables).count == names.count, "\(release.version)")
    }
  }
}
