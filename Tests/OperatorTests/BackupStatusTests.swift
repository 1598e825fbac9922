import AWS
import Foundation
import Operations
import Platform
import TestSupport
import Testing

@testable import Operator

/// Which backups fit the rendered files, and what `status` says about them.
@Suite(.waiting) struct BackupStatusTests {
  private static let zooKeeper = "release:7.9/metadata:zookeeper/security:off/quorum:1+2+3"
  private static let controllers = "release:7.9/metadata:migration-controllers/security:off/quorum:1+2+3"

  /// The tags of three snapshots from a day in December 2020.
  private struct Day {
    let time: String
    let tags: [String: String?]

    init(_ day: Int, stage: String? = nil, requires: String?) {
      time = "2020-12-0\(day)T03:00:00"
      let kind: [String: String?] =
        stage == nil ? ["kafka-backup": "shop"] : ["kafka-final": time, "kafka-stage": stage]
      tags = kind.merging(["kafka-requires": requires]) { $1 }
    }
  }

  private func context(_ days: [Day], requires: String, stage: String? = nil) throws -> Context {
    var cluster = try #require(
      JSONSerialization.jsonObject(with: Data(FakeCluster.description.get().json)) as? [String: Any]
    )
    cluster["dataVolume"] = (cluster["dataVolume"] as? [String: Any])?.merging([
      "requirements": requires, "backupTag": "shop",
    ]) { $1 }
    cluster["stage"] = stage.map {
      [
        "number": 1, "purpose": "", "addsBrokers": false, "altersQuorum": false,
        "name": $0,
      ]
    }
    let snapshots = try ProcessResult.json([
      "Snapshots": days.flatMap { day in
        ["1", "2", "3"].map { broker -> [String: Any] in
          let tags = day.tags.merging(["kafka-broker-id": broker]) { $1 }.compactMapValues(\.self)
          return [
            "State": "completed", "StartTime": day.time, "SnapshotId": "snap-1", "VolumeId": "vol-\(broker)",
            "Tags": tags.map { ["Key": $0, "Value": $1] },
          ]
        }
      }
    ])
    let machine = FakeMachine { request in
      switch request.operation {
      case "describe-snapshots": snapshots
      case "get-lifecycle-policies":
        .success(#"{"Policies": [{"PolicyId": "1", "State": "ENABLED", "Tags": {"kafka-cluster": "shop"}}]}"#)
      default: try FakeCluster().answer(to: request)
      }
    }
    return try FakeCluster().context(
      on: machine,
      of: ClusterDescription.decoding(Array(JSONSerialization.data(withJSONObject: cluster)))
    )
  }

  private func fits(_ days: [Day], requires: String, stage: String? = nil) throws -> [Backup.Fit] {
    let context = try context(days, requires: requires, stage: stage)
    return try Backup.all(
      snapshots: context.aws.snapshots(tagged: context.cluster.nameTag),
      inventory: context.inventory()
    ).map(\.fit)
  }

  @Test func `a backup fits only the files of its own side of a stage`() throws {
    let days = [
      Day(1, requires: nil), Day(2, requires: Self.zooKeeper),
      Day(3, stage: "before/add-controllers", requires: Self.zooKeeper),
      Day(4, requires: Self.controllers), Day(5, stage: "after/add-controllers", requires: Self.controllers),
      Day(6, requires: Self.controllers),
    ]
    #expect(try fits(days, requires: Self.zooKeeper) == [.yes, .yes, .yes, .no, .no, .no])
    #expect(try fits(days, requires: Self.controllers) == [.no, .no, .no, .no, .yes, .yes])
    #expect(try fits(days, requires: Self.controllers, stage: "add-controllers") == [.no, .no, .no, .yes, .yes, .yes])
  }

  @Test func `a backup without a record is refused only if a later stage led to these files`() throws {
    let days = [
      Day(1, requires: nil), Day(3, stage: "before/add-controllers", requires: nil),
      Day(5, stage: "after/add-controllers", requires: Self.controllers),
    ]
    #expect(try fits([days[0]], requires: Self.zooKeeper) == [.unknown])
    #expect(try fits(days, requires: Self.zooKeeper) == [.unknown, .unknown, .no])
    #expect(try fits(days, requires: Self.controllers) == [.no, .no, .yes])
  }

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
    let context = try context(hasBackup ? [Day(1, requires: Self.controllers)] : [], requires: Self.zooKeeper)
    var cluster = FakeCluster()
    cluster.volumes = [.init(id: "vol-1", broker: 1, created: created)]
    let inventory = try cluster.context(on: FakeMachine(answer: cluster.answer)).inventory()
    let lines = try Upkeep(inventory: inventory, context: context).messages().flatMap(\.results)
    #expect(lines.last?.hasPrefix(line) == true, "\(lines)")
  }
}
