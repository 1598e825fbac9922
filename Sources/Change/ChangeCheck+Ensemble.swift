import Cluster
import Findings
import Services
import State
import Text

/// A change to the servers in the ZooKeeper ensemble.
///
/// Both lists contain broker ids, ordered by ZooKeeper server id. For example, `[4, 7]` means that server 1 runs on
/// broker 4 and server 2 runs on broker 7.
private struct EnsembleChange {
  let old: [Int]
  let new: [Int]

  /// The ids of the servers that stay on the same node.
  var kept: [Int] { common.filter { old[$0 - 1] == new[$0 - 1] } }
  /// The ids of the servers that move to another node.
  var moved: [Int] { common.filter { old[$0 - 1] != new[$0 - 1] } }
  var added: [Int] { Array((old.count + 1)..<max(old.count, new.count) + 1) }
  var removed: [Int] { Array((new.count + 1)..<max(old.count, new.count) + 1) }
  private var common: Range<Int> { 1..<min(old.count, new.count) + 1 }

  /// Whether every majority of the old servers overlaps every majority of the new servers.
  ///
  /// If the majorities overlap, no restart order can cause a split brain, and every majority includes an up-to-date server.
  ///
  /// A server that moves to another node doesn't count towards an old majority, because it must be stopped on its old
  /// node before it starts on the new one.
  var isSafe: Bool {
    let (ofOld, ofNew) = (old.count / 2 + 1, new.count / 2 + 1)
    if ofOld > old.count - moved.count { return false }
    return max(0, ofOld - removed.count) + max(0, ofNew - moved.count - added.count) > kept.count
  }

  /// A sequence of safe changes from the old ensemble to the new ensemble, or nil if there is none.
  var safeStages: [[Int]]? {
    // Start with a list of stages that each change one server.
    var stages = [old]
    var current = old
    for server in moved {
      var next = current
      next[server - 1] = new[server - 1]
      if !EnsembleChange(old: current, new: next).isSafe {
        // Moving this server in one step would leave too few servers running. Instead, remove servers from the end of
        // the list, up to and including this one. The code below adds them back on their new nodes.
        while current.count >= server {
          current.removeLast()
          stages.append(current)
        }
        break
      }
      current = next
      stages.append(current)
    }
    while current.count > new.count {
      current.removeLast()
      stages.append(current)
    }
    while current.count < new.count {
      current.append(new[current.count])
      stages.append(current)
    }
    // Merge consecutive stages wherever the combined change is still safe.
    var safeStages: [[Int]] = []
    var last = 0
    while last < stages.count - 1 {
      let next = stages.indices.last { $0 > last && EnsembleChange(old: stages[last], new: stages[$0]).isSafe }
      guard let next, !stages[next].isEmpty else { return nil }
      safeStages.append(stages[next])
      last = next
    }
    return safeStages
  }
}

extension ChangeCheck {
  /// Checks a change to the list of ZooKeeper servers.
  ///
  /// Nodes switch to the new list one at a time, so both lists are in use for a while. During that time, the servers
  /// must not form two quorums, or a quorum in which no server has the data.
  ///
  /// If an old server gets the new list before the new servers are followers, a second leader is elected. This was
  /// observed with three and five servers on ZooKeeper 3.4.14, 3.5.9 and 3.8.4.
  mutating func checkEnsemble() {
    if reportServerIDs() { return }
    let change = ensembleChange()
    if change.old == change.new || change.old.isEmpty { return }
    guard change.isSafe else { return reportUnsafe(change) }
    let steps = steps(change)
    take(steps, for: Self.ensemble, of: Set(change.old + change.new))
    diagnostics.warning(
      .ensembleChanged,
      "the ZooKeeper ensemble changes from \(servers(change.old)) to \(servers(change.new))",
      at: serviceMark(.zookeeper),
      help: "follow the steps below in order to avoid splitting the ensemble"
        + (cluster.hasVolumeIdentity ? "; do not use an instance refresh, which chooses its own order" : ""),
      notes: notes(of: steps)
    )
  }

  private func ensembleChange() -> EnsembleChange {
    func servers(_ nodes: [NodeFacts]) -> [Int: Int] {
      Dictionary(nodes.compactMap { node in node.zooKeeperServer.map { ($0, node.id) } }) { first, _ in first }
    }
    let (old, new) = (servers(before.nodes), servers(after))
    let size = before.nodes.map(\.ensembleSize).max() ?? 0
    return EnsembleChange(
      old: (1..<size + 1).map { old[$0] ?? Self.gone },
      new: (1..<new.count + 1).map { new[$0] ?? Self.gone }
    )
  }

  /// A placeholder for a server whose node is missing from the previous render.
  private static let gone = -1

  private func servers(_ nodes: [Int]) -> String { "\(nodes.count) \(nodes.count == 1 ? "server" : "servers")" }

  private mutating func reportUnsafe(_ change: EnsembleChange) {
    func on(_ nodes: [Int]) -> String { "`on: [\(nodes.map(String.init).joined(separator: ", "))]`" }
    let safeStages = change.safeStages ?? []
    var help: [String] = []
    if let next = safeStages.first {
      let isListed = cluster.services.contains { $0.mark != nil }
      let setting =
        isListed ? "\(on(next)) for `zookeeper` under `services`" : setting(.zookeeper, on: next.map(String.init))
      help.append("set \(setting) first")
    }
    if !change.old.contains(Self.gone) { help.append("to keep the current ensemble, set \(on(change.old))") }
    diagnostics.error(
      .unsafeEnsembleChange,
      "the ZooKeeper ensemble can't safely change from \(servers(change.old)) to \(servers(change.new)) in one step "
        + "(servers in common: \(change.kept.count)). The old and new servers could form separate quorums",
      at: serviceMark(.zookeeper),
      help: help.isEmpty ? "change fewer servers at a time" : help.joined(separator: "; "),
      notes: notes(
        of: safeStages.map { nodes in
          "set \(on(nodes)), run `render`, and follow the steps that it prints. Then wait until "
            + "\(nodes.count == 1 ? Self.standalone : Self.hasLeader) in the output of: docker exec zookeeper \(modeCommand)"
        }
      )
    )
  }

  /// Reports each node whose ZooKeeper server id would change, and returns whether there is any.
  ///
  /// Such a server would start with data that belongs to another server id.
  private mutating func reportServerIDs() -> Bool {
    var isAny = false
    for (before, after) in pairs {
      guard let server = before.zooKeeperServer, let other = after.zooKeeperServer, server != other else { continue }
      isAny = true
      diagnostics.error(
        .serverIDChanged,
        "node \(after.id) would become ZooKeeper server \(other), but it holds the data of server \(server)",
        at: serviceMark(.zookeeper),
        help: "keep the order of `services.zookeeper.on`, and add new servers at the end",
        notes: [
          Diagnostic.Note(
            "the previous render set the server id here",
            at: before.variable("ZOOKEEPER_SERVER_ID", of: .zookeeper)?.mark
          )
        ]
      )
    }
    return isAny
  }

  // MARK: Steps

  private static let standalone = "the server reports `Mode: standalone`"
  private static let hasLeader = "one server reports `Mode: leader` and the rest report `Mode: follower`"

  /// The command that prints a ZooKeeper server's mode (leader, follower or standalone) when run in the server's container.
  private var modeCommand: String {
    Service.zooKeeperMode(port: cluster.plainZooKeeperPort)
  }

  /// The steps that deploy the new files to the nodes in a safe order.
  private func steps(_ change: EnsembleChange) -> [String] {
    var steps = [
      "check each server's mode, now and in later steps, with: docker exec zookeeper \(modeCommand); continue when "
        + (change.old.count == 1 ? Self.standalone : Self.hasLeader)
    ]
    for server in change.moved {
      steps += [
        "\(removalStep(server, change)); then check the remaining servers until \(Self.hasLeader)",
        "deploy the new files to broker \(change.new[server - 1]), and wait until it reports `Mode: follower`",
      ]
    }
    for server in change.removed.reversed() {
      let keepsQuorum = server - 1 > change.old.count / 2
      steps.append(
        removalStep(server, change)
          + (keepsQuorum
            ? "; then check the remaining servers until \(Self.hasLeader)"
            : "; ZooKeeper is unavailable from now until the last step is done")
      )
    }
    for server in change.added {
      let ask =
        change.old.count == 1
        ? "but do not wait for its ZooKeeper server to report a mode" : "and wait until it reports `Mode: follower`"
      steps.append("deploy the new files to broker \(change.new[server - 1]), \(ask)")
    }
    let kept = change.kept.map { String(change.new[$0 - 1]) }
    if kept.count == 1 {
      return steps + [
        "deploy the new files to broker \(kept[0]), and wait until \(change.new.count == 1 ? Self.standalone : Self.hasLeader)"
      ]
    }
    // Tell the user if restarting one server would break the quorum. ZooKeeper needs a majority of the old servers to be running.
    let pause =
      min(change.old.count, change.new.count) > change.old.count / 2 + 1
      ? "" : "; ZooKeeper is unavailable while each one restarts"
    return steps + [
      "deploy the new files to the followers among brokers \(listed(kept)), one at a time, "
        + "and wait until each reports `Mode: follower` again\(pause)",
      "deploy the new files to the leader last",
    ]
  }

  /// The step that permanently removes a ZooKeeper server, so that it can't come back while the new servers are running.
  private func removalStep(_ server: Int, _ change: EnsembleChange) -> String {
    let node = change.old[server - 1]
    return node == Self.gone
      ? "make sure that server \(server) and its node are permanently shut down"
      : "deploy the new files to broker \(node), which removes server \(server)"
  }
}
