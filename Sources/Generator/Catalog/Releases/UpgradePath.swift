import Text

/// One step in an upgrade from one release to another.
package enum UpgradeStep: Sendable {
  /// Upgrade the nodes to a release without changing the metadata mode.
  case release(Release)
  /// Migrate the metadata from ZooKeeper to KRaft without changing the release.
  case migration
}

/// The intermediate releases that a ZooKeeper-mode upgrade must pass through.
package enum UpgradeStage {
  /// The message that explains why an upgrade from ZooKeeper 3.4 to 3.8 needs an intermediate release.
  ///
  /// Source: the Confluent for Kubernetes 2.7 upgrade notes on ZooKeeper 3.8. In a test, a rolling upgrade of three
  /// servers from 3.4.14 through 3.6.4 to 3.8.4 lost no writes.
  package static let reason = "upgrading ZooKeeper from 3.4 to 3.8 requires an intermediate release"

  /// The first release that supports migration to KRaft.
  ///
  /// If a cluster must upgrade before it can migrate, the suggested upgrade goes to the newest suitable release, not to
  /// this one. Sources: Confluent Platform 8.3, "Upgrade Confluent Platform"; 7.9, "Migrate from ZooKeeper to KRaft".
  package static let firstMigration = Version(7, 7, 1)

  /// The first release in which new controllers join a running quorum automatically.
  ///
  /// Kafka 4.2 added `controller.quorum.auto.join.enable` (KIP-853).
  package static let firstGrowth = Version(8, 2, 0)
}

extension Release {
  /// The steps, in order, that upgrade a cluster from this release to `target`.
  ///
  /// `mode` and `targetMode` are the metadata modes before and after the upgrade. The result is empty if nothing
  /// changes, and nil if the upgrade is impossible.
  package func steps(in mode: Mode, to target: Release, _ targetMode: Mode) -> [UpgradeStep]? {
    guard number <= target.number, mode == targetMode || mode == .zookeeper else { return nil }
    var steps: [UpgradeStep] = []
    var current = self
    func go(to release: Release) {
      if current.number < release.number { steps.append(.release(release)) }
      current = release
    }
    if mode == .zookeeper {
      let between = Self.all.first {
        $0.canMigrate && number <= $0.number && $0.number <= target.number && $0.hasBranch
      }
      let last = [target, current].first(where: \.canMigrate) ?? between ?? Self.lastWithZooKeeper
      let goal = targetMode == .zookeeper ? target : last
      if let stop = intermediateRelease(before: goal) { go(to: stop) }
      go(to: goal)
      if targetMode == .kraft { steps.append(.migration) }
    }
    go(to: target)
    return steps
  }

  /// Whether a node that has run `next` may be unable to return to this release.
  ///
  /// `keepsProtocol` says that brokers with ZooKeeper stay on their inter-broker protocol.
  package func isUpgradeFinal(to next: Release, keepsProtocol: Bool) -> Bool {
    kafka < next.kafka && !(keepsProtocol && hasZooKeeperLine(of: next))
  }

  /// The intermediate release required before `goal`, if any.
  ///
  /// This is the newest release whose ZooKeeper is compatible with both this release and `goal`.
  private func intermediateRelease(before goal: Release) -> Release? {
    func has(_ zooKeeper: String, _ release: Release) -> Bool {
      release.zooKeeperVersion?.bytewise.hasPrefix(zooKeeper) == true
    }
    guard has("3.4", self), has("3.8", goal) else { return nil }
    return Self.all.first { $0.number < goal.number && (has("3.5", $0) || has("3.6", $0)) }
  }

  /// The newest release that supports both ZooKeeper and KRaft.
  package static var lastWithZooKeeper: Release {
    all.first { $0.modes.contains(.zookeeper) && $0.hasBranch } ?? all[0]
  }

  /// Whether a cluster can migrate from ZooKeeper to KRaft in this release.
  ///
  /// Migration needs release 7.7.1 or later, and a release that still has ZooKeeper.
  ///
  /// A cluster also cannot migrate in a release where the controller's container must have the node's host name. During
  /// a migration, the active controller must connect to every broker. In such a release, the controller would resolve
  /// the node's host name to its own container, and never reach the broker on the same node.
  package var canMigrate: Bool {
    UpgradeStage.firstMigration <= number && modes.contains(.zookeeper) && controllerAddress == .voter
  }
}

extension TopicSetting {
  /// The topic settings of earlier Kafka versions that this version no longer has.
  package static func removed(by version: KafkaVersion) -> [String] {
    let names = known(to: version).map(\.name)
    return Set(all.filter { $0.first < version }.map(\.name)).subtracting(names).sorted()
  }

  /// The topic settings for which this version has a higher minimum than an earlier Kafka version.
  ///
  /// A broker validates each topic's settings when it loads the topic's log, and exits if one is out of range
  /// (LogConfig.java of github.com/apache/kafka).
  package static func raisedMinimums(in version: KafkaVersion) -> [(name: String, least: Int)] {
    func least(_ definition: BrokerProperty) -> Int? {
      guard case .ranges(let ranges) = definition.values else { return nil }
      return ranges.first?.minimum.flatMap { Int($0) }
    }
    return known(to: version).compactMap { definition in
      guard let minimum = least(definition),
        all.contains(where: { $0.name == definition.name && $0.first < definition.first && least($0) ?? .min < minimum }
        )
      else { return nil }
      return (definition.name, minimum)
    }
  }
}
