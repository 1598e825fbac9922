import AWS
import Operations
import Platform

/// An approved plan, and the cluster as it was last seen while that plan is applied.
final class Execution {
  let context: Context
  let plan: ApprovedPlan
  private(set) var records: Records
  private let isLaunch: Bool

  var inventory: Inventory { records.inventory }

  /// Prints the plan, asks its questions, and checks that it is still current.
  ///
  /// Nil for a dry run. `isLaunch` says whether the history then counts as the proof of a launch.
  init?(approving draft: Plan, for records: Records, in context: Context, readingSeconds: Int = 0, isLaunch: Bool)
    throws
  {
    let ssh: [String] =
      context.effects.variable("USE_SSH") == nil
      ? [] : ["Reach the nodes over SSH if Systems Manager is denied, because USE_SSH is set."]
    let sentences: [String] = draft.sentences + ssh
    let text: String = (["Plan:"] + (sentences.isEmpty ? ["Nothing to change."] : sentences)).joined(separator: "\n  ")
    if context.options.contains(.dryRun) {
      context.console.print(text)
      return nil
    }
    context.console.log(text)
    (self.context, self.records, plan) = (context, records, try draft.approve(confirmingBy: context.confirm))
    self.isLaunch = isLaunch
    if readingSeconds > 0 && draft.questions.isEmpty && context.console.isInteractive {
      context.console.log("Press Ctrl-C within \(readingSeconds) seconds to cancel.")
      try context.effects.clock.sleep(seconds: Double(readingSeconds))
    }
    try reload()
    let changed: [String] = Set(
      Self.basis(of: inventory).symmetricDifference(Self.basis(of: records.inventory)).map { $0[0] }
    ).sorted()
    guard changed.isEmpty else {
      throw Failure(
        "the cluster's resources differ from those in the plan, so nothing was changed. Check \(changed.joined(separator: " ")), then run this command again."
      )
    }
    try remember(records.history.pending)
  }

  /// What a plan depends on, each with its id first.
  ///
  /// States and attachments are left out, because they change while an instance boots.
  private static func basis(of inventory: Inventory) -> Set<[String]> {
    Set(
      inventory.members.map { ["\($0.id)"] } + inventory.dataVolumes.map { ["\($0.volume.id)", "\($0.broker)"] }
        + inventory.restoreVolumes.map { ["\($0.volume.id)", $0.tag.role?.rawValue ?? ""] }
    )
  }

  func reload() throws { records.inventory = try inventory.reloaded(in: context) }

  func remember(_ facts: [History.Fact]) throws {
    if facts.isEmpty { return }
    try context.directory.record([.place(account: context.account, region: context.region)] + facts, isLaunch: isLaunch)
    records.history = try context.directory.history()
  }

  func forget(_ fact: History.Fact) throws {
    try context.directory.forget(fact)
    records.history = try context.directory.history()
  }

  /// Lists the resources again, and throws unless `problem` finds none.
  ///
  /// It tries several times, because changes appear with a delay (EC2 API reference, "Eventual consistency").
  func verify(advice: String? = nil, problem: () throws -> String?) throws {
    for attemptsLeft in (0..<6).reversed() {
      try reload()
      guard let reason: String = try problem() else { return }
      if attemptsLeft == 0 {
        throw Failure(
          "\(context.command.rawValue) did not reach the planned state: \(reason). \(advice ?? context.usualAdvice)"
        )
      }
      try context.effects.pause(seconds: 5)
    }
  }
}

extension Context {
  /// Throws unless the user says yes.
  ///
  /// No answer means no.
  func confirm(_ question: Plan.Question) throws {
    if options.contains(where: { $0.rawValue == question.option?.rawValue }) { return }
    if try console.confirms(question.text) { return }
    throw Failure(
      question.option.map { "cancelled. To confirm without a prompt, pass \($0.rawValue)." }
        ?? "cancelled. No option answers this question; to confirm, type y."
    )
  }
}
