import AWS
import Operations
import Platform

extension Draft {
  typealias Attachment = (device: String, volume: ID<EBSVolume>)

  /// Allows terminating these instances, unless that would delete a data volume that the user wants to keep.
  func planTermination(of members: [Member], _ sentence: String) throws {
    plan.allow(.terminate, on: members.map(\.id), sentence)
    for member in members {
      for (device, volume) in try checkVolumeOutlives(member) {
        plan.add("DELETE \(volume) at \(device), which is not a data volume: EC2 deletes it with \(member.id).")
      }
    }
  }

  /// Returns the other volumes that EC2 deletes with the instance.
  ///
  /// The inventory omits all such volumes.
  @discardableResult
  func checkVolumeOutlives(_ member: Member) throws -> [Attachment] {
    let deleted: [Attachment] = try disksDeleted(with: member)
    let endangered: [Attachment] = deleted.filter { mayHoldData($0.volume, of: member) }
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
      plan.note("No data volume was found for broker \(broker). Its data may be deleted with the instance.")
    }
    return deleted.filter { !mayHoldData($0.volume, of: member) }
  }

  /// All but the root volume (EC2 API reference, Instance: RootDeviceName).
  ///
  /// The instance and the volume both report the flag, and either can be out of date (EC2 API reference, "Eventual consistency").
  private func disksDeleted(with member: Member) throws -> [Attachment] {
    let disks: [Instance.Disk] = member.instance.disks.filter { $0.deviceName != member.instance.rootDeviceName }
    let unknown: [ID<EBSVolume>] = disks.compactMap(\.volume).filter { !inventory.volumeIDs.contains($0) }
    let flagged: [ID<EBSVolume>] = try aws.volumes(unknown).filter(\.isDeletedOnTermination).map(\.id)
    return disks.compactMap { disk in
      disk.volume.flatMap { disk.isDeletedOnTermination || flagged.contains($0) ? (disk.deviceName, $0) : nil }
    }
  }

  /// A node formats any unused volume, so without a data volume and one at the profile's device, the data can be on each.
  private func mayHoldData(_ volume: ID<EBSVolume>, of member: Member) -> Bool {
    let known: [ID<EBSVolume>] = member.instance.disks.compactMap(\.volume).filter(inventory.volumeIDs.contains)
    return volume == member.disk || known.contains(volume) || (member.disk == nil && known.isEmpty)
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
