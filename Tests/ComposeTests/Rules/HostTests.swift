import Diagnostics
import TestSupport
import Testing

/// Paths, drivers and tools that a compose file expects but the nodes or their images don't have.
@Suite struct HostTests {
  private static let one = profile(nodes: 1, release: "8.3.0", "services: [broker]")

  /// A compose file with a broker and an `app` service; the arguments are added to each and to the end of the file.
  private static func file(_ broker: String = "", app: String = "", _ end: String = "") -> String {
    """
    services:
      broker: {image: 'confluentinc/cp-kafka:8.3.0'\(broker)}
      app: {image: 'shop:1'\(app)}
    \(end)

    """
  }

  /// The ids of the diagnostics about missing resources.
  private static func missing(in upstream: String, for profile: String = one) throws -> [String] {
    edit(try cluster(profile), node: 0, upstream: MarkedText(upstream).source).diagnostics.map(\.id)
      .filter { ["not-on-node", "not-in-image", "data-on-root-volume"].contains($0) }
  }

  // MARK: Paths

  @Test(arguments: [
    "volumes: [«'/home/me/conf:/etc/app:ro'»]", "volumes: [«{»type: bind, source: /srv/app.yml, target: /app.yml}]",
    "volumes: [«'/home/me/etc:/etc/app'»]", "devices: [«'/dev/ttyUSB0:/dev/ttyUSB0'»]", "env_file: [«/srv/a.env»]",
  ])
  func `a host path that the nodes lack gets a warning`(_ setting: String) throws {
    try expect(Self.file(app: ", \(setting)"), for: Self.one, gives: .warning("not-on-node"))
  }

  @Test func `a secret file that the nodes lack gets a warning`() throws {
    let text = Self.file(app: ", secrets: [key]", "secrets: {key: {file: «/srv/key»}}")
    try expect(text, for: Self.one, gives: .warning("not-on-node"))
  }

  @Test(arguments: [
    "/var/run/docker.sock:/var/run/docker.sock", "/proc:/host/proc:ro", "/etc/localtime:/etc/localtime:ro",
    "/data/app:/d", "/opt/app/conf:/etc/app:ro",
  ])
  func `paths that every node has or that the profile provides are accepted`(_ volume: String) throws {
    let cloudConfigTexts = "\ncloud_config: {runcmd: [git clone https://git.example/app /opt/app]}"
    #expect(try Self.missing(in: Self.file(app: ", volumes: ['\(volume)']"), for: Self.one + cloudConfigTexts) == [])
  }

  // MARK: Data

  @Test(arguments: [
    ("/opt/pg:/var/lib/postgresql/data", ""), ("/var/lib/postgresql/data", ""),
    ("pg:/data", "volumes: {pg: {driver: local, driver_opts: {type: none, o: bind, device: /opt/pg}}}"),
  ])
  func `data outside the data volume gets a warning`(_ volume: String, _ end: String) throws {
    let text = Self.file(app: ", volumes: [«'\(volume)'»]", end)
    try expect(text, for: Self.one, gives: .warning("data-on-root-volume"))
  }

  // MARK: Drivers

  @Test(arguments: [
    (", logging: {driver: «loki»}", ""), (", runtime: «nvidia»", ""),
    (", networks: [mesh]", "networks: {mesh: {driver: «overlay»}}"),
    (", volumes: ['nfs:/d']", "volumes: {nfs: {driver: «rexray»}}"),
  ])
  func `a driver that Docker doesn't include gets a warning`(_ setting: String, _ end: String) throws {
    try expect(Self.file(app: setting, end), for: Self.one, gives: .warning("not-on-node"))
  }

  // MARK: Images

  @Test func `a Java agent that no volume provides gets a warning`() throws {
    func file(_ path: String) -> String {
      Self.file(
        ", volumes: ['/data/jmx:/opt/jmx_exporter:ro'], environment: {KAFKA_OPTS: «'-javaagent:\(path)=7101:/a.yml'»}"
      )
    }
    try expect(
      file("/opt/jmx-exporter/agent.jar"),
      for: Self.one,
      gives: .warning("not-in-image")
    )
    for path in ["/opt/jmx_exporter/agent.jar", "/usr/share/java/cp-base-new/jmx_prometheus_javaagent-0.18.0.jar"] {
      #expect(try Self.missing(in: file(path)) == [])
    }
  }

  @Test func `a class that is not in the image gets a warning`() throws {
    try expect(
      Self.file(", environment: {KAFKA_METRIC_REPORTERS: «com.acme.Reporter»}"),
      for: Self.one,
      gives: .warning("not-in-image")
    )
  }

  @Test(arguments: [
    ("8.3.0", "curl -s kafka:9092"), ("8.1.0", "cub kafka-ready 1 60"), ("8.1.0", "nc -z kafka 9092"),
  ])
  func `a tool that newer images lack gets a warning`(_ release: String, _ command: String) throws {
    func missing(_ release: String) throws -> [String] {
      let job = "  job: {image: 'confluentinc/cp-kafka:8.3.0', command: bash -c '\(command)'}"
      let text = Self.file("", job).replacing("8.3.0", with: release)
      return try Self.missing(in: text, for: profile(nodes: 1, release: release, "services: [broker]"))
    }
    #expect(try missing(release) == ["not-in-image"] && missing("7.9.0") == [])
  }
}
