import AWS
import Bootstrap
import Operations
import Platform
import Text

/// Revokes the users and ACLs that the profile has dropped.
///
/// Those that were made by hand are in no node's list, so they stay.
struct Revocation {
  /// The grants of the rendered files.
  private let kept: Set<String>
  let dropped: [String]

  /// Nil unless the cluster is secured.
  init?(planningIn draft: Draft) throws {
    let context: Context = draft.context
    guard let acls: String = context.files.acls else { return nil }
    kept = Set(try Self.grants(in: acls, context: context))
    let granted: [String] = try draft.inventory.runningBrokers.flatMap { member in
      let listed: [String] = try context.answer(to: .printGrants, from: member)?.lines ?? []
      // The roll replaces a node that doesn't respond, and `apply` then reads its volume too.
      return try listed.isEmpty
        ? Self.grants(in: Self.launchedACLs(of: member, context: context), context: context) : listed
    }
    dropped = Set(granted).subtracting(kept).sorted()
    for grant in dropped { draft.plan.add("REVOKE, because the profile no longer has it: \(grant)") }
    if !dropped.isEmpty { draft.plan.ask("Clients that use these users or ACLs will be cut off. Revoke them?") }
  }

  /// Runs the nodes' own function, so that both sides write a grant alike.
  private static func grants(in acls: String, context: Context) throws -> [String] {
    let script: String = "\(StepFile.splitAcls.text)\nsplit_acls"
    return String(
      decoding: try context.effects.output(of: "bash", ["-c", script], input: acls.asUnixFile),
      as: UTF8.self
    ).lines
  }

  /// The list in the instance's user-data, or in its bundle if that is still stored.
  private static func launchedACLs(of member: Member, context: Context) throws -> String {
    let userData: UserData = try context.userData(of: member.id)
    if let acls: String = userData.file(named: "acls") { return acls }
    let commands: [Substring] =
      try Bundle.text(of: userData, in: context)?.bytewise.split(separator: "  printf %s '") ?? []
    let end: String = "' > '/etc/kafka-node/acls'"
    return commands.first { $0.bytewise.contains(end) }.map { String($0.prefix(before: end)) } ?? ""
  }

  /// Must precede whatever can replace the instances of these brokers, by default all, or their lists of ACLs.
  static func saveGrants(of brokers: [Int]? = nil, in execution: Execution) throws {
    guard execution.cluster.isSecured else { return }
    try execution.context.call(
      .recordGrants,
      on: brokers?.compactMap(execution.inventory.runningMember) ?? execution.inventory.runningBrokers
    )
  }

  func apply(in execution: Execution) throws {
    let (context, members): (Context, [Member]) = (execution.context, execution.inventory.runningBrokers)
    let advice: String = "Run \(context.script) roll again."
    if !dropped.isEmpty {
      context.console.log("Revoking the users and ACLs that the profile no longer has")
      for member in members {
        try context.relay(.revoke(dropped), on: member, orFail: "the revocation failed. \(advice)")
      }
      for member in members {
        try context.relay(.forget(dropped), on: member, orFail: "could not update \(member.id). \(advice)")
      }
    }
    let granted: [String] = try context.outputs(of: .printGrants, on: members) {
      "could not read the users and ACLs on \($0.id). \(advice)"
    }.flatMap(\.lines)
    let left: [String] = Set(granted).subtracting(kept).sorted()
    guard left.isEmpty else {
      throw Failure(
        "the plan could not read these, which the profile no longer has, so they are still in effect: \(left.joined(by: ";")). \(advice)"
      )
    }
  }
}
