import AWS
import Operations
import Platform
import Text

/// Aborts the transactions that a restored partition has open, but that their coordinator has ended or never seen.
///
/// Nothing else would end them, and consumers with `read_committed` would stop there (KIP-664).
struct RestoredTransactions: Applying {
  /// A row of `kafka-transactions find-hanging`.
  struct Transaction: Hashable {
    let topic: String
    let partition: Int
    let startOffset: Int
    /// That of its last record, in milliseconds since 1970.
    let lastTimestamp: Int

    /// The columns are those of FindHangingTransactionsCommand in Kafka's TransactionsCommand.java.
    static func all(in text: String) -> [Transaction] {
      text.lines.map(\.words).compactMap { row in
        guard row.count == 8, let partition: Int = Int(row[1]), let start: Int = Int(row[5]),
          let last: Int = Int(row[6])
        else { return nil }
        return Transaction(topic: row[0], partition: partition, startOffset: start, lastTimestamp: last)
      }
    }
  }

  let execution: Execution
  /// A time after the backup, and before the restored brokers started.
  let cutoff: Timestamp
  let advice: String

  /// The tool, and the requests that it makes, came with Kafka 3.0.
  private static func hasTool(_ cluster: ClusterDescription) -> Bool {
    cluster.hasRelease(from: [7, 0])
  }

  static func plan(in draft: Draft) {
    guard hasTool(draft.cluster) else {
      return draft.plan.note(
        "Release \(draft.cluster.release) cannot abort a transaction that the snapshots left open. Consumers with read_committed stop there (docs/recover.md)."
      )
    }
    draft.plan.add(
      "Abort the transactions that the snapshots left open, but none that began later. Consumers with read_committed skip their records."
    )
  }

  func abort(on member: Member) throws {
    guard Self.hasTool(cluster) else { return }
    let hanging: [Transaction] = try list(on: member)
    if hanging.isEmpty { return }
    for transaction in hanging {
      console.log(
        "Aborting the open transaction at offset \(transaction.startOffset) of \(transaction.topic)-\(transaction.partition)"
      )
      // It fails if a producer has ended the transaction meanwhile, so only the next listing counts.
      try context.nodes.call(.abort(transaction), on: member.instance).errorText.lines.prefix(3).forEach(console.log)
    }
    try execution.verify(advice: advice) {
      let left: [String] = try list(on: member).map { "\($0.topic)-\($0.partition)" }
      return left.isEmpty ? nil : "these partitions still have an open transaction: \(left.joined(by: " "))"
    }
  }

  private func list(on member: Member) throws -> [Transaction] {
    let text: String = try context.output(
      of: .listHangingTransactions,
      on: member,
      orFail: "could not list the open transactions. \(advice)"
    )
    let all: [Transaction] = Transaction.all(in: text)
    for later in all where later.lastTimestamp >= cutoff.milliseconds {
      console.logOnce(
        "Warning: the transaction at offset \(later.startOffset) of \(later.topic)-\(later.partition) stays open, because it is dated after the restore. "
          + "See \"End an open transaction\" in docs/by-hand.md."
      )
    }
    return all.filter { $0.lastTimestamp < cutoff.milliseconds }
  }
}
