import AWS
import Operations
import Platform

private let noDifferences: String = "The topics match the profile."

struct ListTopicsCommand: Command {
  func run(in context: Context) throws -> Int32 {
    let inventory: Inventory = try context.inventory()
    let topics: String = try context.callForTopics(.listTopics, in: inventory)
    if !topics.isEmpty { context.console.print(topics) }
    if let differences: [TopicChange] = try context.topicDifferences(in: inventory) {
      context.console.print("\n\(differences.isEmpty ? noDifferences : differences.joined(by: "\n"))")
    }
    return 0
  }
}

struct ApplyTopicsCommand: ChangingCommand {
  /// Each change starts a JVM or two, and this many finish well within the time limit.
  private static let batchSize: Int = 200
  private static let question: String =
    "These changes can delete data or send record keys to different partitions. Apply them?"

  func plan(in draft: Draft) throws -> Work {
    let context: Context = draft.context
    let planned: [TopicChange] = try changes(in: draft.inventory, context: context)
    for change in planned { draft.plan.add("Topic \(change)") }
    if planned.contains(where: \.isRisky) { draft.plan.ask(Self.question) }

    return { execution in
      // Somebody may have changed a topic while the user was reading the plan.
      let current: [TopicChange] = try changes(in: execution.inventory, context: context)
      let (goals, risks): (Set<Substring>, Set<Substring>) = (
        Set(planned.map(\.goal)), Set(planned.filter(\.isRisky).map(\.goal))
      )
      let added: [TopicChange] = current.filter { !($0.isRisky ? risks : goals).contains($0.goal) }
      for change in added { context.console.log("Added to the plan: \(change)") }
      if added.contains(where: \.isRisky) { try context.confirm(Plan.Question(Self.question, answeredBy: nil)) }
      try apply(current, in: execution)
      if current.contains(where: \.isImpossible) {
        throw Failure("Kafka cannot remove partitions. Set the current partition count in the profile, and render.")
      }
      if !current.isEmpty {
        try execution.verify {
          let left: [TopicChange] = try changes(in: execution.inventory, context: context)
          return left.isEmpty ? nil : "these topic changes have not taken effect: \(left.joined(by: ", "))"
        }
      }
      context.console.print(noDifferences)
    }
  }

  private func changes(in inventory: Inventory, context: Context) throws -> [TopicChange] {
    try context.topicDifferences(in: inventory)?.filter { !$0.isRemark } ?? []
  }

  /// A higher `min.insync.replicas` follows the new replicas, or writes would fail.
  private func apply(_ changes: [TopicChange], in execution: Execution) throws {
    let context: Context = execution.context
    func send(_ changes: ArraySlice<TopicChange>) throws {
      for start in stride(from: changes.startIndex, to: changes.endIndex, by: Self.batchSize) {
        try context.callForTopics(.changeTopics(changes[start...].prefix(Self.batchSize)), in: execution.inventory)
      }
    }
    try context.callForTopics(.recordTopics(context.files.topics()), in: execution.inventory)
    try send(changes.prefix { $0.factor == nil })
    let factors: [(topic: String, factor: String)] = changes.compactMap { change in
      change.factor.map { (change.topic, $0) }
    }
    if factors.isEmpty { return }
    try waitUnlessReplicating(in: execution)
    let first: Member = try context.onlyMember(of: context.cluster.brokers[0], in: execution.inventory)
    try context.reassign(by: .continueReplication(to: factors), on: first, everySeconds: 5)
    try send(changes.drop { $0.factor == nil })
  }

  /// The new replicas of an earlier run count as under-replicated, and can take hours to catch up.
  private func waitUnlessReplicating(in execution: Execution) throws {
    let context: Context = execution.context
    try execution.reload()
    if let first: Member = execution.inventory.members(of: context.cluster.brokers[0]).first(where: \.isRunning),
      try !context.nodes.call(.printPendingReplication, on: first.instance).outputText.lines.isEmpty
    {
      context.console.log("Resuming the reassignment that an earlier run started")
    } else {
      try HealthWait(in: execution).run(calm: 0)
    }
  }
}
