import AWS
import Foundation
import Operations
import Platform
import TestSupport
import Testing

@testable import Operator

/// What EC2 lists for three brokers whose volumes identify them, and what their nodes answer.
///
/// The replies have the members of the EC2 API reference's DescribeInstances and DescribeVolumes.
struct FakeCluster: NodeAccess {
  struct Machine {
    var id: String
    var zone: String
    var broker: Int?
    var disk: String?
    var launched = "2020-01-01T00:00:00+00:00"
  }

  struct Disk {
    var id: String
    var zone = "a"
    var broker: Int?
    var instance: String?
    var state = "in-use"
    var name: String?
    var created = FakeMachine.start
    var type = "gp3"
    var size = 100
    var iops = 3000
    var tags: [String: String?] = [:]
  }

  var instances: [Machine] = []
  var volumes: [Disk] = []
  /// Only a `FakeAccount` lists these.
  var snapshots: [Copy] = []
  /// A volume that only a request by its id finds.
  var unlisted: Disk?
  /// By instance; a node without an answer is unreachable.
  var answers: [String: [UInt8]] = [:]
  var statusChecks = ["ok", "ok"]
  var suspendedProcesses: [String] = []
  var options: Set<OperatorCommand.Option> = []
  /// Most tests change the account between two calls, without a pause.
  var reusesAnswers = false
  /// These answer first, unless they return nil.
  var replies: @Sendable (ProcessRequest) throws -> ProcessResult? = { _ in nil }
  var functions: @Sendable (NodeFunction, Instance) -> ProcessResult? = { _, _ in nil }

  static let description = Result { try describe("") }

  /// Renders the cluster with further keys.
  ///
  /// `edit` changes the JSON.
  static func describe(_ keys: String, in scratch: Scratch? = nil, edit: (String) -> String = { $0 }) throws
    -> ClusterDescription
  {
    let scratch = try scratch ?? Scratch()
    let nodes = "{count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a, us-east-1b, us-east-1c]}"
    try scratch.write("cluster: shop\nrelease: 8.3.0\nnodes: \(nodes)\nidentity: volume\n\(keys)\n", to: "c.yaml")
    _ = try scratch.run(["render", "c.yaml"])
    return try ClusterDescription.decoding(Array(edit(try scratch.read("output/shop/operator.json")).utf8))
  }

  /// Adds the instance `i-ID` with its volume; without a report, it is unreachable.
  mutating func addBroker(_ id: Int, report: String?) {
    let zone = ["a", "b", "c"][id - 1]
    instances.append(Machine(id: "i-\(id)", zone: zone, broker: id, disk: "vol-\(id)"))
    volumes.append(Disk(id: "vol-\(id)", zone: zone, broker: id, instance: "i-\(id)"))
    answers["i-\(id)"] = report.map { Array($0.utf8) }
  }

  func context(on machine: FakeMachine, of cluster: ClusterDescription? = nil, in directory: String = ".") throws
    -> Context
  {
    let (cluster, output) = (try cluster ?? Self.description.get(), OutputDirectory(script: "\(directory)/cluster.sh"))
    let console = Console(machine, options: options)
    let effects = reusesAnswers ? machine.effects.forCommand(.status, reportingTo: console) : machine.effects
    return Context(
      cluster: cluster,
      history: try output.history(),
      files: try RenderedFiles(of: cluster, in: output),
      command: .status,
      options: options,
      directory: output,
      scratch: directory,
      account: "123456789012",
      partition: "aws",
      region: "us-east-1",
      aws: AWSClient(runner: effects.processes, environment: [:]),
      nodes: self,
      effects: effects,
      console: console
    )
  }

  func run(_ command: some Command) throws -> Outcome { try run(command, in: try context(on: machine())) }

  func machine() -> FakeMachine { FakeMachine(answer: answer) }

  func run(_ command: some Command, in context: Context) throws -> Outcome {
    let machine = try #require(context.effects.terminal as? FakeMachine)
    let status: Int32
    do { status = try command.run(in: context) } catch {
      status = context.console.report(error, script: context.script)
    }
    return Outcome(status: status, bytes: Data(machine.output.utf8), errors: machine.errors)
  }

  // MARK: AWS

  @Sendable func answer(to request: ProcessRequest) throws -> ProcessResult? {
    if let reply = try replies(request) { return reply }
    return switch request.operation {
    case "put-parameter", "delete-parameter", "create-tags", "stop-instances", "suspend-processes", "wait": .success("")
    case "get-parameter": .failure("An error occurred (ParameterNotFound)")
    case "describe-instances": try .json(["Reservations": [["Instances": instances.map(Self.entry)]]])
    case "describe-volumes" where request.arguments[3].hasPrefix("Name=volume-id"):
      try .json(["Volumes": unlisted.map { [Self.entry($0)] } ?? []])
    case "describe-volumes": try .json(["Volumes": volumes.map(Self.entry)])
    case "describe-instance-status":
      try .json([
        "InstanceStatuses": [
          ["InstanceStatus": ["Status": statusChecks[0]], "SystemStatus": ["Status": statusChecks[1]]]
        ]
      ])
    case "describe-auto-scaling-groups":
      try .json([
        "AutoScalingGroups": [Self.group(["SuspendedProcesses": suspendedProcesses.map { ["ProcessName": $0] }])]
      ])
    case "describe-images": try .json(["Images": []])
    case "describe-scaling-activities": try .json(["Activities": []])
    case "get-console-output": try .json(["Output": "kafka-node: step claim failed: no data volume is available\r\n"])
    default: nil
    }
  }

  /// An Auto Scaling group with these further members.
  static func group(_ members: [String: Any]) -> [String: Any] {
    members.merging(["MinSize": 3, "MaxSize": 3, "HealthCheckType": "EC2"]) { own, _ in own }
  }

  private static func tags(broker: Int?, _ others: [String: String?]) -> [[String: String]] {
    let all = others.merging(["kafka-cluster": "shop", "kafka-broker-id": broker.map(String.init)]) { $1 }
    return all.compactMapValues(\.self).map { ["Key": $0, "Value": $1] }
  }

  private static func entry(_ instance: Machine) -> [String: Any] {
    [
      "InstanceId": instance.id, "State": ["Name": "running"], "LaunchTime": instance.launched, "ImageId": "ami-1",
      "InstanceType": "m5.large", "VpcId": "vpc-1", "Placement": ["AvailabilityZone": "us-east-1\(instance.zone)"],
      "Tags": tags(broker: instance.broker, ["aws:autoscaling:groupName": "group"]),
      "BlockDeviceMappings": instance.disk.map { [["DeviceName": "/dev/sdf", "Ebs": ["VolumeId": $0]]] } ?? [],
    ]
  }

  static func entry(_ volume: Disk) -> [String: Any] {
    [
      "VolumeId": volume.id, "State": volume.state, "AvailabilityZone": "us-east-1\(volume.zone)",
      "VolumeType": volume.type, "Size": volume.size, "Iops": volume.iops, "Throughput": 125,
      "CreateTime": volume.created,
      "Tags": tags(broker: volume.broker, volume.tags.merging(["Name": volume.name]) { $1 }),
      "Attachments": volume.instance.map { [["InstanceId": $0]] } ?? [],
    ]
  }

  // MARK: Nodes

  func call(_ function: NodeFunction, on instance: Instance) -> ProcessResult {
    functions(function, instance) ?? answers["\(instance.id)"].map { ProcessResult(status: 0, output: $0) }
      ?? .failure("timed out", status: 255)
  }

  func call(_ batches: [NodeBatch]) -> [[ProcessResult]] {
    batches.map { instance, functions in functions.map { call($0, on: instance) } }
  }

  func prepare(_ instances: [Instance]) {}

  func usesAgent(on instance: Instance) -> Bool { true }

  func run(_ command: String, on instance: Instance, seconds: Int?, isLive: Bool) throws -> ProcessResult {
    throw Failure("unexpected command")
  }

  func session(with instance: Instance, forwarding ports: (remote: Int, local: Int)?, canPrompt: Bool) throws
    -> ProcessRequest
  {
    throw Failure("unexpected session")
  }
}
