import AWS
import Operations
import Text

/// Restarts the brokers of Kafka 2.3 after an unclean election.
///
/// A running broker ignores the deletion of unclean.leader.election.enable (KAFKA-9625), so a later failure could lose records.
struct UncleanElections {
  /// Those that have run since the last election; nil if a node doesn't respond.
  private let brokers: [Int]?

  init(in phase: some Situated) throws {
    let members: [Member] =
      phase.cluster.keepsUncleanElections
      ? phase.inventory.members(ofAny: phase.cluster.brokers).filter(\.isRunning) : []
    let answers: [String] = try members.compactMap { try phase.context.answer(to: .printElectionTimes, from: $0) }
    let times: [(broker: Int?, elected: Int, started: Int)] = zip(members, answers).compactMap { member, answer in
      let numbers: [Int] = answer.words.compactMap { Int($0) }
      return numbers.count == 2 ? (member.broker, numbers[0], numbers[1]) : nil
    }
    let last: Int = times.map(\.elected).max() ?? 0
    brokers = answers.count < members.count ? nil : times.filter { last > 0 && $0.started <= last }.compactMap(\.broker)
  }

  func plan(in draft: Draft) {
    guard let brokers, !brokers.isEmpty else { return }
    draft.plan.add(
      "Restart broker \(brokers.joined(by: ", ")), one at a time, because an election has left unclean elections on."
    )
  }

  func end(in execution: Execution) throws {
    let advice: String =
      "Run \(execution.script) roll, which restarts the brokers that still have unclean elections on."
    guard let brokers else { throw Failure("could not check whether unclean elections are on. \(advice)") }
    for broker in brokers {
      try HealthWait(in: execution, advice: advice).run(without: broker)
      execution.console.progress.show("restarting Kafka, which turns unclean elections off", of: broker)
      try execution.context.relay(
        execution.context.restart(of: broker),
        on: execution.member(of: broker),
        orFail: "the restart failed. \(advice)"
      )
      try HealthWait(in: execution, advice: advice).run(showing: [broker])
    }
  }
}

extension ClusterDescription {
  var keepsUncleanElections: Bool { release.bytewise.hasPrefix("5.3.") && nodes.count > 1 }
}

extension Context {
  func restart(of broker: Int) -> NodeFunction { .restart(broker: broker, seconds: effects.timeLimit(atMost: 900)) }
}
