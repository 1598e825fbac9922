import Foundation
import TestSupport
import Testing

@testable import BootstrapTests

/// Every boot step must accept whatever any step can leave behind, because the runner repeats them from the first.
///
/// The node's code comes from the executable. With `SAMPLE`, every twelfth command fails, and with `SWEPT_COMMAND`, only
/// the calls that contain that text.
@Suite(.waiting, .needsMachine)
struct RetrySweepTests {
  enum Continuation { case retry, reboot, newInstance }

  enum Node {
    case tutorial, frontPage, prod, securedZooKeeper

    /// Writes profiles/$name.yaml.
    var command: String {
      let create = #""$PROGRAM" init $name --zones eu-west-1a,eu-west-1b,eu-west-1c --email ops@example.com"#
      return switch self {
      case .tutorial: "\(create) --asg --secure"
      case .frontPage: "\(create) --asg"
      case .prod: #"sed "s/^cluster: .*/cluster: $name/" profiles/prod.yaml > profiles/$name.yaml"#
      case .securedZooKeeper:
        """
        cat > profiles/$name.yaml << END
        cluster: $name
        \(Machine.delivered.replacing("broker]", with: "broker, kafka-manager]"))
        security: {}
        topics: {payments: {}}
        END
        """
      }
    }
  }

  /// A step, and the shell command that makes its first attempt fail.
  private typealias Fault = (step: String, cause: String)

  private static let sample = ProcessInfo.processInfo.environment["SAMPLE"].flatMap { Int($0) }
  private static let command = ProcessInfo.processInfo.environment["SWEPT_COMMAND"]
  private static let instance = "bash /sweep/instance.sh"
  private static let finish = """
    if kafka-node service &>> /log; then \(instance) print_state; else tail -n 1 /log; fi
    """

  @Test(arguments: [
    (Node.tutorial, Continuation.retry), (.tutorial, .reboot), (.tutorial, .newInstance), (.frontPage, .retry),
    (.prod, .retry), (.securedZooKeeper, .retry),
  ])
  func `after a failure in any step, a node reaches the state of an undisturbed boot`(
    node: Node,
    continuation: Continuation
  ) throws {
    let machine = try machine(node)
    let disk = try machine.attach(isEncrypted: false).device
    try #require(machine.run("\(Self.instance) prepare_instance").status == 0)
    try machine.saveRoot()
    let expected = try machine.run(
      "export FAULT=none; \(Self.finish); status=$?; cp /run/commands /listed; exit $status"
    )
    try #require(expected.status == 0 && expected.output.contains("/var/containers/broker"), "\(expected.output)")
    let faults = try faults(in: machine.stepNames, commands: machine.run("cat /listed").output)
    let uuid = shell("blkid -p -s UUID -o value \(disk)").output.trimmingCharacters(in: .newlines)

    for fault in faults {
      try machine.replaceRoot(keeping: ["seen"])
      // Sampling an unused disk takes longer than all later steps.
      let isAfterFormat = machine.stepNames.drop { $0 != "mount" }.contains(fault.step)
      let format = isAfterFormat ? Machine.makeOurs : ":"
      try #require(shell("disk=\(disk) uuid=\(uuid); blkdiscard -f $disk && \(format)").status == 0)
      let state = try state(of: machine, after: fault, continuation)
      let (found, wanted) = (Set(state.split(separator: "\n")), Set(expected.output.split(separator: "\n")))
      if found == wanted || found == ["known state"] { continue }
      let (extra, missing) = (found.subtracting(wanted).sorted(), wanted.subtracting(found).sorted())
      Issue.record("after `\(fault.cause)`, the node has \(extra.prefix(5)), and lacks \(missing.prefix(5))")
    }
    let states = try machine.run("cat /seen").output.split(separator: "\n").count
    print("\(node), \(continuation): \(faults.count) faults left \(states) different states")
  }

  /// The last command of each step, each place where `start` or `keys` runs one, and the two ordinary delays.
  private func faults(in steps: [String], commands: String) throws -> [Fault] {
    var faults: [Fault] = []
    for step in steps {
      let calls = commands.split(separator: "\n").filter { $0.hasPrefix("\(step) ") }
      let last = try #require(calls.last, "the step \(step) has not run")
      faults.append((step, "export FAULT='\(calls.count { $0 == last }) \(last)'"))
      guard step == "start" || step == "keys" else { continue }
      faults += Set(calls).sorted().map { (step, "export FAULT='1 \($0)'") }
    }
    if let command = Self.command { return faults.filter { $0.cause.contains(command) } }
    let sampled = faults.indices.filter { (Self.sample ?? $0) % 12 == $0 % 12 }.map { faults[$0] }
    return [("start", "touch /run/late"), ("start", "touch /run/registry-down")] + sampled
  }

  private func state(of machine: Machine, after fault: Fault, _ continuation: Continuation) throws -> String {
    let check = "grep -q 'step \(fault.step) failed' /log || echo 'no failure'"
    if continuation == .retry { return try machine.run("\(fault.cause); \(Self.finish); \(check)").output }
    let first = try machine.run("\(fault.cause); kafka-node boot &> /log; \(check); \(Self.instance) is_new_state")
      .output
    if !first.isEmpty { return first }
    if continuation == .newInstance {
      try machine.replaceRoot(keeping: ["calls", "given", "seen", "topics", "violations"])
    }
    return try machine.run("mkdir /run/retried; \(Self.instance) power_on &> /log; \(Self.finish)").output
  }

  /// Broker 1 of a new cluster.
  private func machine(_ node: Node) throws -> Machine {
    let (scratch, name) = (try Scratch(), Machine.newClusterName())
    let rendered = try scratch.shell("name=\(name)\n\(node.command)\n\"$PROGRAM\" render $name")
    try #require(rendered.status == 0, "\(rendered.errors)")
    let directory = scratch.exists("output/\(name)/brokers") ? "brokers" : "broker-1"
    let files = try files(
      ofUserData: scratch.read("output/\(name)/\(directory)/user-data.yaml"),
      bundle: try? scratch.read("output/\(name)/bundle.sh")
    )
    let machine = try Machine(cluster: name, files: files)
    // The UUID of a node with `identity: volume` comes from the step `claim`, and a bundle's hash forbids editing its paths.
    let settings = "DEVICE=/mapping/nvme0n1 REPOSITORY=file:///repository COMMIT=5.3.1-post DIRECTORY=cp-all-in-one\n"
    try machine.write(files["/etc/kafka-node/node.env", default: ""] + settings, to: "/etc/kafka-node/node.env")
    try machine.makeRepository()
    let id = try scratch.read("profiles/\(name).yaml").firstMatch(of: /\ncluster_id: (\S+)/)?.1 ?? "None"
    try machine.connectToEC2(volumes: ["vol-1 eu-west-1a available None None 1 \(id)"])
    try machine.write(SecuredNode.ca, to: "/ec2/parameters/\(name)")
    for file in ["hook", "stack", "tag-kafka-stack"] { try machine.write("a b", to: "/ec2/\(file)") }
    let sweep = URL(filePath: #filePath).deletingLastPathComponent().appending(path: "Sweep").path
    for file in try FileManager.default.contentsOfDirectory(atPath: sweep) {
      try machine.write(String(contentsOfFile: "\(sweep)/\(file)", encoding: .utf8), to: "/sweep/\(file)")
    }
    try machine.replace("sleep", by: "(($1 < 30)) || \(Self.instance) pause")
    try machine.replace("kafka-dump-log", by: #"echo FEATURE_LEVEL_RECORD; printf '{"controllerId":%s,\n' 1 2 3"#)
    try machine.replace("zookeeper-shell", by: #"tee -a /given | sed "s/^set [^ ]* //; s/^getAcl .*/'sasl,'kafka/""#)
    return machine
  }
}
