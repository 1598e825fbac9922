import Services
import Text
import Catalog
import Findings
import Cluster

/// What EC2, Terraform and CloudFormation would do to the instances and to the data volumes that wait for them.
extension ChangeCheck {
  mutating func checkDelivery() {
    if before.hasVolumeIdentity != cluster.hasVolumeIdentity { return }
    let isMadeAnew = checkMakers()
    checkClaim(isMadeAnew: isMadeAnew)
    checkInstanceProfile()
    checkVPC()
    checkSecurityGroup()
    checkGroupSize()
    // A volume that comes with the instance of a group is blank each time.
    if cluster.claimsVolumes ? before.claimsVolumes != false : !cluster.hasGroups { checkDataVolumes() }
    if diagnostics.hasErrors || cluster.keepsState { return }
    checkOpenings()
    checkRanges()
  }

  /// Which instances of a group end when it gets smaller is Auto Scaling's choice: by default those of the oldest template,
  /// which may be any brokers (Amazon EC2 Auto Scaling user guide, "Configure termination policies").
  private mutating func checkGroupSize() {
    guard cluster.hasGroups, cluster.hasVolumeIdentity else { return }
    let gone = Set(before.volumes.map(\.brokerID)).subtracting(cluster.nodes.map(\.id)).sorted().map(String.init)
    if gone.isEmpty { return }
    let brokers = "\(gone.count == 1 ? "broker" : "brokers") \(listed(gone))"
    let step =
      "if the \(gone.count == 1 ? "instance" : "instances") of \(brokers) still run, end them by the commands of \"Fewer brokers\" in "
      + "docs/grow.md"
    order.preparations.append(step)
    diagnostics.warning(
      .groupShrinks,
      "the group would have \(cluster.nodes.count) instances, without \(brokers), and AWS chooses which of all end",
      at: nodesMark,
      help: "before anything is applied \(step)"
    )
  }

  private mutating func checkClaim(isMadeAnew: Bool) {
    guard let claimed = before.claimsVolumes, claimed != cluster.claimsVolumes else { return }
    let mark = cluster.data.isClaimed.mark ?? cluster.mark
    if claimed {
      diagnostics.error(
        .claimChanged,
        "the instances claim their data volumes, and a new one would begin with a blank volume of its own",
        at: mark,
        help: "write `data: {claim: true}`; whoever begins anew moves \(before.folder) away"
      )
    } else if !isMadeAnew {
      diagnostics.warning(
        .claimChanged,
        "the data volumes came with the instances, and a new one would claim another, which may be blank",
        at: mark,
        help: "write `data: {claim: false}` to keep it so"
      )
    }
  }

  /// Terraform ends what has left its configuration, and another form would make all of it again.
  /// - Returns: whether another form than until now makes the instances.
  private mutating func checkMakers() -> Bool {
    let gone = before.makers.filter { !cluster.delivers($0) }
    let new = cluster.forms.filter { $0.value.hasGroups && !before.makers.contains($0.value) }
    if gone.isEmpty, let form = new.first {
      diagnostics.error(
        .deliveryChanged,
        "`\(form.value.rawValue)` makes an instance and a data volume of its own for every broker, and those of \(before.folder) may run: "
          + "each would be there twice, once without its data",
        at: form.mark ?? cluster.mark,
        help:
          "leave `\(form.value.rawValue)` out; if nothing of this cluster was ever launched, move \(before.folder) away"
      )
    }
    for maker in gone {
      let apply =
        maker == .terraform ? "an apply of \(before.folder)/terraform would end all instances at once, and " : ""
      diagnostics.warning(
        .deliveryChanged,
        "`\(maker.rawValue)` is no longer in `delivery`, and what it has made is left to itself",
        at: cluster.forms.first?.mark ?? cluster.mark,
        help:
          "if it has made instances, keep it there: \(apply)a broker with a second volume, made by another form, doesn't boot"
      )
    }
    return !gone.isEmpty || !new.isEmpty
  }

  /// Terraform and CloudFormation take the rules out of a group that is no longer theirs, while the nodes are in it.
  private mutating func checkSecurityGroup() {
    guard let made = before.makesSecurityGroup else { return checkSecurityGroups() }
    if made == cluster.makesSecurityGroup { return }
    diagnostics.error(
      .securityGroupChanged,
      made
        ? "the security group that the instances are in would lose its rules, and with them the nodes each other"
        : "new instances would be in a security group of their own, which lets none of the others in",
      at: cluster.mark,
      help: made
        ? "remove `instance.security_groups`; what else is to come in goes into `network`"
        : "keep `instance.security_groups` as it was"
    )
  }

  /// The nodes find each other since their group lets in its own.
  private mutating func checkSecurityGroups() {
    guard before.nodes.count > 1, let old = before.securityGroups, old != cluster.securityGroups,
      old.isEmpty || !old.allSatisfy(cluster.securityGroups.contains)
    else { return }
    let step =
      "let the old and the new security group of the instances in to each other, by the ports that the README's table has for nodes"
    order.preparations.append(step)
    diagnostics.warning(
      .securityGroupChanged,
      "new instances would be in other security groups than those that run, and needn't reach these",
      at: cluster.mark,
      help: "before any is replaced \(step)"
    )
  }

  /// A security group is in one VPC for good, so that another one would be made, and the one in use lose its rules.
  private mutating func checkVPC() {
    guard let old = before.vpc, let new = cluster.network.vpc, old.value != new.value else { return }
    diagnostics.error(
      .vpcChanged,
      "the security group of the instances would be in `\(new.value)`, and they are in `\(old.value)`",
      at: new.mark ?? cluster.mark,
      help: "keep the VPC; a cluster in another one is a new one, to which topics are copied",
      notes: [Diagnostic.Note("the VPC is set here", at: old.mark)]
    )
  }

  /// Who has left `network` still comes in, and who is new there doesn't.
  private mutating func checkRanges() {
    guard cluster.makesSecurityGroup, let old = before.openings else { return }
    let rules = SecurityGroupRule.all(of: cluster).filter { rule in
      // A port that is new is reported by itself.
      rule.port == 22 || before.nodes.contains { $0.publishes(rule.port) }
    }
    let new = Set(rules.compactMap { rule in rule.range.map { "\(rule.port) \($0)" } })
    let (gone, added) = (commands("revoke", old.subtracting(new)), commands("authorize", new.subtracting(old)))
    if gone.isEmpty && added.isEmpty { return }
    order.preparations += added
    order.ends += gone
    diagnostics.warning(
      .rangesChanged,
      "the security group of the instances lets in others than `network` in the profile",
      at: cluster.mark,
      help: "these commands change it, with its id as GROUP",
      notes: notes(of: added + gone)
    )
  }

  /// A command for each range of some openings, such as `9092 10.0.0.0/16`.
  private func commands(_ verb: String, _ openings: Set<String>) -> [String] {
    let pairs = openings.map { $0.split(at: " ").map(String.init) }.filter { $0.count == 2 }
    return Dictionary(grouping: pairs) { $0[1] }.sorted { $0.key < $1.key }.map { range, pairs in
      let ports = pairs.compactMap { Int($0[0]) }.sorted().map(String.init).joined(separator: " ")
      return
        "for PORT in \(ports); do aws ec2 \(verb)-security-group-ingress --group-id GROUP --protocol tcp --port $PORT --cidr "
        + "\(range); done"
    }
  }

  /// Only Terraform and CloudFormation change a security group with the rest.
  private mutating func checkOpenings() {
    let closed = cluster.openings.filter { opening in !before.nodes.contains { $0.publishes(opening.port) } }
    if closed.isEmpty { return }
    order.preparations.append(
      "let in whom the table of ports in \(before.folder)/README.md has, at port \(listed(closed.map { "\($0.port)" }))"
    )
    diagnostics.warning(
      .closedPort,
      "\(closed.count == 1 ? "port" : "ports") \(listed(closed.map { "\($0.port) (\($0.what))" })) may be closed in the security "
        + "group of the instances",
      at: cluster.mark,
      help:
        "open \(closed.count == 1 ? "it" : "them") before any node has its new files, to whom the table of ports in the cluster's "
        + "README says: aws ec2 authorize-security-group-ingress"
    )
  }

  /// A launch template gives its profile to new instances alone; others can be given it (EC2 API,
  /// ReplaceIamInstanceProfileAssociation).
  private mutating func checkInstanceProfile() {
    let launch = cluster.launches.first { launch in launch.nodes.contains { $0.id == before.nodes.first?.id } }
    guard before.claimsVolumes != nil, let new = launch?.instanceProfile, new != before.instanceProfile else { return }
    let isMadeByHand = cluster.makesRoles && !cluster.keepsState
    if isMadeByHand {
      // Before all else: no instance launches from a template that names a profile which isn't there.
      order.preparations.insert("`\(before.script) launch` makes the roles", at: 0)
    }
    guard let old = before.instanceProfile else {
      if !isMadeByHand { return }
      diagnostics.warning(
        .instanceProfileChanged,
        "new instances get the instance profile `\(new)`, which has to be made first",
        at: cluster.mark,
        help: "run `\(before.script) launch` before any instance is replaced"
      )
      return
    }
    let isOfBroker = cluster.makesRoles && !cluster.hasVolumeIdentity
    diagnostics.warning(
      .instanceProfileChanged,
      "the instances have the instance profile `\(old)`, and new ones get "
        + (isOfBroker ? "one of their broker's own, such as `\(new)`" : "`\(new)`"),
      at: cluster.instanceProfile?.mark ?? cluster.mark,
      help:
        "replace the instances one after the other, or give them the new one by `aws ec2 replace-iam-instance-profile-association`; "
        + "delete the old one and its role only then"
    )
  }

  /// What EBS can't change about a volume, so that Terraform and CloudFormation would make another one, which is blank.
  private mutating func checkDataVolumes() {
    for node in cluster.nodes {
      guard let (zone, mark) = zone(ofVolumeOf: node), let new = node.zone?.value, new != zone else { continue }
      diagnostics.error(
        .zoneChanged,
        "node \(node.id) would be in zone `\(new)`, and its data volume is in `\(zone)`, which it can't leave",
        at: node.zone?.mark ?? cluster.mark,
        help: "keep the zone; to move the broker, add one with another id there, move its partitions, then remove it",
        notes: [Diagnostic.Note("the zone is set here", at: mark)]
      )
    }
    let volume = cluster.data.volume
    let kept = before.volumes.filter { deployed in cluster.nodes.contains { $0.id == deployed.brokerID } }
    if let (size, mark) = kept.compactMap(\.size).max(by: { $0.value < $1.value }), volume.size.value < size {
      diagnostics.error(
        .volumeShrunk,
        "the data volumes would have \(volume.size.value) GiB, and they have \(size), of which EBS takes none away",
        at: volume.size.mark ?? cluster.mark,
        help: "write `data: {volume: {size: \(size)}}`, or more",
        notes: [Diagnostic.Note("the size is set here", at: mark)]
      )
    }
    if let (isEncrypted, mark) = kept.compactMap(\.isEncrypted).first(where: { $0.value != volume.encrypted.value }) {
      diagnostics.error(
        .encryptionChanged,
        "the data volumes are \(isEncrypted ? "" : "not ")encrypted, and only new ones, which are blank, could be otherwise",
        at: volume.encrypted.mark ?? cluster.mark,
        help: "write `data: {volume: {encrypted: \(isEncrypted)}}`",
        notes: [Diagnostic.Note("it is set here", at: mark)]
      )
    }
    if volume.encrypted.value, let old = kept.first(where: { $0.kmsKey != volume.kmsKey?.value }) {
      diagnostics.error(
        .encryptionChanged,
        "the KMS key of existing data volumes can't change",
        at: volume.kmsKey?.mark ?? cluster.mark,
        help: old.kmsKey.map { "write `data: {volume: {kms_key: \($0)}}`" } ?? "remove `data.volume.kms_key`"
      )
    }
    let performance = [
      volume.type.value.rawValue, volume.iops.map { "\($0.value)" }, volume.throughput.map { "\($0.value)" },
    ]
    let grows = kept.compactMap(\.size).contains { $0.value < volume.size.value }
    let differs = kept.compactMap(\.performance).contains { $0 != performance }
    if !grows && !differs { return }
    order.ends.append("`\(before.script) launch` changes the data volumes")
    // Where an apply changes them, only the file systems are left.
    if !kept.contains(where: { $0.performance != nil }) { return }
    diagnostics.warning(
      .volumeKept,
      "the data volumes stay as they are, also with new instances, until somebody changes them",
      at: volume.size.mark ?? volume.type.mark ?? cluster.mark,
      help: "`\(before.script) launch` changes them"
    )
  }

  /// The zone of a node's data volume: as the file that makes it has it, or else as the broker's rack.
  private func zone(ofVolumeOf node: ClusterNode) -> (text: String, mark: SourceMark?)? {
    if let zone = before.volumes.first(where: { $0.brokerID == node.id })?.zone { return zone }
    let rack = pairs.first { $0.after.id == node.id }?.before.variable("KAFKA_BROKER_RACK")
    return rack.map { ($0.text, $0.mark) }
  }
}

extension Cluster {
  /// Whether new brokers are launched by whoever is told of the change, and not by hand.
  var launchesByItself: Bool {
    keepsState || hasGroups && hasVolumeIdentity
  }
}
