import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Checks the size limits that must be at least as large as `message.max.bytes`.
///
/// Fetch sizes are not checked, because a fetch always returns the first record batch, whatever its size (KIP-74).
/// Defaults are from the Kafka documentation, "Broker Configs" and "Producer Configs".
extension SettingsCheck {
  private static let limit = "message.max.bytes"
  /// The default of `message.max.bytes` since Kafka 2.5, which is 1 MiB plus 12 bytes for the batch's offset and length.
  private static let defaultLimit = 1_048_588
  static let requestSize = 100 << 20
  static let segmentSize = 1 << 30

  mutating func checkRecordSize() {
    // Skip the comparison if a value has already been rejected.
    if diagnostics.hasErrors { return }
    let largest = number(Self.limit)
    let size = largest?.value ?? (cluster.release.number < Version(5, 5, 0) ? 1_000_012 : Self.defaultLimit)
    let followers = [
      ("socket.request.max.bytes", Self.requestSize, "closes the connection of a producer that sends a larger request"),
      ("log.segment.bytes", Self.segmentSize, "rejects larger record batches"),
    ]
    for (name, standard, effect) in followers {
      let setting = number(name)
      // Let the setting be up to 12 bytes below `message.max.bytes`. The default `message.max.bytes` is 1 MiB plus 12
      // bytes, and a setting of exactly 1 MiB should not cause a warning.
      guard setting?.value ?? standard < size - 12 else { continue }
      diagnostics.warning(
        .recordSize,
        "`\(Self.limit)` allows \(size) bytes, but `\(name)` is \(setting?.value ?? standard), so the broker \(effect)",
        at: setting?.mark ?? largest?.mark,
        help: "set `\(name)` to more than \(size), or lower `\(Self.limit)`"
      )
    }
    guard let largest, let heap = placed.heap(on: node), largest.value >> 20 >= heap / 2 else { return }
    diagnostics.warning(
      .heapTooSmall,
      "`\(Self.limit)` allows \(largest.value >> 20) MiB, so a few large records can fill the broker's \(heap) MiB heap",
      at: largest.mark,
      help: "raise `services.broker.heap`, or lower `\(Self.limit)`"
    )
  }

  /// Warns if a companion service's producer has a lower record size limit than the brokers.
  ///
  /// This program deliberately doesn't raise the producer's limits, because doing so would force running services to restart.
  mutating func checkProducer(broker: Mapping) {
    let limits =
      cluster.topics.compactMap { $0.number("max.message.bytes") } + [number(Self.limit, in: broker)].compactMap(\.self)
    guard let prefix = placed.facts.service.producerPrefixes.first, !usesOtherCluster,
      let largest = limits.max(by: { $0.value < $1.value }), largest.value > Self.defaultLimit
    else { return }
    let low = [("MAX_REQUEST_SIZE", 1 << 20), ("BUFFER_MEMORY", 32 << 20)].filter { suffix, standard in
      let set = placed.facts.service.producerPrefixes.compactMap {
        variables[$0 + suffix]?.scalar.flatMap { Int($0.text) }
      }
      // If the user has set the producer's limit, warn only if it is less than half of the broker's limit. A smaller
      // difference is probably deliberate.
      return set.first.map { $0 < largest.value / 2 } ?? (standard < largest.value)
    }
    if low.isEmpty { return }
    let names = low.map { "`\($0.0.lowercased().putting(".", for: "_"))`" }
    diagnostics.warning(
      .recordSize,
      "the brokers accept records of \(largest.value) bytes, but `\(name)` cannot produce them, "
        + "because its producer is limited by \(listed(names))",
      at: largest.mark,
      help: "add \(listed(low.map { "`\(prefix)\($0.0): \(largest.value)`" })) to `services.\(name).environment`"
    )
  }
}
