/// What a request for an instance adds to the latest version of its launch template.
package struct InstanceRequest: Sendable {
  private let template: String
  /// A device of the launch template for which no volume is created.
  package var omittedDevice: String?
  package var zone: String?
  package var subnet: ID<Subnet>?
  package var address: String?
  /// They replace those of the launch template.
  ///
  /// Without any, the launch template also decides the subnet.
  package var securityGroups: [ID<SecurityGroup>] = []

  package init(template: String) { self.template = template }

  fileprivate var arguments: [String] {
    let groups: [String] = securityGroups.map(\.description)
    var network: [String] = groups.isEmpty ? [] : ["--security-group-ids"] + groups + option("--subnet-id", subnet)
    if let address {
      let place: String = subnet.map { ",SubnetId=\($0)" } ?? ""
      network = [
        "--network-interfaces",
        "DeviceIndex=0,PrivateIpAddress=\(address)\(place),Groups=[\(groups.joined(separator: ","))]",
      ]
    }
    let device: [String] = option("--block-device-mappings", omittedDevice.map { "DeviceName=\($0),NoDevice=" })
    return ["--launch-template", "LaunchTemplateName=\(template),Version=\(TemplateReference.latestVersion)"] + device
      + network + option("--placement", zone.map { "AvailabilityZone=\($0)" })
  }
}

extension AWSClient {
  /// The error of EC2 and Auto Scaling until they know a new instance profile (github.com/hashicorp/terraform-provider-aws/issues/5633).
  package static let unknownProfile: String = "Invalid IAM Instance Profile"

  /// Returns once EC2 lists the new instance; otherwise another run would launch a second one.
  package func launch(_ request: InstanceRequest) throws -> ID<Instance> {
    struct Reply: Decodable {
      struct Entry: Decodable {
        let instanceID: ID<Instance>
      }

      let instances: [Entry]
    }
    let reply: Reply = try call(["ec2", "run-instances"] + request.arguments)
    guard let id: ID<Instance> = reply.instances.first?.instanceID else {
      throw AWSError(message: "EC2 returned no instance. Run this command again.")
    }
    try perform(["ec2", "wait", "instance-exists", "--instance-ids", "\(id)"])
    return id
  }

  /// The error of a dry run; nil if EC2 would launch the instance.
  package func objection(to request: InstanceRequest) throws -> AWSError? { try objection(to: request.arguments) }

  /// The error of a dry run with only these settings; nil if EC2 would launch the instance.
  package func objection(toImage image: ID<Image>, type: String, subnet: ID<Subnet>?) throws -> AWSError? {
    try objection(to: ["--image-id", "\(image)", "--instance-type", type] + option("--subnet-id", subnet))
  }

  /// A valid request fails with DryRunOperation (EC2 API reference, RunInstances).
  private func objection(to options: [String]) throws -> AWSError? {
    guard case .unknown(let error) = try Lookup({ try perform(["ec2", "run-instances", "--dry-run"] + options) }),
      !error.has(code: "DryRunOperation")
    else { return nil }
    return error
  }

  /// Throws unless EC2 would terminate these instances.
  package func checkCanTerminate(_ instances: [ID<Instance>]) throws {
    try ignoring("DryRunOperation") {
      try perform(["ec2", "terminate-instances", "--dry-run", "--instance-ids"] + instances.map(\.description))
    }
  }

  /// Gives up after 10 minutes without an error, because terminating an instance on a failed host can take hours.
  package func waitUntilTerminated(_ instances: [ID<Instance>]) throws {
    try ignoring("Max attempts exceeded") {
      try perform(["ec2", "wait", "instance-terminated", "--instance-ids"] + instances.map(\.description))
    }
  }

  package func waitUntilRunning(_ instance: ID<Instance>) throws {
    try perform(["ec2", "wait", "instance-running", "--instance-ids", "\(instance)"])
  }
}
