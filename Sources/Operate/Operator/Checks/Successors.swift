import AWS
import Operations
import Platform
import Text
import YAML

/// Checks that brokers can get new instances, and shows what those will not inherit.
struct Successors: Planning {
  let draft: Draft
  let provisioner: any Provisioner

  /// Throws unless the brokers' instances can be terminated, and new ones can be launched.
  func check(_ brokers: [Int]) throws {
    let (nodes, members): ([ClusterDescription.Node], [Member]) = (
      cluster.nodes(of: brokers), inventory.members(ofAny: brokers)
    )
    if !nodes.isEmpty {
      try draft.readAhead([
        { try $0.checkGroupsReplace(members) }, { try $0.checkCanTerminate(members) }, { try $0.checkCanLaunch(nodes) },
        { try AccountChecks.run(for: nodes, in: $0) },
      ])
    }
    try checkGroupsReplace(members)
    try checkCanTerminate(members)
    try checkPublicAddresses(of: nodes)
    try draft.checkCanLaunch(nodes)
    try AccountChecks.run(for: nodes, in: draft)
    try provisioner.findNetwork(in: draft)
    guard let problem: String = try nodesWithOwnTemplate(among: brokers).firstResult(of: problem(withTemplateOf:))
    else {
      return
    }
    throw Failure(
      "\(problem), so nothing was changed. If the Auto Scaling group or its launch template is your own, update it yourself. "
        + "\(script) launch --no-wait deploys the rendered launch templates."
    )
  }

  /// Compares the instance with the deployed launch template.
  ///
  /// The deployment's plan shows how that template changes.
  func planDifferences(of member: Member) throws {
    guard let node: ClusterDescription.Node = member.broker.flatMap(cluster.node) else { return }
    let instance: Instance = member.instance
    let standardDevices: [String] = ["/dev/xvda", "/dev/sda1", cluster.dataVolume.device]
    var old: YAMLNode = Self.settings(
      image: instance.imageID.description,
      key: instance.keyName,
      profile: instance.profile,
      groups: instance.securityGroupIDs,
      tags: instance.tags
    )
    old["OtherVolumes"] = Self.list(
      instance.disks.filter { !standardDevices.contains($0.deviceName) }.compactMap(\.volume)
    )
    old["ElasticIP"] = Self.list(instance.elasticAddresses)
    guard let data: TemplateData = try nextVersion(of: node)?.data else {
      let lost: [String] = Differences(from: old, to: .null).changes.map { $0.bytewise.replacing(" → none", with: "") }
      return draft.plan.note(
        "The successor of \(member.id) gets only the rendered settings, in place of these: \(lost.joined(by: "; "))."
      )
    }
    // A network interface with a fixed address keeps its security groups.
    let candidates: [[ID<SecurityGroup>]] = [
      try provisioner.launcher?.securityGroups(for: node, in: situation) ?? [], data.securityGroups,
      instance.securityGroupIDs,
    ]
    let new: YAMLNode = Self.settings(
      image: data.image,
      key: data.keyName,
      profile: data.profile,
      groups: candidates.first { !$0.isEmpty } ?? [],
      tags: data.instanceTags
    )
    let changes: Differences = Differences(from: old, to: new)
    if !changes.isEmpty {
      draft.plan.note("\(member.id) differs from its launch template, so its successor changes\(changes).")
    }
  }

  private static func settings(
    image: String?,
    key: String?,
    profile: InstanceProfile?,
    groups: [ID<SecurityGroup>],
    tags: Tags?
  ) -> YAMLNode {
    [
      "AMI": image.map(YAMLNode.string) ?? .null, "KeyName": key.map(YAMLNode.string) ?? .null,
      "InstanceProfile": profile.map { .string($0.name) } ?? .null, "SecurityGroups": list(groups),
      "Tags": list(tags?.keys.filter { !$0.bytewise.hasPrefix("aws:") } ?? []),
    ]
  }

  private static func list(_ values: [some CustomStringConvertible]) -> YAMLNode {
    .sequence(values.map { .string($0.description) })
  }

  /// Warns if a launch template lacks one of the fixes that only a new instance needs.
  func warnOfUnfixedTemplates(of brokers: [Int], advice: String? = nil) throws {
    let advice: String =
      advice ?? "\(context.command.rawValue) will deploy the fix, unless you maintain the template yourself."
    for node in cluster.nodes(of: brokers) where !cluster.lifecycle.bootFixes.isEmpty {
      do {
        guard let code: String = try deployedCode(of: node) else { continue }
        for fix in cluster.lifecycle.bootFixes where !code.bytewise.contains(fix.marker) {
          console.logOnce("Warning: the launch template lacks a fix, without which \(fix.risk). \(advice)")
        }
      } catch  where error is AWSError || error is Failure {
        console.log(Console.message(of: error))
        console.log("Warning: could not check the boot code in the launch template of broker \(node.broker).")
      }
    }
  }
}

extension Draft {
  /// Fails only on an invalid value: an IAM policy may deny the dry run because it omits other launch settings.
  fileprivate func checkCanLaunch(_ nodes: [ClusterDescription.Node]) throws {
    let objections: [AWSError?] = try nodes.concurrentMap(limit: 4) { [context, inventory] node in
      let current: Instance? = inventory.members(of: node.broker).map(\.instance).first { $0.zone == node.zone }
      return try context.aws.objection(
        toImage: context.resolve(image: context.files.image(of: node)),
        type: context.files.instanceType(of: node),
        subnet: node.subnet.map(ID.init) ?? current?.subnet
      )
    }
    for case (let node, let error?) in zip(nodes, objections) {
      if error.has(anyOf: "(InvalidAMIID", "(InvalidSubnetID", "(InvalidParameterValue)", "(Unsupported)") {
        throw Failure(
          "EC2 would reject the new instance of broker \(node.broker). Fix the profile and render again. \(error.message)"
        )
      }
      console.logOnce("Note: skipped the dry run of the new instances. \(error.message)")
      plan.note(
        "EC2 did not confirm that new instances can be launched. If they cannot, a terminated broker stays down."
      )
    }
  }
}

extension Situated {
  /// Throws if an Auto Scaling group would not replace one of these instances once it is terminated.
  func checkGroupsReplace(_ members: [Member]) throws {
    for group in Set(members.compactMap(\.group)).sorted()
    where try context.autoScalingGroup(named: group)?.replacesInstances == false {
      throw Failure(
        "the Auto Scaling group \(group) is suspended, so it would not replace a terminated instance. To resume it, run \(script) start."
      )
    }
  }

  /// Throws unless the brokers' Auto Scaling groups can launch in their zones.
  ///
  /// A broker without an instance is in the `pasted` group.
  func checkGroupZones(of brokers: [Int], pasted: String?) throws {
    for node in cluster.nodes(of: brokers) {
      guard let zone: String = node.zone else { continue }
      let own: [String] = inventory.members(of: node.broker).compactMap(\.group)
      for group in own.isEmpty ? [pasted].compactMap(\.self) : own
      where try context.autoScalingGroup(named: group)?.availabilityZones?.contains(zone) != true {
        throw Failure(
          "the Auto Scaling group \(group) cannot launch in \(zone). Suspend its process AZRebalance, replace its subnet in the old zone "
            + "with one in the new zone, and run this command again."
        )
      }
    }
  }
}
