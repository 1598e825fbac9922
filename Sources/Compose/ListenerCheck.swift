import Findings
import Text
import Catalog
import Cluster
import Services
import YAML

/// Checks that the broker's container has the files and settings that its TLS and SASL listeners need.
///
/// If the profile has no `security` section, the user must supply the key stores, SASL users and mounts.
struct ListenerCheck: DiagnosticReporter {
  let cluster: Cluster
  /// The broker service after editing.
  let broker: Mapping
  var diagnostics = Diagnostics()

  /// Reports listeners that are misconfigured or lack a required file.
  mutating func check() {
    for listener in cluster.listeners {
      let securityProtocol = listener.securityProtocol
      let isPlain = securityProtocol.value == .plaintext
      let mark = isPlain ? listener.name.mark : securityProtocol.mark
      let subject = "listener `\(listener.name.value)` uses \(securityProtocol.value.rawValue), but"
      if let demand = imageRequirement(listener.name.value) {
        diagnostics.error(
          .listenerName,
          "the Kafka image assumes that a listener with `\(demand.text)` in its name uses \(demand.what). "
            + "The container then exits because it lacks "
            + demand.missing,
          at: mark,
          help: "choose a name without `\(demand.text)`, such as \(cluster.isSecured ? "CLIENT" : "INTERNAL")"
        )
      } else if isPlain || cluster.isSecured {
        continue
      } else if let missing = missingKeys(listener) ?? missingUsers(listener) {
        diagnostics.error(
          .listenerNeedsKeys,
          "\(subject) \(missing.what)",
          at: mark,
          help: "use PLAINTEXT inside the VPC, or \(missing.help)"
        )
      } else {
        diagnostics.warning(
          .secretsInUserData,
          "\(subject) kafka-cloud-init doesn't manage this listener's key stores or users",
          at: mark,
          help:
            "restrict access to the user-data, because it contains any passwords and private keys that you set under `broker`"
        )
      }
    }
    if !cluster.isSecured {
      checkClients()
      checkAuthorizer()
      checkProtocols()
    }
    checkNames()
    checkValues()
  }

  /// The broker properties that the user's compose file sets through environment variables.
  ///
  /// Excludes the properties from the profile, which are checked elsewhere.
  lazy var propertiesOfFile: [(property: String, entry: Mapping.Entry, mark: SourceMark)] = {
    let release = cluster.release
    let own = Set(cluster.brokerVariables.map(\.name))
    return (broker["environment"]?.mapping?.entries ?? []).compactMap { entry in
      guard let mark = entry.keyMark ?? entry.value.mark, let name = entry.key.rest(after: "KAFKA_"),
        !own.contains(entry.key)
      else { return nil }
      return (release.property(ofVariable: String(name)), entry, mark)
    }
  }()

  /// Rejects an authorizer that can't work on the nodes.
  ///
  /// Either the image doesn't contain the authorizer, or the authorizer would deny the brokers' own unauthenticated connections.
  private mutating func checkAuthorizer() {
    guard let (_, entry, mark) = propertiesOfFile.first(where: { $0.property == "authorizer.class.name" }),
      let name = entry.value.scalar?.text
    else { return }
    let isConfluent = name.begins(with: "io.confluent.")
    let needsZooKeeper = name.begins(with: "kafka.security.")
    guard isConfluent || needsZooKeeper || name == cluster.release.authorizer(in: cluster.mode) else { return }
    let help = "remove the authorizer; to require authentication, add `security: {}` to the profile"
    if isConfluent || needsZooKeeper && cluster.mode == .kraft {
      diagnostics.error(
        .brokersShutOut,
        isConfluent
          ? "authorizer \(quoted(name)) is part of Confluent Server and is not in the nodes' image"
          : "authorizer `\(name)` needs ZooKeeper, but this cluster runs Kafka \(cluster.release.kafkaVersion) in "
            + "KRaft mode",
        at: entry.value.mark ?? mark,
        help: help
      )
      return
    }
    if variable("KAFKA_ALLOW_EVERYONE_IF_NO_ACL_FOUND") == "true"
      || variable("KAFKA_SUPER_USERS")?.includes("User:ANONYMOUS") == true
    {
      return
    }
    diagnostics.error(
      .brokersShutOut,
      "the authorizer would deny the brokers' own requests, because they connect in plaintext as `User:ANONYMOUS`",
      at: entry.value.mark ?? mark,
      help: help
    )
  }

  /// Warns about TLS and SASL settings that no listener uses.
  ///
  /// Kafka ignores these settings, so the cluster looks secured but isn't.
  private mutating func checkProtocols() {
    let listeners = cluster.listeners.map(\.securityProtocol.value)
    let unread = propertiesOfFile.first { property, entry, _ in
      if entry.value.scalar.map({ $0.text.isEmpty || $0.text == "none" }) ?? true { return false }
      return property.begins(with: "ssl.") && !listeners.contains(where: \.hasKeys)
        || property.begins(with: "sasl.") && !listeners.contains(where: \.hasUsers)
    }
    guard let unread else { return }
    diagnostics.warning(
      .listenerProtocol,
      "`\(unread.entry.key)` does not secure the cluster: the nodes use the profile's listeners, which are plaintext",
      at: unread.mark,
      help:
        "add `security: {}` to the profile to secure the cluster, "
        + "or remove the TLS and SASL settings from the compose file"
    )
  }

  /// Rejects invalid property values, which would prevent Kafka from starting.
  private mutating func checkValues() {
    let properties = propertiesOfFile
    if properties.isEmpty { return }
    let known = BrokerProperty.Known(to: cluster.release.kafka)
    for (name, entry, mark) in properties {
      guard let scalar = entry.value.scalar, scalar.type != .null, let property = known[name],
        ComposeFile.unsetVariables(in: scalar.text).isEmpty
      else { continue }
      // Kafka trims whitespace and parses booleans case-insensitively (ConfigDef.parseType).
      let value = ComposeFile.resolvingDefaults(scalar.text).putting("", for: " ")
      let text = property.type == "boolean" ? value.lowercased() : value
      guard let wanted = property.typeWanted(insteadOf: text) ?? property.valueWanted(insteadOf: text) else { continue }
      diagnostics.error(
        .propertyValue,
        "invalid value \(quoted(scalar.text)) for `\(entry.key)`: "
          + "Kafka \(cluster.release.kafkaVersion) requires \(wanted)",
        at: entry.value.mark ?? mark
      )
    }
  }

  /// Rejects a `KAFKA_LISTENER_NAME_*` variable that matches no listener.
  ///
  /// Kafka would silently ignore the security setting in that variable.
  private mutating func checkNames() {
    let controllers =
      cluster.mode == .kraft ? KRaft.listeners(isSecured: cluster.isSecured, cluster.security?.plaintext) : []
    let listeners = cluster.advertisedListeners.map(\.name.value) + controllers.map(\.name)
    for entry in broker["environment"]?.mapping?.entries ?? [] {
      guard let text = entry.key.rest(after: "KAFKA_LISTENER_NAME_"),
        let mark = entry.keyMark ?? entry.value.mark
      else { continue }
      let property = cluster.release.property(ofVariable: "LISTENER_NAME_\(text)")
      if listeners.contains(where: { property.begins(with: "listener.name.\($0.lowercased()).") }) { continue }
      let meant = listeners.first { text.begins(with: "\($0.uppercased())_") }
      let written = meant.flatMap { listener in
        let own = cluster.release.property(ofVariable: String(text.rest(after: "\(listener)_") ?? ""))
        return cluster.release.variable(ofBrokerProperty: "listener.name.\(listener.lowercased()).\(own)")
      }
      diagnostics.error(
        .unknownListener,
        "`\(entry.key)` sets the property `\(property)`, which matches no listener on the nodes",
        at: mark,
        help: written.map { "rename the variable to `\($0)`" }
          ?? "the listeners are \(listed(listeners.map { "`\($0)`" })); rename a listener in the profile to match the variable, "
          + "or remove the variable"
      )
    }
  }

  /// Requires a plaintext listener for the companion services and the boot-time checks.
  private mutating func checkClients() {
    let listener = cluster.clientListener
    if listener.securityProtocol.value != .plaintext {
      diagnostics.error(
        .noPlainListener,
        "no listener uses PLAINTEXT. The `verify` boot step and services such as Schema Registry need a PLAINTEXT listener, because they have no credentials",
        at: cluster.listeners.first?.securityProtocol.mark,
        help: "add a PLAINTEXT listener for use inside the VPC, such as `{name: INTERNAL, port: 29092}`"
      )
      return
    }
    let client = cluster.services.first(where: \.facts.service.isClient)
    if listener.isLocal, let client {
      diagnostics.error(
        .noPlainListener,
        "`\(client.facts.service.name)` can't connect to the brokers. The only PLAINTEXT listener advertises `localhost`, "
          + "and the service has no credentials for the other listeners",
        at: listener.advertisedHosts.mark,
        help: "add a PLAINTEXT listener for use inside the VPC, such as `{name: INTERNAL, port: 29092}`"
      )
    }
  }

  // MARK: Container settings

  private func variable(_ name: String) -> String? {
    let text = broker["environment"]?.mapping?[name]?.scalar?.text
    return text?.isEmpty == false ? text : nil
  }

  /// The value of a property for a listener: its per-listener override, or else the broker-wide value.
  private func property(_ name: String, of listener: Listener) -> String? {
    let own = "listener.name.\(listener.name.value.lowercased()).\(name)"
    return [own, name].lazy.compactMap(cluster.release.variable(ofBrokerProperty:)).compactMap(variable).first
  }

  /// Whether the container path is inside a volume that the user's compose file mounts.
  ///
  /// The data volume doesn't count, because it starts empty.
  private func isMounted(_ path: String) -> Bool {
    let data = Set(cluster.placement(of: .broker)?.facts.volumes.map(\.path) ?? [])
    return (broker["volumes"]?.sequence ?? []).compactMap(\.containerPath).contains { place in
      !data.contains(place) && (path + "/").begins(with: place.ends(with: "/") ? place : place + "/")
    }
  }

  // MARK: Missing settings

  /// The settings that the image requires if a listener's name contains `SSL` or `SASL_`.
  ///
  /// Source: `configure` in github.com/confluentinc/cp-docker-images and kafka-images.
  private func imageRequirement(_ name: String) -> (what: String, text: String, missing: String)? {
    let files = ["KAFKA_SSL_KEYSTORE_FILENAME", "KAFKA_SSL_KEYSTORE_CREDENTIALS", "KAFKA_SSL_KEY_CREDENTIALS"]
    if name.ends(with: "SSL"), !isMounted("/etc/kafka/secrets") || files.contains(where: { variable($0) == nil }) {
      return ("TLS", "SSL", "`\(files[0])` and the related variables for files in /etc/kafka/secrets")
    }
    if name.includes("SASL_"), variable("KAFKA_OPTS") == nil {
      return ("SASL", "SASL_", "a JAAS file in `KAFKA_OPTS`")
    }
    return nil
  }

  private func missingKeys(_ listener: Listener) -> (what: String, help: String)? {
    guard listener.securityProtocol.value.hasKeys else { return nil }
    let store = "`ssl.keystore.location`"
    if property("ssl.keystore.type", of: listener) == "PEM", property("ssl.keystore.key", of: listener) != nil,
      property("ssl.keystore.certificate.chain", of: listener) != nil
    {
      return nil
    }
    let help =
      "mount the key stores into the broker with an `--upstream` compose file, and set their paths under `broker`"
    let image = variable("KAFKA_SSL_KEYSTORE_FILENAME").map { "/etc/kafka/secrets/\($0)" }
    guard let location = property("ssl.keystore.location", of: listener) ?? image else {
      return ("the broker has no key store: \(store) is not set", help)
    }
    for location in [location, property("ssl.truststore.location", of: listener)].compactMap(\.self)
    where !isMounted(location) {
      return ("\(quoted(location)) is not mounted in the broker's container", help)
    }
    return nil
  }

  private func missingUsers(_ listener: Listener) -> (what: String, help: String)? {
    guard listener.securityProtocol.value.hasUsers else { return nil }
    let mechanisms = (property("sasl.enabled.mechanisms", of: listener) ?? "GSSAPI").split(at: ",")
      .map { $0.putting("", for: " ") }
    let file = variable("KAFKA_OPTS")?.split(at: " ").compactMap { $0.rest(after: Self.loginFile) }.first.map(
      String.init
    )
    for mechanism in mechanisms where file.map({ !isMounted($0) }) ?? true {
      let name = "\(mechanism.lowercased()).sasl.jaas.config"
      if property(name, of: listener) == nil {
        let full = "`listener.name.\(listener.name.value.lowercased()).\(name)`"
        return ("the broker has no users: \(full) is not set", "set that property under `broker`")
      }
    }
    if listener.name.value != cluster.interBrokerListener.name.value { return nil }
    let between = property("sasl.mechanism.inter.broker.protocol", of: listener) ?? "GSSAPI"
    if !mechanisms.contains(between) {
      return (
        "the inter-broker mechanism \(between) is not enabled",
        "set `sasl.mechanism.inter.broker.protocol` under `broker`"
      )
    }
    // SCRAM users are stored in cluster metadata, so they can only be created on a running cluster.
    if between.begins(with: "SCRAM-") {
      return (
        "the inter-broker \(between) user can't be created before the brokers start",
        "put a separate inter-broker listener at the top of `listeners`"
      )
    }
    return nil
  }

  private static let loginFile = "-Djava.security.auth.login.config="
}
