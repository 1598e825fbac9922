import Operations
import Text

/// A difference between Kafka and the profile, as `plan_topics` prints it: `TOPIC: ACTION ARGUMENT (now VALUE; RISK)`.
struct TopicChange: Sendable, CustomStringConvertible {
  let description: String

  init(_ line: String) { description = line }

  var topic: String { String(description.prefix(before: ": ")) }
  var action: Substring { description.removingPrefix("\(topic): ") ?? "" }

  /// The change without the current value, which may differ by the time that it is applied.
  var goal: Substring { description.prefix(before: " (") }
  /// Whether it only reports something that no command changes.
  var isRemark: Bool { action.bytewise.hasPrefix("keep ") || action.bytewise.hasPrefix("cannot start ") }
  /// The setting with which the brokers of the rendered release would not start.
  var rejectedSetting: Substring? { action.removingPrefix("cannot start with ") }
  var isImpossible: Bool { action.bytewise.hasPrefix("cannot ") }
  /// Whether it can delete data, or send record keys to different partitions.
  var isRisky: Bool { description.bytewise.contains(";") }
  /// The new replication factor, if that is what changes.
  var factor: String? { action.removingPrefix("replicas ").map { String($0.prefix(before: " ")) } }
}

extension Context {
  /// Prefers the first broker, which creates the topics at boot.
  @discardableResult
  func callForTopics(_ function: NodeFunction, in inventory: Inventory) throws -> String {
    try output(
      of: function,
      on: try servingMember(in: inventory),
      orFail: "the topic operation failed. Check \(script) status."
    )
  }

  /// In the order in which they must be applied; nil if the profile has no topics.
  func topicDifferences(in inventory: Inventory) throws -> [TopicChange]? {
    try cluster.topics.map {
      try callForTopics(.compareTopics(with: files.topics(), limits: $0), in: inventory).lines.map(TopicChange.init)
    }
  }
}
