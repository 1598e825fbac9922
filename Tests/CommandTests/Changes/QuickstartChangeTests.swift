import Foundation
import TestSupport
import Testing

/// What `render` says when somebody changes the running quickstart.
@Suite(.waiting) struct QuickstartChangeTests {
  /// Renders the quickstart, then once after each sed command, and returns the last outcome.
  private func render(after edits: String...) throws -> Outcome {
    let scratch = try Scratch(isAsShipped: true)
    try scratch.write(MarkdownPage.read("profiles/quickstart.yaml"), to: "a.yaml")
    var outcome = try scratch.shell("rm -r profiles; \"$PROGRAM\" render a.yaml")
    for edit in edits { outcome = try scratch.shell("sed -i '\(edit)' a.yaml && \"$PROGRAM\" render a.yaml") }
    return outcome
  }

  @Test func `a new cluster gets the file to paste, and how to admit an application`() throws {
    #expect(
      try render().output.hasPrefix(
        "output/quickstart: 1 node; next: paste output/quickstart/broker-1/user-data.yaml; output/quickstart/README.md has the steps\n"
          + "  To admit an application, add its security group"
      )
    )
  }

  @Test func `only a replacement changes the bootstrap address`() throws {
    #expect(try render(after: "s/t3.small/t3.medium/").output.contains("the bootstrap address changes"))
    let restart = try render(after: "s/num.partitions: 3/num.partitions: 6/")
    #expect(
      restart.output.contains("needs a restart") && !restart.output.contains("bootstrap") && restart.errors.isEmpty,
      "\(restart)"
    )
  }

  @Test func `growing is refused until the host name has a domain`() throws {
    let grow = "s/count: 1/count: 3\\n  zones: [us-east-1a, us-east-1b, us-east-1c]/"
    let refused = try render(after: grow)
    #expect(refused.status == 1 && refused.errors.contains("[unresolvable-host]"), "\(refused.errors)")
    let host = try #require(refused.errors.firstMatch(of: /`nodes.host: (.*?)`/)?.1)
    let grown = try render(after: "s/host: kafka-{id}/host: \(host)/", grow)
    #expect(grown.status == 0 && grown.output.contains("stage 1 of 3"), "\(grown.errors)")
  }

  @Test func `deleting the last plain entry of services names what still runs, and the advice removes it`() throws {
    let kept = try render(after: "/^  schema-registry:/d")
    #expect(kept.errors.contains("also runs `schema-registry`"), "\(kept.errors)")
    let list = try #require(kept.errors.firstMatch(of: /`(services: .*?)`/)?.1)
    let removed = try render(after: "/^  schema-registry:/d; /^  broker: {/d; s/^services:/\(list)/")
    #expect(
      removed.status == 0 && removed.output.contains("`schema-registry`") && !removed.errors.contains("also runs"),
      "\(removed)"
    )
  }

  @Test func `user-data that all brokers share needs no node`() throws {
    let scratch = try Scratch()
    let shared = try scratch.run(["render", "asg", "--stdout"])
    #expect(
      try shared.status == 0 && shared.output == scratch.run(["render", "asg", "--stdout", "--node", "2"]).output
    )
    #expect(try scratch.run(["render", "kraft-prod", "--stdout"]).status == 1)
  }

  @Test(arguments: ["quickstart", "kraft-dev", "prod"])
  func `plan, the README and the diagram list the ports that the operator opens to clients`(name: String) throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", name])
    let opened = try #require(try scratch.description(of: name).ports(openTo: "admitted")).map { "\($0)"[...] }.sorted()
    #expect(try scratch.run(["plan", name]).output.matches(of: /(\d+) for clients/).map(\.1).sorted() == opened)
    let (readme, diagram) = try (scratch.read("output/\(name)/README.md"), scratch.read("output/\(name)/topology.svg"))
    #expect(name == "quickstart" || readme.matches(of: /\| (\d+) \|[^|]*\| clients/).map(\.1).sorted() == opened)
    #expect(opened.allSatisfy { diagram.contains($0) })
  }
}
