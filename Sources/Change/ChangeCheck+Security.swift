import Catalog
import Cluster
import Findings
import Services
import State
import Text

/// Checks changes between a plaintext and a secured cluster, in either direction.
extension ChangeCheck {
  /// Checks that brokers with the old and the new configuration can connect to each other during a rollout.
  ///
  /// Each broker uses the inter-broker listener from its own compose file, so changing that listener could split the
  /// cluster. Tested with three nodes and a running producer on Confluent Platform 5.3.1, 7.9.0 and 8.3.0.
  mutating func checkSecurity(from first: NodeFacts, to next: NodeFacts) {
    guard let old = first.interBrokerListener, let new = next.interBrokerListener else { return }
    let mark = cluster.security?.mark ?? cluster.listeners.first?.securityProtocol.mark ?? cluster.mark
    let areCompatible = isCompatible(first.listeners[new.name], new) && isCompatible(next.listeners[old.name], old)
    if before.nodes.count > 1 && !areCompatible {
      let hasBoth = first.protocols.values.contains(SecurityProtocol.ssl.rawValue)
      let isSecuredNow = cluster.isSecured && old.text == SecurityProtocol.plaintext.rawValue
      let (here, there) =
        old.name == new.name && old.text == new.text ? ("port \(new.port)", "port \(old.port)") : (new.text, old.text)
      diagnostics.error(
        .splitBrokers,
        "the inter-broker listener would change from `\(old.name)` (\(there)) to `\(new.name)` (\(here)), so brokers "
          + "would lose contact with each other during a rolling change",
        at: mark,
        help: old.text == new.text
          ? listenerChangeHelp(from: old, to: new)
          : isSecuredNow
            ? "set `plaintext: \((hasBoth ? PlaintextUse.clients : .everybody).rawValue)` under `security` first, and "
              + "follow these steps. docs/secure.md has the details, and also shows how to switch all nodes at once"
            : first.protocols.values.contains(SecurityProtocol.plaintext.rawValue)
              ? "set `security: {plaintext: \(PlaintextUse.everybody.rawValue)}` first, and \(Self.newFiles)"
              : first.isSecured
                ? "set `security: {plaintext: \(PlaintextUse.clients.rawValue)}` first, and \(Self.newFiles)"
                : allAtOnce,
        notes: [Diagnostic.Note("the previous render set the listener here", at: old.mark)]
          + (isSecuredNow ? notes(of: securingStages) : [])
      )
      return
    }
    beginning = beginning ?? securingStage(from: first, to: next)
    if !first.isSecured, cluster.sharesAuthority {
      order.preparations.append(
        "create the cluster's certificate authority (CA), as described in \(before.folder)/README.md"
      )
    }
    if first.isSecured && !cluster.isSecured && !first.protocols.values.contains(SecurityProtocol.plaintext.rawValue) {
      warnAboutRemovedSecurity(at: mark)
    }
    checkMechanism(from: first, to: next, at: mark)
    checkClientPorts(from: first, to: next)
    let isFullySecured = cluster.isSecured && cluster.security?.plaintext == nil
    // Skip the controllers' listener, which has no advertised port, and the tunnel's, which follows the client listener.
    let changes = first.listeners.values.contains {
      !$0.port.isEmpty && $0.name != Listener.tunnelName && $0.text != next.protocols[$0.name]
    }
    guard isFullySecured, changes else { return }
    let hasCertificates = cluster.security?.mechanism == .certificates
    diagnostics.warning(
      .clientsNeedPasswords,
      "clients without a user name and \(hasCertificates ? "certificate" : "password") will no longer be able to "
        + "connect",
      at: mark,
      help: "give every client its credentials (see the cluster's README) "
        + (before.nodes.count > 1
          ? "before you update any node" : "after you update the node, which creates the credentials")
    )
    // Tell the user to add the ZooKeeper ACLs by hand. `roll` adds them only in a staged rollout, and a single node is
    // secured in one step.
    if cluster.mode == .zookeeper, !first.isSecured {
      addOrderedChange(Self.security)
      order.ends.append(addZooKeeperACLs)
    }
  }

  private func securingStage(from first: NodeFacts, to next: NodeFacts) -> StageKind? {
    switch (first.securingProgress, next.securingProgress) {
    case (0, 1): .addTLS
    case (1, 2): .useTLS
    case (1...2, 3): .closePlaintext
    case (let old, let new): new < old ? .openPlaintext : nil
    }
  }

  /// Warns that the change turns off security.
  ///
  /// Only a single-node cluster can turn it off in one step.
  private mutating func warnAboutRemovedSecurity(at mark: SourceMark?) {
    let ports = cluster.openings.map { "\($0.port)" }
    diagnostics.warning(
      .plaintextOpen,
      "this change removes the cluster's security: anyone who can reach port \(listed(ports, "or")) would have full access "
        + "without encryption",
      at: mark,
      help: "keep `security` in the profile"
    )
  }

  /// Whether the old and the new configuration of a listener are compatible.
  ///
  /// The security protocols must match. With a generated security group, the ports must match too, because it can't
  /// allow the old and the new port at once.
  private func isCompatible(_ other: NodeFacts.Listener?, _ listener: NodeFacts.Listener) -> Bool {
    other?.text == listener.text && (other?.port == listener.port || !cluster.makesSecurityGroup)
  }

  /// Instructions for changing the inter-broker listener in stages, so that any two brokers always have a listener in common.
  private func listenerChangeHelp(from old: NodeFacts.Listener, to new: NodeFacts.Listener) -> String {
    let what =
      old.name == new.name
      ? "a listener with a new name and port \(new.port)" : "`\(new.name)`, on a separate port,"
    return "first add \(what) at the end of `listeners`, and \(Self.newFiles). "
      + "Then move the new listener to the top and deploy again. Finally, remove `\(old.name)`"
  }

  /// Warns about removed ports, which clients may still have in their configuration.
  private mutating func checkClientPorts(from first: NodeFacts, to next: NodeFacts) {
    let open = next.listeners.values.map(\.port)
    let gone = first.listeners.values.filter { listener in
      !open.contains(listener.port) && first.publishes(Int(listener.port) ?? 0)
        // Skip plaintext listeners in a secured cluster: `checkSecurity` already warns that their clients need credentials.
        && !(cluster.isSecured && listener.text == SecurityProtocol.plaintext.rawValue)
    }.map(\.port).sorted()
    if gone.isEmpty { return }
    diagnostics.warning(
      .clientPortGone,
      "clients that use port \(listed(gone)) will no longer be able to connect",
      at: cluster.listeners.first?.port.mark ?? cluster.mark,
      help: "first add the new listener; remove the old listener once every client uses the new port"
    )
  }

  /// Warns about removed SASL mechanisms, which clients may still have in their configuration.
  private mutating func checkMechanism(from first: NodeFacts, to next: NodeFacts, at mark: SourceMark?) {
    let name = "KAFKA_SASL_ENABLED_MECHANISMS"
    let new = next.variable(name)?.text.split(at: ",") ?? []
    let gone = (first.variable(name)?.text.split(at: ",") ?? []).filter { !new.contains($0) }
    if gone.isEmpty || new.isEmpty { return }
    diagnostics.warning(
      .clientsNeedPasswords,
      "clients that authenticate with \(listed(gone.map(String.init))) will no longer be able to connect",
      at: mark,
      help: "once the nodes are updated, give the clients the new settings from the cluster's README"
    )
  }

  /// Checks whether brokers can still use ZooKeeper after they stop authenticating to it.
  ///
  /// Only authenticated brokers can change znodes that are protected by ACLs. Unauthenticated brokers exit with
  /// `NoAuth`. This behaviour and the steps in `removeZooKeeperACLs` were tested with Kafka 2.3.1 and 3.9.2.
  mutating func checkZooKeeperAuthentication(from first: NodeFacts) -> Bool {
    let logsIn = cluster.isSecured && cluster.security?.plaintext != .everybody
    let options = first.variable("KAFKA_OPTS")?.text ?? ""
    if logsIn || !options.includes(Certificate.loginOption) || options.includes("zookeeper.sasl.client=false") {
      return true
    }
    if first.variable("KAFKA_ZOOKEEPER_SET_ACL")?.text != "true" {
      addOrderedChange(Self.security)
      order.preparations += removeZooKeeperACLs
      return true
    }
    diagnostics.error(
      .zooKeeperLogin,
      "ZooKeeper's ACLs require authentication. After this change, the brokers would no longer authenticate and would fail to start",
      at: cluster.security?.mark ?? cluster.mark,
      help:
        "keep the cluster secured, or first set `security: {plaintext: clients}` and \(Self.newFiles). The next `render` "
        + "then explains how to remove the ZooKeeper ACLs"
    )
    return false
  }

  /// Rejects turning ZooKeeper TLS on or off in a rolling change, because TLS and plaintext nodes can't connect to each other.
  ///
  /// ZooKeeper's `portUnification` setting would allow both at once, but Confluent's images have no variable for it.
  /// See "Upgrading existing non-TLS cluster" in the ZooKeeper Administrator's Guide.
  mutating func checkZooKeeperTLS(from first: NodeFacts) {
    let hadTLS = first.variable("KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE")?.text == "true"
    if before.nodes.count < 2 || hadTLS == cluster.hasZooKeeperTLS { return }
    diagnostics.error(
      .splitEnsemble,
      hadTLS
        ? "ZooKeeper would switch from TLS to plaintext, "
          + "so nodes would lose contact with each other during a rolling change"
        : "ZooKeeper would switch from plaintext to TLS, "
          + "so nodes would lose contact with each other during a rolling change",
      at: cluster.security?.hasZooKeeperTLS.mark ?? cluster.security?.mark ?? cluster.mark,
      help: "\(hadTLS ? "set `zookeeper: tls` under `security`" : "remove `zookeeper` from `security`"), "
        + "or \(allAtOnce)"
    )
  }

  /// Instructions for a change with downtime, in which old and new nodes never run together.
  var allAtOnce: String {
    "change all nodes at once. To do so, run `sudo kafka-node stop` on every node and rename the directory \(before.folder). Then render, and "
      + "deploy the new files to every node (see \"All at once\" in docs/secure.md)"
  }

  private static let newFiles = "deploy that change to every broker"
  private static let security = Stage.Change.security.name

  /// The steps that secure a running cluster without disconnecting brokers or clients.
  private var securingStages: [String] {
    [
      "set `security: {plaintext: everybody}`, render, create the CA as described in the cluster's README, and open "
        + "the new ports to nodes and clients. Then update the brokers one at a time, which adds the secured listeners",
      "set `security: {plaintext: clients}`, render, "
        + "and update the brokers one at a time. After this step, the brokers use TLS with each other and the Kafka users have been created",
      "configure every client with its user name, its password and the new port",
      "set `security: {}`, render, and update the brokers one at a time, which removes the plaintext listeners",
    ]
  }

  /// The step that adds ACLs to existing znodes.
  ///
  /// Without this step, anyone could still modify those znodes (the Kafka documentation, "Migrating clusters").
  private var addZooKeeperACLs: String {
    "on a ZooKeeper node, add ACLs to the existing znodes: \(migration("secure", cluster.plainZooKeeperPort))"
  }

  /// The steps that remove the znode ACLs, including the ACL that a boot step sets on the root znode.
  private var removeZooKeeperACLs: [String] {
    let hadTLS = before.nodes.contains { $0.variable("KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE") != nil }
    let port = cluster.plainZooKeeperPort(hasTLS: hadTLS)
    return [
      "if the brokers have ever set ZooKeeper ACLs, remove them by running this on a ZooKeeper node: "
        + "\(migration("unsecure", port))",
      "on the same node, also run: echo 'setAcl / world:anyone:cdrwa' | \(Self.authenticatedTool) zookeeper-shell "
        + "\(Service.zookeeper.name):\(port)",
    ]
  }

  private static let authenticatedTool = "sudo kafka-node tool env KAFKA_OPTS=\(Certificate.loginOption)"

  private func migration(_ acl: String, _ port: Int) -> String {
    "\(Self.authenticatedTool) zookeeper-security-migration --zookeeper.acl=\(acl) --zookeeper.connect=\(Service.zookeeper.name):\(port)"
  }
}

extension NodeFacts {
  /// The security protocol of each of the broker's listeners, by listener name.
  fileprivate var protocols: [String: String] {
    let items = variable("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP")?.text.split(at: ",") ?? []
    let pairs = items.map { $0.split(at: ":") }.filter { $0.count == 2 }
    return Dictionary(pairs.map { (String($0[0]), String($0[1])) }) { first, _ in first }
  }

  fileprivate struct Listener {
    let name: String
    /// The security protocol.
    let text: String
    let port: String
    /// Where the security protocol is set.
    let mark: SourceMark?
  }

  /// The broker's listeners, by name.
  fileprivate var listeners: [String: Listener] {
    let mark = variable("KAFKA_LISTENER_SECURITY_PROTOCOL_MAP")?.mark
    let addresses = variable("KAFKA_ADVERTISED_LISTENERS")?.text.split(at: ",") ?? []
    return Dictionary(
      uniqueKeysWithValues: protocols.map { name, text in
        let address = addresses.first { $0.begins(with: "\(name)://") }
        return (
          name, Listener(name: name, text: text, port: address?.split(at: ":").last.map(String.init) ?? "", mark: mark)
        )
      }
    )
  }

  /// How many of the three stages from plaintext to fully secured this node has completed (0 to 3).
  fileprivate var securingProgress: Int {
    if !isSecured { return 0 }
    if variable("KAFKA_SUPER_USERS")?.text.includes("ANONYMOUS") != true { return 3 }
    return interBrokerListener?.text == SecurityProtocol.plaintext.rawValue ? 1 : 2
  }

  fileprivate var interBrokerListener: Listener? {
    // If the variable is not set, Kafka uses the listener named PLAINTEXT.
    listeners[variable("KAFKA_INTER_BROKER_LISTENER_NAME")?.text ?? "PLAINTEXT"]
  }
}
