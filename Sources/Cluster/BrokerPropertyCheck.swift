import Findings
import Text
import Catalog
import Profile
import Services

/// Checks that the profile's broker properties are valid for the Kafka version and are not managed by kafka-cloud-init.
struct BrokerPropertyCheck: DiagnosticReporter {
  let release: Release
  let mode: Release.Mode
  let brokers: Int
  let properties: [Setting]
  /// All listeners, including the controller listeners.
  let listeners: [Listener]
  let isSecured: Bool
  var diagnostics = Diagnostics()

  mutating func check() {
    if properties.isEmpty { return }
    let known = BrokerProperty.Known(to: release.kafka)
    for property in properties { check(property, known) }
    checkAuthorizer()
    checkCipherSuites()
    checkReplication()
    checkRelations()
    warnAboutRiskySettings()
  }

  private mutating func check(_ property: Setting, _ known: BrokerProperty.Known) {
    let name = property.name.value
    let definition = known[name]
    let owner = isOwnedBySecurity(property) ? "security" : definition.flatMap { _ in BrokerProperty.owned[name] }
    if let key = owner {
      diagnostics.error(
        .ownedProperty,
        "`\(name)` is managed by kafka-cloud-init and cannot be set directly",
        at: property.name.mark,
        help: "remove the property, and use the profile key `\(key)` instead"
      )
      return
    }
    guard let variable = release.variable(ofBrokerProperty: name) else {
      reportUnsettable(property.name)
      return
    }
    if release.brokerVariables.contains(variable) || variable == release.facts(of: .broker)?.heapVariable {
      diagnostics.error(
        .unsettableProperty,
        "`\(name)` is not a broker property: `\(variable)` is an environment variable that configures the Docker image",
        at: property.name.mark,
        help: "set the variable under `services.broker.environment`. To set the heap size, use `services.broker.heap`"
      )
      return
    }
    if release.refusedBrokerVariables.contains(variable) {
      diagnostics.error(
        .unsettableProperty,
        "`\(name)` cannot be set: the image does not start if `\(variable)` is set",
        at: property.name.mark,
        help: "remove the property and use `listeners`"
      )
      return
    }
    if name.begins(with: ListenerProperty.prefix) {
      checkListenerProperty(property, known)
    } else if let definition {
      checkProtocol(name, property)
      check(property.value, of: name, by: definition)
    } else if !BrokerProperty.hasPluginPrefix(name, byKafka: release.kafka) {
      reportUnknown(property)
    }
  }

  /// Help text for a user who wrote an environment variable's name instead of the property name.
  private func variable(_ text: String) -> String? {
    guard let name = text.rest(after: "KAFKA_").map({ release.property(ofVariable: String($0)) }),
      !BrokerProperty.definitions(of: name).isEmpty
    else { return nil }
    return "use the property name `\(name)` instead of the variable name"
  }

  /// Reports a broker property that can't be passed to the image as an environment variable.
  private mutating func reportUnsettable(_ name: Sourced<String>) {
    let text = name.value
    let message = "the images of release \(release.version) cannot set `\(text)`"
    if text.utf8.contains(where: \.isCapital) {
      let inLowerCase = text.lowercased()
      let isForListener =
        inLowerCase.begins(with: ListenerProperty.prefix) && release.variable(ofBrokerProperty: inLowerCase) != nil
      diagnostics.error(
        .unsettableProperty,
        "the broker image cannot set `\(text)`",
        at: name.mark,
        help: isForListener
          ? "use `\(inLowerCase)`: listener and mechanism names must be lower case in property names"
          : variable(text) ?? "use lower case: the image converts all property names to lower case"
      )
    } else if !release.readsLongUnderscores {
      diagnostics.error(
        .unsettableProperty,
        message,
        at: name.mark,
        help: "use a name without `_` or `-`: these images cannot pass either character to Kafka"
      )
    } else {
      diagnostics.error(
        .unsettableProperty,
        message,
        at: name.mark,
        help: release.skipsAfterOneLetter && text.split(at: ".").contains { $0.utf8.count == 1 }
          ? "use a longer listener name: these images misread one-letter parts of a property name"
          : "don't put `.`, `_` or `-` next to each other. The images receive properties as environment variables, in which all three become underscores"
      )
    }
  }

  /// Checks a value against Kafka's definition of the property; `name` is spelled as in the profile.
  mutating func check(_ value: Sourced<String>, of name: String, by definition: BrokerProperty) {
    let text = value.value
    if let wanted = definition.typeWanted(insteadOf: text) {
      diagnostics.error(
        .propertyType,
        "invalid value \(quoted(text)) for `broker.\(name)`: Kafka requires \(wanted)",
        at: value.mark,
        help: definition.help(forValueWithUnit: text)
      )
    } else if !isReplication(name), let wanted = definition.valueWanted(insteadOf: text) {
      diagnostics.error(
        .propertyValue,
        "invalid value \(quoted(text)) for `broker.\(name)`: Kafka \(release.kafkaVersion) requires \(wanted)",
        at: value.mark
      )
    }
  }

  /// Reports an unknown property, which Kafka would only log and ignore.
  ///
  /// `prefix` is the listener or mechanism prefix of `name`, if any.
  mutating func reportUnknown(_ property: Setting, after prefix: String = "") {
    let name = property.name
    let message = "Kafka \(release.kafkaVersion) has no property `\(name.value)`"
    let own = String(name.value.rest(after: prefix) ?? "")
    if let help = otherVersions(own) { return diagnostics.error(.unknownProperty, message, at: name.mark, help: help) }
    let known = BrokerProperty.Known(to: release.kafka).all
    let suggestion = SettingSuggestion(for: own, value: property.value.value, at: name.mark, prefix: prefix)
    let home = prefix.isEmpty ? BrokerProperty.advice(onMisplaced: own) : nil
    let help = home ?? suggestion.help(among: known, using: &diagnostics)
    // A name that resembles no property may belong to a plugin.
    if diagnostics.nearest(to: own, in: known.map(\.name), at: name.mark) == nil {
      diagnostics.warning(
        .unknownProperty,
        message,
        at: name.mark,
        help: help ?? "remove the property unless a plugin needs it"
      )
    } else {
      diagnostics.error(
        .unknownProperty,
        message,
        at: name.mark,
        help: help ?? "use a property from \"Broker Configs\" in the Kafka documentation"
      )
    }
  }

  /// Help text for a property that exists only in other Kafka versions.
  private func otherVersions(_ name: String) -> String? {
    let definitions = BrokerProperty.definitions(of: name)
    guard let first = definitions.first else { return nil }
    if let earlier = definitions.last(where: { $0.first < release.kafka })?.last {
      return "remove the property: it was dropped in Kafka \(earlier.next)"
    }
    return "remove the property, or use a release with Kafka \(first.first) or later"
  }
}
