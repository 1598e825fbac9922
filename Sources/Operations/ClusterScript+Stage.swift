import Catalog
import Cluster
import Services
import Text

extension ClusterScript {
  /// The shell files that carry out the current stage of a multi-stage change, such as an upgrade.
  static func partsOfStage(_ stage: Stage?) -> (commands: [CommandFile], onNode: [CommandFile]) {
    switch stage?.change {
    case nil: ([], [])
    case .growth: ([.stage, .stageBackups], [.stageGrowth])
    case .migration: ([.stage, .stageBackups], [.stageSettings, .stageMigration])
    case .security: ([.stage, .stageBackups], [.stageSettings, .stageSecurity])
    case .upgrade: ([.stage, .stageBackups], [.stageSettings])
    }
  }

  static func settings(of stage: Stage?) -> [Setting] {
    guard let stage else { return [] }
    let rows = stage.steps.map { step in
      let brokers = step.brokers.isEmpty ? "local" : step.brokers.map(String.init).joined(separator: ",")
      return "\(step.phase.rawValue) \(brokers) \(step.command)"
    }
    return [
      ("STAGE", String(stage.number)), ("STAGE_NAME", stage.name), ("STAGE_PURPOSE", stage.purpose),
      ("STAGE_STEPS", rows.joined(separator: "\n")),
      ("STAGE_QUESTION", stage.question ?? ""), ("STAGE_NEXT", stage.next),
      ("STAGE_PLAN", plan(of: stage).joined(separator: "\n")),
    ]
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
