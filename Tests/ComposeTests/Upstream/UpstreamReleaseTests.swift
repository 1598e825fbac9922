import Foundation
import Diagnostics
import Catalog
import Cluster
import Services
import TestSupport
import Testing

/// Edits every branch's compose files: both variants, in each mode, on one node and on three.
@Suite struct UpstreamReleaseTests {
  /// The upstream variables that are kept in addition to the generated ones.
  private static let kept: [String: Set<String>] = [
    "broker": [
      "KAFKA_JMX_PORT", "KAFKA_JMX_HOSTNAME",
      // The built-in file omits these when Kafka's defaults are right.
      "KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR", "KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR",
      "KAFKA_TRANSACTION_STATE_LOG_MIN_ISR",
    ],
    "schema-registry": ["SCHEMA_REGISTRY_LISTENERS"],
    "connect": [
      "CONNECT_OFFSET_FLUSH_INTERVAL_MS", "CONNECT_LOG4J_LOGGERS", "CONNECT_INTERNAL_KEY_CONVERTER",
      "CONNECT_INTERNAL_VALUE_CONVERTER",
    ],
    "rest-proxy": ["KAFKA_REST_LISTENERS"],
    "ksql-server": ["KSQL_CONFIG_DIR", "KSQL_HOST_NAME", "KSQL_CACHE_MAX_BYTES_BUFFERING", "KSQL_LOG4J_OPTS"],
    "ksqldb-server": [
      "KSQL_CONFIG_DIR", "KSQL_HOST_NAME", "KSQL_CACHE_MAX_BYTES_BUFFERING",
      "KSQL_KSQL_LOGGING_PROCESSING_TOPIC_REPLICATION_FACTOR", "KSQL_KSQL_LOGGING_PROCESSING_TOPIC_AUTO_CREATE",
      "KSQL_KSQL_LOGGING_PROCESSING_STREAM_AUTO_CREATE",
    ],
  ]

  /// The group and topic names of the upstream Connect cluster.
  private static let names = [
    "CONNECT_GROUP_ID": "compose-connect-group", "CONNECT_CONFIG_STORAGE_TOPIC": "docker-connect-configs",
    "CONNECT_OFFSET_STORAGE_TOPIC": "docker-connect-offsets", "CONNECT_STATUS_STORAGE_TOPIC": "docker-connect-status",
  ]

  @Test(arguments: ReleaseLine.all.map { "\($0.major).\($0.minor)." })
  func `every branch's file yields the same stack as the built-in file`(_ line: String) throws {
    let releases = Release.all.filter { $0.version.hasPrefix(line) }
    #expect(!releases.isEmpty)
    var seen: Set<[String]> = []
    for release in releases {
      let files = UpstreamFile.both(of: release)
      let sources = files.map { Source(name: $0.directory.rawValue, text: $0.text) }
      let hasZooKeeper = files.filter { $0.text.contains("\n  zookeeper:\n") }.map(\.directory.rawValue)
      let profiles = everyService(of: release)
      // Most patch releases differ from the previous one only in the version number.
      let texts = (files.map(\.text) + profiles).map {
        $0.replacingOccurrences(of: release.version, with: "", options: .literal)
      }
      guard seen.insert(texts).inserted else { continue }
      for profile in profiles {
        let cluster = try cluster(profile)
        // The middle node differs from the first and last only in numbers.
        for node in [0, 2].prefix(cluster.nodes.count) {
          let own = try #require(edit(cluster, node: node).file)
          for source in sources {
            let name = "\(source.name), node \(node) of \(profile)"
            let (edited, diagnostics) = edit(cluster, node: node, upstream: source)
            // A KRaft cluster gets a warning that the file's ZooKeeper won't run.
            let left = cluster.mode == .kraft && hasZooKeeper.contains(source.name) ? ["service-left-out"] : []
            // So does a release whose image for some service is broken.
            let isBroken = release.knownIssues.contains { $0.affectedService != nil }
            let ids = diagnostics.withoutRoutineNotes.map(\.id).filter { !$0.hasPrefix("licensed-") }
            #expect(ids == left || isBroken && ids == left + ["service-left-out"], "\(name)")
            check(try #require(edited, "\(name)"), as: own, in: cluster, name)
          }
        }
      }
    }
  }

  private func check(_ file: ComposedFile, as own: ComposedFile, in cluster: Cluster, _ name: String) {
    #expect(file.services.sorted() == own.services.sorted(), "\(name)")
    for service in own.services {
      // Expect every generated variable (ids, listeners, replication, addresses), and no unexpected ones.
      let (variables, ownVariables) = (file.environment(service), own.environment(service))
      for (variable, value) in ownVariables where Self.names[variable] == nil {
        #expect(variables[variable] == value, "\(service) \(variable): \(name)")
      }
      let others = Set(variables.keys).subtracting(ownVariables.keys).subtracting(Self.kept[service] ?? [])
      #expect(others == [], "\(service): \(name)")
      for (variable, value) in variables where variable.hasSuffix("REPLICATION_FACTOR") {
        #expect(value == String(cluster.nodes.count), "\(service) \(variable): \(name)")
      }
      #expect(Set(file.keys(of: service)).subtracting(own.keys(of: service)).isSubset(of: ["hostname"]), "\(name)")
      #expect(Set(file.list(service, "depends_on") ?? []).isSubset(of: file.services), "\(service): \(name)")
      if service == "connect" {
        // Another group id, or an image without the connectors, would lose the existing Connect cluster.
        for (variable, value) in Self.names { #expect(variables[variable] == value, "\(variable): \(name)") }
        #expect(file.text(service, "image") == cluster.release.sampleConnect, "\(name)")
      } else {
        #expect(file.text(service, "image") == own.text(service, "image"), "\(service): \(name)")
      }
      #expect(file.list(service, "volumes") == own.list(service, "volumes"), "\(service): \(name)")
      let ports = Set(file.list(service, "ports") ?? []).symmetricDifference(own.list(service, "ports") ?? [])
      #expect(ports.isSubset(of: service == "broker" ? ["127.0.0.1:9101:9101"] : []), "\(service): \(name)")
    }
    #expect(file.list("broker", "depends_on") == own.list("broker", "depends_on"), "\(name)")
  }
}
