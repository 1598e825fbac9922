package import YAML

package struct Role: Decodable, Sendable {
  private struct Boundary: Decodable {
    let permissionsBoundaryArn: String
  }

  package let arn: String
  package let description: String?
  private let permissionsBoundary: Boundary?

  /// The ARN of its permissions boundary.
  package var boundary: String? { permissionsBoundary?.permissionsBoundaryArn }
}

extension AWSClient {
  /// The code of IAM's error for anything that doesn't exist.
  package static let missingEntity: String = "NoSuchEntity"

  /// Throws `missingEntity` if the role doesn't exist.
  package func role(named name: String) throws -> Role {
    struct Reply: Decodable {
      let role: Role
    }
    let reply: Reply = try call(["iam", "get-role", "--role-name", name])
    return reply.role
  }

  /// Whether the instance profile exists, and has a role.
  package func isUsable(instanceProfile name: String) throws -> Bool {
    struct Reply: Decodable {
      struct Profile: Decodable {
        let roles: [Role]
      }

      let instanceProfile: Profile
    }
    let reply: Reply? = try ignoring(Self.missingEntity) {
      try call(["iam", "get-instance-profile", "--instance-profile-name", name])
    }
    return reply?.instanceProfile.roles.isEmpty == false
  }

  package func instanceProfiles(ofRole role: String) throws -> [String] {
    struct Reply: Decodable {
      struct Profile: Decodable {
        let instanceProfileName: String
      }

      let instanceProfiles: [Profile]
    }
    let reply: Reply = try call(["iam", "list-instance-profiles-for-role", "--role-name", role])
    return reply.instanceProfiles.map(\.instanceProfileName)
  }

  /// Nil if the role has no inline policy of this name.
  package func policy(named name: String, ofRole role: String) throws -> YAMLNode? {
    try ignoring(Self.missingEntity) {
      try document("PolicyDocument", from: ["iam", "get-role-policy", "--role-name", role, "--policy-name", name])
    }
  }

  package func inlinePolicies(ofRole role: String) throws -> [String] {
    struct Reply: Decodable {
      let policyNames: [String]
    }
    let reply: Reply = try call(["iam", "list-role-policies", "--role-name", role])
    return reply.policyNames
  }

  /// Returns their ARNs.
  package func managedPolicies(ofRole role: String) throws -> [String] {
    struct Reply: Decodable {
      struct Policy: Decodable {
        let policyArn: String
      }

      let attachedPolicies: [Policy]
    }
    let reply: Reply = try call(["iam", "list-attached-role-policies", "--role-name", role])
    return reply.attachedPolicies.map(\.policyArn)
  }

  /// Does nothing if the role exists.
  package func createRole(named name: String, trusting trust: String, description: String, boundary: String?) throws {
    try ignoring("EntityAlreadyExists") {
      try perform(
        [
          "iam", "create-role", "--role-name", name, "--assume-role-policy-document", trust, "--description",
          description,
        ]
          + option("--permissions-boundary", boundary)
      )
    }
  }

  package func setBoundary(_ arn: String, ofRole role: String) throws {
    try perform(["iam", "put-role-permissions-boundary", "--role-name", role, "--permissions-boundary", arn])
  }

  package func putPolicy(_ document: String, named name: String, ofRole role: String) throws {
    try perform(["iam", "put-role-policy", "--role-name", role, "--policy-name", name, "--policy-document", document])
  }

  package func attachPolicy(_ arn: String, toRole role: String) throws {
    try perform(["iam", "attach-role-policy", "--role-name", role, "--policy-arn", arn])
  }

  /// Creates an instance profile with the role's name, or completes it.
  ///
  /// One that has its role already rejects another with `LimitExceeded`.
  package func createInstanceProfile(forRole role: String) throws {
    let name: [String] = ["--instance-profile-name", role]
    try ignoring("EntityAlreadyExists") { try perform(["iam", "create-instance-profile"] + name) }
    try ignoring("LimitExceeded") {
      try perform(["iam", "add-role-to-instance-profile"] + name + ["--role-name", role])
    }
  }
}
