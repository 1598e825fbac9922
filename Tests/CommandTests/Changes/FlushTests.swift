import TestSupport
import Testing

/// Which clusters flush each write, and how running ones come to.
@Suite(.waiting) struct FlushTests {
  private let scratch: Scratch

  init() throws { scratch = try Scratch() }

  @discardableResult
  private func render(_ count: Int, zones: String = "", _ more: String = "") throws -> Outcome {
    let zones = zones.isEmpty ? "" : ", zones: [\(zones.map { "us-east-1\($0)" }.joined(separator: ", "))]"
    try scratch.write(
      """
      cluster: shop
      release: 8.3.0
      nodes: {count: \(count), host: 'kafka-{id}.shop.internal'\(zones)}
      delivery: [launch-template]
      \(more)
      """,
      to: "shop.yaml"
    )
    let outcome = try scratch.run(["render", "./shop.yaml"])
    try #require(outcome.status == 0, "\(outcome.errors)")
    return outcome
  }

  private func interval() throws -> Substring? {
    try scratch.read("output/shop/broker-1/docker-compose.yml").firstMatch(of: /FLUSH_INTERVAL_MESSAGES: (.*)/)?.1
  }

  /// Turns the output into that of a version without the repair and the flush.
  private func makeOld() throws {
    let edit =
      "sed -i '/KAFKA_LOG_FLUSH/d; s/repair_time_indexes/true/' output/shop/broker-*/{docker-compose.yml,user-data.yaml}"
      + " && rm output/shop/broker-*/launch-template.json"
    try #require(try scratch.shell(edit).status == 0)
  }

  @Test(arguments: [
    (1, "a", true), (2, "ab", true), (3, "", true), (3, "a", true), (3, "ab", false), (3, "abc", false), (5, "", true),
  ])
  func `a new cluster flushes unless three brokers span several zones`(count: Int, zones: String, flushes: Bool) throws
  {
    try render(count, zones: zones)
    #expect(try interval() == (flushes ? "1" : nil))
    #expect(try !render(count, zones: zones).errors.contains("unflushed-writes"))
    #expect(try interval() == (flushes ? "1" : nil))
  }

  @Test func `the profile and an upstream file can decline it`() throws {
    try render(1, "broker: {log.flush.interval.messages: 9223372036854775807}")
    #expect(try interval() == "9223372036854775807")
    try render(1)
    let broker = "{image: 'confluentinc/cp-kafka:8.3.0', environment: {KAFKA_LOG_FLUSH_INTERVAL_MESSAGES: 500}}"
    try scratch.write("services: {broker: \(broker)}", to: "c.yaml")
    _ = try scratch.run(["render", "./shop.yaml", "--upstream", "c.yaml"])
    #expect(try interval() == "500")
  }

  @Test func `three running brokers get no flush, but a warning until the profile decides`() throws {
    try render(3)
    try makeOld()
    for _ in 1...2 {
      #expect(try render(3).errors.contains("[unflushed-writes]"))
      #expect(try interval() == nil)
    }
    #expect(try !render(3, zones: "abc").errors.contains("[unflushed-writes]"))
  }

  @Test func `a broker without the repair needs a new instance for the flush, and keeps its launch hash`() throws {
    func launchHashes() throws -> Substring? {
      try scratch.read("output/shop/cluster.json").firstMatch(of: /"fits.launch": .*/)?.0
    }
    try render(1)
    let before = try #require(try launchHashes())
    try makeOld()
    #expect(
      try render(1).output.contains(
        "the change to `log.flush.interval.messages` (a flush of each write) needs a new instance"
      )
    )
    #expect(try launchHashes() == before)
  }

  @Test(arguments: [("", "needs a new instance"), ("fixed repair_time_indexes\n", "needs a restart")])
  func `a later flush needs a new instance until roll has brought the repair`(history: String, need: String) throws {
    try render(3, zones: "abc")
    try makeOld()
    try render(3, zones: "abc")
    try scratch.write("123456789012 us-east-1\n" + history, to: "output/shop/launched-in")
    #expect(try scratch.run(["render", "./shop.yaml", "--check"]).status == 0)
    #expect(try render(3, zones: "abc", "broker: {log.flush.interval.messages: 1}").output.contains(need))
  }

  @Test func `a growth into three zones ends the flush without an edit`() throws {
    try render(1, zones: "a")
    try render(3, zones: "abc")
    #expect(try interval() == "1")
    try scratch.write("123456789012 us-east-1\nstage 1 done\n", to: "output/shop/launched-in")
    try render(3, zones: "abc")
    #expect(try scratch.exists("output/shop/broker-3") && interval() == nil)
  }
}
