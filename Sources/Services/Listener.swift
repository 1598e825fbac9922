package import Findings
import Text
package import Catalog

/// A listener that every broker has.
package struct Listener: Sendable {
  package let name: Sourced<String>
  /// The port, which is the same on the instance and in the container.
  package let port: Sourced<Int>
  package let securityProtocol: Sourced<SecurityProtocol>
  /// The advertised host of each node, in node order.
  package let advertisedHosts: Sourced<[AdvertisedHost]>

  package init(
    name: Sourced<String>,
    port: Sourced<Int>,
    securityProtocol: Sourced<SecurityProtocol>,
    advertisedHosts: Sourced<[AdvertisedHost]>
  ) {
    self.name = name
    self.port = port
    self.securityProtocol = securityProtocol
    self.advertisedHosts = advertisedHosts
  }

  package func advertisedHost(on node: ClusterNode) -> AdvertisedHost { advertisedHosts.value[node.index] }

  /// Whether the listener advertises `localhost`, so that only clients on the instance can use it.
  package var isLocal: Bool { advertisedHosts.value.first == .localhost }

  /// Whether the listener advertises the instance's public address or host name, for clients outside the VPC.
  package var isPublic: Bool { advertises("public-") }

  /// Whether the listener advertises an instance metadata value whose path starts with `path`.
  package func advertises(_ path: String) -> Bool {
    advertisedHosts.value.contains {
      if case .instanceMetadata(let own) = $0 { own.begins(with: path) } else { false }
    }
  }
}

/// The host that a listener advertises to clients.
package enum AdvertisedHost: Sendable, Equatable {
  /// A host name that is known at render time.
  case name(String)
  /// A path in the EC2 instance metadata, which is read at boot.
  case instanceMetadata(String)

  package static let localhost = AdvertisedHost.name("localhost")

  /// The host as written in a compose file.
  ///
  /// A host that is known only at boot is written as a reference to a variable in the `.env` file.
  var composeText: String {
    switch self {
    case .name(let name): name
    case .instanceMetadata(let path): "${\(Self.variable(ofInstanceMetadata: path))}"
    }
  }

  /// The name of the `.env` variable that holds an instance metadata value.
  package static func variable(ofInstanceMetadata path: String) -> String {
    path.uppercased().putting("_", for: "-")
  }
}
