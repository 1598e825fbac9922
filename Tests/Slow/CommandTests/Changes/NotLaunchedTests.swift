import Foundation
import TestSupport
import Testing

/// `--not-launched` allows any change until a launch is recorded.
@Suite(.waiting) struct NotLaunchedTests {
  /// Edits of `prod` that are rejected or staged for a running cluster, and harmless ones.
  private static let edits: [[String]] = [
    ["nodes.zones=[us-east-1a,us-east-1b,us-east-1c]"], ["nodes.count=1"], ["nodes.first_id=5"],
    ["nodes.host=b{id}.prod.internal", "delivery=[cloudformation]"], ["delivery=[terraform]"],
    ["data.mount=/srv/kafka"],
    ["data.owner=2000"], ["release=5.4.0"], ["cluster_id=KW5G_gHGGG2lmAZFYR_8Ww"], ["topics={orders: {partitions: 6}}"],
    ["broker.num.partitions=6"], ["data.volume.size=50"],
  ]

  private func render(_ edits: [String], _ more: [String] = [], in scratch: Scratch) throws -> Outcome {
    try scratch.run(["render", "prod", "--not-launched"] + edits.flatMap { ["--set", $0] } + more)
  }

  private func rendered() throws -> Scratch {
    let scratch = try Scratch()
    try #require(try render([], in: scratch).status == 0)
    return scratch
  }

  @Test(arguments: 1...3)
  func `it renders the same bytes over any previous output as into an empty directory`(seed: Int) throws {
    var generator = SeededGenerator(seed: UInt64(seed))
    let scratch = try Scratch()
    let first = ["9c89dd4", "a0ca915", nil][seed - 1].map {
      "cp -R '\(Scratch.checkout.path)/Tests/Released/\($0)/output' ."
    }
    #expect(try scratch.shell(first ?? "true").status == 0)
    for round in 1...3 {
      let edits = Self.edits.filter { _ in Int.random(in: 0..<3, using: &generator) == 0 }.flatMap(\.self)
      let outcome = try render(edits, in: scratch)
      #expect(outcome.status == 0, "\(edits): \(outcome.errors)")
      #expect(try render(edits, ["-o", "\(round)/output"], in: scratch).status == 0)
      // Only the `removed` blocks of Terraform's volumes remain of an earlier render.
      if try scratch.shell("grep -rqs 'from.*aws_ebs_volume' output/prod/terraform").status == 0 { continue }
      let isSame = try scratch.tree("output/prod") == scratch.tree("\(round)/output/prod")
      #expect(isSame, "\(edits)")
    }
  }

  @Test func `one note names the option, the reason and the remedy, and leaving the option out changes nothing`() throws
  {
    let scratch = try rendered()
    let errors = try render(Self.edits[0], in: scratch).errors.replacing("note: to fit EC2", with: "")
    #expect(
      errors.ranges(of: "note: `--not-launched` allows this change").count == 1 && errors.ranges(of: "note:").count == 1
    )
    #expect(errors.contains(/rejected for a running cluster: .*us-east-1/) && errors.contains("without that option"))
    #expect(!errors.contains("error:"))
    #expect(try !render(Self.edits[0] + ["broker.num.partitions=6"], in: scratch).errors.contains("not-launched"))
    let files = try scratch.tree("output")
    let again = ["render", "prod", "--set", Self.edits[0][0], "--set", "broker.num.partitions=6"]
    #expect(try scratch.run(again).output.contains("nothing changes"))
    #expect(try scratch.tree("output") == files)
  }

  @Test func `dropping the upstream file gives a note, which passes a strict check`() throws {
    let scratch = try Scratch(isAsShipped: true)
    try scratch.write("services: {broker: {image: 'confluentinc/cp-kafka:8.3.2'}}\n", to: "old.yml")
    #expect(try scratch.run(["init", "orders", "--dev"]).status == 0)
    #expect(try scratch.run(["render", "orders", "--upstream", "old.yml"]).status == 0)
    let outcome = try scratch.run(["render", "orders", "--strict", "--not-launched"])
    #expect(outcome.status == 0 && outcome.errors.contains("note: the previous render used `old.yml`"))
  }

  @Test(arguments: ["launched-in", "terraform/.terraform.lock.hcl", "terraform/terraform.tfstate"])
  func `a recorded launch refuses it`(sign: String) throws {
    let scratch = try rendered()
    try scratch.write("123456789012 ap-northeast-2\n", to: "output/prod/\(sign)")
    let refused = try render([], in: scratch)
    #expect(refused.status == 1 && refused.errors.contains("[launch-recorded]"))
    let outcome = try scratch.run(["render", "prod", "--set", Self.edits[0][0]])
    #expect(
      outcome.status == 1 && outcome.errors.contains("[zone-changed]") && !outcome.errors.contains("not-launched")
    )
  }

  @Test(arguments: ["render", "render --stdout --node 1", "check"])
  func `without it, even a stored draft is rejected, and told how to continue`(command: String) throws {
    let scratch = try rendered()
    let files = try scratch.tree("output")
    let outcome = try scratch.shell("$PROGRAM \(command) prod --set draft=true --set '\(Self.edits[0][0])'")
    #expect(outcome.status == 1 && outcome.bytes.isEmpty && outcome.errors.contains("[zone-changed]"))
    #expect(
      outcome.errors.hasPrefix("kafka-cloud-init: note: if no broker of cluster `prod` has ever run, add `--not-")
    )
    #expect(try scratch.tree("output") == files)
  }

  @Test(
    .enabled(if: works("script -qec true /dev/null"), "needs script"),
    arguments: [("y", 0), ("", 1), ("yesterday", 1)]
  )
  func `a terminal asks instead`(answer: String, status: Int32) throws {
    let scratch = try rendered()
    let outcome = try scratch.shell("echo \(answer) | script -qec '$PROGRAM render prod --set nodes.count=1' /dev/null")
    #expect(outcome.status == status && outcome.output.contains("no broker of `prod` has ever run? [y/N]"))
    #expect(scratch.exists("output/prod/broker-2") == (status == 1))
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
    let scratch = try Scratch()
    let zones = "  zones: [us-east-1a, us-east-1b, us-east-1c]\n"
    try scratch.write(
      scratch.read("profiles/kraft-dev.yaml").replacing("  count: 1\n", with: "  count: 1\n" + zones),
      to: "profiles/kraft-dev.yaml"
    )
    #expect(try scratch.run(["render", "kraft-dev"]).status == 0)
    var three = ["kraft-dev", "--set", "nodes.count=3"]
    #expect(try scratch.run(["check"] + three).errors.contains("add `--not-launched` to get the final files"))
    three.append("--not-launched")
    #expect(try scratch.run(["plan"] + three).output.hasPrefix("kraft-dev: 3 brokers"))
    #expect(
      try scratch.run(["render", "--stdout", "--encoding", "plain", "--node", "3"] + three).output.contains(
        "QUORUM_VOTERS"
      )
    )
  }

  @Test(arguments: ["8.3.0", "5.4.0"])
  func `an upgrade gets its route from check, and none from render`(release: String) throws {
    let scratch = try rendered()
    let errors = try scratch.run(["check", "prod", "--not-launched", "--set", "release=\(release)"]).errors
    #expect(try !render(["release=\(release)"], in: scratch).errors.contains("is at step"))
    #expect(
      errors.contains("kafka-cloud-init: note: output/prod is at step 1 of ")
        && errors.contains("remove `--not-launched`"),
      "\(errors)"
    )
  }

  @Test func `unchanged files still name the file to paste`() throws {
    #expect(try render([], in: rendered()).output.contains("paste output/prod/broker-1/user-data.gz.base64"))
  }
}
