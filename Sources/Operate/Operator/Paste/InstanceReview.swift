import AWS
import Catalog
import Operations
import Text

/// Checks one instance that was launched from pasted user-data.
struct InstanceReview {
  typealias Mistake = PasteReview.Mistake

  private let review: PasteReview
  private let member: Member
  /// An instance without a broker has the files that all brokers share.
  private let node: ClusterDescription.Node
  /// Nil if it may not be read.
  private let userData: UserData?

  private var context: Context { review.context }
  private var cluster: ClusterDescription { review.cluster }
  private var inventory: Inventory { review.inventory }
  private var id: ID<Instance> { member.id }
  private var target: String { "--region \(context.region) --instance-id \(id)" }

  init(of member: Member, in review: PasteReview) throws {
    (self.review, self.member) = (review, member)
    node = member.broker.flatMap(review.cluster.node) ?? review.cluster.nodes[0]
    userData = try review.context.unlessDenied(checking: "user-data") { try review.context.userData(of: member.id) }
  }

  func mistakes() throws -> [Mistake] {
    let general: [Mistake] = try (userData.map(mistakes) ?? []) + accessMistakes() + volumeTagMistakes()
    let own: ID<VPC> = try review.situation.network.vpc()
    if let vpc: ID<VPC> = member.instance.vpc, vpc != own, try !review.situation.network.resolvesHostNames(in: vpc) {
      let text: String =
        "\(id) is in \(vpc), but the cluster's hosted zone is in \(own). To move the whole cluster, set network.vpc and render. Otherwise:"
      return try general + [.error(text)] + replacement(keepingVolume: true)
    }
    return try general + zoneMistakes() + securityGroupMistakes()
  }

  private func mistakes(in userData: UserData) throws -> [Mistake] {
    if review.isUnreadable(userData) {
      return try [.error("\(id) was launched without \(PasteReview.checkbox). \(PasteReview.unreadable)")]
        + replacement(keepingVolume: true)
    }
    guard userData.isGenerated else {
      return try [.warning("\(id) does not have the rendered user-data. If its broker does not start:")]
        + replacement(keepingVolume: true)
    }
    guard userData.belongs(to: cluster.name) else {
      return try [.error("\(id) has the user-data of another cluster.")] + replacement(keepingVolume: false)
    }
    let twins: [Member] = inventory.members(of: member.broker).filter { member.broker != nil && $0.id != id }
    if let actual: Int = userData.broker, let tagged: Int = member.broker, actual != tagged {
      guard twins.isEmpty else {
        let command: String = review.advice.taggingCommand(for: id, of: actual, volume: member.disk)
        return [.error("\(id) has the user-data of broker \(actual), but the tag of broker \(tagged). Run: \(command)")]
      }
      let text: String =
        "\(id) should be broker \(tagged), but has the user-data of broker \(actual), and runs as that broker. A new template version does not change it."
      return try [.error(text)] + replacement(keepingVolume: false)
    }
    if twins.contains(where: { (creationTime(of: $0), $0.id) < (creationTime(of: member), id) }) {
      let text: String =
        "\(id) has the user-data and the tag of broker \(node.broker), and \(twins.map(\.id).joined(by: " ")) has that tag too. If \(id) is the surplus instance:"
      return try [.error(text)] + termination(keepingVolume: false) + [
        .repair("Launch each missing broker from its own launch template.")
      ]
    }
    if userData.launchHash == nil || userData.isCurrent(for: node.broker, of: cluster, onType: member.instance.type) {
      return []
    }
    return [
      .warning(
        "\(id) has the user-data of an earlier render. To replace it and keep its data, run: \(context.script) roll"
      )
    ]
  }

  /// That of its data volume, if it has one: an instance's launch time is that of its last start.
  private func creationTime(of member: Member) -> Timestamp {
    inventory.dataVolumes.first { $0.volume.id == member.disk }?.volume.createTime ?? member.instance.launchTime
  }

  /// No repair needs a new instance, because the node retries its steps.
  private func accessMistakes() throws -> [Mistake] {
    guard member.isRunning else { return [] }
    let command: String = "Run: aws ec2 modify-instance-metadata-options \(target)"
    var found: [Mistake] = []
    if member.instance.metadataOptions?.requiresTokens == false {
      found.append(
        .warning(
          "\(id) does not require metadata tokens (IMDSv2). \(review.tokenRisk) \(command) --http-tokens required --http-endpoint enabled"
        )
      )
    }
    if member.instance.metadataOptions?.hopLimit ?? 1 > review.hopLimit {
      found.append(
        .warning(
          "\(id) has a metadata hop limit above \(review.hopLimit). \(review.hopLimitRisk) \(command) --http-put-response-hop-limit \(review.hopLimit)"
        )
      )
    }
    guard let wanted: String = try context.files.launchTemplate(of: node).profile?.name,
      member.instance.profile?.name != wanted
    else { return found }
    if let other: String = member.instance.profile?.name {
      return found + [
        .warning(
          "\(id) has the instance profile \(other). Unless its role has the policy in iam/, select \(wanted) under Actions, Security, Modify IAM role."
        )
      ]
    }
    let text: String =
      "\(id) has no IAM role. As an administrator, run: aws ec2 associate-iam-instance-profile \(target) --iam-instance-profile Name=\(wanted)"
    // The instance's own user-data may be from before the profile needed a role.
    return found + [userData?.needsRoleToBoot == true ? .error(text) : .warning(text)]
  }

  /// A launch template tags the volume that it creates only if its tags also apply to volumes.
  private func volumeTagMistakes() throws -> [Mistake] {
    guard !cluster.dataVolume.isClaimed, let disk: ID<EBSVolume> = member.disk, !inventory.volumeIDs.contains(disk),
      // `LaunchChecks` reports a volume that is deleted with its instance.
      try context.aws.volumes([disk]).contains(where: { !$0.isDeletedOnTermination })
    else { return [] }
    let command: String = review.advice.taggingCommand(for: id, of: member.broker, volume: disk)
    return [
      .error("the data volume \(disk) lacks its tags, so it would be neither backed up nor reused. Run: \(command)")
    ]
  }

  private func zoneMistakes() throws -> [Mistake] {
    let zone: String = member.instance.zone
    let lacksVolume: Bool =
      member.broker.map { cluster.dataVolume.isClaimed && member.disk == nil && zone != inventory.dataZone(of: $0) }
      ?? (!inventory.brokersWithoutInstance.isEmpty && inventory.strayMembers.contains { $0.id == id })
    if lacksVolume {
      return try [.error("\(id) is in \(zone), where no data volume is free for it.")]
        + replacement(keepingVolume: true)
    }
    guard member.broker != nil, cluster.nodes.count > 1, let expected: String = node.zone, expected != zone else {
      return []
    }
    let text: String =
      "\(id) of broker \(node.broker) is in \(zone), not in \(expected), so one zone may hold several replicas. To move it, run: "
    return [.warning(text + "\(context.script) relocate \(node.broker)")]
  }

  /// A security group of the user's own can do the same job, so with one of those it is only a warning.
  private func securityGroupMistakes() throws -> [Mistake] {
    let present: [ID<SecurityGroup>] = member.instance.securityGroupIDs
    let missing: [String] = review.securityGroups(missingFrom: present)
    if missing.isEmpty { return [] }
    let mayAdmitClients: Bool = try context.aws.securityGroups(present).contains { group in
      let covering: [SecurityGroup.Permission] = group.permissions.filter { $0.covers(port: cluster.clients.port) }
      // A VPC's default group starts with a rule that admits only its members (Amazon VPC user guide, "Default security groups").
      return covering.contains(where: \.namesAddresses)
        || group.name != "default" && (!covering.isEmpty || !cluster.network.createsSecurityGroup)
    }
    let all: [String] =
      present.map(\.description) + missing.map { $0 == cluster.securityGroupName ? SecurityGroupChanges.plannedID : $0 }
    let text: String =
      "\(id) lacks the security group \(missing.joined(by: " ")). Run: aws ec2 modify-instance-attribute \(target) --groups \(all.joined(by: " "))"
    return [mayAdmitClients ? .warning(text) : .error(text)]
  }

  /// Without `keepingVolume`, the broker can't use the volume that this instance has created.
  private func replacement(keepingVolume: Bool) throws -> [Mistake] {
    let launch: String =
      if member.instance.autoScalingGroup != nil {
        "Wait for its Auto Scaling group to launch a new instance."
      } else if keepingVolume || cluster.dataVolume.isClaimed {
        "Launch a new instance with the same data volume: \(context.script) launch"
      } else {
        "Launch a new instance in \(try review.subnets.subnet(of: node)), from the latest version of \(node.group). It creates a blank volume."
      }
    return try [.repair("Fix any warning above about its launch template or group.")]
      + termination(keepingVolume: keepingVolume) + [.repair(launch)]
  }

  private func termination(keepingVolume: Bool) throws -> [Mistake] {
    var steps: [String] = []
    if try context.aws.volumes(member.disk.map { [$0] } ?? []).contains(where: \.isDeletedOnTermination) {
      steps.append("Keep EC2 from deleting its data volume: \(review.advice.keepingVolume(of: id))")
    }
    steps.append(
      "If clients use the cluster, make sure that all other brokers are in sync. Terminate the instance: \(review.advice.termination(of: id))"
    )
    if !keepingVolume, !cluster.dataVolume.isClaimed, let disk: ID<EBSVolume> = member.disk {
      steps.append(
        "Set its data volume aside, and delete it once you know that no records are missing: "
          + "aws ec2 delete-tags --region \(context.region) --resources \(disk) --tags Key=\(Tag.brokerKey) Key=\(Tag.backupKey)"
      )
    }
    return steps.map(Mistake.repair)
  }
}
