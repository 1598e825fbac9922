import Catalog
import Cluster

extension ClusterScript {
  /// The shell files that list topics and apply topic changes.
  ///
  /// The files for topic changes are included only if the profile declares topics, or for an upgrade.
  static func partsOfTopics(of cluster: Cluster, stage: Stage?) -> (commands: [String], onNode: [String]) {
    var (commands, onNode) = (["topics"], ["topic-list"])
    if !cluster.topics.isEmpty || stage?.change == .upgrade {
      commands.append("topic-changes")
      onNode += ["create-topic", "topic-plan"]
    }
    if cluster.nodes.count > 1 && (!cluster.topics.isEmpty || stage?.change == .growth) {
      commands.append("replicas")
      onNode.append("replica-plan")
    }
    return (commands, onNode)
  }

  /// What the release no longer accepts in a topic that an earlier release created.
  static func topicSettings(of release: Release) -> [Setting] {
    let minimums = TopicSetting.raisedMinimums(in: release.kafka).map { "\($0.name)=\($0.least)" }
    return [
      ("REMOVED_TOPIC_SETTINGS", TopicSetting.removed(by: release.kafka).joined(separator: " ")),
      ("TOPIC_MINIMUMS", minimums.joined(separator: " ")),
    ]
  }
}
