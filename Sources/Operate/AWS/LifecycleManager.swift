package import YAML

/// A policy of Data Lifecycle Manager, which takes the daily snapshots.
package struct LifecyclePolicy: Decodable, Sendable {
  package enum State: String, OpenEnum {
    case enabled = "ENABLED"
    case disabled = "DISABLED"
    case error = "ERROR"
    case unknown
  }

  package let policyID: ID<LifecyclePolicy>
  package let state: State
  package let description: String?
  package let tags: [String: String]?
}

extension AWSClient {
  /// The policies that select volumes by this tag.
  package func lifecyclePolicies(targeting tag: (key: String, value: String)) throws -> [LifecyclePolicy] {
    struct Reply: Decodable {
      /// The service may omit an empty list.
      let policies: [LifecyclePolicy]?
    }
    let reply: Reply = try call(["dlm", "get-lifecycle-policies", "--target-tags", "\(tag.key)=\(tag.value)"])
    return reply.policies ?? []
  }

  /// After how many days the policy deletes a snapshot; nil if somebody has given it other rules, which may keep snapshots longer.
  package func retentionDays(of policy: ID<LifecyclePolicy>) throws -> Int? {
    struct Reply: Decodable {
      struct Retention: Decodable {
        let interval: Int?
        let intervalUnit: String?
      }
      struct Rule: Decodable {}
      struct Schedule: Decodable {
        let retainRule: Retention?
        let crossRegionCopyRules: [Rule]?
      }
      struct Details: Decodable {
        let schedules: [Schedule]?
      }
      struct Policy: Decodable {
        let policyDetails: Details
      }

      let policy: Policy
    }
    let reply: Reply = try call(["dlm", "get-lifecycle-policy", "--policy-id", "\(policy)"])
    guard let schedules: [Reply.Schedule] = reply.policy.policyDetails.schedules, schedules.count == 1,
      schedules[0].retainRule?.intervalUnit == "DAYS", schedules[0].crossRegionCopyRules?.isEmpty != false
    else { return nil }
    return schedules[0].retainRule?.interval
  }

  /// Its members include `ExecutionRoleArn` and `PolicyDetails`.
  package func settings(of policy: ID<LifecyclePolicy>) throws -> YAMLNode {
    try document("Policy", from: ["dlm", "get-lifecycle-policy", "--policy-id", "\(policy)"])
  }

  /// Returns false if the role exists, for which the CLI prints nothing (createdefaultrole.py in github.com/aws/aws-cli).
  package func createDefaultLifecycleRole() throws -> Bool {
    try !text(of: ["dlm", "create-default-role", "--resource-type", "snapshot"]).isEmpty
  }

  /// `details` is JSON, and `role` an ARN.
  package func createLifecyclePolicy(
    description: String,
    details: String,
    role: String,
    tag: (key: String, value: String)
  )
    throws -> ID<LifecyclePolicy>
  {
    struct Reply: Decodable {
      let policyID: ID<LifecyclePolicy>
    }
    let reply: Reply = try call([
      "dlm", "create-lifecycle-policy", "--description", description, "--state", "ENABLED", "--tags",
      "\(tag.key)=\(tag.value)", "--execution-role-arn", role, "--policy-details", details,
    ])
    return reply.policyID
  }
}
