import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// The order in which `restore` starts the brokers.
@Suite(.waiting) struct StartOrderTests {
  private func order(of cluster: ClusterDescription, in draft: Draft, replacing stale: [ID<Instance>] = []) throws
    -> StartOrder?
  {
    let inventory = Inventory(of: cluster, instances: [], volumes: [])
    let backup = try #require(Backup.all(snapshots: try draft.context.snapshots(), inventory: inventory).first)
    return StartOrder(for: backup, of: cluster, replacing: stale)
  }

  @Test(
    arguments: [
      ([1], 1, false, nil), ([1, 2], 1, false, "1"), ([3, 1, 2], 3, false, "1, 2"), ([1, 2, 3, 4], 3, false, "2, 3"),
      ([5, 2, 4, 1, 3], 5, false, "1, 3, 4"), ([1, 2, 3], 3, true, "1, 3"), ([2, 3, 1], 3, true, "1, 3"),
    ] as [([Int], Int, Bool, String?)]
  )
  func `a bare majority with the newest voter starts first`(
    oldestFirst: [Int],
    voters: Int,
    isDynamic: Bool,
    early: String?
  ) throws {
    var fake = FakeCluster.running
    fake.addBackup(onDay: "01", of: oldestFirst)
    let cluster = try FakeCluster.description(with: [
      "nodes": oldestFirst.sorted().map {
        ["broker": $0, "host": "\($0)", "directory": "", "group": ""] as [String: Any]
      },
      "nodeFunctions.voters": Array(1...voters), "nodeFunctions.hasDynamicQuorum": isDynamic,
    ])
    let draft = try FakeAccount(fake).draft().draft
    try order(of: cluster, in: draft)?.plan(in: draft, zones: [:])
    #expect(draft.plan.sentences.first?.firstMatch(of: #/^Start broker (.*) first/#).map { String($0.1) } == early)
  }

  @Test func `the oldest snapshot's broker gets its volume only when the others have a quorum`() throws {
    var fake = FakeCluster()
    fake.addBackup(onDay: "01", of: [2, 3, 1])
    for (broker, zone) in zip(1...3, ["a", "b", "c"]) {
      fake.instances.append(.init(id: "i-\(broker)", zone: zone))
      fake.volumes.append(.init(id: "vol-\(broker)", zone: zone, restore: "new/\(broker)/2020-12-01T03:00"))
    }
    let hasQuorum = Mutex(false)
    fake.functions = { function, _ in
      function.words[0] != "is_registered" || hasQuorum.withLock { $0 } ? .success("") : nil
    }
    let account = try FakeAccount(fake)
    let draft = try account.draft().draft
    let (order, execution) = (try #require(try order(of: draft.cluster, in: draft)), try #require(try draft.approve()))
    try execution.reload { $0.orderedVolumes = (1...3).map { ID("vol-\($0)") } }

    /// Lets the nodes claim the volumes that have a broker's tag, and returns those brokers.
    func claim() throws -> [Int] {
      let brokers = account.state.withLock { $0.volumes.compactMap(\.broker) }
      account.state.withLock { fake in
        for broker in brokers {
          (fake.volumes[broker - 1].instance, fake.instances[broker - 1].disk) = ("i-\(broker)", "vol-\(broker)")
        }
      }
      try execution.reload()
      return brokers
    }
    #expect(try order.advance(in: execution) == "broker 1, 3 has not attached its restored volume yet")
    #expect(try claim() == [1, 3])
    #expect(try order.advance(in: execution) == "broker 1, 3 must start before the others")
    #expect(try claim() == [1, 3])
    hasQuorum.withLock { $0 = true }
    #expect(try order.advance(in: execution) == "broker 2 has not attached its restored volume yet")
    #expect(try claim() == [1, 2, 3])
    #expect(try order.advance(in: execution) == nil)
  }

  @Test(arguments: [
    (["i-1"], [Int](), "broker 1 has no running instance"), ([], [1], "i-1 is not ready for the volume"),
  ])
  func `a volume is withheld from an old instance, and from one that would keep newer metadata`(
    stale: [String],
    copies: [Int],
    problem: String
  ) throws {
    var fake = FakeCluster()
    fake.addBackup(onDay: "01")
    fake.instances = [.init(id: "i-1", zone: "a")]
    fake.volumes = [.init(id: "vol-1", restore: "new/1/2020-12-01T03:00")]
    let cluster = try FakeCluster.description(with: ["nodeFunctions.voters": [1], "deployment.metadataCopies": copies])
    let (draft, machine) = try FakeAccount(fake).draft(of: cluster)
    let order = try #require(try order(of: cluster, in: draft, replacing: stale.map { ID($0) }))
    let execution = try #require(try draft.approve())
    try execution.reload { $0.orderedVolumes = [ID("vol-1")] }
    #expect(try order.advance(in: execution)?.hasPrefix(problem) == true)
    #expect(machine.changes == [])
  }
}
