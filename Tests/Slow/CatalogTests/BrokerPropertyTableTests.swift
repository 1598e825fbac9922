import Catalog
import Foundation
import TestSupport
import Testing

/// Parsing of the broker property table, and its agreement with Kafka's jars.
@Suite(.waiting) struct BrokerPropertyTableTests {
  private static let versions = [
    "2.3", "2.4", "2.5", "2.6", "2.7", "2.8", "3.0", "3.1", "3.2", "3.3", "3.4", "3.5", "3.6", "3.7", "3.8", "3.9",
    "4.0", "4.1", "4.2", "4.3",
  ]

  private func properties(ofKafka version: String) throws -> BrokerProperty.VersionCatalog {
    BrokerProperty.VersionCatalog(to: try #require(KafkaVersion(version)))
  }

  @Test(arguments: versions) func `every broker property has a known type`(_ version: String) throws {
    let version = try #require(KafkaVersion(version))
    let types = BrokerProperty.all.filter { $0.isKnown(to: version) }.map(\.type)
    #expect(types.count > 180)
    #expect(
      Set(types) == ["boolean", "class", "double", "int", "list", "long", "password", "short", "string"]
    )
  }

  @Test(arguments: versions) func `no version has two definitions of a property`(_ version: String) throws {
    let version = try #require(KafkaVersion(version))
    let names = BrokerProperty.all.filter { $0.isKnown(to: version) }.map(\.name)
    #expect(names.count == Set(names).count)
  }

  @Test(arguments: [
    ("log.retention.hours", "int"), ("log.retention.ms", "long"), ("auto.create.topics.enable", "boolean"),
    ("log.cleaner.min.cleanable.ratio", "double"), ("offsets.commit.required.acks", "short"),
    ("ssl.key.password", "password"), ("log.cleanup.policy", "list"), ("compression.type", "string"),
    ("principal.builder.class", "class"), ("zookeeper.connect", "string"), ("broker.id", "int"),
  ])
  func `types of broker properties in Kafka 2.3`(_ name: String, _ type: String) throws {
    #expect(try properties(ofKafka: "2.3.1")[name]?.type == type)
  }

  @Test(arguments: [
    ("node.id", "2.7", "2.8"), ("replica.selector.class", "2.3", "2.4"), ("process.roles", "2.7.2", "2.8.2"),
    ("group.share.max.session.timeout.ms", "3.8", "3.9"),
  ])
  func `a property is unknown before the version that added it`(_ name: String, _ before: String, _ first: String)
    throws
  {
    #expect(try properties(ofKafka: before)[name] == nil)
    #expect(try properties(ofKafka: first)[name] != nil)
  }

  @Test(arguments: [
    ("advertised.host.name", "2.8", "3.0"), ("zookeeper.connect", "3.9.2", "4.0.0"),
    ("inter.broker.protocol.version", "3.9", "4.0"),
  ])
  func `a property is unknown from the version that removed it`(_ name: String, _ last: String, _ after: String) throws
  {
    #expect(try properties(ofKafka: last)[name] != nil)
    #expect(try properties(ofKafka: after)[name] == nil)
  }

  @Test(
    arguments: [
      ("num.io.threads", .ranges([.init(least: "1", most: nil)])),
      ("log.cleaner.min.cleanable.ratio", .ranges([.init(least: "0", most: "1")])),
      ("compression.gzip.level", .ranges([.init(least: "-1", most: "-1"), .init(least: "1", most: "9")])),
      ("offsets.topic.compression.codec", .ranges([.init(least: "0", most: "4")])),
      ("log.retention.ms", .ranges([.init(least: nil, most: "-1"), .init(least: "1", most: nil)])),
      ("log.message.timestamp.type", .choice(["CreateTime", "LogAppendTime"])),
      ("log.cleanup.policy", .choice(["compact", "delete"])),
      ("broker.rack", .any),
    ] as [(String, BrokerProperty.Values)]
  )
  func `properties have the ranges and choices that Kafka enforces`(_ name: String, _ values: BrokerProperty.Values)
    throws
  {
    #expect(try properties(ofKafka: "3.9")[name]?.values == values)
  }

  @Test(
    arguments: [
      ("2.4", "replica.fetch.wait.max.ms", "replica.lag.time.max.ms", 10_000, false, nil),
      ("2.5", "replica.fetch.wait.max.ms", "replica.lag.time.max.ms", 30_000, false, nil),
      ("4.3", "connection.failed.authentication.delay.ms", "connections.max.idle.ms", 600_000, true, -1),
      ("4.3", "socket.request.max.bytes", "queued.max.request.bytes", -1, false, 0),
      ("4.3", "group.streams.num.standby.replicas", "group.streams.max.standby.replicas", 2, false, nil),
    ] as [(String, String, String, Int, Bool, Int?)]
  )
  func `constraints between properties are parsed`(
    _ version: String,
    _ small: String,
    _ large: String,
    _ standard: Int,
    _ isStrict: Bool,
    _ unbounded: Int?
  ) throws {
    let relations = BrokerPropertyRelation.relations(of: [large], inKafka: try #require(KafkaVersion(version)))
    let relation = try #require(relations.first { $0.lesser.name == small && $0.greater.name == large })
    #expect(
      relation.greater.defaultValue == standard && relation.isStrict == isStrict && relation.unbounded == unbounded
    )
  }

  @Test(arguments: ["", "2", "a.b", "latest"]) func `invalid Kafka versions are rejected`(_ text: String) {
    #expect(KafkaVersion(text) == nil)
  }

  @Test func `a version that the table doesn't cover has no properties`() {
    #expect(BrokerProperty.VersionCatalog(to: KafkaVersion(2, 2)).all.isEmpty)
  }

  @Test(arguments: [("2.3", "2.4"), ("2.8", "3.0"), ("3.8", "3.9"), ("3.9", "4.0"), ("4.0", "4.1")])
  func `next returns the following Kafka version`(_ version: String, _ next: String) throws {
    let version = try #require(KafkaVersion(version))
    #expect(version.next.description == next && version < version.next)
  }

  @Test(.enabled(if: ReleaseParser.runtime != nil, "needs Kafka's jars: make kafka-runtime"))
  func `the table matches Kafka's jars; make tables regenerates it`() throws {
    let rows = try ReleaseParser.shared.brokerProperties()
    for (name, isRelation) in [("broker-properties", false), ("broker-property-relations", true)] {
      try expectTable(name, rows.filter { $0.contains("<") == isRelation }.map { "\($0)\n" }.joined())
    }
  }
}
