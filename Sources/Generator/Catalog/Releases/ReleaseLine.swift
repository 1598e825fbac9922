/// A release line, such as 7.9, with the properties that its patch releases share.
package struct ReleaseLine: Sendable {
  package let major: Int
  package let minor: Int
  /// The patch numbers that are known to be published.
  package let patches: ClosedRange<Int>
  /// The bundled Apache Kafka version.
  package let kafka: KafkaVersion
  /// Kafka's patch number, if all releases in this release line share it.
  package let kafkaPatch: Int?
  /// The Java runtime in the line's images.
  package let java: String
  /// The end of Confluent's longest support period, as YYYY-MM-DD or YYYY-MM.
  package let endOfSupport: String
  /// Whether the line was still supported in November 2026, when this data was collected.
  package let isSupported: Bool

  /// The range of versions for use in messages, such as "7.9.0 to 7.9.8".
  package var versions: String {
    let first = Version(major, minor, patches.lowerBound).text
    return patches.count == 1 ? first : "\(first) to \(Version(major, minor, patches.upperBound).text)"
  }

  private init(
    _ major: Int,
    _ minor: Int,
    _ patches: ClosedRange<Int>,
    _ kafka: KafkaVersion,
    _ java: String,
    _ endOfSupport: String,
    isSupported: Bool = false,
    kafkaPatch: Int? = nil
  ) {
    self.major = major
    self.minor = minor
    self.patches = patches
    self.kafka = kafka
    self.kafkaPatch = kafkaPatch
    self.java = java
    self.endOfSupport = endOfSupport
    self.isSupported = isSupported
  }

  /// Whether the line is in `all`.
  package var isKnown: Bool { (major, minor) <= (Self.all[0].major, Self.all[0].minor) }

  /// A later minor version with this line's properties.
  ///
  /// Since release 7.0, Kafka's minor version is the same.
  func assumed(minor: Int) -> ReleaseLine {
    ReleaseLine(major, minor, 0...0, KafkaVersion(kafka.major, minor), java, endOfSupport, isSupported: true)
  }

  /// All release lines, newest first.
  ///
  /// Patch numbers come from the `X.Y.Z-post` branches of github.com/confluentinc/cp-all-in-one and, up to 5.4,
  /// github.com/confluentinc/examples. Later ones come from the tags of github.com/confluentinc/kafka and Confluent's
  /// changelog. Kafka versions come from docs/js/templateData.js in
  /// github.com/confluentinc/kafka. Java versions come from the Dockerfiles in github.com/confluentinc/common-docker
  /// and cp-docker-images.
  ///
  /// Support dates up to 5.5 come from Confluent's table of supported versions. The dates for 7.4 and 7.5 come from
  /// Confluent's legacy ksqlDB documentation page. The other dates assume the same pattern: support ends three years
  /// after the line's first release.
  package static let all: [ReleaseLine] = [
    // The columns are: release line, patch numbers, Kafka version, Java runtime, end of support.
    ReleaseLine(8, 4, 0...1, KafkaVersion(4, 4), "Temurin 25", "2029-10", isSupported: true),
    ReleaseLine(8, 3, 0...3, KafkaVersion(4, 3), "Temurin 25", "2029-06", isSupported: true),
    ReleaseLine(8, 2, 0...4, KafkaVersion(4, 2), "Temurin 21", "2029-03", isSupported: true),
    ReleaseLine(8, 1, 0...6, KafkaVersion(4, 1), "Temurin 21", "2028-10", isSupported: true),
    ReleaseLine(8, 0, 0...8, KafkaVersion(4, 0), "Temurin 21", "2028-06", isSupported: true),
    ReleaseLine(7, 9, 0...11, KafkaVersion(3, 9), "Temurin 17", "2028-02", isSupported: true),
    ReleaseLine(7, 8, 0...12, KafkaVersion(3, 8), "Temurin 17", "2027-12", isSupported: true),
    ReleaseLine(7, 7, 0...13, KafkaVersion(3, 7), "Zulu 17", "2027-07", isSupported: true),
    ReleaseLine(7, 6, 0...15, KafkaVersion(3, 6), "Zulu 11", "2027-02", isSupported: true),
    ReleaseLine(7, 5, 0...16, KafkaVersion(3, 5), "Zulu 11", "2026-08-25"),
    ReleaseLine(7, 4, 0...15, KafkaVersion(3, 4), "Zulu 11", "2026-05-03"),
    ReleaseLine(7, 3, 0...15, KafkaVersion(3, 3), "Zulu 11", "2025-11-04"),
    ReleaseLine(7, 2, 0...15, KafkaVersion(3, 2), "Zulu 11", "2025-07-06"),
    ReleaseLine(7, 1, 0...16, KafkaVersion(3, 1), "Zulu 11", "2025-04-05"),
    ReleaseLine(7, 0, 0...16, KafkaVersion(3, 0), "Zulu 11", "2024-10-27"),
    ReleaseLine(6, 2, 0...15, KafkaVersion(2, 8), "Zulu 11", "2024-06-08"),
    ReleaseLine(6, 1, 0...15, KafkaVersion(2, 7), "Zulu 11", "2024-02-09"),
    ReleaseLine(6, 0, 0...15, KafkaVersion(2, 6), "Zulu 11", "2023-09-24"),
    ReleaseLine(5, 5, 0...15, KafkaVersion(2, 5), "Zulu 8", "2023-04-24"),
    ReleaseLine(5, 4, 0...11, KafkaVersion(2, 4), "Zulu 8", "2023-01-10"),
    ReleaseLine(5, 3, 1...8, KafkaVersion(2, 3), "Zulu 8", "2022-07-19", kafkaPatch: 1),
  ]
}
