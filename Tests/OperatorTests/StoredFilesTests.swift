import Foundation
import Platform
import TestSupport
import Testing

@testable import Operator

/// What the commands make of the files in the output directory.
@Suite(.waiting) struct StoredFilesTests {
  private let scratch: Scratch

  /// operator-1.json is a description of format 1.
  ///
  /// Never regenerate it.
  init() throws {
    scratch = try Scratch()
    let stored = try Data(contentsOf: Scratch.checkout.appending(path: "Tests/OperatorTests/operator-1.json"))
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

  @Test func `a description of format 1 opens`() {
    #expect(
      errors(of: "logs", "1") == "cluster.sh: no instance is running for broker 1. Check shop/cluster.sh status.\n"
    )
  }

  @Test(arguments: [
    (#"{"format": 2}"#, "has format 2, which a later version of kafka-cloud-init wrote"),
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
