import Catalog
package import Findings
import Text
package import YAML

extension Profile {
  /// Reads a profile and validates each value separately.
  ///
  /// Invalid values are reported and left out, so that the rest can still be checked. Returns nil if the document isn't a mapping.
  package static func read(_ document: Node, into diagnostics: inout Diagnostics) -> Profile? {
    var reader = Reader()
    reader.diagnostics = diagnostics
    defer { diagnostics = reader.diagnostics }
    return reader.profile(document)
  }
}

extension Reader {
  fileprivate mutating func profile(_ document: Node) -> Profile? {
    guard let top = open(document, Schema.profile, path: "", place: "") else { return nil }
    // Ignore the value of `extends`, because the base profile has already been merged into this one.
    _ = node("extends", in: top)
    let cluster = noting("cluster") { $0.text("cluster", in: top) }
    let release = noting("release") { $0.text("release", in: top) }
    let nodes = noting("nodes") { $0.nodes(in: top) }
    let security = noting("security") { $0.security(in: top) }
    let isSecured = top.mapping["security"] != nil
    let keepsPlaintext = security?.plaintext != nil
    let standard =
      (isSecured ? Self.securedListeners(security) : [])
      + (isSecured && !keepsPlaintext ? [] : Self.defaultListeners(isSingle: nodes.map { $0.count == 1 } ?? true))
    let listeners =
      noting("listeners") { $0.listeners(in: top, isSecured ? Self.securedListeners(security) : [], keepsPlaintext) }
      ?? standard
    let services = noting("services") { $0.services(in: top) }
    let data = noting("data") { $0.dataVolume(in: top) }
    return Profile(
      cluster: cluster ?? Sourced("cluster"),
      release: release ?? Sourced(""),
      isDraft: noting("draft") { $0.booleanOrDefault("draft", in: top) },
      clusterID: noting("cluster_id") { $0.text("cluster_id", in: top) },
      kafkaClusterID: noting("kafka_cluster_id") { $0.text("kafka_cluster_id", in: top) },
      migration: noting("migration") { $0.choice("migration", in: top, as: MigrationStage.self) },
      account: noting("account") { $0.text("account", in: top) },
      nodes: nodes
        ?? .pattern(
          Profile.NodePattern(count: Sourced(1), firstID: Sourced(1), host: Sourced("kafka.example"), zones: [])
        ),
      listeners: listeners.isEmpty ? standard : listeners,
      tunnel: noting("tunnel") { $0.tunnel(in: top) },
      security: security,
      metrics: noting("metrics") { $0.metrics(in: top) },
      services: services?.isEmpty == true ? nil : services,
      leavesServices: top.mapping["services"]?.mapping?.entries.allSatisfy {
        $0.value.mapping?.entries.isEmpty == false
      }
        ?? false,
      broker: noting("broker") { $0.brokerProperties(in: top) },
      topics: noting("topics") { $0.topics(in: top) },
      data: data,
      checkout: noting("checkout") { $0.checkout(in: top) },
      instance: noting("instance") { $0.instance(in: top) },
      delivery: noting("delivery") { $0.delivery(in: top) },
      alarms: noting("alarms") { $0.alarms(in: top) },
      backupDays: noting("backup") { reader in
        reader.section("backup", in: top).map { reader.integerOrDefault("days", in: $0).value }
      },
      cloudConfig: cloudConfig(in: top, mount: data.mount.value),
      doubts: doubts
    )
  }
}
