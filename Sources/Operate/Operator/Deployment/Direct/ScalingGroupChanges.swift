import AWS
import Operations
import YAML

/// Creates and updates Auto Scaling groups from their rendered requests.
struct ScalingGroupChanges {
  struct Group {
    let name: String
    let size: Int
    let subnets: [ID<Subnet>]
  }

  private static let distributionKey: String = "AvailabilityZoneDistribution"
  private static let policyKey: String = "InstanceMaintenancePolicy"

  /// Those that are missing or differ.
  private var groups: [(group: Group, exists: Bool)] = []

  /// Those that the rendered files have, unless the user pastes.
  static func renderedGroups(of cluster: ClusterDescription) -> [Group] {
    (cluster.launch.createsGroups ? cluster.templateNodes : []).map { first in
      let nodes: [ClusterDescription.Node] = cluster.nodes.filter { $0.group == first.group }
      return Group(
        name: first.group,
        size: nodes.count,
        subnets: nodes.compactMap(\.subnet).uniqued(by: \.self).map(ID.init)
      )
    }
  }

  /// `templates` are the names of the cluster's launch templates.
  init(of wanted: [Group], templates: [String], planningIn draft: Draft) throws {
    for group in wanted {
      let existing: AutoScalingGroup? = try draft.ownGroup(named: group.name, templates: templates)
      guard let existing else {
        groups.append((group, false))
        try Self.checkCanCreate(group, in: draft.context)
        draft.plan.add(
          "Create the Auto Scaling group \(group.name) with a capacity of \(group.size) in \(group.subnets.joined(by: ", ")), and suspend its process AZRebalance."
        )
        continue
      }
      let before: [String] = draft.plan.sentences
      try Self.planUpdate(of: existing, to: group, in: draft)
      if draft.plan.sentences != before { groups.append((group, true)) }
    }
  }

  private static func planUpdate(of existing: AutoScalingGroup, to group: Group, in draft: Draft) throws {
    guard let capacity: Int = existing.desiredCapacity, capacity <= group.size else {
      throw Failure(
        "the Auto Scaling group \(group.name) has a capacity of \(existing.desiredCapacity ?? 0), not \(group.size), and Auto Scaling would choose "
          + "which instance to terminate. Terminate the extra instance yourself (docs/change.md), then run this command again."
      )
    }
    func settings(_ sizes: [Int], _ subnets: [ID<Subnet>]) -> YAMLNode {
      .mapping(
        zip(["MinSize", "MaxSize", "DesiredCapacity"], sizes.map(YAMLNode.integer))
          + [("Subnets", .sequence(subnets.map { .string($0.description) }))]
      )
    }
    let changes: Differences = Differences(
      from: settings([existing.minSize, existing.maxSize, capacity], existing.subnets),
      to: settings([group.size, group.size, group.size], group.subnets)
    )
    if !changes.isEmpty { draft.plan.add("Update the Auto Scaling group \(group.name)\(changes).") }
    let range: [Int?] = [
      existing.instanceMaintenancePolicy?.minHealthyPercentage,
      existing.instanceMaintenancePolicy?.maxHealthyPercentage,
    ]
    let wanted: [Int?]? = try request(for: group.name, in: draft.context)[policyKey]?.leaves.map {
      $0.text.flatMap { Int($0) }
    }
    if range != wanted { try planMaintenancePolicy(of: group.name, in: draft) }
    draft.planRebalancing(of: existing, named: group.name)
  }

  private static func request(for name: String, in context: Context) throws -> YAMLNode {
    try context.files.document(at: RenderedFiles.groupPath(of: name))
  }

  static func checkCanCreate(_ group: Group, in context: Context) throws {
    let setting: String = distributionKey
    guard try request(for: group.name, in: context)[setting] != nil, try !context.aws.canCreateGroup(with: setting)
    else {
      return
    }
    throw Failure(
      "this AWS CLI is too old to create the Auto Scaling group \(group.name), because it lacks \(setting). Nothing was changed. Install a "
        + "version from 2025 or later, and run this command again."
    )
  }

  /// An older AWS CLI never shows the policy, so nothing is known to differ.
  static func planMaintenancePolicy(of name: String, in draft: Draft) throws {
    draft.plan.add(
      "Give the Auto Scaling group \(name) an instance maintenance policy that terminates before it launches.",
      as: try draft.aws.canCreateGroup(with: policyKey) ? .change : .note
    )
  }

  /// This is a call of its own, because an older AWS CLI rejects it.
  static func setMaintenancePolicy(of name: String, in context: Context) throws {
    guard let policy: YAMLNode = try request(for: name, in: context)[policyKey],
      try !context.aws.setMaintenancePolicy(policy, ofGroup: name)
    else { return }
    context.console.log(
      "Warning: this AWS CLI is too old to set the instance maintenance policy of \(name). Update it, and run \(context.script) launch again."
    )
  }

  func apply(in execution: Execution) throws {
    let (context, aws): (Context, AWSClient) = (execution.context, execution.aws)
    for (group, exists) in groups {
      var request: YAMLNode = try Self.request(for: group.name, in: context)
      // A CLI that knows the distribution, as the plan has checked, also knows the older maintenance policy.
      let isCreatedWithPolicy: Bool = !exists && request[Self.distributionKey] != nil
      if exists {
        try aws.enlarge(group: group.name, to: group.size, maxSize: group.size, in: group.subnets)
      } else {
        if !isCreatedWithPolicy { request[Self.policyKey] = nil }
        try context.effects.retrying(AWSClient.unknownProfile, minutes: 2) {
          try aws.createGroup(from: request, in: group.subnets)
        }
      }
      if !isCreatedWithPolicy { try Self.setMaintenancePolicy(of: group.name, in: context) }
      try aws.suspendRebalancing(ofGroup: group.name)
    }
  }
}

extension Draft {
  /// Nil if the cluster has no Auto Scaling group of this name.
  ///
  /// One that was created from pasted commands may lack the cluster's tag, but then has its instances or one of its `templates`.
  func ownGroup(named name: String, templates: [String]) throws -> AutoScalingGroup? {
    guard let group: AutoScalingGroup = try context.autoScalingGroup(named: name) else { return nil }
    if group.clusterName == cluster.name || inventory.groups.contains(name)
      || group.template?.name.map(templates.contains) == true
    {
      return group
    }
    try refuse(unrelated: "Auto Scaling group", named: name)
    return nil
  }

  /// `group` is nil if it doesn't exist yet.
  func planRebalancing(of group: AutoScalingGroup?, named name: String) {
    if group?.rebalancesZones != false {
      plan.add("Suspend the process AZRebalance of the Auto Scaling group \(name).")
    }
  }
}
