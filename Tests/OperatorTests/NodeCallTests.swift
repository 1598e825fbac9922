import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// How the operator calls a node's functions, and how far it trusts their answers.
@Suite(.waiting) struct NodeCallTests {
  private let scratch: Scratch
  private let machine: FakeMachine
  private let channel: NodeChannel
  private let instance: Instance

  /// The agent runs each script on this machine.
  ///
  /// Its `sudo` puts /run and /etc/kafka-node into the directory `node`.
  init() throws {
    scratch = try Scratch()
    try scratch.write("", to: "node/node.env")
    try scratch.write(
      #"""
      #!/bin/bash
      set -- "${@//\/run\//$TMPDIR/}"
      exec "${@//\/etc\/kafka-node/$TMPDIR}"
      """#,
      to: "bin/sudo"
    )
    _ = try scratch.shell("chmod +x bin/sudo")
    let directory = scratch.url.path
    let output = Mutex("")
    machine = FakeMachine { request in
      switch request.operation {
      case "describe-instance-information": return try .json(["InstanceInformationList": [["PingStatus": "Online"]]])
      case "send-command":
        let node = ["TMPDIR=\(directory)/node", "PATH=\(directory)/bin:/usr/bin:/bin"]
        let result = try LocalMachine().run(ProcessRequest("env", node + ["sh", "-c", Self.script(in: request)]))
        output.withLock { $0 = result.outputText }
        return try .json(["Command": ["CommandId": "1"]])
      case "get-command-invocation":
        return try .json(["Status": "Success", "StandardOutputContent": output.withLock { String($0.prefix(24_000)) }])
      default: return try FakeCluster.running.answer(to: request)
      }
    }
    let context = try FakeCluster().context(on: machine, in: directory)
    instance = try context.inventory().members[0].instance
    channel = NodeChannel(
      cluster: context.cluster,
      aws: context.aws,
      effects: context.effects,
      console: context.console,
      scratch: directory,
      script: context.script
    )
  }

  private static func script(in request: ProcessRequest) throws -> String {
    try JSONDecoder().decode([String: [String]].self, from: Data(request.arguments[9].utf8))["commands"]?.first ?? ""
  }

  private func sent() throws -> [String] {
    try machine.requests.filter { $0.operation == "send-command" }.map(Self.script)
  }

  @Test func `a function's arguments arrive unchanged, and the history shows them without a parameter reference`()
    throws
  {
    let text = "it's \"a\" \\n $HOME\t\u{1B} é\n{{{ssm:/a}}"
    let result = try channel.call(NodeFunction(words: ["printf", "%s|", "visible", "", text]), on: instance)
    #expect(result.outputText == "visible||\(text)|" && result.errorText == "" && result.status == 0)
    #expect(try sent().map { $0.contains(" visible ") && !$0.contains("{{") } == [true])
  }

  @Test func `one request calls several functions, and keeps their results apart`() throws {
    let functions = [
      NodeFunction(words: ["fail", "a: b"]), NodeFunction(words: ["cat"], input: "two\nlines\n"),
      NodeFunction(words: ["true"]),
    ]
    let results = try channel.call([(instance, functions)])[0]
    #expect(
      results.map { "\($0.status ?? -1)|\($0.outputText)|\($0.errorText)" } == ["1||a: b", "0|two\nlines\n|", "0||"]
    )
    #expect(try sent().count == 1)
  }

  @Test func `large inputs and files travel in pieces, and leave nothing on the node`() throws {
    let text = try scratch.shell("openssl rand -base64 150000 | tee acls").output
    let isEchoed = try channel.call(NodeFunction(words: ["cat"], input: text), on: instance).outputText == text
    try scratch.write(try channel.call(.createFileKey, on: instance).outputText, to: "node.pem")
    let encoded = try scratch.shell(
      "gzip < acls | openssl smime -encrypt -aes256 -binary -outform DER node.pem | base64 -w 0"
    )
    #expect(try channel.call(.receiveFile(named: "acls", encoded: encoded.output), on: instance).errorText == "")
    let isReceived = try scratch.read("node/acls.new") == text
    #expect(isEchoed && isReceived)
    #expect(try scratch.names("node") == ["acls.new", "node.env"])
    #expect(try sent().count { $0.utf8.count > 100_000 || $0.contains(text.prefix(64)) } == 0)
  }

  @Test(arguments: [("2\n", true), ("0 2 replace\n1\n", false), ("3\n", false), ("", false)])
  func `a node's rank adds no other broker to a roll`(rank: String, isValid: Bool) throws {
    let account = try FakeAccount(.running)
    let cluster = try FakeCluster.describe("", in: account.scratch)
    let file = try account.scratch.read("output/shop/broker-1/docker-compose.yml")
    account.state.withLock {
      $0.functions = { function, _ in .success(function == .printRank(of: 1) ? rank : "other\nother\n\(file)") }
    }
    let draft = try account.draft(of: cluster).draft
    var brokers: [Int] = []
    let message = refusal {
      brokers = try BrokerUpdates(of: [1], provisioner: Deployer(in: draft).provisioner, in: draft).updates.map(
        \.broker
      )
    }
    #expect(isValid ? brokers == [1] : message.hasPrefix("could not check whether broker 1 is up."), "\(message)")
  }
}
