import Diagnostics
import TestSupport
import Testing

/// Files that Compose would reject are rejected at render time instead of on the instance.
@Suite struct ConsistencyTests {
  private static let one = profile(nodes: 1, release: "8.3.0", "services: [broker]")

  /// A compose file with a broker and an `app` service; the arguments are added to each and to the end of the file.
  private func file(_ broker: String = "", app: String = "image: 'shop:1'", _ end: String = "") -> String {
    """
    services:
      kafka: {image: 'confluentinc/cp-kafka:8.3.0', environment: {KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'true'}\(broker)}
      app: {\(app)}
    \(end)

    """
  }

  @Test(arguments: [
    "networks: [«shop»]", "networks: {«shop»: {aliases: [a]}}", "volumes: [«'pg:/var/lib/postgresql/data:ro'»]",
    "secrets: [«key»]", "configs: [«{»source: settings, target: /a}]", "models: [«llm»]",
  ])
  func `an undefined network, volume, secret, config or model is rejected`(_ setting: String) throws {
    try expect(
      file(app: "image: 'shop:1', \(setting)"),
      for: Self.one,
      gives: .error("refused-by-compose")
    )
  }

  @Test func `a service without an image is rejected`() throws {
    try expect(
      file().replacing("  app: {image: 'shop:1'}", with: "  «app»: {restart: always}"),
      for: Self.one,
      gives: .error("refused-by-compose")
    )
  }

  @Test(arguments: [
    "links: [«nobody»]", "network_mode: «service:nobody»", "volumes_from: [«'nobody:ro'»]",
    "depends_on: {«nobody»: {condition: service_started}}",
  ])
  func `a dependency on an undefined service is rejected`(_ setting: String) throws {
    try expect(
      file(app: "image: 'shop:1', \(setting)"),
      for: Self.one,
      gives: .error("refused-by-compose")
    )
  }

  @Test func `a dependency cycle is rejected`() throws {
    try expect(
      file(
        app: "image: 'shop:1', depends_on: [web]",
        "  web: {image: 'web:1', links: [db]}\n  db: {image: 'db:1', depends_on: [«app»]}"
      ),
      for: Self.one,
      gives: .error("refused-by-compose")
    )
  }

  @Test(arguments: [
    "«network_mode»: bridge, networks: [default]", "healthcheck: {test: [«curl», localhost]}",
    "«mem_limit»: 1g, deploy: {resources: {limits: {cpus: '2'}}}", "scale: 2, container_name: «app»",
    "volumes: ['/data/app:/d'], tmpfs: [«/d»]", "«ports»: 8080", "«restart»: [always]",
  ])
  func `conflicting keys and wrong value types are rejected`(_ setting: String) throws {
    try expect(
      file(app: "image: 'shop:1', \(setting)"),
      for: Self.one,
      gives: .error("refused-by-compose")
    )
  }

  @Test func `unknown keys in volumes and health checks, and secrets without a source, are rejected`() throws {
    try expect(
      file(
        app: "image: 'shop:1', healthcheck: {«intervall»: 5s}, volumes: ['a:/a:ro']",
        "volumes: {a: {«drivr»: local}}\nsecrets: {«key»: {name: k}}"
      ),
      for: Self.one,
      gives: .error("refused-by-compose"),
      .error("refused-by-compose"),
      .error("refused-by-compose")
    )
  }

  @Test(arguments: [
    "mem_limit: 1g, deploy: {resources: {limits: {memory: 1024m}}}", "networks: [default]", "environment: ",
    "volumes: ['/data/x:/x', 'C:\\data:/y:ro']", "depends_on: [kafka]", "command: ",
    "healthcheck: {test: [CMD, 'true']}",
  ])
  func `settings that Compose accepts are not reported`(_ setting: String) throws {
    try expect(file(app: "image: 'shop:1', \(setting)"), for: Self.one)
  }
}
