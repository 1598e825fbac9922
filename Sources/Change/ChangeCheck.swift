import Catalog
package import Cluster
package import Findings
import Services
package import State
import Text

/// Compares a profile with the deployed cluster, reports destructive changes, and lists the steps that apply the other changes.
package struct ChangeCheck: DiagnosticReporter {
  let before: Deployment
  let cluster: Cluster
  /// The errors and warnings so far.
  package var diagnostics = Diagnostics()
  let after: [NodeFacts]
  /// The values of `--allow-zone-change`.
  let allowedZoneChanges: [String]
  /// The steps that the change needs in addition to updating each node.
  var order = ChangeOrder()
  /// The names of the changes that each need their own sequence of steps.
  private var ordered: [String] = []
  /// The rollout stage that this render starts, if any.
  var beginning: StageKind?

  /// Reports the effects of a change on a running cluster.
  /// - Parameters:
  ///   - before: the deployed cluster.
  ///   - after: the nodes that the profile describes.
  ///   - cluster: the cluster that the profile describes.
  ///   - allowedZoneChanges: the ids of the brokers that may move to another zone.
  ///   - diagnostics: collects the errors and warnings.
  /// - Returns: the steps that the change needs in addition to updating each node.
  @discardableResult
  package static func check(
    from before: Deployment,
    to after: [NodeFacts],
    of cluster: Cluster,
    allowedZoneChanges: [String] = [],
    into diagnostics: inout Diagnostics
  ) -> ChangeOrder {
    let lost = Set(before.gone).intersection(after.map(\.id)).sorted()
    for id in lost {
      diagnostics.error(
        .missingEarlierOutput,
        "\(before.folder)/broker-\(id)/docker-compose.yml is missing, so the current state of node \(id) is unknown",
        at: nil,
        help:
          "restore it with `git checkout HEAD -- \(before.folder)` or from a backup. If you want a new cluster instead, "
          + "rename the directory \(before.folder)"
      )
    }
    guard lost.isEmpty, let first = before.nodes.first, let next = after.first else { return ChangeOrder() }
    var check = ChangeCheck(before: before, cluster: cluster, after: after, allowedZoneChanges: allowedZoneChanges)
    diagnostics.lend(to: &check) { $0.check(from: first, to: next) }
    return check.order
  }

  /// Adds special steps to the plan, for a change that an ordinary rolling update can't apply.
  ///
  /// `brokers` lists the brokers that these steps update; nil means all brokers.
  mutating func take(
    _ steps: [String],
    after preparations: [String] = [],
    for what: String,
    of brokers: Set<Int>? = nil
  ) {
    addOrderedChange(what)
    order.brokers = brokers
    order.preparations += preparations
    order.steps += steps
  }

  mutating func addOrderedChange(_ what: String) {
    if !ordered.contains(what) { ordered.append(what) }
  }

  /// Rejects a render that contains several changes that each need their own sequence of steps.
  ///
  /// The rendered files contain all the changes, so the user could not deploy them one after another.
  private mutating func checkCombinedChanges() {
    if ordered.count < 2 { return }
    diagnostics.error(
      .severalOrders,
      "\(listed(ordered)) can't change at the same time, because each change needs its own rollout",
      at: nodesMark,
      help: "make one change, complete its steps, and then make the next"
    )
  }

  private mutating func check(from first: NodeFacts, to next: NodeFacts) {
    if let controller = before.nodes.first(where: { node in node.isController && !after.contains { $0.id == node.id } })
    {
      diagnostics.error(
        .removedNode,
        "cannot remove node \(controller.id) from \(before.folder): it is a controller, "
          + "and the controller quorum is fixed",
        at: nodesMark,
        help:
          "keep the node in the profile. To stop storing data on it, move its partitions to other brokers with kafka-reassign-partitions"
      )
      return
    }
    if let id = missing {
      diagnostics.error(
        .missingEarlierOutput,
        "\(before.folder) has no files for broker \(id), but the other brokers' files refer to that broker",
        at: nodesMark,
        help:
          "restore the files from the last render. If you want a new cluster instead, rename the directory \(before.folder)"
      )
      return
    }
    guard checkMigration(from: first, to: next), checkGrowth(from: first) else { return }
    checkMigrationSettings(of: next)
    checkStartCommands()
    checkNodes()
    checkHosts()
    if first.mode == next.mode || isMigrating {
      checkRelease(from: first, to: next)
      checkTemporarySettings(from: first, to: next)
      if cluster.hasZooKeeper { checkEnsemble() }
      checkClusterID()
      checkQuorum(from: first, to: next)
      checkVolumes()
      checkAuthority()
      if next.mode == .kraft || checkZooKeeperAuthentication(from: first) {
        checkSecurity(from: first, to: next)
        if first.mode == .zookeeper && next.mode == .zookeeper { checkZooKeeperTLS(from: first) }
      }
      checkProperties(from: first, to: next)
    } else {
      reportMode(from: first, to: next)
    }
    checkStates()
    checkTopics(of: next)
    checkPlugins()
    checkServices()
    checkIdentity()
    checkDelivery()
    checkStage(from: first)
    checkCombinedChanges()
    if beginning == .addNodes { return }
    // Don't add a launch step for new ZooKeeper nodes: the steps of the ensemble change already launch them.
    let servers = ordered.contains(Self.ensemble) ? cluster.metadata.nodes.map(\.id) : []
    let new = newNodes.filter { !servers.contains($0) }
    if !order.steps.isEmpty, !new.isEmpty { order.ends.append(ChangePlan.launching(new, in: before.folder, cluster)) }
    if !newNodes.isEmpty {
      let ids = after.map { String($0.id) }.joined(separator: ",")
      order.ends.append("`\(before.script) move \(ids)` rebalances the partitions across all brokers")
    }
  }

  /// The phrase that messages use for a change to the ZooKeeper ensemble.
  static let ensemble = "the ZooKeeper ensemble"

  /// The ids of the nodes that this change adds.
  private var newNodes: [Int] {
    let known = Set(before.nodes.map(\.id))
    return after.map(\.id).filter { !known.contains($0) }
  }

  /// The id of a controller or ZooKeeper node whose files are missing from the previous render.
  ///
  /// Such a node looks new, but the other nodes' files already refer to it.
  private var missing: Int? {
    let keepers = before.nodes.flatMap { node in
      [KRaft.voters, KRaft.bootstrapServers, "KAFKA_ZOOKEEPER_CONNECT"].compactMap { node.variable($0)?.text }
    }.flatMap { $0.split(at: ",") }.compactMap { $0.split(at: "@").last?.before(":") }
    let hosts = Set(keepers.map(String.init)).subtracting(before.nodes.compactMap(\.host))
    let keeping = Set(newNodes).intersection(cluster.metadata.nodes.map(\.id))
    return after.first { node in keeping.contains(node.id) && node.host.map(hosts.contains) == true }?.id
  }

  func brokers(_ ids: [Int]) -> String {
    "\(ids.count == 1 ? "broker" : "brokers") \(listed(ids.map(String.init)))"
  }

  /// Converts steps into numbered notes for a diagnostic.
  func notes(of steps: [String]) -> [Diagnostic.Note] {
    steps.enumerated().map { Diagnostic.Note("\(ChangePlan.stepLabel)\($0 + 1): \($1)", at: nil) }
  }

  /// The nodes that exist both before and after the change.
  var pairs: [(before: NodeFacts, after: NodeFacts)] {
    let ids = Dictionary(after.map { ($0.id, $0) }) { first, _ in first }
    return before.nodes.compactMap { node in ids[node.id].map { (node, $0) } }
  }

  var releaseMark: SourceMark? { cluster.releaseMark ?? cluster.mark }

  var nodesMark: SourceMark? {
    let first = cluster.nodes[0]
    return (before.nodes.first?.id == first.id ? nil : first.mark) ?? cluster.nodesMark
  }

  func serviceMark(_ service: Service) -> SourceMark? {
    cluster.placement(of: service)?.mark ?? nodesMark
  }

  /// Where the profile, or else the `--upstream` file, sets a broker property.
  func propertyMark(_ name: String) -> SourceMark? {
    cluster.brokerProperties.last { $0.name.value == name }?.value.mark
      ?? cluster.release.variable(ofBrokerProperty: name).flatMap { after[0].variable($0)?.mark }
  }

  /// Whether the data volumes outlive their instances.
  ///
  /// Otherwise every new instance creates a new volume, and any change to the volume settings is safe.
  var keepsVolumes: Bool { cluster.claimsVolumes ? before.claimsVolumes != false : !cluster.hasGroups }

  // MARK: Nodes

  private mutating func checkNodes() {
    let ids = Set(after.map(\.id))
    let known = Set(before.nodes.map(\.id))
    let gone = known.filter { !ids.contains($0) }.sorted()
    let folders = gone.map { "\(before.folder)/broker-\($0)" }
    if !gone.isEmpty {
      let (their, instances) = gone.count == 1 ? ("its", "instance") : ("their", "instances")
      diagnostics.error(
        .removedNode,
        "the profile removes \(brokers(gone)) from \(before.folder); "
          + "partitions with no replica elsewhere would be lost",
        at: nodesMark,
        help:
          "move \(their) partitions to other brokers and terminate \(their) \(instances) (see \"Fewer brokers\" in docs/grow.md); "
          + "then delete \(listed(folders))"
      )
    }
    let new = newNodes
    if !new.isEmpty && gone.isEmpty && beginning != .addNodes {
      diagnostics.warning(
        .addedNode,
        "existing partitions will not move to the new \(brokers(new)) automatically",
        at: nodesMark,
        help: "once \(new.count == 1 ? "it is" : "they are") running, rebalance the partitions with `cluster.sh move`"
      )
    }
  }

  private mutating func checkIdentity() {
    if before.hasVolumeIdentity == cluster.hasVolumeIdentity { return }
    let old = before.hasVolumeIdentity ? "volume" : "fixed"
    diagnostics.error(
      .identityChanged,
      "changing `identity` from `\(old)` would remove all instances from their Auto Scaling groups at once",
      at: cluster.identity.mark ?? cluster.mark,
      help: "keep `identity: \(old)`"
    )
  }
}
