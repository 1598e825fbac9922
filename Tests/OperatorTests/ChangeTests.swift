import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// The lock, the plan and the waits that all changing commands share.
@Suite(.waiting) struct ChangeTests {
  private let scratch: Scratch
  private var fake = FakeCluster()

  init() throws {
    scratch = try Scratch()
    try scratch.write("123456789012 us-east-1\nup 1 2 3\n", to: "output/shop/launched-in")
    try scratch.write("#cloud-config\n", to: "output/shop/brokers/user-data.yaml")
    for broker in 1...3 { fake.addBroker(broker, report: "") }
    fake.replies = Self.reply
  }

  @Sendable private static func reply(to request: ProcessRequest) throws -> ProcessResult? {
    switch request.operation {
    case "describe-instance-attribute": try .json([:])
    case "describe-snapshots": try .json(["Snapshots": []])
    default: nil
    }
  }

  /// Returns the calls that change something too, without those of the lock.
  private func run(_ command: some Command, of cluster: ClusterDescription? = nil, typing answers: [String] = []) throws
    -> (outcome: Outcome, changes: [String], isReleased: Bool)
  {
    let machine = fake.machine()
    machine.type(answers)
    let outcome = try fake.run(
      command,
      in: try fake.context(on: machine, of: cluster, in: "\(scratch.url.path)/output/shop")
    )
    let calls = machine.requests.filter { $0.program == "aws" }.map { $0.arguments.dropFirst().joined(separator: " ") }
    return (
      outcome, calls.filter { !$0.contains(#/^(describe|get|list)-|--dry-run|/lock/#) },
      calls.last?.hasPrefix("delete-parameter") == true
    )
  }

  private func describe(_ keys: String, edit: (String) -> String = { $0 }) throws -> ClusterDescription {
    let rendered = try Scratch()
    let cluster = try FakeCluster.describe(keys, in: rendered, edit: edit)
    if rendered.exists("output/shop/topics") {
      try scratch.write(try rendered.read("output/shop/topics"), to: "output/shop/topics")
    }
    return cluster
  }

  @Test(arguments: [[], [""], ["n"], ["yesterday"], ["./cluster.sh status"]])
  func `only a yes approves a plan`(answers: [String]) throws {
    let (outcome, changes, isReleased) = try run(StopCommand(), typing: answers)
    #expect(outcome.errors.hasSuffix("cluster.sh: cancelled. To confirm without a prompt, pass --yes.\n"), "\(outcome)")
    #expect(outcome.status == 1 && changes == [] && isReleased)
  }

  @Test mutating func `a dry run prints the plan, and takes no lock`() throws {
    fake.options = [.dryRun]
    fake.replies = { $0.arguments[0] == "ssm" ? .failure("unexpected") : try Self.reply(to: $0) }
    let (outcome, changes, _) = try run(StopCommand())
    #expect(
      outcome.status == 0 && changes == []
        && outcome.output.contains("\n  Stop Kafka, then these instances, and tag them kafka-stopped: i-1 i-2 i-3.\n"),
      "\(outcome)"
    )
  }

  @Test mutating func `a plan is dropped if the resources change before its approval`() throws {
    let listings = Mutex(0)
    var later = fake
    later.instances[2].id = "i-4"
    fake.replies = { [later] request in
      request.operation == "describe-instances"
        && listings.withLock({
          $0 += 1; return $0 > 1
        }) ? try later.answer(to: request) : try Self.reply(to: request)
    }
    let (outcome, changes, _) = try run(StopCommand(), typing: ["y"])
    #expect(outcome.errors.contains("so nothing was changed. Check i-3 i-4, then") && changes == [], "\(outcome)")
  }

  @Test func `a destructive call refuses what its plan did not show`() throws {
    var plan = Plan()
    plan.allow(.stop, on: ["i-1"], "Stop i-1.")
    let (approved, machine) = (plan.approve { _ in }, fake.machine())
    let aws = try fake.context(on: machine).aws
    #expect(throws: ApprovedPlan.Refusal.self) { try aws.stop([ID("i-1"), ID("i-2")], under: approved) }
    #expect(throws: ApprovedPlan.Refusal.self) {
      try aws.removeTags("Name", from: [ID<Instance>("i-1")], under: approved)
    }
    try aws.stop([ID("i-1")], under: approved)
    #expect(machine.requests.map(\.arguments) == [["ec2", "stop-instances", "--instance-ids", "i-1"]])
  }

  @Test mutating func `the option --yes does not stop the instances of a broker that is still running`() throws {
    (fake.options, fake.answers["i-2"]) = ([.yes], nil)
    let (outcome, changes, _) = try run(StopCommand())
    #expect(outcome.errors.hasSuffix("cancelled. No option answers this question; to confirm, type y.\n"), "\(outcome)")
    #expect(changes.map { $0.prefix { $0 != " " } } == ["create-tags", "suspend-processes"])
  }

  @Test mutating func `stop refuses an instance without an EBS data volume`() throws {
    (fake.options, fake.instances[1].disk, fake.volumes[1].instance) = ([.yes], nil, nil)
    let (outcome, changes, _) = try run(StopCommand())
    #expect(outcome.errors.contains("no EBS data volume is attached to i-2, so a stop could erase data."), "\(outcome)")
    #expect(outcome.status == 1 && changes == [])
  }

  @Test mutating func `an interruption releases the lock, and says how to resume`() throws {
    fake.options = [.yes]
    fake.replies = { if $0.operation == "suspend-processes" { throw Interruption() } else { try Self.reply(to: $0) } }
    let (outcome, _, isReleased) = try run(StopCommand())
    #expect(
      outcome.status == 130 && isReleased
        && outcome.errors.contains("interrupted. To resume, run this command again, or run "),
      "\(outcome)"
    )
  }

  @Test(arguments: [
    ("HERE, process 4194305 in SCRATCH/kafka-cluster.abcdef", true),
    ("HERE, process 1 in SCRATCH/kafka-cluster.abcdef", false),
    ("other, process 4194305 in SCRATCH/kafka-cluster.abcdef", false),
    ("HERE, process 4194305 in SCRATCH/output", false),
    ("HERE, process 4194305 in SCRATCH/kafka-cluster.absent", false),
  ])
  mutating func `only the lock of an ended process on this machine is taken over`(owner: String, isTaken: Bool) throws {
    try scratch.write("", to: "kafka-cluster.abcdef/file")
    let owner = owner.replacing("HERE", with: LocalProcess.machine).replacing("SCRATCH", with: scratch.url.path)
      .replacing("process 1 ", with: "process \(getpid()) ")
    fake.replies = { request in
      if request.operation == "get-parameter" { return try .json(["Parameter": ["Value": owner]]) }
      return request.operation == "put-parameter" && request.arguments.last != "--overwrite"
        ? .failure("ParameterAlreadyExists") : try Self.reply(to: request)
    }
    let (outcome, _, isReleased) = try run(StopCommand())
    #expect(
      outcome.errors.contains(isTaken ? "Plan:" : "the cluster is locked by \(owner).") && !isReleased,
      "\(outcome)"
    )
    #expect(scratch.exists("kafka-cluster.abcdef") != isTaken)
  }

  @Test(arguments: ["prepared", "voters-added", "done"])
  mutating func `a grown quorum is healthy only after each controller is a voter again`(progress: String) throws {
    try scratch.write("123456789012 us-east-1\nup 1 2 3\nstage 1 \(progress)", to: "output/shop/launched-in")
    let steps = Mutex<[String]>([])
    fake.functions = { function, instance in
      steps.withLock { steps in
        if ["check_caught_up", "join_quorum"].contains(function.words[0]) {
          steps.append("\(instance.id) \(function.words[0])")
        }
        return function.words[0] == "check_voters" && steps.isEmpty
          ? .success("the controller of broker 2 is not a voter, so") : nil
      }
    }
    let cluster = try describe("") {
      $0.replacing(
        #""ssh" :"#,
        with:
          #""stage": {"number": 1, "name": "grow", "purpose": "", "addsBrokers": true, "altersQuorum": true}, "ssh":"#
      )
    }
    let outcome = try run(MoveCommand(brokers: [1]), of: cluster).outcome
    let expected = ["check_caught_up", "join_quorum"].flatMap { step in (1...3).map { "i-\($0) \(step)" } }
    #expect(outcome.status == 0 && steps.withLock { $0 } == (progress == "prepared" ? [] : expected), "\(outcome)")
  }

  @Test mutating func `a cluster that never becomes healthy times out with its problem`() throws {
    fake.functions = { function, _ in function == .checkCluster(without: nil) ? .success("broker 3 is down\n") : nil }
    let outcome = try run(MoveCommand(brokers: [1])).outcome
    #expect(
      outcome.errors.ranges(of: "Waiting: broker 3 is down\n").count == 1
        && outcome.errors.contains("cluster.sh: timed out: broker 3 is down. Check "),
      "\(outcome)"
    )
  }

  // MARK: Topics

  @Test mutating func `a failed comparison of topics is not reported as a match`() throws {
    fake.functions = { function, _ in function.words[0] == "plan_topics" ? .failure("timed out", status: 1) : nil }
    let outcome = try run(ListTopicsCommand(), of: try describe("topics: [orders]")).outcome
    #expect(
      outcome.status == 1 && outcome.output == "" && outcome.errors.contains("the topic operation failed"),
      "\(outcome)"
    )
  }

  @Test mutating func `every topic change is sent once, in batches`() throws {
    let batches = Mutex<[String]>([])
    fake.functions = { function, _ in
      batches.withLock { batches in
        if let lines = function.input?.lines, function.words == ["change_topics"] {
          batches.append("\(lines[0]) to \(lines[lines.count - 1])")
        }
        return function.words[0] == "plan_topics" && batches.isEmpty
          ? .success((1...450).map { "t\($0): create\n" }.joined()) : nil
      }
    }
    #expect(try run(ApplyTopicsCommand(), of: try describe("topics: [orders]")).outcome.status == 0)
    #expect(
      batches.withLock { $0 } == [
        "t1: create to t200: create", "t201: create to t400: create", "t401: create to t450: create",
      ]
    )
  }

  @Test func `a missing file of topics doesn't count as an empty one`() throws {
    let outcome = try run(ApplyTopicsCommand(), of: try FakeCluster.describe("topics: [orders]")).outcome
    #expect(outcome.status == 1 && outcome.errors.contains("output/shop/topics is missing"), "\(outcome)")
  }

  @Test mutating func `a change that has become risky since the plan needs its own yes`() throws {
    let reports = Mutex(["t: set retention.ms=7 (now 30; may delete records)", "t: set retention.ms=7 (now 1)"])
    fake.options = [.yes]
    fake.functions = { function, _ in
      function.words[0] == "plan_topics" ? .success(reports.withLock { $0.popLast() } ?? "") : nil
    }
    let outcome = try run(ApplyTopicsCommand(), of: try describe("topics: [t]")).outcome
    #expect(outcome.status == 1 && outcome.errors.contains("No option answers this question"), "\(outcome)")
  }

  // MARK: The certificate authority

  @Test mutating func `another cluster's CA is not deleted with its key`() throws {
    (fake.instances, fake.volumes, fake.options) = ([], [], [.yes])
    fake.replies = { request in
      switch request.operation {
      case "describe-parameters":
        try .json([
          "Parameters": [["Name": "/ca", "KeyId": "key", "Description": "Authority of the Kafka cluster orders"]]
        ])
      case "describe-key": .failure("NotFoundException")
      default: try Self.reply(to: request)
      }
    }
    let (outcome, changes, _) = try run(AuthorityCommand(), of: try describe("security: {authority_parameter: /ca}"))
    #expect(outcome.errors.contains("belongs to the cluster orders") && changes == [], "\(outcome)")
  }

  @Test mutating func `a failed listing does not count as a deleted CA`() throws {
    fake.replies = { $0.operation == "describe-parameters" ? .failure("InternalError") : try Self.reply(to: $0) }
    let (outcome, changes, _) = try run(AuthorityCommand(), of: try describe("security: {}"))
    #expect(outcome.status == 254 && changes == [] && !outcome.errors.contains("Plan:"), "\(outcome)")
  }

  @Test mutating func `a CA that disappears after the plan is not replaced`() throws {
    let listings = Mutex([[["Name": "/ca", "KeyId": "key"]]])
    fake.replies = { request in
      switch request.operation {
      case "describe-parameters": try .json(["Parameters": listings.withLock { $0.popLast() } ?? []])
      case "describe-key": .failure("AccessDenied")
      default: try Self.reply(to: request)
      }
    }
    let (outcome, changes, _) = try run(AuthorityCommand(), of: try describe("security: {}"))
    #expect(
      outcome.errors.contains("refusing to create /kafka-cloud-init/shop, because") && changes == [],
      "\(outcome)"
    )
  }

  @Test mutating func `the step of a CA rotation must be one of three`() throws {
    fake.replies = {
      $0.arguments.contains("--with-decryption")
        ? try .json(["Parameter": ["Value": "RENEWAL=4"]]) : try Self.reply(to: $0)
    }
    let outcome = try run(RotateAuthorityCommand(), of: try describe("security: {}")).outcome
    #expect(outcome.status == 1 && outcome.errors.contains("invalid value for RENEWAL"), "\(outcome)")
  }

  @Test(arguments: [("key-of-orders", true), ("alias/kafka-shop", false)])
  mutating func `a CA can use another cluster's KMS key if the profile names it`(key: String, isOwn: Bool) throws {
    fake.options = [.dryRun]
    fake.replies = { request in
      switch request.operation {
      case "get-parameter": try .json(["Parameter": ["Value": ""]])
      case "describe-parameters": try .json(["Parameters": [["Name": "/ca", "KeyId": "key-of-orders"]]])
      case "describe-key":
        try .json([
          "KeyMetadata": [
            "KeyId": "key-of-orders", "Arn": "arn:aws:kms:us-east-1:123456789012:key/key-of-orders",
            "KeyManager": "CUSTOMER", "KeyState": "Enabled", "Description": "Authority of the Kafka cluster orders",
          ]
        ])
      default: try Self.reply(to: request)
      }
    }
    let cluster = try describe("security: {authority_parameter: /ca}") { $0.replacing("alias/kafka-shop", with: key) }
    let outcome = try run(RotateAuthorityCommand(), of: cluster).outcome
    #expect(isOwn ? outcome.status == 0 : outcome.errors.contains("belongs to the cluster orders"), "\(outcome)")
  }
}
