import Foundation
import TestSupport
import Testing

@Suite(.waiting) struct RenderTests {
  @Test func `writes the files of each node, and prints the next step`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "dev", "prod"])
    #expect(outcome.status == 0)
    #expect(
      try scratch.tree("output").keys.sorted() == [
        "dev",
        "dev/.gitattributes",
        "dev/README.md",
        "dev/broker-1",
        "dev/broker-1/docker-compose.yml",
        "dev/broker-1/launch-template.json",
        "dev/broker-1/user-data.gz.base64",
        "dev/broker-1/user-data.yaml",
        "dev/cluster.json",
        "dev/cluster.sh",
        "dev/iam",
        "dev/iam/developer.json",
        "dev/iam/operator.json",
        "dev/iam/session.json",
        "dev/iam/trust.json",
        "dev/index.html",
        "dev/operator.json",
        "dev/support.sh",
        "dev/topology.svg",
        "dev/variables.sh",
        "prod",
        "prod/.gitattributes",
        "prod/README.md",
        "prod/broker-1",
        "prod/broker-1/docker-compose.yml",
        "prod/broker-1/launch-template.json",
        "prod/broker-1/user-data.gz.base64",
        "prod/broker-1/user-data.yaml",
        "prod/broker-2",
        "prod/broker-2/docker-compose.yml",
        "prod/broker-2/launch-template.json",
        "prod/broker-2/user-data.gz.base64",
        "prod/broker-2/user-data.yaml",
        "prod/broker-3",
        "prod/broker-3/docker-compose.yml",
        "prod/broker-3/launch-template.json",
        "prod/broker-3/user-data.gz.base64",
        "prod/broker-3/user-data.yaml",
        "prod/cluster.json",
        "prod/cluster.sh",
        "prod/iam",
        "prod/iam/developer.json",
        "prod/iam/operator.json",
        "prod/iam/session.json",
        "prod/iam/trust.json",
        "prod/index.html",
        "prod/operator.json",
        "prod/support.sh",
        "prod/topology.svg",
        "prod/variables.sh",
      ]
    )
    let lines = outcome.output.split(separator: "\n")
    try #require(lines.count == 4)
    #expect(
      lines[0]
        == "output/dev: 1 node; next: run ./output/dev/cluster.sh launch, or `cluster.sh prepare` and paste output/dev/broker-1/user-data.gz.base64; output/dev/README.md has the steps"
    )
    #expect(lines[1].hasPrefix("  To admit an application, ") && lines[2].hasPrefix("output/prod: 3 nodes"))
  }

  @Test(arguments: ["new", "new/and/deeper", "new/", ".", "./new", "profiles/../new"])
  func `creates the --output directory and writes into it`(directory: String) throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "dev", "--output", directory])
    #expect(outcome.status == 0)
    #expect(
      try scratch.names("\(directory)/dev") == [
        ".gitattributes", "README.md", "broker-1", "cluster.json", "cluster.sh", "iam", "index.html", "operator.json",
        "support.sh",
        "topology.svg", "variables.sh",
      ]
    )
    #expect(!outcome.output.contains("//"))
    #expect(!scratch.exists("output"))
  }

  @Test func `a port opened by a variable is listed as localhost only`() throws {
    let scratch = try Scratch()
    let set = "services={broker: {environment: {KAFKA_JMX_PORT: 9101}}}"
    #expect(try scratch.run(["render", "kraft-dev", "--set", set]).status == 0)
    let readme = String(decoding: try scratch.data("output/kraft-dev/README.md"), as: UTF8.self)
    #expect(readme.contains("\n| 9101 | broker, KAFKA_JMX_PORT | localhost only |\n"))
    let plan = try scratch.run(["plan", "kraft-dev", "--set", set]).output
    #expect(plan.contains("\n  ports      also 9101 on 127.0.0.1 (broker, KAFKA_JMX_PORT)\n"))
  }

  @Test func `--output accepts an absolute path`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "dev", "-o", "\(scratch.url.path)/there"]).status == 0)
    #expect(
      try scratch.names("there/dev") == [
        ".gitattributes", "README.md", "broker-1", "cluster.json", "cluster.sh", "iam", "index.html", "operator.json",
        "support.sh",
        "topology.svg", "variables.sh",
      ]
    )
  }

  @Test(arguments: [1, 2, 3])
  func `--stdout prints the same user-data as the file, and writes nothing`(node: Int) throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "prod", "--node", "\(node)", "--stdout"])
    #expect(outcome.status == 0)
    #expect(!scratch.exists("output"))
    _ = try scratch.run(["render", "prod"])
    #expect(outcome.bytes == (try scratch.data("output/prod/broker-\(node)/user-data.gz.base64")))
  }

  @Test func `--stdout needs no --node when there is one node`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "quickstart", "--stdout"])
    #expect(outcome.status == 0)
    #expect(outcome.output.hasPrefix("#cloud-config\n"))
  }

  @Test(arguments: [
    (["render", "prod", "--stdout"], "the cluster has 3 nodes [which-node]", "select one with `--node`: 1, 2 and 3"),
    (["render", "prod", "--stdout", "--node", "4"], "unknown node `4` [unknown-node]", "valid ids: 1, 2 and 3"),
    (["render", "prod", "--stdout", "--node", "x"], "unknown node `x` [unknown-node]", "valid ids: 1, 2 and 3"),
    (["compose", "dev", "--node", "01"], "unknown node `01` [unknown-node]", "valid ids: 1"),
    (
      ["render", "prod", "dev", "--stdout", "--node", "1"],
      "`--stdout` prints one node, but 2 profiles were given [which-node]",
      "specify only one profile"
    ),
    (
      ["render", "dev", "--stdout", "--set", "nodes.count=99", "--set", "nodes.host=k{id}.example.com"],
      "the cluster has 99 nodes [which-node]", "select one with `--node`: 1 to 99"
    ),
  ])
  func `lists the valid ids when the node is missing or unknown`(
    arguments: [String],
    message: String,
    help: String
  ) throws {
    let outcome = try Scratch().run(arguments)
    #expect(outcome.status == 1)
    #expect(outcome.bytes.isEmpty)
    #expect(outcome.errors.hasSuffix("kafka-cloud-init: error: \(message)\n  help: \(help)\n"))
  }

  @Test(arguments: [
    ("plain", "yaml", "cat"), ("gzip", "gz", "gzip --decompress --stdout --no-name"),
    ("base64", "base64", "base64 --decode"), ("gzip+base64", "gz.base64", "base64 --decode | gzip --decompress"),
  ])
  func `each encoding decodes to the plain bytes with the usual tools`(
    encoding: String,
    fileExtension: String,
    decode: String
  ) throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "quickstart", "--encoding", encoding]).status == 0)
    let directory = "output/quickstart/broker-1"
    let plain = try scratch.data("\(directory)/user-data.yaml")
    #expect(try scratch.shell("< \(directory)/user-data.\(fileExtension) \(decode)").bytes == plain)
    let printed = try scratch.run(["render", "quickstart", "--stdout", "--node=1", "--encoding=\(encoding)"])
    #expect(printed.bytes == (try scratch.data("\(directory)/user-data.\(fileExtension)")))
    #expect(try scratch.read("output/quickstart/README.md").contains("`broker-1/user-data.\(fileExtension)`"))
    if encoding.contains("base64") { #expect(!printed.output.contains("\n")) }
  }

  @Test func `the gzip header has no file name or timestamp`() throws {
    let header = Array(try Scratch().run(["render", "dev", "--stdout", "--encoding", "gzip"]).bytes.prefix(8))
    #expect(header == [0x1F, 0x8B, 8, 0, 0, 0, 0, 0])
  }

  @Test func `reads a profile from standard input`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "-"], input: try scratch.data("profiles/dev.yaml"))
    #expect(outcome.status == 0)
    let tree = try scratch.tree("output")
    let named = try Scratch()
    _ = try named.run(["render", "profiles/dev.yaml"])
    #expect(tree == (try named.tree("output")))
  }

  @Test func `keeps the unmanaged settings of an upstream compose file`() throws {
    let scratch = try Scratch()
    let own = try scratch.run(["compose", "dev", "--node", "1"]).output
    try scratch.write(
      own.replacing("container_name: broker", with: "container_name: broker\n    tty: true"),
      to: "up.yml"
    )
    let outcome = try scratch.run(["render", "dev", "--upstream", "up.yml"])
    #expect(outcome.status == 0)
    #expect(try scratch.read("output/dev/broker-1/docker-compose.yml").contains("\n    tty: true\n"))
    #expect(try scratch.run(["compose", "dev", "--node", "1", "--upstream", "up.yml"]).output.contains("tty: true"))
  }

  @Test func `--set overrides a value without changing the profile`() throws {
    let scratch = try Scratch()
    let before = try scratch.data("profiles/prod.yaml")
    let arguments = ["render", "prod", "--set", "cluster=other", "--set", "nodes.count=1"]
    #expect(try scratch.run(arguments).status == 0)
    #expect(
      try scratch.names("output/other") == [
        ".gitattributes", "README.md", "broker-1", "cluster.json", "cluster.sh", "iam", "index.html", "operator.json",
        "support.sh",
        "topology.svg", "variables.sh",
      ]
    )
    #expect(try scratch.data("profiles/prod.yaml") == before)
  }

  @Test func `--delivery overrides the profile, and files of the previous format are removed`() throws {
    let scratch = try Scratch()
    try scratch.write(
      try scratch.read("profiles/prod.yaml").replacing("cluster: prod", with: "cluster: a"),
      to: "cluster.yaml"
    )
    #expect(try scratch.run(["render", "cluster.yaml", "--delivery", "terraform,cloudformation"]).status == 0)
    #expect(scratch.exists("output/a/terraform/main.tf.json"))
    #expect(scratch.exists("output/a/cloudformation.yaml"))
    let hand = try scratch.run(["render", "cluster.yaml", "--set", "data.claim=true"])
    #expect(hand.status == 0, "\(hand.errors)")
    #expect(
      try scratch.names("output/a")
        == [
          ".gitattributes", "README.md", "broker-1", "broker-2", "broker-3", "cluster.json", "cluster.sh", "iam",
          "index.html", "operator.json",
          "support.sh", "terraform",
          "topology.svg", "variables.sh",
        ]
    )
  }

  // MARK: Errors

  @Test func `errors in two profiles are reported in one run, and nothing is written`() throws {
    let scratch = try Scratch()
    for name in ["dev", "prod"] {
      let text = try scratch.read("profiles/\(name).yaml")
      try scratch.write(text.replacing("cluster: \(name)", with: "cluster: -\(name)"), to: "profiles/\(name).yaml")
    }
    let outcome = try scratch.run(["render", "dev", "prod"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "profiles/dev.yaml:3:10: error: invalid cluster name `-dev` for `cluster` [bad-cluster-name]\n"
      )
    )
    #expect(
      outcome.errors.contains(
        "profiles/prod.yaml:3:10: error: invalid cluster name `-prod` for `cluster` [bad-cluster-name]\n"
      )
    )
    #expect(!scratch.exists("output"))
  }

  @Test func `a missing profile doesn't hide the errors of another one`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: a\nrelease: 5.3.1\n", to: "profiles/bad.yaml")
    let outcome = try scratch.run(["render", "gone", "bad", "away"])
    #expect(outcome.status == 74)
    #expect(outcome.errors.contains("error: profile `profiles/gone.yaml` not found [no-such-profile]\n"))
    #expect(outcome.errors.contains("profiles/bad.yaml:1:1: error: missing required key `nodes` [missing-key]\n"))
    #expect(outcome.errors.contains("error: profile `profiles/away.yaml` not found [no-such-profile]\n"))
    #expect(!scratch.exists("output"))
  }

  @Test func `an error in the last profile leaves the first unwritten`() throws {
    let scratch = try Scratch()
    #expect(try scratch.run(["render", "dev", "prod", "--set", "nodes.count=0"]).status == 1)
    #expect(!scratch.exists("output"))
  }

  @Test func `two profiles with the same cluster name are rejected`() throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/dev.yaml"), to: "profiles/again.yaml")
    let outcome = try scratch.run(["render", "dev", "again"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "profiles/again.yaml:3:10: error: two profiles have the cluster name `dev` [duplicate-cluster]\n"
      )
    )
    #expect(!scratch.exists("output"))
  }

  @Test(arguments: ["terrafrom", "terraform]", "cloudformation,terrafrom"])
  func `an unknown --delivery value is a usage error`(forms: String) throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "prod", "--delivery", forms])
    #expect(outcome.status == 64)
    let wrong = forms.split(separator: ",").last ?? ""
    #expect(
      outcome.errors == """
        kafka-cloud-init: error: invalid value `\(wrong)` for `--delivery`: expected launch-template, autoscaling, terraform \
        or cloudformation [usage]
          help: did you mean `terraform`?

        """
    )
    #expect(!scratch.exists("output"))
  }

  @Test func `an error caused by --delivery points at the option's value`() throws {
    let scratch = try Scratch()
    let outcome = try scratch.run(["render", "dev", "--delivery", "launch-template,autoscaling"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        """
        --delivery:1:17: error: 
        """
      ),
      "\(outcome.errors)"
    )
    #expect(outcome.errors.contains("\n  launch-template,autoscaling\n                  ^~~~~~~~~~~\n"))
  }

  @Test(arguments: ["kraft-dev", "kraft-prod", "quickstart"])
  func `the first render of a shipped profile passes --strict, and its page shows no backtick`(name: String) throws {
    let scratch = try Scratch(isAsShipped: true)
    let outcome = try scratch.run(["render", name, "--strict"])
    #expect(outcome.status == 0 && !outcome.errors.contains("`delivery`"), "\(outcome.errors)")
    #expect(try !scratch.read("output/\(name)/index.html").contains(/<strong>[^<]*`/))
  }
}
