import Findings
import Text
import Catalog
import Profile
import Services

/// TLS, authentication and ACLs.
extension Resolver {
  /// The profile's security settings, with defaults applied.
  var security: Security? {
    guard let asked = profile.security else { return nil }
    let standard = patterns.count == 1 ? nil : "/kafka-cloud-init/\(profile.cluster.value)"
    return Security(
      mark: asked.mark,
      parameter: asked.file == nil ? asked.parameter?.value ?? standard : nil,
      kmsKey: asked.kmsKey?.value,
      file: asked.file?.value,
      mechanism: asked.mechanism.value,
      plaintext: asked.plaintext?.value,
      hasZooKeeperTLS: Sourced(asked.zookeeper?.value == .tls, at: asked.zookeeper?.mark),
      users: users(asked)
    )
  }

  mutating func checkSecurity(of cluster: Cluster) {
    guard let asked = profile.security else { return }
    checkProtocols(asked)
    warnAboutPlaintext(asked)
    checkMechanism(asked)
    checkZooKeeper(asked, cluster.services)
    checkUserNames(asked, cluster.services, on: cluster.nodes)
    checkSlashes(asked)
    PrefixOverlapRule().check(asked, into: &diagnostics)
    checkAuthority(asked, hasParameter: cluster.security?.parameter != nil)
  }

  private func users(_ asked: Profile.Security) -> [Security.User] {
    let users =
      asked.users?.map { Security.User(name: $0.name.value, acls: $0.acls.map(\.value)) } ?? [
        Security.User(
          name: "client",
          acls: [
            ACL(.topic, [.create, .describeConfigs, .read, .write]), ACL(.group, [.read]),
            ACL(.transactionalID, [.write]),
          ]
        )
      ]
    if !release.hasIdempotentWrite { return users }
    // Grant IdempotentWrite to users who can write to a topic, because newer producers are idempotent by default.
    return users.map { user in
      let writes = user.acls.contains {
        $0.resource == .topic && ($0.operations.contains(.write) || $0.operations == [.all])
      }
      return writes ? Security.User(name: user.name, acls: user.acls + [ACL(.cluster, [.idempotentWrite])]) : user
    }
  }

  /// Checks that every listener uses TLS.
  ///
  /// Without TLS, clients are anonymous or their passwords can be intercepted.
  private mutating func checkProtocols(_ asked: Profile.Security) {
    for listener in profile.listeners where listener.securityProtocol.value.hasUsers {
      if asked.mechanism.value != .certificates { break }
      diagnostics.error(
        .listenerProtocol,
        "listener `\(listener.name.value)` uses \(listener.securityProtocol.value.rawValue), but users log in with certificates instead "
          + "of passwords",
        at: listener.securityProtocol.mark ?? asked.mechanism.mark,
        help: "remove either `protocol` or `mechanism`"
      )
    }
    for listener in profile.listeners where !listener.securityProtocol.value.hasKeys {
      if asked.plaintext != nil && listener.securityProtocol.value == .plaintext { continue }
      diagnostics.error(
        .unsecuredListener,
        "listener `\(listener.name.value)` uses \(listener.securityProtocol.value.rawValue), but a secured cluster requires TLS",
        at: listener.securityProtocol.mark,
        help:
          "remove `protocol` to use SASL_SSL (passwords), or set it to SSL (client certificates)"
      )
    }
  }

  /// Warns on every render that plaintext is still enabled, and shows the next step of the migration to TLS.
  private mutating func warnAboutPlaintext(_ asked: Profile.Security) {
    guard let plaintext = asked.plaintext else { return }
    let own = profile.listeners.filter { $0.securityProtocol.value == .plaintext }.map(\.port.value)
    let ports = own + controllerListeners.filter { $0.securityProtocol == .plaintext }.map(\.port)
    if ports.isEmpty { return }
    diagnostics.warning(
      .plaintextOpen,
      "anyone who can reach port \(listed(ports.map(String.init), "or")) has full, unencrypted access to the cluster",
      at: plaintext.mark,
      help: plaintext.value == .everybody
        ? "once this change is deployed to every node, set `plaintext: clients`"
        : "once this change is deployed and all clients authenticate, remove `plaintext`"
    )
  }

  private mutating func checkMechanism(_ asked: Profile.Security) {
    if asked.mechanism.value != .scramSHA512 || release.hasScram(in: mode) { return }
    diagnostics.error(
      .noScram,
      "brokers of release \(release.version) do not support SCRAM-SHA-512 in KRaft mode",
      at: asked.mechanism.mark ?? asked.mark,
      help: "use release 7.5.0 or later, or set `mechanism: PLAIN`"
    )
  }

  private mutating func checkZooKeeper(_ asked: Profile.Security, _ services: [PlacedService]) {
    guard let zookeeper = asked.zookeeper else { return }
    if !hasZooKeeper {
      diagnostics.error(
        .noZooKeeperTLS,
        "`security.zookeeper` is set, but this cluster uses KRaft",
        at: zookeeper.mark,
        help: "remove `security.zookeeper`: the controllers already use TLS"
      )
    } else if !release.hasZooKeeperTLS {
      diagnostics.error(
        .noZooKeeperTLS,
        "the ZooKeeper images of release \(release.version) do not support TLS",
        at: zookeeper.mark,
        help:
          "use release 5.5.0 or later, or remove `security.zookeeper`. Even without TLS, ZooKeeper writes require authentication"
      )
    } else if let manager = services.first(where: { $0.facts.service.successor != nil }),
      let successor = manager.facts.service.successor, let on = manager.on,
      let servers = services.first(where: { $0.facts.service == .zookeeper })?.on, on.isDisjoint(with: servers)
    {
      diagnostics.error(
        .needsZooKeeper,
        "\(manager.facts.service.name) cannot connect to ZooKeeper over TLS, so it must run on a node with a ZooKeeper server",
        at: manager.mark ?? zookeeper.mark,
        help: "set `on: [\(servers.min() ?? 1)]` for the service, or use `\(successor)`"
      )
    }
  }

  /// Rejects user names that belong to a service or node.
  ///
  /// A user with a service's name would get that service's ACLs. A user with a node's name could impersonate the node, if clients check
  /// only the certificate's subject.
  private mutating func checkUserNames(_ asked: Profile.Security, _ services: [PlacedService], on nodes: [ClusterNode])
  {
    let own = services.compactMap(\.facts.service.commonName) + nodes.map { $0.host.lowercased() }
    let taken = Set([Certificate.kafka, "localhost"] + Service.all.map(\.name) + own)
    for user in asked.users ?? [] where taken.contains(user.name.value.lowercased()) {
      diagnostics.error(
        .userNameTaken,
        "user name `\(user.name.value)` is reserved for a service or node of the cluster",
        at: user.name.mark,
        help: "choose another name, such as `\(user.name.value)-user`"
      )
    }
  }

  /// Rejects ACL resource names that contain a slash in ZooKeeper mode.
  ///
  /// ZooKeeper stores an ACL in a znode, whose name cannot contain a slash (`addAcl` of AclAuthorizer in
  /// github.com/apache/kafka).
  private mutating func checkSlashes(_ asked: Profile.Security) {
    if !hasZooKeeper { return }
    for acl in (asked.users ?? []).flatMap(\.acls) where acl.value.name.includes("/") {
      diagnostics.error(
        .badGroup,
        "ZooKeeper cannot store an ACL for \(quoted(acl.value.name)), because the name contains a slash",
        at: acl.mark,
        help: "use only the part of the name before the slash, and add `prefix: true`"
      )
    }
  }

  private mutating func checkAuthority(_ asked: Profile.Security, hasParameter: Bool) {
    let mount = profile.data.mount.value
    if let file = asked.file, file.value.begins(with: mount + "/") {
      diagnostics.error(
        .pathBelowMount,
        "`security.authority_file` is under the data volume's mount point `\(mount)`",
        at: file.mark,
        help: "use a path such as /etc/kafka-authority.pem: the file is read before the volume is mounted"
      )
    }
    if let file = asked.file, file.value.begins(with: "/opt/kafka-node/") {
      diagnostics.error(
        .badPath,
        "`security.authority_file` is in the git checkout directory. The node would skip the checkout, because that directory would already exist",
        at: file.mark,
        help: "choose a path such as /etc/kafka-authority.pem"
      )
    }
    if let parameter = asked.parameter, let file = asked.file {
      diagnostics.error(
        .twoAuthorities,
        "`security` sets both `authority_parameter` and `authority_file`",
        at: file.mark,
        help: "remove one of them",
        notes: [Diagnostic.Note("`authority_parameter` is set here", at: parameter.mark)]
      )
    } else if let key = asked.kmsKey, !hasParameter {
      diagnostics.error(
        .unusedKMSKey,
        "`security.kms_key` has no effect, because the CA is not stored in Parameter Store",
        at: key.mark,
        help: "remove `security.kms_key`, or set `security.authority_parameter`"
      )
    }
    if hasParameter, let limit = profile.instance.metadataHopLimit, limit.value > 1 {
      diagnostics.warning(
        .authorityInReach,
        "with `metadata_hop_limit: \(limit.value)`, every container can use the instance role and read the CA's private key",
        at: limit.mark,
        help: "remove `metadata_hop_limit`, and configure separate AWS credentials for connectors that need them"
      )
    }
    if !hasParameter { return }
    for settings in profile.services ?? [] where settings.own.usesHostNetwork {
      let mark = settings.own.keys.first { $0.value == "network_mode" }?.mark ?? settings.name.mark
      diagnostics.warnAboutInstanceRole(in: settings.name.value, at: mark)
    }
  }
}
