import Cluster
import Findings
import State

/// Rejects a change of `identity`.
struct IdentityRule: ChangeRule, Rule {
  func check(_ change: ClusterChange, into diagnostics: inout Diagnostics) {
    if change.before.hasVolumeIdentity == change.cluster.hasVolumeIdentity { return }
    let old = change.before.hasVolumeIdentity ? "volume" : "fixed"
    diagnostics.error(
      .identityChanged,
      "changing `identity` from `\(old)` would remove all instances from their Auto Scaling groups at once",
      at: change.cluster.identity.mark ?? change.cluster.mark,
      help: "keep `identity: \(old)`"
    )
  }
}
