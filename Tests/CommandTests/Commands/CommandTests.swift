import Foundation
import TestSupport
import Testing

@Suite(.waiting) struct PlanTests {
  @Test func `shows each node with its listeners, heaps and user-data size`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["plan", "prod"])
    #expect(outcome.status == 0)
    #expect(outcome.output.hasPrefix("prod: 3 brokers on Kafka 2.3.1 (Confluent Platform 5.3.1, "))
    #expect(outcome.output.contains("  kafka-1.example.internal:9092,kafka-2.example.internal:9092,"))
    for id in 1...3 {
      #expect(outcome.output.contains("\nbroker \(id)  kafka-\(id).example.internal  ap-northeast-2"))
    }
    let size = try scratch.run(["render", "prod", "--stdout", "--encoding", "gzip", "--node", "1"]).bytes.count
    #expect(outcome.output.contains("\(size) of 16384 bytes with gzip"))
    #expect(!scratch.exists("output"))
  }

  @Test(.enabled(if: isInstalled("jq"), "needs jq"))
  func `--json prints the same facts`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["plan", "prod", "--json"]).status == 0)
    let filter = "[.cluster, .user_data_limit, (.nodes | length), (.nodes[].id), .nodes[2].advertised_listeners[0]]"
    let read = try scratch.shell("\"$PROGRAM\" plan prod --json 2> /dev/null | jq --compact-output '\(filter)'")
    #expect(read.output == "[\"prod\",16384,3,1,2,3,\"PLAINTEXT://kafka-3.example.internal:29092\"]\n")
  }
}

@Suite(.waiting) struct CheckTests {
  @Test func `a valid profile prints only the warning about its release`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["check", "dev"])
    #expect(outcome.status == 0)
    #expect(outcome.output == "dev: no errors\n")
    #expect(outcome.errors.hasPrefix("profiles/dev.yaml:4:10: warning: release 5.3.1 has been out of support since"))
    #expect(outcome.errors.contains("\n  release: 5.3.1\n           ^~~~~\n  help: "))
    #expect(try scratch.names("") == ["profiles"])
  }

  @Test func `a profile without warnings also ends with no errors`() throws {
    let outcome = try Scratch().run(["check", "kraft-prod", "--set", "cluster=orders"])
    #expect(outcome.output == "orders: no errors\n" && !outcome.errors.contains("warning"))
  }

  @Test func `an invalid profile exits with status 1, and prints the line, a caret and help`() throws {
    let outcome = try Scratch().run(["check", "-"], input: Data("cluster: prod\nrelese: 5.3.1\n".utf8))
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        """
        <standard input>:2:1: error: unknown key `relese` [unknown-key]
          relese: 5.3.1
          ^~~~~~
          help: did you mean `release`?

        """
      )
    )
  }

  @Test(.enabled(if: isInstalled("jq"), "needs jq"))
  func `--json prints the diagnostics of all profiles`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: prod\nrelese: 5.3.1\n", to: "bad.yaml")
    #expect(try scratch.run(["check", "dev", "bad.yaml", "--json"]).status == 1)
    let filter = ".[] | [.severity, .id, .file, .line, .column]"
    let read = try scratch.shell("\"$PROGRAM\" check dev bad.yaml --json | jq --compact-output '\(filter)'")
    #expect(read.errors.isEmpty)
    #expect(read.output.contains("[\"warning\",\"end-of-support\",\"profiles/dev.yaml\",4,10]\n"))
    #expect(read.output.contains("[\"error\",\"unknown-key\",\"bad.yaml\",2,1]\n"))
  }

  @Test(.enabled(if: isInstalled("jq"), "needs jq"))
  func `--json stays JSON when a file is missing`() throws {
    let scratch = try Scratch()
    let read = try scratch.shell("\"$PROGRAM\" check prodd --json | jq --raw-output '.[].help'; echo ${PIPESTATUS[0]}")
    #expect(read.output == "did you mean `prod`?\n74\n")
  }

  @Test func `output rendered from an upstream file is checked against that file`() throws {
    let scratch = try Scratch()
    let profile = "cluster: c\nrelease: 8.3.0\nnodes: {count: 1, host: k.example}\nservices: {broker: , connect: }\n"
    try scratch.write(profile, to: "c.yaml")
    try scratch.write(
      """
      services:
        broker: {image: 'confluentinc/cp-kafka:8.3.0'}
        connect: {image: 'confluentinc/cp-kafka-connect:8.3.0', environment: {CONNECT_GROUP_ID: theirs}}

      """,
      to: "up.yml"
    )
    let rendered = try scratch.run(["render", "c.yaml", "--upstream", "up.yml"])
    #expect(rendered.status == 0, "\(rendered.errors)")
    #expect(try scratch.run(["check", "c.yaml"]).errors.contains("Connect would start with no connectors"))
    #expect(try scratch.run(["check", "c.yaml", "--upstream", "up.yml"]).status == 0)
    #expect(try scratch.run(["plan", "c.yaml", "--upstream", "up.yml"]).status == 0)
  }

  @Test func `a malformed --set is a usage error in every command`() throws {
    let scratch = try Scratch()
    for arguments in [["check", "dev"], ["diff", "dev"], ["plan", "dev"], ["compose", "dev", "--node", "1"]] {
      let outcome = try scratch.run(arguments + ["--set", "foo"])
      #expect(outcome.status == 64 && outcome.errors.contains("`--set foo` is not in the form PATH=VALUE"))
    }
    // A well-formed override with an unknown key is an error in the profile.
    #expect(try scratch.run(["check", "dev", "--set", "foo=1"]).status == 1)
  }

  @Test func `an invalid upstream compose file fails the render`() throws {
    let scratch = try Scratch()
    try scratch.write("services: [a]\n", to: "up.yml")
    #expect(try scratch.run(["render", "dev", "--upstream", "up.yml"]).status == 1)
    #expect(!scratch.exists("output"))
  }
}

@Suite(.waiting) struct ComposeTests {
  @Test func `prints the file that render writes, and nothing else`() throws {
    let scratch = try Scratch()
    _ = try scratch.run(["render", "prod"])
    let outcome = try scratch.run(["compose", "prod", "--node", "3"])
    #expect(outcome.status == 0)
    #expect(outcome.bytes == (try scratch.data("output/prod/broker-3/docker-compose.yml")))
  }
}

@Suite(.waiting) struct CatalogTests {
  @Test func `lists each release line with its details`() throws {
    let outcome = try Scratch().run(["catalog"])
    #expect(outcome.status == 0)
    #expect(outcome.output.hasPrefix("8.4.0 to 8.4.1: Kafka 4.4, Java Temurin 25; KRaft mode; supported until "))
    #expect(
      outcome.output.contains(
        "\n5.3.1 to 5.3.8: Kafka 2.3.1, ZooKeeper 3.4.14, Java Zulu 8; ZooKeeper mode; support ended "
      )
    )
    #expect(outcome.output.contains("\n  commit           61c0275eb401df0e1aeadb193411bb24b1a850ff\n"))
    #expect(outcome.output.contains("confluentinc/cp-kafka:5.3.8, Apache-2.0\n"))
    #expect(outcome.output.contains("\n  fault            7.9.0: Kafka rejects a controller listener on 0.0.0.0; "))
  }

  @Test(.enabled(if: isInstalled("jq"), "needs jq"))
  func `--json lists the releases`() throws {
    let filter = ".[] | select(.release == \"5.3.1\") | [.release, .kafka, .checkout.ref, .checkout.commit]"
    let read = try Scratch().shell("\"$PROGRAM\" catalog --json | jq --compact-output '\(filter)'")
    #expect(read.output == "[\"5.3.1\",\"2.3.1\",\"5.3.1-post\",\"22c78d174b0974e79910890866965fffd55caa52\"]\n")
  }
}

@Suite(.waiting) struct HelpTests {
  static let commands = [
    "render", "plan", "check", "compose", "diff", "verify", "catalog", "schema", "findings", "completion",
  ]

  @Test func `the top-level help lists every command`() throws {
    let outcome = try Scratch().run(["--help"])
    #expect(outcome.status == 0)
    #expect(outcome.errors.isEmpty)
    for command in Self.commands { #expect(outcome.output.contains("\n  \(command) ")) }
  }

  @Test(arguments: commands)
  func `every command has help, wherever --help appears`(command: String) throws {
    let scratch = try Scratch()
    let outcome = try scratch.run([command, "--help"])
    #expect(outcome.status == 0)
    #expect(outcome.errors.isEmpty)
    #expect(outcome.output.hasPrefix("Usage: kafka-cloud-init \(command)"))
    #expect(outcome == (try scratch.run(["help", command])))
    #expect(outcome == (try scratch.run([command, "operand", "-h"])))
  }

  @Test(arguments: commands)
  func `every option in a command's help is accepted`(command: String) throws {
    let scratch = try Scratch()
    let help = try scratch.run([command, "--help"]).output
    for option in help.matches(of: /\n +(?:-[a-z], )?(--[a-z-]+)/) where !["--help", "--version"].contains(option.1) {
      let outcome = try scratch.run([command, String(option.1), "auto"])
      #expect(!outcome.errors.contains("unknown option"), "\(option.1)")
    }
  }

  @Test(arguments: [[], ["render"], ["plan"]])
  func `without any profile, the help suggests init`(arguments: [String]) throws {
    let scratch = try Scratch()
    #expect(try scratch.shell("rm -r profiles").status == 0)
    let outcome = try scratch.run(arguments)
    #expect(outcome.status == 64)
    #expect(
      outcome.errors.hasSuffix("\n  help: run `kafka-cloud-init init` to create a profile\n"),
      "\(outcome.errors)"
    )
  }

  @Test func `without a command or profile, the help suggests an existing profile`() throws {
    let scratch = try Scratch()
    #expect(
      try scratch.run([]).errors == """
        kafka-cloud-init: error: no command given [usage]
          help: try `kafka-cloud-init plan asg`, or another name from profiles/; `kafka-cloud-init --help` lists all commands

        """
    )
    #expect(
      try scratch.run(["render"]).errors == """
        kafka-cloud-init: error: missing argument PROFILE [usage]
          help: try `kafka-cloud-init render asg`, or another name from profiles/

        """
    )
  }

  @Test func `--version prints the version and the commit`() throws {
    let outcome = try Scratch().run(["--version"])
    #expect(outcome.status == 0)
    let match = try #require(
      outcome.output.wholeMatch(of: /kafka-cloud-init \d+\.\d+\.\d+(?: \(([0-9a-f]{7,}(?:-dirty)?)\))?\n/)
    )
    let changes = try String(contentsOf: Scratch.checkout.appending(path: "CHANGELOG.md"), encoding: .utf8)
    let newest = try #require(changes.firstMatch(of: /\n## (\d+\.\d+\.\d+)/)).1
    #expect(outcome.output.hasPrefix("kafka-cloud-init \(newest)"), "CHANGELOG.md begins with another version")
    let header = Scratch.checkout.appending(path: "Sources/Support/CVersion/commit.h")
    let known = try? String(contentsOf: header, encoding: .utf8)
    #expect(match.1.map { "#define COMMIT \"\($0)\"\n" } == known)
  }

  @Test(arguments: [
    ([], "no command given"), (["rendr"], "unknown command `rendr`"), (["render"], "missing argument PROFILE"),
    (["plan", "dev", "prod"], "unexpected argument `prod`"),
    (["render", "dev", "--nod", "1"], "unknown option `--nod`"),
    (["compose", "kraft-prod"], "missing required option `--node`"),
    (["render", "dev", "--node", "1"], "option `--node` requires `--stdout`"),
    (["render", "dev", "--stdout", "--check"], "options `--stdout` and `--check` can't be used together"),
    (["render", "dev", "--output", ""], "option `--output` requires a value"),
    (
      ["render", "dev", "--encoding", "zip"],
      "invalid value `zip` for `--encoding`: expected plain, gzip, base64 or gzip+base64"
    ),
    (["catalog", "x"], "unexpected argument `x`"),
    (["verify", "dev", "--wait", "15"], "invalid duration `15` for `--wait`"),
    (["completion", "tcsh"], "invalid value `tcsh` for `SHELL`: expected bash, zsh or fish"),
  ])
  func `a usage error exits with status 64, and prints one line and one line of help`(
    arguments: [String],
    message: String
  ) throws {
    let outcome = try Scratch().run(arguments)
    #expect(outcome.status == 64)
    #expect(outcome.bytes.isEmpty)
    let lines = outcome.errors.split(separator: "\n")
    #expect(lines.count == 2)
    #expect(lines.first == "kafka-cloud-init: error: \(message) [usage]")
    #expect(lines.last?.hasPrefix("  help: ") == true)
  }
}
