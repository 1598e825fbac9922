import Findings
import Text
import Catalog
import Profile
import Services

/// Checks for security properties that would lock out the brokers or have no effect.
extension BrokerPropertyCheck {
  /// The details of a listener that are needed to check broker properties.
  struct Listener {
    let name: String
    let securityProtocol: SecurityProtocol
    /// Whether brokers or controllers use this listener to connect to each other.
    let isForNodes: Bool
  }

  /// Whether this broker property is managed by the profile's `security` section and cannot be set directly.
  ///
  /// There is one exception: the user may make a client listener require a client certificate in addition to a password.
  func isOwnedBySecurity(_ property: Setting) -> Bool {
    guard isSecured else { return false }
    let name = property.name.value
    // Before Kafka 2.8, a SASL listener cannot also require a client certificate (KIP-684).
    let addsCertificate =
      name.ends(with: ".ssl.client.auth") && property.value.value != "none" && release.kafka >= KafkaVersion(2, 8)
      && listeners.contains {
        !$0.isForNodes && name.begins(with: "\(ListenerProperty.prefix)\($0.name.lowercased()).")
      }
    return BrokerProperty.isOwnedBySecurity(name) && !addsCertificate
  }

  /// Reports a TLS or SASL property that Kafka would ignore because no listener uses that protocol.
  mutating func checkProtocol(_ property: String, _ setting: Setting, of listener: Listener? = nil) {
    let isTLSProperty = property.begins(with: "ssl.")
    guard isTLSProperty || property.begins(with: "sasl."), setting.value.value != "none", !setting.value.value.isEmpty
    else {
      return
    }
    let asked = listener.map { [$0] } ?? listeners
    if asked.contains(where: { isTLSProperty ? $0.securityProtocol.hasKeys : $0.securityProtocol.hasUsers }) { return }
    let name = setting.name
    let what = isTLSProperty ? "TLS" : "SASL"
    let wanted = isTLSProperty ? "SSL" : "SASL_SSL"
    if let listener {
      diagnostics.error(
        .listenerProtocol,
        "`\(name.value)` has no effect: the property applies to \(what), but listener `\(listener.name)` uses "
          + listener.securityProtocol.rawValue,
        at: name.mark,
        help: "set `protocol: \(wanted)` on the listener, or remove the property"
      )
    } else {
      diagnostics.warning(
        .listenerProtocol,
        "`\(name.value)` has no effect: the property applies to \(what), which no listener uses",
        at: name.mark,
        help: isSecured
          ? "remove the property"
          : "add `security: {}` to secure the cluster, or set `protocol: \(wanted)` on a listener"
      )
    }
  }

  /// Rejects a cipher suite list that contains only RSA suites.
  ///
  /// A secured cluster's TLS certificates use elliptic-curve keys, which do not work with RSA suites.
  mutating func checkCipherSuites() {
    guard isSecured else { return }
    // TLS 1.3 suites work with any key type. Kafka supports them from 2.6 (KIP-573).
    let fitting = ["_ECDSA_"] + (release.kafka < KafkaVersion(2, 6) ? [] : ["TLS_AES_", "TLS_CHACHA20_"])
    for property in properties where property.name.value.ends(with: "ssl.cipher.suites") {
      let suites = property.value.value
      if suites.isEmpty || fitting.contains(where: { suites.includes($0) }) { continue }
      diagnostics.error(
        .propertyValue,
        "none of the cipher suites \(quoted(suites)) works with the nodes' TLS certificates, which use elliptic-curve keys",
        at: property.value.mark,
        help: "add `TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384`"
      )
    }
  }

  /// Kafka's built-in authorizers, which differ between versions (see `Release.authorizer`).
  private static let authorizers = [
    "org.apache.kafka.metadata.authorizer.StandardAuthorizer", "kafka.security.authorizer.AclAuthorizer",
    simpleAuthorizer,
  ]
  /// The older authorizer, which Kafka ships alongside AclAuthorizer up to version 2.8.
  private static let simpleAuthorizer = "kafka.security.auth.SimpleAclAuthorizer"

  /// Checks `authorizer.class.name` in a cluster whose profile has no `security` section.
  ///
  /// A broker without a certificate connects as `User:ANONYMOUS`, and Kafka's authorizers deny that user access by default.
  mutating func checkAuthorizer() {
    guard !isSecured, let authorizer = value("authorizer.class.name"), Self.authorizers.contains(authorizer.value)
    else {
      return
    }
    let own = release.authorizer(in: mode)
    let hasSimple = mode == .zookeeper && release.kafka < KafkaVersion(3, 0)
    if authorizer.value != own && !(hasSimple && authorizer.value == Self.simpleAuthorizer) {
      diagnostics.error(
        .propertyValue,
        "invalid class \(quoted(authorizer.value)) for `broker.authorizer.class.name`: "
          + "Kafka \(release.kafkaVersion) does not support it in \(mode == .kraft ? "KRaft" : "ZooKeeper") mode",
        at: authorizer.mark,
        help: "use `\(own)`, or replace the property with `security: {}`"
      )
      return
    }
    let nobody = "User:ANONYMOUS"
    let isAnonymous = listeners.contains { $0.isForNodes && $0.securityProtocol == .plaintext }
    let isSuper = value("super.users")?.value.split(at: ";").contains { $0.putting("", for: " ") == nobody } ?? false
    if !isAnonymous || isSuper || value("allow.everyone.if.no.acl.found")?.value == "true" { return }
    let message = "the authorizer would lock out the brokers, which connect over plaintext as `\(nobody)`"
    let help =
      "remove the property and add `security: {}` to give the brokers certificates, or add `\(nobody)` to `super.users`"
    if mode == .kraft {
      diagnostics.error(.brokersShutOut, message, at: authorizer.mark, help: help)
    } else {
      // In ZooKeeper mode, report only a warning: ZooKeeper may already hold an ACL that grants the brokers access.
      diagnostics.warning(.brokersShutOut, message, at: authorizer.mark, help: help)
    }
  }
}
