import AWS
import Platform
import State
import Text

/// A run of `replace` that the history records as begun, but not as finished.
struct InterruptedReplacement: Planning {
  /// After this time, `replace` starts a new replacement.
  private static let maxHours: Int = 24
  /// A new instance whose broker is down after this time can be replaced in turn.
  ///
  /// A wait takes longer to time out.
  private static let bootMinutes: Int = 30

  let draft: Draft
  private let broker: Int
  private let attempts: [History.Replacement]

  /// Whether an Auto Scaling group launches the new instance.
  var isInGroup: Bool { attempts.last?.isInGroup == true }

  init?(of broker: Int, in draft: Draft) {
    (self.draft, self.broker) = (draft, broker)
    attempts = draft.history.replacements(of: broker).filter {
      (Timestamp($0.time)?.hours(before: draft.context.effects.clock.now) ?? .max) < Self.maxHours
    }
    if attempts.isEmpty { return nil }
  }

  /// Has the history record a replacement, if the plan is approved.
  static func begin(of broker: Int, on member: Member?, in draft: Draft) {
    let attempt: History.Replacement = History.Replacement(
      time: draft.context.currentTime,
      instance: member?.id.description,
      isInGroup: member?.group != nil
    )
    draft.remember([.replacement(of: broker, attempt)])
  }

  func replaces(_ instance: ID<Instance>) -> Bool { attempts.contains { $0.instance == "\(instance)" } }

  /// Whether the broker has got this instance since, and can keep it.
  func planKeeping(_ member: Member) throws -> Bool {
    guard !replaces(member.id), let volume: EBSVolume = try volume(of: broker),
      member.disk == nil || member.disk == volume.id
    else { return false }
    let age: Int = Timestamp(now: context.effects.clock.now).minutes(since: member.instance.launchTime)
    // The old instance can hold the volume for hours, while the new one only waits.
    let isWaiting: Bool = volume.instance.map { $0 != member.id } == true
    if age >= Self.bootMinutes, !isWaiting, try isKnownToBeDown() {
      draft.plan.note(
        "Broker \(broker) is still down on its new instance \(member.id), after \(age) minutes. It may be recovering its logs. To wait for it, "
          + "answer no, and run \(script) launch."
      )
      draft.plan.ask("Terminate the new instance \(member.id) too?", answeredBy: nil)
      return false
    }
    draft.plan.add(
      "Resume the replacement of broker \(broker): keep its new instance \(member.id), and wait for it. To replace that one too, run this "
        + "command again afterwards."
    )
    return true
  }

  /// A node that can't be reached proves nothing, and neither does another broker's node that sees no broker.
  private func isKnownToBeDown() throws -> Bool {
    let lists: [[String]] = try inventory.runningBrokers.compactMap { member in
      let seen: [String]? = try context.answer(to: .printBrokers, from: member)?.words
      return member.broker == broker || seen?.isEmpty == false ? seen : nil
    }
    return !lists.isEmpty && !lists.joined().contains(broker.description)
  }
}
