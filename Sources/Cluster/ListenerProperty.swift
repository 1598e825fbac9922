import Findings
import Text
import Catalog
import Profile

/// Per-listener property names: `listener.name.LISTENER.PROPERTY` or `listener.name.LISTENER.MECHANISM.PROPERTY`.
///
/// The listener and mechanism names must be lower case (ListenerName.java and ChannelBuilders.java in github.com/apache/kafka).
enum ListenerProperty {
  static let prefix = "listener.name."

  /// Kafka's built-in SASL mechanisms, as spelled in property names (org.apache.kafka.common.security).
  static let mechanisms = ["gssapi", "oauthbearer", "plain", "scram-sha-256", "scram-sha-512"]

  /// Whether a property can be set for an individual listener.
  ///
  /// Source: Kafka's channel builders and DynamicListenerConfig.
  static func isReadByListener(_ property: String) -> Bool {
    let others = [
      "connections.max.reauth.ms", "max.connection.creation.rate", "max.connections", "num.network.threads",
      "principal.builder.class",
    ]
    return property.begins(with: "ssl.") || property.begins(with: "sasl.") || others.contains(property)
  }
}

extension BrokerPropertyCheck {
  /// Checks the listener name, optional mechanism, property name and value of a per-listener property.
  mutating func checkListenerProperty(_ property: Setting, _ known: BrokerProperty.Known) {
    let name = property.name
    let parts = (name.value.rest(after: ListenerProperty.prefix) ?? "")
      .split(at: ".", maxSplits: 2, omittingEmptySubsequences: false).map(String.init)
    guard parts.count > 1, !parts[1].isEmpty else {
      diagnostics.error(
        .unknownProperty,
        "`\(name.value)` is missing a property name after the listener name",
        at: name.mark,
        help: "use the form listener.name.LISTENER.PROPERTY, such as `listener.name.client.ssl.client.auth`"
      )
      return
    }
    checkListener(parts[0], name)
    let prefix = "\(ListenerProperty.prefix)\(parts[0])."
    let own = String(name.value.rest(after: prefix) ?? "")
    if let definition = known[own] {
      checkScope(own, name)
      if let listener = listener(parts[0]) { checkProtocol(own, property, of: listener) }
      check(property.value, of: name.value, by: definition)
      return
    }
    guard parts.count == 3, isMechanism(parts[1], of: parts[0]) || known[parts[2]] != nil else {
      reportUnknown(property, after: prefix)
      return
    }
    checkMechanism(parts[1], of: parts[0], name)
    if let definition = known[parts[2]] {
      checkScope(parts[2], name)
      if let listener = listener(parts[0]) { checkProtocol(parts[2], property, of: listener) }
      check(property.value, of: name.value, by: definition)
    } else {
      reportUnknown(property, after: "\(prefix)\(parts[1]).")
    }
  }

  private func listener(_ name: String) -> Listener? { listeners.first { $0.name.lowercased() == name } }

  private mutating func checkListener(_ listener: String, _ name: Sourced<String>) {
    let listeners = listeners.map { $0.name.lowercased() }
    if listeners.contains(listener) { return }
    let meant = diagnostics.nearest(to: listener, in: listeners, at: name.mark)
    diagnostics.error(
      .unknownListener,
      "`\(name.value)` refers to unknown listener `\(listener)`",
      at: name.mark,
      help: meant.map { "did you mean `\(ListenerProperty.prefix)\($0)`?" }
        ?? "use a listener name in lower case: \(listed(listeners.map { "`\($0)`" }, "or"))"
    )
  }

  /// Warns if a broker-wide property has a listener prefix, because Kafka silently ignores such a setting.
  private mutating func checkScope(_ property: String, _ name: Sourced<String>) {
    if ListenerProperty.isReadByListener(property) { return }
    diagnostics.warning(
      .unreadProperty,
      "`\(property)` is a broker-wide property, so Kafka ignores it when it has a listener prefix",
      at: name.mark,
      help: "set `\(property)` without the listener prefix, unless a plugin reads the prefixed name"
    )
  }

  private func isMechanism(_ name: String, of listener: String) -> Bool {
    let enabled = ["sasl.enabled.mechanisms", "\(ListenerProperty.prefix)\(listener).sasl.enabled.mechanisms"]
    let own = properties.filter { enabled.contains($0.name.value) }.flatMap { property in
      property.value.value.split(at: ",").map { $0.putting("", for: " ").lowercased() }
    }
    return ListenerProperty.mechanisms.contains(name) || own.contains(name)
  }

  private mutating func checkMechanism(_ mechanism: String, of listener: String, _ name: Sourced<String>) {
    if isMechanism(mechanism, of: listener) { return }
    let meant = diagnostics.nearest(to: mechanism, in: ListenerProperty.mechanisms, at: name.mark)
    diagnostics.error(
      .unknownMechanism,
      "`\(name.value)` refers to SASL mechanism `\(mechanism)`, which is not enabled",
      at: name.mark,
      help: meant.map { "did you mean `\(ListenerProperty.prefix)\(listener).\($0)`?" }
        ?? "add the mechanism to `sasl.enabled.mechanisms`, and use lower case in the property name"
    )
  }
}
