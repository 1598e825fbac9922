import Catalog
import Cluster
import Compose
import Diagnostics
import Services
import Text

/// The shell code that runs on a cluster's nodes.
///
/// The code is assembled from the files in `Steps`, leaving out those that the cluster doesn't need.
struct BootScript {
  /// Where a script from `Steps` is installed on the node, unless it moves to the bundle.
  private enum Destination {
    /// The script is written to /usr/sbin/kafka-node as plain text, with its comments.
    case main
    /// The script is written to /etc/kafka-node/support.sh, without its comments.
    case support
  }

  /// A shell file in the `Steps` directory, which defines a boot step or helper functions.
  private struct Part: Sendable {
    typealias Condition = @Sendable (RenderedNode, Cluster) -> Bool

    let file: StepFile
    /// Whether the file is a boot step, which means that it defines the function `step_NAME`.
    var isStep = false
    /// Whether the boot continues if the step fails.
    ///
    /// A node still counts as healthy if an optional step fails.
    var isOptional = false
    let destination: Destination
    let isNeeded: Condition

    static func step(
      _ file: StepFile,
      _ destination: Destination = .support,
      isOptional: Bool = false,
      isNeeded: @escaping Condition = { _, _ in true }
    ) -> Part {
      Part(file: file, isStep: true, isOptional: isOptional, destination: destination, isNeeded: isNeeded)
    }

    static func functions(
      _ file: StepFile,
      _ destination: Destination = .support,
      isNeeded: @escaping Condition = { _, _ in true }
    ) -> Part {
      Part(file: file, destination: destination, isNeeded: isNeeded)
    }

    var name: String { file.name }

    /// The file's text without its `#!/bin/bash` line.
    var text: Substring { file.text.removingPrefix(BootScript.shebang) ?? file.text[...] }
  }

  private static let shebang = "#!/bin/bash\n"

  /// All shell files in the `Steps` directory.
  ///
  /// The steps are in boot order. A failing step blocks all later steps, so important steps come first.
  private static let parts: [Part] = [
    .functions(.head, .main),
    .functions(.devices),
    .functions(.common),
    .functions(.main),
    .functions(.runner),
    .functions(.docker),
    .functions(.imds) { $1.callsAWS || !$1.instanceMetadataPaths.isEmpty },
    .functions(.aws) { $1.callsAWS },
    .functions(.guard) { $1.isSecured },
    .step(.packages),
    .functions(.beforeBundle) { $1.waitsForBundle },
    .step(.bundle) { $1.waitsForBundle },
    .step(.registries) { !$1.privateImages.isEmpty },
    .step(.hosts) { !$1.namedPeers(of: $0.node).isEmpty },
    .step(.claim) { $1.claimsVolumes },
    .functions(.volumeIdentity) { $1.hasVolumeIdentity },
    .step(.earlierVolume) { $1.explicitClusterID != nil },
    .step(.disk, .main),
    .functions(.format) { $1.data.format == .never },
    .step(.mount, .main),
    .step(.directories, .main),
    .step(.checkout, .main) { node, _ in node.needsCheckout },
    .step(.secrets) { hasVariables($0.node, $1) },
    .step(.metadata) { !$1.instanceMetadataPaths.isEmpty },
    .step(.keys) { $1.isSecured },
    .functions(.stores) { $1.isSecured },
    .functions(.renewal) { $1.isSecured },
    .functions(.caParameter) { $1.security?.parameter != nil },
    .functions(.caFile) { $1.security?.file != nil },
    .functions(.caOwn) { $1.isSecured && !$1.sharesCA },
    .functions(.scramLogins) { $1.isSecured && $1.security?.mechanism != .plain },
    .functions(.plainLogins) { $1.security?.mechanism == .plain },
    .functions(.zookeeperLogins) { $1.isSecured && $1.hasZooKeeper },
    .step(.metricsAgent) { $1.hasMetrics && !$1.release.hasMetricsAgent },
    // Register the DNS record before the broker starts, because other nodes look up the broker's host name as soon as it joins.
    .step(.route53) { $1.hostedZone != nil },
    .functions(.leave) { $1.managedZone != nil },
    .step(.start, .main),
    .step(.verify),
    .functions(.kafka),
    .step(.alarms) { $1.alarmReceiver != nil },
    .step(.signal, isOptional: true) { $1.signalsStack && !$1.isSecured },
    .functions(.createTopic) { $0.firstTopic != nil || $1.createsTopics(on: $0.node) },
    .step(.schemas) { node, _ in node.firstTopic != nil },
    .step(.passwords) { $1.isSecured && $1.security?.mechanism != .certificates },
    .step(.userCertificates) { $1.hasUserCertificates },
    .step(.zookeeper) { $1.createsUsers(on: $0.node) && $1.mode == .zookeeper },
    .step(.newUsers) { $1.createsUsers(on: $0.node) },
    // In a secured cluster, signal CloudFormation only after the users and ACLs exist, because clients need them.
    .step(.signal, isOptional: true) { $1.signalsStack && $1.isSecured },
    .functions(.acls) { $1.canCreateUsers(on: $0.node) },
    .functions(.scramUsers) {
      $1.canCreateUsers(on: $0.node) && $1.security?.mechanism == .scramSHA512 && !$1.keepsUsersInZooKeeper
    },
    .functions(.zookeeperUsers) { $1.canCreateUsers(on: $0.node) && $1.keepsUsersInZooKeeper },
    .step(.pem) { $1.isSecured && $1.hasMetrics },
    .step(.services) { node, _ in node.hasOtherServices },
    .step(.lifecycleHook) { $1.hasLifecycleHook },
    .step(.topics, isOptional: true) { $1.createsTopics(on: $0.node) },
    .step(.bundle, isOptional: true) {
      $1.bundle == .monitoring && $1.files(on: [$0.node]).contains(where: $1.isBundled)
    },
    .step(.kafkaManager) { node, cluster in
      cluster.services(on: node.node).contains { $0.facts.service.bootStep == "kafka-manager" }
    },
    .step(.extraPackages, isOptional: true) { !$1.packages.isEmpty },
    .step(.checkout, .main, isOptional: true) { node, _ in !node.needsCheckout },
    .functions(.room),
    .functions(.status),
    .functions(.tool),
    .functions(.toolSettings) { $1.isSecured },
  ]

  /// The files that stay in the user-data when all others move to the bundle.
  ///
  /// They download the bundle. `guard` runs when `packages` first starts Docker.
  private static let loader: Set<StepFile> = [
    .head, .common, .main, .runner, .imds, .aws, .guard, .packages, .beforeBundle, .bundle,
  ]

  /// Whether the node's compose file uses values that are known only at boot: generated passwords or instance metadata.
  @Sendable static func hasVariables(_ node: ClusterNode, _ cluster: Cluster) -> Bool {
    !cluster.instanceMetadataPaths.isEmpty || !NodeEnvironment.secrets(of: node, in: cluster).isEmpty
  }

  private static func parts(of nodes: [RenderedNode], in cluster: Cluster) -> [Part] {
    var needed: [Part] = []
    for part in parts where nodes.contains(where: { part.isNeeded($0, cluster) }) {
      if !needed.contains(where: { $0.name == part.name }) { needed.append(part) }
    }
    return needed
  }

  /// The names of the boot steps that these nodes need, in boot order.
  static func steps(of nodes: [RenderedNode], in cluster: Cluster) -> (all: [String], optional: [String]) {
    let steps = parts(of: nodes, in: cluster).filter(\.isStep)
    return (steps.map(\.name), steps.filter(\.isOptional).map(\.name))
  }

  /// The boot steps that these nodes need, with their descriptions.
  ///
  /// A step's description is the comment at the top of its shell file.
  static func descriptions(of nodes: [RenderedNode], in cluster: Cluster) -> [(step: String, text: String)] {
    parts(of: nodes, in: cluster).filter(\.isStep).map { part in
      let lines = part.text.bytewise.split(separator: "\n").prefix { $0.bytewise.hasPrefix("# ") }
      return (part.name, lines.map { $0.dropFirst(2) }.joined(separator: " "))
    }
  }

  /// The text of /usr/sbin/kafka-node.
  let main: String
  /// The text of support.sh as installed on the nodes.
  let support: String
  /// The shell code that nodes download from Parameter Store; empty if all of it fits in the user-data.
  let bundled: String
  /// The source of `support` and then `bundled`, including the comments.
  let source: String

  /// Assembles a single script that serves all nodes.
  ///
  /// Because the nodes share the script, a CloudFormation template has to contain it only once.
  init(for nodes: [RenderedNode], in cluster: Cluster) {
    let parts = Self.parts(of: nodes, in: cluster)
    func isBundled(_ part: Part) -> Bool {
      if Self.loader.contains(part.file) { return false }
      return part.destination == .main || part.file == .status
        ? cluster.bundle == .fullWithMainSteps : cluster.waitsForBundle
    }
    func text(where isIncluded: (Part) -> Bool) -> String {
      Self.withoutUnusedCalls(parts.filter(isIncluded).map(\.text).joined(separator: "\n"), among: parts)
    }
    main = "\(Self.shebang)\(text { $0.destination == .main && !isBundled($0) })\nmain \"$@\"\n"
    let kept = text { $0.destination == .support && !isBundled($0) }
    let moved = text(where: isBundled)
    support = Self.stripped(kept)
    bundled = Self.stripped(moved)
    source = Self.shebang + kept + (moved.isEmpty ? "" : "\n# Nodes get the rest from \(NodeBundle.path).\n\n\(moved)")
  }

  /// `support` without indentation, for user-data that embeds it as gzip.
  ///
  /// Only secured clusters have code whose indentation matters (Python), and their user-data is too large for that form.
  var packedSupport: [UInt8] {
    let lines = support.bytewise.split(separator: "\n").map { $0.utf8.drop { $0 == UInt8(ascii: " ") } }
    return gzip(lines.flatMap { Array($0) + [UInt8(ascii: "\n")] }, isOneLanguage: true)
  }

  /// Removes each line `if is_defined NAME; then …; fi` whose function NAME none of `parts` defines.
  private static func withoutUnusedCalls(_ source: String, among parts: [Part]) -> String {
    source.bytewise.split(separator: "\n", omittingEmptySubsequences: false).filter { line in
      guard let call = line.removingPrefix("  if is_defined "), call.bytewise.hasSuffix("; fi") else { return true }
      return parts.contains { $0.text.bytewise.contains("\(call.prefix(before: ";"))() {") }
    }.joined(separator: "\n")
  }

  /// Removes comments and blank lines, as `grep -Ev '^ *(#|$)'` does.
  private static func stripped(_ source: String) -> String {
    let lines = Array(source.utf8).lines.filter { line in
      line.first { $0 != UInt8(ascii: " ") }.map { $0 != UInt8(ascii: "#") } ?? false
    }
    return String(decoding: lines.flatMap { $0 + [UInt8(ascii: "\n")] }, as: UTF8.self)
  }
}
