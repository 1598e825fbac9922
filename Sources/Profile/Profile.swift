package import Findings

/// What the operator asks for: the profile with every value checked by itself, before any value is set against another.
package struct Profile: Sendable {
  /// The cluster's name.
  package let cluster: Sourced<String>
  /// The Confluent Platform version.
  package let release: Sourced<String>
  /// The id of a cluster in KRaft mode; nil for the one that follows from its name.
  package let clusterID: Sourced<String>?
  /// The id of the AWS account that the cluster must run in; nil for any.
  package let account: Sourced<String>?
  /// The nodes.
  package let nodes: Nodes
  /// The listeners of every broker.
  package let listeners: [Listener]
  /// Who may use the cluster; nil for whoever reaches it.
  package let security: Security?
  /// What watches the cluster; nil for nothing.
  package let metrics: Metrics?
  /// The services; nil leaves the choice to the program.
  package let services: [ServiceSettings]?
  /// Whether `services` says something of each that it names: then it leaves the others as they are.
  package let leavesServices: Bool
  /// Broker properties, by Kafka's names.
  package let broker: [Setting]
  /// The data volume.
  package let data: DataVolume
  /// The checkout.
  package let checkout: Checkout
  /// The instance.
  package let instance: Instance
  /// How the files of the cluster get to EC2.
  package var delivery: Delivery
  /// Who is told when something is wrong; nil for nobody.
  package let alarms: Alarms?
  /// So many days the daily snapshots of the data volumes are kept; nil where none are made.
  package let backupDays: Int?
  /// The operator's own cloud-config.
  package let cloudConfig: CloudConfig
  /// The keys at the top whose values are wrong in part or missing: what stands here of them is the rest, or a default.
  package let doubts: Set<String>
}
