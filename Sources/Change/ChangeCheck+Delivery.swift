import Catalog
import Cluster
import Findings
import Services
import State
import Text

/// Checks what a change would make EC2, Terraform or CloudFormation do to running instances and their data volumes.
extension ChangeCheck {
  /// The `--region` option for the AWS CLI commands in messages.
  var regionOption: String { cluster.region.map { " --region \($0)" } ?? "" }

  mutating func checkDelivery() {
    if before.hasVolumeIdentity != cluster.hasVolumeIdentity { return }
    let isNewForm = checkMakers()
    checkClaim(isNewForm: isNewForm)
    checkInstanceProfile()
    checkVPC()
    checkSecurityGroup()
    checkGroupSize()
    checkZones()
    if keepsVolumes { checkDataVolumes() }
    if diagnostics.hasErrors || cluster.keepsState { return }
    checkOpenings()
    checkRanges()
  }

  /// Warns if the Auto Scaling group shrinks.
  ///
  /// Auto Scaling chooses which instances to terminate, and may pick a broker that should stay (Amazon EC2 Auto Scaling
  /// user guide, "Configure termination policies").
  private mutating func checkGroupSize() {
    guard cluster.hasGroups, cluster.hasVolumeIdentity else { return }
    let gone = Set(before.volumes.map(\.brokerID)).subtracting(cluster.nodes.map(\.id)).sorted().map(String.init)
    if gone.isEmpty { return }
    let brokers = "\(gone.count == 1 ? "broker" : "brokers") \(listed(gone))"
    let step =
      "terminate the \(gone.count == 1 ? "instance" : "instances") of \(brokers) as described in docs/grow.md"
    order.preparations.append(step)
    diagnostics.warning(
      .groupShrinks,
      "removing \(brokers) shrinks the Auto Scaling group to \(cluster.nodes.count) instances, but Auto Scaling chooses which instances to terminate and may pick the wrong ones",
      at: nodesMark,
      help: "before you deploy, \(step)"
    )
  }

  private mutating func checkClaim(isNewForm: Bool) {
    guard let claimed = before.claimsVolumes, claimed != cluster.claimsVolumes else { return }
    let mark = cluster.data.isClaimed.mark ?? cluster.mark
    if claimed {
      diagnostics.error(
        .claimChanged,
        "this change turns off `data.claim`, so a replacement instance would start with an empty volume instead of attaching its broker's data volume",
        at: mark,
        help: "write `data: {claim: true}`. If you want a new cluster instead, rename the directory \(before.folder)"
      )
    } else if !isNewForm {
      diagnostics.warning(
        .claimChanged,
        "this change turns on `data.claim` for a cluster that was launched without it, so a replacement instance may attach an empty volume instead of its broker's data volume",
        at: mark,
        help: "write `data: {claim: false}` to keep the current behavior"
      )
    }
  }

  /// Checks a change of `delivery`, such as from Terraform to CloudFormation, and returns whether it changed.
  ///
  /// Such a change is dangerous. Terraform would destroy every resource that is no longer in its configuration, and the
  /// new tool would create duplicates of the existing resources.
  private mutating func checkMakers() -> Bool {
    let gone = before.makers.filter { !cluster.delivers($0) }
    let new = cluster.forms.filter { $0.value.hasGroups && !before.makers.contains($0.value) }
    if gone.isEmpty, let form = new.first {
      diagnostics.error(
        .deliveryChanged,
        "adding `\(form.value.rawValue)` to `delivery` would create a second instance and an empty data volume for every broker "
          + "that was already launched from \(before.folder)",
        at: form.mark ?? cluster.mark,
        help:
          "remove `\(form.value.rawValue)` from `delivery`"
      )
    }
    for maker in gone {
      let apply =
        maker == .terraform ? "applying \(before.folder)/terraform would terminate all instances at once, and " : ""
      diagnostics.warning(
        .deliveryChanged,
        "`\(maker.rawValue)` is no longer in `delivery`, so the resources that it created are no longer managed",
        at: cluster.forms.first?.mark ?? cluster.mark,
        help:
          "if the cluster is running, restore the previous `delivery`. Otherwise, \(apply)another `delivery` method could create a second data volume for each broker. A broker with two data volumes doesn't boot"
      )
    }
    return !gone.isEmpty || !new.isEmpty
  }

  /// Rejects a switch between the generated security group and the user's own security groups.
  ///
  /// Depending on the direction, Terraform or CloudFormation would remove rules that running nodes need, or put new
  /// instances in a different security group.
  private mutating func checkSecurityGroup() {
    guard let made = before.makesSecurityGroup else { return checkSecurityGroups() }
    if made == cluster.makesSecurityGroup { return }
    diagnostics.error(
      .securityGroupChanged,
      made
        ? "this change would remove the rules of the generated security group, so the running instances could no longer reach each other"
        : "new instances would get a new security group, which blocks traffic from the running instances",
      at: cluster.mark,
      help: made
        ? "remove `instance.security_groups`, and list the CIDR blocks that need access under `network`"
        : "restore the previous value of `instance.security_groups`"
    )
  }

  /// Warns if new instances would be in different security groups than the running instances.
  ///
  /// A security group typically admits node traffic only from its own members, so old and new nodes may be unable to connect.
  private mutating func checkSecurityGroups() {
    guard before.nodes.count > 1, let old = before.securityGroups, old != cluster.securityGroups,
      old.isEmpty || !old.allSatisfy(cluster.securityGroups.contains)
    else { return }
    let step =
      "allow traffic between the old and the new security groups, on the node ports in the cluster's README"
    order.preparations.append(step)
    diagnostics.warning(
      .securityGroupChanged,
      "new instances would be in different security groups, and may be unable to reach the running ones",
      at: cluster.mark,
      help: "before you replace an instance, \(step)"
    )
  }

  /// Rejects a change of VPC.
  ///
  /// A security group can't move to another VPC, so Terraform or CloudFormation would create a new one. The old
  /// security group would lose its rules while the running instances still use it.
  private mutating func checkVPC() {
    guard let old = before.vpc, let new = cluster.network.vpc, old.value != new.value else { return }
    diagnostics.error(
      .vpcChanged,
      "the VPC would change to `\(new.value)`, but the instances run in `\(old.value)`",
      at: new.mark ?? cluster.mark,
      help: "keep the current VPC, or create a new cluster in the other VPC and copy the topics to it",
      notes: [Diagnostic.Note("the previous render set the VPC here", at: old.mark)]
    )
  }

  /// Checks a change of the allowed CIDR blocks.
  ///
  /// Without Terraform or CloudFormation, nothing updates the security group when `network` changes.
  private mutating func checkRanges() {
    guard cluster.makesSecurityGroup, let old = before.openings else { return }
    let rules = SecurityGroupRule.all(of: cluster).filter { rule in
      // Compare only the ports that were open before. `checkOpenings` reports the new ports.
      rule.port == 22 || before.nodes.contains { $0.publishes(rule.port) }
    }
    let new = Set(rules.compactMap { rule in rule.range.map { "\(rule.port) \($0)" } })
    let (gone, added) = (commands("revoke", old.subtracting(new)), commands("authorize", new.subtracting(old)))
    if gone.isEmpty && added.isEmpty { return }
    order.preparations += added
    order.ends += gone
    diagnostics.warning(
      .rangesChanged,
      "the security group's rules no longer match `network` in the profile",
      at: cluster.mark,
      help: "run the commands below",
      notes: notes(of: added + gone)
    )
  }

  /// The command that authorizes or revokes ingress rules; empty if there are none.
  ///
  /// Each element of `openings` is a port and a CIDR block, such as `9092 10.0.0.0/16`.
  private func commands(_ verb: String, _ openings: Set<String>) -> [String] {
    let pairs = openings.map { $0.split(at: " ").map(String.init) }.filter { $0.count == 2 }
    let rules = Dictionary(grouping: pairs) { $0[1] }.sorted { $0.key < $1.key }.map { range, pairs in
      Ingress(from: .range(range), ports: pairs.compactMap { Int($0[0]) }.sorted())
    }
    return rules.isEmpty ? [] : [command(verb, rules)]
  }

  /// One line of shell that changes the rules of the running instances' security group.
  private func command(_ verb: String, _ rules: [Ingress]) -> String {
    func lookup(_ call: String, _ query: String) -> String {
      "$(aws ec2 \(call)\(regionOption) --query '\(query)' --output text)"
    }
    let filters = "--filters \(Tag.cluster(cluster).filter) Name=instance-state-name,Values=running,stopped"
    let group =
      cluster.securityGroups.first
      ?? lookup("describe-instances \(filters)", "Reservations[0].Instances[0].SecurityGroups[0].GroupId")
    var lines = ["GROUP=\(group)"]
    if rules.contains(where: { $0.source == .vpc }) {
      lines.append("VPC=\(lookup("describe-security-groups --group-ids $GROUP", "SecurityGroups[0].VpcId"))")
    }
    lines += rules.flatMap { $0.commands(verb, options: regionOption) }.map { $0.split(at: " ").joined(separator: " ") }
    return lines.joined(separator: "; ").putting("; do ", for: "; do; ")
  }

  /// Warns that the user must open new ports in the security group.
  ///
  /// Not needed with Terraform or CloudFormation, which open the ports automatically.
  private mutating func checkOpenings() {
    var rules = Ingress.all(of: cluster)
    let closed = cluster.openings.filter { opening in
      !before.nodes.contains { $0.publishes(opening.port) } && rules.contains { $0.ports.contains(opening.port) }
    }
    if closed.isEmpty { return }
    for index in rules.indices { rules[index].ports.removeAll { port in !closed.contains { $0.port == port } } }
    let command = command("authorize", rules.filter { !$0.ports.isEmpty })
    order.preparations.append("open port \(listed(closed.map { "\($0.port)" })): \(command)")
    diagnostics.warning(
      .closedPort,
      "\(closed.count == 1 ? "port" : "ports") \(listed(closed.map { "\($0.port) (\($0.what))" })) may be closed in the security "
        + "group of the instances",
      at: cluster.mark,
      help: "before you update a node, run: \(command)"
    )
  }

  /// Checks a change of instance profile.
  ///
  /// A launch template's instance profile applies only to new instances (EC2 API,
  /// ReplaceIamInstanceProfileAssociation).
  private mutating func checkInstanceProfile() {
    let launch = cluster.launches.first { launch in launch.nodes.contains { $0.id == before.nodes.first?.id } }
    guard before.claimsVolumes != nil, let new = launch?.instanceProfile, new != before.instanceProfile else { return }
    let isMadeByHand = cluster.makesRoles && !cluster.keepsState
    if isMadeByHand {
      // Create the roles first: an instance fails to launch if its instance profile doesn't exist.
      order.preparations.insert("`\(before.script) launch` creates the roles", at: 0)
    }
    guard let old = before.instanceProfile else {
      if !isMadeByHand { return }
      diagnostics.warning(
        .instanceProfileChanged,
        "new instances need instance profile `\(new)`, which doesn't exist yet",
        at: cluster.mark,
        help: "run `\(before.script) launch` before any instance is replaced"
      )
      return
    }
    let isOfBroker = cluster.makesRoles && !cluster.hasVolumeIdentity
    diagnostics.warning(
      .instanceProfileChanged,
      "the running instances have instance profile `\(old)`, but new instances will get "
        + (isOfBroker ? "a separate instance profile for each broker, such as `\(new)`" : "`\(new)`"),
      at: cluster.instanceProfile?.mark ?? cluster.mark,
      help:
        "replace the instances one at a time with `\(before.script) replace ID`. Afterwards, delete the old instance profile and its role"
    )
  }
}
