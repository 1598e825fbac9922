import Catalog
import Cluster
import Diagnostics
import Services
import State
import Text

/// The gates and one-off commands of each stage, which are functions in Operations/Commands/stage*.sh.
extension ClusterChange {
  private typealias Step = Stage.Step

  func stage(_ kind: StageKind, number: Int) -> Stage {
    var stage = Stage(of: kind.change, name: kind.rawValue, number: number)
    (stage.purpose, stage.steps, stage.next) = contents(of: kind)
    stage.question = Self.questions[kind].map { kind == .dynamicQuorum ? "\(cluster.growthOutlook). \($0)" : $0 }
    stage.restartsOnlyBroker = kind == .revertMetadata
    return stage
  }

  private static let questions: [StageKind: String] = [
    .dynamicQuorum:
      "This stage cannot be undone, and Kafka is unavailable while its only controller restarts. Continue?",
    .finalizeMigration: "After this stage, the cluster cannot return to ZooKeeper. Finalize the migration?",
    .revertMetadata: "All controllers will stop, and no leader is elected until ZooKeeper takes over. Roll back?",
  ]

  private var brokers: [Int] { cluster.nodes.map(\.id) }
  private var voters: [Int] { cluster.quorum.map(\.id) }
  private var firstVoter: [Int] { Array(voters.prefix(1)) }

  private func contents(of kind: StageKind) -> (purpose: String, steps: [Step], next: String) {
    let again = "render, and run `roll`"
    let zooKeeper = "\(Service.zookeeper.name):\(cluster.plainZooKeeperPort)"
    let inKRaftMode = "KAFKA_PROCESS_ROLES: broker"
    let migrated = Step(.finish, on: firstVoter, "check_migrated \(zooKeeper)")
    let useListener = "set_bootstrap \(cluster.toolBootstrapServer)"
    return switch kind {
    case .dynamicQuorum:
      (
        "make the controller quorum dynamic",
        [
          Step(.prepare, on: firstVoter, "enable_dynamic_quorum"),
          // While a partition gets its new replicas, a higher minimum from the new brokers' files would block writes.
          Step(.prepare, on: firstVoter, "set_default_min_isr \(cluster.minInSyncReplicas)"),
          Step(.finish, on: voters, "check_voter"),
        ],
        "with the new nodes in the profile, render again, and run `roll` to add them"
      )
    case .addNodes:
      (
        "add the new controllers, and raise every topic to \(cluster.replicationFactor) replicas", addingNodes,
        Self.afterGrowth
      )
    case .addVoters: ("add the new controllers", addingVoters, Self.afterGrowth)
    case .addControllers:
      (
        "start a controller beside each ZooKeeper server",
        [
          Step(.check, on: brokers, "check_cluster_id \(cluster.migration?.clusterID ?? "")"),
          Step(.finish, on: voters, "check_controller"),
        ],
        "set `migration: brokers`, \(again)"
      )
    case .migrateMetadata:
      (
        "put the brokers into migration mode, and copy the metadata to the controllers",
        [Step(.check, on: voters, "check_controller"), migrated], "set `migration: kraft`, \(again)"
      )
    case .migrateBrokers:
      (
        "restart the brokers in KRaft mode",
        [
          Step(.check, on: firstVoter, migrated.command),
          Step(.finish, on: firstVoter, "check_no_zookeeper_brokers \(zooKeeper)"),
        ],
        "when you no longer need a rollback, set `migration: finalized`, \(again)"
      )
    case .finalizeMigration:
      (
        "disconnect the controllers from ZooKeeper",
        [
          Step(.check, on: brokers, "has_setting \(inKRaftMode)"),
          Step(.check, on: firstVoter, "check_no_zookeeper_brokers \(zooKeeper)"),
          Step(.finish, on: voters, "check_controller"),
        ],
        "\(lastMigrationEdit). Then render, and run `roll`"
      )
    case .removeZooKeeper:
      ("remove ZooKeeper", [Step(.check, on: voters, "lacks_setting \(Migration.variable)")], "")
    case .revertBrokers:
      (
        "roll the brokers back to migration mode",
        [Step(.check, on: firstVoter, "check_zookeeper_current \(zooKeeper)")],
        "to roll back further, set `migration: controllers`, \(again)"
      )
    case .revertMetadata:
      (
        "roll back to ZooKeeper mode, and set the controllers' metadata aside",
        [
          Step(.check, on: brokers, "lacks_setting \(inKRaftMode)"),
          Step(.check, on: firstVoter, "check_dual_write \(zooKeeper)"),
          Step(.prepare, on: brokers, "convert_meta_properties"),
          Step(.prepare, on: voters, "stop_controller"),
          Step(.prepare, on: firstVoter, "raise_controller_epoch \(zooKeeper)"),
          Step(.prepare, on: firstVoter, "release_zookeeper \(zooKeeper)"),
          Step(.prepare, on: voters, "reset_controller"),
          Step(.finish, on: voters, "start_controller"),
          Step(.finish, on: voters, "check_controller"),
        ],
        "to roll back further, remove `migration`, \(again)"
      )
    case .removeControllers:
      (
        "remove the controllers",
        [Step(.check, on: brokers, "check_zookeeper_mode"), Step(.finish, on: voters, "reset_controller")], ""
      )
    case .addTLS:
      ("add the secured listeners", [], "set `plaintext: clients` under `security`, \(again)")
    case .useTLS:
      (
        "switch the traffic between nodes to TLS",
        [
          Step(.check, on: brokers, "has_setting KAFKA_SSL_KEYSTORE_LOCATION"),
          Step(.finish, on: brokers, "check_users"),
        ],
        "give every client its credentials and the new port. Then remove `plaintext`, \(again)"
      )
    case .closePlaintext:
      ("close the plaintext listeners", closingPlaintext(zooKeeper, useListener), "")
    case .openPlaintext:
      // Several brokers can use the plaintext listener only once all of them have it.
      ("go back to plaintext", [Step(brokers.count == 1 ? .prepare : .finish, on: brokers, useListener)], "")
    case .upgradeRelease:
      ("upgrade the nodes to release \(cluster.release.version)", [], afterUpgrade)
    case .upgradeProtocol:
      (
        "raise the inter-broker protocol version",
        [Step(.check, on: brokers, "has_setting \(after[0].image(of: .broker) ?? "")")], ""
      )
    }
  }

  private static let afterGrowth =
    "render again, and run `roll` to turn on auto-join, with which a controller that has lost its volume rejoins the quorum by itself"

  private var addingVoters: [Step] {
    [
      Step(.deployed, "wait_for_brokers"),
      Step(.deployed, "add_voters"),
      // A running broker becomes a controller only at its restart.
      Step(.finish, "add_voters"),
      Step(.finish, on: voters, "check_voter"),
    ]
  }

  private var addingNodes: [Step] {
    let checks = cluster.security?.parameter != nil ? [Step(.check, "check_ca_parameter")] : []
    // With the new replicas in sync, clients do not notice the restart of the first broker.
    return checks + addingVoters + [Step(.deployed, cluster.replicationCommand)] + cluster.lastGrowthSteps
  }

  private func closingPlaintext(_ zooKeeper: String, _ useListener: String) -> [Step] {
    let listener = "KAFKA_INTER_BROKER_LISTENER_NAME: \(cluster.interBrokerListener.name.value)"
    return (brokers.count > 1 ? [Step(.check, on: brokers, "has_setting \(listener)")] : [])
      + [Step(.prepare, on: brokers, useListener)]
      + (cluster.mode == .zookeeper ? [Step(.finish, on: firstVoter, "protect_znodes \(zooKeeper)")] : [])
  }
}

extension Cluster {
  /// What the user commits to with the first stage of growing.
  var growthOutlook: String {
    "Growing takes 3 rollouts"
      + (finalCost.map { ", and the cluster then costs about \($0) USD a month\(priceCaveat)" } ?? "")
  }
}
