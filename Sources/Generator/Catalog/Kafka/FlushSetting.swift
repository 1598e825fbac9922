/// The broker property with which Kafka writes each batch to the volume before it acknowledges the batch.
///
/// Without it, Kafka relies on other replicas for the 35 seconds that Linux may take.
package enum FlushSetting {
  package static let property: String = "log.flush.interval.messages"
  package static let variable: String = "KAFKA_LOG_FLUSH_INTERVAL_MESSAGES"
  /// Kafka's own default (ServerLogConfigs).
  package static let never: Int = .max
}
