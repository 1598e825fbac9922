import AWS
import Operations
import Platform
import Text

/// Reports why new instances don't come up, each reason once.
struct BootErrors: Applying {
  private static let secondsBetweenReports: Double = 30

  let execution: Execution
  private var nextReport: Double = 0

  init(in execution: Execution) { self.execution = execution }

  /// `restore` ends these waits itself, and their advice would break its order.
  static func isWaitForRestore(_ error: String) -> Bool {
    Pattern("no data volume is available|no volume is attached|has a copy").matches(error)
  }

  mutating func reportIfDue() throws {
    guard context.effects.clock.now >= nextReport else { return }
    try report()
    nextReport = context.effects.clock.now + Self.secondsBetweenReports
  }

  func report() throws {
    let survey: Survey = Survey(of: inventory, formerInstances: try FormerInstance.all(in: inventory, from: aws))
    let (brokers, instances): (BrokerAdvice, InstanceAdvice) = (
      BrokerAdvice(survey: survey, context: context), InstanceAdvice(survey: survey, context: context)
    )
    for member in inventory.running
    where member.instance.launchTime.hours(before: context.effects.clock.now) < BrokerAdvice.bootHours {
      for error in try brokers.bootError(of: member.id)
      where inventory.view.orderedVolumes.isEmpty || !Self.isWaitForRestore(error) {
        console.logOnce("Broker \(member.broker?.description ?? "without an ID") (\(member.id)) is retrying: \(error)")
        // The nodes' policy selects the key by its alias (KMS developer guide, "ABAC for AWS KMS").
        if error.bytewise.contains("could not read the CA parameter") {
          console.logOnce("That is normal for five minutes after the CA's KMS key was created.")
        }
      }
    }
    (try instances.onFailedLaunches() + cluster.brokers.flatMap(brokers.onStuckVolumes) + instances.onFormerInstances)
      .forEach(console.logOnce)
  }
}

extension Execution {
  func waitForInstances() throws {
    try wait {
      if inventory.brokersWithoutInstance.isEmpty { return nil }
      try BootErrors(in: self).report()
      return "no instance yet for broker \(inventory.brokersWithoutInstance.joined(by: " "))"
    }
  }
}
