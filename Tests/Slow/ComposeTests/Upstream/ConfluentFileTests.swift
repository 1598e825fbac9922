import Catalog
import Cluster
import Diagnostics
import Foundation
import Services
import TestSupport
import Testing
import YAML

@testable import ComposeTests

extension Release {
  /// Where Scripts/fetch-cp-all-in-one stores the compose file of the release's pinned commit.
  fileprivate var confluentPath: String {
    let directory: String =
      ProcessInfo.processInfo.environment["CP_ALL_IN_ONE_CACHE"] ?? "\(Scratch.checkout.path)/.build/cp-all-in-one"
    return "\(directory)/\(commit ?? "")-\(checkout.directory).yml"
  }

  fileprivate func confluentFile() throws -> String { try String(contentsOfFile: confluentPath, encoding: .utf8) }
}

private let hasFiles: Bool = Release.all.allSatisfy { FileManager.default.fileExists(atPath: $0.confluentPath) }

/// Edits Confluent's own compose file of every release, and compares the result with the built-in file.
@Suite(.waiting, .enabled(if: hasFiles, "needs Confluent's compose files, which `make slow-test` fetches"))
struct ConfluentFileTests {
  /// All that Confluent's file has beyond the built-in one, as regular expressions for `SERVICE.KEY=VALUE`.
  private static let additions: [String] = [
    // Compose resolves a service's name anyway.
    #"(?!broker)([a-z-]+)\.hostname=\1"#,
    // The built-in companions wait only for the broker, because the others may run on another node.
    #"(?!broker)[a-z-]+\.depends_on=(zookeeper|schema-registry|connect)"#,
    // JMX without a login, which stays on localhost. The built-in file has the key `metrics` instead.
    #"broker\.(environment\.KAFKA_JMX_(PORT=9101|HOSTNAME=localhost)|ports=127\.0\.0\.1:9101:9101)"#,
    // The built-in file omits what Kafka or the image does by default.
    #"broker\.environment\.KAFKA_(OFFSETS_TOPIC|TRANSACTION_STATE_LOG)_(REPLICATION_FACTOR=3|MIN_ISR=2)"#,
    #".*\.(SCHEMA_REGISTRY|KAFKA_REST)_LISTENERS=http://0\.0\.0\.0:808[12]"#,
    #".*\.(CONNECT_INTERNAL_(KEY|VALUE)_CONVERTER|KSQL_CONFIG_DIR|KSQL_HOST_NAME)=.*"#,
    // A demonstration shows results sooner, at the cost of throughput.
    #".*\.(CONNECT_OFFSET_FLUSH_INTERVAL_MS=10000|KSQL_CACHE_MAX_BYTES_BUFFERING=0)"#,
    // Confluent's choice of what to log.
    #".*\.(CONNECT_LOG4J_LOGGERS|KSQL_LOG4J_OPTS|KSQL_KSQL_LOGGING_PROCESSING_\w+)=.*"#,
  ]

  /// The values that Confluent's file keeps: other names would lose a running Connect cluster, and another image its connectors.
  private static func keptValues(of release: Release) -> [String: String] {
    [
      "connect.image": release.sampleConnect, "connect.environment.CONNECT_GROUP_ID": "compose-connect-group",
      "connect.environment.CONNECT_CONFIG_STORAGE_TOPIC": "docker-connect-configs",
      "connect.environment.CONNECT_OFFSET_STORAGE_TOPIC": "docker-connect-offsets",
      "connect.environment.CONNECT_STATUS_STORAGE_TOPIC": "docker-connect-status",
    ]
  }

  private static let lines: [String] = ReleaseLine.all.map { "\($0.major).\($0.minor)." }

  /// The file of the profiles `dev` and `prod`.
  private let oldestFile: String

  init() throws { oldestFile = try #require(Release.named("5.3.1")).confluentFile() }

  @Test(arguments: lines) func `the edited file differs from the built-in one only as listed`(line: String) throws {
    var seen: Set<[String]> = []
    for release in Release.all where release.version.hasPrefix(line) {
      let (text, profiles): (String, [String]) = (try release.confluentFile(), everyService(of: release))
      // One profile is enough for a file that differs from another only in its version number.
      let isNew: Bool = seen.insert(([text] + profiles).map { $0.replacingOccurrences(of: release.version, with: "") })
        .inserted
      for profile in isNew ? profiles : [profiles[0]] {
        let cluster: Cluster = try cluster(profile)
        // The middle node differs from the first and last only in numbers.
        for node in [0, 2].prefix(cluster.topology.nodes.count) {
          try compare(text, on: node, of: cluster, "node \(node) of \(profile)")
        }
      }
    }
    #expect(!seen.isEmpty)
  }

  @Test func `the README's commands download and edit the file of kraft-prod's release`() throws {
    let readme = try String(contentsOf: Scratch.checkout.appending(path: "README.md"), encoding: .utf8)
    let commands = try #require(readme.firstMatch(of: /name=upstream\n([^`]*)/)).1
    let (release, scratch) = (try #require(Release.named("8.3.0")), try Scratch(isAsShipped: true))
    let outcome = try scratch.shell(
      """
      set -e
      curl() {
        [ "$*" = '-fsSLO https://raw.githubusercontent.com/confluentinc/cp-all-in-one/\(release.commit ?? "")/\(release.checkout.directory)/docker-compose.yml' ]
        cp '\(release.confluentPath)' docker-compose.yml
      }
      .build/debug/kafka-cloud-init() { "$PROGRAM" "$@"; }
      \(commands)
      """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(try scratch.read("output/kraft-prod/broker-2/docker-compose.yml").contains("KAFKA_JMX_PORT"))
  }

  private func compare(_ text: String, on node: Int, of cluster: Cluster, _ name: Comment) throws {
    let (edited, diagnostics): (ComposedFile?, [ExpectedDiagnostic]) = edit(
      cluster,
      node: node,
      upstream: Source(name: "docker-compose.yml", text: text)
    )
    let (file, own): (ComposedFile, ComposedFile) = (
      try #require(edited, name), try #require(edit(cluster, node: node).file)
    )
    let omitsService: Bool =
      cluster.topology.mode == .kraft && text.contains("\n  zookeeper:")
      || cluster.release.knownIssues.contains { $0.affectedService != nil }
    let ids: Set<String> = Set(diagnostics.withoutRoutineNotes.map(\.id).filter { !$0.hasPrefix("licensed-") })
    #expect(ids.isSubset(of: omitsService ? ["service-left-out"] : []), name)

    let expected: Set<String> = Set(settings(of: own.node, replacing: Self.keptValues(of: cluster.release)))
    let actual: Set<String> = Set(settings(of: file.node))
    let listed: NSRegularExpression = try NSRegularExpression(pattern: "^(?:\(Self.additions.joined(separator: "|")))$")
    let unlisted: Set<String> = actual.subtracting(expected).filter {
      listed.firstMatch(in: $0, range: NSRange(0..<$0.utf16.count)) == nil
    }
    let missing: Set<String> = expected.subtracting(actual)
    #expect(unlisted == [], name)
    #expect(missing == [], name)
    #expect(
      actual.filter { $0.contains("REPLICATION_FACTOR=") && !$0.hasSuffix("=\(cluster.topology.nodes.count)") } == [],
      name
    )
    #expect(Set(file.services.flatMap { file.list($0, "depends_on") ?? [] }).isSubset(of: file.services), name)
  }

  /// Every scalar as `PATH=VALUE`, without the top-level key and the indices of lists.
  private func settings(of node: YAMLNode, at path: [String] = [], replacing values: [String: String] = [:]) -> [String]
  {
    if let mapping = node.mapping {
      return mapping.entries.flatMap { settings(of: $0.value, at: path + [$0.key], replacing: values) }
    }
    if let items = node.sequence { return items.flatMap { settings(of: $0, at: path, replacing: values) } }
    let key: String = path.dropFirst().joined(separator: ".")
    return ["\(key)=\(values[key] ?? node.scalar?.text ?? "")"]
  }

  @Test(.enabled(if: hasCompose, "needs Compose 2: Scripts/unpack-tools compose"), arguments: lines)
  func `docker-compose accepts the edited file`(line: String) throws {
    let release: Release = try #require(Release.all.first { $0.version.hasPrefix(line) })
    let profile: String = try #require(everyService(of: release).last)
    try DockerComposeTests().expectServices(of: [composed(profile, upstream: release.confluentFile())])
  }

  @Test func `nothing in the file refers to a removed service`() throws {
    let file = try composed(profile(nodes: 4, "services: [zookeeper, broker]"), node: 3, upstream: oldestFile)
    #expect(file.services == ["broker"] && file["broker", "depends_on"] == nil)
    for service in ["zookeeper:2181,", "schema-registry", "connect:", "ksql", "rest-proxy"] {
      #expect(!file.yaml.contains(service), "\(service)")
    }
  }

  @Test func `a truncated upstream file never causes a crash`() throws {
    let cluster = try cluster(profile(nodes: 3, everything))
    let bytes = Array(oldestFile.utf8)
    for length in stride(from: 0, to: bytes.count, by: 19) {
      _ = edit(cluster, node: 1, upstream: Source(name: "docker-compose.yml", bytes: Array(bytes[..<length])))
    }
  }
}
