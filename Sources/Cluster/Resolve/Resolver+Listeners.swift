import Findings
import Text
import Catalog
import Profile
import Services

/// Resolves the listeners, and checks the ports of all services.
extension Resolver {
  /// Builds the listeners, and works out their advertised host names for every node.
  func listeners(of nodes: [ClusterNode]) -> [Listener] {
    profile.listeners.map { listener in
      let advertise = listener.advertise
      return Listener(
        name: listener.name,
        port: listener.port,
        securityProtocol: listener.securityProtocol,
        advertisedHosts: Sourced(nodes.map { advertise.value.host(on: $0) }, at: advertise.mark)
      )
    }
  }

  /// The listeners that broker properties can refer to, including those of the controllers.
  var listenersOfProperties: [BrokerPropertyCheck.Listener] {
    let isSecured = profile.security != nil
    let own = profile.listeners.first {
      $0.advertise.value != .localhost && (!isSecured || $0.securityProtocol.value == .ssl)
    }
    return profile.listeners.map { listener in
      BrokerPropertyCheck.Listener(
        name: listener.name.value,
        securityProtocol: listener.securityProtocol.value,
        isForNodes: listener.name.value == own?.name.value
      )
    }
      + controllerListeners.map { listener in
        BrokerPropertyCheck.Listener(name: listener.name, securityProtocol: listener.securityProtocol, isForNodes: true)
      }
  }

  mutating func checkListeners() {
    let lastID = patterns.map(\.id.value).max() ?? 0
    let listeners = profile.listeners
    let controllers = controllerListeners.map(\.name)
    if let taken = listeners.first(where: { controllers.contains($0.name.value) }) {
      diagnostics.error(
        .controllerListener,
        "the listener name `\(taken.name.value)` is reserved for the controllers",
        at: taken.name.mark,
        help: "choose another name"
      )
    }
    checkUnique(listeners.map(\.name), .duplicateListener) { "duplicate listener name `\($0)`" }
    checkUnique(listeners.map(\.port), .duplicatePort) { "duplicate listener port \($0)" }
    if !listeners.isEmpty && listeners.allSatisfy({ $0.advertise.value == .localhost }) {
      diagnostics.error(
        .noReachableListener,
        "every listener advertises `localhost`, which no other machine or container can reach",
        at: listeners[0].advertise.mark,
        help: "add a listener with `advertise: host`"
      )
    }
    for listener in listeners {
      // Since 2.0, Kafka rejects an advertised address that another broker has registered (KafkaServer.createBrokerInfo).
      if listener.advertise.value == .localhost, patterns.count > 1 {
        diagnostics.error(
          .sharedAdvertisedName,
          "every broker would advertise `localhost` on listener `\(listener.name.value)`",
          at: listener.advertise.mark,
          help: "remove the listener, or set `advertise: host`; Kafka requires a different address for each broker"
        )
      }
      checkPublicListener(listener)
      if case .name(let name) = listener.advertise.value, isHost(name, of: listener) {
        checkName(Sourced(name.putting(String(lastID), for: "{id}"), at: listener.advertise.mark))
        if !name.includes("{id}"), patterns.count > 1 {
          diagnostics.error(
            .sharedAdvertisedName,
            "every broker would advertise `\(name)` on listener `\(listener.name.value)`",
            at: listener.advertise.mark,
            help: "add {id} to the name; clients must reach each broker by its own name"
          )
        }
      }
    }
  }

  /// Checks that a listener's `advertise` value is a host name and not a misspelled keyword.
  ///
  /// Report a name without a dot, because clients in other domains can't resolve it. The short name of one of the nodes is allowed.
  mutating func isHost(_ name: String, of listener: Profile.Listener) -> Bool {
    // Don't report a service name here, because `checkName` already does. Also accept a name that contains a dot or
    // `{id}`, which is clearly meant as a host name.
    if Service.named(name.lowercased()) != nil { return true }
    if name.includes(".") || name.includes("{id}") { return true }
    let hosts =
      switch profile.nodes {
      case .list(let nodes): nodes.map { $0.host.value }
      case .pattern(let pattern): [pattern.host.value.putting(String(pattern.firstID.value), for: "{id}")]
      }
    let label = name.lowercased()
    if hosts.contains(where: { $0.lowercased().before(".").isSame(as: label) }) { return true }
    let words = Profile.Listener.Advertise.words
    guard let meant = diagnostics.nearest(to: name, in: words, at: listener.advertise.mark) else {
      diagnostics.warning(
        .unknownAdvertise,
        "listener `\(listener.name.value)` would advertise \(quoted(name)), which only hosts in the same domain can resolve",
        at: listener.advertise.mark,
        help: "use the fully qualified host name, or make sure that every client can resolve the short name"
      )
      return true
    }
    diagnostics.error(
      .unknownAdvertise,
      "listener `\(listener.name.value)` would advertise \(quoted(name)), which is not a host of this cluster",
      at: listener.advertise.mark,
      help: "did you mean `\(meant)`? Valid values are "
        + listed(words.map { "`\($0)`" } + ["host names that contain a dot"])
    )
    return false
  }

  /// Warns about a plaintext listener on a public address, where anyone who can connect can read and write.
  mutating func checkPublicListener(_ listener: Profile.Listener) {
    guard case .instanceMetadata(let category) = listener.advertise.value, category.begins(with: "public-"),
      listener.securityProtocol.value == .plaintext
    else { return }
    diagnostics.warning(
      .publicPlaintext,
      "listener `\(listener.name.value)` is \(listener.securityProtocol.value.rawValue) on a public address: anyone who can reach port "
        + "\(listener.port.value) can read, write and delete data",
      at: listener.advertise.mark,
      help:
        "restrict the security group to known addresses, or set `advertise: host` and connect through a VPN"
    )
  }

  /// Checks that no port on an instance is published twice.
  mutating func checkPorts(_ services: [PlacedService]) {
    var owners = [22: "sshd"]
    for listener in controllerListeners { owners[listener.port] = Service.controller.name }
    for port in portsOfMetrics { owners[port] = "metrics" }
    for placed in services where placed.facts.service != .broker {
      for port in placed.facts.ports(hasCertificatePorts: isFullySecured && release.hasCertificatePorts) {
        owners[port] = placed.facts.service.name
      }
    }
    for listener in profile.listeners {
      guard let owner = owners[listener.port.value] else { continue }
      diagnostics.error(
        .portInUse,
        "port \(listener.port.value) of listener `\(listener.name.value)` is already used by `\(owner)`",
        at: listener.port.mark,
        help: "choose another port"
      )
    }
  }
}

extension Profile.Listener.Advertise {
  fileprivate func host(on node: ClusterNode) -> AdvertisedHost {
    switch self {
    case .host: .name(node.host)
    case .localhost: .localhost
    case .name(let pattern): .name(pattern.putting(String(node.id), for: "{id}"))
    case .instanceMetadata(let path): .instanceMetadata(path)
    }
  }
}
