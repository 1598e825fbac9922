package import Cluster
package import Findings

/// What a cluster's output directory records, which is the only input to a render besides the profile.
package struct PreviousState: Sendable {
  package enum Content: Sendable {
    /// The directory has no cluster.
    case absent
    /// Some files can't be read, so changes can't be checked. There is an error for each file.
    case damaged(Diagnostics)
    case present(Deployment)
  }

  /// The directory's path, as shown to the user.
  package let directory: String
  package let content: Content
  package let carryover: Carryover
  package let generatedFiles: GeneratedFileSet

  package var isDamaged: Bool {
    if case .damaged = content { true } else { false }
  }

  /// The nodes that are taken to be running, if any.
  package var deployment: Deployment? {
    if case .present(let deployment) = content { deployment } else { nil }
  }
}
