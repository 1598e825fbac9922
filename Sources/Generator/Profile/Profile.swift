package import Catalog
package import Diagnostics

/// A parsed profile.
///
/// Each value is valid on its own, but none has been checked against the others.
package struct Profile: Sendable {
  package let cluster: Located<String>
  package let release: Located<String>
  /// The profile's `cluster_id`, if any.
  package let clusterID: Located<String>?
  /// The cluster ID that Kafka generated, for a cluster that was created in ZooKeeper mode.
  ///
  /// Kafka's ID differs from `clusterID`, which identifies the data volumes.
  package let kafkaClusterID: Located<String>?
  package let migration: Located<MigrationStage>?
  /// The id of the AWS account that the cluster must run in; nil for any.
  package let account: Located<String>?
  package let nodes: Nodes
  package let listeners: [Listener]
  package let tunnel: Tunnel?
  /// The security settings; nil for a cluster without authentication.
  package let security: Security?
  package let metrics: Metrics?
  /// The listed services; nil to run the release's default services.
  package let services: [ServiceSettings]?
  /// Whether the cluster also runs services that `services` doesn't list.
  ///
  /// This is true if every entry under `services` has settings. In that case, the section configures the listed
  /// services but doesn't disable the others.
  package let keepsUnlistedServices: Bool
  /// Broker properties, such as `log.retention.hours`.
  package var broker: [Setting]
  package let topics: [Topic]
  package let data: DataVolume
  package let checkout: Checkout
  package let instance: Instance
  package var delivery: Delivery
  package let alarms: Alarms?
  /// Days to keep daily snapshots; nil for no backups.
  package let backupDays: Int?
  package let cloudConfig: CloudConfig
  /// The top-level profile keys that are missing or invalid.
  ///
  /// For each of these keys, the profile contains either the valid part of the value or a default.
  package let invalidKeys: Set<String>
}
