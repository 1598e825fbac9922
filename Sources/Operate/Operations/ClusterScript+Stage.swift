import Catalog
import Cluster
import Services
import Text

extension ClusterScript {
  static func settings(of stage: Stage?) -> [Setting] {
    [
      ("STAGE", stage.map { String($0.number) } ?? ""), ("STAGE_NAME", stage?.name ?? ""),
      ("STAGE_PURPOSE", stage?.purpose ?? ""),
      ("STAGE_STEPS", table(of: stage?.steps ?? [])),
      ("STAGE_QUESTION", stage?.question ?? ""), ("STAGE_NEXT", stage?.next ?? ""),
      ("STAGE_PLAN", stage.map(plan)?.joined(separator: "\n") ?? ""),
      ("STAGE_REPAIR", stage?.change == .growth ? "repair_voters" : ""),
      flag("STAGE_GROWS", stage?.change == .growth), flag("STAGE_ALTERS_QUORUM", stage?.change.altersQuorum == true),
    ]
  }

  /// What `restore` needs for a backup from the middle of a growth, even long after its stages.
  static func settingsOfGrowth(of cluster: Cluster) -> [Setting] {
    let repair = "finish_growth \(cluster.replicationFactor) \(cluster.minInSyncReplicas)"
    return [
      ("RESTORE_REPAIR", cluster.hasGrown ? repair : ""),
      ("GROWTH_STEPS", cluster.hasGrown ? table(of: cluster.lastGrowthSteps) : ""),
    ]
  }

  private static func table(of steps: [Stage.Step]) -> String {
    steps.map { step in
      let brokers = step.brokers.isEmpty ? "local" : step.brokers.map(String.init).joined(separator: ",")
      return "\(step.phase.rawValue) \(brokers) \(step.command)"
    }.joined(separator: "\n")
  }

  /// One row for each step that changes something: its phase, and its sentence in the plan of `roll`.
  private static func plan(of stage: Stage) -> [String] {
    stage.steps.compactMap { step in
      let words = step.command.bytewise.split(separator: " ").map(String.init)
      guard let sentence = sentence(ofFunction: words[0], argument: words.last ?? "") else { return nil }
      return "\(step.phase.rawValue) \(sentence)"
    }
  }

  /// Describes a step's function; nil for a function that only checks or waits.
  private static func sentence(ofFunction name: String, argument: String) -> String? {
    switch name {
    case "enable_dynamic_quorum": "Move the list of voters into the metadata log (kraft.version=1)."
    case "add_voters":
      "Make the new controllers voters, once the deployment has succeeded and all of them have caught up."
    case "set_replicas": "Copy the partitions to their new replicas, at up to 50 MB/s."
    case "set_default_min_isr": "Set the cluster-wide min.insync.replicas to \(argument)."
    case "set_internal_min_isr": "Set min.insync.replicas of the transaction and share group topics to \(argument)."
    case "remove_own_ca": "Delete the CA from the first broker's data volume, once it is in Parameter Store."
    case "convert_meta_properties": "Convert each broker's meta.properties back to the format of ZooKeeper mode."
    case "stop_controller": "Stop all controllers."
    case "raise_controller_epoch": "Raise the controller epoch in ZooKeeper."
    case "release_zookeeper": "Delete the controllers' znodes, so that a broker becomes the controller."
    case "reset_controller": "Set the controllers' metadata aside."
    case "start_controller": "Start the controllers with empty metadata."
    case "set_bootstrap": "Switch the listener that Kafka's tools use on each node."
    case "protect_znodes": "Set ACLs on the existing znodes."
    default: nil
    }
  }
}
