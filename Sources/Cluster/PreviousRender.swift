package import Catalog
package import Services

/// Values from the last time that the cluster's files were generated.
///
/// These values serve as defaults for settings that the profile omits.
package struct PreviousRender: Sendable {
  /// The values for a cluster that has never been rendered.
  ///
  /// For a new cluster, `delivery` defaults to CloudFormation where possible.
  package static let none = PreviousRender(forms: nil, services: nil)

  let forms: [DeliveryForm]?
  /// The services that ran on at least one node.
  let services: [Service]?
  /// The KRaft quorum; nil in ZooKeeper mode.
  package var quorum: Quorum?
  package var release: Release?
  package var migration: MigrationStage?
  /// The declared topics.
  package var topics: [Topic] = []

  /// The state of a KRaft quorum, used to decide whether and how nodes can be added.
  package struct Quorum: Sendable {
    /// The host name of each node, by broker id.
    let hosts: [Int: String]
    /// The broker ids of the nodes that run a controller.
    let voters: [Int]
    /// Whether the quorum is dynamic, or `cluster.sh roll` has started to make it dynamic.
    let isDynamic: Bool
    /// Whether the quorum is ready to accept more controllers.
    let acceptsVoters: Bool

    package init(hosts: [Int: String], voters: [Int], isDynamic: Bool, acceptsVoters: Bool) {
      self.hosts = hosts
      self.voters = voters
      self.isDynamic = isDynamic
      self.acceptsVoters = acceptsVoters
    }
  }

  package init(forms: [DeliveryForm]?, services: [Service]?) {
    self.forms = forms
    self.services = services
  }
}
