import Foundation
import TestSupport
import Testing

@Suite(.waiting) struct ExtendsTests {
  @Test func `a path is taken from the folder of the file that names it, wherever the program runs`() throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/prod.yaml"), to: "shared/bases/prod.yaml")
    try scratch.write("extends: bases/prod.yaml\nnodes: {count: 5}\n", to: "shared/five.yaml")
    try scratch.write("extends: ../shared/five.yaml\ncluster: mine\n", to: "team/mine.yaml")
    for (folder, path) in [("", "team/mine.yaml"), ("team", "mine.yaml"), ("shared/bases", "../../team/mine.yaml")] {
      let outcome = try scratch.run(["render", path, "--output", "out"], in: folder)
      #expect(outcome.status == 0)
      #expect(try scratch.names("\(folder)/out/mine").count == 10)
    }
  }

  @Test func `an absolute path is taken as it is, and standard input's from the folder of the run`() throws {
    let scratch = try Scratch()
    let path = "\(scratch.url.path)/profiles/dev.yaml"
    #expect(try scratch.run(["check", "-"], input: Data("extends: \(path)\n".utf8), in: "profiles").status == 0)
    #expect(try scratch.run(["check", "-"], input: Data("extends: profiles/dev.yaml\n".utf8)).status == 0)
  }

  @Test func `a folder ends at its slash, whatever the name behind it begins with`() throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/dev.yaml"), to: "bases/dev.yaml")
    try scratch.write("extends: dev.yaml\n", to: "bases/\u{301}mine.yaml")
    #expect(try scratch.run(["check", "bases/\u{301}mine.yaml"]).status == 0)
  }

  @Test func `a finding in the base is reported at the base's line`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: a\nrelease: 5.3.1\nnodes: {count: none, host: a.b}\n", to: "profiles/base.yaml")
    try scratch.write("extends: base.yaml\ncluster: b\n", to: "profiles/top.yaml")
    let outcome = try scratch.run(["check", "top"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.contains(
        "profiles/base.yaml:3:16: error: `nodes.count` must be a whole number from 1 to 1000, not `none` [wrong-type]\n"
      )
    )
  }

  @Test func `a profile that extends itself is told so`() throws {
    let scratch = try Scratch()
    try scratch.write("extends: a.yaml\n", to: "profiles/a.yaml")
    let outcome = try scratch.run(["check", "a"])
    #expect(outcome.status == 1)
    #expect(
      outcome.errors.hasPrefix("profiles/a.yaml:1:10: error: `a.yaml` also extends this profile [extends-loop]\n")
    )
  }

  @Test func `a loop through another folder is found`() throws {
    let scratch = try Scratch()
    try scratch.write("extends: ../b/b.yaml\n", to: "a/a.yaml")
    try scratch.write("extends: ../a/a.yaml\n", to: "b/b.yaml")
    let outcome = try scratch.run(["check", "a/a.yaml"])
    #expect(outcome.status == 1)
    #expect(outcome.errors.contains(" error: the chain of `extends` is longer than 16 files [extends-too-deep]\n"))
    #expect(outcome.errors.contains("  help: check whether a file extends itself through a different path\n"))
  }

  @Test(arguments: [(16, 0), (17, 1)])
  func `sixteen files in a row are read, and not one more`(files: Int, status: Int32) throws {
    let scratch = try Scratch()
    try scratch.write(try scratch.read("profiles/dev.yaml"), to: "p\(files).yaml")
    for number in 1..<files { try scratch.write("extends: p\(number + 1).yaml\n", to: "p\(number).yaml") }
    let outcome = try scratch.run(["check", "./p1.yaml"])
    #expect(outcome.status == status)
    #expect(outcome.errors.contains("is longer than 16 files") == (status == 1))
  }

  @Test func `a missing base is an error at the line that names it`() throws {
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

  @Test func `a base that can't be read is an error at the line that names it`() throws {
    let scratch = try Scratch()
    try scratch.write("cluster: a\nextends: .\n", to: "profiles/a.yaml")
    let outcome = try scratch.run(["check", "a"])
    #expect(outcome.status == 74)
    #expect(
      outcome.errors.hasPrefix("profiles/a.yaml:2:10: error: can't read profiles/.: Is a directory [input-output]\n")
    )
  }

  @Test func `another cluster takes neither the id nor, without a word, the host names of the one that it extends`()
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
    #expect(try scratch.run(["check", "staging.yaml"]).errors == "")
  }

  @Test func `a cluster that is given another name takes no other's id`() throws {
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
}
