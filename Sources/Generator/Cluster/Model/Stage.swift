/// One stage of a multi-stage change, such as a migration to KRaft.
///
/// `cluster.sh roll` applies one stage at a time (see DESIGN.md).
package struct Stage: Sendable {
  /// When a step runs.
  package enum Phase: String, Codable, Sendable {
    /// Before anything changes. If the step fails, the stage does not start.
    case check
    /// Before the files are deployed.
    case prepare
    /// After the files are deployed and new instances are launched, but before existing brokers restart.
    case deployed
    /// After every broker is updated. The stage is complete when these steps succeed.
    case finish
  }

  /// What a step does.
  ///
  /// Output directories store the raw values.
  package enum Action: String, Codable, Sendable {
    // The operator does these itself.
    case waitForBrokers = "wait_for_brokers"
    case addVoters = "add_voters"
    /// Each argument is `TOPIC:FACTOR`. Without a topic, it is the minimum for all others.
    case setReplicas = "set_replicas"
    case checkCAParameter = "check_ca_parameter"

    // The others are functions on a node, which print nothing if they succeed, and otherwise the reason.
    case enableDynamicQuorum = "enable_dynamic_quorum"
    case setDefaultMinISR = "set_default_min_isr"
    case setInternalMinISR = "set_internal_min_isr"
    case checkVoter = "check_voter"
    case removeOwnCA = "remove_own_ca"
    case checkClusterID = "check_cluster_id"
    case checkController = "check_controller"
    case checkMigrated = "check_migrated"
    case checkNoZooKeeperBrokers = "check_no_zookeeper_brokers"
    case checkZooKeeperCurrent = "check_zookeeper_current"
    case checkDualWrite = "check_dual_write"
    case checkZooKeeperMode = "check_zookeeper_mode"
    case convertMetaProperties = "convert_meta_properties"
    case raiseControllerEpoch = "raise_controller_epoch"
    case releaseZooKeeper = "release_zookeeper"
    case startController = "start_controller"
    case stopController = "stop_controller"
    case resetController = "reset_controller"
    case hasSetting = "has_setting"
    case lacksSetting = "lacks_setting"
    case checkUsers = "check_users"
    case setBootstrap = "set_bootstrap"
    case protectZnodes = "protect_znodes"
  }

  /// A check that must pass, or a change that is made once, during a stage.
  package struct Step: Codable, Sendable {
    package let phase: Phase
    package let action: Action
    package let arguments: [String]
    /// The brokers on whose nodes it runs; empty for an action of the operator.
    package let brokers: [Int]

    package init(_ phase: Phase, _ action: Action, _ arguments: [String] = [], on brokers: [Int] = []) {
      (self.phase, self.action, self.arguments, self.brokers) = (phase, action, arguments, brokers)
    }
  }

  /// The kinds of change that are rolled out in stages.
  package enum Change: Sendable {
    case growth
    case migration
    case security
    case upgrade

    /// Whether the change alters the quorum.
    ///
    /// If so, only `cluster.sh roll` may start a stage. `render` doesn't generate the next stage until `roll` has
    /// finished the current one.
    package var altersQuorum: Bool { self == .growth || self == .migration }
  }

  package let change: Change
  /// The stage's name in the render manifest (`cluster.json`).
  package let name: String
  /// The stage's sequence number within the cluster.
  ///
  /// If a stage is repeated, the number distinguishes the new run from the earlier, completed one.
  package let number: Int
  /// The goal of the stage, as a verb phrase.
  package var purpose = ""
  package var steps: [Step] = []
  /// The confirmation prompt that `roll` shows if the stage cannot be undone.
  package var question: String?
  /// Whether only the broker's container is restarted, while the node's other containers keep running.
  package var restartsOnlyBroker = false
  /// The instruction that tells the user what to do after this stage.
  package var next = ""

  package init(of change: Change, name: String, number: Int) {
    self.change = change
    self.name = name
    self.number = number
  }
}
