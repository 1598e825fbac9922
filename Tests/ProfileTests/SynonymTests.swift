import Diagnostics
import TestSupport
import Testing

@testable import Profile

/// Help for users who write another tool's key names or use the wrong structure.
@Suite struct SynonymTests {
  @Test func `another tool's key gets a suggestion and its value is still validated`() {
    expect(
      "«cluster-name»: dev\n«Version»: 5.3.1\nnodes: {«hostname»: k.example, «replicas»: «x»}\n",
      gives: .error("unknown-key"),
      .error("unknown-key"),
      .error("unknown-key"),
      .error("unknown-key"),
      .error("wrong-type")
    )
  }

  @Test func `a mapping is not matched to a synonym for a number`() {
    expect(minimal + "«instances»: {type: m5.large}\n", gives: .error("unknown-key"))
  }

  @Test(arguments: [
    "brokers", "volume_size", "heap_size", "tls", "zookeeper", "instance-type", "log.retention.hours",
  ])
  func `a setting that belongs elsewhere gets help on where to put it`(_ word: String) {
    expect(minimal + "«\(word)»: 1\n", gives: .error("unknown-key"))
  }

  /// The example lines of the profile's only diagnostic.
  private func example(_ text: String) throws -> [String] {
    let found = diagnostics(of: minimal + text + "\n")
    #expect(found.count == 1)
    return try #require(found.first).example
  }

  @Test(arguments: [
    ("instance.type: m5.large", ["instance:", "  type: m5.large"]),
    ("instance.type: m5.large\ninstance.key_name: ops", ["instance:", "  type: m5.large", "  key_name: ops"]),
    ("data.volume.size: 200", ["data:", "  volume:", "    size: 200"]),
    ("data: {volume.size: 200}", ["volume:", "  size: 200"]),
    ("broker.log.retention.hours: 72", ["broker:", "  log.retention.hours: 72"]),
    ("services.connect.heap: 2g", ["services:", "  connect:", "    heap: 2g"]),
    ("instance-type: m5.large", ["instance:", "  type: m5.large"]),
    ("disk: 200", ["data:", "  volume:", "    size: 200"]),
  ])
  func `a dotted or misplaced key gets the nested YAML as an example`(
    _ text: String,
    _ lines: [String]
  )
    throws
  {
    #expect(try example(text) == lines)
  }

  @Test func `dotted keys cause a single error and their values are still validated`() {
    expect(
      "cluster: dev\nrelease: 5.3.1\n«nodes.count»: 1\nnodes.host: k.example\ninstance: {type: m5.large}\ninstance.memory: «lots»\n",
      gives: .error("unknown-key"),
      .error("bad-memory")
    )
  }

  @Test(arguments: [
    ("broker: {«heap»: 4g}", "heap"), ("broker: {«instance»: {type: m5.large}}", "instance"),
    ("broker: {«instance.type»: m5.large}", "instance.type"), ("broker: {«disk_size»: 100}", "disk_size"),
    ("services: {broker: {}, «heap»: 4g}", "heap"), ("cloud_config: {«key_name»: ops}", "key_name"),
  ])
  func `a profile key among user-defined names gets help on where to move it`(_ text: String, _ key: String) {
    expect(minimal + text + "\n", gives: .error("misplaced-key"))
  }

  @Test(arguments: [
    ("security: {users: {a: [{topic: a, type: deny}]}}", "denials are not supported"),
    ("security: {users: {a: [{topic: a, permission: Deny}]}}", "denials are not supported"),
    ("security: {users: {a: [{topic: a, type: allow}]}}", "every ACL allows"),
    ("security: {users: {a: [{topic: a, hosts: [10.0.0.1]}]}}", "hosts are not supported"),
    ("data: {volume: {id: a}}", "docs/move.md"), ("data: {snapshot_id: a}", "docs/move.md"),
    ("data: {volume: vol-1}", "docs/move.md"),
    ("data: {volume: {name: a}}", "allowed here"), ("topics: {a: {owner: b}}", "allowed here"),
    ("backup: {type: a}", "allowed here"), ("route53: {zone: a}", "allowed here"),
    ("listeners: [{name: A, port: 9092, encrypted: true}]", "allowed here"),
    ("cloud_config: {owner: a}", "remove the key"),
    ("instance: {count: 3}", "under `nodes`"), ("data: {volume: {owner: a}}", "under `data`"),
    ("services: {broker: {config: {}}}", "top-level `broker`"),
  ])
  func `a common word is moved only to a related section`(_ text: String, _ help: String) {
    let helps = diagnostics(of: minimal + text + "\n").compactMap(\.help)
    #expect(helps.contains { $0.contains(help) }, "\(helps)")
  }

  @Test func `a nested broker property gets its dotted name as a suggestion`() {
    expect(minimal + "broker: {log: «{»retention: {hours: 72}}}\n", gives: .error("wrong-type"))
  }

  @Test func `a service setting under environment gets a warning`() {
    expect(minimal + "services: {broker: {environment: {«heap»: 4g}}}\n", gives: .warning("misplaced-key"))
  }

  @Test func `a region key gets help pointing to zones`() {
    expect(minimal + "«region»: us-east-1\n", gives: .error("unknown-key"))
  }

  @Test func `an unknown Region gets a warning`() {
    expect(
      "cluster: dev\nrelease: 5.3.1\nnodes: {count: 1, host: a.example, zones: [us-west-2a, «us-west-3a»]}\n",
      gives: .warning("unknown-region")
    )
  }

  // MARK: Lookalike characters

  @Test(arguments: [
    "instance: {type: «“m5.large”»}", "instance: {type: «‘m5.large’»}", "instance: {type: «m5–large»}",
    "instance: {type: «m5.large\u{A0}»}", "instance: {type: «m5.large // small»}",
  ])
  func `a lookalike character is pointed out`(_ text: String) {
    expect(minimal + text + "\n", gives: .error("bad-instance-type"))
  }

  @Test func `a curly quote at the start of an unquoted value gets a warning`() {
    expect(minimal + "instance: {tags: {team: «“data”», note: '“so”'}}\n", gives: .warning("typographic-quotes"))
  }

  @Test func `every synonym resolves to an existing key`() {
    let paths = Set(Schema.paths)
    for (path, words) in Schema.synonymTable {
      #expect(paths.contains(path) || path == "broker.log.retention.hours", "\(path)")
      for word in words.split(separator: " ") {
        #expect(Schema.synonym(String(word), at: Schema.parent(of: path)) == path, "\(word)")
      }
    }
  }

  @Test(arguments: [
    "instance: «m5.large»", "data: {volume: «100GB»}", "data: «/kafka»", "data: «100»", "security: «true»",
  ])
  func `a scalar given for a mapping gets a mapping as a suggestion`(_ text: String) {
    expect(minimal + text + "\n", gives: .error("wrong-type"))
  }

  @Test func `dashes before the keys of a node pattern cause a single error`() {
    expect(
      "cluster: dev\nrelease: 8.3.0\nnodes:\n- «count»: 3\n- host: kafka-{id}.example\n",
      gives: .error("wrong-type")
    )
  }

  @Test func `comma-separated or misspelled values given for a list get a corrected list`() {
    expect(
      "cluster: dev\nrelease: 8.3.0\nnodes: {count: 1, host: k.example, zones: «'eu-west-1a, eu-west-1b'»}\n"
        + "delivery: «terrafrom»\n",
      gives: .error("wrong-type"),
      .error("wrong-type")
    )
  }

  @Test func `a shell variable in a host name gets the placeholder as a suggestion`() {
    expect(
      "cluster: dev\nrelease: 8.3.0\nnodes: {count: 1, host: «'k-${id}.example'»}\n",
      gives: .error("unknown-placeholder")
    )
  }

  @Test func `a Region given for a zone gets a zone as a suggestion`() {
    expect(
      "cluster: dev\nrelease: 8.3.0\nnodes: {count: 1, host: k.example, zones: [«eu-west-1»]}\n",
      gives: .error("bad-zone")
    )
  }
}
