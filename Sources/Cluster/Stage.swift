/// One stage of a change that needs several rollouts, as `cluster.sh roll` applies it (docs/design/stages.md).
package struct Stage: Sendable {
  /// When a step runs.
  package enum Phase: String, Sendable {
    /// Before anything changes. If the step fails, the stage does not start.
    case check
    /// Before the files are deployed.
    case prepare
    /// After the files are deployed and new instances are launched, but before existing brokers restart.
    case deployed
    /// After every broker is updated. The stage is complete when these steps succeed.
    case finish
  }

  /// A gate or a one-off command.
  package struct Step: Sendable {
    package let phase: Phase
    /// The brokers on whose nodes the step runs; empty if it runs where `cluster.sh` does.
    package let brokers: [Int]
    /// A function of `cluster.sh` and its arguments.
    package let command: String

    package init(_ phase: Phase, on brokers: [Int] = [], _ command: String) {
      self.phase = phase
      self.brokers = brokers
      self.command = command
    }
  }

  /// The kinds of change that have stages.
  package enum Change: Sendable {
    case growth
    case migration
    case security
    case upgrade

    /// Whether the change alters the quorum.
    ///
    /// Only `roll` may start a stage of such a change, and `render` writes the next stage only after `roll` has finished.
    package var altersQuorum: Bool { self == .growth || self == .migration }
  }

  package let change: Change
  /// The name in the render manifest.
  package let name: String
  /// Counts the cluster's stages, so that a repeated stage is not mistaken for one that is complete.
  package let number: Int
  /// What the stage does, as a verb phrase.
  package var purpose = ""
  package var steps: [Step] = []
  /// The question that `roll` asks before a stage that cannot be undone.
  package var question: String?
  /// Whether a restart leaves the node's other containers as they are.
  package var restartsOnlyBroker = false
  /// What to do after the stage.
  package var next = ""

  package init(of change: Change, name: String, number: Int) {
    self.change = change
    self.name = name
    self.number = number
  }
}
