import Catalog
import Cluster

extension ClusterScript {
  /// The shell files that list topics and apply topic changes.
  ///
  /// The files for topic changes are included only if the profile declares topics, or for an upgrade.
  static func partsOfTopics(of cluster: Cluster, stage: Stage?) -> (commands: [CommandFile], onNode: [CommandFile]) {
    var (commands, onNode): ([CommandFile], [CommandFile]) = ([.topics], [.topicList])
    if !cluster.topics.isEmpty || stage?.change == .upgrade {
      commands.append(.topicChanges)
      onNode += [.createTopic, .topicPlan]
    }
    if cluster.nodes.count > 1 && (!cluster.topics.isEmpty || stage?.change == .growth) {
      commands.append(.replicas)
      onNode.append(.replicaPlan)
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
