import AWS
import Operations
import Platform

/// What EC2 and the nodes say about the brokers, from which `status` derives its advice.
struct Survey: Sendable {
  let inventory: Inventory
  let untagged: [UntaggedInstance]
  let formerInstances: [FormerInstance]
  /// One for each running broker, in their order.
  let answers: [(member: Member, answer: NodeAnswer)]

  /// The newest one that the first broker supports, and the one in use; asked for only if an upgrade may need to be finalized.
  private(set) var metadataVersions: [String] = []

  /// A survey that asks no node.
  init(of inventory: Inventory, untagged: [UntaggedInstance] = [], formerInstances: [FormerInstance] = []) {
    (self.inventory, self.formerInstances, self.untagged, answers) = (inventory, formerInstances, untagged, [])
  }

  init(of inventory: Inventory, in context: Context) throws {
    self.inventory = inventory
    untagged =
      try inventory.brokersWithoutInstance.isEmpty ? [] : UntaggedSearch(context: context, inventory: inventory).run()
    formerInstances = try FormerInstance.all(in: inventory, from: context.aws)
    let asked: [(member: Member, broker: Int)] = inventory.running.compactMap { member in
      member.broker.flatMap(context.cluster.node).map { (member, $0.broker) }
    }
    let batches: [NodeBatch] = asked.map { member, broker in
      let isFirst: Bool = member.id == asked[0].member.id
      let report: NodeFunction = .reportStatus(
        broker: broker,
        checksCluster: isFirst,
        markers: context.cluster.fixes.map(\.marker)
      )
      return (
        member.instance, isFirst && context.cluster.finalization != nil ? [report, .printMetadataVersions] : [report]
      )
    }
    let results: [[ProcessResult]] = try context.nodes.call(batches)
    answers = zip(asked, results).map { ($0.member, NodeAnswer($1[0])) }
    metadataVersions = results.first?.dropFirst().first?.outputText.lastLine.words ?? []
  }

  var reports: [(broker: Int, report: NodeReport)] {
    answers.compactMap { member, answer in member.broker.flatMap { broker in answer.report.map { (broker, $0) } } }
  }

  /// The brokers that any node sees.
  var registeredBrokers: Set<Int> { Set(reports.flatMap(\.report.registeredBrokers)) }

  /// The instances that have no broker yet, and may still get one.
  var unclaimedMembers: [Member] {
    inventory.members(of: nil).filter { member in !formerInstances.contains { $0.id == member.id } }
  }

  func condition(of broker: Int) -> BrokerCondition {
    guard let member: Member = inventory.members(of: broker).first else {
      return unclaimedMembers.contains { $0.instance.zone == inventory.dataZone(of: broker) }
        ? .awaitingVolume : .noInstance
    }
    return switch answers.first(where: { $0.member.id == member.id })?.answer {
    case nil: .notRunning(member)
    case .report(let report)?: .reported(member, report)
    case .failure(let error)?: .unreachable(member, error: error)
    }
  }
}

/// What is known about one broker.
enum BrokerCondition {
  case noInstance
  /// An instance in the broker's zone has not attached a data volume yet.
  case awaitingVolume
  case notRunning(Member)
  case unreachable(Member, error: String)
  case reported(Member, NodeReport)

  var member: Member? {
    switch self {
    case .noInstance, .awaitingVolume: nil
    case .notRunning(let member), .unreachable(let member, _), .reported(let member, _): member
    }
  }

  var report: NodeReport? {
    if case .reported(_, let report) = self { report } else { nil }
  }

  /// The end of the broker's line.
  var summary: String {
    switch self {
    case .noInstance: "no instance"
    case .awaitingVolume: "booting"
    case .notRunning(let member): member.instance.state.rawValue
    case .unreachable: "no answer"
    case .reported(_, let report): report.summary
    }
  }
}
