import Catalog
import Cluster
import Findings
import State
import Text

/// Warns about retention changes that delete existing records.
///
/// Kafka deletes the records within minutes of a broker's restart.
extension ChangeCheck {
  /// Compares the old and new retention limits.
  ///
  /// The defaults and the order of precedence come from the Kafka documentation, "Broker Configs".
  mutating func checkRetention(from first: NodeFacts, to next: NodeFacts) {
    let (old, new) = (Retention(of: first, in: cluster.release), Retention(of: next, in: cluster.release))
    // Compare the time and size limits only if the cleanup policy includes `delete` both before and after the change.
    let isBounded = old.policies.contains(Retention.byAge) && new.policies.contains(Retention.byAge)
    if isBounded, new.milliseconds < old.milliseconds {
      report(
        "log.retention.ms",
        "records older than \(Retention.text(new.milliseconds))",
        "records are currently kept \(Retention.text(old.milliseconds, forEver: "forever", before: "for "))",
        keeping: old.milliseconds == .max ? "-1" : "\(old.milliseconds)"
      )
    }
    if isBounded, new.bytes < old.bytes {
      report(
        "log.retention.bytes",
        "the oldest records of any partition larger than \(new.bytes) bytes",
        old.bytes == .max ? "there is currently no size limit" : "the current limit is \(old.bytes) bytes",
        keeping: old.bytes == .max ? "-1" : "\(old.bytes)"
      )
    }
    let policies = new.policies.filter { !old.policies.contains($0) }
    if policies.contains(Retention.byAge) {
      report(
        "log.cleanup.policy",
        "records older than \(Retention.text(new.milliseconds, forEver: "the topic's retention time"))",
        "the latest record for each key is currently kept",
        keeping: old.policies.joined(separator: ",")
      )
    } else if !policies.isEmpty {
      report(
        "log.cleanup.policy",
        "all but the latest record for each key",
        "topics are currently not compacted",
        keeping: old.policies.joined(separator: ",")
      )
    }
  }

  private mutating func report(_ property: String, _ what: String, _ now: String, keeping value: String) {
    diagnostics.warning(
      .retentionLowered,
      "the brokers would delete \(what), in every topic that doesn't override this setting; \(now)",
      at: cluster.brokerProperties.last { $0.name.value.begins(with: property.before(".ms")) }?.value.mark ?? nodesMark,
      help:
        "to keep those records, set `broker: {\(property): \(value)}`, or set the retention of each topic under `topics`"
    )
  }
}

/// A broker's default retention, for topics that don't override it.
struct Retention {
  /// The retention time, where `Int.max` means forever.
  let milliseconds: Int
  /// The size limit per partition, where `Int.max` means unlimited.
  let bytes: Int
  /// The values of `log.cleanup.policy`.
  let policies: [String]

  init(of node: NodeFacts, in release: Release) {
    func value(_ property: String) -> String? {
      release.variable(ofBrokerProperty: property).flatMap { node.variable($0)?.text }
    }
    func amount(_ property: String, of unit: Int = 1) -> Int? {
      value(property).flatMap { Int($0) }.map { number in
        let (product, isTooLarge) = number.multipliedReportingOverflow(by: unit)
        return number < 0 || isTooLarge ? .max : product
      }
    }
    milliseconds =
      amount("log.retention.ms") ?? amount("log.retention.minutes", of: Self.minute)
      ?? amount("log.retention.hours", of: Self.hour) ?? 168 * Self.hour
    bytes = amount("log.retention.bytes") ?? .max
    policies = (value("log.cleanup.policy") ?? Self.byAge).split(at: ",").map { $0.putting("", for: " ") }
  }

  /// The cleanup policy that enforces the time and size limits, as opposed to `compact`.
  static let byAge = "delete"

  private static let minute = 60_000
  private static let hour = 3_600_000

  /// Formats a duration in the largest unit that divides it evenly.
  static func text(_ milliseconds: Int, forEver: String = "", before: String = "") -> String {
    if milliseconds == .max { return forEver }
    let units = [(hour, "hour"), (minute, "minute"), (1_000, "second"), (1, "millisecond")]
    let (size, unit) = units.first { milliseconds.isMultiple(of: $0.0) } ?? (1, "millisecond")
    let count = milliseconds / size
    return "\(before)\(count) \(unit)\(count == 1 ? "" : "s")"
  }
}
