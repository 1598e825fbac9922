extension AWSClient {
  /// Accounts from before July 2025 have no plan.
  package func isOnFreePlan() throws -> Bool {
    struct Reply: Decodable {
      let accountPlanType: String
    }
    do {
      let reply: Reply? = try ignoring("ResourceNotFoundException") {
        try call(["freetier", "get-account-plan-state", "--region", "us-east-1"])
      }
      return reply?.accountPlanType == "FREE"
    } catch let error as ExpiredCredentials {
      // That region doesn't know the valid credentials of other partitions.
      throw AWSError(message: error.message)
    }
  }

  package func ec2Quota(code: String) throws -> Int {
    struct Reply: Decodable {
      struct Quota: Decodable {
        let value: Double
      }

      let quota: Quota
    }
    let reply: Reply = try call(["service-quotas", "get-service-quota", "--service-code", "ec2", "--quota-code", code])
    return Int(reply.quota.value)
  }
}
