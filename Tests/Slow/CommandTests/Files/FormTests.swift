import Foundation
import TestSupport
import Testing

@testable import CommandTests

/// Which form the user-data of a spread of profiles takes.
///
/// A change that pushes one into a larger form breaks its users.
@Suite(.waiting) struct FormTests {
  private static let zones = "zones: [us-east-1a, us-east-1b, us-east-1c]"
  private static let one = "nodes: {count: 1, host: kafka.example.internal}"
  private static let three = "nodes: {count: 3, host: 'kafka-{id}.example.internal', \(zones)}"
  private static let pasted = "delivery: [launch-template]"
  private static let text = "user_data_form: text"
  private static let stack = "delivery: [cloudformation]"
  private static let id = "cluster_id: MkU3OEVBNTcwNTJENDM2Qg"
  private static let watched = "metrics: {}\nalarms: {email: ops@example.com}"

  private static func users(_ count: Int) -> String {
    "security:\n  users:\n"
      + (1...count).map { "    app\($0): [{topic: app\($0)-, prefix: true}, {group: app\($0)}]" }.joined(
        separator: "\n"
      )
  }

  private func render(_ release: String, _ lines: [String]) throws -> Scratch {
    let scratch = try Scratch()
    try scratch.write(
      (["cluster: orders", "release: \(release)"] + lines + [""]).joined(separator: "\n"),
      to: "orders.yaml"
    )
    let outcome = try scratch.run(["render", "./orders.yaml"])
    #expect(outcome.status == 0, "\(outcome.errors)")
    #expect(outcome.errors.contains("so the nodes download") == scratch.exists("output/orders/bundle.sh"))
    return scratch
  }

  /// The largest form of a rendered cluster's user-data, after checking that EC2 accepts each.
  private func form(in scratch: Scratch) throws -> String {
    let sizes = try scratch.shell(
      "for file in output/orders/broker*/launch-template.json; do jq -r .UserData $file | base64 --decode | wc -c; done"
    )
    #expect(try #require(sizes.output.split(separator: "\n").compactMap { Int($0) }.max()) <= 16_384)
    guard scratch.exists("output/orders/bundle.sh") else {
      let isCompressed = try scratch.shell("grep -q '\"UserData\": \"H4sI' output/orders/broker*/launch-template.json")
      return isCompressed.status == 0 ? "gzip" : "plain"
    }
    return "bundle"
  }

  @Test(arguments: [
    ("plain", "5.3.1", [one, pasted, text, "services: [zookeeper, broker]"]),
    ("gzip", "8.3.0", [one, pasted, id]),
    ("gzip", "5.3.1", [three, pasted, id, "instance: {type: r5.xlarge, operating_system: ubuntu-22.04}"]),
    ("gzip", "5.3.1", [three, pasted, "identity: volume"]),
    ("gzip", "5.3.1", [one, pasted, users(1)]),
    ("bundle", "8.3.0", [three, stack, id, watched]),
    ("bundle", "8.3.0", [three, stack, id, users(1)]),
    ("bundle", "8.3.0", [three, stack, users(200)]),
  ])
  func `a profile keeps its form`(form: String, release: String, lines: [String]) throws {
    #expect(try self.form(in: render(release, lines)) == form)
  }

  @Test(
    arguments: ["5.3.1", "7.9.0", "8.3.0"],
    [one, three, three + "\nidentity: volume", three + "\ninstance: {profile: own}"]
  )
  func `no combination of features is too large`(release: String, nodes: String) throws {
    let nodes = nodes.replacing("example.internal}", with: "example.internal, zones: [us-east-1a]}")
    #expect(
      try form(in: render(release, [nodes, Self.stack, Self.id, Self.watched, Self.users(100)])) == "bundle"
    )
  }

  /// A file of `count` random bytes in base64, which gzip shrinks to little more than `count` bytes.
  private static func ownFile(_ count: Int) -> String {
    var generator = SeededGenerator(seed: 1)
    let content = Data((0..<count).map { _ in UInt8.random(in: 0...255, using: &generator) }).base64EncodedString()
    return "cloud_config: {write_files: [{path: /etc/own, content: '\(content)'}]}"
  }

  /// Each size is a few hundred bytes more than version 0.3 accepted.
  @Test(arguments: [
    ([three, pasted], 10_300), ([one, pasted], 9_950), ([three, stack], 7_600), ([three, stack, watched], 2_900),
    ([three, stack, "identity: volume"], 7_150), ([three, stack, users(1)], 3_150),
  ])
  func `the profile's own files have more space than in version 0.3`(lines: [String], size: Int) throws {
    #expect(try form(in: render("8.3.0", lines + [Self.ownFile(size)])) == "bundle")
  }

  @Test func `user-data in gzip has no second encoded file`() throws {
    let nodes = Self.three.replacing("count: 3", with: "count: 17")
    let scratch = try render("8.3.0", [nodes, Self.stack, "data: {claim: false}", "services: [broker]", Self.text])
    #expect(try form(in: scratch) == "plain")
    let found = try scratch.shell(
      """
      {
        sed -n 's/^ *Gzip[0-9]*: //p' output/orders/cloudformation.yaml | base64 --decode
        "$PROGRAM" render dev --stdout --encoding gzip --set user_data_form=gzip
      } | gunzip | grep -oE 'gz.b64|run_steps..'
      """
    )
    #expect(!found.output.contains("b64") && found.output.ranges(of: "run_steps()").count == 2)
  }

  @Test(arguments: ["quickstart", "asg"]) func `the README's command detects a changed readable copy`(profile: String)
    throws
  {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", profile]).status == 0)
    let blocks = MarkdownPage(text: try scratch.read("output/\(profile)/README.md")).blocks
    try scratch.write(try #require(blocks.first { $0.text.contains("gunzip") }).text, to: "compare")
    let edit = "echo reboot | tee -a output/*/support.sh output/*/*/user-data.yaml > /dev/null"
    #expect(
      try scratch.shell("bash compare && echo same; \(edit); bash compare | grep -o reboot").output == "same\nreboot\n"
    )
  }

  @Test(arguments: [("", "plain"), ("user_data_form: gzip", "gzip"), (ownFile(4000), "gzip")])
  func `a running cluster stays text while that fits, unless the profile asks for another form`(
    line: String,
    form: String
  ) throws {
    let scratch = try render("8.3.0", [Self.one, Self.pasted, Self.text])
    try scratch.write(scratch.read("orders.yaml").replacing(Self.text, with: line), to: "orders.yaml")
    #expect(try scratch.run(["render", "./orders.yaml"]).status == 0)
    #expect(try self.form(in: scratch) == form)
  }

  @Test func `a running cluster keeps its form if git ignores the user-data`() throws {
    let scratch = try render("8.3.0", [Self.one, Self.pasted, Self.text])
    let outcome = try scratch.shell(
      """
      "$PROGRAM" render ./orders.yaml --encoding gzip && rm output/orders/*/user-data.* && sed -i /user_data_form/d orders.yaml &&
        "$PROGRAM" render ./orders.yaml
      """
    )
    #expect(try outcome.status == 0 && form(in: scratch) == "plain")
  }

  @Test(arguments: ["gzip", "gzip+base64"])
  func `user-data.yaml can still be pasted if gzip is only requested`(encoding: String) throws {
    let scratch = try Scratch()
    let found = try scratch.shell(
      """
      "$PROGRAM" render quickstart > /dev/null && mv output text && "$PROGRAM" render quickstart --encoding \(encoding) > /dev/null
      cmp {text,output}/quickstart/broker-1/user-data.yaml && echo same
      """
    )
    #expect(found.output == "same\n")
  }

  @Test func `all nodes use gzip if one of them needs it`() throws {
    let topics = "topics: {\((1...40).map { "events-\($0): " }.joined(separator: ", "))}"
    let scratch = try render("8.3.0", [Self.three, Self.pasted, Self.text, "services: [broker]", topics])
    for id in 1...3 { #expect(scratch.exists("output/orders/broker-\(id)/user-data.gz.base64")) }
  }

  @Test(arguments: ["identity: volume", "identity: fixed"])
  func `no value that may be secret is in the bundle`(identity: String) throws {
    let secrets = """
      broker: {sasl.oauthbearer.expected.issuer: hidden-1}
      checkout: {repository: 'https://git.example.com/hidden-2.git', ref: main}
      cloud_config: {runcmd: [echo hidden-3], write_files: [{path: /etc/own, content: hidden-4}]}
      services:
        broker:
        connect: {environment: {DB_PASSWORD: hidden-5}}
        own: {image: 'own:1', command: [run, hidden-6], files: {/etc/own.conf: hidden-7}}
      """
    let scratch = try render("8.3.0", [Self.three, Self.stack, identity, Self.watched, Self.users(100), secrets])
    #expect(try !scratch.read("output/orders/bundle.sh").contains("hidden-"))
    let kept = try scratch.shell("cat output/orders/broker*/user-data.yaml | grep -o 'hidden-.' | sort -u | wc -l")
    #expect(kept.output == "7\n")
  }

  @Test func `sixty brokers fit into one launch template`() throws {
    let nodes = Self.three.replacing("count: 3", with: "count: 60")
    let scratch = try render(
      "8.3.0",
      [nodes, "delivery: [terraform]", "identity: volume", Self.watched, Self.users(1)]
    )
    #expect(try form(in: scratch) == "bundle")
  }

  @Test func `a stack's user-data is printed without its bundle, which the stack stores`() throws {
    let outcome = try Scratch().shell(
      """
      "$PROGRAM" init orders --secure --zones us-east-1a,us-east-1b,us-east-1c
      sed -i /^user_data_form/d profiles/orders.yaml
      "$PROGRAM" render orders --stdout --node 1 --encoding plain
      """
    )
    #expect(outcome.status == 0 && outcome.output.contains("BUNDLE="), "\(outcome.errors)")
  }
}
