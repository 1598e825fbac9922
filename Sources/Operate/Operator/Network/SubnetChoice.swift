import AWS
import Operations
import Text

/// Chooses the subnets of new instances.
struct SubnetChoice: Sendable, Situated {
  let situation: Situation
  private let offerings: Once<[String: [String]]> = Once()

  init(in situation: Situation) { self.situation = situation }

  /// Each once, in the order of the nodes.
  func subnets(of nodes: [ClusterDescription.Node]) throws -> [ID<Subnet>] {
    try nodes.map { try subnet(of: $0) }.uniqued(by: \.self)
  }

  /// The profile's subnet, the one with the node's address, the default one, or one of the kind that the listeners need.
  ///
  /// `zone` takes the place of the profile's.
  func subnet(of node: ClusterDescription.Node, in zone: String? = nil) throws -> ID<Subnet> {
    if let subnet: String = node.subnet { return ID(subnet) }
    let all: [Subnet] = try situation.network.subnets()
    if let address: String = try context.files.launchTemplate(of: node).fixedAddress,
      let subnet: Subnet = all.first(where: { $0.block?.overlaps(block: "\(address)/32") == true })
    {
      return subnet.id
    }
    let zone: String? = try zone ?? node.zone ?? (cluster.nodes.count > 1 ? spreadZone(of: node) : nil)
    guard let subnet: Subnet = best(of: all.filter { $0.zone == zone ?? $0.zone }).first else {
      throw Failure(
        "the VPC has no subnet\(zone.map { " in \($0)" } ?? ""). Change nodes.zones or network.subnets in the profile, and render again."
      )
    }
    return subnet.id
  }

  /// Those of the best kind that exists, by zone.
  private func best(of subnets: [Subnet]) -> [Subnet] {
    let sorted: [Subnet] = subnets.sorted { ($0.zone, $0.id) < ($1.zone, $1.id) }
    let mustBePublic: Bool = cluster.resources.publicListener != nil
    return [sorted.filter(\.isDefault), sorted.filter { $0.assignsPublicAddresses == mustBePublic }].first {
      !$0.isEmpty
    }
      ?? sorted
  }

  /// A broker that has a volume or an instance stays in its zone.
  ///
  /// Each of the others, in turn, gets the zone with the fewest brokers among those that offer the instance type. So the result
  /// doesn't change while they are launched.
  private func spreadZone(of node: ClusterDescription.Node) throws -> String? {
    let inventory: Inventory = situation.inventory
    let known: [(Int, String)] =
      inventory.dataVolumes.map { ($0.broker, $0.volume.zone) }
      + inventory.members.compactMap { member in member.broker.map { ($0, member.instance.zone) } }
      + cluster.nodes.compactMap { node in node.zone.map { (node.broker, $0) } }
    var placed: [Int: String] = Dictionary(known) { first, _ in first }
    let offered: [String]? = try zones(offering: context.files.instanceType(of: node))
    let zones: [String] = best(of: try situation.network.subnets().filter { offered?.contains($0.zone) != false }).map(
      \.zone
    )
    for broker in cluster.brokers where placed[node.broker] == nil && placed[broker] == nil {
      let counts: [String: Int] = Dictionary(placed.values.map { ($0, 1) }, uniquingKeysWith: +)
      placed[broker] = zones.min { counts[$0, default: 0] < counts[$1, default: 0] }
    }
    return placed[node.broker]
  }

  /// Nil if that is unknown.
  private func zones(offering type: String) throws -> [String]? {
    try offerings.value {
      let types: Set<String> = Set(try cluster.templateNodes.map(context.files.instanceType))
      return try context.unlessDenied(checking: "the zones of the instance type") {
        try context.aws.zones(offering: types.sorted())
      } ?? [:]
    }[type]
  }
}
