import AWS
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// A command asks each question once, until the answer can have changed.
@Suite(.waiting) struct RecentAnswersTests {
  private static let listing = ProcessRequest("aws", ["ec2", "describe-volumes"])

  /// How often AWS is asked for a listing that is read before and after `between`.
  private func count(
    answering reply: ProcessResult = .success("{}"),
    in command: OperatorCommand = .roll,
    between: (Effects) throws -> Void = { _ in }
  ) throws -> Int {
    let machine = FakeMachine { _ in reply }
    let effects = machine.effects.forCommand(command, reportingTo: .muted)
    _ = try effects.processes.run(Self.listing)
    try between(effects)
    #expect(try effects.processes.run(Self.listing).errors == reply.errors)
    return machine.requests.count { $0.arguments == Self.listing.arguments }
  }

  @Test(arguments: [
    ("aws iam get-role", 1), ("aws ec2 run-instances --dry-run", 1), ("gzip -n", 1), ("aws ssm send-command", 1),
    ("aws ec2 create-tags", 2), ("aws ec2 wait", 2), ("aws cloudformation deploy", 2), ("terraform apply", 2),
  ])
  func `a plan reads again only after a change`(command: String, expected: Int) throws {
    #expect(try count { try $0.run(command.words[0], Array(command.words.dropFirst())) } == expected)
  }

  @Test func `a pause, an approval and a later call to a node each end an answer`() throws {
    #expect(try count { try $0.pause(seconds: 5) } == 2)
    #expect(try count { $0.answers.endPlanning() } == 2)
    for call in ["aws ssm get-command-invocation", "ssh node"] {
      let reads = try count { effects in
        effects.answers.endPlanning()
        _ = try effects.processes.run(Self.listing)
        try effects.run(call.words[0], Array(call.words.dropFirst()))
      }
      #expect(reads == 3)
    }
  }

  @Test func `a failure is no answer, unless it says that the resource is missing`() throws {
    #expect(try count(answering: .failure("An error occurred (RequestLimitExceeded)")) == 2)
    #expect(try count(answering: .failure("An error occurred (NoSuchEntity)")) == 1)
  }

  @Test func `a tunnel reuses no answer`() throws { #expect(try count(in: .tunnel) == 2) }

  @Test func `nothing is reused while a change is running`() throws {
    let answers = RecentAnswers()
    let reads = Mutex(0)
    _ = try answers.result(of: ProcessRequest("terraform", ["apply"])) {
      for _ in 1...2 {
        _ = try answers.result(of: Self.listing) {
          reads.withLock { $0 += 1 }; return .success("")
        }
      }
      return .success("")
    }
    #expect(reads.withLock { $0 } == 2)
  }

  @Test func `at most eight calls run at once, and equal ones share a call`() throws {
    let running = Mutex((now: 0, most: 0))
    let machine = FakeMachine { _ in
      running.withLock { $0 = ($0.now + 1, max($0.most, $0.now + 1)) }
      try LocalMachine().sleep(seconds: 0.05)
      running.withLock { $0.now -= 1 }
      return .success("")
    }
    let effects = machine.effects.forCommand(.status, reportingTo: .muted)
    _ = try (0..<32).concurrentMap { try effects.run("aws", ["iam", "get-role", "\($0 / 2)"]) }
    #expect(machine.requests.count == 16 && running.withLock { $0.most } <= 8)
  }

  @Test func `an approved plan is compared with a new listing`() throws {
    let account = try FakeAccount(.running)
    let draft = try account.draft(reusingAnswers: true).draft
    account.state.withLock { _ = $0.instances.popLast() }
    #expect(refusal { _ = try draft.approve() }.hasPrefix("the cluster's resources differ from those in the plan"))
  }
}
