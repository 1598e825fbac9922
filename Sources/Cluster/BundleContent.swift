package import Services

/// The content that does not fit into the user-data, even when compressed.
///
/// Nodes download it from Parameter Store.
package enum BundleContent: Sendable, CaseIterable {
  /// The dashboard, alerts and scrape targets, downloaded after the broker has started.
  case monitoring
  /// The monitoring files, users, ACLs, security boot steps and per-broker files.
  ///
  /// Nodes download all of these before the broker starts.
  case full
}

extension Cluster {
  /// The Parameter Store path for files that don't fit in the user-data; nil if no path is needed.
  ///
  /// A cluster with `security` and `metrics` may need the path even if everything fits. Nodes launched by
  /// kafka-cloud-init 0.3 download their dashboard from this path at every boot.
  package var bundlePath: String? {
    bundle != nil || (isSecured && hasMetrics && callsAWS && makesRoles) ? "/kafka-cloud-init/\(name)/board" : nil
  }

  /// Whether nodes download this file from Parameter Store instead of receiving it in the user-data.
  ///
  /// Files that the user wrote in the profile always stay in the user-data.
  package func isBundled(_ file: ServiceFile) -> Bool {
    bundle == .full ? file.choice != file.content : bundle == .monitoring && file.copy != nil
  }
}
