import AWS
import Catalog
import Operations

/// Protects other clusters whose id or host names a copied profile has kept.
struct Neighbors {
  private let context: Context

  private var cluster: ClusterDescription { context.cluster }

  init(in context: Context) { self.context = context }

  /// The other clusters whose volumes have this cluster's id in that tag.
  func clusters(withIDIn tag: String) throws -> [String] {
    guard let id: String = cluster.id else { return [] }
    let volumes: [EBSVolume] = try context.aws.volumes(tagged: (tag, id)).filter(\.exists)
    return Set(volumes.compactMap(\.clusterName)).subtracting([cluster.name]).sorted()
  }

  /// Clusters that already share an id keep it, because their data depends on it.
  func checkIDIsUnused(by inventory: Inventory) throws {
    guard inventory.members.isEmpty, inventory.volumeIDs.isEmpty, let id: String = cluster.id else { return }
    let others: [String] = try clusters(withIDIn: Tag.clusterIDKey)
    if others.isEmpty { return }
    func random(_ count: Int) -> String { (0..<count).map { _ in String(Int.random(in: 0..<16), radix: 16) }.joined() }
    // The fixed letters make it a version 4 UUID in base64, as Kafka's own ids are.
    throw Failure(
      "the cluster \(others.joined(by: " ")) already has the ID \(id), so nothing was changed. If you have renamed that cluster, restore its "
        + "name. If this profile is a copy, set cluster_id: \(random(8))QAC\(random(10))A in it, and render with --not-launched."
    )
  }

  /// A backup policy selects volumes by the id, so it may be the only one of a cluster with the same id.
  func addDependentBackups(_ consequence: String, to plan: inout Plan) throws {
    for other in try clusters(withIDIn: Tag.backupKey) {
      let isIndependent: Lookup<Bool> = try Lookup {
        try context.backupPolicies(of: cluster.name).isEmpty
          || context.backupPolicies(of: other).contains { $0.state == .enabled }
      }
      if case .known(true) = isIndependent { continue }
      plan.note(
        "Warning: the cluster \(other) has the same ID, and depends on this backup policy. \(consequence) To give it a policy of its own, "
          + "render \(other) and run its cluster.sh launch."
      )
    }
  }

  /// Those of the DNS records that point to an instance of another cluster.
  func clusters(behind records: [DNSRecord], beside inventory: Inventory) throws -> [(host: String, cluster: String)] {
    if records.isEmpty { return [] }
    return try context.aws.instances(in: [.pending, .running, .stopping, .stopped], withTag: Tag.clusterKey).flatMap {
      instance in
      // Two VPCs can have the same addresses.
      guard let name: String = instance.clusterName, name != cluster.name,
        let address: String = instance.privateAddress,
        !inventory.hasAddress(address)
      else { return [(host: String, cluster: String)]() }
      return records.filter { $0.values.contains(address) }.map { ($0.host, name) }
    }
  }
}
