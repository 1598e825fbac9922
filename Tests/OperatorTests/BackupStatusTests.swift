import Platform
import TestSupport
import Testing

@testable import Operator

/// What `status` says about the backups.
@Suite(.waiting) struct BackupStatusTests {
  @Test(arguments: [
    (FakeMachine.start, false, "Newest backup: none yet"),
    ("2027-01-03T11:00:00Z", false, "Warning: no usable backup exists, although the data volumes are 49 hours old."),
    (FakeMachine.start, true, "Warning: no usable backup exists: none has all brokers and fits the rendered files."),
  ])
  func `status warns if no backup fits, or if there has been none for two days`(
    created: String,
    hasBackup: Bool,
    line: String
  ) throws {
    var fake = FakeCluster(volumes: [.init(id: "vol-1", broker: 1, created: created)])
    if hasBackup { fake.addBackup(onDay: "01", requiring: "release:7.9/metadata:zookeeper/security:off/quorum:1+2+3") }
    fake.replies = {
      $0.operation == "get-lifecycle-policies"
        ? .success(#"{"Policies": [{"PolicyId": "1", "State": "ENABLED", "Tags": {"kafka-cluster": "shop"}}]}"#) : nil
    }
    let context = try fake.context(
      on: FakeMachine(answer: FakeAccount(fake).answer),
      of: FakeCluster.description(with: ["dataVolume.backupTag": "shop"])
    )
    let lines = try Upkeep(inventory: context.inventory(), context: context).messages().flatMap {
      ($0.newestBackup.map { ["Newest backup: \($0.text)"] } ?? []) + $0.results
    }
    #expect(lines.last?.hasPrefix(line) == true, "\(lines)")
  }
}
