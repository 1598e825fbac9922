import Text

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

  /// Lets the group replace failed instances again.
  package func resume(group name: String) throws {
    try perform(
      ["autoscaling", "resume-processes", "--auto-scaling-group-name", name, "--scaling-processes"]
        + AutoScalingGroup.replacingProcesses
    )
  }
}
