import Diagnostics
import TestSupport
import Testing

/// Help for an unknown name must be safe to follow.
@Suite struct SuggestionTests {
  private func help(_ more: String) -> String {
    let text = profile(nodes: 3, release: "8.3.0", more)
    return resolve(Source(name: "t.yaml", text: text)).diagnostics.compactMap(\.help).joined(separator: "\n")
  }

  @Test(arguments: [
    ("broker: {log.retention.days: 7}", "`log.retention.hours: 168`"),
    ("broker: {log.retention.seconds: 90}", "`log.retention.ms: 90000`"),
    ("broker: {offsets.retention.hours: 2}", "`offsets.retention.minutes: 120`"),
    ("broker: {log.retention.gb: 2}", "`log.retention.bytes: 2147483648`"),
    ("broker: {log.retention.hour: 2}", "did you mean `log.retention.hours`?"),
    ("broker: {log.retention.huors: 2}", "Its value is in hours"),
    ("broker: {memory: 4g}", "`services.broker.heap`"), ("broker: {replicas: 3}", "`default.replication.factor`"),
    ("retention: 7", "168 for 7 days"), ("backup: {retention: 7}", "`days`"),
    ("data: {volume: {sizeMB: 500}}", "in GiB"), ("services: {connect: {replicas: 2}}", "`on: [1, 2]`"),
    ("topics: {a: {config: {retention.hours: 168}}}", "`retention.ms: 604800000`"),
    ("topics: {a: {config: {log.retention.minutes: 1}}}", "`retention.ms: 60000`"),
    ("topics: {a: {config: {segment.mb: 100}}}", "`segment.bytes: 104857600`"),
    ("topics: {a: {config: {retention.size: 5}}}", "`retention.bytes` (in bytes)"),
    ("topics: {a: {config: {retention.ms: 6M}}}", "a whole number of milliseconds"),
    ("topics: {a: {retention: 7d}}", "`retention.ms: 604800000`"),
    ("topics: {a: {compression.type: lz4}}", "the topic's `config`"),
  ])
  func `a suggestion keeps the unit and the meaning`(_ more: String, _ expected: String) {
    #expect(help(more).contains(expected), "\(help(more))")
  }

  @Test(arguments: [
    "broker: {max.insync.replicas: 2}", "broker: {auto.create.topics.disable: true}",
    "topics: {a: {config: {min.message.bytes: 1}}}", "topics: {a: {config: {compaction.lag.ms: 1}}}",
  ])
  func `a setting with another meaning is not suggested`(_ more: String) {
    #expect(help(more).contains("in the Kafka documentation"), "\(help(more))")
  }
}
