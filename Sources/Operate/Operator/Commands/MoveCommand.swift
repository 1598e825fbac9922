import AWS
import Operations
import Text

struct MoveCommand: ChangingCommand {
  /// A reassignment isn't started on a data volume that is this full, in percent.
  private static let maxUsage: Int = 80

  /// At least one; the last one's node keeps the reassignment's plan.
  let brokers: [Int]

  func plan(in draft: Draft) throws -> Work {
    let (context, list): (Context, String) = (draft.context, brokers.joined(by: ","))
    let usages: [String] = try context.outputs(of: .printVolumeUsage, on: brokers.map(draft.member)) {
      "could not reach broker \($0.brokerName). \(context.usualAdvice)"
    }
    for (broker, usage) in zip(brokers, usages) {
      if Int(usage.prefix(before: "%")) ?? 0 >= Self.maxUsage {
        throw Failure(
          "the data volume of broker \(broker) is \(usage) full, and a reassignment needs free space. Increase data.volume.size, render, and run \(context.script) launch."
        )
      }
    }
    let keeper: Member = try draft.member(of: brokers[brokers.count - 1])
    let resumes: Bool = try !context.output(of: .printSavedMove(to: brokers), on: keeper).isEmpty
    draft.plan.add(
      resumes
        ? "Resume the reassignment of all partitions to brokers \(list)."
        : "Reassign all partitions to brokers \(list), throttled to 50 MB/s."
    )
    let others: [Int] = context.cluster.brokers.filter { !brokers.contains($0) }
    if !others.isEmpty {
      draft.plan.note("Broker \(others.joined(by: ", ")) deletes each of its replicas once the new one is in sync.")
    }

    return { execution in
      // The new replicas of a running reassignment count as under-replicated, and can take hours to catch up.
      if !resumes { try HealthWait(in: execution).run() }
      try context.reassign(by: .continueMove(to: brokers), on: keeper, everySeconds: 10)
      try execution.verify(advice: "They may have been created during the reassignment. Run this command again.") {
        let topics: [String] = try context.output(
          of: .printTopics(outside: brokers),
          on: keeper,
          orFail: "could not list the partitions. \(context.usualAdvice)"
        ).lines
        return topics.isEmpty ? nil : "these topics still have replicas on other brokers: \(topics.joined(by: ", "))"
      }
      context.console.print("All partitions are on brokers \(list), and the throttle is removed.")
    }
  }
}
