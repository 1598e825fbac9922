import Findings
import Text
import Catalog
import Profile
import Services

/// Node ids, host names, addresses and zones.
extension Resolver {
  /// A node as the profile describes it, before it is checked against the other nodes.
  struct NodePattern {
    let id: Sourced<Int>
    var host: Sourced<String>
    let zone: Sourced<String>?
    let address: Sourced<String>?
    let instanceType: Sourced<String>
    /// The memory that the profile sets, in MiB; it overrides the known memory of the instance type.
    let memory: Int?
  }

  func node(of pattern: NodePattern, index: Int, placeInQuorum place: Int?) -> ClusterNode {
    let type = InstanceType.named(pattern.instanceType.value)
    return ClusterNode(
      index: index,
      id: pattern.id.value,
      mark: pattern.id.mark,
      host: pattern.host.value,
      zone: pattern.zone,
      address: pattern.address?.value,
      instanceType: pattern.instanceType,
      memory: pattern.memory ?? type?.memory ?? profile.instance.memory?.value ?? 0,
      zooKeeperServerID: hasZooKeeper ? place : nil,
      controllerID: hasControllers && place != nil ? pattern.id.value + (isIsolated ? Self.controllerIDs : 0) : nil
    )
  }
}

extension Profile {
  /// The nodes that the profile lists or generates from a pattern.
  var patterns: [Resolver.NodePattern] {
    switch nodes {
    case .list(let nodes):
      return nodes.map { node in
        Resolver.NodePattern(
          id: node.id,
          host: Sourced(node.host.value.putting(String(node.id.value), for: "{id}"), at: node.host.mark),
          zone: node.zone,
          address: node.address,
          instanceType: node.instanceType ?? instance.type,
          memory: node.instanceType == nil ? instance.memory?.value : nil
        )
      }
    case .pattern(let pattern):
      return (0..<pattern.count.value).map { index in
        let id = pattern.firstID.value + index
        return Resolver.NodePattern(
          id: Sourced(id, at: pattern.firstID.mark),
          host: Sourced(pattern.host.value.putting(String(id), for: "{id}"), at: pattern.host.mark),
          zone: pattern.zones.isEmpty ? nil : pattern.zones[index % pattern.zones.count],
          address: nil,
          instanceType: instance.type,
          memory: instance.memory?.value
        )
      }
    }
  }
}

extension Profile.Nodes {
  /// The source location of the node count, or of the first listed node.
  var mark: SourceMark? {
    switch self {
    case .pattern(let pattern): pattern.count.mark
    case .list(let nodes): nodes.first?.id.mark
    }
  }
}
