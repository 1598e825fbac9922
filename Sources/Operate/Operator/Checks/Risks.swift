import AWS
import Operations
import State
import Text
import YAML

/// Plans the consequences of new files that can lose data, widen access or cut clients off.
struct Risks: Planning {
  let draft: Draft

  /// Those of new launch templates, which any replacement instance would have.
  func planDeployment() throws {
    guard inventory.hasVolumesOrInstances, !draft.isRevision else { return }
    let node: ClusterDescription.Node = cluster.nodes[0]
    let deployed: UserData = try nextVersion(of: node)?.userData ?? UserData("")
    if try deployed.hash == context.files.userData(of: node).hash { return }
    if let file: ComposeFile = try deployed.composeFile(of: node.broker)
      ?? inventory.members.firstResult(of: composeFile)
    {
      try planSettings(of: node.broker, from: file)
    } else if context.command != .restore, classification.state == .launched,
      try !history.hasRecorded(context.retention())
    {
      draft.plan.note(
        "Nothing shows how long the data volumes have kept their records and offsets. Kafka will DELETE those that the rendered files do not keep."
      )
      askAboutDeletion()
    }
    // The list may be in the bundle.
    if let acls: String = deployed.file(named: "acls") {
      planACLs(from: acls)
    } else {
      try inventory.runningBrokers.first.map(planACLs(on:))
    }
  }

  /// A node that is down can't show its file, so its user-data does.
  private func composeFile(on member: Member) throws -> ComposeFile? {
    guard let broker: Int = member.broker else { return nil }
    return try context.answer(to: .printComposeFile, from: member).flatMap { $0.isEmpty ? nil : ComposeFile($0) }
      ?? context.userData(of: member.id).composeFile(of: broker)
  }

  func planSettings(of broker: Int, from old: ComposeFile) throws {
    guard old.hasBroker else { return }
    let risks: BrokerRisks = BrokerRisks(from: old, to: try context.files.composeFile(of: broker))
    (risks.deletions + risks.others).forEach(draft.addRisk)
    if !risks.deletions.isEmpty { askAboutDeletion() }
  }

  func planACLs(on member: Member) throws {
    guard context.files.acls != nil else { return }
    guard let old: String = try context.answer(to: .printACLs, from: member) else {
      return draft.addRisk(
        "The users and ACLs on \(member.id) cannot be read, so this plan does not show who gets access."
      )
    }
    planACLs(from: old)
  }

  /// A cluster without a list has no ACLs, so any list narrows access.
  private func planACLs(from old: String) {
    let known: Set<String> = Set(old.lines)
    guard !known.isEmpty, let new: String = context.files.acls else { return }
    let users: [Substring] = new.lines.filter { !known.contains($0) }.compactMap { line in
      let principal: Substring? = line.removingPrefix("user ") ?? line.removingPrefix("--allow-principal ")
      return principal.map { ($0.removingPrefix("User:CN=") ?? $0.removingPrefix("User:") ?? $0).prefix(before: " ") }
    }
    if users.isEmpty { return }
    draft.addRisk("These users GET ACCESS that they do not have now: \(Set(users).sorted().joined(by: " ")).")
  }

  /// `days` is nil for a policy to which somebody has given other rules, which may keep snapshots longer.
  func planBackups(keptFor days: Int?) {
    guard let wanted: Int = cluster.resources.backups?.days, days ?? .max > wanted else { return }
    let old: String = days?.description ?? "following the policy's edited rules"
    draft.addRisk("DELETE backups after \(wanted) days instead of \(old).")
    askAboutDeletion()
  }

  /// `attached` has the ARNs of the managed policies that the nodes have.
  func planPolicies(beyond attached: [String]) {
    for arn in cluster.resources.managedPolicies where !attached.contains(arn) {
      draft.addRisk("The nodes GET ACCESS to AWS through the policy \(arn).")
    }
  }

  func planOpening(of port: Int, to source: String) { draft.addRisk("OPEN port \(port) to \(source).") }

  /// If the profile names no clients, the files may merely lack what an earlier output directory had.
  func planClosing(of port: Int, to source: String) {
    guard cluster.lifecycle.clientPorts.contains(port) else { return }
    draft.plan.add("CLOSE port \(port) to \(source).")
    let isChosen: Bool = cluster.lifecycle.namesClients || context.command == .restore
    if !isChosen {
      console.logOnce(
        "The profile does not say who may connect. To keep your clients, list them under network.clients, and render again."
      )
    }
    draft.plan.ask(
      "Clients that connect from there will be cut off. Close these ports?",
      answeredBy: isChosen ? .yes : nil
    )
  }

  /// `restore` has had its yes, and must not wait for another while Kafka is down.
  private func askAboutDeletion() {
    if context.command != .restore { draft.plan.ask("Delete the records, offsets or backups that the plan lists?") }
  }
}

extension Context {
  /// The history's line for the rendered files.
  ///
  /// Existing histories hold the hash of exactly this text, so its format must not change.
  func retention() throws -> History.Fact {
    let variables: [Mapping.Entry] =
      try files.composeFile(of: cluster.brokers[0]).document["services", "broker", "environment"]?.mapping?.entries
      ?? []
    let settings: [String] = variables.filter {
      Pattern("^KAFKA_(LOG_RETENTION|LOG_CLEANUP|OFFSETS_RET)").matches($0.key)
    }
    .map { "\($0.key.removingPrefix("KAFKA_") ?? "")\t\($0.value.text ?? "")\n" }
    return .retention(AcceptedHashes.hash(of: Array(settings.joined().utf8)))
  }
}
