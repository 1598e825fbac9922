import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// When `delete --and-data` deletes a volume.
@Suite(.waiting) struct DataDeletionTests {
  private let account: FakeAccount

  /// The instances are gone by the time that the volumes are deleted.
  init() throws {
    var fake = FakeCluster()
    fake.volumes = (1...3).map { (id: Int) in .init(id: "vol-\(id)", broker: id, state: "available") }
    account = try FakeAccount(fake)
  }

  /// Every new snapshot completes at once, except that of `vol-2`, which is listed in each of these states in turn, and stays in the last.
  ///
  /// Returns the calls that create a snapshot or delete a volume, and each state when it is first listed.
  private func delete(through states: [String] = ["completed"], options: Set<OperatorCommand.Option> = []) throws -> (
    events: [String], refusal: String, plan: [String]
  ) {
    let events = Mutex<[String]>([])
    let left = Mutex(states)
    account.state.withLock { [account] in
      $0.replies = { request in
        if let operation = request.operation, ["create-snapshot", "delete-volume"].contains(operation) {
          events.withLock { $0.append("\(operation) \(request.arguments[3])") }
        }
        guard request.operation == "describe-snapshots" else { return nil }
        var snapshots = account.state.withLock { $0.snapshots }
        for index in snapshots.indices where snapshots[index].state == "pending" {
          snapshots[index].state = "completed"
        }
        if let index = snapshots.firstIndex(where: { $0.id == "snap-of-vol-2" }) {
          let state = left.withLock { $0.count > 1 ? $0.removeFirst() : $0[0] }
          events.withLock { if $0.last != state { $0.append(state) } }
          if state == "InternalError" { return .failure(state) }
          if state == "unlisted" { snapshots.remove(at: index) } else { snapshots[index].state = state }
        }
        return try .json(["Snapshots": snapshots.map(\.entry)])
      }
    }
    defer { account.state.withLock { $0.replies = { _ in nil } } }
    let draft = try account.draft(options: options).draft
    let message = refusal { try DataDeletion(planningIn: draft).apply(in: try #require(try draft.approve())) }
    return (events.withLock { $0 }, message, draft.plan.sentences)
  }

  private static func calls(_ operation: String, _ volumes: [Int] = [1, 2, 3]) -> [String] {
    volumes.map { "\(operation) vol-\($0)" }
  }

  @Test func `no volume is deleted until every final snapshot has completed, however long that takes`() throws {
    let (events, refusal, _) = try delete(
      through: ["unlisted"] + Array(repeating: "pending", count: 200) + ["completed"]
    )
    #expect(
      events == Self.calls("create-snapshot") + ["unlisted", "pending", "completed"] + Self.calls("delete-volume")
    )
    #expect(refusal == "")
  }

  @Test(arguments: [
    ("error", "the snapshot snap-of-vol-2 failed, so no volume was deleted."),
    ("unlisted", "EC2 no longer lists the snapshot snap-of-vol-2, so no volume was deleted."),
    ("InternalError", "InternalError"),
  ])
  func `one snapshot that does not complete keeps all volumes`(state: String, message: String) throws {
    let (events, refusal, _) = try delete(through: ["pending", state])
    #expect(events == Self.calls("create-snapshot") + ["pending", state])
    #expect(refusal.hasPrefix(message))
  }

  @Test func `no node can claim a volume once its final snapshot has started`() throws {
    let (draft, machine) = try account.draft()
    account.state.withLock { $0.replies = { $0.operation == "create-snapshot" ? .failure("InternalError") : nil } }
    #expect(throws: AWSError.self) { try DataDeletion(planningIn: draft).apply(in: try #require(try draft.approve())) }
    #expect(machine.changes.last?.hasPrefix("create-snapshot") == true)
    #expect(account.state.withLock { $0.volumes.map(\.broker) } == [nil, nil, nil])
  }

  @Test func `a second run waits for the first one's snapshots, and takes them again`() throws {
    let time = "2027-01-04T12:00:00"
    account.state.withLock {
      $0.volumes = (1...3).map { .init(id: "vol-\($0)", restore: "old/\($0)/\(time)") }
      $0.snapshots = [
        .init(id: "snap-1", volume: "vol-1", tags: ["kafka-broker-id": "1", "kafka-final": time]),
        .init(id: "snap-of-vol-2", volume: "vol-2", tags: ["kafka-broker-id": "2", "kafka-final": time]),
      ]
    }
    let events = try delete(through: ["pending", "pending", "completed"]).events
    #expect(
      events == ["pending", "completed"] + Self.calls("create-snapshot") + ["completed"] + Self.calls("delete-volume")
    )
  }

  @Test(arguments: [true, false])
  func `the plan says whether a volume gets a snapshot`(isDeclined: Bool) throws {
    let (events, _, plan) = try delete(options: isDeclined ? [.noSnapshot] : [])
    #expect(plan.count { $0.hasSuffix(isDeclined ? "WITHOUT A SNAPSHOT." : "after a final snapshot.") } == 3)
    #expect((events == Self.calls("delete-volume")) == isDeclined)
  }

  @Test func `a volume that another instance holds stops the deletion`() throws {
    account.state.withLock { $0.volumes[1].instance = "i-9" }
    let (events, refusal, _) = try delete()
    #expect(events == [] && refusal.hasPrefix("vol-2 is attached to i-9, which is not part of this cluster."))
  }

  @Test func `a volume that is attached after the approval gets no snapshot, and all volumes are kept`() throws {
    let (draft, machine) = try account.draft()
    let (deletion, execution) = (try DataDeletion(planningIn: draft), try #require(try draft.approve()))
    account.state.withLock {
      $0.volumes[1].instance = "i-9"
      // A snapshot would stay pending, and the test would never end.
      $0.replies = { $0.operation == "create-snapshot" ? .failure("InternalError") : nil }
    }
    #expect(refusal { try deletion.apply(in: execution) }.contains("these volumes are still attached: vol-2"))
    #expect(!machine.changes.contains { $0.hasPrefix("create-snapshot") || $0.hasPrefix("delete-volume") })
  }

  @Test func `a broker with two volumes stops the deletion`() throws {
    account.state.withLock { $0.volumes.append(.init(id: "vol-4", broker: 2, state: "available")) }
    let (events, refusal, _) = try delete()
    #expect(events == [] && refusal.hasPrefix("broker 2 has more than one data volume: vol-2 vol-4."))
  }

  @Test func `a volume that appears after the approval is kept, and reported`() throws {
    let draft = try account.draft(options: [.noSnapshot]).draft
    let (deletion, execution) = (try DataDeletion(planningIn: draft), try #require(try draft.approve()))
    account.state.withLock { $0.volumes.append(.init(id: "vol-4", broker: 2, state: "available")) }
    #expect(refusal { try deletion.apply(in: execution) }.contains("these volumes of shop still exist: vol-4."))
    #expect(account.state.withLock { $0.volumes.map(\.id) } == ["vol-4"])
  }
}
