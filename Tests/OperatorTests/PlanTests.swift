import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// The approval of a plan, and the rules that keep destructive calls inside it.
@Suite(.waiting) struct PlanTests {
  private let account: FakeAccount

  init() throws { account = try FakeAccount(.running) }

  /// A plan that terminates `i-1`.
  private func draft(asks: Bool = true, options: Set<OperatorCommand.Option> = [], typing answers: [String] = []) throws
    -> (draft: Draft, machine: FakeMachine)
  {
    let (draft, machine) = try account.draft(options: options, typing: answers)
    draft.plan.allow(.terminate, on: ["i-1"], "Terminate i-1.")
    if asks { draft.plan.ask("Continue?") }
    return (draft, machine)
  }

  private func approved(typing answers: [String] = []) throws -> (execution: Execution, machine: FakeMachine) {
    let (draft, machine) = try draft(options: [.yes], typing: answers)
    return (try #require(try draft.approve()), machine)
  }

  @Test func `an approved plan is applied, and a resource that the command created can join it`() throws {
    let (draft, machine) = try draft(typing: ["y"])
    let execution = try #require(try draft.approve())
    try execution.revise(joining: [.delete]) { $0.plan.allow(.delete, on: ["vol-1"], "Delete vol-1.") }
    try execution.aws.terminate([ID("i-1")], under: execution.plan)
    try execution.aws.delete(ID<EBSVolume>("vol-1"), under: execution.plan)
    #expect(machine.changes == ["terminate-instances --instance-ids i-1", "delete-volume --volume-id vol-1"])
    #expect(machine.errors == "Plan:\n  Terminate i-1.\nContinue? [y/N] Added to the plan: Delete vol-1.\n")
  }

  @Test func `a dry run prints the plan, asks nothing and changes nothing`() throws {
    let (draft, machine) = try draft(options: [.dryRun], typing: ["y"])
    #expect(try draft.approve() == nil)
    #expect(machine.output == "Plan:\n  Terminate i-1.\n" && machine.errors == "" && machine.changes == [])
  }

  @Test(arguments: [("y", true), ("Yes ", true), ("n", false), ("", false), ("yum update", false)])
  func `only a yes answers a question`(answer: String, isApproved: Bool) throws {
    let draft = try draft(typing: [answer]).draft
    #expect(refusal { _ = try draft.approve() }.isEmpty == isApproved)
  }

  @Test(arguments: [("shop", true), ("y", false), ("shop2", false), ("", false)])
  func `only the cluster's name answers the question for it`(answer: String, isApproved: Bool) throws {
    let draft = try draft(asks: false, typing: [answer]).draft
    draft.plan.ask("Type the cluster's name to confirm:", requiring: "shop")
    #expect(refusal { _ = try draft.approve() }.isEmpty == isApproved)
  }

  @Test(arguments: [(Plan.Option?.none, "No option answers this question"), (.blankVolumes, "pass --blank-volumes")])
  func `the option --yes answers only its own questions`(option: Plan.Option?, message: String) throws {
    let draft = try draft(options: [.yes]).draft
    draft.plan.ask("Anyway?", answeredBy: option)
    #expect(refusal { _ = try draft.approve() }.contains(message))
  }

  @Test(arguments: [(["i-1", "i-2"], "i-2"), (["i-"], "i-"), (["i-10"], "i-10"), ([""], "")])
  func `an approval covers only the resources that were shown`(instances: [String], refused: String) throws {
    let (execution, machine) = try approved()
    let message = refusal { try execution.aws.terminate(instances.map { ID($0) }, under: execution.plan) }
    #expect(message.hasPrefix("refusing to terminate \(refused),") && machine.changes == [])
  }

  @Test func `an approval covers neither another action nor a later addition`() throws {
    let (draft, machine) = try draft(options: [.yes])
    let (aws, plan) = (draft.aws, try #require(try draft.approve()).plan)
    draft.plan.allow(.delete, on: ["vol-1"], "Delete vol-1.")
    #expect(
      refusal { try aws.removeTags("Name", from: [ID<Instance>("i-1")], under: plan) }.hasPrefix(
        "refusing to untag i-1,"
      )
    )
    #expect(refusal { try aws.delete(ID<EBSVolume>("vol-1"), under: plan) }.hasPrefix("refusing to delete vol-1,"))
    #expect(machine.changes == [])
  }

  @Test func `a plan cannot allow a resource that its sentence does not name`() async {
    await #expect(processExitsWith: .failure) {
      var plan = Plan()
      plan.allow(.delete, on: ["vol-1"], "Delete a volume.")
    }
  }

  @Test(arguments: [true, false])
  func `a plan is dropped if an instance is replaced or gone`(isReplaced: Bool) throws {
    let draft = try draft(options: [.yes]).draft
    account.state.withLock { if isReplaced { $0.instances[0].id = "i-4" } else { $0.instances.removeFirst() } }
    #expect(refusal { _ = try draft.approve() }.contains("differ from those in the plan"))
  }

  @Test func `a command fails unless it reaches the planned state`() throws {
    let execution = try approved().execution
    #expect(refusal { try execution.verify { "i-1 is running" } }.contains("planned state: i-1 is running"))
  }

  @Test(arguments: Plan.Action.allCases)
  func `a revision gains no permission except for the actions that may join`(action: Plan.Action) throws {
    let execution = try approved().execution
    func revise(joining: [Plan.Action]) throws {
      try execution.revise(joining: joining) { $0.plan.allow(action, on: ["x-1"], "Change x-1.") }
    }
    let message = refusal { try revise(joining: Plan.Action.allCases.filter { $0 != action }) }
    // For these two, the call itself refuses.
    #expect([.create, .overwrite].contains(action) || message.hasPrefix("refusing to \(action) x-1,"))
    #expect(!execution.plan.allows(action, on: "x-1"))
    try revise(joining: [action])
    #expect(execution.plan.allows(action, on: "x-1") && execution.plan.allows(.terminate, on: "i-1"))
  }

  @Test func `a revision asks only its new questions, and a no keeps the earlier approval`() throws {
    let (draft, machine) = try draft(typing: ["y", "n"])
    let execution = try #require(try draft.approve())
    #expect(throws: Failure.self) {
      try execution.revise(joining: [.delete]) {
        $0.plan.allow(.terminate, on: ["i-1"], "Terminate i-1.")
        $0.plan.allow(.delete, on: ["vol-1"], "Delete vol-1.")
        for question in ["Continue?", "Delete?"] { $0.plan.ask(question) }
      }
    }
    #expect(machine.errors.hasSuffix("\nContinue? [y/N] Added to the plan: Delete vol-1.\nDelete? [y/N] "))
    #expect(!execution.plan.allows(.delete, on: "vol-1"))
  }

  @Test(arguments: ["y", "n"])
  func `a second plan needs its own answer`(answer: String) throws {
    let execution = try approved(typing: [answer]).execution
    try? execution.planAgain {
      $0.plan.allow(.delete, on: ["vol-1"], "Delete vol-1.")
      $0.plan.ask("Delete?", answeredBy: nil)
    }
    #expect(
      execution.plan.allows(.delete, on: "vol-1") == (answer == "y") && execution.plan.allows(.terminate, on: "i-1")
    )
  }

  @Test(arguments: [true, false])
  func `a plan that terminates without asking pauses only on a terminal`(isTerminal: Bool) throws {
    let (draft, machine) = try draft(asks: false, typing: isTerminal ? [""] : [])
    let start = machine.now
    _ = try draft.approve()
    #expect(machine.errors.contains("Ctrl-C") == isTerminal && machine.now - start == (isTerminal ? 20 : 0))
  }

  @Test(arguments: [("NotYet", 12), ("Denied", 1)])
  func `a call that may be retried keeps its status and its error`(code: String, attempts: Int) throws {
    let machine = FakeMachine { _ in .failure("An error occurred (\(code))") }
    let aws = AWSClient(runner: machine, environment: [:])
    let error = #expect(throws: AWSError.self) {
      try machine.effects.retrying("NotYet", minutes: 1) { try aws.waitUntilAvailable(ID("vol-1")) }
    }
    #expect(
      error?.status == 254 && error?.message == "An error occurred (\(code))" && machine.requests.count == attempts
    )
  }

  @Test func `a CA that is listed late is created only once`() throws {
    let listings = Mutex<Int?>(nil)
    var fake = FakeCluster()
    fake.replies = { request in
      if request.operation == "put-parameter" { listings.withLock { $0 = 0 } }
      guard request.operation == "describe-parameters" else { return nil }
      let isListed = listings.withLock {
        $0? += 1
        return $0 ?? 0 > 2
      }
      return try .json(["Parameters": isListed ? [["Name": "/ca", "KeyId": "key"]] : []])
    }
    let cluster = try FakeCluster.description(with: ["authority": ["parameter": "/ca", "key": "key"]])
    let (draft, machine) = try FakeAccount(fake, history: nil).draft(of: cluster)
    let changes = try #require(try AuthorityChanges(planningIn: draft))
    let execution = try #require(try draft.approve())
    for _ in 1...2 { try changes.provide(in: execution) }
    #expect(machine.changes.map { $0.prefix { $0 != " " } } == ["put-parameter"])
  }

  // MARK: The sources

  private static let sources = "\(Scratch.checkout.path)/Sources/Operate"

  @Test func `only one file makes destructive calls, and only two approve a plan`() throws {
    let verbs =
      "terminate|stop|reboot|delete|detach|remove|revoke|deregister|disassociate|disable|suspend|schedule|execute"
    let calls = [
      #""(\#(verbs)|modify-instance|set)-[a-z-]+""#, #""(change-resource-record-sets|update-stack|--overwrite)""#,
      #""--no-(enable|disable)-"#, #""(deploy|apply|destroy|taint|rm|rb|push)""#,
    ]
    // A session, the lock and the bundle, whose name is its hash, hold nothing that could be lost.
    let harmless =
      #"--dry-run|--no-execute-changeset|terminate-session|lock[.]name|"--overwrite", "--name", name, "--type", "String""#
    let outcome = try account.scratch.shell(
      #"""
      cd '\#(Self.sources)'
      grep -E '\#(calls.joined(separator: "|"))' AWS/*.swift | grep -v ^AWS/DestructiveCalls.swift: | grep -vE -e '\#(harmless)'
      grep -rlE '(ProcessRequest[(]|run[(]|of: )"(aws|terraform)"' Operator
      grep -rlE '[.]approve[(](after|within|confirmingBy)|[.]approve [{]' Operator | sort
      """#
    )
    // The second asks a person before it enables a KMS key, without which Terraform can't plan.
    let approving = "Operator/Changes/Execution.swift\nOperator/Deployment/Terraform/TerraformProvisioner.swift\n"
    #expect(outcome.output == approving && outcome.errors == "", "\(outcome)")
  }

  @Test func `each destructive call checks the plan`() throws {
    let text = try String(contentsOfFile: "\(Self.sources)/AWS/DestructiveCalls.swift", encoding: .utf8)
    let unchecked = text.split(separator: "package func ").dropFirst().filter { !$0.contains("plan.require(") }
    #expect(unchecked.map { $0.prefix(while: \.isLetter) } == ["suspendRebalancing", "discard", "release"])
  }
}
