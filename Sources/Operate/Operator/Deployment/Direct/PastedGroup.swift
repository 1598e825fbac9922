import AWS
import Catalog
import Operations

/// The one Auto Scaling group of a cluster whose shared user-data is pasted.
///
/// The operator creates, enlarges and deletes that group. It never shrinks it, because Auto Scaling would choose the instance to terminate.
struct PastedGroup {
  private enum Owner {
    /// The cluster has neither a group nor instances.
    case nobody
    /// The group has the name and the tags that the cluster's README gives.
    case program
    case user
  }

  private let owner: Owner
  /// The group that launches the instances, if it exists.
  let name: String?
  /// Nil unless the command creates it.
  private(set) var toCreate: ScalingGroupChanges.Group?

  var isDeletedWithCluster: Bool { owner != .user }

  init(in draft: Draft) throws {
    let (cluster, own): (ClusterDescription, String) = (draft.cluster, draft.cluster.nodes[0].group)
    let groups: [AutoScalingGroup] = try draft.aws.allAutoScalingGroups().filter {
      !$0.isBeingDeleted && ($0.clusterName == cluster.name || $0.template?.name == own)
    }
    if groups.contains(where: { $0.name == own && $0.tags?[Catalog.Tag.creator.key] == Catalog.Tag.creator.value }) {
      (owner, name) = (.program, own)
    } else {
      owner = groups.isEmpty && draft.inventory.members.isEmpty ? .nobody : .user
      name = groups.first { $0.desiredCapacity != 0 }?.name
    }
    guard owner == .nobody, [.launch, .restore, .roll].contains(draft.context.command) else { return }
    try draft.context.wait {
      try draft.context.autoScalingGroup(named: own)?.isBeingDeleted == true
        ? .waiting("the earlier Auto Scaling group \(own) is still being deleted") : .done
    }
    let subnets: [ID<Subnet>] = try SubnetChoice(in: draft.situation).subnets(of: cluster.nodes)
    toCreate = ScalingGroupChanges.Group(name: own, size: cluster.nodes.count, subnets: subnets)
  }

  /// Plans the group's growth, and the calls that follow its creation, in case a launch was interrupted between them.
  func planCompletion(in draft: Draft) throws -> Work? {
    guard owner == .program, let name else { return nil }
    guard let group: AutoScalingGroup = try draft.context.autoScalingGroup(named: name),
      let size: Int = group.desiredCapacity
    else { throw Failure("Auto Scaling no longer lists the group \(name). Run this command again.") }
    let count: Int = draft.cluster.nodes.count
    var subnets: [ID<Subnet>] = group.subnets
    if size < count {
      let outside: [ClusterDescription.Node] = draft.cluster.nodes.filter {
        group.availabilityZones?.contains($0.zone ?? "") != true
      }
      subnets += try SubnetChoice(in: draft.situation).subnets(of: outside)
      draft.plan.add(
        "Enlarge the Auto Scaling group \(name): capacity \(size) → \(count), in \(subnets.joined(by: ", "))."
      )
    }
    let needsPolicy: Bool = size < count || group.instanceMaintenancePolicy?.minHealthyPercentage == nil
    if needsPolicy { try ScalingGroupChanges.planMaintenancePolicy(of: name, in: draft) }
    draft.planRebalancing(of: group, named: name)
    return { [subnets] execution in
      if needsPolicy { try ScalingGroupChanges.setMaintenancePolicy(of: name, in: execution.context) }
      if group.rebalancesZones { try execution.aws.suspendRebalancing(ofGroup: name) }
      if size < count {
        try execution.aws.enlarge(group: name, to: count, maxSize: max(group.maxSize, count), in: subnets)
      }
    }
  }
}
