import AWS
import Foundation
import Operations
import Platform
import Rendering
import Synchronization
import TestSupport
import Testing

@testable import Operator
@testable import BootstrapTests

/// How a node downloads what does not fit into its user-data.
@Suite(.waiting, .needsMachine)
struct BundleStepTests {
  /// Does not fit with its users and its monitoring files.
  static let full = """
    release: 8.3.0
    nodes: {count: 1, host: kafka.example.internal}
    services: [broker]
    security: {users: {\((1...300).map { "app\($0): [{topic: \"t\($0 * 7919)\"}]" }.joined(separator: ", "))}}
    metrics: {}
    delivery: [launch-template]
    """

  /// Leaves space for nothing but the code that downloads the bundle.
  private static let crowded = {
    let content = Data((0..<10_500).map { _ in UInt8.random(in: 0...255) }).base64EncodedString()
    return Machine.plain + "\ncloud_config: {write_files: [{path: /etc/large, content: '\(content)'}]}"
  }()

  /// A machine whose bundle is in Parameter Store, as the operator uploads it.
  private func machine(_ profile: String) throws -> Machine {
    let machine = try Machine(profile: profile)
    try machine.connect()
    try machine.write("eu-west-1", to: "/metadata/placement/region")
    // Each machine has its own cluster name, which changes the bundle's hash.
    let run = try machine.run(
      """
      echo "BUNDLE='/path/$(sha256sum < /bundle.sh | cut -c -64)'" >> /etc/kafka-node/node.env
      cat /bundle.sh
      """
    )
    for (name, value) in try ParameterRecorder.upload(run.output, of: profile) {
      try machine.write(value, to: "/ec2/parameters/\(URL(fileURLWithPath: name).lastPathComponent)")
    }
    return machine
  }

  @Test func `a full bundle brings users and their steps, and a reboot neither calls AWS nor overwrites them`() throws {
    let run = try machine(Self.full).run(
      """
      kafka-node passwords 2> /dev/null; echo status $?; kafka-node bundle; ls /ec2/parameters | grep -c -- '-3$'
      \(Machine.mount); kafka-node passwords 2> /dev/null; wc -l < \(SecuredNode.passwords)
      echo 'user later' > /etc/kafka-node/acls; rm -r /ec2; kafka-node bundle; cat /etc/kafka-node/acls
      """
    )
    #expect(run.output == "status 64\n1\n300\nuser later\n")
  }

  @Test func `a node reports a missing bundle, and boots once it has the bundle with all its steps`() throws {
    let machine = try machine(Self.crowded)
    try machine.attachDataVolume()
    try machine.makeRepository()
    let waiting = try machine.run(
      """
      grep -c step_disk /usr/sbin/kafka-node
      mkdir /later; mv /ec2/parameters/* /later; kafka-node boot &> /dev/null; mv /later/* /ec2/parameters
      kafka-node check_volume && kafka-node status --json 2> /dev/null | jq .up
      kafka-node status 2>&1 | cut -d : -f 1,2
      """
    )
    #expect(waiting.output == "0\nfalse\npackages:done\nbundle:failed\nkafka-node: the bundle is not installed yet.\n")
    let booted = try machine.run(
      "kafka-node boot > /dev/null; echo $?; ls /data; grep -c ' up .* zookeeper broker' /calls"
    )
    #expect(booted.output == "0\nkafka-data\nzk-data\nzk-txn-logs\n1\n")
  }

  @Test func `Docker can start before the bundle is installed`() throws {
    let run = try Machine(profile: Machine.delivered + Self.crowded.dropFirst(Machine.plain.count)).run(
      """
      test -e /bundle.sh && sed -n 's/^ExecStartPre=//p' /etc/systemd/system/docker.service.d/kafka-node.conf > /before
      grep -c kafka-node /before; bash -e /before > /dev/null; echo $?
      """
    )
    #expect(run.output == "1\n0\n")
  }

  @Test func `the code that runs before the download calls no function of the bundle`() throws {
    let files = try userDataFiles(profile: "cluster: prod\n" + Self.full)
    let loader = try #require(files[supportPath])
    let names = try #require(files["/bundle.sh"]).matches(of: #/\n([a-z_]+)\(\) /#).map(\.output.1)
    let words = Set(loader.matches(of: #/[a-z0-9_-]+/#).map(\.output))
    let missing = names.filter {
      words.contains($0) && !loader.contains("\($0)() {") && !loader.contains("has_command \($0)")
    }
    // `status` calls these only once the volume is mounted.
    let later: Set<Substring> = [
      "require_docker", "check_certificates", "check_quorum", "topics", "count_under_replicated", "has_free_space",
      "start_error",
    ]
    #expect(Set(missing).subtracting(later) == ["install_bundle"])
  }

  @Test(
    "a missing, incomplete or altered bundle is not installed",
    arguments: ["rm *", "rm *-2", "{ cat /bundle.sh; echo touch /altered; } | gzip | base64 -w 0 > $(ls *-1)"]
  )
  func refused(damage: String) throws {
    let run = try machine(Self.full).run(
      "cd /ec2/parameters; \(damage); kafka-node bundle; echo status $?; ls /altered /etc/kafka-node/{acls,bundle.sh} 2> /dev/null"
    )
    #expect(run.output.hasSuffix("Run: ./cluster.sh upload-bundle\nstatus 1\n"), "\(run.output)")
  }
}

/// Stands in for the AWS CLI, and keeps the parameters that the operator stores.
private final class ParameterRecorder: ProcessRunner {
  private let parameters = Mutex<[String: String]>([:])

  func run(_ request: ProcessRequest) throws -> ProcessResult {
    guard request.program == "aws" else { return try LocalMachine().run(request) }
    try #require(request.arguments.starts(with: ["ssm", "put-parameter"]))
    let options = Dictionary(zip(request.arguments, request.arguments.dropFirst())) { first, _ in first }
    let name = try #require(options["--name"])
    parameters.withLock { $0[name] = options["--value"] }
    return ProcessResult(status: 0)
  }

  /// The parameters in which the operator of a profile's cluster stores a bundle, by name.
  static func upload(_ bundle: String, of profile: String) throws -> [String: String] {
    let (scratch, recorder, local) = (try Scratch(), ParameterRecorder(), LocalMachine())
    let files = try rendering(profile: "cluster: \(Machine.anyCluster)\n\(profile)").files
    let cluster = try ClusterDescription.decoding(
      try #require(files.first { $0.path == ClusterDescription.path }).bytes
    )
    try scratch.write(bundle, to: "bundle.sh")
    let directory = OutputDirectory(script: "\(scratch.url.path)/cluster.sh")
    let aws = AWSClient(runner: recorder, environment: [:])
    let (effects, console) = (
      Effects(processes: recorder, clock: local, terminal: local, environment: [:]), Console(local)
    )
    let context = Context(
      cluster: cluster,
      history: try directory.history(),
      files: try RenderedFiles(of: cluster, in: directory),
      command: .uploadBundle,
      options: [],
      directory: directory,
      scratch: scratch.url.path,
      account: "123456789012",
      partition: "aws",
      region: "eu-west-1",
      aws: aws,
      nodes: NodeChannel(
        cluster: cluster,
        aws: aws,
        effects: effects,
        console: console,
        scratch: scratch.url.path,
        script: directory.script
      ),
      effects: effects,
      console: console
    )
    let stored: Operator.Bundle? = Operator.Bundle(in: context)
    try #require(stored).upload()
    return recorder.parameters.withLock { $0 }
  }
}
