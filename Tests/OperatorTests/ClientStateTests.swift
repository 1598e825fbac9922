import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// How `restore` repairs offsets and transactions.
///
/// The tables are those of ConsumerGroupCommand and TransactionsCommand in Kafka 4.3.
@Suite(.waiting) struct ClientStateTests {
  /// A cluster with the partition `bills-0`.
  private final class Kafka: Sendable {
    struct State {
      var offsets: [String: Int] = [:]
      var active: Set<String> = []
      var end = 100
      /// The first record that is dated after the cutoff, and the first that is dated in the future.
      var firstNew: Int?
      var firstFuture: Int?
      /// The last timestamp of each open transaction, by its first offset.
      var open: [Int: Int] = [:]
      /// Those of them that the coordinator lists as ongoing, which `find-hanging` omits.
      var ongoing: Set<Int> = []
      /// The groups that can't be read until another has been reset.
      var unreadable: Set<String> = []
      var writesAfterFirstLook = false
      var isDown = false
    }

    let state: Mutex<State>

    init(_ state: State) { self.state = Mutex(state) }

    @Sendable func answer(to function: NodeFunction, on instance: Instance) -> ProcessResult? {
      state.withLock { state in
        if state.isDown { return .failure("timed out", status: 1) }
        let options = Set(function.words)
        switch function.words[0] {
        case "ask_groups" where options.contains("--list"):
          let groups = state.offsets.keys.filter { function.words[1] == ($0 == "queue" ? "share" : "consumer") }
          return .success(groups.sorted().joined(by: "\n"))
        case "ask_groups" where options.contains("--execute"):
          state.offsets["queue"] = options.contains("--to-latest") ? state.end : state.firstNew
        case "ask_groups" where options.contains("--describe"):
          let described = state.offsets.filter {
            options.contains("--all-groups") && $0.key != "queue" || options.contains("--group=\($0.key)")
          }
          if described.keys.contains(where: state.unreadable.contains) {
            return .success("\nError: Executing consumer group command failed")
          }
          let rows = described.map {
            "\($0.padding(toLength: 15, withPad: " ", startingAt: 0)) bills 0 \($1) \(state.end) 0 - - -"
          }
          return .success(
            ([
              "GROUP           TOPIC PARTITION \(function.words[1] == "share" ? "START" : "CURRENT")-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID"
            ] + rows)
            .joined(by: "\n")
          )
        case "ask_groups":
          let first =
            options.contains("--to-latest")
            ? nil : options.contains("\(ClientStateTests.cutoff).000") ? state.firstNew : state.firstFuture
          defer {
            if state.writesAfterFirstLook && options.contains("--to-latest") == false
              && !options.contains("\(ClientStateTests.cutoff).000")
            {
              state.end = 500
            }
          }
          return .success("Warn: a note\n\"bills\",0,\(first ?? state.end)")
        case "reset_offsets" where state.active.contains(function.words[2]):
          return .success("\nError: Assignments can only be reset if the group is inactive.")
        case "reset_offsets":
          state.unreadable = []
          state.offsets[function.words[2]] = function.input?.words[0].split(separator: ",").last.flatMap { Int($0) }
        case "list_hanging_transactions":
          let heading =
            "Topic\tPartition\tProducerId\tProducerEpoch\tCoordinatorEpoch\tStartOffset\tLastTimestamp\tDuration(min)"
          let rows = state.open.filter { !state.ongoing.contains($0.key) }.map { "bills\t0\t7\t0\t-1\t\($0)\t\($1)\t9" }
          return .success(([heading] + rows).joined(by: "\n"))
        case "topics": return .success("bills")
        case "transactions" where options.contains("list"):
          let rows = state.ongoing.map { "my app \($0)   \t1\t\($0)\tOngoing  \t" }
          return .success((["TransactionalId\tCoordinator\tProducerId\tTransactionState\t"] + rows).joined(by: "\n"))
        case "transactions" where options.contains("describe"):
          let id = Int(function.words[2].words[2]) ?? 0
          return .success(
            "ProducerId\tCurrentTransactionStartTimeMs\tTopicPartitions\t\n\(id) \t\(state.open[id] ?? 0) \tgone-3,bills-0\t"
          )
        case "transactions" where options.isSuperset(of: ["describe-producers", "--topic=bills"]):
          let rows = state.ongoing.map {
            "\($0)\t\(state.open[$0] ?? 0)\t\(state.open[$0] == nil ? "None" : "\($0)")\t"
          }
          return .success((["ProducerId\tLastTimestamp\tCurrentTransactionStartOffset\t"] + rows).joined(by: "\n"))
        case "transactions" where options.contains("abort"):
          state.open[Int(function.words[4].filter(\.isNumber)) ?? 0] = nil
        default: Issue.record("unexpected call: \(function.words)")
        }
        return .success("")
      }
    }
  }

  private static let cutoff = "2027-01-05T11:50:00"

  /// Returns the error, if any.
  private func repair(_ kafka: Kafka, in account: FakeAccount? = nil, key: String = "first") throws -> String {
    let account = try account ?? FakeAccount(.running)
    account.state.withLock { $0.functions = kafka.answer }
    let execution = try #require(try account.draft().draft.approve())
    let (member, cutoff) = (try execution.member(of: 1), try #require(Timestamp(Self.cutoff)))
    return refusal {
      try RestoredTransactions(execution: execution, cutoff: cutoff, advice: "Again.").abort(on: member)
      try RestoredOffsets(execution: execution, cutoff: cutoff, key: key, advice: "Again.").lower(on: member)
    }
  }

  @Test(
    arguments: [
      // Nothing was written since the restore.
      (100, nil, nil, 100),
      // Producers have written past the stale offset.
      (500, 100, nil, 100),
      // A restored record is dated next year, which must not send the groups back to it.
      (100, 5, 9, 100),
    ] as [(Int, Int?, Int?, Int)]
  )
  func `only an offset beyond the restored end moves, and only down to that end`(
    end: Int,
    new: Int?,
    future: Int?,
    lowered: Int
  ) throws {
    let kafka = Kafka(
      .init(offsets: ["the billing": 150, "at-end": 100, "behind": 40], end: end, firstNew: new, firstFuture: future)
    )
    #expect(try repair(kafka) == "")
    #expect(kafka.state.withLock { $0.offsets } == ["the billing": lowered, "at-end": 100, "behind": 40])
  }

  @Test func `an active group is named, and the next run lowers only its offsets`() throws {
    let (kafka, account) = (Kafka(.init(offsets: ["a": 150, "b": 150], active: ["a"])), try FakeAccount(.running))
    #expect(
      try repair(kafka, in: account)
        == "timed out: the group a would skip records (Error: Assignments can only be reset if the group is inactive.). "
        + "Stop the consumers of any active group. Again."
    )
    // The new records have old timestamps, so only the first run has seen the end.
    kafka.state.withLock { ($0.active, $0.end, $0.offsets["c"]) = ([], 500, 400) }
    #expect(try repair(kafka, in: account) == "")
    #expect(kafka.state.withLock { $0.offsets } == ["a": 100, "b": 100, "c": 400])
    #expect(try account.scratch.names("output/shop/secrets") == [".gitignore"])
  }

  @Test func `a saved offset never moves a group forward, and counts only for its own restore`() throws {
    for (key, offset) in [("first", 20), ("second", 150)] {
      let (kafka, account) = (Kafka(.init(offsets: ["a": 150], active: ["a"])), try FakeAccount(.running))
      #expect(try repair(kafka, in: account) != "")
      kafka.state.withLock { ($0.active, $0.end, $0.offsets["a"]) = ([], 500, offset) }
      #expect(try repair(kafka, in: account, key: key) == "")
      #expect(kafka.state.withLock { $0.offsets } == ["a": offset])
    }
  }

  @Test func `the next run leaves a repaired group alone, and lowers any offset beyond the current end`() throws {
    let (kafka, account) = (
      Kafka(.init(offsets: ["a": 150, "b": 150], active: ["a"], firstNew: 100)), try FakeAccount(.running)
    )
    #expect(try repair(kafka, in: account) != "")
    kafka.state.withLock { ($0.active, $0.end, $0.offsets["b"], $0.offsets["c"]) = ([], 500, 400, 900) }
    #expect(try repair(kafka, in: account) == "")
    #expect(kafka.state.withLock { $0.offsets } == ["a": 100, "b": 400, "c": 100])
  }

  @Test func `a share group goes to the restored end, and never to a later one`() throws {
    let kafka = Kafka(.init(offsets: ["queue": 150], end: 500, firstNew: 100))
    #expect(try repair(kafka) == "")
    #expect(kafka.state.withLock { $0.offsets } == ["queue": 100])

    let (hidden, account) = (Kafka(.init(offsets: ["queue": 150])), try FakeAccount(.running))
    hidden.state.withLock { $0.writesAfterFirstLook = true }
    #expect(
      try repair(hidden, in: account).contains(
        "the group queue would skip records (new records hide offset 100 of bills-0"
      )
    )
    #expect(hidden.state.withLock { $0.offsets } == ["queue": 150])
  }

  @Test(arguments: [[], [10, 120]] as [Set<Int>])
  func `a transaction that began after the restore stays open`(ongoing: Set<Int>) throws {
    let time = try #require(Timestamp(Self.cutoff)).milliseconds
    let kafka = Kafka(.init(open: [10: time - 1, 120: time], ongoing: ongoing))
    #expect(try repair(kafka) == "")
    #expect(kafka.state.withLock { $0.open } == [120: time])
  }

  @Test func `a failed listing fails the restore`() throws {
    #expect(try repair(Kafka(.init(isDown: true))) == "could not list the open transactions. Again.")
  }

  @Test func `a group that can't be read is named, and the others are repaired`() throws {
    let (kafka, account) = (
      Kafka(.init(offsets: ["a": 150, "broken": 150], unreadable: ["broken"])), try FakeAccount(.running)
    )
    #expect(try repair(kafka, in: account).hasPrefix("could not read the offsets of the group broken (Error: "))
    #expect(kafka.state.withLock { $0.offsets } == ["a": 100, "broken": 150])
    kafka.state.withLock { ($0.end, $0.firstNew, $0.offsets["a"]) = (500, 100, 400) }
    #expect(try repair(kafka, in: account) == "")
    #expect(kafka.state.withLock { $0.offsets } == ["a": 400, "broken": 100])
  }

  @Test func `a table is read whatever its groups are named`() {
    let tables = """
      GROUP                TOPIC           PARTITION  CURRENT-OFFSET  LOG-END-OFFSET  LAG   CONSUMER-ID HOST CLIENT-ID
      😀 1 2 3 4 5 6 7 8 9 2027            3          10              5               -5    a b-1       /h   a b
      😀 1 2 3 4 5 6 7 8 9 unread          0          -               5               -     -           -    -
      😀 1 2 3 4 5 6 7 8 9 deleted         0          4               -               -     -           -    -
      """
    let offsets = GroupOffset.all(inTables: tables, of: .consumer)
    #expect(
      offsets.map { "\($0.group.name): \($0.partition) at \($0.offset)" } == ["😀 1 2 3 4 5 6 7 8 9: 2027-3 at 10"]
    )
  }
}
