import Foundation
import Diagnostics
import TestSupport
import Testing

/// Settings that a service accepts but that fail in production.
@Suite struct SettingsTests {
  private func diagnostics(_ more: String, upstream: String? = nil) throws -> [ExpectedDiagnostic] {
    let cluster = try cluster(profile(nodes: 3, release: "8.3.0", more))
    return edit(cluster, node: 0, upstream: upstream.map { MarkedText($0).source }).diagnostics
  }

  private static let brokerCases: [(name: String, value: String, expected: ExpectedDiagnostic)] = [
    ("log.cleaner.dedupe.buffer.size", "1073741824", .error("heap-too-small")),
    ("log.cleaner.dedupe.buffer.size", "1000000000", .warning("heap-too-small")),
    ("log.cleaner.io.buffer.size", "1073741824", .error("heap-too-small")),
    ("offsets.load.buffer.size", "2000000000", .warning("heap-too-small")),
    ("log.retention.hours", "-1", .warning("kept-for-ever")),
    ("log.retention.ms", "9223372036854775807", .warning("kept-for-ever")),
    ("log.retention.hours", "2147483647", .warning("kept-for-ever")),
    ("log.cleanup.policy", "compact", .warning("kept-for-ever")),
    ("log.retention.check.interval.ms", "9223372036854775807", .warning("kept-for-ever")),
    ("log.segment.delete.delay.ms", "2592000000", .warning("kept-for-ever")),
    ("log.retention.bytes", "214748364800", .warning("limit-above-volume")),
    ("log.retention.bytes", "9223372036854775807", .warning("limit-above-volume")),
    ("metadata.max.retention.bytes", "214748364800", .warning("limit-above-volume")),
    ("log.cleaner.enable", "false", .warning("compaction-off")),
    ("log.cleaner.min.cleanable.ratio", "1", .warning("compaction-off")),
    ("log.cleaner.min.compaction.lag.ms", "9223372036854775807", .warning("compaction-off")),
    ("message.max.bytes", "209715200", .warning("record-size")),
    ("socket.request.max.bytes", "500000", .warning("record-size")),
    ("unclean.leader.election.enable", "true", .warning("unclean-election")),
    ("create.topic.policy.class.name", "com.acme.Policy", .warning("not-in-image")),
    ("remote.log.storage.manager.class.name", "io.aiven.Manager", .warning("not-in-image")),
    ("kafka.metrics.reporters", "com.acme.Reporter", .warning("not-in-image")),
    ("log.retention.ms", "604800", .warning("wrong-unit")),
    ("log.retention.bytes", "1024", .warning("wrong-unit")),
    ("offsets.retention.minutes", "604800000", .warning("wrong-unit")),
    ("transaction.max.timeout.ms", "900", .warning("wrong-unit")),
    ("log.roll.ms", "5000", .warning("open-file-limit")),
    ("log.flush.interval.ms", "1000", .warning("ineffective-setting")),
    ("compression.zstd.level", "9", .warning("ineffective-setting")),
    ("metrics.jmx.exclude", #"kafka\.log.*"#, .warning("misread-value")),
    ("metrics.jmx.include", "grün", .warning("misread-value")),
  ]

  @Test(arguments: brokerCases.indices)
  func `a broker setting is reported in the profile and in the compose file`(_ index: Int) throws {
    let (name, value, expected) = Self.brokerCases[index]
    let more = "services: [controller, broker]\nbroker: {\(name): «'\(value)'»}"
    let marked = MarkedText(profile(nodes: 3, release: "8.3.0", more))
    #expect(edit(try cluster(marked.text), node: 0).diagnostics == marked.diagnostics([expected]))
    let variable = "KAFKA_" + name.uppercased().replacing(".", with: "_")
    try expect(
      "services:\n  broker: {image: 'confluentinc/cp-kafka:8.3.0', environment: {\(variable): «'\(value)'»}}\n",
      for: profile(nodes: 3, release: "8.3.0", "services: [broker]"),
      gives: expected
    )
  }

  @Test(arguments: [
    ("services: {broker: {heap: 128m}}", "heap-too-small"),
    ("topics: {a: {partitions: 12, config: {retention.bytes: 10737418240}}}", "limit-above-volume"),
    (
      "broker: {log.retention.bytes: 10737418240}\ntopics: {a: {partitions: 6}, b: {partitions: 6}}",
      "limit-above-volume"
    ),
    ("topics: {a: {partitions: 120, config: {retention.bytes: 209715200}}}", "limit-above-volume"),
    ("topics: {a: {partitions: 12, config: {segment.ms: 60000}}}", "open-file-limit"),
    ("data: {volume: {size: 500}}\ntopics: {a: {config: {segment.bytes: 1048576}}}", "open-file-limit"),
    ("topics: {a: {config: {cleanup.policy: compact, retention.ms: 86400000}}}", "ineffective-setting"),
    ("topics: {a: {config: {delete.retention.ms: 86400000}}}", "ineffective-setting"),
    ("topics: {a: {config: {local.retention.ms: 86400000}}}", "ineffective-setting"),
    ("topics: {a: {config: {retention.ms: 168}}}", "wrong-unit"),
    ("topics: {a: {config: {retention.ms: 0}}}", "wrong-unit"),
    ("topics: {a: {config: {retention.ms: 2592000}}}", "wrong-unit"),
    ("topics: {a: {config: {max.message.bytes: 10}}}", "wrong-unit"),
    ("topics: {a: {config: {retention.ms: -1}}}", "kept-for-ever"),
    ("topics: {a: {config: {cleanup.policy: compact, min.cleanable.dirty.ratio: 1}}}", "compaction-off"),
    ("services: [broker]\ntopics: {a: {config: {max.message.bytes: 209715200}}}", "record-size"),
    ("services: [broker]\ntopics: {a: {config: {max.message.bytes: 5000000, segment.bytes: 2000000}}}", "record-size"),
    ("services: [broker, rest-proxy]\ntopics: {a: {config: {max.message.bytes: 5000000}}}", "record-size"),
    ("broker: {log.retention.bytes: 42949672960, num.partitions: 3}", "limit-above-volume"),
    ("broker: {log.segment.bytes: 2000000000, num.partitions: 100}", "limit-above-volume"),
    ("services: [broker]\nbroker: {message.max.bytes: 2000000, log.segment.bytes: 1048576}", "record-size"),
    ("services: [broker, rest-proxy]\nbroker: {message.max.bytes: 15728640}", "record-size"),
    ("services: [broker, connect]\nbroker: {message.max.bytes: 50000000}", "record-size"),
    ("services: [broker, ksqldb-server]\nbroker: {message.max.bytes: 15728640}", "record-size"),
    ("services: {connect: {environment: {CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 1}}}", "single-copies"),
    ("services: {connect: {environment: {CONNECT_OFFSET_STORAGE_REPLICATION_FACTOR: 5}}}", "replication-factor"),
    ("services: {ksqldb-server: {environment: {KSQL_KSQL_INTERNAL_TOPIC_REPLICAS: 1}}}", "single-copies"),
    ("services: {rest-proxy: {environment: {KAFKA_REST_PRODUCER_INTERCEPTOR_CLASSES: a.B}}}", "not-in-image"),
    ("services: {broker: {environment: {KAFKA_OPTS: '-javaagent:/opt/a.jar'}}}", "not-in-image"),
    (#"services: {connect: {environment: {CONNECT_CLIENT_ID: 'a\b'}}}"#, "misread-value"),
  ])
  func `related settings and the settings of companion services are checked`(_ more: String, _ id: String) throws {
    #expect(try diagnostics(more).map(\.id) == [id])
  }

  @Test(arguments: [
    "", "services: {broker: {heap: 256m}}", "broker: {log.retention.hours: -1, log.retention.bytes: 1073741824}",
    "services: {broker: {heap: 2g}}\nbroker: {log.cleaner.dedupe.buffer.size: 1073741824}",
    "broker: {log.cleanup.policy: 'compact,delete', message.max.bytes: 1048588, log.retention.hours: 8760}",
    "topics: {a: {config: {cleanup.policy: compact, retention.ms: -1}}, b: {config: {retention.bytes: 1000000}}}",
    "topics: {a: {partitions: 120, config: {retention.bytes: 209715200, segment.bytes: 52428800}}}",
    "topics: {a: {config: {cleanup.policy: 'compact,delete', retention.ms: 3600000, delete.retention.ms: 90000}}}",
    "topics: {a: {partitions: 12, config: {retention.ms: 3600000, segment.ms: 60000}}}",
    "topics: {a: {config: {compression.type: zstd, compression.zstd.level: 9}}}",
    "broker: {replica.selector.class: org.apache.kafka.common.replica.RackAwareReplicaSelector}",
    "services: {broker: {image: 'example.com/kafka:8.3.0'}, rest-proxy: }\nbroker: {create.topic.policy.class.name: a.B}",
    #"broker: {sasl.kerberos.service.name: 'gr\u00fcn\\.'}"#,
    "services: {broker: , rest-proxy: {environment: {KAFKA_REST_PRODUCER_MAX_REQUEST_SIZE: 5000000}}}\n"
      + "broker: {message.max.bytes: 5000000}",
  ])
  func `settings that work are accepted`(_ more: String) throws {
    #expect(try diagnostics(more).map(\.id) == [])
  }

  @Test(arguments: [
    ("7.6.12", "log.retention.hours: 720", "RETENTION_MS 2592000000"),
    ("6.0.0", "log.retention.minutes: 600", "RETENTION_MS 36000000"),
    ("7.6.12", "log.retention.hours: -1", "RETENTION_MS -1"),
    ("7.7.2", "log.roll.hours: 24", "ROLL_MS 86400000"),
    ("7.6.12", "log.retention.ms: 5000, log.retention.hours: 1", "RETENTION_MS 5000"),
    ("7.7.3", "log.retention.hours: 720", ""), ("5.5.0", "log.retention.hours: 720", ""),
  ])
  func `a time in hours is repeated in milliseconds in the releases that can forget it`(
    release: String,
    property: String,
    expected: String
  ) throws {
    let outcome = try Scratch().run(
      ["compose", "-"],
      input: Data(profile(nodes: 1, release: release, "broker: {\(property)}").utf8)
    )
    let found = outcome.output.matches(of: /KAFKA_LOG_(R\w+_MS): (.*)/).map { "\($0.1) \($0.2)" }
    #expect(outcome.status == 0 && found.joined() == expected)
  }

  @Test(arguments: [("6.2.0", 3, 2), ("6.2.0", 1, 0), ("7.0.0", 3, 0)])
  func `REST Proxy and ksqlDB get acks=all where that is not their default`(release: String, nodes: Int, count: Int)
    throws
  {
    let text = profile(nodes: nodes, release: release, "services: [zookeeper, broker, rest-proxy, ksqldb-server]")
    let outcome = try Scratch().run(["compose", "-", "--node", "1"], input: Data(text.utf8))
    #expect(outcome.status == 0 && outcome.output.ranges(of: "_ACKS: all").count == count)
  }

  @Test(arguments: [
    ("depends_on: [db]", true), ("links: [db]", true), ("network_mode: 'service:db'", true),
    ("volumes_from: [db]", true), ("depends_on: [db], profiles: [local]", false),
    ("depends_on: {db: {condition: service_started, required: false}}", false),
  ])
  func `a running service cannot depend on a service with profiles`(_ keys: String, _ isRejected: Bool) throws {
    let file = """
      services:
        broker: {image: 'confluentinc/cp-kafka:8.3.0'}
        app: {image: 'app:1', \(keys)}
        db: {image: 'postgres:16.4', profiles: [local]}
      """
    #expect(
      try diagnostics("services: [broker]", upstream: file).contains { $0.id == "refused-by-compose" } == isRejected
    )
  }

  @Test(arguments: [("k-{id}.corp.local", true), ("k-{id}.LOCALHOST", true), ("k-{id}.local.example", false)])
  func `a domain that DNS does not serve gets a warning`(_ host: String, _ warns: Bool) {
    let start = "cluster: a\nrelease: 8.3.0\nnodes: {count: 3, host: "
    for text in ["'\(host)'}", "'k-{id}.example'}\nlisteners: [{name: A, port: 9092, advertise: '\(host)'}]"] {
      let ids = decide(Source(name: "t.yaml", text: start + text)).diagnostics.diagnostics.map(\.id)
      #expect(ids.contains("unresolved-host") == warns)
    }
  }

  @Test(arguments: [
    ("broker: {max.request.size: 1}", "producer setting"), ("broker: {max.message.bytes: 1}", "`message.max.bytes`"),
    ("broker: {retention.ms: 1}", "`log.retention.ms`"), ("retention.ms: 1", "`log.retention.hours`"),
    ("broker: {heap: 2g}", "`services.broker`"), ("KAFKA_NUM_PARTITIONS: 3", "`num.partitions`"),
    ("services: {broker: {KAFKA_OPTS: a}}", "`environment`"), ("instance: {size: 100}", "`data.volume`"),
  ])
  func `the help for a misplaced key leads to the right place`(_ more: String, _ place: String) {
    let text = profile(nodes: 3, release: "8.3.0", more)
    #expect(
      decide(Source(name: "t.yaml", text: text)).diagnostics.diagnostics.contains { $0.help?.contains(place) == true }
    )
  }
}
