import AWS
import Operations
import Platform
import Text

struct RenewCommand: ChangingCommand {
  func plan(in draft: Draft) throws -> Work {
    let (context, brokers): (Context, [Int]) = (draft.context, draft.context.cluster.brokers)
    for broker in brokers {
      draft.plan.add(
        "Renew the certificates of broker \(broker) on \(try draft.member(of: broker).id), without a restart."
      )
    }

    return { execution in
      try context.nodes.prepare(execution.inventory.members(ofAny: brokers).map(\.instance))
      for broker in brokers {
        context.console.log("Broker \(broker): renewing its certificates")
        try execution.run(step: "renew", on: broker)
      }
      try execution.verify {
        try zip(brokers, context.ask(.areCertificatesFresh, on: brokers.map(execution.member))).first { !$1.isSuccess }
          .map { broker, _ in
            "broker \(broker) has not confirmed new certificates. If the CA expires within a year, run \(context.script) renew --authority"
          }
      }
      context.console.print("Renewed the certificates of all brokers.")
    }
  }
}

/// Runs the next step of the rotation of the certificate authority (CA).
struct RotateAuthorityCommand: ChangingCommand {
  private enum Step: Int, CaseIterable {
    case trust = 1
    case sign, remove

    var next: Step? { Step(rawValue: rawValue + 1) }

    var goal: String {
      switch self {
      case .trust: "the nodes trust a second CA"
      case .sign: "the new CA signs the nodes' certificates"
      case .remove: "the old CA is removed, and each user gets a new password"
      }
    }

    /// What the clients need before the next step.
    var credential: String {
      switch self {
      case .trust: "ca.pem"
      case .sign: "certificate, if they use one"
      case .remove: "password"
      }
    }

    /// The progress that is stored with the CA before this step has begun.
    ///
    /// During the step, it is only the number.
    var waiting: String { "\(rawValue) next" }
  }

  func plan(in draft: Draft) throws -> Work {
    let context: Context = draft.context
    let store: any AuthorityStore =
      try context.cluster.authority.map { AuthorityParameter($0, in: context) } ?? AuthorityFile(in: draft)
    let progress: String = try store.read(.progress)
    guard let step: Step = Step.allCases.first(where: { [$0.waiting, "\($0.rawValue)"].contains(progress) }) else {
      throw Failure("invalid value for RENEWAL in the stored CA. To start a new rotation, delete that line.")
    }
    draft.plan.add("Step \(step.rawValue) of 3: \(step.goal).")
    try store.addEdit(to: &draft.plan)
    for broker in context.cluster.brokers {
      draft.plan.add(
        "Restart broker \(broker) on \(try draft.member(of: broker).id), unless it has loaded that CA."
      )
    }
    for later in Step.allCases.dropFirst(step.rawValue) {
      draft.plan.note("Not in this run: step \(later.rawValue), in which \(later.goal).")
    }

    return { execution in
      try HealthWait(in: execution).run()
      let hash: String =
        try progress == step.waiting
        ? store.change(.beginning(step: step.rawValue), under: execution.plan) : store.read(.hash)
      context.console.log("Step \(step.rawValue) of 3: \(step.goal)")
      for broker in context.cluster.brokers { try load(ca: hash, on: broker, for: step, in: execution) }
      if step.next == nil && context.cluster.mechanism == "SCRAM-SHA-512" {
        for broker in context.cluster.brokers { try execution.run(step: "new-passwords", on: broker) }
      }
      // A call that is interrupted may have taken effect.
      context.console.resume(
        by:
          "run \(context.script) renew --authority --dry-run. If that shows another step than \(step.rawValue), first give the clients their new \(step.credential)"
      )
      try store.change(.recording(progress: step.next?.waiting ?? ""), under: execution.plan)
      // From here on, running this command again would start the next step.
      let resumption: String =
        "give the clients their new \(step.credential) before you run this command again, because step \(step.rawValue) is complete"
      context.console.resume(by: resumption)
      try execution.verify(advice: "To continue, \(resumption).") {
        try store.read(.progress) == (step.next ?? .trust).waiting && store.read(.hash) == hash
          ? nil : "the stored CA differs from the one that this command wrote"
      }
      context.console.log(
        "Step \(step.rawValue) of 3 is complete. Give the clients their new \(step.credential) (\(context.script) connect USER)."
      )
      if step.next != nil { context.console.log("Then run this command again.") }
    }
  }

  private func load(ca hash: String, on broker: Int, for step: Step, in execution: Execution) throws {
    let (context, member): (Context, Member) = (execution.context, try execution.member(of: broker))
    let consequence: String = "so step \(step.rawValue) is incomplete."
    let restart: String = try context.output(
      of: .restart(withCA: hash),
      on: member,
      orFail: "broker \(broker) did not load the new CA, \(consequence) Run this command again when it is reachable."
    )
    if !restart.isEmpty { context.console.log("Broker \(broker): restarting") }
    try HealthWait(in: execution).run()
    try context.output(
      of: .hasLoaded(ca: hash),
      on: member,
      orFail:
        "broker \(broker) does not trust exactly the stored CA certificates, \(consequence) \(context.usualAdvice)"
    )
  }
}

extension Execution {
  /// Runs a step of the node's own program.
  fileprivate func run(step: String, on broker: Int) throws {
    let result: ProcessResult = try context.nodes.run(
      "sudo kafka-node \(step)",
      on: member(of: broker).instance,
      seconds: nil,
      isLive: false
    )
    guard result.isSuccess else {
      throw Failure("broker \(broker): \((result.errorText + result.outputText).withoutFinalLineBreaks)")
    }
  }
}
