import Foundation
import TestSupport
import Testing

/// What `diff` and `render --check` show: each change once, then what the nodes need.
@Suite(.waiting) struct DiffTests {
  private func rendered(_ profile: String = "prod", _ more: [String] = []) throws -> Scratch {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", profile] + more).status == 0)
    return scratch
  }

  @Test(arguments: [["diff", "prod"], ["render", "prod", "--check"]])
  func `unchanged files print nothing and exit with status 0`(command: [String]) throws {
    let outcome = try rendered().run(command)
    #expect(outcome.status == 0)
    #expect(outcome.bytes.isEmpty)
  }

  @Test(arguments: [["diff", "kraft-prod"], ["render", "kraft-prod", "--check"]])
  func `changing one broker property fills one screen, which ends with the next step`(command: [String]) throws {
    let scratch = try rendered("kraft-prod")
    let before = try scratch.tree("output")
    let outcome = try scratch.run(command + ["--set", "broker.log.retention.hours=24"])
    #expect(outcome.status == 1)
    #expect(try scratch.tree("output") == before)
    #expect(
      outcome.output == """
        output/kraft-prod/broker-1/docker-compose.yml (same for brokers 2 and 3)
        @@ services: controller: environment @@
               KAFKA_MIN_INSYNC_REPLICAS: 2
               KAFKA_NUM_PARTITIONS: 3
               KAFKA_OFFSETS_RETENTION_MINUTES: 43200
        +      KAFKA_LOG_RETENTION_HOURS: 24
               KAFKA_HEAP_OPTS: -Xmx512m -XX:+ExitOnOutOfMemoryError
             ports: ['9093:9093']
             volumes:
        @@ services: broker: environment @@
               KAFKA_MIN_INSYNC_REPLICAS: 2
               KAFKA_NUM_PARTITIONS: 3
               KAFKA_OFFSETS_RETENTION_MINUTES: 43200
        +      KAFKA_LOG_RETENTION_HOURS: 24
               KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
             ports: ['29092:29092', '9092:9092']
             volumes:

        output/kraft-prod, also updated: broker-ID/user-data.yaml, broker-ID/user-data.gz.base64, broker-ID/launch-template.json, index.html and README.md (brokers 1, 2 \
        and 3)

        output/kraft-prod
          brokers 1, 2 and 3: the change to `controller` and `broker` needs a restart
          first: if you use a launch template other than `kraft-prod-broker-ID`, add a version to it with the user-data \
        output/kraft-prod/broker-ID/user-data.gz.base64
          next: brokers 1, 2 and 3: `./output/kraft-prod/cluster.sh roll` restarts the brokers one at a time
          without cluster.sh: follow "Change a setting" in docs/by-hand.md

        """
    )
  }

  @Test func `encoded user-data is compared decoded`() throws {
    let scratch = try rendered("prod", ["--encoding", "gzip+base64"])
    let outcome = try scratch.run([
      "render", "prod", "--check", "--encoding", "gzip+base64", "--set", "cloud_config.timezone=Asia/Seoul",
    ])
    #expect(outcome.status == 1)
    #expect(outcome.output.contains("output/prod/broker-1/user-data.yaml (same for brokers 2 and 3)\n"))
    #expect(outcome.output.components(separatedBy: "\n+timezone: Asia/Seoul\n").count == 2, "\(outcome.output)")
    #expect(outcome.output.contains("also updated: "))
  }

  @Test func `a change in only the encoded file is shown decoded`() throws {
    let scratch = try rendered("quickstart", ["--encoding", "base64"])
    let packed = "output/quickstart/broker-1/user-data.base64"
    let script =
      "base64 --decode \(packed) | sed 's/DEVICE=..dev.sdf./DEVICE=other/' | base64 --wrap=0 > x; mv x \(packed)"
    #expect(try scratch.shell(script).status == 0)
    let outcome = try scratch.run(["render", "quickstart", "--check", "--encoding", "base64"])
    #expect(outcome.output.hasPrefix("\(packed), /etc/kafka-node/node.env\n@@ line "))
    #expect(outcome.output.contains("\n-DEVICE=other\n+DEVICE='/dev/sdf'\n"), "\(outcome.output)")
  }

  /// A line with this many base64 characters in a row is not a hash or a path.
  private func hasBase64(_ text: String) -> Bool { text.contains(#/[A-Za-z0-9+/]{100}/#) }

  @Test(arguments: ["cloudformation", "terraform", "launch-template"], ["plain", "gzip+base64"])
  func `a change in user-data is never shown as base64`(delivery: String, encoding: String) throws {
    let options = ["--delivery", delivery, "--encoding", encoding]
    let scratch = try rendered("kraft-prod", options)
    let change = ["--set", "cloud_config.timezone=Asia/Seoul", "--set", "route53.zone_id=Z0123456789"]
    let output = try scratch.run(["render", "kraft-prod", "--check"] + options + change).output
    #expect(output.contains("\n+timezone: Asia/Seoul\n") && !hasBase64(output), "\(output.prefix(3_000))")
  }

  @Test func `gzip in a template is decoded when no other file shows the change`() throws {
    let delivery = ["--delivery", "cloudformation", "--set", "security={}"]
    let scratch = try rendered("kraft-prod", delivery)
    let file = "cloud_config.write_files=[{path: /etc/motd, content: hello}]"
    #expect(try scratch.run(["render", "kraft-prod", "-o", "other", "--set", file] + delivery).status == 0)
    #expect(try scratch.shell("cp other/kraft-prod/cloudformation.yaml output/kraft-prod").status == 0)
    let output = try scratch.run(["diff", "kraft-prod"] + delivery).output
    #expect(output.contains("/cloudformation.yaml, /etc/motd\n") && !hasBase64(output), "\(output.prefix(3_000))")
  }

  @Test(arguments: [("gz+b64", "gzip -n |"), ("b64", "")])
  func `an encoded entry of write_files is shown decoded, however short`(encoding: String, filter: String) throws {
    func override(_ text: String) throws -> [String] {
      let content = try Scratch().shell("echo \(text) | \(filter) base64 | tr -d '\\n'").output
      return ["--set", "cloud_config.write_files=[{path: /etc/motd, encoding: \(encoding), content: '\(content)'}]"]
    }
    let output = try rendered("kraft-dev", override("before")).run(["diff", "kraft-dev"] + override("after")).output
    #expect(output.contains(", /etc/motd\n@@ line 1 @@\n-before\n+after\n"), "\(output)")
  }

  @Test func `a change to one broker is shown with its path and keys`() throws {
    let scratch = try rendered()
    #expect(try scratch.shell("sed -i 's/Xmx512m/Xmx1g/' output/prod/broker-2/docker-compose.yml").status == 0)
    let outcome = try scratch.run(["diff", "prod"])
    let place = "output/prod/broker-2/docker-compose.yml\n@@ services: zookeeper: environment @@\n"
    #expect(outcome.output.contains(place), "\(outcome.output)")
  }

  @Test func `a broker that shares only part of a change is shown in full`() throws {
    let scratch = try rendered()
    let script =
      "sed -i s/Xmx512m/Xmx1g/ output/prod/broker-[123]/docker-compose.yml; "
      + "sed -i s/Xms1024m/Xms1g/ output/prod/broker-1/docker-compose.yml"
    #expect(try scratch.shell(script).status == 0)
    let outcome = try scratch.run(["diff", "prod"]).output
    #expect(
      outcome.contains("output/prod/broker-1/docker-compose.yml\n")
        && outcome.contains("\n-      KAFKA_HEAP_OPTS: -Xms1g ")
    )
    #expect(outcome.contains("\noutput/prod/broker-2/docker-compose.yml (same for broker 3)\n"), "\(outcome)")
  }

  @Test func `added and removed files are listed, not printed`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["diff", "dev"])
    #expect(outcome.status == 1)
    #expect(outcome.output.hasPrefix("output/dev, new: broker-ID/") && outcome.output.hasSuffix(" (broker 1)\n"))
    #expect(outcome.output.utf8.count < 350, "\(outcome.output)")
    #expect(!scratch.exists("output"))
    let less = try rendered().run(["diff", "prod", "--set", "nodes.count=1"])
    #expect(less.output.contains(#/\noutput/prod, removed: .* \(brokers 2 and 3\)\n/#), "\(less.output)")
  }

  @Test(arguments: [
    ("\u{0}\n", "␀"), ("\u{1B}[2J\n", "␛[2J"), ("\u{9B}2J\n", "\u{FFFD}2J"), ("e\u{301}\n", "e\u{301}"),
  ])
  func `control characters are shown, and never sent to the terminal`(end: String, shown: String) throws {
    let scratch = try rendered("dev")
    let path = "output/dev/README.md"
    try scratch.write(try scratch.read(path) + end, to: path)
    let outcome = try scratch.run(["diff", "dev"])
    #expect(outcome.status == 1)
    #expect(outcome.bytes.range(of: Data("\n-\(shown)\n".utf8)) != nil, "\(outcome.output)")
  }

  @Test(arguments: [("always", true), ("auto", false), ("never", false)])
  func `colours are used only on a terminal or with --color always`(when: String, isColored: Bool) throws {
    let outcome = try rendered().run(["diff", "prod", "--set", "broker.log.retention.hours=24", "--color", when])
    #expect(outcome.output.contains("\u{1B}[32m+") == isColored)
    #expect(outcome.output.contains("\u{1B}") == isColored)
  }

  @Test(.enabled(if: isInstalled("jq"), "needs jq"), arguments: ["diff", "render"])
  func `--json prints the action for each node, the steps and the files`(command: String) throws {
    let outcome = try rendered("kraft-prod").shell(
      "\"$PROGRAM\" \(command) kraft-prod --json --set broker.log.retention.hours=24 | jq -c "
        + "'.[] | [.folder, .refused, .nodes[1], (.steps | length), .files[1]]'"
    )
    #expect(
      outcome.output == """
        ["output/kraft-prod",false,{"id":2,"action":"restart","changes":[{"service":"controller"},{"service":"broker"}]},1,\
        {"path":"broker-1/user-data.gz.base64","change":"changed"}]

        """
    )
  }

  @Test func `a rejected change has no plan`() throws {
    let outcome = try rendered().run(["diff", "prod", "--json", "--set", "data.mount=/srv/kafka"])
    #expect(outcome.status == 1)
    #expect(
      outcome.output.contains("\"refused\": true,\n    \"nodes\": [],\n    \"steps\": [],\n"),
      "\(outcome.output)"
    )
  }

  @Test func `the user's own files are ignored`() throws {
    let scratch = try rendered()
    try scratch.write("mine", to: "output/prod/broker-1/notes.txt")
    try scratch.write("mine", to: "output/prod/broker-x/user-data.yaml")
    #expect(try scratch.run(["diff", "prod"]).status == 0)
  }

  @Test func `an error prints no partial diff`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["diff", "prod", "--upstream", "profiles/dev.yaml"])
    #expect(outcome.status == 1)
    #expect(outcome.bytes.isEmpty)
    #expect(outcome.errors.contains("error: "))
  }

  @Test func `a directory in place of a file is reported`() throws {
    let scratch = try Scratch()
    try scratch.write("", to: "output/dev/README.md/x")
    let outcome = try scratch.run(["diff", "dev"])
    #expect(outcome.status == 74)
    #expect(outcome.errors.contains("can't read output/dev/README.md: Is a directory [input-output]\n"))
  }
}
