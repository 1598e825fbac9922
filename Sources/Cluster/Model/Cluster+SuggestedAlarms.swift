package import Diagnostics

extension Cluster {
  /// Suggests `alarms` for a secured cluster, whose brokers stop working when their certificates expire.
  package func suggestAlarms(into diagnostics: inout DiagnosticCollector) {
    guard let security, alarmReceiver == nil else { return }
    let alarms: String = tracksResources ? "add `alarms: {email: ops@example.com}`; or " : ""
    diagnostics.note(
      .securedWithoutAlarms,
      "\(tracksResources ? "the cluster has no `alarms`, so " : "")no alarm fires if certificate renewal fails, and Kafka stops when the certificates expire",
      at: security.location,
      help:
        "\(alarms)schedule `cluster.sh status`, which fails in that case"
    )
  }
}
