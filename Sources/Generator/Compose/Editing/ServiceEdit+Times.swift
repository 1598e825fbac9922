import Catalog
import Cluster
import Services
import YAML

/// Works around KAFKA-17584: a change of a topic default with kafka-configs resets times in hours or minutes to 7 days.
extension ServiceEdit {
  /// The releases whose tags in github.com/confluentinc/kafka have the bug.
  private static let releases: ClosedRange<Version> = Version(6, 0, 0)...Version(7, 7, 2)

  /// Each property in milliseconds, with its other forms in order of precedence, and their units in milliseconds.
  private static let times: KeyValuePairs<String, KeyValuePairs<String, Int>> = [
    "KAFKA_LOG_RETENTION_MS": ["KAFKA_LOG_RETENTION_MINUTES": 60_000, "KAFKA_LOG_RETENTION_HOURS": 3_600_000],
    "KAFKA_LOG_ROLL_MS": ["KAFKA_LOG_ROLL_HOURS": 3_600_000],
  ]

  /// Repeats the broker's times in milliseconds, which Kafka keeps.
  func addMilliseconds(to variables: inout IndexedMapping) {
    guard facts.service == .broker, Self.releases.contains(context.cluster.release.number) else { return }
    for (name, forms) in Self.times where variables[name] == nil {
      guard let (form, unit) = forms.first(where: { variables[$0.key] != nil }),
        let time: Int = variables[form]?.scalar.flatMap({ Int(ComposeFile.resolvingDefaults($0.text)) })
      else { continue }
      variables[name] = .integer(time < 0 ? -1 : min(time, .max / unit) * unit)
    }
  }
}
