import Foundation
import TestSupport
import Testing

/// A profile with `draft: true` can be edited freely until a launch is recorded.
@Suite(.waiting) struct DraftTests {
  /// Edits of `prod` that are rejected or staged for a running cluster, and harmless ones.
  private static let edits: [[String]] = [
    ["nodes.zones=[us-east-1a,us-east-1b,us-east-1c]"], ["nodes.count=1"], ["nodes.first_id=5"],
    ["nodes.host=b{id}.prod.internal", "delivery=[cloudformation]"], ["delivery=[terraform]"],
    ["data.mount=/srv/kafka"],
    ["data.owner=2000"], ["release=5.4.0"], ["cluster_id=KW5G_gHGGG2lmAZFYR_8Ww"], ["topics={orders: {partitions: 6}}"],
    ["broker.num.partitions=6"], ["data.volume.size=50"],
  ]

  private func render(_ edits: [String], _ more: [String] = [], in scratch: Scratch) throws -> Outcome {
    try scratch.run(["render", "prod"] + edits.flatMap { ["--set", $0] } + more)
  }

  private func rendered() throws -> Scratch {
    let scratch = try Scratch(keepsDrafts: true)
    try scratch.removePlacement()
    try #require(try render([], in: scratch).status == 0)
    return scratch
  }

  @Test(arguments: 1...3)
  func `a draft renders the same bytes over any previous output as into an empty directory`(seed: Int) throws {
    var generator = SeededGenerator(seed: UInt64(seed))
    let scratch = try Scratch(keepsDrafts: true)
    try scratch.removePlacement()
    let first = ["9c89dd4", "a0ca915", nil][seed - 1].map {
      "cp -R '\(Scratch.checkout.path)/Tests/Released/\($0)/output' ."
    }
    #expect(try scratch.shell(first ?? "true").status == 0)
    for round in 1...3 {
      let edits = Self.edits.filter { _ in Int.random(in: 0..<3, using: &generator) == 0 }.flatMap(\.self)
      let outcome = try render(edits, in: scratch)
      #expect(outcome.status == 0, "\(edits): \(outcome.errors)")
      #expect(try render(edits, ["-o", "\(round)/output"], in: scratch).status == 0)
      // Only the `removed` blocks of Terraform's volumes remain of an earlier draft.
      if try scratch.shell("grep -rqs 'from.*aws_ebs_volume' output/prod/terraform").status == 0 { continue }
      let isSame = try scratch.tree("output/prod") == scratch.tree("\(round)/output/prod")
      #expect(isSame, "\(edits)")
    }
  }

  @Test func `one note names the key, the reason and the remedy, and deleting the key changes nothing`() throws {
    let scratch = try rendered()
    let errors = try render(Self.edits[0], in: scratch).errors.replacing("note: to fit EC2", with: "")
    #expect(
      errors.ranges(of: "note: `draft: true` allows this change").count == 1 && errors.ranges(of: "note:").count == 1
    )
    #expect(errors.contains(/rejected for a running cluster: .*us-east-1a/) && errors.contains("delete `draft: true`"))
    #expect(!errors.contains("error:"))
    #expect(try !render(Self.edits[0] + ["broker.num.partitions=6"], in: scratch).errors.contains("draft"))
    try scratch.endDraft(of: "profiles/prod.yaml")
    let files = try scratch.tree("output")
    #expect(try render(Self.edits[0] + ["broker.num.partitions=6"], in: scratch).output.contains("nothing changes"))
    #expect(try scratch.tree("output") == files)
  }

  @Test func `dropping the upstream file gives a note, which passes a strict check`() throws {
    let scratch = try Scratch(keepsDrafts: true)
    try scratch.write("services: {broker: {image: 'confluentinc/cp-kafka:8.3.2'}}\n", to: "old.yml")
    #expect(try scratch.run(["init", "orders", "--dev"]).status == 0)
    #expect(try scratch.run(["render", "orders", "--upstream", "old.yml"]).status == 0)
    let outcome = try scratch.run(["render", "orders", "--strict"])
    #expect(outcome.status == 0 && outcome.errors.contains("note: the previous render used `old.yml`"))
  }

  @Test(arguments: ["launched-in", "terraform/.terraform.lock.hcl", "terraform/terraform.tfstate"])
  func `a launch ends the draft`(sign: String) throws {
    let scratch = try rendered()
    try scratch.write("123456789012 ap-northeast-2\n", to: "output/prod/\(sign)")
    let outcome = try render(Self.edits[0], in: scratch)
    #expect(outcome.status == 1 && outcome.errors.contains("[zone-changed]") && !outcome.errors.contains("draft"))
  }

  @Test func `without the key, a rejection starts with how to continue`() throws {
    let scratch = try rendered()
    try scratch.write("extends: prod.yaml\n", to: "profiles/mine.yaml")
    let outcome = try scratch.run(["render", "mine", "--set", Self.edits[0][0]])
    #expect(outcome.status == 1 && outcome.errors.contains("[zone-changed]"))
    #expect(outcome.errors.hasPrefix("kafka-cloud-init: note: if cluster `prod` isn't running, add `draft: true`"))
  }

  @Test func `damaged files are replaced, and the user's own are kept`() throws {
    let scratch = try rendered()
    let files = try scratch.tree("output/prod")
    for path in ["cluster.json", "cluster.sh", "broker-2/docker-compose.yml", "notes.txt"] {
      try scratch.write("<<<<<<< HEAD\n", to: "output/prod/\(path)")
    }
    #expect(try render([], in: scratch).status == 0)
    #expect(try scratch.tree("output/prod").filter { files[$0.key] != $0.value }.map(\.key) == ["notes.txt"])
  }

  @Test func `one broker becomes three at once`() throws {
    let scratch = try Scratch(keepsDrafts: true)
    try scratch.removePlacement()
    #expect(try scratch.run(["render", "kraft-dev"]).status == 0)
    let three = ["kraft-dev", "--set", "nodes.count=3"]
    #expect(try scratch.run(["plan"] + three).output.hasPrefix("kraft-dev: 3 brokers"))
    #expect(
      try scratch.run(["render", "--stdout", "--encoding", "plain", "--node", "3"] + three).output.contains(
        "QUORUM_VOTERS"
      )
    )
  }

  @Test func `init writes a draft`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["init", "orders", "--zones", "us-east-1a,us-east-1b,us-east-1c"]).status == 0)
    #expect(try scratch.run(["render", "orders"]).status == 0)
    #expect(try scratch.run(["render", "orders", "--set", "data.mount=/srv/kafka"]).status == 0)
  }

  @Test(arguments: ["8.3.0", "5.4.0"])
  func `an upgrade of a draft gets its route from check, and none from render`(release: String) throws {
    let scratch = try rendered()
    let errors = try scratch.run(["check", "prod", "--set", "release=\(release)"]).errors
    #expect(try !render(["release=\(release)"], in: scratch).errors.contains("is at step"))
    #expect(
      errors.contains("kafka-cloud-init: note: output/prod is at step 1 of ")
        && errors.contains("delete `draft: true`"),
      "\(errors)"
    )
  }

  @Test func `an unchanged draft still names the file to paste`() throws {
    #expect(try render([], in: rendered()).output.contains("paste output/prod/broker-1/user-data.gz.base64"))
  }
}
