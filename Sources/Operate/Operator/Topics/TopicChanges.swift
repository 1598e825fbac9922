import AWS
import Operations
import Text

/// Makes Kafka's topics match the profile.
struct TopicChanges {
  static let noDifferences: String = "The topics match the profile."
  /// Each change starts a JVM or two, and this many finish well within the time limit.
  private static let batchSize: Int = 200
  private static let question: String =
    "These changes can delete data or send record keys to different partitions. Apply them?"

  private let planned: [TopicChange]
  /// How Kafka differed from the profile; nil if that is unknown.
  private(set) var report: String?

  init(_ differences: [TopicChange], in draft: Draft) {
    planned = differences.filter { !$0.isRemark }
    report = differences.isEmpty ? Self.noDifferences : differences.joined(by: "\n")
    for change in planned { draft.plan.add("Topic \(change)") }
    if planned.contains(where: \.isRisky) { draft.plan.ask(Self.question) }
  }

  /// For a roll, which must also be able to repair a cluster that is down; nil if the files change no topic.
  init?(besideRollIn draft: Draft) throws {
    guard let limits: ClusterDescription.Topics = draft.cluster.topics else { return nil }
    let comparison: NodeFunction = .compareTopics(with: try draft.context.files.topics(), limits: limits)
    guard !draft.inventory.running.isEmpty,
      let answer: String = try draft.context.answer(
        to: comparison,
        from: draft.context.servingMember(in: draft.inventory)
      )
    else {
      draft.plan.add(
        "The topics cannot be read, so they are changed only after the brokers. A shorter retention of the brokers could then delete "
          + "records, and a new release could reject a topic's settings."
      )
      draft.plan.ask("Continue without changing the topics first?")
      self.init([], in: draft)
      report = nil
      return
    }
    let differences: [TopicChange] = answer.lines.map(TopicChange.init)
    let rejected: [String] = differences.compactMap { change in
      change.rejectedSetting.map { "  topic \(change.topic): \($0)\n" }
    }
    guard rejected.isEmpty else {
      throw Failure(
        "brokers of release \(draft.cluster.release) do not start with these settings, so nothing was changed:\n\(rejected.joined())"
          + "Raise each under `topics` in the profile and render, or with: \(draft.script) shell \(draft.cluster.brokers[0]) sudo kafka-node "
          + "tool kafka-configs --alter --entity-type topics --entity-name TOPIC --add-config NAME=VALUE"
      )
    }
    self.init(differences, in: draft)
  }

  /// Applies the planned changes that must precede the new files.
  ///
  /// A topic's own retention protects it from a shorter default of the brokers, and a broker doesn't start with a setting that its
  /// release rejects.
  func prepare(in execution: Execution) throws {
    let limited: [Substring] = execution.cluster.topics?.minimums.map { $0.prefix(before: "=") } ?? []
    let actions: [String] =
      ["remove ", "set retention", "set cleanup"] + limited.flatMap { ["set \($0)=", "unset \($0) "] }
    let early: [TopicChange] = planned.filter { actions.contains(where: $0.action.bytewise.hasPrefix) }
    if early.isEmpty { return }
    try record(in: execution)
    try send(early[...], in: execution)
  }

  /// Applies the changes that are left.
  ///
  /// Somebody may have changed a topic since the plan, and so may earlier steps of a roll.
  func apply(in execution: Execution) throws {
    let current: [TopicChange] = try changes(in: execution)
    let (goals, risks): (Set<Substring>, Set<Substring>) = (
      Set(planned.map(\.goal)), Set(planned.filter(\.isRisky).map(\.goal))
    )
    let added: [TopicChange] = current.filter { !($0.isRisky ? risks : goals).contains($0.goal) }
    for change in added { execution.console.log("Added to the plan: \(change)") }
    if added.contains(where: \.isRisky) { try execution.context.confirm(Plan.Question(Self.question, answeredBy: nil)) }
    try record(in: execution)
    try send(current.prefix { $0.factor == nil }, in: execution)
    let factors: [String] = current.compactMap { change in change.factor.map { "\(change.topic):\($0)" } }
    if !factors.isEmpty { try execution.setReplicas(factors) }
    // A higher `min.insync.replicas` follows the new replicas, or writes would fail.
    try send(current.drop { $0.factor == nil }, in: execution)
    if current.contains(where: \.isImpossible) {
      throw Failure("Kafka cannot remove partitions. Set the current partition count in the profile, and render.")
    }
    if current.isEmpty { return }
    try execution.verify {
      let left: [TopicChange] = try changes(in: execution)
      return left.isEmpty ? nil : "these topic changes have not taken effect: \(left.joined(by: ", "))"
    }
  }

  private func changes(in execution: Execution) throws -> [TopicChange] {
    try execution.context.topicDifferences(in: execution.inventory)?.filter { !$0.isRemark } ?? []
  }

  private func record(in execution: Execution) throws {
    try execution.context.callForTopics(.recordTopics(execution.context.files.topics()), in: execution.inventory)
  }

  private func send(_ changes: ArraySlice<TopicChange>, in execution: Execution) throws {
    for start in stride(from: changes.startIndex, to: changes.endIndex, by: Self.batchSize) {
      try execution.context.callForTopics(
        .changeTopics(changes[start...].prefix(Self.batchSize)),
        in: execution.inventory
      )
    }
  }
}

extension Execution {
  /// Changes replication factors, each given as `TOPIC:FACTOR`, and waits until the new replicas are in sync.
  func setReplicas(_ factors: [String]) throws {
    try HealthWait(in: self).runUnlessReplicating(calm: 0)
    try context.reassign(by: .continueReplication(to: factors), on: member(of: cluster.brokers[0]), everySeconds: 5)
  }
}
