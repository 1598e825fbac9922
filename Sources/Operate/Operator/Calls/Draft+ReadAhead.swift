import AWS
import Platform

/// A part of a plan that only reads, and depends on no other part.
typealias Reading = @Sendable (Draft) throws -> Void

extension Draft {
  /// Makes the reads of these parts at the same time, so that the plan finds their answers in `RecentAnswers`.
  ///
  /// What they add, print or refuse is dropped, because the plan runs them again, in its own order.
  func readAhead(_ readings: [Reading]) throws {
    let muted: Situation = Situation(
      context: context.muted,
      network: network,
      classification: classification,
      records: records
    )
    _ = try readings.concurrentMap { [needs] reading in
      do {
        try reading(Draft(in: muted, needs: needs))
      } catch  where error is AWSError || error is Failure {}
    }
  }

  /// One reading for the user-data of each of these instances.
  static func userData(of members: [Member]) -> [Reading] {
    members.map { member in { @Sendable in _ = try $0.context.userData(of: member.id) } }
  }
}

extension Context {
  /// Calls functions that change nothing, so that `RecentAnswers` has their results.
  func askAhead(_ batches: [NodeBatch]) throws {
    for (batch, results) in zip(batches, try nodes.call(batches)) {
      effects.answers.remember(results, of: batch.functions, on: batch.instance.id)
    }
  }
}
