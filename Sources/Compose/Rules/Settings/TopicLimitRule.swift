import Catalog
import Cluster
import Findings
import Text

/// Applies the disk and record size checks to the topics that the profile declares.
struct TopicLimitRule: Rule {
  func check(_ context: ContainerSettings, into diagnostics: inout Diagnostics) {
    var total = 0.0
    for topic in context.cluster.topics {
      let policy = (topic["cleanup.policy"] ?? context.property("log.cleanup.policy"))?.value ?? "delete"
      if policy.includes("compact") { checkCompaction(of: topic, into: &diagnostics) }
      checkRecordSize(of: topic, in: context, into: &diagnostics)
      guard policy.includes("delete") else { continue }
      guard let limit = topic.number("retention.bytes") ?? context.number("log.retention.bytes"), limit.value >= 0
      else {
        checkRetentionTime(of: topic, into: &diagnostics)
        continue
      }
      let size = context.sizeOnBroker(limit.value, partitions: topic.partitions.value, replicas: topic.replicas.value)
      // Warn about each topic that alone could fill the volume. Keep a running total of the smaller topics, and
      // warn once when that total reaches the volume size.
      let isAlone = size >= Double(context.volume)
      let wasBelow = total < Double(context.volume)
      if !isAlone { total += size }
      guard isAlone || wasBelow && total >= Double(context.volume) else { continue }
      diagnostics.warning(
        .limitAboveVolume,
        "`retention.bytes` applies to each partition, so topic `\(topic.name.value)`\(isAlone ? "" : " and the topics above it") "
          + "can use \(Int(min(isAlone ? size : total, 1e15))) GiB on a broker. The data volume has only \(context.volume) GiB",
        at: topic["retention.bytes"]?.mark ?? topic.name.mark,
        help: "lower `retention.bytes`, or raise `data.volume.size`"
      )
    }
  }

  private func checkRetentionTime(of topic: Topic, into diagnostics: inout Diagnostics) {
    guard let time = topic.number("retention.ms"), time.value < 0 || Double(time.value) >= KafkaLimit.forever else {
      return
    }
    diagnostics.warning(
      .keptForEver,
      "topic `\(topic.name.value)` never deletes records, so brokers will stop when their disks fill up",
      at: time.mark,
      help: "set `retention.bytes` to limit each partition, or use `cleanup.policy: compact`"
    )
  }

  private func checkCompaction(of topic: Topic, into diagnostics: inout Diagnostics) {
    let ratio = topic["max.compaction.lag.ms"] == nil ? [("min.cleanable.dirty.ratio", 1.0)] : []
    for (name, limit) in ratio + [("min.compaction.lag.ms", KafkaLimit.year)] {
      guard let setting = topic[name], let value = Double(setting.value), value >= limit else { continue }
      diagnostics.warning(
        .compactionOff,
        "`\(name)=\(setting.value)` turns off compaction for topic `\(topic.name.value)`, so the topic can grow until the disk is full",
        at: setting.mark,
        help: "remove the property to use the brokers' default"
      )
    }
  }

  private func checkRecordSize(of topic: Topic, in context: ContainerSettings, into diagnostics: inout Diagnostics) {
    let (own, segment) = (topic.number("max.message.bytes"), topic.number("segment.bytes"))
    guard own != nil || segment != nil, let largest = own ?? context.number("message.max.bytes") else { return }
    let limits = [
      ("segment.bytes", (segment ?? context.number("log.segment.bytes"))?.value ?? KafkaLimit.segmentSize),
      (
        "socket.request.max.bytes",
        own == nil ? .max : context.number("socket.request.max.bytes")?.value ?? KafkaLimit.requestSize
      ),
    ]
    for (name, limit) in limits where limit < largest.value {
      diagnostics.warning(
        .recordSize,
        "topic `\(topic.name.value)` allows records of \(largest.value) bytes, but `\(name)` limits them to \(limit) bytes",
        at: (own ?? segment)?.mark,
        help: "set `\(name)` to more than \(largest.value), or lower the topic's `max.message.bytes`"
      )
    }
  }
}
