import Catalog
import Cluster
import Findings
import Services
import State
import Text

extension ChangeCheck {
  mutating func checkRelease(from first: NodeFacts, to next: NodeFacts) {
    guard let (release, mark) = first.release else {
      diagnostics.warning(
        .unknownEarlierRelease,
        "cannot determine the current release from \(before.folder), so the upgrade path is not checked",
        at: releaseMark,
        help: "follow the upgrade steps in docs/upgrade.md"
      )
      return
    }
    let target = cluster.release
    let note = Diagnostic.Note("the previous render set the release here", at: mark)
    if let reason = reasonAgainstDowngrade(from: release, first) {
      diagnostics.error(
        .downgrade,
        "cannot downgrade from release \(release.version) to \(target.version): \(reason)",
        at: releaseMark,
        help: "keep `release: \(release.version)`, or choose a later release",
        notes: [note]
      )
      return
    }
    if release.number < target.number {
      let steps = release.steps(in: first.mode, to: target, first.mode) ?? []
      if case .release(let stop)? = steps.first, stop.number != target.number {
        diagnostics.error(
          .releaseJump,
          "cannot upgrade from release \(release.version) to \(target.version) in one step: \(UpgradeStage.reason)",
          at: releaseMark,
          help: "upgrade to `release: \(stop.version)` first",
          notes: [note]
        )
        return
      }
      // The user has already set the new release, and the plan has the `roll` that applies it.
      addOrderedChange(Stage.Change.upgrade.name)
      order.preparations += release.notes(to: target, running: first.running)
      // The stage has the step that follows `roll`.
      if release.kafka < target.kafka && beginning == nil { beginning = .upgradeRelease }
      diagnostics.warning(
        .releaseChange,
        "this upgrades \(before.folder) from release \(release.version) to \(target.version)",
        at: releaseMark,
        help: "follow the steps below; docs/upgrade.md explains them",
        notes: [note]
      )
    }
    checkProtocol(from: release, first, to: next)
    checkVariables(from: release)
  }

  /// The reason why a downgrade to the profile's release is unsafe, or nil if it is safe or not a downgrade.
  ///
  /// Brokers can be downgraded as long as they still use the older inter-broker protocol. An older ZooKeeper may be
  /// unable to read data from a newer one. In KRaft mode, assume that the metadata version has been raised, because the
  /// rendered files don't record it.
  private func reasonAgainstDowngrade(from release: Release, _ first: NodeFacts) -> String? {
    let target = cluster.release
    let isSameLine = target.line.major == release.line.major && target.line.minor == release.line.minor
    if release.number <= target.number || isSameLine { return nil }
    if first.mode == .kraft { return "the KRaft metadata may be in a format that the earlier release can't read" }
    if let currentProtocol = first.protocolVersion(at: release), let known = KafkaVersion(target.kafkaVersion),
      known < currentProtocol
    {
      return "the brokers use inter-broker protocol \(currentProtocol), which Kafka \(known) doesn't support"
    }
    return zooKeeperLine(target) == zooKeeperLine(release)
      ? nil
      : "an older ZooKeeper may be unable to read data written by \(release.zooKeeperVersion.map { "ZooKeeper \($0)" } ?? "the current version")"
  }

  private func zooKeeperLine(_ release: Release) -> [Substring]? {
    release.zooKeeperVersion.map { Array($0.split(at: ".").prefix(2)) }
  }

  /// Enforces the rule in Kafka's upgrade notes on `inter.broker.protocol.version`.
  ///
  /// Brokers keep the old protocol until all of them run the new release, and the protocol is never lowered.
  private mutating func checkProtocol(from release: Release, _ first: NodeFacts, to next: NodeFacts) {
    guard first.mode == .zookeeper, before.nodes.count > 1, let known = KafkaVersion(release.kafkaVersion),
      let currentProtocol = first.protocolVersion(at: release), let new = next.protocolVersion(at: cluster.release)
    else { return }
    let mark = propertyMark("inter.broker.protocol.version") ?? releaseMark
    if known < new && release.number < cluster.release.number {
      diagnostics.error(
        .protocolVersion,
        "upgraded brokers (\(cluster.release.version)) would use inter-broker protocol \(new), but brokers still on "
          + "\(release.version) only support up to \(known)",
        at: mark,
        help:
          "set `broker: {inter.broker.protocol.version: \(currentProtocol)}` until every broker runs the new release"
      )
    } else if new < currentProtocol {
      diagnostics.error(
        .protocolLowered,
        "cannot lower the inter-broker protocol from \(currentProtocol) to \(new)",
        at: mark,
        help: "set the protocol version to \(currentProtocol), or a later version up to \(known)"
      )
    } else if currentProtocol < new {
      beginning = beginning ?? .upgradeProtocol
      diagnostics.warning(
        .protocolRaised,
        "this change raises the inter-broker protocol from \(currentProtocol) to \(new). Afterwards, you can't downgrade the brokers",
        at: mark,
        help: "first make sure that every broker runs release \(release.version)"
      )
    }
  }

  private mutating func checkVariables(from release: Release) {
    for (service, variable) in Service.upgradeVariables {
      let nodes = pairs.filter { $0.before.running.contains(service) }
      func isSet(_ node: NodeFacts) -> Bool {
        node.variable(variable.name, of: service)?.text.contains(variable.value) == true
      }
      guard variable.isNeeded(from: release, having: nodes.contains { isSet($0.before) }, to: cluster.release),
        nodes.contains(where: { !isSet($0.after) })
      else { continue }
      diagnostics.error(
        .upgradeVariable,
        "service `\(service.name)` needs `\(variable.value)` for this upgrade: \(variable.reason)",
        at: serviceMark(service),
        help:
          "add `\(service.name): {environment: {\(variable.name): \"\(variable.value)\"}}` to `services`, "
          + "and keep the setting until the nodes run \(variable.last.text) or later"
      )
    }
  }

  /// What the user does after `roll` has applied a new release; empty if nothing is left to do.
  var afterUpgrade: String {
    if cluster.mode == .kraft { return finish(cluster.release) }
    let expired = Service.upgradeVariables.filter { service, variable in
      variable.last <= cluster.release.number
        && after.contains { $0.variable(variable.name, of: service)?.text.contains(variable.value) == true }
    }
    let settings =
      (after[0].variable("KAFKA_INTER_BROKER_PROTOCOL_VERSION") == nil ? [] : ["`inter.broker.protocol.version`"])
      + expired.map { "`\($0.variable.value)`" }
    if settings.isEmpty { return "" }
    return "when you no longer need to downgrade, remove \(listed(settings)), render, and run `roll`. "
      + "If more releases follow, `check` prints the next step instead"
  }

  /// The step that finalizes an upgrade in KRaft mode.
  ///
  /// The command uses `--metadata` rather than `--release-version`, which would also change how the KRaft voters are configured.
  private func finish(_ release: Release) -> String {
    let features = release.features.map { " --feature \($0)" }.joined()
    return
      "once every node is upgraded, finalize the upgrade, which can't be undone: sudo kafka-node tool kafka-features "
      + "--bootstrap-server \(cluster.bootstrapOfTools) upgrade --metadata \(release.kafka)\(features)"
  }

  // MARK: Mode

  /// Rejects a switch between ZooKeeper and KRaft.
  ///
  /// The brokers would start with empty metadata, which orphans the partitions on their disks.
  mutating func reportMode(from first: NodeFacts, to next: NodeFacts) {
    let roles = first.variable("KAFKA_PROCESS_ROLES") ?? first.variable("KAFKA_ZOOKEEPER_CONNECT")
    let note = Diagnostic.Note("the previous render set the mode here", at: roles?.mark)
    let message =
      first.mode == .kraft
      ? "switching \(before.folder) from KRaft to ZooKeeper would lose all cluster metadata"
      : "switching \(before.folder) from ZooKeeper to KRaft without a migration would lose all cluster metadata"
    guard let release = first.release?.release,
      let steps = release.steps(in: first.mode, to: cluster.release, next.mode)
    else {
      diagnostics.error(
        .modeChanged,
        message,
        at: releaseMark,
        help: first.mode == .kraft
          ? "stay on KRaft; Kafka can't migrate back to ZooKeeper" : "follow the migration steps in docs/upgrade.md",
        notes: [note]
      )
      return
    }
    let stop: Release? = if case .release(let stop)? = steps.first { stop } else { nil }
    diagnostics.error(
      .modeChanged,
      message,
      at: releaseMark,
      help: stop.flatMap { stop in
        stop.number == cluster.release.number
          ? nil : "upgrade to `release: \(stop.version)` first, and keep `zookeeper` in `services`"
      } ?? "keep `zookeeper` in `services`, and set `migration: controllers`",
      notes: [note]
    )
  }
}
