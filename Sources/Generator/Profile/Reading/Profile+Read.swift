import Catalog
package import Diagnostics
import Text
package import YAML

extension Profile {
  /// Reads a profile and validates each value separately.
  ///
  /// Invalid values are reported and left out, so that the rest can still be checked. Returns nil if the document isn't a mapping.
  package static func read(_ document: YAMLNode, into diagnostics: inout DiagnosticCollector) -> Profile? {
    var reader = Reader()
    reader.diagnostics = diagnostics
    defer { diagnostics = reader.diagnostics }
    return reader.profile(document)
  }
}

extension Reader {
  fileprivate mutating func profile(_ document: YAMLNode) -> Profile? {
    guard var top = open(document, Schema.profile, path: "", place: "") else { return nil }
    let hasCheckout: Bool = top.mapping["checkout"]?.scalar?.type != .boolean(false)
    top.mapping.entries.removeAll { Schema.features.contains($0.key) && $0.value.scalar?.type == .boolean(false) }
    // Ignore the value of `extends`, because the base profile has already been merged into this one.
    _ = node("extends", in: top)
    // Likewise, the scripts are already among the files of `cloud_config`.
    _ = texts("scripts", in: top)
    let cluster = trackingErrors(forKey: "cluster") { $0.text("cluster", in: top) }
    let release = trackingErrors(forKey: "release") { $0.text("release", in: top) }
    let nodes = trackingErrors(forKey: "nodes") { $0.nodes(in: top) }
    let security = trackingErrors(forKey: "security") { $0.security(in: top) }
    let isSecured = top.mapping["security"] != nil
    let keepsPlaintext = security?.plaintext != nil
    let standard =
      (isSecured ? Self.securedListeners(security) : [])
      + (isSecured && !keepsPlaintext ? [] : Self.defaultListeners(isSingle: nodes.map { $0.count == 1 } ?? true))
    let listeners =
      trackingErrors(forKey: "listeners") {
        $0.listeners(in: top, isSecured ? Self.securedListeners(security) : [], keepsPlaintext)
      }
      ?? standard
    let services = trackingErrors(forKey: "services") { $0.services(in: top) }
    let data = trackingErrors(forKey: "data") { $0.dataVolume(in: top) }
    // Stored profiles have this key, which has no effect.
    _ = trackingErrors(forKey: "draft") { $0.boolean("draft", in: top) }
    return Profile(
      cluster: cluster ?? Located("cluster"),
      release: release ?? Located(""),
      clusterID: trackingErrors(forKey: "cluster_id") { $0.text("cluster_id", in: top) },
      kafkaClusterID: trackingErrors(forKey: "kafka_cluster_id") { $0.text("kafka_cluster_id", in: top) },
      migration: trackingErrors(forKey: "migration") { $0.choice("migration", in: top, as: MigrationStage.self) },
      account: trackingErrors(forKey: "account") { $0.text("account", in: top) },
      nodes: nodes
        ?? .pattern(
          Profile.NodePattern(count: Located(1), firstID: Located(1), host: Located("kafka.example"), zones: [])
        ),
      listeners: listeners.isEmpty ? standard : listeners,
      tunnel: trackingErrors(forKey: "tunnel") { $0.tunnel(in: top) },
      security: security,
      metrics: trackingErrors(forKey: "metrics") { $0.metrics(in: top) },
      services: services?.isEmpty == true ? nil : services,
      keepsUnlistedServices: top.mapping["services"]?.mapping?.entries.allSatisfy {
        $0.value.mapping?.entries.isEmpty == false
      }
        ?? false,
      broker: trackingErrors(forKey: "broker") { $0.brokerProperties(in: top) },
      topics: trackingErrors(forKey: "topics") { $0.topics(in: top) },
      data: data,
      checkout: trackingErrors(forKey: "checkout") { $0.checkout(in: top, isEnabled: hasCheckout) },
      instance: trackingErrors(forKey: "instance") { $0.instance(in: top) },
      delivery: trackingErrors(forKey: "delivery") { $0.delivery(in: top) },
      alarms: trackingErrors(forKey: "alarms") { $0.alarms(in: top) },
      backupDays: trackingErrors(forKey: "backup") { reader in
        reader.section("backup", in: top).map { reader.integerOrDefault("days", in: $0).value }
      },
      cloudConfig: cloudConfig(in: top, mount: data.mount.value),
      invalidKeys: invalidKeys
    )
  }
}
