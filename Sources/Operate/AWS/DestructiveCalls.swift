/// Every call of this program that stops, suspends, overwrites or deletes something in AWS.
///
/// Each refuses a resource that the approved plan did not show. Other modules can't build a call of their own.
extension AWSClient {
  package func stop(_ instances: [ID<Instance>], under plan: ApprovedPlan) throws {
    try perform(["ec2", "stop-instances", "--instance-ids"] + plan.require(.stop, on: instances))
  }

  package func removeTag<Resource: Tagged>(_ key: String, from resources: [ID<Resource>], under plan: ApprovedPlan)
    throws
  {
    try perform(
      ["ec2", "delete-tags", "--resources"] + plan.require(.untag, on: resources) + ["--tags", "Key=\(key)"]
    )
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

  package func overwriteRecord(of host: String, in zone: ID<HostedZone>, with address: String, under plan: ApprovedPlan)
    throws
  {
    try plan.require(.overwrite, on: [host])
    try change("UPSERT", of: host, in: zone, address: address, ttl: 60)
  }

  /// A new name hides a wildcard record.
  ///
  /// The short TTL lets the real address take effect soon.
  package func createRecord(of host: String, in zone: ID<HostedZone>, with address: String, under plan: ApprovedPlan)
    throws
  {
    try plan.require(.create, on: [host])
    try change("CREATE", of: host, in: zone, address: address, ttl: 5)
  }

  private func change(_ action: String, of host: String, in zone: ID<HostedZone>, address: String, ttl: Int) throws {
    let record: String = "Name=\(host),Type=A,TTL=\(ttl),ResourceRecords=[{Value=\(address)}]"
    try perform([
      "route53", "change-resource-record-sets", "--hosted-zone-id", "\(zone)", "--change-batch",
      "Changes=[{Action=\(action),ResourceRecordSet={\(record)}}]",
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

  /// Detaches the managed policies first; the inline ones must be gone.
  package func deleteRole(named name: String, under plan: ApprovedPlan) throws {
    try plan.require(.delete, on: [name])
    try ignoring(Self.missingEntity) {
      for arn in try managedPolicies(ofRole: name) {
        try ignoring(Self.missingEntity) {
          try perform(["iam", "detach-role-policy", "--role-name", name, "--policy-arn", arn])
        }
      }
      try perform(["iam", "delete-role", "--role-name", name])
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

  /// The lock belongs to the running command, and is in no plan.
  package func release(_ lock: LockParameter) throws {
    try ignoring("ParameterNotFound") { try perform(["ssm", "delete-parameter", "--name", lock.name]) }
  }
}
