package struct VPC: Decodable, Sendable {
  private struct Association: Decodable {
    struct State: Decodable {
      let state: String
    }

    let cidrBlock: String
    let cidrBlockState: State
  }

  package let vpcID: ID<VPC>
  private let cidrBlock: String
  private let cidrBlockAssociationSet: [Association]?

  /// Its IPv4 CIDR blocks.
  package var blocks: [String] {
    [cidrBlock] + (cidrBlockAssociationSet ?? []).filter { $0.cidrBlockState.state == "associated" }.map(\.cidrBlock)
  }
}

package struct Subnet: Decodable, Sendable {
  package let vpcID: ID<VPC>
}

package struct SecurityGroup: Decodable, Sendable, Tagged {
  package let vpcID: ID<VPC>?
  package let tags: Tags?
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

  package func subnet(_ id: ID<Subnet>) throws -> Subnet? {
    struct Reply: Decodable {
      let subnets: [Subnet]
    }
    let reply: Reply = try call(["ec2", "describe-subnets", "--subnet-ids", "\(id)"])
    return reply.subnets.first
  }

  package func securityGroup(_ id: ID<SecurityGroup>) throws -> SecurityGroup? {
    try securityGroups(["--group-ids", "\(id)"]).first
  }

  package func securityGroup(named name: String, in vpc: ID<VPC>) throws -> SecurityGroup? {
    try securityGroups(["--filters", filter("group-name", [name]), filter("vpc-id", [vpc])]).first
  }

  private func securityGroups(_ options: [String]) throws -> [SecurityGroup] {
    struct Reply: Decodable {
      let securityGroups: [SecurityGroup]
    }
    let reply: Reply = try call(["ec2", "describe-security-groups"] + options)
    return reply.securityGroups
  }

  package func networkInterfaces(in vpc: ID<VPC>) throws -> [NetworkInterface] {
    struct Reply: Decodable {
      let networkInterfaces: [NetworkInterface]
    }
    let reply: Reply = try call(["ec2", "describe-network-interfaces", "--filters", filter("vpc-id", [vpc])])
    return reply.networkInterfaces
  }
}
