import Foundation
import TestSupport
import Testing

/// What `check` and `render` say about a profile that was copied or renamed.
@Suite(.waiting) struct CopiedProfileTests {
  private static let id = "gy7n4qFqFUGrh-S7O1QHdA"
  private static let orders = """
    cluster: orders
    cluster_id: \(id)
    release: 8.3.0
    nodes: {count: 1, host: kafka.internal, zones: [us-east-1a]}
    delivery: [launch-template]

    """
  private static let staging = orders.replacing("orders", with: "staging")
  private let scratch: Scratch

  init() throws {
    scratch = try Scratch()
    try scratch.write(Self.orders, to: "profiles/orders.yaml")
  }

  @Test(arguments: ["profiles/staging.yaml", "profiles/test/kafka.yml", "elsewhere.yaml"])
  func `a copy with the same id gets a warning, unless both are launched`(path: String) throws {
    try scratch.write(Self.staging, to: path)
    let outcome = try scratch.run(["check", path, "--strict"])
    #expect(outcome.status == 1 && outcome.errors.contains(/:2:13: warning: .*\[shared-cluster-id\]/))
    #expect(try scratch.run(["render", "orders", path]).status == 0)
    for name in ["orders", "staging"] { try scratch.write("1 us-east-1\nup 1\n", to: "output/\(name)/launched-in") }
    #expect(try scratch.run(["check", path, "--strict"]).status == 0)
  }

  @Test func `a copy from the command line gets that warning only if it keeps the id`() throws {
    let command = ["check", "orders", "--strict", "--set", "cluster=staging"]
    #expect(try scratch.run(command).status == 0)
    #expect(try scratch.run(command + ["--set", "cluster_id=\(Self.id)"]).errors.contains("[shared-cluster-id]"))
  }

  @Test(arguments: [[], ["--stdout"], ["--json"], ["--check"]])
  func `a strict render with a warning writes and prints nothing`(options: [String]) throws {
    try scratch.write(Self.staging, to: "profiles/staging.yaml")
    let outcome = try scratch.run(["render", "staging", "--strict"] + options)
    #expect(outcome.status == 1 && outcome.output.isEmpty && !scratch.exists("output"), "\(outcome)")
  }

  @Test(arguments: [[], ["--stdout"]])
  func `render notes a renamed cluster and a placeholder address`(options: [String]) throws {
    #expect(try scratch.run(["render", "orders"]).status == 0)
    try scratch.write(Self.staging + "alarms: {email: ops@Example.org}\n", to: "profiles/orders.yaml")
    let outcome = try scratch.run(["render", "orders", "--strict"] + options)
    #expect(outcome.status == 0 && outcome.errors.contains("so this is a new cluster"), "\(outcome.errors)")
    #expect(outcome.errors.contains("ops@Example.org"))
  }

  @Test(arguments: ["instance: {type: m5.xlarge}", "backup: {days: 1}"])
  func `a copy in another subdirectory is not replaced silently, and the printed paths open`(edit: String) throws {
    let copy = Self.staging.replacing("cluster_id: \(Self.id)", with: "")
    try scratch.write(copy, to: "profiles/live/kafka.yaml")
    try scratch.write(copy + edit, to: "profiles/test/kafka.yaml")
    #expect(try scratch.run(["render", "profiles/live/kafka.yaml"]).status == 0)
    let outcome = try scratch.run(["render", "kafka.yaml", "--not-launched"], in: "profiles/test")
    #expect(
      outcome.errors.contains("\nkafka.yaml:1:10: warning: ../../profiles/live/kafka.yaml also has"),
      "\(outcome)"
    )
    #expect(outcome.output.hasPrefix("../../output/staging: "))
  }

  @Test(arguments: [false, true]) func `an archived copy is named, and fails no check of the running cluster`(
    hasLaunchLog: Bool
  ) throws {
    #expect(try scratch.run(["render", "orders"]).status == 0)
    if hasLaunchLog { try scratch.write("1 us-east-1\nup 1\n", to: "output/orders/launched-in") }
    try scratch.write(Self.staging, to: "profiles/archive/old.yaml")
    let outcome: Outcome = try scratch.run(["check", "orders", "--strict"])
    #expect(outcome.status == 0 && outcome.errors.contains("from profiles/archive/old.yaml"), "\(outcome)")
  }
}
