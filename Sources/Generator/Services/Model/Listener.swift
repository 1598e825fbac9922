package import Diagnostics
import Text
package import Catalog

/// A listener that every broker has.
package struct Listener: Sendable {
  package let name: Located<String>
  /// The port, which is the same on the instance and in the container.
  package let port: Located<Int>
  package let securityProtocol: Located<SecurityProtocol>
  /// The advertised host of each node, in node order.
  package let advertisedHosts: Located<[AdvertisedHost]>
  /// Whether each broker advertises the sum of `port` and its id.
  private var addsBrokerID = false

  /// The name of the listener that the profile's `tunnel` key adds.
  package static let tunnelName = "TUNNEL"

  /// The listener for `cluster.sh tunnel`.
  ///
  /// All brokers advertise `localhost`, so each needs a port of its own.
  package init(tunnelAt basePort: Located<Int>, securityProtocol: SecurityProtocol, nodeCount: Int) {
    self.init(
      name: Located(Self.tunnelName),
      port: basePort,
      securityProtocol: Located(securityProtocol),
      advertisedHosts: Located(Array(repeating: .localhost, count: nodeCount))
    )
    addsBrokerID = true
  }

  package init(
    name: Located<String>,
    port: Located<Int>,
    securityProtocol: Located<SecurityProtocol>,
    advertisedHosts: Located<[AdvertisedHost]>
  ) {
    self.name = name
    self.port = port
    self.securityProtocol = securityProtocol
    self.advertisedHosts = advertisedHosts
  }

  package func advertisedHost(on node: ClusterNode) -> AdvertisedHost { advertisedHosts.value[node.index] }

  package func advertisedPort(on node: ClusterNode) -> Int { port.value + (addsBrokerID ? node.id : 0) }

  /// Whether the listener advertises `localhost`, so that only clients on the instance can use it.
  package var isLocal: Bool { advertisedHosts.value.first == .localhost }

  /// Whether the listener advertises the instance's public address or host name, for clients outside the VPC.
  package var isPublic: Bool { advertises("public-") }

  /// Whether the listener advertises an address or a name that EC2 assigns to the instance.
  package var advertisesInstance: Bool { advertises("") }

  /// Whether the listener advertises an instance metadata value whose path starts with `path`.
  package func advertises(_ path: String) -> Bool {
    advertisedHosts.value.contains {
      if case .instanceMetadata(let own) = $0 { own.bytewise.hasPrefix(path) } else { false }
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
  package var composeText: String {
    switch self {
    case .name(let name): name
    case .instanceMetadata(let path): "${\(Self.variable(ofInstanceMetadata: path))}"
    }
  }

  /// The name of the `.env` variable that holds an instance metadata value.
  package static func variable(ofInstanceMetadata path: String) -> String {
    path.uppercased().bytewise.replacing("-", with: "_")
  }
}
