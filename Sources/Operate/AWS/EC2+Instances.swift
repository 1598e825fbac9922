import Platform
import Text

/// An instance, as DescribeInstances reports it.
package struct Instance: Decodable, Sendable, Tagged {
  package enum State: String, OpenEnum {
    case pending, running, stopping, stopped, terminated, unknown
    case shuttingDown = "shutting-down"
  }

  package struct Disk: Decodable, Sendable {
    struct EBS: Decodable {
      let volumeID: ID<EBSVolume>
      let deleteOnTermination: Bool?
    }

    package let deviceName: String
    fileprivate let ebs: EBS?

    package var volume: ID<EBSVolume>? { ebs?.volumeID }
    package var isDeletedOnTermination: Bool { ebs?.deleteOnTermination == true }
  }

  private struct Named<Name: Decodable & Sendable>: Decodable {
    let name: Name
  }

  private struct Placement: Decodable {
    let availabilityZone: String
    let tenancy: String?
  }

  private struct Processors: Decodable {
    let coreCount: Int?
    let threadsPerCore: Int?
  }

  private struct Interface: Decodable {
    struct Attachment: Decodable {
      let deleteOnTermination: Bool?
    }

    struct Association: Decodable {
      let ipOwnerID: String?
      let publicIp: String?
    }

    let attachment: Attachment?
    let association: Association?
  }

  private struct Group: Decodable {
    let groupID: ID<SecurityGroup>?
    let groupName: String?
  }

  private enum CodingKeys: String, CodingKey {
    case id = "instanceID"
    case namedState = "state"
    case vpc = "vpcID"
    case type = "instanceType"
    case subnet = "subnetID"
    case profile = "iamInstanceProfile"
    case launchTime, imageID, placement, tags, blockDeviceMappings, securityGroups, metadataOptions
    case cpuOptions, instanceLifecycle, capacityReservationID, keyName, networkInterfaces, rootDeviceName
    case privateAddress = "privateIpAddress"
    case publicAddress = "publicIpAddress"
    case privateName = "privateDnsName"
    case publicName = "publicDnsName"
  }

  package let id: ID<Instance>
  /// When it was launched, or last started.
  package let launchTime: Timestamp
  package let imageID: ID<Image>
  package let type: String
  package let tags: Tags?
  package let vpc: ID<VPC>?
  package let subnet: ID<Subnet>?
  package let profile: InstanceProfile?
  package let metadataOptions: MetadataOptions?
  package let privateAddress: String?
  package let publicAddress: String?
  /// EC2 reports an empty name for an instance that has none.
  package let privateName: String?
  package let publicName: String?
  package let keyName: String?
  package let rootDeviceName: String?
  private let networkInterfaces: [Interface]?
  private let namedState: Named<State>
  private let placement: Placement
  private let blockDeviceMappings: [Disk]?
  private let securityGroups: [Group]?
  private let cpuOptions: Processors?
  private let instanceLifecycle: String?
  private let capacityReservationID: String?

  package var state: State { namedState.name }
  package var zone: String { placement.availabilityZone }
  package var disks: [Disk] { blockDeviceMappings ?? [] }
  package var securityGroupNames: [String] { (securityGroups ?? []).compactMap(\.groupName) }
  package var securityGroupIDs: [ID<SecurityGroup>] { (securityGroups ?? []).compactMap(\.groupID) }
  package var vCPUs: Int { (cpuOptions?.coreCount ?? 0) * (cpuOptions?.threadsPerCore ?? 0) }
  /// The Elastic IP addresses of the network interfaces that are deleted with it.
  package var elasticAddresses: [String] {
    (networkInterfaces ?? []).filter {
      $0.attachment?.deleteOnTermination == true && $0.association?.ipOwnerID != "amazon"
    }.compactMap(\.association?.publicIp)
  }

  /// False for Spot, reserved and dedicated capacity.
  package var isOnDemand: Bool {
    instanceLifecycle == nil && (capacityReservationID ?? "").isEmpty && placement.tenancy != "host"
  }
  package var autoScalingGroup: String? { tags?["aws:autoscaling:groupName"] }
  package var launchTemplate: ID<LaunchTemplate>? { tags?["aws:ec2launchtemplate:id"].map(ID.init) }

  package func volume(at device: String) -> ID<EBSVolume>? { disks.first { $0.deviceName == device }?.volume }
}

/// The instance profile of an instance or a launch template.
package struct InstanceProfile: Decodable, Sendable {
  private enum CodingKeys: String, CodingKey {
    case givenName = "name"
    case arn
  }

  private let givenName: String?
  private let arn: String?

  package var name: String { givenName ?? (arn ?? "").bytewise.split(separator: "/").suffix(1).joined() }
}

/// Who can reach the instance metadata service.
package struct MetadataOptions: Decodable, Sendable {
  private enum CodingKeys: String, CodingKey {
    case hopLimit = "httpPutResponseHopLimit"
    case httpTokens
  }

  package let hopLimit: Int?
  private let httpTokens: String?

  /// Nil if a launch template leaves that open.
  package var requiresTokens: Bool? { httpTokens.map { $0 == "required" } }
}

/// The result of one of EC2's status checks (EC2 API reference, InstanceStatusSummary).
package enum StatusCheck: String, OpenEnum {
  case impaired, initializing, unknown
}

extension AWSClient {
  /// The instances in these states, optionally only those with a tag.
  package func instances(in states: [Instance.State], tagged tag: (key: String, value: String)? = nil) throws
    -> [Instance]
  {
    try instances(
      matching: (tag.map { [filter("tag:\($0.key)", [$0.value])] } ?? []) + [
        filter("instance-state-name", states.map(\.rawValue))
      ]
    )
  }

  /// The instances in these states that have a tag, with any value.
  package func instances(in states: [Instance.State], withTag key: String) throws -> [Instance] {
    try instances(matching: [filter("tag-key", [key]), filter("instance-state-name", states.map(\.rawValue))])
  }

  /// Includes those that were terminated in about the last hour (EC2 API reference, DescribeInstances).
  package func recentInstances(tagged tag: (key: String, value: String)) throws -> [Instance] {
    try instances(matching: [filter("tag:\(tag.key)", [tag.value])])
  }

  package func instances(withPrivateAddresses addresses: [String]) throws -> [Instance] {
    try instances(matching: [filter("private-ip-address", addresses)])
  }

  /// Those that EC2 still lists, in any state.
  package func instances(_ ids: [ID<Instance>]) throws -> [Instance] {
    ids.isEmpty ? [] : try instances(matching: [filter("instance-id", ids)])
  }

  func instances(matching filters: [String]) throws -> [Instance] {
    struct Reply: Decodable {
      struct Reservation: Decodable {
        let instances: [Instance]
      }

      let reservations: [Reservation]
    }
    let reply: Reply = try call(["ec2", "describe-instances", "--filters"] + filters)
    return reply.reservations.flatMap(\.instances)
  }

  /// Throws unless EC2 would stop these instances.
  package func checkCanStop(_ instances: [ID<Instance>]) throws {
    try ignoring("DryRunOperation") {
      try perform(["ec2", "stop-instances", "--dry-run", "--instance-ids"] + instances.map(\.description))
    }
  }

  package func start(_ instance: ID<Instance>) throws {
    try perform(["ec2", "start-instances", "--instance-ids", "\(instance)"])
  }

  package func waitUntilStopped(_ instances: [ID<Instance>]) throws {
    try perform(["ec2", "wait", "instance-stopped", "--instance-ids"] + instances.map(\.description))
  }

  /// Returns once the status checks pass, or the CLI gives up.
  package func waitForStatusChecks(of instances: [ID<Instance>]) throws {
    try ignoring("Max attempts exceeded") {
      try perform(["ec2", "wait", "instance-status-ok", "--instance-ids"] + instances.map(\.description))
    }
  }

  package func tag<Resource: Tagged>(_ resources: [ID<Resource>], with tag: (key: String, value: String)) throws {
    try self.tag(resources, withAll: [tag])
  }

  /// The resources may be of several kinds.
  package func tag(_ resources: [some CustomStringConvertible], withAll tags: [(key: String, value: String)]) throws {
    let options: [String] = ["--tags", tagList(tags).argument]
    try perform(["ec2", "create-tags", "--resources"] + resources.map(\.description) + options)
  }

  /// The checks of the instance and of its host.
  package func statusChecks(of instance: ID<Instance>) throws -> [StatusCheck] {
    struct Reply: Decodable {
      struct Summary: Decodable {
        let status: StatusCheck
      }
      struct Entry: Decodable {
        let instanceStatus: Summary
        let systemStatus: Summary
      }

      let instanceStatuses: [Entry]
    }
    let reply: Reply = try call(["ec2", "describe-instance-status", "--instance-ids", "\(instance)"])
    return reply.instanceStatuses.flatMap { [$0.instanceStatus.status, $0.systemStatus.status] }
  }

  /// The user-data in base64; empty if the instance has none.
  package func encodedUserData(of instance: ID<Instance>) throws -> String {
    try attribute("userData", of: instance).userData?.value ?? ""
  }

  package func hasTerminationProtection(_ instance: ID<Instance>) throws -> Bool {
    try attribute("disableApiTermination", of: instance).disableApiTermination?.value == true
  }

  /// Only the requested attribute has a value.
  private struct Attributes: Decodable {
    struct Attribute<Value: Decodable>: Decodable {
      let value: Value?
    }

    let userData: Attribute<String>?
    let disableApiTermination: Attribute<Bool>?
  }

  private func attribute(_ name: String, of instance: ID<Instance>) throws -> Attributes {
    try call(["ec2", "describe-instance-attribute", "--instance-id", "\(instance)", "--attribute", name])
  }

  /// The end of the serial console's output.
  package func consoleOutput(of instance: ID<Instance>) throws -> String {
    struct Reply: Decodable {
      let output: String?
    }
    let command: [String] = ["ec2", "get-console-output", "--instance-id", "\(instance)"]
    // `--latest` returns live output, but only on Nitro instances (EC2 user guide, "Instance console output").
    if case .known(let reply) = try Lookup<Reply>({ try call(command + ["--latest"]) }) { return reply.output ?? "" }
    let reply: Reply = try call(command)
    return reply.output ?? ""
  }

  /// Lets the key log in for the next 60 seconds (EC2 Instance Connect API reference, SendSSHPublicKey).
  package func sendSSHKey(file: String, to instance: ID<Instance>, user: String) throws {
    let options: [String] = [
      "--instance-id", "\(instance)", "--instance-os-user", user, "--ssh-public-key", "file://\(file)",
    ]
    try perform(["ec2-instance-connect", "send-ssh-public-key"] + options)
  }
}
