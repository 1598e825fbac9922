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

  private static let fourCommands = ["mkfs.xfs -f", "/etc/fstab", "chown -R", "git checkout"]
  private static let mainSettings = [
    "DEVICE='/dev/sdf'", "MOUNT='/data'", "FSTAB_OPTIONS='defaults,noatime,nofail'", "OWNER='1",
    "REPOSITORY='https://github.com/confluentinc/", "COMMIT='", "DIRECTORY='cp-all-in-one",
  ]
  private static let zones = ["--zones", "us-east-1a,us-east-1b,us-east-1c"]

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
      "/usr/bin/python3 '\(Scratch.checkout.path)/Tests/Slow/CommandTests/Files/node_files.py' output/*"
    )
    let nodes = try JSONDecoder().decode([Node].self, from: found.bytes)
    #expect(!nodes.isEmpty && nodes.allSatisfy { $0.size <= 16_384 })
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
      [
        "core", "devices", "disk", "mount", "runner", "start", "stop", "room", "status", "blank", "election",
        "time-indexes",
      ]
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

  @Test(arguments: [
    ("--delivery launch-template --no-secure", "gzip"), ("--delivery launch-template", "bundle"),
    ("--delivery cloudformation --no-secure", "gzip"), ("--delivery terraform --no-secure", "gzip"),
    ("--delivery terraform", "bundle"), ("--asg --no-secure --hosted-zone Z0123456789ABCDEFGHIJ", "gzip"),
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

  @Test func `running nodes whose user-data lacked code get the advice about missing fixes`() throws {
    let found = try Scratch().shell(
      """
      count() { "$PROGRAM" render asg 2>&1 | grep -c 'blank volume can erase.*data-fix-pending'; }
      count; sed -i /wait_if_blank/d output/asg/brokers/user-data.yaml
      rm output/asg/brokers/launch-template.json; count; count
      """
    )
    #expect(found.output == "0\n1\n0\n")
  }

  @Test(arguments: [("0.13.0", true), ("0.14.0", false)])
  func `without the user-data files, the version that rendered them shows which fixes are missing`(
    version: String,
    isWarned: Bool
  ) throws {
    let found = try Scratch().shell(
      """
      "$PROGRAM" render prod > /dev/null 2>&1
      sed -i 's/"program": ".*"/"program": "\(version)"/' output/prod/cluster.json && rm output/prod/*/user-data.*
      "$PROGRAM" check prod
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
    let code = try render("quickstart", ["cloud_config={write_files: [{path: \(path), content: a}]}"])[0].code
    #expect(code.contains("/dev/stdin /etc/systemd/system/kafka-node.service") && !code.contains("/dev/stdin \(path)"))
  }

  @Test(arguments: ["asg", "dev", "kraft-dev", "kraft-prod", "prod", "quickstart"])
  func `a shipped profile has space for a fix, and is readable`(name: String) throws {
    for node in try render(name, in: Scratch(isAsShipped: true)) {
      #expect(node.size <= 16_384 - 1_000)
      #expect(node.form == (name == "quickstart" ? "text" : "gzip"))
      #expect((Self.fourCommands + ["KAFKA_ADVERTISED_LISTENERS:"]).allSatisfy(node.readable.contains))
      #expect(Self.mainSettings.filter { !node.readable.contains("\n    \($0)") } == [])
      if node.form == "gzip" {
        #expect(node.readable.contains("\n    step_start() {\n      ") && !node.readable.contains("gz+b64"))
      }
    }
  }

  @Test(arguments: ["--dev", "--brokers 1 --secure", "--asg --email a@example.com --release 5.3.1", "--asg --secure"])
  func `a new profile has space for a fix, and is indented`(options: String) throws {
    let scratch = try Scratch()
    _ = try scratch.run(
      ["init", "payments-production", "--zones", "us-east-1a"] + options.components(separatedBy: " ")
    )
    let node = try render("payments-production", in: scratch)[0]
    #expect(node.size <= 16_384 - 1_000 && node.readable.contains("\n    step_start() {\n      "))
  }

  @Test func `growing user-data passes through every packing, and keeps its whole header`() throws {
    var seen: [String] = []
    for (form, size) in [("text", 1)] + stride(from: 1, through: 15_001, by: 500).map({ ("gzip", $0) }) {
      let file = "cloud_config={write_files: [{path: /a, content: '\(Self.noise(size))'}]}"
      let node = try render("kraft-dev", ["services=[broker]", "user_data_form=\(form)", file])[0]
      let header = node.readable.split(separator: "\n").prefix { $0.hasPrefix("#") }
      #expect(
        header[2].contains(node.form == "text" ? "paste this file, and do not select" : "paste user-data.gz.base64")
      )
      #expect(header[3].hasPrefix("# Not for Auto Scaling") && header.last?.hasPrefix("# Troubleshooting") == true)
      let layout =
        node.code.contains("# Implements") ? "commented" : node.code.contains("step_units") ? "compact" : "plain"
      if seen.last != "\(node.form) \(layout)" { seen.append("\(node.form) \(layout)") }
    }
    #expect(seen == ["text compact", "gzip commented", "gzip plain", "gzip compact", "bundle plain", "bundle compact"])
  }

  /// With one more character, version 0.13 rejected the profile.
  @Test(arguments: [("", 16_039), ("security: {}", 14_985)])
  func `a stored profile that fills the last packing still renders`(line: String, size: Int) throws {
    let scratch = try Scratch()
    try scratch.write(
      """
      cluster: shop
      release: 8.3.0
      nodes: {count: 1, host: 'kafka-{id}.shop.internal'}
      delivery: [launch-template]
      cloud_config: {write_files: [{path: /a, content: '\(Self.noise(size))'}]}
      \(line)
      """,
      to: "shop.yaml"
    )
    #expect(try render("./shop.yaml", in: scratch)[0].form == "bundle")
  }
}
