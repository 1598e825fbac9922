import Foundation
import Operations
import TestSupport
import Testing

/// Topics in the output directory, and what `diff` and `render` report about a change.
@Suite(.waiting) struct TopicChangeTests {
  private func write(_ topics: String, in scratch: Scratch) throws {
    try scratch.write(
      "extends: profiles/kraft-prod.yaml\ncluster: shop\ntopics: {\(topics)}\nbroker: {num.partitions: 1}\n",
      to: "shop.yaml"
    )
  }

  private func rendered(_ topics: String) throws -> Scratch {
    let scratch = try Scratch()
    try write(topics, in: scratch)
    #expect(try scratch.run(["render", "./shop.yaml"]).status == 0)
    return scratch
  }

  @Test func `only the first node gets the topics, and only a cluster with topics can apply them`() throws {
    let scratch = try rendered("a: {}")
    let line = "a --partitions 1 --replication-factor 3\n"
    #expect(try scratch.read("output/shop/topics") == line)
    #expect(try scratch.read("output/shop/broker-1/user-data.yaml").contains(line))
    #expect(try !scratch.read("output/shop/broker-2/user-data.yaml").contains(line))
    let (with, without) = try (scratch.description(of: "shop"), rendered("").description(of: "shop"))
    #expect(with.topics?.areDeclared == true && with.nodeScript.contains("\nplan_topics()"))
    #expect(without.topics == nil && !without.nodeScript.contains("plan_topics"))
  }

  /// `support.sh` has only the boot steps that a cluster needs, because the size of user-data is limited.
  @Test(arguments: [("a: {}", []), ("", ["support.sh"])])
  func `a new topic changes no file of code, except that the first adds its boot step`(
    before: String,
    changed: [String]
  ) throws {
    let scratch = try rendered(before)
    func code() throws -> [String: Data] {
      try scratch.tree("output/shop").filter { $0.key.hasSuffix(".sh") || $0.value.starts(with: "#!".utf8) }
    }
    let old = try code()
    try write(before.isEmpty ? "b: {}" : "\(before), b: {}", in: scratch)
    #expect(try scratch.run(["render", "./shop.yaml"]).status == 0)
    #expect(try scratch.read("output/shop/topics").contains("b --partitions"))
    let new = try code()
    #expect(Set(old.keys).isSuperset(of: ["cluster.sh", "support.sh", "variables.sh"]))
    #expect(Set(old.keys).union(new.keys).filter { old[$0] != new[$0] } == Set(changed))
  }

  @Test func `topics that do not fit into the user-data go into the bundle`() throws {
    var generator = SeededGenerator(seed: 1)
    let names = (0..<900).map { _ in "t\(UInt64.random(in: 0 ... .max, using: &generator))" }
    let scratch = try rendered(names.map { "\($0): {}" }.joined(separator: ", "))
    #expect(try scratch.read("output/shop/bundle.sh").contains(names[899]))
    #expect(try !scratch.read("output/shop/broker-1/user-data.yaml").contains(names[899]))
  }

  @Test(arguments: ["", "a: {config: {segment.ms: 5}}"])
  func `a change is listed, and needs no restart and no new instance`(before: String) throws {
    let scratch = try rendered(before)
    func hashes() throws -> [String] {
      let description = try scratch.description(of: "shop")
      return [description.launchHashes, description.fileHashes ?? ""]
    }
    let accepted = try hashes()
    try write("a: {partitions: 2, config: {retention.ms: 9000}}", in: scratch)
    let changes = "partitions from 1 to 2; retention.ms from the default to 9000; segment.ms from 5 to the default"
    let plan = try scratch.run(["diff", "./shop.yaml"]).output
    #expect(
      plan.contains("\n  topic a: \(before.isEmpty ? "new" : changes)\n")
        && plan.contains("\n  next: `./output/shop/cluster.sh roll` applies")
    )
    #expect(try scratch.run(["render", "./shop.yaml"]).status == 0)
    #expect(try hashes() == accepted && !accepted.contains(""))
  }

  @Test func `fewer partitions are refused until the topic's line is deleted`() throws {
    let scratch = try rendered("a: {partitions: 60}")
    try write("a: {partitions: 6}", in: scratch)
    let outcome = try scratch.run(["check", "./shop.yaml"])
    #expect(
      outcome.status == 1 && outcome.errors.contains(/shop.yaml:3:26: error: .* from 60 to 6 \[fewer-partitions\]/)
    )
    try scratch.write("", to: "output/shop/topics")
    #expect(try scratch.run(["render", "./shop.yaml"]).status == 0)
  }

  @Test(arguments: [
    ("retention.ms=1000", true), ("retention.ms=-1", false), ("retention.bytes=100", true),
    ("cleanup.policy=compact", true), ("cleanup.policy=delete", false),
  ])
  func `a change that deletes records gets a warning`(setting: String, warns: Bool) throws {
    let scratch = try rendered("a.b: {config: {retention.ms: 5000}}")
    let outcome = try scratch.run(["check", "./shop.yaml", "--set", "topics.a.b.config.\(setting)"])
    #expect(outcome.status == 0 && outcome.errors.contains("[retention-lowered]") == warns, "\(outcome.errors)")
  }

  @Test func `plan reports a longer topic retention, and a cost for volumes that are too small`() throws {
    let scratch = try rendered("a: {config: {retention.ms: 31536000000}}, b: {config: {retention.ms: 1000}}")
    let plan = try scratch.run(["plan", "./shop.yaml", "--rate", "2m"]).output
    #expect(plan.contains("because of the longer retention of a\n"))
    #expect(plan.contains("for the real cost, add --set data.volume.size=1667\n"))
  }

  @Test func `a topic that leaves the profile gets a warning`() throws {
    let scratch = try rendered("a: {}")
    try write("", in: scratch)
    let outcome = try scratch.run(["render", "./shop.yaml"])
    #expect(outcome.status == 0 && outcome.errors.contains("[removed-topic]") && !scratch.exists("output/shop/topics"))
  }

  @Test func `the example that init writes is valid without its comment signs`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["init", "shop"]).status == 0)
    let profile = try scratch.read("profiles/shop.yaml").replacing("# topics:\n# ", with: "topics:\n")
    try scratch.write(profile, to: "profiles/shop.yaml")
    #expect(try scratch.run(["render", "shop"]).status == 0)
    #expect(try scratch.read("output/shop/topics").hasPrefix("events --partitions 6 "))
  }

  @Test func `a list of topics is the mapping with the defaults`() throws {
    let scratch = try Scratch()
    for (directory, topics) in [("list", "[a, b.c]"), ("mapping", "{a: , b.c: {}}")] {
      try #require(
        try scratch.run(["render", "kraft-prod", "-o", "\(directory)/output", "--set", "topics=\(topics)"]).status == 0
      )
    }
    #expect(try scratch.tree("list") == scratch.tree("mapping"))
  }

  @Test(arguments: [("[a, a]", "1:12"), ("[a, '*']", "1:12"), ("[a, {b: {partitions: 2}}]", "1:12"), ("a", "1:8")])
  func `a wrong list of topics is an error at its item`(topics: String, place: String) throws {
    let outcome = try Scratch().run(["check", "kraft-prod", "--set", "topics=\(topics)"])
    #expect(outcome.status == 1 && outcome.errors.contains("--set:\(place): error: "), "\(outcome.errors)")
  }

  @Test func `plan and the README list the topics`() throws {
    let (scratch, options) = (
      try Scratch(), ["kraft-prod", "--set", "topics={bills: {partitions: 6, config: {retention.ms: 86400000}}}"]
    )
    #expect(
      try scratch.run(["plan"] + options).output.contains(
        "  topics     bills: 6 partitions, replication factor 3, retention.ms=86400000\n"
      )
    )
    #expect(try scratch.run(["plan", "--json"] + options).output.contains(/"name": "bills",\s*"partitions": 6/))
    _ = try scratch.run(["render"] + options)
    #expect(
      try scratch.read("output/kraft-prod/README.md").contains(
        "\n| `bills` | 6 | 3 | `retention.ms=86400000` |\n\nBrokers"
      )
    )
  }
}
