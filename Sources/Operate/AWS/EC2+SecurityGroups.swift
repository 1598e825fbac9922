import Text

package struct SecurityGroup: Decodable, Sendable, Tagged {
  /// Admits some sources to a range of ports.
  package struct Permission: Decodable, Sendable {
    fileprivate struct Member: Decodable {
      let groupID: String
    }

    fileprivate struct PrefixList: Decodable {
      let prefixListID: String
    }

    fileprivate struct Range: Decodable {
      let cidrIp: String
      let description: String?
    }

    fileprivate let ipProtocol: String
    fileprivate let fromPort: Int?
    fileprivate let toPort: Int?
    fileprivate let userIdGroupPairs: [Member]?
    fileprivate let prefixListIds: [PrefixList]?
    fileprivate let ipRanges: [Range]?

    package var namesAddresses: Bool { ipRanges?.isEmpty == false }

    package func covers(port: Int) -> Bool { ipProtocol == "-1" || fromPort ?? .max <= port && port <= toPort ?? .min }
  }

  /// Admits one source to one TCP port.
  package struct Rule: Sendable {
    package let port: Int
    /// A CIDR block, or the id of a security group or a prefix list.
    package let source: String
    package let description: String?

    package init(port: Int, source: String, description: String? = nil) {
      (self.port, self.source, self.description) = (port, source, description)
    }
  }

  private enum CodingKeys: String, CodingKey {
    case id = "groupID"
    case name = "groupName"
    case permissions = "ipPermissions"
    case vpcID, tags, description
  }

  package let id: ID<SecurityGroup>
  package let name: String
  package let description: String?
  package let vpcID: ID<VPC>?
  package let tags: Tags?
  package let permissions: [Permission]

  /// The inbound rules for single TCP ports.
  package var rules: [Rule] {
    permissions.flatMap { permission -> [Rule] in
      guard permission.ipProtocol == "tcp", let port: Int = permission.fromPort, port == permission.toPort else {
        return []
      }
      let ids: [String] =
        (permission.userIdGroupPairs ?? []).map(\.groupID) + (permission.prefixListIds ?? []).map(\.prefixListID)
      return ids.map { Rule(port: port, source: $0) }
        + (permission.ipRanges ?? []).map { Rule(port: port, source: $0.cidrIp, description: $0.description) }
    }
  }
}

extension AWSClient {
  package func securityGroups(_ ids: [ID<SecurityGroup>]) throws -> [SecurityGroup] {
    ids.isEmpty ? [] : try securityGroups(selectedBy: ["--group-ids"] + ids.map(\.description))
  }

  package func securityGroup(named name: String, in vpc: ID<VPC>) throws -> SecurityGroup? {
    try securityGroups(selectedBy: ["--filters", filter("group-name", [name]), filter("vpc-id", [vpc])]).first
  }

  /// Those of the groups that exist.
  package func existingSecurityGroups(among ids: [ID<SecurityGroup>]) throws -> [SecurityGroup] {
    ids.isEmpty ? [] : try securityGroups(selectedBy: ["--filters", filter("group-id", ids)])
  }

  package func securityGroups(in vpc: ID<VPC>) throws -> [SecurityGroup] {
    try securityGroups(selectedBy: ["--filters", filter("vpc-id", [vpc])])
  }

  /// The ids of all that keeps EC2 from deleting the group (EC2 API reference, DeleteSecurityGroup).
  package func users(of group: ID<SecurityGroup>) throws -> [String] {
    let states: String = filter("instance-state-name", ["pending", "running", "stopping", "stopped"])
    let members: [Instance] = try instances(matching: [filter("instance.group-id", [group]), states])
    let interfaces: [NetworkInterface] = try networkInterfaces(matching: filter("group-id", [group]))
    let referrers: [SecurityGroup] = try securityGroups(selectedBy: [
      "--filters", filter("ip-permission.group-id", [group]),
    ])
    return members.map(\.id.description)
      + interfaces.filter { $0.requesterManaged == true }.compactMap(\.networkInterfaceID)
      + referrers.map(\.id).filter { $0 != group }.map(\.description)
  }

  private func securityGroups(selectedBy options: [String]) throws -> [SecurityGroup] {
    struct Reply: Decodable {
      let securityGroups: [SecurityGroup]
    }
    let reply: Reply = try call(["ec2", "describe-security-groups"] + options)
    return reply.securityGroups
  }

  /// Returns once EC2 lists the new group.
  package func createSecurityGroup(
    named name: String,
    in vpc: ID<VPC>,
    description: String,
    tags: [(key: String, value: String)]
  ) throws -> ID<SecurityGroup> {
    struct Reply: Decodable {
      let groupID: ID<SecurityGroup>
    }
    let reply: Reply = try call(
      ["ec2", "create-security-group", "--group-name", name, "--vpc-id", "\(vpc)", "--description", description]
        + tagSpecification(of: "security-group", tags)
    )
    try perform(["ec2", "wait", "security-group-exists", "--group-ids", "\(reply.groupID)"])
    return reply.groupID
  }

  /// Skips the rules that the group has.
  package func add(_ rules: [SecurityGroup.Rule], to group: ID<SecurityGroup>) throws {
    let command: [String] = ["ec2", "authorize-security-group-ingress", "--group-id", "\(group)", "--ip-permissions"]
    let isAdded: Bool =
      try ignoring("InvalidPermission.Duplicate") { try perform(command + rules.map(\.argument)) } != nil
    // One duplicate fails the whole request.
    for rule in rules where !isAdded && rules.count > 1 { try add([rule], to: group) }
  }
}

extension SecurityGroup.Rule {
  /// In the CLI's shorthand syntax.
  fileprivate var argument: String {
    let sources: String =
      if source.bytewise.hasPrefix("sg-") {
        "UserIdGroupPairs=[{GroupId=\(source)}]"
      } else if source.bytewise.hasPrefix("pl-") {
        "PrefixListIds=[{PrefixListId=\(source)}]"
      } else {
        "IpRanges=[{CidrIp=\(source)\(description.map { ",Description=\($0)" } ?? "")}]"
      }
    return "IpProtocol=tcp,FromPort=\(port),ToPort=\(port),\(sources)"
  }
}
