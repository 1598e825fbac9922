import AWS
import Catalog
import Operations

/// An instance whose data volume has failed or lost its tag.
///
/// If only volumes identify the brokers, it looks like one that is booting. But it never claims another volume, and it keeps its
/// Auto Scaling group full.
struct FormerInstance: Sendable {
  let id: ID<Instance>
  /// The broker that it was, if its volume shows that.
  let broker: Int?
  let volume: EBSVolume

  static func all(in inventory: Inventory, from aws: AWSClient) throws -> [FormerInstance] {
    let known: Set<ID<EBSVolume>> = Set(inventory.volumeIDs)
    let holders: [Member] = inventory.members(of: nil).filter { $0.disk.map(known.contains) == false }
    // A healthy volume with its tag was only missing from the first listing.
    return try aws.volumes(holders.compactMap(\.disk)).filter { $0.taggedBroker == nil || $0.state == .error }
      .compactMap { volume in
        // A volume is named after its broker's host, unless the user has created it.
        let named: Int? = inventory.cluster.nodes.first { $0.host == volume.tags?[Tag.nameKey] }?.broker
        return holders.first { $0.disk == volume.id }.map {
          FormerInstance(id: $0.id, broker: volume.taggedBroker ?? named, volume: volume)
        }
      }
  }
}
