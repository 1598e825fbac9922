import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// What `prepare` decides about the resources of a running cluster.
@Suite(.waiting) struct PreparationTests {
  private let scratch: Scratch
  private var fake = FakeCluster()

  init() throws {
    scratch = try Scratch()
    for broker in 1...3 { fake.addBroker(broker, report: "") }
  }

  /// The cluster has these further keys, and `replies` answers first.
  private func draft(
    _ keys: String,
    edit: (String) -> String = { $0 },
    replies: @escaping @Sendable (ProcessRequest) throws -> ProcessResult? = { _ in nil }
  )
    throws -> (draft: Draft, machine: FakeMachine)
  {
    let cluster = try FakeCluster.describe(keys, in: scratch, edit: edit)
    try scratch.write("123456789012 us-east-1\nup 1 2 3\n", to: "output/shop/launched-in")
    let machine = FakeMachine { [fake] in try replies($0) ?? Self.reply(to: $0) ?? fake.answer(to: $0) }
    let context = try fake.context(on: machine, of: cluster, in: "\(scratch.url.path)/output/shop")
    return (try Draft(in: context, needs: Needs(checksFiles: false)), machine)
  }

  private static func reply(to request: ProcessRequest) throws -> ProcessResult? {
    switch request.operation {
    case "describe-instance-attribute": try .json([:])
    case "describe-snapshots": try .json(["Snapshots": []])
    case "describe-security-groups": try .json(["SecurityGroups": []])
    case "describe-vpcs": try .json(["Vpcs": [["VpcId": "vpc-1", "CidrBlock": "10.0.0.0/16"]]])
    case "create-snapshot": try .json(["SnapshotId": "snap-1"])
    case "update-lifecycle-policy": .success("")
    default: nil
    }
  }

  @Test(arguments: [
    ("gp3", 100, 4000, "size 100 → 200"), ("gp3", 300, 3000, "iops 3000 → 4000"), ("gp3", 300, 5000, nil),
    ("gp2", 200, 600, "volume-type gp2 → gp3; iops 600 → 4000; throughput 125 → 125"), ("io2", 200, 1000, nil),
  ])
  mutating func `a data volume never becomes smaller or slower`(type: String, size: Int, iops: Int, change: String?)
    throws
  {
    (fake.volumes[0].type, fake.volumes[0].size, fake.volumes[0].iops) = (type, size, iops)
    let (draft, _) = try draft("data: {volume: {size: 200, iops: 4000}}")
    _ = DataVolumeChanges(planningIn: draft, holding: [])
    #expect(
      draft.plan.sentences.first { $0.contains("vol-1") }
        == change.map { "Modify the data volume vol-1 of broker 1: \($0)." }
    )
  }

  @Test(arguments: [1, 2])
  mutating func `the option --yes gives no broker a blank volume`(lost: Int) throws {
    fake.instances.removeLast(lost)
    fake.volumes.removeLast(lost)
    fake.options = [.yes]
    let (draft, machine) = try draft("")
    let volumes = try #require(try LostVolumes(planningIn: draft))
    let refusal = #expect(throws: Failure.self) { try draft.approve() }
    #expect(refusal.map(Console.message)?.hasSuffix("pass --blank-volumes.") == true)
    #expect(volumes.held == (lost == 1 ? [3] : []))
    #expect(!machine.requests.contains { $0.operation == "create-snapshot" })
  }

  @Test(arguments: ["completed", "error"])
  mutating func `an empty cluster waits for the snapshot of its last volume`(result: String) throws {
    fake.instances.removeLast(2)
    fake.volumes.removeLast(2)
    let states = Mutex<[String]>([])
    let (draft, machine) = try draft(
      "",
      replies: { request in
        if request.operation == "create-snapshot" { states.withLock { $0 = [result, "pending"] } }
        guard request.operation == "describe-snapshots", let state = states.withLock({ $0.popLast() }) else {
          return nil
        }
        let tags = [["Key": "kafka-broker-id", "Value": "1"]]
        return try .json([
          "Snapshots": [
            ["SnapshotId": "snap-1", "State": state, "StartTime": FakeMachine.start, "VolumeId": "vol-1", "Tags": tags]
          ]
        ])
      }
    )
    let volumes = try #require(try LostVolumes(planningIn: draft))
    machine.type(["y"])
    let execution = try #require(try draft.approve())
    let isSaved = (try? volumes.saveRemainingVolumes(in: execution)) != nil
    #expect(isSaved == (result == "completed") && states.withLock { $0.isEmpty })
  }

  /// A policy with a schedule for each retention, such as `7 DAYS`.
  private static func backupPolicy(for request: ProcessRequest, keeping retentions: [String]) throws -> ProcessResult? {
    let schedules = retentions.map { retention -> [String: [String: Any]] in
      let (number, unit) = (Int(retention.prefix { $0 != " " }) ?? 0, String(retention.drop { !$0.isLetter }))
      return ["RetainRule": unit == "snapshots" ? ["Count": number] : ["Interval": number, "IntervalUnit": unit]]
    }
    return switch request.operation {
    case "get-lifecycle-policies":
      try .json(["Policies": [["PolicyId": "policy-1", "State": "ENABLED", "Tags": ["kafka-cluster": "shop"]]]])
    case "get-lifecycle-policy":
      try .json(["Policy": ["PolicyDetails": ["Schedules": schedules]]])
    default: nil
    }
  }

  @Test(arguments: [
    (["3 DAYS"], false), (["7 DAYS"], false), (["30 DAYS"], true), (["7 MONTHS"], true), (["7 snapshots"], true),
    (["7 DAYS", "1 YEARS"], true),
  ])
  func `backups expire no sooner without a yes`(retentions: [String], asks: Bool) throws {
    let (draft, _) = try draft("backup: {days: 7}", replies: { try Self.backupPolicy(for: $0, keeping: retentions) })
    _ = try BackupPolicyChanges(planningIn: draft)
    #expect(draft.plan.questions.isEmpty != asks && draft.isRisky == asks, "\(draft.plan.sentences)")
  }

  @Test func `a retention that the plan could not read is not shortened`() throws {
    let isReadable = Mutex(false)
    let (draft, machine) = try draft(
      "backup: {days: 7}",
      replies: { request in
        request.arguments[0] == "dlm" && !isReadable.withLock { $0 }
          ? .failure("InternalError") : try Self.backupPolicy(for: request, keeping: ["30 DAYS"])
      }
    )
    let changes = try BackupPolicyChanges(planningIn: draft)
    isReadable.withLock { $0 = true }
    let result = try changes.apply(in: try #require(try draft.approve()))
    #expect(throws: Failure.self) { try result.get() }
    #expect(!machine.requests.contains { $0.operation == "update-lifecycle-policy" })
  }

  @Test(arguments: [("198.51.100.7\n", true), ("<html>Log in to this network</html>\n", false), ("0.0.0.0/0\n", false)])
  mutating func `only one address is admitted to SSH, whatever the address service answers`(
    reply: String,
    isValid: Bool
  ) throws {
    fake.instances = []
    let (draft, _) = try draft(
      "",
      edit: { $0.replacing(#/"(admitsLastOperator|createsSecurityGroup)" : false/#) { "\"\($0.1)\": true" } },
      replies: { $0.program == "curl" ? .success(reply) : nil }
    )
    var group = try #require(try SecurityGroupChanges(in: draft))
    let result = Result { try group.plan(in: draft, hasSessionRole: false) }
    let openings = draft.plan.sentences.filter { $0.hasPrefix("OPEN port 22 ") }
    #expect(((try? result.get()) != nil) == isValid, "\(result)")
    #expect(openings.map { $0.contains(" to 198.51.100.7/32, ") } == (isValid ? [true] : []))
  }

  @Test(arguments: [
    ("balanced-only", false), ("balanced-best-effort", true), ("reservations-then-balanced", true), (nil, false),
  ])
  func `every zone distribution that can leave the volume's zone is reported`(strategy: String?, isReported: Bool)
    throws
  {
    let (draft, _) = try draft(
      "",
      replies: { request in
        let distribution = strategy.map { ["CapacityDistributionStrategy": $0] } ?? [:]
        let group = FakeCluster.group([
          "VPCZoneIdentifier": "subnet-1,subnet-2", "AvailabilityZoneDistribution": distribution,
        ])
        return switch request.operation {
        case "describe-auto-scaling-groups": try .json(["AutoScalingGroups": [group]])
        case "describe-subnets":
          try .json([
            "Subnets": zip(1...3, "abc").map {
              [
                "SubnetId": "subnet-\($0)", "VpcId": "vpc-1", "AvailabilityZone": "us-east-1\($1)",
                "DefaultForAz": true, "MapPublicIpOnLaunch": true,
              ]
            }
          ])
        default: nil
        }
      }
    )
    let group = try #require(try draft.context.aws.autoScalingGroup(named: "group"))
    let mistakes = try PasteReview(of: draft.situation, untagged: [], securityGroup: nil).mistakes(
      in: group,
      named: "group"
    )
    #expect(mistakes.contains { "\($0)".contains("Balanced only") } == isReported)
  }

  @Test mutating func `the surplus instance has the newer volume, even if the broker has restarted since`() throws {
    _ = try FakeCluster.describe("", in: scratch)
    (fake.instances[0].launched, fake.volumes[0].created) = ("2027-01-05T11:00:00Z", "2020-01-01T00:00:00Z")
    fake.instances.append(.init(id: "i-4", zone: "a", broker: 1, disk: "vol-4", launched: "2027-01-01T00:00:00Z"))
    fake.volumes.append(.init(id: "vol-4", broker: 1, instance: "i-4", created: "2027-01-01T00:00:00Z"))
    let pasted = Data(try scratch.read("output/shop/brokers/user-data.yaml").utf8).base64EncodedString()
    let (draft, _) = try draft(
      "",
      replies: { $0.operation == "describe-instance-attribute" ? try .json(["UserData": ["Value": pasted]]) : nil }
    )
    let review = try PasteReview(of: draft.situation, untagged: [], securityGroup: nil)
    let mistakes = try draft.inventory.members(of: 1).flatMap { try InstanceReview(of: $0, in: review).mistakes() }
    #expect(mistakes.compactMap { "\($0)".firstMatch(of: #/If (\S+) is the surplus/#)?.1 } == ["i-4"], "\(mistakes)")
  }

  @Test func `user-data that was saved on Windows is still the rendered one`() throws {
    let cluster = try FakeCluster.describe("", in: scratch)
    let pasted = UserData(try scratch.read("output/shop/brokers/user-data.yaml").replacing("\n", with: "\r\n"))
    #expect(pasted.launchHash != nil && pasted.isCurrent(for: 1, of: cluster, onType: "m5.large"))
  }
}
