package import Services

/// What nodes download from Parameter Store because it does not fit into their user-data, even as gzip.
package enum BundleContent: Sendable, CaseIterable {
  /// The dashboard, alerts and scrape targets, downloaded after the broker has started.
  case monitoring
  /// Also users, ACLs, the steps of secured clusters and per-broker files, downloaded before the broker starts.
  case full
}

extension Cluster {
  /// The Parameter Store path that the nodes may read the bundle from; nil if they need none.
  ///
  /// Secured nodes with metrics from version 0.3 read their dashboard below this path at every boot.
  package var bundlePath: String? {
    bundle != nil || (isSecured && hasMetrics && callsAWS && makesRoles) ? "/kafka-cloud-init/\(name)/board" : nil
  }

  /// Whether the bundle installs a file. The profile's own files, whose whole content is the user's choice, never move there.
  package func isBundled(_ file: ServiceFile) -> Bool {
    bundle == .full ? file.choice != file.content : bundle == .monitoring && file.copy != nil
  }
}
