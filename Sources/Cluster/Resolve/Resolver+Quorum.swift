import Findings
import Text
import Catalog
import Profile
import Services

/// The KRaft quorum or ZooKeeper ensemble.
extension Resolver {
  /// The broker ids of the nodes in the quorum.
  ///
  /// In ZooKeeper mode, element i is the node that runs ZooKeeper server i + 1.
  var quorum: [Int] {
    if let quorumOfStage { return quorumOfStage }
    let settings = settingsOfQuorum
    if settings == nil && mode == .zookeeper { return [] }
    let ids = patterns.map(\.id.value)
    // Default to 1, 3 or 5 members. A quorum of 2n + 1 members tolerates n failures, and having more than five only slows down writes.
    return settings?.on.map { $0.map(\.value) } ?? Array(ids.prefix(ids.count >= 5 ? 5 : ids.count >= 3 ? 3 : 1))
  }

  private var settingsOfQuorum: Profile.ServiceSettings? { settings(of: hasZooKeeper ? .zookeeper : .controller) }

  mutating func checkQuorum() {
    let (quorum, settings) = (quorum, settingsOfQuorum)
    let servers = mode == .zookeeper ? "ZooKeeper servers" : "controllers"
    if mode == .zookeeper && quorum.count > 255 {
      diagnostics.error(
        .tooManyZooKeepers,
        "the ZooKeeper ensemble has \(quorum.count) servers, but the maximum is 255",
        at: settings?.name.mark,
        help: "use three or five servers, which is enough for any cluster"
      )
    } else if quorum.count == 1 && patterns.count > 1 {
      warnAboutSingleServer(quorum[0], settings, isPair: patterns.count == 2)
    } else if quorum.count > 1 && quorum.count % 2 == 0 {
      diagnostics.warning(
        .evenQuorum,
        "a quorum of \(quorum.count) \(servers) tolerates no more failures than a quorum of \(quorum.count - 1)",
        at: settings?.on?.first?.mark,
        help: "add or remove one node to make the number odd"
      )
    }
  }

  /// Warns that the cluster has only one controller or ZooKeeper server.
  ///
  /// A single server has no failover. A second server would not help, because a quorum of two needs both to be up.
  mutating func warnAboutSingleServer(_ id: Int, _ settings: Profile.ServiceSettings?, isPair: Bool) {
    let server = mode == .zookeeper ? "ZooKeeper server" : "controller"
    diagnostics.warning(
      .oneServer,
      "node \(id) runs the only \(server). While the node is down, leader election and topic creation stop. If its volume is lost, all topics are lost",
      at: settings?.on?.first?.mark ?? markOfCount,
      help: isPair
        ? "use three nodes, or take snapshots of node \(id)'s volume"
        : "list three nodes in the service's `on` setting"
    )
  }

  /// Warns that min ISR defaults to 1 in a two-node cluster.
  ///
  /// With two replicas, a cluster must give up either availability or durability while a broker is down.
  mutating func checkPair(minInSyncReplicas: Int) {
    if patterns.count != 2 || minInSyncReplicas != 1 { return }
    if profile.broker.contains(where: { $0.name.value == "min.insync.replicas" }) { return }
    diagnostics.warning(
      .oneCopy,
      "with two nodes, `min.insync.replicas` is 1. Records that are written while one node is down have only one replica, and a volume failure would lose them",
      at: markOfCount,
      help:
        "use three nodes, or set `broker: {min.insync.replicas: 2}` to reject writes while one node is down"
    )
  }

  /// Checks the controllers' node ids and host names.
  mutating func checkControllers(_ nodes: [ClusterNode]) {
    if !hasControllers { return }
    if isIsolated {
      let controllers = Dictionary(nodes.compactMap { node in node.controllerID.map { ($0, node.id) } }) { first, _ in
        first
      }
      for (node, pattern) in zip(nodes, patterns) {
        if let other = controllers[node.id] {
          diagnostics.error(
            .controllerID,
            "broker id \(node.id) is already used by the controller on node \(other)",
            at: pattern.id.mark,
            help: "choose another broker id: each controller uses its node's broker id plus \(Self.controllerIDs)"
          )
        }
        if let id = node.controllerID, id > Int(Int32.max) {
          diagnostics.error(
            .idTooLarge,
            "the controller on node \(node.id) would have id \(id), but Kafka's maximum is \(Int32.max)",
            at: pattern.id.mark,
            help: "choose a smaller broker id"
          )
        }
      }
    }
    // Linux limits host names to 64 bytes (gethostname(2)).
    let long = nodes.first { $0.controllerID != nil && $0.host.utf8.count > 64 }
    let later = hasDynamicQuorum ? nil : release.nextWithVoterAddress
    if let long, nodes.count > 1, hasDynamicQuorum || release.controllerAddress == .containerName {
      diagnostics.error(
        .controllerHostName,
        "host name `\(long.host)` is too long. A controller's container must use the node's host name in release "
          + "\(release.version), and a container's host name is limited to 64 characters",
        at: patterns[long.index].host.mark,
        help:
          "use host names of at most 64 characters\(later.map { ", or release \($0.version)" } ?? "")"
      )
    }
  }
}
