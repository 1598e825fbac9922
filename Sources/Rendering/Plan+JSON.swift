import Bootstrap
import Catalog
import Cluster
import Compose
import Findings
import Services
package import YAML

extension Plan {
  /// The plan as JSON.
  package var json: Node {
    var plan: Mapping = [
      "cluster": .string(cluster.name),
      "release": .string(cluster.release.version),
      "mode": .string(cluster.mode.rawValue),
      "cluster_id": (cluster.metadata.id ?? cluster.givenID?.value).map(Node.string) ?? .null,
      "secured": .boolean(cluster.isSecured),
      "replication_factor": .integer(cluster.defaultReplicationFactor),
      "min_insync_replicas": .integer(cluster.minInSyncReplicas),
      "bootstrap_servers": .mapping(servers),
      "ports": Node(.sequence(cluster.openings.map(json))),
      "capacity_gib": .integer(cluster.capacity),
      "retention_seconds": retention,
      "average_bytes_per_second": cluster.averageRate.map(Node.integer) ?? .null,
      "throughput_limits": Node(.sequence(cluster.throughputLimits.map(json))),
      "monthly_cost": monthlyCost,
      "monthly_cost_items": Node(.sequence(cluster.monthlyCost.items.map(json))),
      "backup": backup,
      "user_data_limit": .integer(UserData.limit),
      "nodes": Node(.sequence(entries.map(json))),
    ]
    if let rate {
      let (filling, size) = cluster.filling(at: rate)
      var facts: Mapping = ["bytes_per_second": .integer(rate)]
      switch filling {
      case .steady(let percent): facts["used_percent"] = .integer(percent)
      case .full(let seconds): facts["full_after_seconds"] = .integer(seconds)
      }
      facts["needed_size_gib"] = size.map(Node.integer)
      facts["exceeds_throughput"] = .boolean(rate > cluster.throughputLimits[0].rate)
      plan["filling"] = Node(.mapping(facts))
      plan["traffic"] = traffic(at: rate)
    }
    return Node(.mapping(plan))
  }

  /// The bootstrap servers of each listener, except listeners that are reachable only from localhost.
  private var servers: [(String, Node)] {
    cluster.listeners.filter { !$0.isLocal }.map { ($0.name.value, .string(cluster.bootstrapServers($0))) }
  }

  private var retention: Node {
    if case .seconds(let seconds) = cluster.retention { .integer(seconds) } else { .null }
  }

  private func json(_ limit: Cluster.ThroughputLimit) -> Node {
    [
      "resource": .string(limit.resource.rawValue),
      "type": .string(limit.type),
      "broker_bytes_per_second": .integer(limit.perBroker),
      "cluster_bytes_per_second": .integer(limit.rate),
    ]
  }

  private var monthlyCost: Node {
    let cost = cluster.monthlyCost
    guard let own = cost.total else { return .null }
    return [
      "usd": .integer(own),
      "while_stopped_usd": cost.whileStopped.map(Node.integer) ?? .null,
      "managed_usd": managedCost(at: 0),
      "region": .string(cost.prices.region),
      "prices_of": .string(cost.prices.date),
    ]
  }

  /// The monthly cost of a comparable Amazon MSK cluster.
  ///
  /// MSK prices are known only for us-east-1, so this is null if the cluster is priced for another region.
  private func managedCost(at rate: Int) -> Node {
    guard cluster.monthlyCost.prices.region == PriceList.standard.region,
      let comparison = cluster.managedComparison(at: rate)
    else { return .null }
    return .integer(comparison.managed)
  }

  private func json(_ item: MonthlyCost.Item) -> Node {
    ["name": .string(item.name), "usd": item.usd.map { Node.plain(Self.dollars($0)) } ?? .null]
  }

  private func traffic(at rate: Int) -> Node {
    let traffic = cluster.trafficCost(at: rate)
    return [
      "replication_usd": .integer(traffic.replication),
      "producers_usd": .integer(traffic.producers),
      "consumer_group_usd": .integer(traffic.producers),
      "total_monthly_usd": cluster.monthlyCost.total.map { Node.integer($0 + traffic.total) } ?? .null,
      "managed_monthly_usd": managedCost(at: rate),
    ]
  }

  private var backup: Node {
    guard let days = cluster.backupDays, let cost = cluster.backupCost else { return .null }
    return ["days": .integer(days), "most_monthly_usd": .integer(cost)]
  }

  private func json(_ opening: Opening) -> Node {
    [
      "port": .integer(opening.port),
      "what": .string(opening.what),
      "who": .string(opening.who),
    ]
  }

  private func json(_ port: OtherPort) -> Node {
    [
      "port": port.port.map(Node.string) ?? .null,
      "address": .string(port.address),
      "what": .string(port.what),
    ]
  }

  private func advertised(_ listener: Listener, on node: ClusterNode) -> String {
    let host =
      switch listener.advertisedHost(on: node) {
      case .name(let name): name
      case .instanceMetadata(let path): "<\(path)>"
      }
    return "\(listener.name.value)://\(host):\(listener.advertisedPort(on: node))"
  }

  private func json(_ entry: Entry) -> Node {
    let node = entry.node
    let services = cluster.services(on: node).map { placed -> Node in
      [
        "name": .string(placed.facts.service.name),
        "image": .string(placed.image.value),
        "heap_mib": placed.heap(on: node).map(Node.integer) ?? .null,
      ]
    }
    return [
      "id": .integer(node.id),
      "host": .string(node.host),
      "zone": node.zone.map { .string($0.value) } ?? .null,
      "address": node.address.map(Node.string) ?? .null,
      "instance_type": .string(node.instanceType.value),
      "memory_mib": .integer(node.memory),
      "zookeeper_server_id": node.zooKeeperServerID.map(Node.integer) ?? .null,
      "controller_id": node.controllerID.map(Node.integer) ?? .null,
      "advertised_listeners": Node(.sequence(cluster.advertisedListeners.map { .string(advertised($0, on: node)) })),
      "services": Node(.sequence(services)),
      "other_ports": Node(.sequence(entry.otherPorts.map(json))),
      "user_data_bytes": .integer(entry.size),
      "user_data_gzip_bytes": .integer(entry.compressed),
    ]
  }
}
