import Foundation
import TestSupport
import Testing

@Suite(.waiting) struct ExtendsTests {
  @Test func `a base path is relative to the extending file, not the working directory`() throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/prod.yaml"), to: "common/bases/prod.yaml")
    try scratch.write("extends: bases/prod.yaml\nnodes: {count: 5}\n", to: "common/five.yaml")
    try scratch.write("extends: ../common/five.yaml\ncluster: mine\n", to: "team/mine.yaml")
    for (directory, path) in [("", "team/mine.yaml"), ("team", "mine.yaml"), ("common/bases", "../../team/mine.yaml")] {
      let outcome = try scratch.run(["render", path, "--output", "out"], in: directory)
      #expect(outcome.status == 0)
      #expect(try scratch.names("\(directory)/out/mine").count == 15)
    }
  }

  @Test func `an absolute base path is used as is, and standard input resolves against the working directory`() throws {
    let scratch = try Scratch()
    let path = "\(scratch.url.path)/profiles/dev.yaml"
    #expect(try scratch.run(["check", "-"], input: Data("extends: \(path)\n".utf8), in: "profiles").status == 0)
    #expect(try scratch.run(["check", "-"], input: Data("extends: profiles/dev.yaml\n".utf8)).status == 0)
  }

  @Test func `a file name that starts with a combining mark is split from its directory`() throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/dev.yaml"), to: "bases/dev.yaml")
    try scratch.write("extends: dev.yaml\n", to: "bases/\u{301}mine.yaml")
    #expect(try scratch.run(["check", "bases/\u{301}mine.yaml"]).status == 0)
  }

  @Test func `an error in the base is reported at the base's line`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: a\nrelease: 5.3.1\nnodes: {count: none, host: a.b}\n", to: "profiles/base.yaml")
    try scratch.write("extends: base.yaml\ncluster: b\n", to: "profiles/top.yaml")
    let outcome = try scratch.run(["check", "top"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "profiles/base.yaml:3:16: error: `nodes.count` must be an integer from 1 to 1000, not `none` [wrong-type]\n"
      )
    )
  }

  @Test func `a profile that extends itself is rejected`() throws {
    let scratch = try Scratch()
    try scratch.write("extends: a.yaml\n", to: "profiles/a.yaml")
    let outcome = try scratch.run(["check", "a"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.hasPrefix("profiles/a.yaml:1:10: error: `a.yaml` also extends this profile [extends-loop]\n")
    )
  }

  @Test func `a cycle through another directory is rejected`() throws {
    let scratch = try Scratch()
    try scratch.write("extends: ../b/b.yaml\n", to: "a/a.yaml")
    try scratch.write("extends: ../a/a.yaml\n", to: "b/b.yaml")
    let outcome = try scratch.run(["check", "a/a.yaml"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(" error: the chain of `extends` is longer than 16 files [extends-too-deep]\n"))
    #expect(outcome.errors.contains("  help: check whether a file extends itself through a different path\n"))
  }

  @Test(arguments: [(16, 0), (17, 1)])
  func `a chain of bases is limited to sixteen files`(files: Int, status: Int32) throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/dev.yaml"), to: "p\(files).yaml")
    for number in 1..<files { try scratch.write("extends: p\(number + 1).yaml\n", to: "p\(number).yaml") }
    let outcome = try scratch.run(["check", "./p1.yaml"])
    #expect(outcome.status == status)
    #expect(outcome.errors.contains("is longer than 16 files") == (status == 1))
  }

  @Test func `a missing base is an error at the extends line`() throws {
    let scratch = try Scratch()
    try scratch.write("extends: gone.yaml\n", to: "profiles/a.yaml")
    let outcome = try scratch.run(["check", "a"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors == """
        profiles/a.yaml:1:10: error: profile `profiles/gone.yaml` in `extends` not found [no-such-profile]
          extends: gone.yaml
                   ^~~~~~~~~
          help: use a path relative to this file's directory

        """
    )
  }

  @Test func `an unreadable base is an error at the extends line`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: a\nextends: .\n", to: "profiles/a.yaml")
    let outcome = try scratch.run(["check", "a"])
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.hasPrefix("profiles/a.yaml:2:10: error: can't read profiles/.: Is a directory [input-output]\n")
    )
  }

  @Test func `a derived cluster doesn't inherit the cluster id, and gets a warning for inherited host names`()
    throws
  {
    let scratch = try Scratch()
    let host = "host: 'kafka-{id}.orders.example'"
    try scratch.write(
      "cluster: orders\ncluster_id: Je3ajQS5VIzSpM8QauVubQ\nrelease: 8.3.0\nnodes: {count: 1, \(host)}\n",
      to: "orders.yaml"
    )
    try scratch.write("extends: orders.yaml\ncluster: staging\n", to: "staging.yaml")
    let outcome = try scratch.run(["compose", "staging.yaml", "--node", "1"])
    #expect(!outcome.output.contains("Je3ajQS5VIzSpM8QauVubQ"))
    #expect(
      outcome.errors.hasPrefix(
        "staging.yaml:1:10: warning: this cluster has the same host names as the profile that it extends, so clients could reach the wrong cluster [shared-hosts]\n"
      ),
      "\(outcome.errors)"
    )
    try scratch.write(
      "extends: orders.yaml\ncluster: staging\nnodes: {\(host.replacing("orders", with: "staging"))}\n",
      to: "staging.yaml"
    )
    let errors = try scratch.run(["check", "staging.yaml"]).errors
    #expect(errors.hasPrefix("staging.yaml:2:10: note: the cluster has no `cluster_id`") && !errors.contains("warning"))
  }

  @Test func `renaming a cluster with --set drops its cluster id`() throws {
    let scratch = try Scratch()
    let id = "Je3ajQS5VIzSpM8QauVubQ"
    try scratch.write(
      "cluster: orders\ncluster_id: \(id)\nrelease: 8.3.0\nnodes: {count: 1, host: a.example}\n",
      to: "orders.yaml"
    )
    func composed(_ values: String...) throws -> String {
      try scratch.run(["compose", "orders.yaml", "--node", "1"] + values.flatMap { ["--set", $0] }).output
    }
    #expect(try composed("cluster=orders").contains("CLUSTER_ID: \(id)\n"))
    #expect(try !composed("cluster=staging").contains(id))
    let other = "4L6g3nShT-eMCtK--X86sw"
    #expect(try composed("cluster_id=\(other)", "cluster=staging").contains("CLUSTER_ID: \(other)\n"))
  }

  @Test(arguments: [
    ("[a]", "a: 3"), ("[]", ""), ("{a: }", "a: 6 b: 3"), ("{a: {}, c: }", "a: 6 b: 3 c: 3"),
  ])
  func `a list of topics replaces the base's, and a mapping keeps their settings`(topics: String, expected: String)
    throws
  {
    let scratch = try Scratch()
    try scratch.write("extends: profiles/kraft-prod.yaml\ntopics: {a: {partitions: 6}, b: }\n", to: "base.yaml")
    try scratch.write("extends: base.yaml\ntopics: \(topics)\n", to: "child.yaml")
    let plan = try scratch.run(["plan", "child.yaml"])
    #expect(plan.status == 0)
    #expect(plan.output.matches(of: /\b([abc]: \d) partitions/).map(\.1).joined(separator: " ") == expected)
  }

  @Test func `a running cluster is told which topics a list leaves out`() throws {
    let scratch = try Scratch()
    try scratch.write("extends: profiles/kraft-prod.yaml\ntopics: [a, b]\n", to: "base.yaml")
    try scratch.write("extends: base.yaml\ntopics: [a]\n", to: "child.yaml")
    #expect(try scratch.run(["render", "base.yaml"]).status == 0)
    #expect(try scratch.run(["render", "child.yaml"]).errors.contains("topic `b` is no longer in the profile"))
  }

  @Test func `a service keeps its settings if it is only named, and a list of services accepts --set`() throws {
    let scratch = try Scratch()
    let start = "cluster: a\nrelease: 8.3.2\nnodes: {count: 1, host: a.example}\n"
    try scratch.write(start + "services: {broker: {heap: 777m}}\n", to: "base.yaml")
    try scratch.write("extends: base.yaml\nservices: {broker: , rest-proxy: }\n", to: "child.yaml")
    #expect(try scratch.run(["compose", "child.yaml"]).output.contains("-Xmx777m"))
    try scratch.write(start + "services: [broker, kafka-ui]\n", to: "list.yaml")
    let file = try scratch.run(["compose", "list.yaml", "--set", "services.broker.heap=777m"]).output
    #expect(file.contains("-Xmx777m") && file.contains("  kafka-ui:") && !file.contains("  schema-registry:"))
  }
}
