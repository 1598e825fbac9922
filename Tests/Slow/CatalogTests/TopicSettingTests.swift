import Catalog
import TestSupport
import Testing

/// The table of topic settings, and its agreement with Kafka's jars.
@Suite(.waiting) struct TopicSettingTests {
  @Test func `a setting is known only to the versions that have it`() {
    func names(_ major: Int, _ minor: Int) -> [String] {
      TopicSetting.known(to: KafkaVersion(major, minor)).map(\.name)
    }
    #expect(names(2, 3).contains("message.format.version") && !names(4, 0).contains("message.format.version"))
    #expect(!names(3, 5).contains("local.retention.ms") && names(3, 6).contains("local.retention.ms"))
  }

  @Test(.enabled(if: ReleaseParser.runtime != nil, "needs Kafka's jars: make kafka-runtime"))
  func `the table matches Kafka's jars; make tables regenerates it`() throws {
    try expectTable("topic-settings", try ReleaseParser.shared.topicSettings().map { "\($0)\n" }.joined())
  }
}
