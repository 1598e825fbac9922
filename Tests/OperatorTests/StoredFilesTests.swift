import Foundation
import Operations
import Platform
import TestSupport
import Testing

@testable import Operator

/// What the commands make of the files in the output directory.
@Suite(.waiting) struct StoredFilesTests {
  private let scratch: Scratch

  init() throws {
    scratch = try Scratch()
    try store(format: 1)
  }

  /// operator-N.json is a description of format N.
  ///
  /// Never regenerate one.
  private func store(format: Int) throws {
    let stored = try Data(contentsOf: Scratch.checkout.appending(path: "Tests/OperatorTests/operator-\(format).json"))
    try scratch.write(stored, to: "shop/operator.json")
  }

  /// Runs a command in an account without instances, and returns its errors.
  private func errors(of command: String...) -> String {
    let machine = FakeMachine { request in
      request.operation == "get-caller-identity"
        ? try .json(["Account": "123456789012", "Arn": "arn:aws:iam::123456789012:user/a"])
        : try FakeCluster().answer(to: request)
    }
    #expect(
      ClusterOperator(effects: machine.effects).run(script: "\(scratch.url.path)/shop/cluster.sh", arguments: command)
        == 1
    )
    return machine.errors.replacing("\(scratch.url.path)/", with: "")
  }

  @Test func `a description of format 2 keeps what a deployment needs`() throws {
    try store(format: 2)
    let lifecycle = try ClusterDescription.decoding(Array(scratch.data("shop/operator.json"))).lifecycle
    #expect(lifecycle.tool == .cloudFormation && lifecycle.stackParameters.contains { $0.kind == .volume })
    #expect(lifecycle.images.count == 1 && lifecycle.stage?.steps.isEmpty == false)
  }

  @Test(arguments: ["launch", "replace", "roll", "relocate", "delete", "restore"])
  func `a description of format 1 deploys and deletes nothing`(command: String) {
    #expect(errors(of: command).contains("operator.json is from an earlier version"))
  }

  @Test func `a command that fails leaves no temporary directory`() throws {
    try makeDirectory("\(scratch.url.path)/tmp")
    let machine = FakeMachine { [directory = scratch.url.path] _ in
      .failure("InternalError with \(try names(in: "\(directory)/tmp").count) directory")
    }
    let effects = Effects(
      processes: machine,
      clock: machine,
      terminal: machine,
      environment: ["TMPDIR": "\(scratch.url.path)/tmp"]
    )
    #expect(
      ClusterOperator(effects: effects).run(script: "\(scratch.url.path)/shop/cluster.sh", arguments: ["status"]) != 0
    )
    #expect(try machine.errors.contains("with 1 directory") && scratch.names("tmp") == [], "\(machine.errors)")
  }

  @Test(arguments: [1, 2]) func `a description of each format opens`(format: Int) throws {
    try store(format: format)
    #expect(
      errors(of: "logs", "1") == "cluster.sh: no instance is running for broker 1. Check shop/cluster.sh status.\n"
    )
  }

  @Test(arguments: [
    (#"{"format": 3}"#, "has format 3, which a later version of kafka-cloud-init wrote"),
    (#"{"format": 1}"#, "is damaged"), ("<<<<<<< HEAD\n", "is damaged"),
  ])
  func `a newer or damaged description is refused`(text: String, message: String) throws {
    try scratch.write(text, to: "shop/operator.json")
    #expect(errors(of: "status").hasPrefix("cluster.sh: shop/operator.json \(message)"))
  }

  @Test func `a client certificate's expiry is printed, with a warning in its last 30 days`() throws {
    _ = try scratch.shell(
      """
      openssl req -new -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=a -keyout key -out request
      for user in soon:29 later:31 past:-1; do
        mkdir -p secrets/${user%:*}
        openssl x509 -req -in request -signkey key -days ${user#*:} > secrets/${user%:*}/${user%:*}.pem
      done
      mkdir secrets/cut; head -c 99 secrets/soon/soon.pem > secrets/cut/cut.pem
      """
    )
    let context = try FakeCluster().context(on: FakeMachine { _ in nil }, in: scratch.url.path)
    let notices = try ["soon", "later", "past", "cut", "absent"].compactMap {
      try SavedCertificate(of: $0, in: context)?.notice
    }
    #expect(
      notices.map { $0.replacing(#/( \w{3} +\d.* GMT)?\. To renew it, run \S*cluster.sh connect .*/#, with: "") } == [
        "Warning: The certificate of soon is valid until", "The certificate of later is valid until",
        "Warning: The certificate of past EXPIRED on", "Warning: The certificate of cut can't be read",
      ]
    )
  }

  @Test func `a history saved on Windows reads like a clean one`() throws {
    try scratch.write("\u{FEFF}111122223333 us-east-1\r\nup 1\r\n", to: "shop/launched-in")
    #expect(
      errors(of: "status").contains("was launched in account 111122223333, us-east-1, not in account 123456789012")
    )
  }

  @Test(arguments: [
    ("123456789012 us-east-1\n<<<<<<< HEAD\nup 1\n=======\nup 2\n>>>>>>> other\n", 2, "is a merge conflict marker"),
    ("123456789012 us-e", 1, "is not an account id and a region"),
  ])
  func `every command names a damaged history`(text: String, line: Int, reason: String) throws {
    _ = try scratch.run(["render", "prod"])
    try scratch.write(text, to: "output/prod/launched-in")
    for command in ["status", "roll"] {
      let outcome = try scratch.shell("output/prod/cluster.sh \(command)")
      let start = "cluster.sh: output/prod/launched-in is damaged: line \(line) \(reason). To repair it, "
      #expect(outcome.status == 1 && outcome.errors.hasPrefix(start), "\(outcome)")
    }
    let check = try scratch.run(["check", "prod"])
    #expect(check.status == 1 && check.errors.contains("output/prod/launched-in:\(line):1: error: "), "\(check)")
  }
}
