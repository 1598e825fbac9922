/// Every call of this program that stops, suspends, overwrites or deletes something in AWS.
///
/// Each refuses a resource that the approved plan did not show. Other modules can't build a call of their own.
extension AWSClient {
  package func stop(_ instances: [ID<Instance>], under plan: ApprovedPlan) throws {
    try perform(["ec2", "stop-instances", "--instance-ids"] + plan.require(.stop, on: instances))
  }

  package func removeTag(_ key: String, from instances: [ID<Instance>], under plan: ApprovedPlan) throws {
    try perform(
      ["ec2", "delete-tags", "--resources"] + plan.require(.untag, on: instances) + ["--tags", "Key=\(key)"]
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
    let record: String = "Name=\(host),Type=A,TTL=60,ResourceRecords=[{Value=\(address)}]"
    try perform([
      "route53", "change-resource-record-sets", "--hosted-zone-id", "\(zone)", "--change-batch",
      "Changes=[{Action=UPSERT,ResourceRecordSet={\(record)}}]",
    ])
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
