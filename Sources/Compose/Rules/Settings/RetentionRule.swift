import Catalog
import Cluster
import Findings
import Text

/// Finds broker settings that will eventually fill the data volume.
struct RetentionRule: Rule {
  func check(_ context: ContainerSettings, into diagnostics: inout Diagnostics) {
    if let policy = context.property("log.cleanup.policy"), !policy.value.includes("delete") {
      warnAboutGrowth(
        "`log.cleanup.policy` does not include `delete`, so retention limits don't apply and topics can grow until the disk is full",
        at: policy.mark,
        help: "remove the property, and set `cleanup.policy` only on the topics that need it",
        into: &diagnostics
      )
      return
    }
    let retention = context.time([
      "log.retention.ms": 1, "log.retention.minutes": 60_000, "log.retention.hours": 3_600_000,
    ])
    if let limit = context.number("log.retention.bytes"), limit.value >= 0 {
      // Expect each partition to reach `log.retention.bytes` or more. Kafka deletes a segment only if the partition
      // would still be at least that large afterwards.
      let size = topicSize(limit.value, in: context)
      if size >= Double(context.volume) {
        diagnostics.warning(
          .limitAboveVolume,
          "`log.retention.bytes` applies to each partition, so one topic can use \(Int(min(size, 1e15))) GiB on a broker. "
            + "The data volume has only \(context.volume) GiB",
          at: limit.mark,
          help:
            "lower `log.retention.bytes` so that all of a broker's partitions fit on the volume, or raise `data.volume.size`"
        )
      }
    } else if let retention, retention.value >= KafkaLimit.forever {
      warnAboutGrowth(
        "retention is unlimited, so brokers will stop when their disks fill up",
        at: retention.mark,
        help: "set a finite default retention time, and use unlimited retention only for individual topics",
        into: &diagnostics
      )
    }
    if let segment = context.number("log.segment.bytes"),
      topicSize(segment.value, in: context) >= Double(context.volume)
    {
      diagnostics.warning(
        .limitAboveVolume,
        "each partition keeps a segment of up to `log.segment.bytes`, so one topic can fill the \(context.volume) GiB data volume",
        at: segment.mark,
        help: "use smaller segments, or raise `data.volume.size`"
      )
    }
    for name in ["log.retention.check.interval.ms", "log.segment.delete.delay.ms", "log.initial.task.delay.ms"] {
      guard let delay = context.number(name),
        Double(delay.value) > max(min(retention?.value ?? .infinity, 7 * 86_400_000), 3_600_000)
      else { continue }
      warnAboutGrowth(
        "`\(name)` delays the deletion of expired records by \(delay.value / 3_600_000) hours, so the disk can fill up",
        at: delay.mark,
        help: "remove the property to use Kafka's default",
        into: &diagnostics
      )
    }
    if let bytes = context.number("metadata.max.retention.bytes"), bytes.value >> 30 >= context.volume {
      diagnostics.warning(
        .limitAboveVolume,
        "`metadata.max.retention.bytes` lets the metadata log outgrow the \(context.volume) GiB data volume",
        at: bytes.mark,
        help: "remove the property to use Kafka's default"
      )
    }
  }

  /// Estimates the GiB that a topic uses on one broker, with the default partition count and replication factor.
  ///
  /// `bytes` is the size of each partition.
  private func topicSize(_ bytes: Int, in context: ContainerSettings) -> Double {
    context.sizeOnBroker(
      bytes,
      partitions: context.number("num.partitions")?.value ?? 1,
      replicas: context.cluster.defaultReplicationFactor
    )
  }

  private func warnAboutGrowth(
    _ message: String,
    at mark: SourceMark?,
    help: String,
    into diagnostics: inout Diagnostics
  ) {
    diagnostics.warning(.keptForEver, message, at: mark, help: help)
  }
}
