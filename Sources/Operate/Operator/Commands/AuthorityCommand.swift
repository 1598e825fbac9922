import AWS
import Operations

/// Creates the certificate authority (CA) in Parameter Store, unless it exists.
struct AuthorityCommand: ChangingCommand {
  var needs: Needs { Needs(unattended: [.pasted, .similar, .unused]) }

  func plan(in draft: Draft) throws -> Work {
    let context: Context = draft.context
    guard let authority: AuthorityChanges = try AuthorityChanges(planningIn: draft) else {
      throw UsageError(message: "the cluster has no CA in Parameter Store", command: .authority)
    }
    try authority.checkMatchesFirstBroker(in: draft)
    if authority.replacesDeletedCA {
      draft.plan.note("The CA of the running brokers has been deleted.")
      draft.plan.ask("Create a new CA? All nodes and clients must then switch to it.", answeredBy: nil)
    }
    let bundle: Bundle? = Bundle(in: context)
    try bundle?.addUpload(to: &draft.plan)

    return { execution in
      try bundle?.upload()
      try authority.apply(in: execution)
      if authority.replacesDeletedCA { context.console.log(stepsAfterReplacement(in: context)) }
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
