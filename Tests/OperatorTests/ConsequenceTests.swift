import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// What a plan says about the differences between the deployed files and the rendered ones.
@Suite(.waiting) struct ConsequenceTests {
  private func changes(from old: String, to new: String) -> [String] {
    Differences(from: ComposeFile(old).document, to: ComposeFile(new).document).changes
  }

  @Test func `a difference shows old and new values, unless they could be secret`() {
    func compose(_ number: Int) -> String {
      """
      services:
        broker:
          image: kafka:\(number)
          environment: {KAFKA_SSL_KEY_PASSWORD: p\(number), KAFKA_SAME: 1, DATABASE: d\(number)}
          command: |
            login: l\(number)
      """
    }
    #expect(
      changes(from: compose(1), to: compose(2)) == [
        "broker.image kafka:1 → kafka:2", "broker.KAFKA_SSL_KEY_PASSWORD changes", "broker.DATABASE changes",
        "broker.command changes",
      ]
    )
    #expect(
      changes(from: #"{"Groups": ["a", "b"], "Key": "k"}"#, to: #"[{"Groups": ["c", "a"], "Key": null}]"#)
        == ["Groups b → c", "Key k → none"]
    )
  }

  @Test func `a resource of a compact template is compared value by value`() throws {
    let old = StackTemplate(
      "Resources:\n  A:\n    Properties:\n      Size: 1\n      Tags:\n      - {Key: 'a, b'}\n      UserData: x\n  B: {}"
    )
    let new = StackTemplate(
      "Resources:\n  A: {Properties: {Size: 2, Tags: [{Key: 'a, b'}], UserData: {'Fn::Join': [y]}}}"
    )
    #expect(Differences(from: old["A"], to: try #require(new["A"])).changes == ["Size 1 → 2", "UserData changes"])
  }

  @Test func `a template is recognized although AWS returns question marks for other characters than ASCII`() throws {
    let (scratch, keys) = (try Scratch(), "delivery: [cloudformation]\ninstance: {tags: {Owner: Jürgen}}")
    _ = try FakeCluster.describe(keys, in: scratch)
    let rendered = try scratch.read("output/shop/cloudformation.yaml")
    let cluster = try FakeCluster.describe("\(keys)\nbroker: {log.retention.hours: 720}", in: scratch)
    #expect(try rendered.contains("ü") && scratch.read("output/shop/cloudformation.yaml") != rendered)
    #expect(cluster.hadFiles(hashed: rendered.replacing("ü", with: "?").templateHash))
    #expect(!cluster.hadFiles(hashed: "other".templateHash))
  }

  @Test(arguments: [
    ("", "LOG_RETENTION_MS: 3600000", "records older than 1 hour, which it now keeps for 7 days"),
    (
      "LOG_RETENTION_MS: '-1'", "LOG_RETENTION_HOURS: 720",
      "older than 30 days, which it now keeps for an unlimited time"
    ),
    ("LOG_RETENTION_HOURS: 1", "LOG_RETENTION_MINUTES: 90", ""),
    ("", "LOG_RETENTION_BYTES: 5000000000", "larger than 5000000000 bytes"),
    ("LOG_CLEANUP_POLICY: compact", "", "old records, where it now keeps the latest"),
    ("", "LOG_CLEANUP_POLICY: compact,delete", "all but the latest record"),
    ("OFFSETS_RETENTION_MINUTES: 43200", "", "after 7 days instead of 30 days"),
    ("MIN_INSYNC_REPLICAS: 2", "", "a write will need 1 instead of 2"),
    ("", "MIN_INSYNC_REPLICAS: 2", ""),
    ("", "UNCLEAN_LEADER_ELECTION_ENABLE: 'true'", "not in sync can become the leader"),
    ("", "UNCLEAN_LEADER_ELECTION_ENABLE: 'True'", "not in sync can become the leader"),
    ("DELETE_TOPIC_ENABLE: 'TRUE'", "", ""),
    ("AUTHORIZER_CLASS_NAME: a", "", "GET ACCESS without an ACL"),
    ("AUTHORIZER_CLASS_NAME: a", "AUTHORIZER_CLASS_NAME: a\n      KAFKA_SUPER_USERS: User:b", "User:b GETS ACCESS"),
    ("", "AUTHORIZER_CLASS_NAME: a\n      KAFKA_SUPER_USERS: User:b", ""),
  ])
  func `the plan states the consequence of a broker setting`(old: String, new: String, words: String) throws {
    func file(with setting: String) -> String {
      "services:\n  broker:\n    environment:\n      KAFKA_\(setting.isEmpty ? "NODE_ID: 1" : setting)\n"
    }
    let account = try FakeAccount(.running)
    try account.scratch.write(file(with: new), to: "output/shop/broker-1/docker-compose.yml")
    let draft = try account.draft().draft
    try Risks(draft: draft).planSettings(of: 1, from: ComposeFile(file(with: old)))
    let sentences = draft.plan.sentences
    #expect(sentences.map { $0.contains(words) } == (words.isEmpty ? [] : [true]), "\(sentences)")
    #expect(draft.plan.questions.isEmpty != sentences.contains { $0.contains("Kafka will DELETE") })
  }
}
