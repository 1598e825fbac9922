import AWS
import Cluster
import Operations
import Platform
import State
import Text

/// Creates and updates the stack that holds the alarms of a cluster that has no other stack.
struct AlarmStackChanges {
  private enum Action { case create, update, wait }

  private let context: Context
  private let name: String
  private let template: String
  private var action: Action?
  /// Whether the backup alarm of an existing stack must watch another policy.
  private var changesPolicy: Bool = false
  private var parameters: [String] = []

  private var cluster: ClusterDescription { context.cluster }
  private var needsBucket: Bool { template.utf8.count > StackRequest.maxTemplateSize }

  /// Whether it creates or updates the stack for more than the backup alarm.
  var hasWork: Bool { action != nil }

  /// Nil without alarms; `backupPolicy` is nil if the plan creates it.
  ///
  /// Unless the command ends with all instances, only the backup alarm is kept up to date, because every other would fire.
  init?(planningIn draft: Draft, backupPolicy: ID<LifecyclePolicy>?, hasAllInstances: Bool) throws {
    guard let name: String = draft.cluster.resources.alarmStack else { return nil }
    (self.name, context, template) = (name, draft.context, try draft.context.files.text(at: AlarmStack.path))

    guard hasAllInstances || cluster.resources.hasBackupAlarm else { return }
    let stack: Stack? = try context.aws.stack(named: name)
    if let stack, stack.wasCompleted, cluster.resources.hasBackupAlarm {
      let watched: String = stack.value(of: AlarmStack.policyParameter) ?? "none"
      changesPolicy = watched != backupPolicy?.description
      draft.plan.allow(
        .overwrite,
        on: changesPolicy ? [name] : [],
        "Deploy \(AlarmStack.path) to the stack \(name), because the policy of its backup alarm changes: \(watched) → \(backupPolicy?.description ?? "the new one")."
      )
    }
    guard hasAllInstances else { return }
    // An interrupted deployment can leave a stack whose change set was never executed.
    guard let stack, !stack.isInReview else {
      try planCreation(in: draft)
      return
    }
    if !stack.wasCompleted {
      draft.plan.add("Wait until the stack \(name) is created. Its status is \(stack.status).")
      action = .wait
    } else if !stack.isIdle {
      draft.plan.add(
        "Leave the stack \(name) as it is, because its status is \(stack.status). Its alarms may be out of date.",
        as: .manualChange
      )
    } else if try context.aws.template(ofStack: name)?.templateHash != template.templateHash {
      draft.plan.allow(
        .overwrite,
        on: [name],
        as: needsBucket ? .manualChange : .change,
        "Deploy \(AlarmStack.path) to the stack \(name), because the alarms have changed."
      )
      action = .update
    }
  }

  private mutating func planCreation(in draft: Draft) throws {
    // The user may have deployed them under another name.
    if let alarm: String = cluster.launch.alarms.first,
      try ignoring("AccessDenied", in: { try context.aws.hasAlarm(named: alarm) }) == true
    {
      guard cluster.resources.hasBackupAlarm else { return }
      return draft.plan.note(
        "The alarms are not in the stack \(name). In yours, set \(AlarmStack.policyParameter) to the backup policy's ID, or there is no backup alarm."
      )
    }
    if needsBucket {
      return draft.plan.add(
        "Create no alarms, because their template needs an S3 bucket. Once the brokers are up, run: \(command)",
        as: .manualChange
      )
    }
    // If the alarms were added to the profile later, older instances send no metrics, which would fire them.
    for node in cluster.nodes where context.command != .roll {
      guard let member: Member = try draft.memberIfAny(of: node.broker),
        try draft.difference(of: member, as: node) != nil
      else { continue }
      return draft.plan.add(
        "Create no alarms yet, because broker \(node.broker) runs older files. \(context.script) roll updates it, and creates them.",
        as: .manualChange
      )
    }
    draft.plan.allow(.overwrite, on: [name], "Create the stack \(name), with the alarms of \(AlarmStack.path).")
    if context.options.contains(.noWait) {
      draft.plan.note("With --no-wait, the alarms can fire until the brokers are up.")
    }
    action = .create
  }

  static func planRemoval(in draft: Draft) throws -> Work {
    guard let name: String = draft.cluster.resources.alarmStack, try draft.aws.stack(named: name) != nil else {
      return { _ in }
    }
    draft.plan.allow(.delete, on: [name], "Delete the stack \(name), with the alarms.")
    return { execution in
      let command: String = "aws cloudformation delete-stack --region \(execution.context.region) --stack-name \(name)"
      try execution.context.orLeaveToAdministrator(command) {
        try execution.aws.deleteStack(named: name, under: execution.plan)
      }
    }
  }

  /// What an administrator can run instead.
  private var command: String {
    let words: [String] =
      [
        "--region", context.region, "--stack-name", name, "--template-file",
        context.directory.path(of: AlarmStack.path),
      ]
      + (parameters.isEmpty ? [] : ["--parameter-overrides"] + parameters)
      + (needsBucket ? ["--s3-bucket", "BUCKET"] : [])
    return "aws cloudformation deploy \(words.map(\.shellQuotedIfNeeded).joined(separator: " "))"
  }

  /// Gives the backup alarm the policy's id, now or with the other changes.
  mutating func watch(_ policy: ID<LifecyclePolicy>, in execution: Execution) throws {
    guard cluster.resources.hasBackupAlarm else { return }
    parameters = ["\(AlarmStack.policyParameter)=\(policy)"]
    if changesPolicy && action != .update { try update(in: execution, orElse: "a failed backup sends NO ALARM") }
  }

  func apply(in execution: Execution) throws {
    guard let action else { return }
    if action == .update { return try update(in: execution, orElse: "the alarms are OUT OF DATE") }
    let advice: String =
      "All else is done. Read the stack's events in the CloudFormation console, delete it, and run \(context.script) \(context.command.rawValue) again."
    if action == .create, let error: AWSError = try failure(of: { try deploy(in: execution) }) {
      guard error.isDenial else { throw Failure("could not create the stack \(name). \(advice)") }
      return context.console.log(
        "Warning: the cluster has NO ALARMS, because AWS denied their stack. An administrator must run: \(command)"
      )
    }
    // A deployment returns only once its stack is complete.
    guard try action == .create || failure(of: { try context.aws.waitUntilCreated(stack: name) }) == nil else {
      throw Failure("the stack \(name) was not created completely. \(advice)")
    }
    if let email: String = cluster.resources.alarmEmail {
      context.console.log(
        "Within two days, open the link that AWS sends to \(email), or no alarm reaches you. If it has expired, delete the stack \(name), and run this command again."
      )
    }
    context.console.log(
      "After a first launch, each broker's down alarm fires once, because the minutes before its start have no metrics. "
        + "It returns to OK about 11 minutes after the broker is up."
    )
  }

  /// A failure only warns, because the cluster works without the change.
  private func update(in execution: Execution, orElse consequence: String) throws {
    if try !needsBucket && failure(of: { try deploy(in: execution) }) == nil { return }
    context.console.log("Warning: \(consequence) until an administrator runs: \(command)")
  }

  private func deploy(in execution: Execution) throws {
    let path: String = try context.save(template, as: AlarmStack.path)
    try context.aws.deploy(stack: name, fromFile: path, parameters: parameters, under: execution.plan)
  }

  /// Prints the error too.
  private func failure(of call: () throws -> Void) throws -> AWSError? {
    guard case .unknown(let error) = try Lookup(call) else { return nil }
    context.console.log(error.message)
    return error
  }
}
