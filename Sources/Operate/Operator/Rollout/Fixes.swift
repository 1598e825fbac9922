import AWS
import Operations
import State
import Text

/// Decides whether a roll may replace an instance only because it lacks a fix that protects data.
struct Fixes: Situated {
  let situation: Situation
  let provisioner: any Provisioner

  /// Why it may not, and what to do instead.
  func obstacle(toReplacing member: Member, of broker: Int) throws -> String? {
    // A growth updates the first broker only after the others have its data. A pinned protocol version is raised in a second stage.
    let isInStage: Bool = !records.hasReached(.done) && cluster.stage?.name != StageKind.addNodes.rawValue
    if isInStage || cluster.lifecycle.isBetweenStages || cluster.isUpgradingWithPinnedProtocol {
      return "When the last stage of the current change is done, run \(script) roll again."
    }
    if try changesAddress(of: broker) {
      return "A new instance gets a new address. When you can update your clients, run \(script) replace \(broker)."
    }
    if try containersUseRole(on: member.instance) {
      return
        "The containers on \(member.id) can use its IAM role, which a new instance blocks. If they need it, set instance.metadata_hop_limit "
        + "to 2, render, and run \(script) roll. Otherwise run \(script) replace \(broker)."
    }
    do {
      try checkHasVolume(broker)
      try checkIsReplaceable(broker)
      try Successors(draft: Draft(in: situation, needs: Needs()), provisioner: provisioner).check([broker])
      // The deployment updates every other launch template.
      try checkTemplatesHaveFixes(of: nodesWithOwnTemplate(among: [broker]).map(\.broker))
      return nil
    } catch let failure as Failure {
      return "It cannot be replaced now: \(failure.message.lastLine) Then run \(script) roll again."
    }
  }

  /// Whether the containers of a secured node may use its role, although the profile doesn't allow that.
  private func containersUseRole(on instance: Instance) throws -> Bool {
    guard cluster.isSecured, try context.files.hopLimit(of: cluster) == 1 else { return false }
    return instance.metadataOptions?.hopLimit != 1 || instance.metadataOptions?.requiresTokens == false
  }
}

extension Situated {
  /// Throws unless each broker's next instance would get all fixes.
  ///
  /// The launch hash doesn't cover them.
  func checkTemplatesHaveFixes(of brokers: [Int]) throws {
    for node in cluster.nodes(of: brokers) {
      let code: String = try deployedCode(of: node) ?? ""
      guard cluster.fixes.contains(where: { !code.bytewise.contains($0.marker) }) else { continue }
      throw Failure(
        "the launch template of broker \(node.broker) lacks the fix too. Paste \(context.directory.path(of: "\(node.directory)/\(cluster.launch.userDataFile)")) "
          + "into a new version, and select that version in the Auto Scaling group."
      )
    }
  }
}

extension ClusterDescription {
  /// What can happen without the fixes that a node lacks; nil if it has all.
  func risks(of files: NodeFiles) -> String? {
    let risks: [String] = fixes.filter { files.lacks($0.marker) }.map(\.risk)
    return risks.isEmpty ? nil : risks.joined(separator: "; ")
  }
}
