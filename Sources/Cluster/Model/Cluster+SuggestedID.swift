package import Diagnostics
import Services

extension Cluster {
  /// Suggests a `cluster_id` for a profile that has none.
  package func suggestID(into diagnostics: inout DiagnosticCollector) {
    if explicitClusterID != nil { return }
    // If a KRaft cluster is already running, suggest its current id. The id can't change once the storage is formatted.
    let running = metadata.id.map { "if the cluster is already running, add `cluster_id: \($0)`; otherwise " } ?? ""
    diagnostics.note(
      .noClusterID,
      "the cluster has no `cluster_id`, so its data volumes can't be told apart from those of another cluster with the same name",
      at: location,
      help: "\(running)set `cluster_id` to the output of `kafka-storage random-uuid`"
    )
  }
}
