import YAML

/// Every call of this program that terminates, stops, suspends, detaches, overwrites, unprotects or deletes something in AWS.
///
/// One that takes an `ApprovedPlan` refuses a resource that the plan did not show. The few that take none lose nothing; SECURITY.md
/// lists them. Other modules can't build a call of their own. Elsewhere, the program only creates resources, and updates the cluster's
/// own: its lock, bundle, tags, launch templates, Auto Scaling groups, volume settings, security group rules and IAM policies.
extension AWSClient {
  package func terminate(_ instances: [ID<Instance>], under plan: ApprovedPlan) throws {
    try perform(["ec2", "terminate-instances", "--instance-ids"] + plan.require(.terminate, on: instances))
  }

  package func detach(_ volume: ID<EBSVolume>, byForce: Bool = false, under plan: ApprovedPlan) throws {
    try perform(
      ["ec2", "detach-volume"] + (byForce ? ["--force"] : []) + ["--volume-id"] + plan.require(.detach, on: [volume])
    )
  }

  package func delete(_ volume: ID<EBSVolume>, under plan: ApprovedPlan) throws {
    try perform(["ec2", "delete-volume", "--volume-id"] + plan.require(.delete, on: [volume]))
  }

  package func deleteTemplate(named name: String, under plan: ApprovedPlan) throws {
    try ignoring("NotFound") {
      try perform(["ec2", "delete-launch-template", "--launch-template-name"] + plan.require(.delete, on: [name]))
    }
  }

  package func delete(_ group: ID<SecurityGroup>, under plan: ApprovedPlan) throws {
    try perform(["ec2", "delete-security-group", "--group-id"] + plan.require(.delete, on: [group]))
  }

  /// Also terminates the group's instances.
  package func deleteGroup(named name: String, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: [name])
    try ignoring("not found") {
      try perform(["autoscaling", "delete-auto-scaling-group", "--auto-scaling-group-name", name, "--force-delete"])
    }
  }

  /// AZRebalance launches an extra instance first, for which no volume is free.
  ///
  /// Suspending it loses nothing, so it needs no approval.
  package func suspendRebalancing(ofGroup name: String) throws {
    try perform([
      "autoscaling", "suspend-processes", "--auto-scaling-group-name", name, "--scaling-processes", "AZRebalance",
    ])
  }

  package func stop(_ instances: [ID<Instance>], under plan: ApprovedPlan) throws {
    try perform(["ec2", "stop-instances", "--instance-ids"] + plan.require(.stop, on: instances))
  }

  package func removeTags<Resource: Tagged>(_ keys: String..., from resources: [ID<Resource>], under plan: ApprovedPlan)
    throws
  {
    let tags: [String] = ["--tags"] + keys.map { "Key=\($0)" }
    try perform(["ec2", "delete-tags", "--resources"] + plan.require(.untag, on: resources) + tags)
  }

  package func suspendHealthChecks(ofGroup name: String, under plan: ApprovedPlan) throws {
    try plan.require(.suspend, on: [name])
    try perform([
      "autoscaling", "suspend-processes", "--auto-scaling-group-name", name, "--scaling-processes", "HealthCheck",
      "ReplaceUnhealthy",
    ])
  }

  package func disableActions(ofAlarms names: [String], under plan: ApprovedPlan) throws {
    try perform("disable-alarm-actions", onAlarms: plan.require(.suspend, on: names))
  }

  package func overwrite(
    _ records: [(host: String, address: String)],
    in zone: ID<HostedZone>,
    under plan: ApprovedPlan
  ) throws {
    try plan.require(.overwrite, on: records.map(\.host))
    try change(zone, by: DNSRecord.changes("UPSERT", of: records, ttl: 60))
  }

  /// A new name hides a wildcard record.
  ///
  /// The short TTL lets the real address take effect soon.
  package func createRecords(
    of hosts: [String],
    in zone: ID<HostedZone>,
    with address: String,
    under plan: ApprovedPlan
  ) throws {
    try change(
      zone,
      by: DNSRecord.changes("CREATE", of: plan.require(.create, on: hosts).map { ($0, address) }, ttl: 5)
    )
  }

  private func change(_ zone: ID<HostedZone>, by batch: String) throws {
    try perform(["route53", "change-resource-record-sets", "--hosted-zone-id", "\(zone)", "--change-batch", batch])
  }

  /// A terminated node may have deleted its DNS record.
  package func delete(_ record: DNSRecord, in zone: ID<HostedZone>, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: [record.host])
    try ignoring("but it was not found") { try change(zone, by: record.deletion) }
  }

  /// Keeps the zone's own NS and SOA records, and the wildcard record, which a stack deletes itself.
  package func deleteRecords(in zone: ID<HostedZone>, for domain: String, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: [zone])
    let kept: [[String?]] = [[domain, "NS"], [domain, "SOA"], ["*.\(domain)", "A"]]
    let listing: [String] = ["route53", "list-resource-record-sets", "--hosted-zone-id", "\(zone)"]
    let changes: [YAMLNode] = try document("ResourceRecordSets", from: listing).items
      .filter { !kept.contains([$0["Name"]?.text.map(plain), $0["Type"]?.text]) }
      .map { ["Action": "DELETE", "ResourceRecordSet": $0] }
    if !changes.isEmpty { try change(zone, by: (["Changes": .sequence(changes)] as YAMLNode).argument) }
  }

  /// Route 53 deletes only an empty zone.
  package func delete(_ zone: ID<HostedZone>, under plan: ApprovedPlan) throws {
    try perform(["route53", "delete-hosted-zone", "--id"] + plan.require(.delete, on: [zone]))
  }

  package func disassociate(_ zone: ID<HostedZone>, from vpc: ID<VPC>, in region: String, under plan: ApprovedPlan)
    throws
  {
    try plan.require(.disassociate, on: ["\(zone)/\(vpc)"])
    try perform([
      "route53", "disassociate-vpc-from-hosted-zone", "--hosted-zone-id", "\(zone)", "--vpc",
      "VPCRegion=\(region),VPCId=\(vpc)",
    ])
  }

  package func revoke(_ rule: SecurityGroup.Rule, of group: ID<SecurityGroup>, under plan: ApprovedPlan) throws {
    try plan.require(.revoke, on: [rule.source])
    try ignoring("InvalidPermission.NotFound") {
      try perform([
        "ec2", "revoke-security-group-ingress", "--group-id", "\(group)", "--protocol", "tcp", "--port", "\(rule.port)",
        "--cidr", rule.source,
      ])
    }
  }

  /// Creates or updates a stack, and waits for that.
  ///
  /// An update deletes the resources that the template lacks.
  package func deploy(stack name: String, fromFile path: String, parameters: [String], under plan: ApprovedPlan) throws
  {
    try plan.require(.overwrite, on: [name])
    try perform(
      ["cloudformation", "deploy", "--stack-name", name, "--template-file", path, "--no-fail-on-empty-changeset"]
        + (parameters.isEmpty ? [] : ["--parameter-overrides"] + parameters)
    )
  }

  /// Waits for the stack.
  ///
  /// `deploy` would update one that exists, so this looks for one again.
  package func create(_ stack: StackRequest, under plan: ApprovedPlan) throws {
    try plan.require(.create, on: [stack.name])
    guard try self.stack(named: stack.name) == nil else {
      throw ApprovedPlan.Refusal(
        description:
          "the plan was to create the stack \(stack.name), but it exists. Run this command again for a new plan."
      )
    }
    try perform(["cloudformation", "deploy"] + stack.arguments)
  }

  /// The plan must also show each resource that the change set deletes or replaces.
  package func execute(_ changeSet: ChangeSet, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: changeSet.deletions)
    try plan.require(.execute, on: [changeSet.id])
    try perform([
      "cloudformation", "execute-change-set", "--change-set-name", "\(changeSet.id)", "--stack-name", changeSet.stack,
    ])
  }

  /// The running command has created the change set, which is in no plan.
  package func discard(_ changeSet: ID<ChangeSet>, ofStack name: String) throws {
    try ignoring("NotFound") {
      try perform(["cloudformation", "delete-change-set", "--change-set-name", "\(changeSet)", "--stack-name", name])
    }
  }

  package func unprotect(stack name: String, under plan: ApprovedPlan) throws {
    try plan.require(.unprotect, on: [name])
    try perform([
      "cloudformation", "update-termination-protection", "--stack-name", name, "--no-enable-termination-protection",
    ])
  }

  /// Deletes the resources that the stack doesn't retain, and waits for that.
  package func deleteStack(named name: String, under plan: ApprovedPlan) throws {
    try perform(["cloudformation", "delete-stack", "--stack-name"] + plan.require(.delete, on: [name]))
    try perform(["cloudformation", "wait", "stack-delete-complete", "--stack-name", name])
  }

  /// Enables the policy.
  ///
  /// `days` is the retention in `details`. A new one can delete snapshots, so only that must be in the plan.
  package func update(
    _ policy: ID<LifecyclePolicy>,
    details: String,
    days: Int,
    role: String?,
    under plan: ApprovedPlan
  ) throws {
    if try retentionDays(of: policy) != days { try plan.require(.overwrite, on: [policy]) }
    try perform(
      ["dlm", "update-lifecycle-policy", "--policy-id", "\(policy)", "--state", "ENABLED", "--policy-details", details]
        + option("--execution-role-arn", role)
    )
  }

  package func delete(_ policy: ID<LifecyclePolicy>, under plan: ApprovedPlan) throws {
    try perform(["dlm", "delete-lifecycle-policy", "--policy-id"] + plan.require(.delete, on: [policy]))
  }

  package func deletePolicy(named name: String, ofRole role: String, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: [name])
    try ignoring(Self.missingEntity) {
      try perform(["iam", "delete-role-policy", "--role-name", role, "--policy-name", name])
    }
  }

  /// An instance profile has the name of its role.
  package func deleteInstanceProfile(named name: String, under plan: ApprovedPlan) throws {
    let profile: [String] = try ["--instance-profile-name"] + plan.require(.delete, on: [name])
    try ignoring(Self.missingEntity) {
      try perform(["iam", "remove-role-from-instance-profile"] + profile + ["--role-name", name])
    }
    try ignoring(Self.missingEntity) { try perform(["iam", "delete-instance-profile"] + profile) }
  }

  /// Detaches all managed policies of a role that is about to be deleted, and deletes these inline ones.
  package func detachPolicies(inline: [String], fromRole name: String, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: [name])
    for arn in try ignoring(Self.missingEntity, in: { try managedPolicies(ofRole: name) }) ?? [] {
      try ignoring(Self.missingEntity) {
        try perform(["iam", "detach-role-policy", "--role-name", name, "--policy-arn", arn])
      }
    }
    for policy in inline { try deletePolicy(named: policy, ofRole: name, under: plan) }
  }

  package func deleteRole(named name: String, under plan: ApprovedPlan) throws {
    try ignoring(Self.missingEntity) {
      try perform(["iam", "delete-role", "--role-name"] + plan.require(.delete, on: [name]))
    }
  }

  /// Without the key, Parameter Store would switch to the account's default one.
  package func overwriteSecret(named name: String, value: String, key: ID<KMSKey>, under plan: ApprovedPlan) throws {
    try plan.require(.overwrite, on: [name])
    try perform(
      ["ssm", "put-parameter", "--overwrite", "--key-id", "\(key)", "--name", name] + Self.secretType
        + Self.valueFromInput,
      input: value
    )
  }

  package func deleteParameter(named name: String, under plan: ApprovedPlan) throws {
    try perform(["ssm", "delete-parameter", "--name"] + plan.require(.delete, on: [name]))
  }

  package func deleteAlias(named name: String, under plan: ApprovedPlan) throws {
    try ignoring("NotFound") {
      try perform(["kms", "delete-alias", "--alias-name"] + plan.require(.delete, on: [name]))
    }
  }

  /// The key is unusable at once, and KMS deletes it after 30 days.
  package func scheduleDeletion(of key: ID<KMSKey>, under plan: ApprovedPlan) throws {
    try ignoring("KMSInvalidState", "NotFound") {
      try perform(["kms", "schedule-key-deletion", "--key-id"] + plan.require(.delete, on: [key]))
    }
  }

  /// Undoes what an administrator may have done on purpose.
  ///
  /// Cancelling a deletion leaves the key disabled (KMS API reference, CancelKeyDeletion).
  package func enable(_ id: ID<KMSKey>, under plan: ApprovedPlan) throws {
    let option: [String] = try ["--key-id"] + plan.require(.enable, on: [id])
    let state: KMSKey.State = try key(id).keyState
    if state == .pendingDeletion { try perform(["kms", "cancel-key-deletion"] + option) }
    if state != .enabled { try perform(["kms", "enable-key"] + option) }
  }

  /// The lock belongs to the running command, and is in no plan.
  package func release(_ lock: LockParameter) throws {
    try ignoring("ParameterNotFound") { try perform(["ssm", "delete-parameter", "--name", lock.name]) }
  }
}

extension TerraformClient {
  /// The approved plan must show each resource that Terraform's plan deletes or replaces.
  package func apply(_ saved: TerraformPlan, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: saved.changes.filter(\.destroys).map(\.address))
    try run(["apply", "-input=false", saved.path], adding: ["TF_CLI_ARGS_apply": ""], isShown: true)
  }

  /// The resources stay in AWS.
  package func forget(_ addresses: [String], under plan: ApprovedPlan) throws {
    try run(["state", "rm"] + plan.require(.forget, on: addresses), isShown: true)
  }
}
