import Foundation
import TestSupport
import Testing

/// What a render does over files that have another form, or that an earlier version of the program wrote.
@Suite(.waiting) struct ProgramUpgradeTests {
  private func scratch(_ lines: String) throws -> Scratch {
    let scratch = try Scratch()
    try scratch.write(
      """
      cluster: shop
      release: 8.3.0
      nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}
      \(lines)

      """,
      to: "shop.yaml"
    )
    #expect(try scratch.run(["render", "./shop.yaml"]).status == 0)
    return scratch
  }

  private func render(_ scratch: Scratch, topics count: Int = 0) throws -> Outcome {
    let topics = (0..<count).map { _ in "t\(UUID().uuidString): " }.joined(separator: ", ")
    let outcome = try scratch.run(["render", "./shop.yaml"] + (count == 0 ? [] : ["--set", "topics={\(topics)}"]))
    #expect(outcome.status == 0, "\(outcome.errors)")
    return outcome
  }

  @Test(arguments: ["", "draft: true"])
  func `a change of form is reported once, with the file to paste`(draft: String) throws {
    let scratch = try scratch("delivery: [launch-template]\n\(draft)")
    let gzip = try render(scratch, topics: 92).errors
    #expect(gzip.contains("changes from plain to gzip+base64\n"), "\(gzip)")
    #expect(gzip.contains("use output/shop/broker-ID/user-data.gz.base64 and select"))
    #expect(try !render(scratch, topics: 93).errors.contains("changes from"))
    #expect(try render(scratch, topics: 600).errors.contains("run `cluster.sh upload-bundle` first"))
    #expect(try render(scratch).errors.contains("use output/shop/broker-ID/user-data.yaml and clear") == !draft.isEmpty)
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
    #expect(try !scratch.read("output/shop/cluster.sh").contains("0badf00d"))
    #expect(try render(scratch).output.contains("nothing changes"))
  }

  @Test func `a Terraform configuration without the VPC's secondary blocks never gains them`() throws {
    let scratch = try scratch("delivery: [terraform]")
    let root = "output/shop/terraform/main.tf.json"
    _ = try render(scratch)
    #expect(try scratch.read(root).contains("more_clients"))
    _ = try scratch.shell("jq 'del(.module.kafka.more_clients)' \(root) > edited; mv edited \(root)")
    for _ in 1...2 {
      _ = try render(scratch)
      #expect(try !scratch.read(root).contains("more_clients"))
    }
  }
}
