import Catalog
import Cluster
import Findings
import Text

/// Finds broker settings that will eventually fill the data volume.
///
/// Defaults are from the Kafka documentation, "Broker Configs".
extension SettingsCheck {
  /// One year in milliseconds.
  static let year = 365.0 * 86_400_000
  /// Retention times of this many milliseconds or more are treated as unlimited.
  ///
  /// For example, users sometimes set `log.retention.minutes` to the largest 32-bit integer to mean "forever".
  static let forever = 50 * year
  /// The size of the data volume in GiB.
  var volume: Int { cluster.data.volume.size.value }

  /// Reads a duration from the first property in `units` that is set, and converts it to milliseconds.
  ///
  /// A negative value means unlimited, and is returned as infinity.
  private func time(_ units: KeyValuePairs<String, Double>) -> Sourced<Double>? {
    for (name, unit) in units {
      guard let time = number(name) else { continue }
      return Sourced(time.value < 0 ? .infinity : Double(time.value) * unit, at: time.mark)
    }
    return nil
  }

  /// Estimates the GiB that a topic uses on one broker, with the default partition count and replication factor.
  ///
  /// `bytes` is the size of each partition.
  private func topicSize(_ bytes: Int) -> Double {
    sizeOnBroker(bytes, partitions: number("num.partitions")?.value ?? 1, replicas: cluster.defaultReplicationFactor)
  }

  /// Estimates the GiB that a topic uses on the broker that holds the most replicas.
  ///
  /// `bytes` is the size of each partition.
  func sizeOnBroker(_ bytes: Int, partitions: Int, replicas: Int) -> Double {
    (Double(partitions) * Double(replicas) / Double(cluster.nodes.count)).rounded(.up) * Double(bytes) / Double(1 << 30)
  }

  mutating func checkRetention() {
    if let policy = property("log.cleanup.policy"), !policy.value.includes("delete") {
      warnAboutGrowth(
        "`log.cleanup.policy` does not include `delete`, so retention limits don't apply and topics can grow until the disk is full",
        at: policy.mark,
        help: "remove the property, and set `cleanup.policy` only on the topics that need it"
      )
      return
    }
    let retention = time(["log.retention.ms": 1, "log.retention.minutes": 60_000, "log.retention.hours": 3_600_000])
    if let limit = number("log.retention.bytes"), limit.value >= 0 {
      // Expect each partition to reach `log.retention.bytes` or more. Kafka deletes a segment only if the partition
      // would still be at least that large afterwards.
      let size = topicSize(limit.value)
      if size >= Double(volume) {
        diagnostics.warning(
          .limitAboveVolume,
          "`log.retention.bytes` applies to each partition, so one topic can use \(Int(min(size, 1e15))) GiB on a broker. "
            + "The data volume has only \(volume) GiB",
          at: limit.mark,
          help:
            "lower `log.retention.bytes` so that all of a broker's partitions fit on the volume, or raise `data.volume.size`"
        )
      }
    } else if let retention, retention.value >= Self.forever {
      warnAboutGrowth(
        "retention is unlimited, so brokers will stop when their disks fill up",
        at: retention.mark,
        help: "set a finite default retention time, and use unlimited retention only for individual topics"
      )
    }
    if let segment = number("log.segment.bytes"), topicSize(segment.value) >= Double(volume) {
      diagnostics.warning(
        .limitAboveVolume,
        "each partition keeps a segment of up to `log.segment.bytes`, so one topic can fill the \(volume) GiB data volume",
        at: segment.mark,
        help: "use smaller segments, or raise `data.volume.size`"
      )
    }
    for name in ["log.retention.check.interval.ms", "log.segment.delete.delay.ms", "log.initial.task.delay.ms"] {
      guard let delay = number(name),
        Double(delay.value) > max(min(retention?.value ?? .infinity, 7 * 86_400_000), 3_600_000)
      else { continue }
      warnAboutGrowth(
        "`\(name)` delays the deletion of expired records by \(delay.value / 3_600_000) hours, so the disk can fill up",
        at: delay.mark,
        help: "remove the property to use Kafka's default"
      )
    }
    if let bytes = number("metadata.max.retention.bytes"), bytes.value >> 30 >= volume {
      diagnostics.warning(
        .limitAboveVolume,
        "`metadata.max.retention.bytes` lets the metadata log outgrow the \(volume) GiB data volume",
        at: bytes.mark,
        help: "remove the property to use Kafka's default"
      )
    }
  }

  private mutating func warnAboutGrowth(_ message: String, at mark: SourceMark?, help: String) {
    diagnostics.warning(.keptForEver, message, at: mark, help: help)
  }

  /// Warns about settings that keep the log cleaner from compacting topics.
  mutating func checkCompaction() {
    let stoppers: [(name: String, stops: (String) -> Bool)] = [
      ("log.cleaner.enable", { $0.lowercased() == "false" }), ("log.cleaner.threads", { Int($0) == 0 }),
      (
        "log.cleaner.min.cleanable.ratio",
        { [hasDeadline = property("log.cleaner.max.compaction.lag.ms") != nil] in !hasDeadline && Double($0) ?? 0 >= 1 }
      ),
      ("log.cleaner.min.compaction.lag.ms", { Double($0) ?? 0 >= Self.year }),
      ("log.cleaner.backoff.ms", { Double($0) ?? 0 >= Self.year }),
    ]
    for (name, stops) in stoppers {
      guard let setting = property(name), stops(setting.value) else { continue }
      diagnostics.warning(
        .compactionOff,
        "`\(name)=\(setting.value)` turns off log compaction, so compacted topics such as `__consumer_offsets` grow until the disk is full",
        at: setting.mark,
        help: "remove the property to use Kafka's default"
      )
    }
  }
}
