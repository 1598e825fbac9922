import Foundation
import TestSupport
import Testing

/// Size decides how a node's files are encoded, and never what the node does.
@Suite(.waiting) struct PackingTests {
  private struct Node: Decodable {
    let size: Int
    let form, readable, code: String
    let files: [String: String]
  }

  private static let boundaries = ((try? MarkdownPage.read("Tests/Released/09d11dd/boundaries.txt")) ?? "")
    .matches(of: /(\S+) text (\d+)/).map { (String($0.output.1), Int($0.output.2) ?? 0) }
  private static let fourCommands = ["mkfs.xfs -f", "/etc/fstab", "chown -R", "git checkout"]
  private static let mainSettings = [
    "DEVICE='/dev/sdf'", "MOUNT='/data'", "FSTAB_OPTIONS='defaults,noatime,nofail'", "OWNER='1",
    "REPOSITORY='https://github.com/confluentinc/", "COMMIT='", "DIRECTORY='cp-all-in-one",
  ]
  private static let zones = ["--zones", "us-east-1a,us-east-1b,us-east-1c"]
  private static let crowded = [
    "user_data_form=text", "cloud_config={final_message: \(String(repeating: "a", count: 1500))}",
  ]

  /// Text that gzip can't shorten much.
  private static func noise(_ count: Int) -> String {
    var generator = SeededGenerator(seed: 1)
    return "x"
      + Data((0..<count).map { _ in UInt8.random(in: 0...255, using: &generator) }).base64EncodedString().prefix(
        count - 1
      )
  }

  private func render(_ profile: String, _ settings: [String] = [], in scratch: Scratch? = nil) throws -> [Node] {
    let scratch = try scratch ?? Scratch()
    let outcome = try scratch.run(["render", profile] + settings.flatMap { ["--set", $0] })
    try #require(outcome.status == 0, "\(outcome.errors)")
    let found = try scratch.shell(
      "/usr/bin/python3 '\(Scratch.checkout.path)/Tests/CommandTests/Files/node_files.py' output/*"
    )
    let nodes = try JSONDecoder().decode([Node].self, from: found.bytes)
    #expect(!nodes.isEmpty && nodes.allSatisfy { $0.size <= 16_384 })
    #expect(
      outcome.errors.contains("has the compose file encoded")
        != nodes[0].readable.contains("KAFKA_ADVERTISED_LISTENERS:")
    )
    return nodes
  }

  /// The functions that a file in `Steps` defines.
  private func functions(of part: String) throws -> [String] {
    try Scratch().shell("cat '\(Scratch.checkout.path)'/Sources/Generator/Bootstrap/Steps/*/\(part).sh").output
      .split(separator: "\n").filter { $0.hasSuffix("() {") }
      .map(String.init)
  }

  @Test(arguments: 1...24 as ClosedRange<UInt64>) func `every node has every function that its cluster needs`(
    seed: UInt64
  ) throws {
    var generator = SeededGenerator(seed: seed)
    func pick<Value>(_ values: Value...) -> Value { values[Int.random(in: values.indices, using: &generator)] }
    let name = String("payments-production-europe".prefix(pick(3, 8, 19, 26)))
    let (hasZooKeeper, isSecured, topics) = (pick(true, false), pick(true, false, false), pick(0, 1, 12, 60))
    let script = "#!/bin/bash\n# \(Self.noise(pick(10, 400, 2000, 6000)))\n"
    let scratch = try Scratch()
    try scratch.write(script, to: "site.sh")
    let nodes = try render(
      "kraft-prod",
      [
        "cluster=\(name)", "nodes.host=kafka-{id}.\(name).internal", "scripts=[site.sh]",
        "delivery=[\(pick("launch-template", "launch-template", "cloudformation", "terraform"))]",
        "topics={\((0..<topics).map { "events-\($0): {partitions: 6}" }.joined(separator: ", "))}",
      ] + (hasZooKeeper ? ["release=6.2.0", "services=[zookeeper, broker]"] : ["services=[controller, broker]"])
        + (isSecured ? ["security={}"] : []) + pick([], ["user_data_form=text"]),
      in: scratch
    )
    let parts =
      ["core", "devices", "disk", "mount", "runner", "start", "stop", "room", "status", "blank", "election"]
      + (hasZooKeeper ? ["blank-zookeeper", "ensemble"] : ["blank-kraft", "quorum"])
      + (isSecured ? ["keys", "renewal"] : [])
      + (topics > 0 ? ["topics"] : [])
    let needed = Set(try parts.flatMap(functions) + ["wait_if_blank", "lock_if_blank"])
    for node in nodes {
      #expect(needed.subtracting(node.code.split(separator: "\n").map { String($0.drop { $0 == " " }) }) == [])
      #expect((Self.fourCommands + Self.mainSettings).allSatisfy(node.readable.contains))
      #expect(node.files["/usr/local/lib/kafka-node/scripts/01-site.sh"] == script)
    }
  }

  @Test(arguments: boundaries) func `text stays text, and gzip does not become text`(profile: String, padding: Int)
    throws
  {
    let forms = try [padding, padding + 1].map {
      try render(
        profile.hasPrefix("profiles/") ? profile : "\(Scratch.checkout.path)/\(profile)",
        ["cloud_config={write_files: [{path: /a, content: '\(Self.noise($0))'}]}"]
      )[0].form
    }
    #expect(forms == ["text", "gzip"])
  }

  @Test(arguments: ["asg", "dev", "kraft-dev", "kraft-prod", "prod", "quickstart"])
  func `a shipped profile shows its compose file, the four commands and their values`(name: String) throws {
    for node in try render(name, in: Scratch(keepsDrafts: true)) {
      #expect(node.form == (name == "asg" ? "gzip" : "text"))
      #expect((Self.fourCommands + ["KAFKA_ADVERTISED_LISTENERS:"]).allSatisfy(node.readable.contains))
      #expect(Self.mainSettings.filter { !node.readable.contains("\n    \($0)") } == [])
    }
  }

  @Test func `support.sh completes node.env once, to what the gzip form writes`() throws {
    let scratch = try Scratch()
    let text = try render("prod", in: scratch)[0].files
    let whole = try #require(try render("prod", ["user_data_form=gzip"])[0].files["/etc/kafka-node/node.env"])
    let start = try #require(text["/etc/kafka-node/node.env"])
    try scratch.write(start, to: "node.env")
    try scratch.write(
      try #require(text["/etc/kafka-node/support.sh"]).replacing("/etc/kafka-node/node.env", with: "node.env"),
      to: "support.sh"
    )
    #expect(!start.contains("STEPS="))
    #expect(try scratch.shell("bash support.sh && bash support.sh && cat node.env").output == whole)
  }

  @Test(arguments: [
    ("--delivery launch-template", "text"), ("--delivery cloudformation", "gzip"), ("--delivery terraform", "gzip"),
    ("--delivery terraform --secure", "bundle"), ("--asg --hosted-zone Z0123456789ABCDEFGHIJ", "gzip"),
  ])
  func `a new profile keeps its form with a long name, twelve topics and a script`(options: String, form: String) throws
  {
    let (scratch, name) = (try Scratch(), "payments-production")
    _ = try scratch.run(["init", name] + Self.zones + options.components(separatedBy: " "))
    #expect(try scratch.read("profiles/\(name).yaml").contains("\nuser_data_form: \(form)\n"))
    try scratch.write(
      "dnf install -y amazon-cloudwatch-agent\nsystemctl enable --now amazon-cloudwatch-agent\n",
      to: "site.sh"
    )
    let topics = "topics={\((1...12).map { "events-\($0): {partitions: 6}" }.joined(separator: ", "))}"
    #expect(try render(name, [topics, "scripts=[site.sh]"], in: scratch)[0].form == form)
  }

  @Test func `a new secured profile for pasting needs no bundle`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(
      ["init", "orders", "--secure", "--delivery", "launch-template", "--cluster-id", "MkU3OEVBNTcwNTJENDM2Qg"]
        + Self.zones
    )
    #expect(try render("orders", in: scratch)[0].form == "gzip")
  }

  @Test func `the template of a new profile with alarms needs no S3 bucket`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(["init", "orders", "--email", "ops@example.com"] + Self.zones)
    #expect(try render("orders", in: scratch)[0].form == "gzip")
    #expect(try scratch.data("output/orders/cloudformation.yaml").count <= 51_200)
  }

  @Test func `cluster.sh, the state and diff read an encoded compose file`() throws {
    let scratch = try Scratch()
    try #require(try !render("prod", Self.crowded, in: scratch)[0].readable.contains("KAFKA_BROKER_ID"))
    let options = (Self.crowded + ["draft=false"]).map { "--set '\($0)'" }.joined(separator: " ")
    let found = try scratch.shell(
      """
      . '\(Scratch.checkout.path)/Sources/Operate/Operations/Commands/Core/rendered.sh'
      node=prod/broker-1
      embedded_compose_file 1 < output/$node/user-data.yaml | cmp - output/$node/docker-compose.yml && echo decoded
      hash=$(hash_user_data < output/$node/user-data.yaml)
      "$PROGRAM" render prod \(options) --set user_data_form=gzip -o other > /dev/null
      [ $hash = $(hash_user_data < other/$node/user-data.yaml) ] && echo same
      "$PROGRAM" diff prod \(options) --set broker.num.partitions=7 | grep -oE 'H4sI|PARTITIONS: 7'
      "$PROGRAM" render prod \(options) --set broker.num.partitions=7 > /dev/null
      grep -c "^EARLIER_USER_DATA=.*$hash" output/prod/cluster.sh
      """
    )
    #expect(found.output == "decoded\nsame\nPARTITIONS: 7\n1\n")
  }

  @Test func `running nodes whose user-data lacked code get the advice about missing fixes`() throws {
    let found = try Scratch().shell(
      """
      count() { "$PROGRAM" render asg --set draft=false 2>&1 | grep -c 'blank volume can erase.*data-fix-pending'; }
      count; sed -i /wait_if_blank/d output/asg/brokers/user-data.yaml; count; count
      """
    )
    #expect(found.output == "0\n1\n0\n")
  }

  @Test(arguments: [("0.7.0", true), ("0.8.0", false)])
  func `without the user-data files, the version that rendered them shows which fixes are missing`(
    version: String,
    isWarned: Bool
  ) throws {
    let found = try Scratch().shell(
      """
      "$PROGRAM" render prod --set draft=false > /dev/null 2>&1
      sed -i 's/"program": ".*"/"program": "\(version)"/' output/prod/cluster.json && rm output/prod/*/user-data.*
      "$PROGRAM" check prod --set draft=false
      """
    )
    #expect(found.status == 0 && found.errors.contains("[data-fix-pending]") == isWarned, "\(found.errors)")
  }

  @Test(arguments: [3, 9]) func `render reports a template that needs a bucket`(count: Int) throws {
    let outcome = try Scratch().run([
      "render", "kraft-prod", "--delivery", "cloudformation", "--set", "nodes.count=\(count)",
    ])
    #expect(outcome.status == 0 && outcome.errors.contains("--s3-bucket") == (count == 9))
  }

  @Test func `a unit that the profile replaces is not installed over it`() throws {
    let path = "/etc/systemd/system/kafka-room.service"
    let code = try render("kraft-dev", ["cloud_config={write_files: [{path: \(path), content: a}]}"])[0].code
    #expect(code.contains("/dev/stdin /etc/systemd/system/kafka-node.service") && !code.contains("/dev/stdin \(path)"))
  }

  /// What the text of broker 1 shows, in the order of importance, the notes of `render`, and the free bytes.
  private func shownParts(padding: Int) throws -> (parts: [Bool], notes: String, free: Int)? {
    let scratch = try Scratch()
    let outcome = try scratch.run([
      "render", "prod", "--set", "user_data_form=text", "--set", "nodes.count=1",
      "--set", "cloud_config={final_message: \(String(repeating: "a", count: padding))}",
    ])
    if scratch.exists("output/prod/broker-1/user-data.gz.base64") { return nil }
    let text = try scratch.read("output/prod/broker-1/user-data.yaml")
    #expect(text.utf8.count <= 16_384 && text.contains("\n# kafka-cloud-init: broker 1 of prod"))
    let parts = [
      "://kafka-1.example.internal:29092", "# Not for Auto Scaling", "KAFKA_BROKER_ID", "# Troubleshooting",
    ]
    return (parts.map(text.contains), outcome.errors, 16_384 - text.utf8.count)
  }

  @Test func `growing text gives up the least important part first, and a note names it`() throws {
    let notes = [
      "the advertised listeners", "the warning about Auto Scaling", "compose file encoded", "troubleshooting line",
    ]
    var (padding, seen) = (1, [[Bool]]())
    while let (parts, said, free) = try shownParts(padding: padding) {
      #expect(notes.map(said.contains) == parts.map { !$0 }, "\(padding): \(said)")
      if seen.last != parts { seen.append(parts) }
      padding += free + 1
    }
    #expect(
      seen == [
        [true, true, true, true], [true, true, true, false], [true, true, false, true], [true, true, false, false],
        [true, false, false, false], [false, false, false, false],
      ]
    )
  }

  @Test func `the header names the source of an address that is known only at boot`() throws {
    let node = try render(
      "quickstart",
      ["user_data_form=text", "cloud_config={final_message: \(String(repeating: "a", count: 4300))}"]
    )[0]
    #expect(
      node.readable.contains(/\n# Advertised listeners of broker 1: .*:\/\/<instance metadata local-ipv4>:9092/),
      "\(node.readable.prefix(400))"
    )
  }
}
