import Cluster

extension ClusterScript {
  /// The shell files that list topics and apply topic changes.
  ///
  /// The files for topic changes are included only if the profile declares topics.
  static func partsOfTopics(of cluster: Cluster, stage: Stage?) -> (commands: [String], onNode: [String]) {
    var (commands, onNode) = (["topics"], ["topic-list"])
    if !cluster.topics.isEmpty {
      commands.append("topic-changes")
      onNode += ["create-topic", "topic-plan"]
    }
    if cluster.nodes.count > 1 && (!cluster.topics.isEmpty || stage?.change == .growth) {
      commands.append("replicas")
      onNode.append("replica-plan")
    }
    return (commands, onNode)
  }
}
