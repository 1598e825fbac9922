import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Ensures that no line of a user's compose file is dropped without a diagnostic.
///
/// Editing preserves the source location of every value that it keeps or rewrites. If a location is missing from the
/// edited file, that line was dropped.
extension ComposeFile {
  /// Reports the settings that this program overrides or removes in a service from the user's compose file.
  ///
  /// `gone` lists the variables that were already removed. Each of them referred to a service that doesn't run on this node.
  static func reportReplaced(
    in service: Mapping,
    without gone: [Mapping.Entry],
    by edited: Mapping,
    of edit: ServiceEdit,
    in cluster: Cluster,
    _ diagnostics: inout Diagnostics
  ) {
    let own = edit.placed.facts.service
    let kept = SourceLocations(in: edited)
    var replaced = gone
    let chosen = Set(
      edit.placed.environment.map(\.name.value) + (own.isCoreService ? cluster.brokerVariables.map(\.name) : [])
    )
    let settings = IndexedMapping(edited["environment"]?.mapping ?? Mapping())
    let addresses = edit.addresses
    for variable in service["environment"]?.mapping?.entries ?? [] {
      guard let mark = variable.keyMark ?? variable.value.mark, let text = variable.value.scalar?.text else { continue }
      let value = settings[variable.key]
      if kept.contains(variable.value) || value?.scalar?.startsWithItem(text) == true { continue }
      if addresses.contains(variable.key) && edit.refersOnlyToFile(text) { continue }
      if own.withoutLicensedParts(variable) == nil { reportLicensed(variable.key, text, at: mark, &diagnostics) }
      let owner = own.owner(of: variable.key, in: cluster.release)
      guard chosen.contains(variable.key) || owner == .heap else {
        replaced.append(variable)
        continue
      }
      diagnostics.warning(
        .replacedSetting,
        "`\(variable.key)` of service `\(own.name)` is \(quoted(text)) in the compose file, but "
          + (value?.scalar.map { "\(quoted($0.text)) on the nodes" } ?? "unset on the nodes"),
        at: mark,
        help: help(owner, of: variable.key, own.name)
      )
    }
    // Skip `environment`, which the loop above handles. Also skip `ports`: `RecognisedService` and
    // `reportLocalhostPorts` report port changes.
    for entry in service.entries where !["environment", "ports"].contains(entry.key) && !kept.contains(entry) {
      guard let mark = entry.keyMark ?? entry.value.mark, entry.value.scalar?.text != own.name else { continue }
      if let value = edited[entry.key] {
        if !value.isWritten(as: entry.value) { replaced.append(entry) }
        continue
      }
      diagnostics.warning(
        .replacedSetting,
        "`\(entry.key)` of service `\(own.name)` is ignored on the nodes",
        at: mark,
        help: "remove the setting from the compose file"
      )
    }
    // Report the overridden settings only once, for the first node that runs the service.
    guard let first = replaced.first, cluster.nodes[edit.placed.firstIndex].id == edit.context.node.id else { return }
    // These two properties default to 1 in Kafka. If the compose file omits one and the nodes use a different value,
    // report it as overridden.
    let replicationDefaults = ["KAFKA_DEFAULT_REPLICATION_FACTOR", "KAFKA_MIN_INSYNC_REPLICAS"].filter { name in
      own == .broker && service["environment"]?.mapping?[name] == nil && settings[name]?.scalar?.text != "1"
    }
    diagnostics.note(
      .nodesOwnSetting,
      "the generated compose files override these settings of service `\(own.name)`: "
        + "\(listed((replaced.map(\.key) + replicationDefaults).map { "`\($0)`" }))",
      at: first.keyMark ?? first.value.mark,
      help: "run `kafka-cloud-init compose` to see the values that the nodes use"
    )
  }

  /// Warns that topic auto-creation is off on the nodes, if the compose file leaves it on by default.
  ///
  /// Source: `auto.create.topics.enable` in the Kafka documentation, "Broker Configs".
  static func reportTopicAutoCreation(of broker: Mapping.Entry, by edited: Mapping, _ diagnostics: inout Diagnostics) {
    let name = "KAFKA_AUTO_CREATE_TOPICS_ENABLE"
    let written = broker.value.mapping ?? Mapping()
    // Don't warn if the environment can't be parsed, because it might set the variable.
    if written["environment"] != nil && readableEnvironment(of: written) == nil { return }
    guard variables(of: written)[name] == nil,
      let value = edited["environment"]?.mapping?[name], value.mark == nil, value.scalar?.text == "false"
    else { return }
    diagnostics.warning(
      .otherDefault,
      "topic auto-creation is off on the nodes, but your compose file leaves it on (Kafka's default)",
      at: broker.keyMark,
      help: "if your applications rely on auto-creation, add `\(name): 'true'` to the compose file"
    )
  }

  /// Reports ports that are open on all interfaces in the user's compose file, but are bound to localhost on the nodes.
  static func reportLocalhostPorts(
    in service: Mapping,
    by edited: Mapping,
    of name: String,
    _ diagnostics: inout Diagnostics
  ) {
    let written = (service["ports"]?.sequence ?? []).filter { $0.mark != nil }
    if written.isEmpty { return }
    // Don't suggest exposing JMX or other ports that an environment variable opens: those ports have no authentication.
    let opened = OpenedPort.all(in: edited["environment"]?.mapping ?? Mapping(), portVariables: []).map {
      String($0.port)
    }
    let kept = SourceLocations(in: edited)
    for item in written where kept.contains(item) {
      guard let port = PortMapping(item), port.boundToLocalhost != nil, !opened.contains(port.target) else { continue }
      diagnostics.note(
        .replacedSetting,
        "port \(port.published ?? port.target) of service `\(name)` is bound to localhost on the nodes",
        at: item.mark,
        help: "to reach the port from other hosts, move the service and its `ports` to `services` in the profile"
      )
    }
  }

  /// Warns about a variable that enables a licensed Confluent Server feature.
  ///
  /// Reports only the variable that turns the feature on. The feature's other settings do nothing without that variable.
  private static func reportLicensed(
    _ variable: String,
    _ value: String,
    at mark: SourceMark,
    _ diagnostics: inout Diagnostics
  ) {
    if value.lowercased() != "true" || variable == "CONFLUENT_METRICS_ENABLE" { return }
    diagnostics.warning(
      .licensedFeature,
      "`\(variable)` enables a Confluent Server feature, which the Kafka image on the nodes doesn't have",
      at: mark,
      help: "check that nothing depends on the feature, then remove the variable"
    )
  }

  private static func help(_ owner: VariableOwner?, of variable: String, _ service: String) -> String {
    switch owner {
    case .heap: "set `services.\(service).heap` in the profile; by default, the heap is sized for the instance type"
    case .key(let key): "change `\(key)` in the profile instead"
    case .brokerProperty: "set the property under `broker` in the profile"
    case nil: "set the variable under `services.\(service).environment` in the profile"
    }
  }
}

/// The source locations that are still present in an edited YAML tree.
private struct SourceLocations {
  private struct Place: Hashable {
    let source: ObjectIdentifier
    let line: Int
    let column: Int

    init(_ mark: SourceMark) {
      source = ObjectIdentifier(mark.source)
      line = mark.line
      column = mark.column
    }
  }

  private var all: Set<Place> = []

  init(in mapping: Mapping) { add(Node(.mapping(mapping))) }

  private mutating func add(_ node: Node) {
    if let mark = node.mark { all.insert(Place(mark)) }
    for item in node.sequence ?? [] { add(item) }
    for entry in node.mapping?.entries ?? [] {
      if let mark = entry.keyMark { all.insert(Place(mark)) }
      add(entry.value)
    }
  }

  /// Whether every scalar in this YAML node survived editing.
  func contains(_ node: Node) -> Bool {
    switch node.content {
    case .scalar: node.mark.map { all.contains(Place($0)) } ?? true
    case .sequence(let items): items.allSatisfy(contains)
    case .mapping(let mapping): mapping.entries.allSatisfy(contains)
    }
  }

  /// Whether a mapping entry survived editing.
  ///
  /// If the entry has no value, checks the location of its YAML key instead.
  func contains(_ entry: Mapping.Entry) -> Bool {
    entry.value.scalar?.type == .null ? entry.keyMark.map { all.contains(Place($0)) } ?? true : contains(entry.value)
  }
}

extension Scalar {
  /// Whether this string equals `other`, or is a space- or comma-separated list that starts with `other`.
  fileprivate func startsWithItem(_ other: String) -> Bool {
    text.isSame(as: other) || [" ", ","].contains { !other.isEmpty && text.begins(with: other + $0) }
  }
}

extension Node {
  /// Whether two YAML values serialize to the same text.
  fileprivate func isWritten(as other: Node) -> Bool {
    func bytes(of node: Node) -> [UInt8] {
      var bytes: [UInt8] = []
      Node(node.content, isFlow: true).appendYAML(to: &bytes)
      return bytes
    }
    return bytes(of: self) == bytes(of: other)
  }
}
