import Diagnostics
import Services

/// The steps of `cluster.sh` that turn the data of one broker into that of several, in `roll` or after a restore.
extension Cluster {
  package var hasGrown: Bool { hasDynamicQuorum && nodes.count > 1 }

  package var replicationCommand: String {
    "set_replicas \(topics.map { "\($0.name.value):\($0.replicas.value) " }.joined()):\(replicationFactor)"
  }

  package var lastGrowthSteps: [Stage.Step] {
    let brokers = nodes.map(\.id)
    let first = Array(brokers.prefix(1))
    let removal = security?.parameter != nil ? [Stage.Step(.finish, on: brokers, "remove_own_ca")] : []
    return removal + [
      // Until its restart, the first node created topics with its old replication factor.
      Stage.Step(.finish, replicationCommand),
      Stage.Step(.finish, on: first, "set_internal_min_isr \(transactionMinInSyncReplicas)"),
      // This comes last, because check_growth reads it.
      Stage.Step(.finish, on: first, "set_default_min_isr \(minInSyncReplicas)"),
    ]
  }
}
