import Catalog
import Cluster
import Findings
import Services
import State
import Text
import YAML

/// Selects the stage of a change that needs several rollouts, and rejects a stage that is out of order.
extension ChangeCheck {
  /// Sets `order.stage` to the stage that this render begins, or else to the unfinished stage of the previous render.
  mutating func checkStage(from first: NodeFacts) {
    let record = before.stage
    guard let kind = beginning else {
      guard let kind = record.kind, continues(kind, from: first) else { return }
      select(kind, number: record.number)
      order.isStagePending = !record.isDone && kind.change.altersQuorum
      if order.isStagePending { addOrderedChange(kind.change.name) }
      return
    }
    // Undoing an edit that never reached the cluster needs no stage.
    if kind == record.pending?.reverse && record.isUntouched { return }
    if let pending = record.pending, pending.change.altersQuorum, kind != pending.reverse {
      let purpose = stage(pending, number: record.number).purpose
      diagnostics.error(
        .stageOrder,
        "`cluster.sh roll` has not completed the previous stage, which is to \(purpose)",
        at: cluster.migration?.mark ?? cluster.mark,
        help: "undo this edit, run `\(before.script) roll`, and then edit the profile again. If `roll` ran on another "
          + "machine, copy its file launched-in to \(before.folder)"
      )
      return
    }
    select(kind, number: record.nextNumber)
    order.isStagePending = true
    addOrderedChange(kind.change.name)
  }

  private mutating func select(_ kind: StageKind, number: Int) {
    let stage = stage(kind, number: number)
    order.stage = stage
    let (name, kinds) = kind.sequence
    guard let index = kinds.firstIndex(of: kind), index > 0 || !stage.next.isEmpty else { return }
    order.stagePosition = "stage \(index + 1) of \(kinds.count) of \(name)"
  }

  /// Whether the stage of the previous render still applies.
  ///
  /// A complete stage stays in the files until a node changes, so that `render --check` passes after `roll`.
  private func continues(_ kind: StageKind, from first: NodeFacts) -> Bool {
    if before.stage.isDone {
      return before.nodes.count == after.count && pairs.allSatisfy { $0.composeFile.isSame(as: $1.composeFile) }
    }
    return switch kind.change {
    case .growth: cluster.hasDynamicQuorum
    case .upgrade: first.release?.release.kafka == cluster.release.kafka
    case .migration, .security: true
    }
  }

  // MARK: Growing

  /// Checks controllers that are added to a single controller or to a dynamic quorum, and returns false after an error.
  mutating func checkGrowth(from first: NodeFacts) -> Bool {
    let voters = before.nodes.filter(\.isController).map(\.id)
    let adds =
      (voters.count == 1 || first.hasDynamicQuorum) && Set(voters).isStrictSubset(of: cluster.quorum.map(\.id))
    let isNew = cluster.hasDynamicQuorum && !first.hasDynamicQuorum
    guard first.mode == .kraft, cluster.mode == .kraft, cluster.migration == nil, adds || isNew else { return true }
    if let release = first.release?.release, min(release.number, cluster.release.number) < UpgradeStage.firstGrowth {
      diagnostics.error(
        .quorumChanged,
        "adding controllers needs release \(UpgradeStage.firstGrowth.text) or later, but the cluster runs \(release.version)",
        at: nodesMark,
        help: "keep the current nodes, and first upgrade to `release: \(Release.all[0].version)`"
      )
      return false
    }
    for (old, new) in pairs where old.host != new.host {
      diagnostics.error(
        .renamedHost,
        "node \(new.id) would be renamed from \(old.host ?? "") to \(new.host ?? "") while the cluster grows, but clients use the old name",
        at: nodesMark,
        help:
          "keep the host name of node \(new.id). If `nodes.host` has no {id}, the new nodes get names that are derived from it"
      )
      return false
    }
    if cluster.hasDynamicQuorum { beginning = isNew ? .dynamicQuorum : voters.count == 1 ? .addNodes : .addVoters }
    return true
  }

  /// Rejects a custom start command for a controller of a dynamic quorum.
  mutating func checkStartCommands() {
    let service = cluster.hasIsolatedControllers ? Service.controller : .broker
    guard cluster.hasDynamicQuorum,
      after.contains(where: { $0.isController && !$0.command(of: service, has: KRaft.joinOption) })
    else { return }
    diagnostics.error(
      .quorumChanged,
      "the compose file gives `\(service.name)` its own start command, but a controller of a dynamic quorum needs the generated one",
      at: nodesMark,
      help: "remove `command` and `entrypoint` from the service"
    )
  }

  // MARK: Migrating

  var isMigrating: Bool { before.migration != nil || cluster.migration != nil }

  /// Checks the step from the previous value of `migration` to the new one, and returns false after an error.
  mutating func checkMigration(from first: NodeFacts, to next: NodeFacts) -> Bool {
    guard isMigrating else { return true }
    addOrderedChange(Stage.Change.migration.name)
    let (old, new) = (before.migration, cluster.migration?.stage)
    switch (old, new) {
    case _ where old == new: break
    case (nil, .controllers) where first.mode == .zookeeper: beginning = .addControllers
    case (.controllers, .brokers): beginning = .migrateMetadata
    case (.brokers, .kraft): beginning = .migrateBrokers
    case (.kraft, .finalized): beginning = .finalizeMigration
    case (.finalized, nil) where next.mode == .kraft: beginning = .removeZooKeeper
    case (.finalized, .kraft) where before.stage.pending != nil && !before.stage.isStarted: beginning = .migrateBrokers
    case (.kraft, .brokers): beginning = .revertBrokers
    case (.brokers, .controllers): beginning = .revertMetadata
    case (.controllers, nil) where next.mode == .zookeeper: beginning = .removeControllers
    default:
      reportMigrationOrder(from: old, to: new, first)
      return false
    }
    return true
  }

  private mutating func reportMigrationOrder(from old: MigrationStage?, to new: MigrationStage?, _ first: NodeFacts) {
    let values = MigrationStage.allCases.filter { abs($0.number - (old?.number ?? 0)) == 1 }.reversed()
    let choices = zip(values, ["continue", "roll back"]).map { "to \($1), set `migration: \($0.rawValue)`" }
    let (message, help) =
      switch old {
      case nil where first.mode == .kraft: ("the cluster already uses KRaft", "remove `migration` and `zookeeper`")
      case .finalized: ("a finalized migration cannot be rolled back", lastMigrationEdit)
      default:
        (
          "the migration cannot go from \(old.map { "stage `\($0.rawValue)`" } ?? "ZooKeeper mode") to "
            + "\(new.map { "stage `\($0.rawValue)`" } ?? "a profile without `migration`") in one step",
          choices.joined(separator: "; ")
        )
      }
    diagnostics.error(.stageOrder, message, at: cluster.migration?.mark ?? cluster.mark, help: help)
  }

  /// The profile edit that ends a migration.
  var lastMigrationEdit: String {
    let successors = Service.all.compactMap { service in
      service.successor.flatMap(cluster.placement(ofName:)).map { "`\(service.name)` with `\($0.facts.service.name)`" }
    }
    return "remove `migration`\(cluster.hasZooKeeperTLS ? " and `security.zookeeper`" : ""), keep `kafka_cluster_id`, "
      + "and under `services` replace \(listed(["`zookeeper` with `controller`"] + successors))"
  }
}

extension StageKind {
  /// The change that the stage belongs to, with all its stages in order.
  fileprivate var sequence: (name: String, kinds: [StageKind]) {
    switch self {
    case .dynamicQuorum, .addNodes: ("growing the cluster", [.dynamicQuorum, .addNodes])
    case .addVoters: ("growing the quorum", [.addVoters])
    case .addControllers, .migrateMetadata, .migrateBrokers, .finalizeMigration, .removeZooKeeper:
      (
        "the migration to KRaft",
        [.addControllers, .migrateMetadata, .migrateBrokers, .finalizeMigration, .removeZooKeeper]
      )
    case .revertBrokers, .revertMetadata, .removeControllers:
      ("the rollback to ZooKeeper", [.revertBrokers, .revertMetadata, .removeControllers])
    case .addTLS, .useTLS, .closePlaintext: ("securing the cluster", [.addTLS, .useTLS, .closePlaintext])
    case .openPlaintext: ("the return to plaintext", [.openPlaintext])
    case .upgradeRelease, .upgradeProtocol: ("the upgrade", [.upgradeRelease, .upgradeProtocol])
    }
  }
}

extension Stage.Change {
  /// The name in messages.
  var name: String {
    switch self {
    case .growth: "the controller quorum"
    case .migration: "the metadata mode"
    case .security: "the security settings"
    case .upgrade: "the release"
    }
  }
}
