import Operations
import Platform
import State
import Text

/// What a roll does to a broker that is out of date.
struct BrokerUpdate {
  enum Action: String {
    case replace, restart
    /// Updates the users and ACLs, without a restart.
    case grant
  }

  let broker: Int
  let action: Action
  /// Why the instance is replaced, as a predicate.
  var difference: String?
  /// Whether it is replaced only because its code lacks a fix.
  var isForFix: Bool = false
  /// The compose file that the broker should run.
  let composeFile: ComposeFile
  /// False if the node has the rendered users and ACLs.
  var changesACLs: Bool = true
  /// Brokers that are down go first, and the quorum's leader last.
  var rank: Int = 0
}

/// What the node function `describe_files` has printed.
struct NodeFiles {
  let composeHash: String
  let aclHash: String
  /// The lines that define the quorum, the flush and the users, and those about missing fixes.
  let lines: [String]

  init?(_ text: String) {
    guard text.lines.count >= 2 else { return nil }
    (composeHash, aclHash, lines) = (text.lines[0], text.lines[1], Array(text.lines.dropFirst(2)))
  }

  func lacks(_ marker: String) -> Bool { lines.contains { $0 == "lacks: \(marker)" } }

  /// Whether the node runs the compose file of the update, or one that needs no restart.
  func has(_ file: ComposeFile, of broker: Int, in cluster: ClusterDescription) -> Bool {
    composeHash == file.hash || cluster.accepts(composeHash, for: .composeFile, of: broker)
  }
}

/// Compares running brokers with the rendered files.
struct BrokerUpdates: Planning {
  let draft: Draft
  private let fixes: Fixes
  /// In the order of the roll.
  private(set) var updates: [BrokerUpdate] = []
  /// The brokers that lack a fix, but can't be replaced for it, each with a sentence that says why.
  private(set) var unfixed: [(broker: Int, reason: String)] = []
  /// Of the nodes that have answered.
  private(set) var reports: [NodeFiles] = []

  init(of brokers: [Int], provisioner: any Provisioner, in draft: Draft) throws {
    (self.draft, fixes) = (draft, Fixes(situation: draft.situation, provisioner: provisioner))
    for node in cluster.nodes(of: brokers) {
      if let update: BrokerUpdate = try update(of: member(of: node.broker), as: node) { updates.append(update) }
    }
    updates.sort { ($0.rank, $0.broker) < ($1.rank, $1.broker) }
  }

  private mutating func update(of member: Member, as node: ClusterDescription.Node) throws -> BrokerUpdate? {
    let (broker, rendered): (Int, ComposeFile) = (node.broker, try context.files.composeFile(of: node.broker))
    var replacement: BrokerUpdate = BrokerUpdate(broker: broker, action: .replace, composeFile: rendered)
    replacement.difference = try difference(of: member, as: node)
    // An unreachable instance goes first: after a failed roll, it may never respond.
    guard let files: NodeFiles = try files(on: member, of: broker, isReplaced: replacement.difference != nil) else {
      return replacement
    }
    reports.append(files)
    // Only a stage may change the quorum.
    guard isChangingQuorum || ComposeFile.quorum(in: files.lines) == rendered.quorum else {
      throw Failure(
        "roll cannot change the ZooKeeper servers or KRaft voters that broker \(broker) uses. Follow the steps that render printed (docs/old-releases.md)."
      )
    }
    if replacement.difference == nil, let risks: String = cluster.risks(of: files) {
      if let obstacle: String = try fixes.obstacle(toReplacing: member, of: broker) {
        unfixed.append((broker, "Broker \(broker) still lacks a fix, without which \(risks). \(obstacle)"))
      } else {
        (replacement.difference, replacement.isForFix) = ("lacks a fix, without which \(risks)", true)
      }
    }
    guard
      var update: BrokerUpdate = replacement.difference == nil
        ? inPlaceUpdate(of: broker, from: files, to: rendered) : replacement
    else { return nil }
    guard let rank: Int = try context.answer(to: .printRank(of: broker), from: member).flatMap({ Int($0) }),
      (0...2).contains(rank)
    else { throw Failure("could not check whether broker \(broker) is up. Check \(script) status.") }
    update.rank = rank
    return update
  }

  private func inPlaceUpdate(of broker: Int, from files: NodeFiles, to rendered: ComposeFile) -> BrokerUpdate? {
    let file: ComposeFile = Flush.safeVersion(of: rendered, for: files)
    let changesACLs: Bool = cluster.isSecured && !cluster.accepts(files.aclHash, for: .acls, of: broker)
    guard files.has(file, of: broker, in: cluster) else {
      return BrokerUpdate(broker: broker, action: .restart, composeFile: file, changesACLs: changesACLs)
    }
    guard changesACLs else { return nil }
    func users(in lines: [String]) -> [String] { lines.filter { $0.bytewise.hasPrefix("user ") } }
    // Brokers read the users of SASL/PLAIN only at startup.
    let restarts: Bool =
      cluster.mechanism == "PLAIN" && users(in: files.lines) != users(in: context.files.acls?.lines ?? [])
    return BrokerUpdate(broker: broker, action: restarts ? .restart : .grant, composeFile: file)
  }

  /// Waits for an unreachable node; nil if that is replaced anyway.
  private func files(on member: Member, of broker: Int, isReplaced: Bool) throws -> NodeFiles? {
    let advice: String = "If the instance is broken, run \(script) replace \(broker)."
    var files: NodeFiles?
    try context.wait(advice: advice) {
      let result: ProcessResult = try context.nodes.call(
        .describeFiles(markers: cluster.fixes.map(\.marker)),
        on: member.instance
      )
      files = result.isSuccess ? NodeFiles(result.outputText) : nil
      if files != nil || isReplaced && !result.isRefused { return .done }
      let problem: String = "cannot read the configuration of broker \(broker): \(result.errorText.lastLine)"
      guard result.isUnreachable, !context.options.contains(.dryRun) else { throw Failure("\(problem). \(advice)") }
      return .waiting(problem)
    }
    return files
  }
}
