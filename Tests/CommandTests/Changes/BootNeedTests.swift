import TestSupport
import Testing

/// Changes of the compose file that need a boot step or a login which a running node lacks.
@Suite(.waiting) struct BootNeedTests {
  private static let registry = "123456789012.dkr.ecr.ap-northeast-2.amazonaws.com"
  private static let broker = "services: {broker: {image: '\(registry)/cp-kafka:8.3.0'}}"
  private static let compose = "instance: {compose_image: '\(registry)/compose:2'}"

  @Test(arguments: [
    ("", broker, true), ("", compose, true), (broker, broker.replacing("1234", with: "4321"), true),
    ("services: [broker]", "services: [broker, schema-registry]", true),
    ("listeners: [{name: PLAINTEXT, port: 9092}]", "listeners: [{name: PLAINTEXT, port: 9192}]", true),
    (broker, broker.replacing("/cp-", with: "/other/cp-"), false), (compose, "\(compose)\n\(broker)", false),
    (broker, "", false),
    ("services: [broker, schema-registry]", "services: [broker, schema-registry, rest-proxy]", false),
  ])
  func `only a new need replaces the instances, and only once`(old: String, new: String, replaces: Bool) throws {
    let head = profile("a", release: "8.3.0", "").replacing("count: 3", with: "count: 1")
    let scratch = try rendered(head + old)
    let running = try #require(NodeSettings.all(of: "a", in: scratch)["1"])
    try scratch.write(head + new, to: "cluster.yaml")
    let outcome = try scratch.run(["render", "cluster.yaml"])
    #expect((outcome.output + outcome.errors).contains(replaces ? "needs a new instance" : "needs a restart"))
    #expect(try #require(NodeSettings.all(of: "a", in: scratch)["1"]).replaces(running) == replaces)
    let manifest = try scratch.read("output/a/cluster.json")
    #expect(
      try scratch.run(["render", "cluster.yaml"]).status == 0 && scratch.read("output/a/cluster.json") == manifest
    )
  }

  @Test func `removing security replaces the instances, which could no longer renew their certificates`() throws {
    let head = profile("a", release: "8.3.0", "services: [controller, broker]\n")
    let scratch = try rendered(head + "security: {plaintext: everybody}")
    try scratch.write(head, to: "cluster.yaml")
    let plan = try scratch.run(["render", "cluster.yaml", "--json"]).output
    #expect(plan.ranges(of: #""action": "replacement""#).count == 3, "\(plan)")
  }

  @Test func `a missing boot fix is a note, once, and restarts nothing`() throws {
    let scratch = try rendered(profile("a", release: "8.3.0", "security: {}\nuser_data_form: bundle"))
    let outcome = try scratch.shell(
      """
      sed -i /restrict_directories/d output/a/bundle.sh
      for _ in 1 2; do "$PROGRAM" render cluster.yaml 2>&1 | grep -oE 'note: output/a.* lacks a fix|needs a (restart|new instance)'; done
      """
    )
    #expect(outcome.output == "note: output/a: the previous user-data lacks a fix\n")
  }
}
