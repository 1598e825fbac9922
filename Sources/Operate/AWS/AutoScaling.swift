import Platform
import Text
package import YAML

package struct AutoScalingGroup: Decodable, Sendable, Tagged {
  private struct Suspension: Decodable {
    let processName: String
  }

  package struct HealthyRange: Decodable, Sendable {
    package let minHealthyPercentage: Int?
    package let maxHealthyPercentage: Int?
  }

  private struct Distribution: Decodable {
    let capacityDistributionStrategy: String?
  }

  private struct MixedInstances: Decodable {
    struct Template: Decodable {
      let launchTemplateSpecification: TemplateReference?
    }

    let launchTemplate: Template?
  }

  /// The processes that replace a failed instance (Auto Scaling user guide, "Considerations for suspending processes").
  static let replacingProcesses: [String] = ["Launch", "Terminate", "HealthCheck", "ReplaceUnhealthy"]

  package let tags: Tags?
  private let autoScalingGroupName: String?
  package let desiredCapacity: Int?
  package let availabilityZones: [String]?
  package let minSize: Int
  package let maxSize: Int
  /// Several have commas between them.
  package let healthCheckType: String
  /// An AWS CLI from before 2024 omits it.
  package let instanceMaintenancePolicy: HealthyRange?
  private let availabilityZoneDistribution: Distribution?
  private let launchTemplate: TemplateReference?
  private let mixedInstancesPolicy: MixedInstances?
  private let suspendedProcesses: [Suspension]?
  private let status: String?
  private let vpcZoneIdentifier: String?

  package var name: String { autoScalingGroupName ?? "" }
  /// A deleted group keeps its name for some minutes (Auto Scaling API reference, AutoScalingGroup).
  package var isBeingDeleted: Bool { status?.isEmpty == false }
  package var subnets: [ID<Subnet>] { (vpcZoneIdentifier ?? "").bytewise.split(separator: ",").map { ID(String($0)) } }

  /// How it spreads instances over its zones, such as `balanced-only`.
  package var zoneDistribution: String? { availabilityZoneDistribution?.capacityDistributionStrategy }
  package var template: TemplateReference? {
    launchTemplate ?? mixedInstancesPolicy?.launchTemplate?.launchTemplateSpecification
  }
  package var rebalancesZones: Bool { !(suspendedProcesses ?? []).contains { $0.processName == "AZRebalance" } }

  package var replacesInstances: Bool {
    Set(Self.replacingProcesses).isDisjoint(with: (suspendedProcesses ?? []).map(\.processName))
  }
}

package struct ScalingActivity: Decodable, Sendable {
  private let statusCode: String
  private let statusMessage: String?

  /// Why the activity has failed; nil if it hasn't.
  package var failure: String? { ["Failed", "Cancelled"].contains(statusCode) ? statusMessage : nil }
}

extension AWSClient {
  /// Nil if the group doesn't exist.
  package func autoScalingGroup(named name: String) throws -> AutoScalingGroup? {
    try autoScalingGroups(["--auto-scaling-group-names", name]).first
  }

  /// Those that exist.
  ///
  /// A request can name 50 (Auto Scaling API reference, DescribeAutoScalingGroups).
  package func autoScalingGroups(named names: [String]) throws -> [AutoScalingGroup] {
    try stride(from: 0, to: names.count, by: 50).flatMap {
      try autoScalingGroups(["--auto-scaling-group-names"] + names[$0...].prefix(50))
    }
  }

  package func allAutoScalingGroups() throws -> [AutoScalingGroup] { try autoScalingGroups([]) }

  private func autoScalingGroups(_ options: [String]) throws -> [AutoScalingGroup] {
    struct Reply: Decodable {
      let autoScalingGroups: [AutoScalingGroup]
    }
    let reply: Reply = try call(["autoscaling", "describe-auto-scaling-groups"] + options)
    return reply.autoScalingGroups
  }

  package func latestActivity(ofGroup name: String) throws -> ScalingActivity? {
    struct Reply: Decodable {
      let activities: [ScalingActivity]
    }
    let reply: Reply = try call([
      "autoscaling", "describe-scaling-activities", "--auto-scaling-group-name", name, "--no-paginate",
    ])
    return reply.activities.first
  }

  /// False if the CLI is too old for this setting of a new group.
  ///
  /// Printing the skeleton makes no request.
  package func canCreateGroup(with setting: String) throws -> Bool {
    let skeleton: Lookup<String> = try Lookup {
      try run(request(["autoscaling", "create-auto-scaling-group", "--generate-cli-skeleton"])).outputText
    }
    return skeleton.value.map { !$0.bytewise.contains("AutoScalingGroupName") || $0.bytewise.contains(setting) } ?? true
  }

  package func createGroup(from request: YAMLNode, in subnets: [ID<Subnet>]) throws {
    try perform(
      ["autoscaling", "create-auto-scaling-group", "--cli-input-json", request.argument] + placement(subnets)
    )
  }

  /// `size` must not be below the group's capacity, or Auto Scaling would choose an instance to terminate.
  package func enlarge(group name: String, to size: Int, maxSize: Int, in subnets: [ID<Subnet>]) throws {
    let sizes: [String] = ["--min-size", "\(size)", "--max-size", "\(maxSize)", "--desired-capacity", "\(size)"]
    try update(group: name, sizes + placement(subnets))
  }

  /// Returns false if the CLI is from before November 2023, like Debian 12's, and lacks the option.
  package func setMaintenancePolicy(_ policy: YAMLNode, ofGroup name: String) throws -> Bool {
    try ignoring("Unknown options") { try update(group: name, ["--instance-maintenance-policy", policy.argument]) }
      != nil
  }

  private func update(group name: String, _ options: [String]) throws {
    try perform(["autoscaling", "update-auto-scaling-group", "--auto-scaling-group-name", name] + options)
  }

  private func placement(_ subnets: [ID<Subnet>]) -> [String] {
    ["--vpc-zone-identifier", subnets.map(\.description).joined(separator: ",")]
  }

  /// Lets the group replace failed instances again.
  package func resume(group name: String) throws {
    try perform(
      ["autoscaling", "resume-processes", "--auto-scaling-group-name", name, "--scaling-processes"]
        + AutoScalingGroup.replacingProcesses
    )
  }
}
