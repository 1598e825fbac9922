import AWS
import Operations
import Platform

extension Draft {
  /// Allows terminating these instances, unless that would delete a data volume that the user wants to keep.
  func planTermination(of members: [Member], _ sentence: String) throws {
    plan.allow(.terminate, on: members.map(\.id), sentence)
    try members.forEach(checkVolumeOutlives)
  }

  /// The inventory omits a volume that EC2 deletes with its instance.
  func checkVolumeOutlives(_ member: Member) throws {
    let endangered: [(device: String, volume: ID<EBSVolume>)] = try dataDisksDeleted(with: member)
    for (device, volume) in endangered {
      guard context.options.contains(.noSnapshot) else {
        let advice: InstanceAdvice = InstanceAdvice(survey: Survey(of: inventory), context: context)
        throw Failure(
          "terminating \(member.id) would delete \(volume), the data volume of broker \(member.brokerName), because DeleteOnTermination is set. "
            + "To keep the volume, run: \(advice.keepingVolume(of: member.id, at: device))"
        )
      }
      plan.add(
        "DELETE the data volume \(volume) of broker \(member.brokerName) WITHOUT A SNAPSHOT: EC2 deletes it with \(member.id)."
      )
    }
    if endangered.isEmpty, let broker: Int = member.broker, inventory.dataVolumes(of: broker).isEmpty,
      !inventory.restoreVolumes.contains(where: { $0.volume.instance == member.id })
    {
      plan.add("No data volume was found for broker \(broker). Its data may be deleted with the instance.")
    }
  }

  private func dataDisksDeleted(with member: Member) throws -> [(device: String, volume: ID<EBSVolume>)] {
    let (instance, known): (Instance, [ID<EBSVolume>]) = (member.instance, inventory.volumeIDs)
    // A node formats any unused volume, so without one at the profile's device, the data can be on each but the root volume.
    let isElsewhere: Bool =
      member.disk == nil && instance.rootDeviceName != nil
      && !instance.disks.contains { $0.volume.map(known.contains) == true }
    let disks: [Instance.Disk] = instance.disks.filter { disk in
      disk.volume.map(known.contains) == false
        && (isElsewhere ? disk.deviceName != instance.rootDeviceName : disk.volume == member.disk)
    }
    let listed: [EBSVolume] = try aws.volumes(disks.compactMap(\.volume))
    return disks.filter { disk in
      listed.first { $0.id == disk.volume }?.isDeletedOnTermination ?? disk.isDeletedOnTermination
    }.compactMap { disk in disk.volume.map { (disk.deviceName, $0) } }
  }
}

extension Situated {
  /// Throws if one has termination protection.
  ///
  /// EC2 would terminate only the others (its API reference, TerminateInstances), and Auto Scaling ignores the protection.
  func checkCanTerminate(_ members: [Member]) throws {
    if members.isEmpty { return }
    let protected: [ID<Instance>?] = try members.map(\.id).concurrentMap(limit: 8) { [aws] in
      try aws.hasTerminationProtection($0) ? $0 : nil
    }
    if let instance: ID<Instance> = protected.compactMap(\.self).first {
      throw Failure(
        "\(instance) has termination protection. To turn it off, run: aws ec2 modify-instance-attribute --region \(context.region) "
          + "--instance-id \(instance) --no-disable-api-termination"
      )
    }
    try aws.checkCanTerminate(members.map(\.id))
  }
}

extension Execution {
  /// The CLI's waiter would fail while one is still pending or stopping.
  func waitUntilGone(_ instances: [ID<Instance>]) throws {
    try context.wait {
      let left: [ID<Instance>] = try aws.instances(instances).filter { $0.state != .terminated }.map(\.id)
      return left.isEmpty ? .done : .waiting("these instances are still shutting down: \(left.joined(by: " "))")
    }
  }

  /// Continues after 10 minutes even if one is still shutting down.
  func waitForTermination(of instances: [ID<Instance>]) throws {
    // The waiter fails while EC2 still lists one as pending or stopping (InstanceTerminated in botocore's waiters).
    try context.effects.retrying("terminal failure state", minutes: 2) { try aws.waitUntilTerminated(instances) }
  }
}
