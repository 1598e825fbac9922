import Foundation
import TestSupport
import Testing

/// What a render does over files that have another form, or that an earlier version of the program wrote.
@Suite(.waiting) struct ProgramUpgradeTests {
  private func scratch(_ lines: String, brokers: Int = 3, options: [String] = []) throws -> Scratch {
    let scratch = try Scratch()
    try scratch.write(
      """
      cluster: shop
      release: 8.3.0
      nodes: {count: \(brokers), host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}
      \(lines)

      """,
      to: "shop.yaml"
    )
    #expect(try scratch.run(["render", "./shop.yaml"] + options).status == 0)
    return scratch
  }

  /// Options that add topics whose names gzip can't shorten much.
  private func topics(_ count: Int) -> [String] {
    ["--set", "topics={\((0..<count).map { _ in "t\(UUID().uuidString): " }.joined(separator: ", "))}"]
  }

  private func render(_ scratch: Scratch, topics count: Int = 0) throws -> Outcome {
    let outcome = try scratch.run(["render", "./shop.yaml"] + (count == 0 ? [] : topics(count)))
    #expect(outcome.status == 0, "\(outcome.errors)")
    return outcome
  }

  @Test func `a change of form is reported once, with the file to paste`() throws {
    let scratch = try scratch(
      "delivery: [launch-template]",
      brokers: 1,
      options: ["--set", "user_data_form=text"]
    )
    let gzip = try render(scratch, topics: 92).errors
    #expect(gzip.contains("changes from plain to gzip+base64"), "\(gzip)")
    #expect(gzip.contains("use output/shop/broker-1/user-data.gz.base64 and select"))
    #expect(try !render(scratch, topics: 93).errors.contains("changes from"))
    #expect(try render(scratch, topics: 600).errors.contains("run `cluster.sh upload-bundle` first"))
    #expect(try !render(scratch).errors.contains("changes from"))
    let afresh = try scratch.run(["render", "./shop.yaml", "--not-launched"]).errors
    #expect(afresh.contains("changes from gzip+base64 with a bundle"))
    let text = try scratch.run(["render", "./shop.yaml", "--set", "user_data_form=text"]).errors
    #expect(text.contains("use output/shop/broker-1/user-data.yaml and clear"))
  }

  private static let commands = ["check", "diff", "plan", "compose --node 1", "render --stdout --node 1", "render"]

  @Test(arguments: [
    ("launch-template", "topics 600", "form-changed"),
    ("terraform", "topics 600", "form-changed"), ("cloudformation", "nodes.count=9", "bucket-needed"),
  ])
  func `every command warns if a running cluster outgrows its form, or newly needs a bucket`(
    delivery: String,
    change: String,
    id: String
  ) throws {
    let scratch = try scratch("delivery: [\(delivery)]\nservices: {controller: {on: [1, 2, 3]}, broker: {}}")
    let options = Int(change.dropFirst("topics ".count)).map(topics) ?? ["--set", change]
    func isWarned(by command: String) throws -> Bool {
      let errors = try scratch.run(command.components(separatedBy: " ") + ["./shop.yaml"] + options).errors
      return errors.split(separator: "\n").contains { $0.contains(": warning: ") && $0.hasSuffix("[\(id)]") }
    }
    #expect(try Self.commands.filter { try !isWarned(by: $0) } == [])
    #expect(try !isWarned(by: "check"))
  }

  @Test(arguments: [[], ["--not-launched"]])
  func `--stdout fails for a new bundle, until render has run or the profile names the form`(options: [String]) throws {
    let scratch = try scratch("delivery: [launch-template]")
    let profile = ["./shop.yaml"] + options + topics(600)
    let print = ["render", "--stdout", "--node", "1"] + profile
    for outcome in [try scratch.run(print), try scratch.run(print + ["--output", "empty"])] {
      #expect(outcome.status == 1 && outcome.bytes.isEmpty)
      #expect(outcome.errors.contains(/error: .*\[bundle-needed\]/))
    }
    #expect(try scratch.run(print + ["--set", "user_data_form=bundle"]).status == 0)
    #expect(try scratch.run(["render"] + profile).status == 0)
    #expect(try scratch.run(print).status == 0)
  }

  @Test(arguments: [("user_data_form: gzip", "plain"), ("user_data_form: text", "gzip+base64")], [false, true])
  func `a running cluster keeps a file to paste up to date, until the user deletes it`(
    earlier: (line: String, encoding: String),
    isIgnoredByGit: Bool
  ) throws {
    let scratch = try scratch("delivery: [launch-template]\n\(earlier.line)", brokers: 1)
    let found = try scratch.shell(
      """
      set -e
      render() { "$PROGRAM" render ./shop.yaml "$@" > /dev/null; }
      render --encoding \(earlier.encoding)
      \(isIgnoredByGit ? "rm output/shop/*/user-data.*" : "")
      render --set user_data_form=text
      base64 --decode output/shop/broker-1/user-data.gz.base64 | gunzip | cmp - output/shop/broker-1/user-data.yaml
      rm output/shop/*/user-data.gz.base64
      render --set user_data_form=text
      cd output/shop/broker-1 && echo user-data.*
      """
    )
    #expect(found.output == "user-data.yaml\n", "\(found.errors)")
  }

  @Test func `a role of the user's own is told about a new bundle`() throws {
    let errors = try render(scratch("delivery: [terraform]\ninstance: {profile: own}"), topics: 600).errors
    #expect(
      errors.contains(#/warning: .* with a bundle \[form-changed\]\n(.*\n){2} +help: .*ssm:GetParameter/#),
      "\(errors)"
    )
  }

  /// Versions 0.3 and 0.4.0 recorded no deny ACLs, and accepted the hash of an ACL file without them.
  @Test(arguments: [
    (#"s/\("fits.acls": "\)/\10badf00d /"#, true), (#"s/\(kafka-node\/acls": "\)/\1old/"#, true), ("", false),
  ])
  func `roll applies a deny ACL that nodes may lack, without a restart`(edit: String, isApplied: Bool) throws {
    let scratch = try scratch("delivery: [cloudformation]\nsecurity: {mechanism: PLAIN}")
    _ = try scratch.shell("sed -i -e '/\"denials\"/d' -e '\(edit)' output/shop/cluster.json")
    let output = try render(scratch).output
    #expect(
      output.contains("roll` applies the users and ACLs") == isApplied && !output.contains("needs a restart"),
      "\(output)"
    )
    #expect(try !scratch.read("output/shop/operator.json").contains("0badf00d"))
    #expect(try render(scratch).output.contains("nothing changes"))
  }

  @Test func `a Terraform configuration without the VPC's secondary blocks never gains them`() throws {
    let scratch = try scratch("delivery: [terraform]\nsecurity: {}")
    let root = "output/shop/terraform/main.tf.json"
    _ = try render(scratch)
    #expect(try scratch.read(root).contains("kafka.secondary_cidr_blocks :"))
    _ = try scratch.shell("jq 'del(.module.kafka.more_clients)' \(root) > edited; mv edited \(root)")
    for _ in 1...2 {
      _ = try render(scratch)
      #expect(try !scratch.read(root).contains("kafka.secondary_cidr_blocks :"))
    }
  }
}
