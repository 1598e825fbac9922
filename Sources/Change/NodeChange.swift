import Catalog
import Cluster
import Services
import Text
package import YAML

/// What a change means for the instance that runs a broker with its old files.
///
/// cloud-init writes files once in an instance's life (documentation of its module Write Files), and neither Terraform,
/// CloudFormation nor a new version of a launch template replaces an instance of ours. A newer program has other boot steps; a node
/// runs well with those that it has, so only what a person chose asks for anything.
package struct NodeChange: Hashable, Sendable {
  /// How the change reaches the instance.
  package private(set) var action = ChangePlan.Action.nothing
  /// What a person changed; where that is nothing, what the next new instance gets.
  package var parts: [ChangePlan.Part] { chosen.isEmpty ? waiting : chosen }
  private var chosen: [ChangePlan.Part] = []
  private var waiting: [ChangePlan.Part] = []

  /// Sets what a node would be given against what it was given.
  /// - Parameters:
  ///   - composeFile: its compose files.
  ///   - facts: what its record says and would say; nil where nothing is known of the old one.
  package init(composeFile: (old: Node, new: Node), facts: (old: Mapping, new: Mapping)?) {
    addComposeFile(from: composeFile.old, to: composeFile.new)
    if let facts { addFacts(from: facts.old, to: facts.new) }
  }

  /// Each brings what those before it bring too.
  private static let actions: [ChangePlan.Action] = [.nothing, .users, .restart, .replacement]

  private mutating func add(_ action: ChangePlan.Action, _ part: ChangePlan.Part) {
    self.action = Self.actions.last { $0 == self.action || $0 == action } ?? action
    if action == .nothing { waiting.append(part) } else { chosen.append(part) }
  }

  /// Whether the node has to get another part of a kind.
  func needsNew(_ kind: FittingParts.Kind) -> Bool {
    switch kind {
    case .launch: action == .replacement
    case .composeFile:
      chosen.contains { part in
        switch part {
        case .service, .file("docker-compose.yml"): true
        default: false
        }
      }
    case .acls: chosen.contains(.file(Security.aclsPath))
    }
  }

  // MARK: The compose file

  /// The keys of a compose file that only a new instance can change: the containers of another compose project would be in the way of
  /// the new ones, and Docker itself has a part of the range.
  static let projectKeys: Set = ["name", "networks"]

  private mutating func addComposeFile(from old: Node, to new: Node) {
    if old.isSame(as: new) { return }
    let (before, after) = (Self.withoutOwn(old), Self.withoutOwn(new, since: old))
    let services = Self.changedKeys(before["services"]?.mapping, after["services"]?.mapping)
    // The range of the containers' network is the program's own, unless it becomes another.
    let others = Self.changedKeys(before, after).filter {
      $0 != "services" && ($0 != "networks" || (before[$0] != nil && after[$0] != nil))
    }
    let isReplacement = others.contains { Self.projectKeys.contains($0) }
    let parts = services.map(ChangePlan.Part.service) + (others.isEmpty ? [] : [.file("docker-compose.yml")])
    for part in parts { add(isReplacement ? .replacement : .restart, part) }
    if parts.isEmpty { add(.nothing, .file("docker-compose.yml")) }
  }

  // MARK: What only a new instance learns

  /// The settings of the boot steps that follow from a person's choice; all others are between the program and its steps.
  package static let settings: Set = [
    "CLUSTER", "CLUSTER_ID", "DEVICE", "FORMAT", "MOUNT", "FSTAB_OPTIONS", "OWNER", "REPOSITORY", "DIRECTORY",
    "INSTANCE_METADATA",
    "HOST", "HOSTED_ZONE", "NAMESPACE", "HOSTS", "AUTHORITY_PARAMETER", "AUTHORITY_FILE", "CLIENT_MECHANISM",
    "SECURITY_PROTOCOL",
    "ZOOKEEPER_ACL",
  ]

  /// The key in a node's record of what the profile says of users and rights.
  package static let rightsKey = "rights"

  /// Settings that are lists, of which a node does with a longer one than it needs.
  package static let lists: Set = [
    "DATA_DIRECTORIES", "PACKAGES", "SECRETS", "CERTIFICATES", "CERTIFICATE_NAMES", "JAAS", "TLS_LISTENERS", "STEPS",
  ]

  /// Whether a new instance alone learns what a key of its record says.
  static func isOfInstance(_ key: String) -> Bool {
    ["node.env.", "launch_template.", "user_data.", "write_files."].contains { key.begins(with: $0) }
      && key != "write_files.\(Security.aclsPath)" || key == stepsKey
  }

  private mutating func addFacts(from old: Mapping, to new: Mapping) {
    var variables: [String] = []
    for key in Self.changedKeys(old, new) {
      if let name = key.rest(after: "node.env.").map(String.init) {
        // A node keeps what it no longer needs.
        guard let value = new[key] else { continue }
        if !Self.lists.contains(name) || !Self.words(value, of: name).isSubset(of: Self.words(old[key], of: name)) {
          variables.append(name)
        }
      } else if let name = key.rest(after: "launch_template.") {
        add(.replacement, .launchTemplate(String(name)))
      } else if let name = key.rest(after: "user_data.") {
        add(.replacement, .userData(String(name)))
      } else if let path = key.rest(after: "write_files.") {
        if path.isSame(as: Security.aclsPath), let rights = old[Self.rightsKey], rights.isSame(as: new[Self.rightsKey])
        {
          continue
        }
        // Brokers read the users of PLAIN when they start.
        let isPlain = new["node.env.CLIENT_MECHANISM"]?.scalar?.text == "PLAIN"
        add(path.isSame(as: Security.aclsPath) ? isPlain ? .restart : .users : .replacement, .file(String(path)))
      }
    }
    if !variables.isEmpty { add(.replacement, .variables(variables, file: "node.env")) }
  }

  private static func words(_ value: Node?, of name: String) -> Set<Substring> {
    let words = (value?.scalar?.text ?? "").split(at: " ")
    // Version 0.2 didn't say as which user a service reads its certificates.
    return Set(name == "CERTIFICATES" ? words.map { $0.before(":") } : words)
  }

  /// The keys whose values aren't the same, in their order; those that go come last.
  private static func changedKeys(_ old: Mapping?, _ new: Mapping?) -> [String] {
    let keys = (new?.entries ?? []).map(\.key) + (old?.entries ?? []).map(\.key).filter { new?[$0] == nil }
    return keys.filter { key in !(old?[key]?.isSame(as: new?[key]) ?? (new?[key] == nil)) }
  }
}
