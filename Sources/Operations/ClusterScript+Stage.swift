import Catalog
import Cluster
import Services

extension ClusterScript {
  /// The shell files that carry out the current stage of a multi-stage change, such as an upgrade.
  static func partsOfStage(_ stage: Stage?) -> (commands: [String], onNode: [String]) {
    switch stage?.change {
    case nil: ([], [])
    case .growth: (["stage"], ["stage-growth"])
    case .migration: (["stage"], ["stage-settings", "stage-migration"])
    case .security: (["stage"], ["stage-settings", "stage-security"])
    case .upgrade: (["stage"], ["stage-settings"])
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
    ]
  }
}
