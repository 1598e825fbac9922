import AWS
import Operations

/// All that a launch template and its user-data refer to, apart from the data volumes.
struct Prerequisites {
  private let situation: Situation
  private let roles: NodeRoleChanges
  private let bundle: Bundle?
  private let authority: AuthorityChanges?
  private var bundleParts: [String] = []
  private(set) var securityGroup: SecurityGroupChanges?
  private(set) var zone: HostedZoneChanges

  init(planningIn draft: Draft, securityGroup: SecurityGroupChanges?, beside untagged: [UntaggedInstance]) throws {
    situation = draft.situation
    authority = try AuthorityChanges(planningIn: draft)
    if let authority, authority.replacesDeletedCA {
      throw Failure(
        "the certificate authority of the running brokers, \(authority.name), has been deleted. To replace it, run \(draft.context.script) authority."
      )
    }
    try authority?.planEncryption(in: draft)
    zone = try HostedZoneChanges(planningIn: draft, beside: untagged)
    roles = try NodeRoleChanges(planningIn: draft, zone: zone.id)
    bundle = Bundle(in: draft.context)
    try bundle?.addUpload(to: &draft.plan)
    self.securityGroup = securityGroup
    try self.securityGroup?.plan(in: draft, hasSessionRole: roles.hasSessionRole)
    let own: [String] =
      draft.cluster.network.securityGroups + (draft.cluster.resources.instanceProfile.map { [$0] } ?? [])
    draft.remember(own.map { draft.records.fact(.fromProfile, $0) })
  }

  mutating func apply(in execution: Execution) throws {
    try recordVPC(in: execution)
    // Placeholders have no tags, so another checkout recognizes them as its own only if the security group exists.
    try securityGroup?.apply(in: execution)
    try zone.apply(in: execution)
    try roles.apply(in: execution, zone: zone.id)
    if let bundle {
      try execution.remember([execution.records.fact(.bundle, bundle.path)])
      bundleParts = try bundle.upload()
    }
    try authority?.apply(in: execution)
  }

  /// Recording another team's network would erase the contradiction.
  private func recordVPC(in execution: Execution) throws {
    let (vpc, records): (ID<VPC>, Records) = (try situation.network.vpc(), execution.records)
    guard situation.classification.ownership != .disputed, vpc != records.recordedVPC,
      records.inventory.members.isEmpty || records.instanceVPCs.contains(vpc)
    else { return }
    if let earlier: ID<VPC> = records.recordedVPC { try execution.forget(records.fact(.vpc, earlier)) }
    try execution.remember([records.fact(.vpc, vpc)])
  }

  func problem() throws -> String? { try bundle?.problem(withParts: bundleParts) }
}
