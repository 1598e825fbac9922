import AWS
import Catalog
import Operations
import Platform

extension Context {
  func inventory() throws -> Inventory { try Inventory.load(of: cluster, from: aws) }

  var stoppedFailure: Failure {
    Failure("\(cluster.name) is stopped, or its stop or start was interrupted. Run \(script) start.")
  }

  func checkNoRestoreIsPending(in inventory: Inventory) throws(Failure) {
    guard let time: String = inventory.pendingRestore else { return }
    throw Failure("a restore was interrupted. To finish it, run: \(script) restore \(time)")
  }

  /// The Auto Scaling groups of the instances, and the cluster's own groups that have no instance.
  func groups(in inventory: Inventory) throws -> [String] {
    let idle: [String] =
      cluster.launch.createsGroups ? inventory.brokersWithoutInstance.compactMap { cluster.node($0)?.group } : []
    let existing: [String] = try Set(idle).filter { try autoScalingGroup(named: $0)?.clusterName == cluster.name }
      .sorted()
    return Set(inventory.groups + existing).sorted()
  }

  /// The groups of the instances that would not replace a failed one.
  func suspendedGroups(in inventory: Inventory) throws -> [String] {
    try inventory.groups.filter { try autoScalingGroup(named: $0)?.replacesInstances == false }
  }

  /// The broker's one instance, in any state.
  func onlyMember(of broker: Int, in inventory: Inventory) throws(Failure) -> Member {
    let members: [Member] = inventory.members(of: broker)
    guard let member: Member = members.first else {
      throw Failure("broker \(broker) has no usable instance. Run \(script) launch.")
    }
    guard members.count == 1 else {
      throw Failure(
        "broker \(broker) has more than one instance: \(members.map(\.id).joined(by: " ")). Terminate those without its data volume."
      )
    }
    return member
  }

  /// Throws if a broker has two data volumes or instances.
  ///
  /// AWS Backup can copy a volume with its tags.
  func checkIsUnambiguous(_ inventory: Inventory, ignoring ignored: [ID<EBSVolume>] = []) throws(Failure) {
    try checkVolumesAreUnambiguous(inventory, ignoring: ignored)
    for broker in inventory.members.compactMap(\.broker) { _ = try onlyMember(of: broker, in: inventory) }
  }

  func checkVolumesAreUnambiguous(_ inventory: Inventory, ignoring ignored: [ID<EBSVolume>]) throws(Failure) {
    for (broker, _) in inventory.dataVolumes
    where inventory.dataVolumes(of: broker).count(where: { !ignored.contains($0.id) }) > 1 {
      throw Failure(
        "broker \(broker) has more than one data volume: \(inventory.dataVolumes(of: broker).map(\.id).joined(by: " ")). Remove the tag \(Tag.brokerKey) from the wrong ones."
      )
    }
  }

  /// The first running instance, of one broker or of any.
  func runningMember(of broker: Int? = nil, in inventory: Inventory) throws(Failure) -> Member {
    if let member: Member = inventory.running.first(where: { broker == nil || $0.broker == broker }) { return member }
    if inventory.isStopped { throw stoppedFailure }
    throw Failure("no instance is running\(broker.map { " for broker \($0)" } ?? ""). Check \(script) status.")
  }

  /// The instance of the first broker that is up, or else any running one, whose error the caller can then report.
  func servingMember(in inventory: Inventory) throws -> Member {
    for broker in cluster.brokers where cluster.brokers.count > 1 {
      guard let member: Member = inventory.runningMember(of: broker) else { continue }
      if try nodes.call(.isRegistered(broker: broker), on: member.instance).isSuccess { return member }
    }
    return try runningMember(in: inventory)
  }
}
