import AWS
import Operations

/// Creates the certificate authority (CA) in Parameter Store, unless it exists.
struct AuthorityCommand: ChangingCommand {
  var needs: Needs { Needs(unattended: [.pasted, .similar, .unused]) }

  func plan(in draft: Draft) throws -> Work {
    let context: Context = draft.context
    guard let parameter: AuthorityParameter = context.cluster.authority.map({ AuthorityParameter($0, in: context) })
    else {
      throw UsageError(message: "the cluster has no CA in Parameter Store", command: .authority)
    }
    let ofFirstBroker: String? = try caOfFirstBroker(in: draft)
    var isReplacement: Bool = false
    if let key: ID<KMSKey> = try parameter.currentKey() {
      if let ofFirstBroker, try parameter.text() != ofFirstBroker {
        throw Failure(
          "\(parameter.name) holds a different CA than the running broker. If no cluster uses that parameter, delete it."
        )
      }
      try planUse(of: parameter, encryptedWith: key, in: draft)
    } else {
      if ofFirstBroker == nil { isReplacement = try AuthorityLoss(parameter: parameter.name, draft: draft).plan() }
      try planCreation(of: parameter, in: draft)
    }
    let bundle: Bundle? = Bundle(in: context)
    try bundle?.addUpload(to: &draft.plan)

    return { execution in
      try bundle?.upload()
      let key: ID<KMSKey>? = try parameter.currentKey()
      if let key,
        try !execution.plan.allows(.delete, on: parameter.name) || parameter.key.state(of: key) != .pendingDeletion
      {
        return try execution.remember([.authority])
      }
      if key != nil { try context.aws.deleteParameter(named: parameter.name, under: execution.plan) }
      try create(parameter, with: try ofFirstBroker ?? parameter.generate(), in: execution)
      if isReplacement { context.console.log(stepsAfterReplacement(in: context)) }
    }
  }

  /// The CA that a single broker has kept on its data volume, if that broker is about to get others.
  private func caOfFirstBroker(in draft: Draft) throws -> String? {
    guard draft.context.cluster.stage?.addsBrokers == true, !draft.records.history.hasRecorded(.authority) else {
      return nil
    }
    guard let oldest: Member = draft.inventory.running.min(by: { $0.instance.launchTime < $1.instance.launchTime })
    else {
      throw Failure("no broker is running, so its CA cannot be copied.")
    }
    let text: String = try draft.context.output(
      of: .printOwnCA,
      on: oldest,
      orFail: "could not read the CA from \(oldest.id)."
    )
    return text.isEmpty ? nil : text
  }

  private func planCreation(of parameter: AuthorityParameter, in draft: Draft) throws {
    let key: AuthorityKey = parameter.key
    draft.plan.allow(
      .create,
      on: [parameter.name],
      "Create the certificate authority (CA) in the parameter \(parameter.name), encrypted with the KMS key \(key.name)."
    )
    if key.hasOwnAlias, let target: ID<KMSKey> = try key.find(), try !key.isOwn(target, records: draft.records) {
      draft.plan.add(
        "Warning: \(key.name) exists, and its key \(target) was not created for this cluster. For another key, set security.kms_key."
      )
    }
  }

  /// Nothing can be decrypted with a key that is disabled or being deleted (KMS developer guide, "Key states of AWS KMS keys").
  private func planUse(of parameter: AuthorityParameter, encryptedWith key: ID<KMSKey>, in draft: Draft) throws {
    let (context, name): (Context, String) = (draft.context, parameter.name)
    let options: String = "--region \(context.region) --key-id \(key)"
    switch try parameter.key.state(of: key) {
    case .pendingDeletion:
      guard draft.inventory.members.isEmpty, draft.inventory.volumeIDs.isEmpty, try context.snapshots().isEmpty else {
        throw Failure(
          "the KMS key \(key) is scheduled for deletion, and the nodes need it to read \(name). Run: aws kms cancel-key-deletion \(options) && "
            + "aws kms enable-key \(options)\nIf the key no longer exists, delete that parameter, and run \(context.script) authority."
        )
      }
      try parameter.checkOwner()
      // This happens if a failed first launch has rolled back.
      let sentence: String = "Delete the CA in \(name), whose KMS key \(key) is deleted, and create a new CA."
      for action: Plan.Action in [.delete, .create] { draft.plan.allow(action, on: [name], sentence) }
    case .disabled:
      throw Failure(
        "the KMS key \(key) is disabled or deleted, so a new instance could not read \(name). Cancel any deletion, then run: aws kms enable-key \(options)"
      )
    case .enabled, .unknown:
      guard draft.classification.state == .new else { return }
      draft.plan.add("Use the existing CA in \(name). The certificates and passwords of an earlier cluster stay valid.")
    }
  }

  private func create(_ parameter: AuthorityParameter, with text: String, in execution: Execution) throws {
    let context: Context = execution.context
    // Refuse before a key is created.
    try execution.plan.require(.create, on: [parameter.name])
    let key: ID<KMSKey> = try parameter.key.provide(in: execution)
    context.console.log("Creating the certificate authority \(parameter.name)")
    try execution.remember([execution.records.fact(.parameter, parameter.name)])
    try context.effects.retrying("InvalidKeyId", "NotFoundException", minutes: 2) {
      try context.aws.createSecret(
        named: parameter.name,
        value: text + "\n",
        key: key,
        description: parameter.key.ownDescription
      )
    }
    try execution.remember([.authority])
    try execution.verify(.authority) {
      try parameter.currentKey() == nil ? "Parameter Store does not list \(parameter.name)" : nil
    }
  }

  private func stepsAfterReplacement(in context: Context) -> String {
    let restart: String = "sudo kafka-node certificates && sudo systemctl restart kafka-node"
    let second: String =
      switch context.cluster.mechanism {
      case "SCRAM-SHA-512": "sudo kafka-node new-passwords"
      case "PLAIN": "sudo kafka-node new-passwords && \(restart)"
      default: "sudo kafka-node user-certificates"
      }
    return """
      To switch to the new CA, run the first command on all nodes at the same time. Once the brokers are up, run the second on each node:
        \(restart)
        \(second)
      Then give the clients their new settings (\(context.script) connect USER).
      """
  }
}
