import Catalog
import Cluster
import Services
import Text
package import YAML

/// The action needed to apply a change to a running broker's instance.
///
/// cloud-init writes files only once per instance (cloud-init documentation, Write Files module). Terraform, CloudFormation and new launch
/// template versions never replace our instances. A node keeps working with the boot steps of an older release, so only changes made by
/// the user require an action.
package struct NodeChange: Hashable, Sendable {
  package private(set) var action = ChangePlan.Action.nothing
  /// The parts that the user changed.
  ///
  /// If the user changed nothing, the list has the parts that a newer version of this program changed.
  package var parts: [ChangePlan.Part] { chosen.isEmpty ? waiting : chosen }
  private var chosen: [ChangePlan.Part] = []
  private var waiting: [ChangePlan.Part] = []

  /// Compares a node's previous and new configuration.
  /// - Parameters:
  ///   - composeFile: the node's previous and new compose files.
  ///   - facts: its previous and new entries in the render manifest; nil if the previous entry is unknown.
  package init(composeFile: (old: Node, new: Node), facts: (old: Mapping, new: Mapping)?) {
    addComposeFile(from: composeFile.old, to: composeFile.new)
    if let facts { addFacts(from: facts.old, to: facts.new) }
  }

  /// The actions from least to most disruptive; each action also applies the changes of the actions before it.
  private static let actions: [ChangePlan.Action] = [.nothing, .users, .restart, .replacement]

  private mutating func add(_ action: ChangePlan.Action, _ part: ChangePlan.Part) {
    self.action = Self.actions.last { $0 == self.action || $0 == action } ?? action
    if action == .nothing { waiting.append(part) } else { chosen.append(part) }
  }

  /// Whether this part of the node is out of date.
  func needsNew(_ kind: AcceptedHashes.Kind) -> Bool {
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

  /// Top-level compose keys that can only change with a new instance.
  ///
  /// After a project rename, the old project's containers would conflict with the new ones. Part of the network range is
  /// in the Docker daemon's own configuration.
  static let projectKeys: Set = ["name", "networks"]

  private mutating func addComposeFile(from old: Node, to new: Node) {
    if old.isSame(as: new) { return }
    let (before, after) = (Self.withoutOwn(old), Self.withoutOwn(new, since: old))
    let services = Self.changedKeys(before["services"]?.mapping, after["services"]?.mapping)
    // Only a new address range counts as a change of `networks`. A newer version of this program may add or remove the key.
    let others = Self.changedKeys(before, after).filter {
      $0 != "services" && ($0 != "networks" || (before[$0] != nil && after[$0] != nil))
    }
    // The boot steps start ZooKeeper and the controller by name, so a migration cannot remove one with a restart.
    let haveBoth = [before, after].map { file in
      [Service.zookeeper, .controller].allSatisfy { file["services"]?.mapping?[$0.name] != nil }
    }
    let isReplacement = haveBoth == [true, false] || others.contains { Self.projectKeys.contains($0) }
    let parts = services.map(ChangePlan.Part.service) + (others.isEmpty ? [] : [.file("docker-compose.yml")])
    for part in parts { add(isReplacement ? .replacement : .restart, part) }
    if parts.isEmpty { add(.nothing, .file("docker-compose.yml")) }
  }

  // MARK: Settings that require a new instance

  /// The boot step settings that the user controls; all others are internal.
  package static let settings: Set = [
    "CLUSTER", "CLUSTER_ID", "DEVICE", "FORMAT", "MOUNT", "FSTAB_OPTIONS", "OWNER", "REPOSITORY", "DIRECTORY",
    "INSTANCE_METADATA",
    "HOST", "HOSTED_ZONE", "NAMESPACE", "HOSTS", "AUTHORITY_PARAMETER", "AUTHORITY_FILE", "CLIENT_MECHANISM",
    "SECURITY_PROTOCOL",
    "ZOOKEEPER_ACL",
  ]

  /// The key in a node's manifest entry for the digest of the profile's users and ACLs.
  package static let rightsKey = "rights"

  /// Settings that are lists.
  ///
  /// Removing an item needs no action, because extra items do no harm.
  package static let lists: Set = [
    "DATA_DIRECTORIES", "PACKAGES", "SECRETS", "CERTIFICATES", "CERTIFICATE_NAMES", "JAAS", "TLS_LISTENERS", "STEPS",
  ]

  /// Whether a change to this manifest key takes effect only on a new instance.
  static func isOfInstance(_ key: String) -> Bool {
    ["node.env.", "launch_template.", "user_data.", "write_files."].contains { key.begins(with: $0) }
      && key != "write_files.\(Security.aclsPath)" || key == stepsKey
  }

  private mutating func addFacts(from old: Mapping, to new: Mapping) {
    var variables: [String] = []
    for key in Self.changedKeys(old, new) {
      if let name = key.rest(after: "node.env.").map(String.init) {
        // A removed setting can stay on the node.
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
        // Brokers read SASL/PLAIN users only at startup.
        let isPlain = new["node.env.CLIENT_MECHANISM"]?.scalar?.text == "PLAIN"
        add(path.isSame(as: Security.aclsPath) ? isPlain ? .restart : .users : .replacement, .file(String(path)))
      }
    }
    if !variables.isEmpty { add(.replacement, .variables(variables, file: "node.env")) }
  }

  private static func words(_ value: Node?, of name: String) -> Set<Substring> {
    let words = (value?.scalar?.text ?? "").split(at: " ")
    // Version 0.2 did not record which user reads a service's certificates, so ignore that part.
    return Set(name == "CERTIFICATES" ? words.map { $0.before(":") } : words)
  }

  /// The keys whose values differ, in document order, with removed keys last.
  private static func changedKeys(_ old: Mapping?, _ new: Mapping?) -> [String] {
    let keys = (new?.entries ?? []).map(\.key) + (old?.entries ?? []).map(\.key).filter { new?[$0] == nil }
    return keys.filter { key in !(old?[key]?.isSame(as: new?[key]) ?? (new?[key] == nil)) }
  }
}
