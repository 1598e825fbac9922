package import Services

/// How a cluster's user-data is written so that it fits EC2's size limit.
package struct UserDataFormat: Sendable, Equatable {
  package static let text: Self = UserDataFormat(isCompressed: false, bundle: nil)
  package static let gzip: Self = UserDataFormat(isCompressed: true, bundle: nil)

  /// Whether only gzip of the document fits.
  package let isCompressed: Bool
  /// The content that nodes download; nil if everything fits.
  package let bundle: BundleContent?
  package var layout: CodeLayout = .readable

  package static func bundled(_ bundle: BundleContent) -> Self { UserDataFormat(isCompressed: true, bundle: bundle) }
}

/// How our own code gives way to the profile's content, from the largest layout to the smallest.
package enum CodeLayout: Sendable, CaseIterable, Comparable {
  /// The units and the main steps, with their comments, are plain text.
  case readable
  /// Only mkfs.xfs, fstab, chown and the checkout are plain text. support.sh has the other code and the units.
  case compact
  /// support.sh has all code, without indentation.
  case minimal
  /// The same, and `kafka-node status` does not check the quorum.
  case withoutQuorumCheck
  /// The same, and nothing holds back a broker that has lost its data.
  case withoutBlankCheck
  /// The code of version 0.6, which fits by the definition of the forms.
  case baseline

  /// Whether the nodes get all of the current code.
  package var isComplete: Bool { self <= .minimal }
  /// Whether the code's indentation and the advice in the header are left out.
  package var isCondensed: Bool { self >= .minimal && self != .baseline }
}

/// The content that does not fit into the user-data, even when compressed.
///
/// Nodes download it from Parameter Store.
package enum BundleContent: Sendable, CaseIterable {
  /// The dashboard, alerts and scrape targets, downloaded after the broker has started.
  case monitoring
  /// The monitoring files, most boot steps, users, ACLs, topics, and the per-broker settings of `identity: volume`.
  case full
  /// The same, and also `kafka-node status` and the steps that format, mount, chown, check out and start, which are otherwise readable in the user-data.
  case fullWithMainSteps
}

extension Cluster {
  package var bundle: BundleContent? { userDataFormat.bundle }

  /// Whether a new instance needs the bundle before it can start Kafka.
  package var waitsForBundle: Bool { bundle != nil && bundle != .monitoring }

  /// The Parameter Store path for files that don't fit in the user-data; nil if no path is needed.
  ///
  /// A cluster with `security` and `metrics` may need the path even if everything fits. Nodes launched by
  /// kafka-cloud-init 0.3 download their dashboard from this path at every boot.
  package var bundlePath: String? {
    bundle != nil || (isSecured && hasMetrics && callsAWS && createsIAMRoles) ? "/kafka-cloud-init/\(name)/board" : nil
  }

  /// Whether nodes download this file from Parameter Store instead of receiving it in the user-data.
  ///
  /// Files that the user wrote in the profile always stay in the user-data.
  package func isBundled(_ file: ServiceFile) -> Bool {
    waitsForBundle ? file.profileDependentContent != file.content : bundle == .monitoring && file.outputName != nil
  }
}
