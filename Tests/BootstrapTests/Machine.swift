import Catalog
import Cluster
import Diagnostics
import Foundation
import Rendering
import Synchronization
import TestSupport
import Testing
import Text
import YAML

@testable import Bootstrap

/// A throw-away copy of this machine with the files of a node's user-data on it, real loop devices for disks, and
/// stand-ins for systemd, Docker, the package tools (Commands) and the network (network.py).
///
/// A run begins as after a boot: nothing mounted, `/run` empty, the files of the earlier runs there.
final class Machine {
  /// What this host lacks to create machines, or nil.
  static let obstacle: String? = {
    guard geteuid() == 0 else { return "root" }
    let commands = [
      "losetup", "mkfs.xfs", "mkfs.ext4", "mkswap", "sfdisk", "chattr", "git", "unshare", "ip", "curl",
      "/usr/bin/python3", "openssl",
    ]
    for command in commands {
      guard shell("type \(command)").status == 0 else { return command }
    }
    // The probe does not use our script: a bug in that must fail tests, not skip them.
    let probe = shell(
      """
      directory=$(mktemp -d /var/tmp/kafka-node.XXXXXX) && truncate -s 1G $directory/disk &&
        disk=$(losetup -f --show $directory/disk) || exit
      bash \(tests)/machine.sh $directory <<< "mkfs.xfs -q $disk && mount $disk /mnt && chattr +i /srv && chattr -i /srv"
      status=$?
      losetup -d $disk
      rm -r $directory
      exit $status
      """
    )
    return probe.status == 0 ? nil : "loop devices, overlayfs, namespaces and XFS: \(probe.output)"
  }()

  struct Run {
    let status: Int32
    /// What the script printed, to both streams.
    let output: String
  }

  /// A loop device and the file behind it.
  struct Disk {
    let device: String
    let image: String

    /// The time of the last write, even of one that changed no byte.
    var lastWrite: Date {
      let attributes = try? FileManager.default.attributesOfItem(atPath: image)
      return attributes?[.modificationDate] as? Date ?? .now
    }
  }

  /// Creates the file system that the step `disk` would.
  static let makeOurs = "mkfs.xfs -qKL kafka-data -m uuid=$uuid $disk"

  /// Mounts a tmpfs as the data volume for one run, which is faster than formatting a disk.
  static let mount = "mkdir /data; mount -t tmpfs volume /data"

  /// Three brokers that need nothing but DNS.
  static let plain = """
    release: 5.3.1
    nodes: {count: 3, host: 'kafka-{id}.example.internal'}
    services: [zookeeper, broker]
    data: {owner: 12345}
    instance: {type: m5.large}
    """
  /// The same with a companion service.
  static let withRegistry = plain.replacing("broker]", with: "broker, schema-registry]")
  /// Three brokers that use every step there is.
  static let complete = """
    release: 5.3.1
    nodes:
    - {id: 1, host: kafka-1.example.internal, address: 10.0.0.1}
    - {id: 2, host: kafka-2.example.internal, address: 10.0.0.2}
    - {id: 3, host: kafka-3.example.internal, address: 10.0.0.3}
    listeners:
    - {name: PLAINTEXT, port: 29092, advertise: local-ipv4}
    services: [zookeeper, broker, kafka-manager]
    data: {owner: 12345}
    instance: {type: m5.large}
    """

  /// Three brokers that call AWS at boot.
  static let delivered = """
    release: 5.3.1
    nodes: {count: 3, host: 'kafka-{id}.example.internal', zones: [eu-west-1a]}
    services: [zookeeper, broker]
    data: {owner: 12345}
    instance: {type: m5.large}
    delivery: [terraform, cloudformation]
    route53: {zone_id: Z0123456789}
    lifecycle_hook: true
    """

  /// A secured broker with its own CA.
  static let secured = """
    release: 8.3.0
    nodes: {count: 1, host: kafka.example.internal}
    services: [broker, schema-registry]
    instance: {type: m5.large}
    security: {}
    """
  /// The same with its CA in Parameter Store.
  static let securedByParameter = secured.replacing("{}", with: "{authority_parameter: /kafka/test}")

  /// Each machine has its own cluster name, because XFS can't mount two volumes with one UUID.
  let cluster: String
  private let directory: String
  private let environment: String
  private var disks: [Disk] = []

  /// The UUID of the data volume of the node, broker 1.
  var uuid: String { NodeEnvironment.volumeUUID([cluster, "1"]) }

  /// The boot steps in the node's user-data.
  var stepNames: [String] {
    (environment.firstMatch(of: #/\nSTEPS='(.*)'/#)?.1 ?? "").split(separator: " ").map(String.init)
  }

  convenience init(_ settings: [String: String] = [:], profile: String = Machine.plain) throws {
    let name = Self.newClusterName()
    let files = try Self.files(profile: profile).mapValues {
      $0.replacingOccurrences(of: Self.anyCluster, with: name, options: .literal)
    }
    try self.init(settings, cluster: name, files: files)
  }

  static func newClusterName() -> String { "c-\(UUID().uuidString.prefix(8).lowercased())" }

  init(_ settings: [String: String] = [:], cluster: String, files: [String: String]) throws {
    self.cluster = cluster
    directory = "/var/tmp/kafka-node.\(UUID().uuidString)"
    environment = files["/etc/kafka-node/node.env"] ?? ""
    for (path, content) in files { try write(content, to: path) }
    // /dev and /sys belong to the host that runs the tests.
    let support = files[supportPath]?.replacing("/dev/nvme", with: "/mapping/nvme").replacing("/sys/bus/pci", with: "")
    try write(support ?? "", to: supportPath)
    try set(settings)
    try write("localhost:9092 (id: 1 rack: null) -> (\n", to: "/brokers")
    try write("", to: "/disks")
    try makeExecutable("/usr/sbin/kafka-node")
    try FileManager.default.copyItem(atPath: "\(tests)/Commands", toPath: "\(directory)/upper/commands")
  }

  deinit {
    shell(
      "chattr -R -i \(directory)/upper; losetup -d \(disks.map(\.device).joined(separator: " ")); rm -rf \(directory)"
    )
  }

  /// A placeholder for the cluster's name in files that are rendered once per profile.
  static let anyCluster = "c-any-name"
  private static let made = Mutex<[String: [String: String]]>([:])

  private static func files(profile: String) throws -> [String: String] {
    if let files = made.withLock({ $0[profile] }) { return files }
    let files = try userDataFiles(profile: "cluster: \(anyCluster)\n\(profile)")
    made.withLock { $0[profile] = files }
    return files
  }

  /// Writes the node's settings: those of its user-data, what a test's machine needs, and these.
  func set(_ settings: [String: String]) throws {
    let all = ["VOLUME_UUID": uuid, "REPOSITORY": "file:///repository", "COMMIT": "5.3.1-post"].merging(settings) { $1 }
    try write(environment + all.map { "\($0)='\($1)'\n" }.joined(), to: "/etc/kafka-node/node.env")
  }

  /// Saves the root disk for `replaceRoot`.
  func saveRoot() throws { try #require(shell("cp -a \(directory)/upper \(directory)/saved").status == 0) }

  /// Returns to the saved root disk, except for the top-level files that stand in for other systems.
  func replaceRoot(keeping names: [String] = []) throws {
    let run = shell(
      """
      set -e; cd \(directory); mv upper old; cp -a saved upper
      for name in \(names.joined(separator: " ")); do [ ! -e old/$name ] || cp -a old/$name upper; done
      chattr -f -R -i old || true; rm -r old
      """
    )
    try #require(run.status == 0, "\(run.output)")
  }

  /// Gives the machine a network.
  func connect() throws { try write(String(contentsOfFile: tests + "/network.py", encoding: .utf8), to: "/network.py") }

  /// Makes the machine the instance i-1 in eu-west-1a.
  ///
  /// Each of EC2's volumes has an id, zone, state, instance, device and broker, and may have a cluster id.
  func connectToEC2(volumes: [String]) throws {
    try connect()
    for (name, value) in [
      "instance-id": "i-1", "placement/availability-zone": "eu-west-1a", "placement/region": "eu-west-1",
      "local-ipv4": "10.0.0.9",
    ] { try write(value, to: "/metadata/\(name)") }
    try write(volumes.map { $0.replacing(" ", with: "\t") + "\n" }.joined(), to: "/ec2/volumes")
  }

  func write(_ text: String, to path: String, adding: Bool = false) throws {
    let file = URL(fileURLWithPath: directory + "/upper" + path)
    try FileManager.default.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    let before = adding ? (try? String(contentsOf: file, encoding: .utf8)) ?? "" : ""
    try (before + text).write(to: file, atomically: false, encoding: .utf8)
  }

  /// Puts a bash script in the place of a command.
  func replace(_ command: String, by script: String) throws {
    try write("#!/bin/bash\n\(script)\n", to: "/commands/\(command)")
    try makeExecutable("/commands/\(command)")
  }

  private func makeExecutable(_ path: String) throws {
    try FileManager.default.setAttributes([.posixPermissions: 0o755], ofItemAtPath: "\(directory)/upper\(path)")
  }

  /// Decrypted zeros, for the 320 MiB of the smallest disk that holds XFS.
  private static let noise: Data = {
    let key = String(repeating: "1", count: 32)
    let command = "head -c 320M /dev/zero | openssl enc -aes-128-ctr -K \(key) -iv 0 2> /dev/null"
    return (try? Scratch().shell(command))?.bytes ?? Data()
  }()

  /// Creates a disk, lets `content` write to it (`$disk`; `$uuid` is that of our volume), and attaches it under an EC2
  /// device name.
  ///
  /// The n-th disk is the volume vol-n.
  ///
  /// Like an encrypted EBS volume, its first 320 MiB read as decrypted zeros where nothing was written (kubernetes/kubernetes#86064).
  /// Without `isEncrypted` it is a sparse file of zeros, which is much faster to create.
  @discardableResult
  func attach(_ content: String = "", as name: String = "sdf", mebibytes: Int = 320, isEncrypted: Bool = true) throws
    -> Disk
  {
    let image = "\(directory)/disk-\(disks.count)"
    if isEncrypted {
      try #require(!Self.noise.isEmpty)
      try Self.noise.write(to: URL(filePath: image))
    }
    let made = shell(
      """
      set -e
      uuid=\(uuid)
      image=\(image)
      truncate -s \(mebibytes)M $image
      disk=$(losetup -fP --show $image)
      echo $disk
      \(content.isEmpty ? "" : "{ \(content); partx -u $disk; } > /dev/null 2>&1 || :")
      """
    )
    let disk = Disk(device: made.output.trimmingCharacters(in: .newlines), image: image)
    let controller = "/mapping/nvme\(disks.count)n1"
    disks.append(disk)
    try write("\(disk.device) vol\(disks.count)\n", to: "/disks", adding: true)
    try write("\(controller) \(name)\n", to: "/controllers", adding: true)
    try FileManager.default.createDirectory(atPath: "\(directory)/upper/mapping", withIntermediateDirectories: true)
    try FileManager.default.createSymbolicLink(
      atPath: "\(directory)/upper\(controller)",
      withDestinationPath: disk.device
    )
    return disk
  }

  /// Attaches the node's formatted data volume, for a test that does not read its unwritten blocks.
  func attachDataVolume(mebibytes: Int = 320) throws {
    try attach(Self.makeOurs, mebibytes: mebibytes, isEncrypted: false)
  }

  /// Truncates the disk's file, so that every read beyond an offset is an I/O error, even of cached blocks.
  func breakDisk(_ disk: Disk, from place: String) {
    shell("truncate -s \(place) \(disk.image); blockdev --flushbufs \(disk.device)")
  }

  /// Makes the repository with one commit on the branch 5.3.1-post, and gives the commit.
  @discardableResult
  func makeRepository(at path: String = "/repository") throws -> String {
    shell(
      """
      set -e
      git init -q --bare --template= -b 5.3.1-post \(directory)/upper\(path)
      cd \(directory)/upper\(path)
      git fast-import --quiet << 'END'
      commit refs/heads/5.3.1-post
      committer x <x@example.com> 0 +0000
      data 0
      M 644 inline cp-all-in-one/docker-compose.yml
      data 13
      version: "2"

      END
      git rev-parse HEAD
      """
    ).output.trimmingCharacters(in: .newlines)
  }

  /// Runs a bash script on the machine.
  ///
  /// The line with which each step prints its name is removed, unless requested.
  func run(_ script: String, withStepNames: Bool = false) throws -> Run {
    let run = execute(["/bin/bash", "\(tests)/machine.sh", directory], input: script)
    if withStepNames { return run }
    return Run(status: run.status, output: run.output.replacing(#/(?m)^kafka-node: [a-z0-9-]+\n/#, with: ""))
  }
}

extension Trait where Self == ConditionTrait {
  static var needsMachine: Self { .enabled(if: Machine.obstacle == nil, "needs \(Machine.obstacle ?? "")") }
}

/// Tests/BootstrapTests.
private let tests = URL(fileURLWithPath: #filePath).deletingLastPathComponent().path
/// The support functions on a node.
let supportPath = "/etc/kafka-node/support.sh"
/// Sources/Generator/Bootstrap/Steps.
let steps = URL(fileURLWithPath: tests + "/../../Sources/Generator/Bootstrap/Steps").standardized.path
/// The shell files under `steps`, as relative paths.
let stepFiles =
  (try? FileManager.default.subpathsOfDirectory(atPath: steps))?.filter { $0.hasSuffix(".sh") }.sorted() ?? []

/// The source of the functions that the operator runs on a node.
let nodeFunctions = URL(fileURLWithPath: tests + "/../../Sources/Operate/Operations/OnNode").standardized.path

/// The files, by path, that the user-data of a profile's first launch template writes, and its bundle as /bundle.sh.
func userDataFiles(profile: String) throws -> [String: String] {
  let rendering = try rendering(profile: profile)
  let bundle = rendering.files.first { $0.path == "bundle.sh" }.map { String(decoding: $0.bytes, as: UTF8.self) }
  return try files(ofUserData: String(decoding: rendering.nodeGroups[0].document, as: UTF8.self), bundle: bundle)
}

func files(ofUserData document: String, bundle: String?) throws -> [String: String] {
  let files = try parsed(document).mapping?["write_files"]?.sequence ?? []
  let written = Dictionary(
    uniqueKeysWithValues: files.compactMap { file in
      guard let path = file.mapping?["path"]?.scalar, let content = file.mapping?["content"]?.scalar else { return nil }
      guard file.mapping?["encoding"] != nil else { return (path.text, content.text) }
      return (
        path.text, String(decoding: decodedBase64(Array(content.text.utf8)).flatMap(gunzipped) ?? [], as: UTF8.self)
      )
    } + (bundle.map { [("/bundle.sh", $0)] } ?? [])
  )
  // What support.sh writes: the units.
  let added = (written[supportPath] ?? "").matches(of: #/(?s)/dev/stdin (\S+) << 'EOF'\n(.*?)EOF\n/#)
  return written.merging(added.map { (String($0.output.1), String($0.output.2)) }, uniquingKeysWith: +)
}

/// Renders a profile's cluster.
func rendering(profile: String) throws -> Rendering {
  let (rendering, diagnostics) = render(Source(name: "test", text: profile))
  return try #require(rendering, "\(diagnostics)")
}

private func parsed(_ text: String) throws -> YAMLNode {
  var diagnostics = DiagnosticCollector()
  return try #require(YAMLNode.parse(Source(name: "test", text: text), into: &diagnostics), "\(diagnostics)")
}

/// Runs a bash script here.
@discardableResult
func shell(_ script: String, input: String = "") -> Machine.Run { execute(["/bin/bash", "-c", script], input: input) }

/// Runs a command, given by its path, here.
private func execute(_ command: [String], input: String) -> Machine.Run {
  do {
    let outcome = try Outcome(
      of: command,
      environment: ProcessInfo.processInfo.environment,
      in: "/",
      input: Data(input.utf8),
      merging: true
    )
    return Machine.Run(status: outcome.status, output: outcome.output)
  } catch {
    return Machine.Run(status: -1, output: "\(error)")
  }
}
