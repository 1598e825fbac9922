import TestSupport
import Testing
import YAML

/// Start commands and health checks for the published images.
@Suite struct StartTests {
  private static let custom = "example.com/team/kafka:8.3.0-2"

  private func stack(_ services: String, release: String = "8.3.0") throws -> ComposedFile {
    try composed(profile(nodes: 3, release: release, "services: {broker: , \(services)}"))
  }

  // MARK: Commands

  @Test(arguments: [("7.9.0", nil), ("8.0.0", "KAFKA_ADVERTISED_LISTENERS"), ("8.3.0", "KAFKA_ADVERTISED_LISTENERS")])
  func `from 8 point 0, controllers unset the image's empty advertised listeners`(_ release: String, _ name: String?)
    throws
  {
    let file = try stack("controller: ", release: release)
    #expect(file.list("controller", "command") == name.map { ["env", "-u", $0, "/etc/confluent/docker/run"] })
    #expect(file["broker", "command"] == nil)
  }

  @Test func `a custom image keeps its own start command`() throws {
    let file = try stack("controller: {image: '\(Self.custom)'}, connect: {image: '\(Self.custom)'}")
    #expect(file["controller", "command"] == nil && file["connect", "command"] == nil)
    #expect(file["controller", "environment"]?.mapping?["KAFKA_ADVERTISED_LISTENERS"]?.scalar?.type == .null)
  }

  @Test(arguments: ["confluentinc/cp-kafka-connect:8.3.0", "example.com/hub/confluentinc/cp-kafka-connect-base:8.3.0"])
  func `a mirrored Confluent image gets the same start command as the original`(_ image: String) throws {
    let command = try stack("connect: {image: '\(image)'}").list("connect", "command")
    #expect(command?.last?.contains("docker-connect") == true)
  }

  @Test(arguments: ["command: [/mine.sh]", "entrypoint: [/mine.sh]"])
  func `a compose file's own command is kept`(_ command: String) throws {
    let upstream = """
      services:
        broker: {image: 'confluentinc/cp-kafka:8.3.0'}
        controller: {image: 'confluentinc/cp-kafka:8.3.0', \(command)}
      """
    let file = try composed(profile(nodes: 3, release: "8.3.0", "services: [controller, broker]"), upstream: upstream)
    let own = ["command", "entrypoint"].compactMap { file.list("controller", $0) }
    #expect(own == [["/mine.sh"]])
    #expect(file.environment("controller")["KAFKA_ADVERTISED_LISTENERS"] == "null")
  }

  // MARK: Health

  @Test func `Connect's health check uses its own port and a tool that its image has`() throws {
    let check = try stack("connect: ")["connect", "healthcheck"]?.mapping
    #expect(check?["test"]?.scalar?.text == "bash -c '</dev/tcp/localhost/8083'")
    // The image's health check sets the interval.
    #expect(check?.entries.count == 1)
  }

  private static let checks = [
    ("schema-registry", "cp-schema-registry", 8081), ("connect", "cp-kafka-connect", 8083),
    ("rest-proxy", "cp-kafka-rest", 8082), ("ksqldb-server", "cp-ksqldb-server", 8088),
  ]

  @Test(arguments: checks) func `a health check that needs missing tools is replaced, keeping its interval`(
    _ name: String,
    _ image: String,
    _ port: Int
  ) throws {
    func file(_ check: String) throws -> [String: String?]? {
      let upstream = """
        services:
          broker: {image: 'confluentinc/cp-kafka:8.3.0'}
          \(name): {image: 'confluentinc/\(image):8.3.0', healthcheck: {\(check)}}
        """
      let file = try composed(profile(nodes: 1, release: "8.3.0", "services: [broker, \(name)]"), upstream: upstream)
      return (file[name, "healthcheck"]?.mapping?.entries).map { entries in
        Dictionary(uniqueKeysWithValues: entries.map { ($0.key, $0.value.scalar?.text) })
      }
    }
    let probe = "bash -c '</dev/tcp/localhost/\(port)'"
    #expect(try file("test: 'curl -f localhost:\(port)', interval: 7s") == ["test": probe, "interval": "7s"])
    #expect(try file("disable: true") == ["disable": "true"])
  }
}
