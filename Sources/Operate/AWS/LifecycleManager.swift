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
}
