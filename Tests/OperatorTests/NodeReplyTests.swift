import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// What travels between the operator and a node, which may be compromised.
@Suite(.waiting) struct NodeReplyTests {
  @Test(arguments: ["Pending", "TimedOut", "Cancelled"])
  func `a node that a shared command doesn't reach gets its own, unless somebody has cancelled it`(status: String)
    throws
  {
    let machine = FakeMachine { request in
      switch request.operation {
      case "send-command": try .json(["Command": ["CommandId": request.arguments[4] == "i-2" ? "shared" : "own"]])
      case "get-command-invocation":
        try .json(
          request.arguments[5] == "shared"
            ? ["Status": status] : ["Status": request.arguments[3] == "i-1" ? "TimedOut" : "Success"]
        )
      default: .success("")
      }
    }
    let agent = AgentTransport(
      aws: AWSClient(runner: machine, environment: [:]),
      effects: machine.effects,
      scratch: "",
      script: ""
    )
    let errors = try agent.run("true", on: [ID("i-1"), ID("i-2")], seconds: 600).map(\.errorText)
    // The second has answered, although with nothing.
    let ofOwn = ["the command did not finish: TimedOut\n", "the node's reply is incomplete\n"]
    #expect(
      errors == (status == "Cancelled" ? Array(repeating: "the command did not finish: Cancelled\n", count: 2) : ofOwn)
    )
  }
  private let scratch: Scratch

  init() throws { scratch = try Scratch() }

  /// Sends a command to an agent that runs it on this machine, unless its `reply` is given; returns the scripts that were sent too.
  private func send(_ command: String, reply: String? = nil, status: String = "Success") throws -> (
    result: ProcessResult, sent: [String]
  ) {
    let sent = Mutex<[(script: String, output: String)]>([])
    let directory = scratch.url.path
    let machine = FakeMachine { request in
      switch request.operation {
      case "send-command":
        let parameters = try JSONDecoder().decode([String: [String]].self, from: Data(request.arguments[9].utf8))
        let script = parameters["commands"]?.first ?? ""
        let output =
          try reply
          ?? LocalMachine().run(ProcessRequest("env", ["TMPDIR=\(directory)/node", "sh", "-c", script])).outputText
        sent.withLock { $0.append((script, output)) }
        return try .json(["Command": ["CommandId": "1"]])
      // Systems Manager API reference, GetCommandInvocation: the first 24,000 characters.
      case "get-command-invocation":
        return try .json([
          "Status": status, "StandardOutputContent": String(sent.withLock { $0.last?.output ?? "" }.prefix(24_000)),
        ])
      default: return nil
      }
    }
    try makeDirectory("\(directory)/node")
    let aws = AWSClient(runner: machine, environment: [:])
    let agent = AgentTransport(aws: aws, effects: machine.effects, scratch: directory, script: "./cluster.sh")
    return (try agent.run(command, on: [ID("i-1")], seconds: 60)[0], sent.withLock { $0.map(\.script) })
  }

  @Test func `a command arrives unchanged, and without a parameter reference`() throws {
    let text = "it's \"a\" \\n $HOME\t\u{1B} é\n{{{ssm:/a}}"
    let (result, sent) = try send("printf %s \(text.quotedForNode); echo error >&2; exit 7")
    #expect(result.outputText == text && result.errorText == "error\n" && result.status == 7)
    #expect(sent.count == 1 && !sent[0].contains("{{"))
  }

  @Test func `a large reply travels in pieces, and leaves nothing on the node`() throws {
    let (result, sent) = try send("openssl rand 60000 | tee \(scratch.url.path)/random")
    #expect(result.output == Array(try scratch.data("random")) && sent.count == 6)
    #expect(try names(in: "\(scratch.url.path)/node") == [])
  }

  @Test(arguments: [
    ("saved /tmp/reply PIECE_LENGTH[$(>ran)]", "Success", "the node's reply is incomplete"),
    ("saved /tmp/reply -1", "Success", "the node's reply is incomplete"),
    ("saved /tmp/reply 9223372036854775807", "Success", "the output is too large to fetch"),
    ("AAAA:0:", "Success", "the node's reply can't be decrypted"),
    ("", "TimedOut", "the command did not finish: TimedOut"), ("", "InProgress", "no answer within 60 seconds"),
  ])
  func `a wrong reply is no result`(reply: String, status: String, error: String) throws {
    let result = try send("true", reply: reply, status: status).result
    #expect(result.status == 255 && result.output == [] && result.errorText.hasPrefix(error), "\(result.errorText)")
  }

  private func save(_ commands: String) throws {
    let archive = try scratch.shell(
      "mkdir node; cd node; echo security.protocol=SSL | tee client.properties > kcat.conf; \(commands); tar -c -f - *"
    )
    let files = try ClientFiles(of: "app", inArchive: Array(archive.bytes), effects: FakeMachine { _ in nil }.effects)
    try files.save(in: OutputDirectory(script: "\(scratch.url.path)/cluster.sh"))
  }

  @Test func `client settings are saved only as the expected regular files`() throws {
    try save("echo a > ca.pem; echo b > app.pem; echo c > other; ln -s ../../ran ca.jks; ln -s ../.. tunnel")
    let saved = try scratch.shell("cd secrets/app; stat -c '%n %a' . * | xargs; cat *.pem")
    #expect(
      saved.output == ". 700 app.pem 600 ca.jks 600 ca.pem 600 client.properties 600 kcat.conf 600\nb\na\n",
      "\(saved)"
    )
  }

  @Test(arguments: [
    "echo plugin.library.paths=/tmp/x >> kcat.conf", "echo sasl.jaas.config=other.LoginModule >> client.properties",
    #"printf 'sasl.mechanism=PLAIN\rinterceptor.classes=X\n' >> client.properties"#, "ln -sf ../../ran kcat.conf",
  ])
  func `settings that a node has no reason to write are not saved`(change: String) throws {
    #expect(throws: Failure.self) { try save(change) }
    #expect(!scratch.exists("secrets"))
  }

  @Test(arguments: ["SASL_SSL SCRAM-SHA-512", "SASL_SSL PLAIN", "SSL ''"])
  func `all settings that a node writes are accepted`(login: String) throws {
    let archive = try scratch.shell(
      #"""
      MOUNT=$PWD; mkdir -p .certificates/broker .user-certificates keys; echo 'app secret+/=' > keys/passwords
      openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=app -keyout - > .user-certificates/app.pem
      openssl x509 -in .user-certificates/app.pem | tee .certificates/ca.pem > .certificates/broker/ca.jks
      eval "$(sed "s:/etc/kafka-node:$PWD:; s:/run/:$PWD/:" '\#(Scratch.checkout.path)/Sources/Operate/Operations/OnNode/access.sh')"
      pack_client_files app \#(login) broker-1.internal:9094
      """#
    )
    try ClientFiles(of: "app", inArchive: Array(archive.bytes), effects: FakeMachine { _ in nil }.effects)
      .save(in: OutputDirectory(script: "\(scratch.url.path)/cluster.sh"))
    #expect(try scratch.read("secrets/app/client.properties").contains("ssl.keystore.key=-----BEGIN"))
  }

  @Test func `Spring's file has the login, the timeouts, and the certificates for the registry too`() throws {
    try scratch.write(
      "ssl.truststore.type=PEM\nbootstrap.servers=a:1\nsasl.mechanism=PLAIN\n",
      to: "secrets/app/client.properties"
    )
    try scratch.write("security.protocol=SSL\n", to: "secrets/app/kcat.conf")
    let directory = OutputDirectory(script: "\(scratch.url.path)/cluster.sh")
    var files = try #require(try ClientFiles(of: "app", savedIn: directory))
    let cluster = try FakeCluster.describe("security: {}\nservices: [broker, schema-registry]")
    files.addSpringSettings(cluster.clients.springSettings.joined(separator: "\n"))
    try files.save(in: directory)
    let text = try scratch.read("secrets/app/spring.properties")
    #expect(text.lines.allSatisfy { $0.hasPrefix("spring.kafka.") } && !text.contains("a:1"))
    for part in [
      ".properties.sasl.mechanism=PLAIN", "url=https://", ".http.connect.timeout.ms=", "idempotence=true",
      ".properties.schema.registry.ssl.truststore.type=PEM",
      "schema.registry.ssl.endpoint.identification.algorithm=https",
    ] {
      #expect(text.contains(part))
    }
  }

  @Test func `a node's text can't control the terminal`() {
    let machine = FakeMachine { _ in nil }
    Console(machine).print("not up\r\u{1B}[2K\u{9B}up")
    #expect(machine.output == "not up[2Kup\n")
  }
}
