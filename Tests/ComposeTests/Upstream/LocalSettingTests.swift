import TestSupport
import Testing
import YAML

/// Settings of a compose file that suit another machine, or that share a key with generated ones.
@Suite struct LocalSettingTests {
  static let shop = """
    cluster: shop
    release: 8.3.2
    nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}
    services: [controller, broker]
    route53: {}
    security: {}

    """

  static func upstream(_ broker: String, _ rest: String = "") -> String {
    "services:\n  broker: {image: 'confluentinc/cp-kafka:8.3.2', \(broker)}\n  db: {image: 'db:1'}\n\(rest)\n"
  }

  /// The broker's settings, one of its keys, and that key's value on the node.
  static let brokerCases: [(String, String, String?)] = [
    ("cpus: 6", "cpus", nil), ("cpus: 2", "cpus", "2"), ("cpus: '${CPUS:-2.5}'", "cpus", nil),
    ("cpuset: 0-3", "cpuset", nil), ("cpuset: '0,1'", "cpuset", "'0,1'"),
    ("deploy: {resources: {limits: {cpus: '6'}}}", "deploy", nil),
    ("deploy: {resources: {limits: {cpus: '6', memory: 6g}}}", "deploy", "{resources: {limits: {memory: 6g}}}"),
    ("sysctls: [vm.max_map_count=1, net.core.somaxconn=5]", "sysctls", "[net.core.somaxconn=5]"),
    ("sysctls: {net.core.rmem_max: 1}", "sysctls", nil), ("storage_opt: {size: 1G}", "storage_opt", nil),
    ("network_mode: bridge", "network_mode", nil), ("network_mode: 'service:db'", "network_mode", nil),
    ("dns: 8.8.8.8", "dns", nil), ("dns: ['2001:4860:4860::8888', 10.0.0.2]", "dns", "[10.0.0.2]"),
    (
      "extra_hosts: [kafka-2.shop.internal=10.0.0.1, a=10.0.0.2]", "extra_hosts",
      "['kafka-1.shop.internal:host-gateway', a=10.0.0.2]"
    ),
    ("ulimits: {memlock: -1}", "ulimits", "{memlock: -1, nofile: 100000}"),
    ("ulimits: {nofile: 200000}", "ulimits", "{nofile: 200000}"),
    ("ulimits: {nofile: -1}", "ulimits", "{nofile: 100000}"),
    ("depends_on: [db]", "depends_on", "[db, controller]"),
    (
      "depends_on: {db: {condition: service_healthy}}", "depends_on",
      "{db: {condition: service_healthy}, controller: {condition: service_started}}"
    ),
    ("cap_drop: [NET_RAW]", "cap_drop", "[NET_RAW, ALL]"), ("cap_drop: [all]", "cap_drop", "[all]"),
    ("security_opt: [label=disable]", "security_opt", "[label=disable, 'no-new-privileges:true']"),
    ("security_opt: [no-new-privileges=false]", "security_opt", "[no-new-privileges=false]"),
  ]

  /// The settings of the default network, and what is left of them.
  static let networkCases = [
    ("{internal: true, name: a}", "{name: a}"), ("{external: true, name: host}", "{}"), ("{enable_ipv6: true}", "{}"),
    ("{driver_opts: {com.docker.network.bridge.enable_icc: 'false'}}", "{driver_opts: {}}"),
  ]

  static func file(_ broker: String, _ rest: String = "") throws -> ComposedFile {
    try #require(edit(try cluster(shop), node: 0, upstream: MarkedText(upstream(broker, rest)).source).file)
  }

  private func text(_ node: YAMLNode?) -> String? {
    node.map { String(decoding: $0.inFlow.yamlBytes, as: UTF8.self).replacing(/\s*\n\s*/, with: " ").dropLast() }.map(
      String.init
    )
  }

  @Test(arguments: brokerCases.indices)
  func `the broker keeps what works on the node, beside the generated entries`(index: Int) throws {
    let (settings, key, expected) = Self.brokerCases[index]
    #expect(text(try Self.file(settings)["broker", key]) == expected, "\(settings)")
  }

  @Test(arguments: networkCases)
  func `the default network stays usable`(settings: String, expected: String) throws {
    let file = try Self.file("", "networks: {default: \(settings)}")
    #expect(text(file.node.mapping?["networks"]?.mapping?["default"]) == expected)
  }

  @Test(arguments: [("links: [broker]", nil), ("environment: ['A=broker:29092']", nil), ("command: date", "bridge")])
  func `another service leaves the default bridge only if it needs a name`(settings: String, mode: String?) throws {
    #expect(
      try Self.file("", "  app: {image: 'a:1', network_mode: bridge, \(settings)}").text("app", "network_mode") == mode
    )
  }

  @Test(arguments: [("", ["back", "default"]), ("networks: [back]", ["back"])])
  func `another service that names the broker shares a network with it`(broker: String, networks: [String]) throws {
    let app = "  app: {image: 'a:1', networks: [back], command: -b broker:29092}\nnetworks: {back: }"
    #expect(try Self.file(broker, app).list("app", "networks") == networks)
  }

  @Test func `a controller that waits for the broker forms no cycle`() throws {
    let controller =
      "  controller: {image: 'confluentinc/cp-kafka:8.3.2', environment: {KAFKA_PROCESS_ROLES: controller}, depends_on: [broker]}"
    let file = try Self.file("depends_on: [db]", controller)
    #expect(file["controller", "depends_on"] == nil && file.list("broker", "depends_on") == ["db", "controller"])
  }

  @Test(arguments: [
    ("«cpus»: 6", "", ExpectedDiagnostic.note("nodes-own-setting")),
    ("sysctls: {«vm.swappiness»: 1}", "", .warning("replaced-setting")),
    ("extra_hosts: [«controller=127.0.0.1»]", "", .warning("broker-cut-off")),
    ("networks: {default: {«ipv4_address»: 10.9.0.5}}", "", .error("refused-by-compose")),
    ("gpus: «all»", "", .warning("not-on-node")),
    ("", "networks: {default: {«internal»: true}}", .warning("replaced-setting")),
    ("", "networks: {default: {ipam: {config: [{subnet: «172.16.0.0/12»}]}}}", .error("container-range")),
    ("", "networks: {default: {ipam: {config: [{subnet: «198.18.0.0/16»}]}}}", .error("container-range")),
  ])
  func `each is reported at its line`(broker: String, rest: String, expected: ExpectedDiagnostic) throws {
    let text = MarkedText(Self.upstream(broker, rest))
    let found = edit(try cluster(Self.shop), node: 0, upstream: text.source).diagnostics
    #expect(found.contains(text.diagnostics([expected])[0]), "\(found)")
  }

  @Test(arguments: [
    ("group.min.session.timeout.ms: «20000»", "", ExpectedDiagnostic.warning("client-timeout")),
    ("group.min.session.timeout.ms: 20000", "environment: {SCHEMA_REGISTRY_KAFKAGROUP_SESSION_TIMEOUT_MS: 20000}", nil),
    ("group.max.session.timeout.ms: «30000»", "", .warning("client-timeout")),
    ("group.min.session.timeout.ms: 10000, group.max.session.timeout.ms: 45000", "", nil),
    ("transaction.max.timeout.ms: «30000»", "", .note("client-timeout")),
  ])
  func `a limit that shuts out a shipped client is reported`(
    limit: String,
    registry: String,
    expected: ExpectedDiagnostic?
  ) throws {
    let more = "services: {controller: , broker: , schema-registry: {\(registry)}}\nbroker: {\(limit)}"
    let text = MarkedText(profile(nodes: 3, release: "8.3.2", more))
    #expect(edit(try cluster(text.text), node: 0).diagnostics == text.diagnostics(expected.map { [$0] } ?? []))
  }
}
