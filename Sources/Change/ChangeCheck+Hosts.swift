import Catalog
import Cluster
import Findings
import Services
import State
import Text

/// Checks changes to host names and addresses.
///
/// During a rollout, updated nodes use the new names and addresses while the other nodes still use the old ones.
extension ChangeCheck {
  mutating func checkHosts() {
    checkHostedZone()
    if before.nodes.count < 2 { return checkName() }
    checkNames()
    checkAddresses()
  }

  /// Warns if the host name changes in a single-broker cluster.
  ///
  /// The broker then advertises the new name to every client, so clients must be able to resolve that name.
  private mutating func checkName() {
    guard let pair = pairs.first, let old = pair.before.host, let new = pair.after.host, old != new else { return }
    let step = "make both \(old) and \(new) resolve to the node until every client uses the new name"
    order.preparations.append(step)
    diagnostics.warning(
      .renamedHost,
      "host \(old) is renamed to \(new), and the broker will direct all clients to the new name",
      at: nodesMark,
      help: step
    )
  }

  /// The instruction that tells the user when to move on to the next node.
  private static let isUp = "continue when `sudo kafka-node status` on that node shows that its broker is up"

  /// Checks a change of Route 53 hosted zone.
  ///
  /// During the change, old instances write their DNS records to the old zone, and new instances write to the new zone.
  /// Lookups in the VPC use only one of the zones, so they would miss some of the DNS records.
  private mutating func checkHostedZone() {
    guard let old = before.hostedZone, old != cluster.hostedZone else { return }
    guard let new = cluster.hostedZone else {
      return reportSteps(
        "the hosted zone",
        .hostedZoneChanged,
        "new instances would no longer register their addresses in hosted zone \(old), where other hosts look them up",
        [
          "replace the instances one at a time, and update each node's DNS record in \(old) yourself; \(Self.isUp)"
        ]
      )
    }
    reportSteps(
      "the hosted zone",
      .hostedZoneChanged,
      "new instances would register their addresses in hosted zone \(new), while existing instances still use \(old)",
      [
        "copy the nodes' DNS records from \(old) to \(new)",
        "replace the instances one at a time, and also update each node's DNS record in \(old); \(Self.isUp)",
        "delete the DNS records in \(old) once nothing uses that zone",
      ]
    )
  }

  /// Checks a change of host names.
  ///
  /// Until all nodes are replaced, old nodes know only the old names and new nodes know only the new names. The two
  /// sets of nodes must still reach each other to form a quorum.
  private mutating func checkNames() {
    let renamed = pairs.compactMap { before, after -> (id: Int, old: String, new: String)? in
      guard let old = before.host, let new = after.host, old != new else { return nil }
      return (after.id, old, new)
    }
    guard let first = renamed.first else { return }
    if let (id, _, name) = renamed.first(where: { node in
      before.nodes.contains { $0.id != node.id && $0.host == node.new }
    }) {
      diagnostics.error(
        .renamedHost,
        "\(name) would become the name of node \(id), but nodes that are not yet updated still use this name for a different node",
        at: nodesMark,
        help: "choose host names that no node in this cluster has used"
      )
      return
    }
    if cluster.isSecured {
      diagnostics.error(
        .renamedHost,
        "host \(first.old) can't be renamed to \(first.new) in a rolling change, "
          + "because the nodes' certificates contain their current names",
        at: nodesMark,
        help: "keep the current host names, or \(allAtOnce)"
      )
      return
    }
    reportSteps(
      "the host names",
      .renamedHost,
      "host \(first.old) is renamed to \(first.new). Both names are in use until every node is replaced",
      [
        "point each new name at its node's current address; for example, \(first.new) at the address of \(first.old)",
        "replace the instances one at a time, and point each node's old and new name at its new address; \(Self.isUp)",
        "remove the old names once no client uses them",
      ]
    )
  }

  /// Checks changes to the nodes' fixed IP addresses.
  ///
  /// The addresses are written into each node's compose file, where they take precedence over DNS.
  private mutating func checkAddresses() {
    if cluster.nodes.contains(where: { $0.address != nil }), before.nodes.allSatisfy(\.addresses.isEmpty) {
      diagnostics.warning(
        .addressChanged,
        "the nodes would connect to each other at the addresses in the profile instead of using DNS",
        at: nodesMark,
        help: "check that these are the instances' current addresses"
      )
    }
    // Read only two compose files. Each lists the address of every node but its own, so any two cover all the nodes.
    let known = before.nodes.prefix(2).flatMap(\.addresses)
    let old = Dictionary(known.map { ($0.host, $0.address) }) { first, _ in first }
    let next = Dictionary(cluster.nodes.map { ($0.id, $0.address) }) { first, _ in first }
    let moved = pairs.compactMap { pair -> (id: Int, old: String, new: String?)? in
      guard let host = pair.before.host, let old = old[host] else { return nil }
      let new = next[pair.after.id] ?? nil
      return old == new ? nil : (pair.after.id, old, new)
    }
    guard let first = moved.first else { return }
    if cluster.delivers(.terraform) && before.makers.contains(.terraform) {
      diagnostics.error(
        .addressChanged,
        "the address of node \(first.id) would change from \(first.old), "
          + "but Terraform can't detach that network interface from a running instance",
        at: nodesMark,
        help: "keep the address, or add a broker with a new id at the new address and move the partitions to it"
      )
      return
    }
    if moved.allSatisfy({ $0.new == nil }) {
      reportSteps(
        "the addresses",
        .addressChanged,
        "this change switches the nodes from fixed addresses to DNS. Each running node keeps using the fixed addresses until you update it",
        [
          "make each node's host name resolve to its current address",
          "on one node at a time, copy its new docker-compose.yml to /etc/kafka-node/docker-compose.yml "
            + "and run `sudo systemctl restart kafka-node`; \(Self.isUp)",
          "do not replace any instance until all nodes are updated. From then on, update DNS after each replacement",
        ]
      )
    } else if moved.count == 1, let new = first.new {
      // The steps of a zone change include the address.
      let zones = pairs.filter { $0.after.id == first.id }.flatMap { [$0.before, $0.after] }.map(\.zone)
      if allowedZoneChanges.contains(String(first.id)), zones[0] != zones[1] { return }
      reportSteps(
        "the addresses",
        .addressChanged,
        "node \(first.id) would move to \(new), but the other nodes will keep connecting to \(first.old) until you update them",
        [
          "replace the instance of broker \(first.id)",
          "deploy the new files to the other brokers, one at a time; writes may stall while each one restarts",
        ]
      )
    } else {
      diagnostics.error(
        .addressChanged,
        "nodes \(listed(moved.map { String($0.id) })) would change address at the same time, "
          + "and nodes that are not yet updated would keep connecting to the old addresses",
        at: nodesMark,
        help:
          "change the `address` of one node at a time. After each change, run `render` and follow the steps that it prints"
      )
    }
  }

  private mutating func reportSteps(_ what: String, _ id: Diagnostic.ID, _ message: String, _ steps: [String]) {
    let isPrepared = steps.count > 2
    take(Array(steps.dropFirst(isPrepared ? 1 : 0)), after: isPrepared ? [steps[0]] : [], for: what)
    diagnostics.warning(
      id,
      message,
      at: nodesMark,
      help: "follow the steps below in order so that the nodes can always reach each other",
      notes: notes(of: steps)
    )
  }
}
