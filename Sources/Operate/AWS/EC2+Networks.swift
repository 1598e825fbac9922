import Text

package struct VPC: Decodable, Sendable {
  private struct Association: Decodable {
    struct State: Decodable {
      let state: String
    }

    let cidrBlock: String
    let cidrBlockState: State
  }

  package let vpcID: ID<VPC>
  package let ownerID: String?
  package let dhcpOptionsID: String?
  private let cidrBlock: String
  private let cidrBlockAssociationSet: [Association]?

  /// Its IPv4 CIDR blocks, the primary one first.
  package var blocks: [String] {
    let associated: [Association] = (cidrBlockAssociationSet ?? []).filter { $0.cidrBlockState.state == "associated" }
    return [cidrBlock] + associated.map(\.cidrBlock).filter { $0 != cidrBlock }
  }
}

package struct Subnet: Decodable, Sendable {
  private enum CodingKeys: String, CodingKey {
    case id = "subnetID"
    case zone = "availabilityZone"
    case block = "cidrBlock"
    case isDefault = "defaultForAz"
    case assignsPublicAddresses = "mapPublicIpOnLaunch"
    case vpcID
  }

  package let id: ID<Subnet>
  package let vpcID: ID<VPC>
  package let zone: String
  /// Nil if it has only IPv6 addresses.
  package let block: String?
  package let isDefault: Bool
  package let assignsPublicAddresses: Bool
}

package struct RouteTable: Decodable, Sendable {
  package struct Route: Decodable, Sendable {
    fileprivate let destinationCidrBlock: String?
    fileprivate let state: String?
    private let gatewayID: String?

    package var leadsToInternetGateway: Bool { gatewayID?.bytewise.hasPrefix("igw-") == true }
  }

  private struct Association: Decodable {
    let subnetID: ID<Subnet>?
    let main: Bool?
  }

  package let routeTableID: ID<RouteTable>
  private let routes: [Route]
  private let associations: [Association]

  /// Whether it applies to the subnets that have no route table of their own.
  package var isMain: Bool { associations.contains { $0.main == true } }
  package var subnets: [ID<Subnet>] { associations.compactMap(\.subnetID) }
  package var defaultRoute: Route? { routes.first { $0.destinationCidrBlock == "0.0.0.0/0" && $0.state == "active" } }
}

/// The attributes of a VPC that a private hosted zone needs.
package enum DNSAttribute: String, CaseIterable, Sendable {
  case support = "enableDnsSupport"
  case hostnames = "enableDnsHostnames"
}

package struct NetworkInterface: Decodable, Sendable, Tagged {
  private struct Address: Decodable {
    let privateIpAddress: String
  }

  private struct Attachment: Decodable {
    let instanceID: ID<Instance>?
  }

  private let privateIpAddress: String?
  private let privateIpAddresses: [Address]?
  private let attachment: Attachment?
  private let tagSet: Tags?
  let networkInterfaceID: String?
  /// Whether a service, such as a load balancer, has created it.
  let requesterManaged: Bool?

  package var tags: Tags? { tagSet }

  /// Its private addresses, except the primary one of an instance, which DescribeInstances reports.
  package var otherAddresses: [String] {
    (privateIpAddresses ?? []).map(\.privateIpAddress).filter {
      attachment?.instanceID == nil || $0 != privateIpAddress
    }
  }
}

extension AWSClient {
  package func defaultVPC() throws -> VPC? { try vpcs(["--filters", filter("is-default", [true])]).first }

  package func vpc(_ id: ID<VPC>) throws -> VPC? { try vpcs(["--vpc-ids", "\(id)"]).first }

  private func vpcs(_ options: [String]) throws -> [VPC] {
    struct Reply: Decodable {
      let vpcs: [VPC]
    }
    let reply: Reply = try call(["ec2", "describe-vpcs"] + options)
    return reply.vpcs
  }

  package func subnet(_ id: ID<Subnet>) throws -> Subnet? { try subnets(["--subnet-ids", "\(id)"]).first }

  package func subnets(of vpc: ID<VPC>) throws -> [Subnet] { try subnets(["--filters", filter("vpc-id", [vpc])]) }

  private func subnets(_ options: [String]) throws -> [Subnet] {
    struct Reply: Decodable {
      let subnets: [Subnet]
    }
    let reply: Reply = try call(["ec2", "describe-subnets"] + options)
    return reply.subnets
  }

  package func routeTables(of vpc: ID<VPC>) throws -> [RouteTable] {
    struct Reply: Decodable {
      let routeTables: [RouteTable]
    }
    let reply: Reply = try call(["ec2", "describe-route-tables", "--filters", filter("vpc-id", [vpc])])
    return reply.routeTables
  }

  package func isOff(_ attribute: DNSAttribute, in vpc: ID<VPC>) throws -> Bool {
    struct Reply: Decodable {
      struct Attribute: Decodable {
        let value: Bool
      }

      let enableDnsSupport: Attribute?
      let enableDnsHostnames: Attribute?
    }
    let reply: Reply = try call([
      "ec2", "describe-vpc-attribute", "--vpc-id", "\(vpc)", "--attribute", attribute.rawValue,
    ])
    return (attribute == .support ? reply.enableDnsSupport : reply.enableDnsHostnames)?.value == false
  }

  /// The DNS servers that DHCP gives the VPC's instances.
  package func nameServers(of vpc: VPC) throws -> [String] {
    struct Reply: Decodable {
      struct Value: Decodable {
        let value: String
      }
      struct Setting: Decodable {
        let key: String
        let values: [Value]
      }
      struct Options: Decodable {
        let dhcpConfigurations: [Setting]
      }

      let dhcpOptions: [Options]
    }
    // A VPC without options has the id `default`.
    guard let id: String = vpc.dhcpOptionsID, id.bytewise.hasPrefix("dopt-") else { return [] }
    let reply: Reply = try call(["ec2", "describe-dhcp-options", "--dhcp-options-ids", id])
    return reply.dhcpOptions.flatMap(\.dhcpConfigurations).filter { $0.key == "domain-name-servers" }.flatMap(\.values)
      .map(\.value)
  }

  package func networkInterfaces(in vpc: ID<VPC>) throws -> [NetworkInterface] {
    try networkInterfaces(matching: filter("vpc-id", [vpc]))
  }

  func networkInterfaces(matching filter: String) throws -> [NetworkInterface] {
    struct Reply: Decodable {
      let networkInterfaces: [NetworkInterface]
    }
    let reply: Reply = try call(["ec2", "describe-network-interfaces", "--filters", filter])
    return reply.networkInterfaces
  }
}
