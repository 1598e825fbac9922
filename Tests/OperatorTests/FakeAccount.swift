import AWS
import Foundation
import Operations
import Platform
import Synchronization
import TestSupport
import Testing

@testable import Operator

/// An account in which tags, snapshots and deletions take effect, with the output directory of its cluster.
///
/// `Scratch` has no mutable state.
final class FakeAccount: @unchecked Sendable {
  let scratch: Scratch
  let state: Mutex<FakeCluster>

  /// The history says that the three brokers have run, unless it is nil.
  init(_ fake: FakeCluster = FakeCluster(), history: String? = "up 1 2 3") throws {
    scratch = try Scratch()
    state = Mutex(fake)
    try scratch.write("#cloud-config\n", to: "output/shop/brokers/user-data.yaml")
    if let history { try scratch.write("123456789012 us-east-1\n\(history)\n", to: "output/shop/launched-in") }
  }

  /// An empty plan, for a user who gives these answers.
  func draft(
    of cluster: ClusterDescription? = nil,
    options: Set<OperatorCommand.Option> = [],
    typing answers: [String] = [],
    reusingAnswers: Bool = false,
    needs: Needs = Needs(acceptsInterruptedRestore: true, checksFiles: false)
  ) throws -> (draft: Draft, machine: FakeMachine) {
    var fake = state.withLock { $0 }
    (fake.options, fake.reusesAnswers) = (options, reusingAnswers)
    let machine = FakeMachine(answer: answer)
    machine.type(answers)
    let context = try fake.context(on: machine, of: cluster, in: "\(scratch.url.path)/output/shop")
    return (try Draft(in: context, needs: needs), machine)
  }

  @Sendable func answer(to request: ProcessRequest) throws -> ProcessResult? {
    guard let operation = request.operation else { return nil }
    if let reply = try state.withLock({ $0.replies })(request) { return reply }
    return try state.withLock { fake in
      let named = fake.volumes.indices.filter { request.arguments.contains(fake.volumes[$0].id) }
      switch operation {
      case "create-tags":
        for tag in try JSONDecoder().decode([[String: String]].self, from: Data((request.arguments.last ?? "").utf8)) {
          for index in named { fake.volumes[index].setTag(tag["Key"] ?? "", to: tag["Value"]) }
        }
      case "delete-tags":
        for key in request.arguments.compactMap({ $0.wholeMatch(of: #/Key=([^,]+).*/#)?.1 }) {
          for index in named { fake.volumes[index].setTag(String(key), to: nil) }
        }
      case "delete-volume": fake.volumes.removeAll { request.arguments.contains($0.id) }
      case "terminate-instances" where request.arguments.contains("--dry-run"): return .failure("DryRunOperation")
      case "terminate-instances": fake.instances.removeAll { request.arguments.contains($0.id) }
      case "create-snapshot":
        let volume = request.arguments[3]
        let broker = request.arguments.joined().firstMatch(of: #/kafka-broker-id\W+Value\W+(\d+)/#).map { String($0.1) }
        fake.snapshots.removeAll { $0.id == "snap-of-\(volume)" }
        fake.snapshots.append(
          .init(id: "snap-of-\(volume)", volume: volume, state: "pending", tags: ["kafka-broker-id": broker])
        )
        return try .json(["SnapshotId": "snap-of-\(volume)"])
      case "describe-snapshots": return try .json(["Snapshots": fake.snapshots.map(\.entry)])
      case "describe-instance-attribute": return try .json([:])
      case "describe-security-groups": return try .json(["SecurityGroups": []])
      case "describe-auto-scaling-groups": return try .json(["AutoScalingGroups": []])
      case "describe-vpcs": return try .json(["Vpcs": [["VpcId": "vpc-1", "CidrBlock": "10.0.0.0/16"]]])
      case "describe-launch-templates": return try .json(["LaunchTemplates": []])
      case "describe-launch-template-versions", "describe-stacks": return .failure("It does not exist.")
      case "get-role": return .failure("An error occurred (NoSuchEntity)")
      case "get-lifecycle-policies": return try .json(["Policies": []])
      case "describe-parameters", "get-parameters-by-path": return try .json(["Parameters": []])
      case "list-hosted-zones-by-vpc": return try .json(["HostedZoneSummaries": []])
      default:
        var plain = fake
        plain.replies = { _ in nil }
        if let reply = try plain.answer(to: request) { return reply }
        Issue.record("unexpected call: \(request.arguments)")
        return .failure("unexpected call")
      }
      return .success("")
    }
  }
}

extension FakeCluster {
  struct Copy {
    var id: String
    var volume: String
    var state = "completed"
    var started = FakeMachine.start
    var tags: [String: String?] = [:]

    /// With the members of the EC2 API reference's DescribeSnapshots.
    var entry: [String: Any] {
      [
        "SnapshotId": id, "VolumeId": volume, "State": state, "StartTime": started, "VolumeSize": 100,
        "Tags": tags.compactMapValues(\.self).map { ["Key": $0, "Value": $1] },
      ]
    }
  }

  /// Three brokers whose nodes answer.
  static var running: Self {
    var fake = Self()
    for broker in 1...3 { fake.addBroker(broker, report: "") }
    return fake
  }

  /// The usual description with other values, each at a path such as `dataVolume.requirements`.
  static func description(with values: [String: Any]) throws -> ClusterDescription {
    func set(_ value: Any, at path: ArraySlice<Substring>, in parent: Any?) -> Any {
      guard let key = path.first.map(String.init) else { return value }
      var members = parent as? [String: Any] ?? [:]
      members[key] = set(value, at: path.dropFirst(), in: members[key])
      return members
    }
    let json = try values.reduce(JSONSerialization.jsonObject(with: Data(description.get().json))) {
      set($1.value, at: $1.key.split(separator: ".")[...], in: $0)
    }
    return try ClusterDescription.decoding(Array(JSONSerialization.data(withJSONObject: json)))
  }

  /// Adds a snapshot of each broker's volume, one second apart and in this order, from 03:00 on a day of December 2020.
  ///
  /// With a `stage`, they are those that `roll` takes; otherwise they are daily ones.
  mutating func addBackup(
    onDay day: String,
    of brokers: [Int] = [1, 2, 3],
    requiring: String? = nil,
    stage: String? = nil
  ) {
    for (second, broker) in brokers.enumerated() {
      snapshots.append(
        Copy(
          id: "snap-\(day)-\(broker)",
          volume: "vol-\(broker)",
          started: "2020-12-\(day)T03:00:0\(second + 1)Z",
          tags: [
            "kafka-broker-id": "\(broker)", "kafka-requires": requiring, "kafka-stage": stage,
            "kafka-backup": stage == nil ? "shop" : nil, "kafka-final": stage.map { _ in "2020-12-\(day)T03:00:00" },
          ]
        )
      )
    }
  }
}

extension FakeCluster.Disk {
  /// A volume that no broker has, with the value of its tag `kafka-restore`.
  init(id: String, zone: String = "a", restore: String) {
    self.init(id: id, zone: zone, state: "available", tags: ["kafka-restore": restore])
  }

  fileprivate mutating func setTag(_ key: String, to value: String?) {
    if key == "kafka-broker-id" { broker = value.flatMap { Int($0) } } else { tags[key] = value }
  }
}

extension FakeMachine {
  /// The calls to AWS that change something, without their service.
  var changes: [String] {
    requests.filter { $0.operation?.contains(#/^((describe|get|list)-|wait)/#) == false }
      .map { $0.arguments.dropFirst().joined(separator: " ") }
  }
}

/// The message that the user would see; empty if nothing is thrown.
func refusal(of work: () throws -> Void) -> String {
  do { try work() } catch { return Console.message(of: error) }
  return ""
}
