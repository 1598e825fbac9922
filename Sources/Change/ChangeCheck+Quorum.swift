import Cluster
import Findings
import Services
import State
import Text

/// Checks changes to the KRaft quorum.
extension ChangeCheck {
  /// Rejects changes to KRaft node ids, roles and voters, which are fixed when the storage is formatted.
  ///
  /// There is one exception: with a dynamic quorum, a broker can gain the controller role.
  mutating func checkQuorum(from first: NodeFacts, to next: NodeFacts) {
    for (before, after) in pairs {
      for service in [Service.broker, .controller] {
        for (name, noun) in [("KAFKA_NODE_ID", "node id"), ("KAFKA_PROCESS_ROLES", "role")] {
          guard let old = before.variable(name, of: service), let new = after.variable(name, of: service),
            old.text != new.text, !(cluster.hasDynamicQuorum && old.text == "broker")
          else { continue }
          reportQuorum(
            "the \(noun) of `\(service.name)` on node \(after.id) would change from \(old.text) to \(new.text), "
              + "but the old value is stored on the node's data volume",
            old
          )
        }
      }
    }
    if cluster.hasDynamicQuorum, let node = pairs.first(where: { $0.before.isController && !$0.after.isController }),
      let old = node.before.variable("KAFKA_NODE_ID", of: .controller)
    {
      reportQuorum("the controller on node \(node.after.id) can't be removed from the quorum", old)
    }
    if let old = first.variable(KRaft.voters), let new = next.variable(KRaft.voters), ids(of: old) != ids(of: new) {
      func list(_ voters: NodeFacts.Variable) -> String { "[\(ids(of: voters).joined(separator: ", "))]" }
      reportQuorum(
        "the controller quorum can't be changed: its node ids are \(list(old)), and this profile would make them \(list(new))",
        old
      )
    }
  }

  private mutating func reportQuorum(_ message: String, _ old: NodeFacts.Variable) {
    let hasGrown = after.count > before.nodes.count && !before.nodes.contains { $0.running.contains(.controller) }
    let controllers = before.nodes.filter { $0.running.contains(.controller) }.map { String($0.id) }
    let voters = before.nodes.first?.variable(KRaft.voters).map(ids) ?? []
    diagnostics.error(
      .quorumChanged,
      message,
      at: serviceMark(.controller),
      help: controllers.isEmpty || controllers.count < voters.count
        ? "\(hasGrown ? "add fewer nodes, so that the number of controllers does not change" : "keep the current controller nodes"), or create a new cluster"
        : "set \(setting(.controller, on: controllers)) to keep the current controllers",
      notes: [Diagnostic.Note("the previous render set the value here", at: old.mark)]
    )
  }

  /// The YAML that the user should add to the profile to run a service on the given nodes.
  ///
  /// If the profile has no `services` yet, the YAML also lists the default services. Otherwise adding `services` would remove them.
  func setting(_ service: Service, on ids: [String]) -> String {
    let own = "\(service.name): {on: [\(ids.joined(separator: ", "))]}"
    if cluster.services.contains(where: { $0.mark != nil }) { return "`\(own)` under `services`" }
    let others = cluster.services.map(\.facts.service.name).filter { $0 != service.name }.map { ", \($0): " }
    return "`services: {\(own)\(others.joined())}`"
  }

  /// The ids in a list of voters, whose items are ID@HOST:PORT.
  private func ids(of voters: NodeFacts.Variable) -> [String] {
    voters.text.split(at: ",").map { String($0.before("@")) }.sorted()
  }
}
