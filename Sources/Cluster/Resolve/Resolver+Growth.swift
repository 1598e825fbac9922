import Catalog
import Findings
import Profile
import Services
import Text

/// Growing a KRaft cluster from one controller to several.
///
/// The profile only states the final size. The previous render determines the stage.
extension Resolver {
  /// The previous quorum, if it has one controller or has already grown.
  var quorumThatMayGrow: PreviousRender.Quorum? {
    previous?.quorum.flatMap { $0.voters.count == 1 || $0.isDynamic ? $0 : nil }
  }

  var hasDynamicQuorum: Bool {
    !hasZooKeeper && (previous?.quorum?.isDynamic == true || quorumOfStage != nil || addsControllers)
  }

  /// Whether the profile keeps all nodes and adds controllers to the only one.
  private var addsControllers: Bool {
    guard let before = previous?.quorum, before.voters.count == 1, UpgradeStage.firstGrowth <= release.number else {
      return false
    }
    return quorum.count > 1 && quorum.contains(before.voters[0])
      && Set(before.hosts.keys).isSubset(of: patterns.map(\.id.value))
  }

  /// Names the nodes that are added to a broker whose host name has no `{id}`.
  ///
  /// Clients already use the first broker's name, so it stays. kafka.example.com is joined by kafka-2.example.com.
  mutating func nameAddedNodes() {
    guard case .pattern(let pattern) = profile.nodes, !pattern.host.value.includes("{id}"),
      quorumThatMayGrow?.hosts[pattern.firstID.value] == pattern.host.value
    else { return }
    let label = pattern.host.value.before(".")
    let domain = pattern.host.value.rest(after: String(label)) ?? ""
    for index in patterns.indices.dropFirst() {
      patterns[index].host = Sourced("\(label)-\(patterns[index].id.value)\(domain)", at: pattern.host.mark)
    }
  }

  /// The cluster of the first stage, which has only the existing nodes; nil if that stage is not the current one.
  func clusterBeforeGrowth() -> Cluster? {
    guard hasDynamicQuorum, addsControllers, let previous, let before = previous.quorum, !before.acceptsVoters else {
      return nil
    }
    var resolver = self
    resolver.patterns.removeAll { before.hosts[$0.id.value] == nil }
    resolver.quorumOfStage = before.voters
    // Settings and topics that need more replicas wait for the second stage.
    resolver.profile.broker.removeAll { property in
      ["replication.factor", "min.insync.replicas", "min.isr"].contains { property.name.value.ends(with: $0) }
        && Int(property.value.value) ?? 0 > before.hosts.count
    }
    var cluster = resolver.cluster()
    cluster.topics = previous.topics
    cluster.plannedNodeCount = patterns.count
    return cluster
  }
}
