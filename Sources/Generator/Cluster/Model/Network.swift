package import Diagnostics
import Profile

/// The VPC settings of the instances, and the Docker networks on each instance.
package struct Network: Sendable {
  /// The CIDR block of every default VPC (Amazon VPC user guide, "Default VPCs").
  static let defaultVPC = "172.31.0.0/16"

  package let vpc: Located<String>?
  package let subnets: [(zone: String, subnet: String)]
  /// The sources that clients connect from; see `ClientSource`.
  package let clients: [String]
  /// The CIDR blocks that administrators connect from.
  package let administrators: [String]
  package let containers: ContainerNetworks
  /// The addresses of the nodes, clients and administrators.
  let knownAddresses: [Located<AddressRange>]

  package var namesVPC: Bool { clients.contains { ClientSource($0) == .vpc } }

  package func subnet(in zone: String) -> String? { subnets.first { $0.zone == zone }?.subnet }

  /// Whether all administrators connect from the internet, and so can't reach private addresses.
  package var hasRemoteAdministrators: Bool {
    !administrators.isEmpty
      && !administrators.compactMap { AddressRange($0) }.contains { range in
        ContainerNetworks.privateRanges.contains { $0.overlaps(range) }
      }
  }

  /// Finds the first entry of `knownAddresses` that overlaps the CIDR block in `text`.
  ///
  /// The result also contains the CIDR block in canonical notation.
  package func hosts(within text: String) -> (range: String, hosts: Located<String>)? {
    guard let range = AddressRange(text), let known = knownAddresses.first(where: { $0.value.overlaps(range) }) else {
      return nil
    }
    return (range.description, Located(known.value.description, at: known.location))
  }
}
