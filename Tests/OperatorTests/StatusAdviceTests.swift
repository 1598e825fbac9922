import TestSupport
import Testing

@testable import Operator

/// What `status` advises, given EC2's listings and the nodes' reports.
@Suite(.waiting) struct StatusAdviceTests {
  typealias SetUp = @Sendable (inout FakeCluster) -> Void

  /// Runs `status` after `setUp`, in which brokers 2 and 3 exist already and see the brokers `seen`.
  private func status(seen: String = "2 3", _ setUp: SetUp) throws -> Outcome {
    var cluster = FakeCluster()
    for id in [2, 3] { cluster.addBroker(id, report: "up, sees \(seen), volume 5%") }
    setUp(&cluster)
    return try cluster.run(StatusCommand())
  }

  /// Runs `status` while broker 1 is unreachable.
  private func statusWithoutAnswer(seen: String = "2 3", _ setUp: SetUp = { _ in }) throws -> Outcome {
    try status(seen: seen) {
      $0.addBroker(1, report: nil)
      setUp(&$0)
    }
  }

  @Test(arguments: [
    ("not up, volume 100%, kafka-node: verify", "Increase data.volume.size, render, and run ./cluster.sh launch"),
    ("not up, volume 95%, x\n/ or /data is full.", "Increase data.volume.size, render, and run ./cluster.sh launch"),
    ("not up, volume 9%, x\n/ is full.", "run ./cluster.sh shell 1 sudo docker image prune -af"),
    ("not up, volume 9%, kafka-node: verify", "Run ./cluster.sh shell 1 sudo kafka-node status"),
    ("not up, volume missing, still booting, at the step packages", "Wait, then run ./cluster.sh status again"),
    ("up, sees 1 2 3, volume 9%\nstep services failed: could not start a", "run ./cluster.sh logs 1 boot"),
    ("up, sees 1 2 3, volume 9%\ncontainer connect is not up: Restarting (1)", "run ./cluster.sh logs 1 connect"),
    ("", "Run ./cluster.sh shell 1 sudo kafka-node status"),
  ])
  func `a node's report ends in the next command`(report: String, advice: String) throws {
    let outcome = try status { $0.addBroker(1, report: report) }
    #expect(outcome.status == 1 && outcome.output.contains("\(advice)\n2 kafka-2"), "\(outcome)")
  }

  @Test func `a node that lacks a fix gets a warning, and the cluster is still healthy`() throws {
    let outcome = try status(seen: "1 2 3") {
      $0.addBroker(1, report: "up, sees 1 2 3, volume 5%")
      for id in ["i-1", "i-3"] { $0.answers[id]? += "\nlacks: wait_if_blank".utf8 }
    }
    #expect(
      outcome.status == 0 && outcome.output.hasSuffix("healthy\n") && !outcome.output.contains("lacks"),
      "\(outcome)"
    )
    #expect(
      outcome.errors.hasPrefix("Warning: broker 1, 3 lacks a fix, without which a blank volume can erase"),
      "\(outcome)"
    )
  }

  @Test func `an unreachable broker that may be healthy is not replaced`() throws {
    let outcomes = [
      "Another broker reports that it is up": try statusWithoutAnswer(seen: "1 2 3"),
      "Kafka may be healthy": try statusWithoutAnswer { $0.answers = [:] },
      "It is still booting": try statusWithoutAnswer { $0.statusChecks = ["initializing", "ok"] },
      "step claim failed": try statusWithoutAnswer { $0.instances[2].launched = FakeMachine.start },
    ]
    for (cause, outcome) in outcomes {
      #expect(
        outcome.status == 1 && outcome.output.contains(cause) && !outcome.output.contains("replace"),
        "\(outcome)"
      )
    }
  }

  @Test func `an unreachable broker that is known to be down is replaced`() throws {
    let outcomes = [
      "The other brokers do not see it, so it is down": try statusWithoutAnswer(),
      "It fails EC2's status checks": try statusWithoutAnswer { $0.statusChecks = ["ok", "impaired"] },
      "its data volume is in us-east-1a": try status {
        $0.volumes.append(.init(id: "vol-1", broker: 1))
        $0.instances.append(.init(id: "i-1", zone: "b", broker: 1))
      },
    ]
    for (cause, outcome) in outcomes {
      #expect(outcome.output.contains("\(cause). Run ./cluster.sh replace 1\n"), "\(outcome)")
    }
  }

  @Test(arguments: ["ok", "impaired"])
  func `with two brokers down, replace is not advised`(check: String) throws {
    let output = try statusWithoutAnswer(seen: "3") { ($0.answers["i-2"], $0.statusChecks) = (nil, ["ok", check]) }
      .output
    #expect(output.contains(#"See "A lost majority""#) && !output.contains("cluster.sh replace"), "\(output)")
  }

  @Test func `with two volumes lost, replace is not advised`() throws {
    let output = try status(seen: "3") {
      $0.instances.append(.init(id: "i-1", zone: "a", broker: 1))
      for id in ["i-1", "i-2"] { $0.answers[id] = Array("not up, x".utf8) }
      $0.volumes.removeFirst()
    }.output
    #expect(output.contains(#"See "Two volumes are lost""#) && !output.contains("cluster.sh replace"), "\(output)")
  }

  @Test func `without any report, a lost majority is not asserted`() throws {
    let output = try statusWithoutAnswer { ($0.answers, $0.statusChecks) = ([:], ["ok", "impaired"]) }.output
    #expect(output.contains("If your clients fail, see") && !output.contains("No node sees"), "\(output)")
  }

  @Test(arguments: [
    (FakeCluster.Disk(id: "vol-9", broker: 1, state: "error"), "which has failed. Run ./cluster.sh replace 1\n"),
    (.init(id: "vol-9", name: "kafka-1.shop.internal"), "--resources vol-9 --tags Key=kafka-broker-id,Value=1\n"),
    (.init(id: "vol-9", name: "kafka-4.shop.internal"), "which is not tagged for a broker"),
    (.init(id: "vol-9", broker: 2, state: "error"), "which broker 2 no longer uses"),
    // The first listing has omitted a healthy volume.
    (.init(id: "vol-9", broker: 1, name: "kafka-1.shop.internal"), "Wait until"),
  ])
  func `the advice for an instance without a broker follows its volume`(volume: FakeCluster.Disk, advice: String) throws
  {
    let output = try status {
      $0.volumes.append(.init(id: "vol-1", broker: 1))
      $0.instances.append(.init(id: "i-9", zone: "a", disk: "vol-9"))
      $0.unlisted = volume
    }.output
    #expect(output.contains(advice), "\(output)")
  }

  @Test(arguments: [
    ("a", "Wait until an instance in its zone", false), ("b", "It needs an instance in us-east-1a", true),
  ])
  func `an instance without a volume is terminated only if it is in the wrong zone`(
    zone: String,
    advice: String,
    isTerminated: Bool
  ) throws {
    let output = try status {
      $0.volumes.append(.init(id: "vol-1", broker: 1))
      $0.instances.append(.init(id: "i-9", zone: zone))
    }.output
    #expect(output.contains(advice) && output.contains("\n  step claim failed: ") && !output.contains("launch"))
    #expect(output.contains("--instance-ids i-9\n") == isTerminated, "\(output)")
  }

  @Test(arguments: [("AZRebalance", "healthy\n"), ("HealthCheck", "run ./cluster.sh start\n")])
  func `a suspended Auto Scaling group is not healthy`(process: String, end: String) throws {
    let outcome = try status(seen: "1 2 3") {
      $0.addBroker(1, report: "up, sees 1 2 3, volume 5%")
      $0.suspendedProcesses = [process]
    }
    #expect(outcome.output.hasSuffix(end), "\(outcome)")
  }

  @Test func `the reserve is released only on a full volume, after the clients are blocked`() throws {
    let full = try status { $0.addBroker(1, report: "not up, volume 100%, x") }.output
    #expect(
      full.contains(#/(?s)in 1 2 3; .* -I PREROUTING .* --dports 9092 .*rm -f /data/reserve.*retention.ms=/#),
      "\(full)"
    )
    let nearly = try status { $0.addBroker(1, report: "up, sees 1 2 3, volume 91%") }.output
    #expect(nearly.contains("retention.ms=") && !nearly.contains("reserve"), "\(nearly)")
    let blocked = try status {
      $0.addBroker(1, report: "up, sees 1 2 3, volume 5%\nthe firewall blocks clients on port 9092")
    }
    #expect(blocked.status == 1 && blocked.output.contains(" -D PREROUTING "), "\(blocked)")
  }
}
