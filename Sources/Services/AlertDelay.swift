/// How many minutes a problem must last before a Prometheus alert or CloudWatch alarm fires.
///
/// Each delay must be longer than the disruption that a rolling restart causes.
package enum AlertDelay {
  /// A broker, controller or ZooKeeper server is not responding.
  package static let down = 5
  /// Partitions are offline or under min ISR.
  package static let unusable = 2
  /// Partitions are under-replicated.
  package static let lagging = 15
  /// Disk usage is above the warning threshold.
  package static let filling = 5
}
