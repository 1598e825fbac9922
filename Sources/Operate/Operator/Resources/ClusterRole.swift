import AWS
import Operations
import Text
import YAML

/// An IAM role with one of the cluster's names, as it was found.
struct ClusterRole: Sendable {
  /// IAM is global, so a cluster in another region may use the same name.
  enum Owner: Equatable {
    case thisCluster
    case namesake(region: String)
    case unrelated
  }

  /// The name of the inline policy of a node's role.
  static let bootPolicy: String = "boot"
  /// The seconds until other services know a new role.
  static let propagationSeconds: Int = 15

  let name: String
  private let context: Context
  private let existing: Role?

  private var cluster: ClusterDescription { context.cluster }

  init(named name: String, in context: Context) throws {
    (self.name, self.context) = (name, context)
    existing = try ignoring(AWSClient.missingEntity) { try context.aws.role(named: name) }
  }

  /// Nil if the role doesn't exist.
  ///
  /// Older roles have the region only in their policy, or nowhere.
  func owner() throws -> Owner? {
    guard let existing else { return nil }
    let description: String = existing.description ?? ""
    let isInThisRegion: Bool = description.bytewise.hasSuffix(" in \(context.region)")
    if isInThisRegion, description.bytewise.contains("Cluster ID "),
      !description.bytewise.contains("Cluster ID \(cluster.id ?? ""). ")
    {
      return .unrelated
    }
    if description.bytewise.contains("For \(cluster.name) in ") {
      return owner(in: description.bytewise.split(separator: " ").last)
    }
    // The role of the cluster orders-backup has the name of the backup role of orders.
    if isInThisRegion && description.bytewise.contains("For ") { return .unrelated }
    guard let policy: YAMLNode = try context.aws.policy(named: Self.bootPolicy, ofRole: name) else { return .unrelated }
    let regional: Pattern = Pattern("^arn:[^:]*:[^:]*:[a-z0-9-]+:")
    let arn: String? = policy.leaves.compactMap(\.scalar?.text).first(where: regional.matches)
    return owner(in: arn?.bytewise.split(separator: ":", omittingEmptySubsequences: false)[3])
  }

  private func owner(in region: Substring?) -> Owner {
    guard let region, region != context.region else { return .thisCluster }
    return .namesake(region: String(region))
  }

  /// Throws if it exists, but isn't the cluster's.
  func existsAsOwn() throws -> Bool {
    switch try owner() {
    case nil: false
    case .thisCluster: true
    case .unrelated: throw Failure(unrelated: "IAM role", named: name)
    case .namesake(let region):
      throw Failure("Role \(name) belongs to another cluster named \(cluster.name), in \(region). Rename this cluster.")
    }
  }

  func planBoundary(in plan: inout Plan) {
    guard let boundary: String = cluster.resources.permissionsBoundary, boundary != existing?.boundary else { return }
    plan.add("Set the permissions boundary of the IAM role \(name): \(existing?.boundary ?? "None") → \(boundary).")
  }

  /// Plans to attach those of the managed policies that it lacks.
  func planAttachment(of policies: [String], in plan: inout Plan) throws {
    let attached: [String] = try existing == nil || policies.isEmpty ? [] : context.aws.managedPolicies(ofRole: name)
    let missing: [String] = policies.filter { !attached.contains($0) }
    if !missing.isEmpty { plan.add("Attach to the IAM role \(name): \(missing.joined(by: " "))") }
  }

  /// Creates the role unless it exists, and sets its boundary.
  func create(trusting trust: String) throws {
    let boundary: String? = cluster.resources.permissionsBoundary
    let description: String = "\(cluster.id.map { "Cluster ID \($0). " } ?? "")For \(cluster.name) in \(context.region)"
    try Self.asAdministrator(in: context) {
      try context.aws.createRole(named: name, trusting: trust, description: description, boundary: boundary)
    }
    if let boundary { try context.aws.setBoundary(boundary, ofRole: name) }
  }

  /// Makes a call that only an administrator may be allowed.
  static func asAdministrator<Value>(in context: Context, _ call: () throws -> Value) throws -> Value {
    do {
      return try call()
    } catch let error as AWSError where error.isDenial {
      throw Failure(
        "you may not create IAM roles, so an administrator must run \(context.script) \(context.command.rawValue). \(error.message)"
      )
    }
  }

  /// Plans to delete it with its inline policy `own`, and with those that somebody has added; nil if the role is kept.
  ///
  /// IAM deletes a role only without policies and instance profiles (its API reference, DeleteRole).
  func planDeletion(withPolicy own: String, hasInstanceProfile: Bool, in plan: inout Plan) throws -> Work? {
    func listed(_ read: (String) throws -> [String]) throws -> [String] {
      try ignoring(AWSClient.missingEntity, "AccessDenied") { try read(name) } ?? []
    }
    let users: [String] = try listed(context.aws.instanceProfiles).filter { $0 != name }
    guard users.isEmpty else {
      plan.note("Keep the IAM role \(name), because the instance profile \(users.joined(by: " ")) uses it.")
      return nil
    }
    plan.allow(
      .delete,
      on: [name, own],
      "Delete the IAM role \(name), its policy \(own) and any instance profile of that name. Detach its managed policies."
    )
    let others: [String] = try listed(context.aws.inlinePolicies).filter { $0 != own }
    for policy in others {
      plan.allow(
        .delete,
        on: [policy],
        "Delete the inline policy \(name)/\(policy), which somebody has added to that role."
      )
    }
    return { execution in
      if hasInstanceProfile { try context.aws.deleteInstanceProfile(named: name, under: execution.plan) }
      // The plan may have been unable to list the role's policies.
      let command: String =
        "aws iam delete-role --region \(context.region) --role-name \(name) (after removing its policies)"
      try context.aws.detachPolicies(inline: others + [own], fromRole: name, under: execution.plan)
      try context.orLeaveToAdministrator(command, on: "DeleteConflict") {
        try context.aws.deleteRole(named: name, under: execution.plan)
      }
    }
  }
}
