import Bootstrap
import Catalog
import Change
import Cluster
import Compose
import Delivery
import Findings
import Services
import Text
import YAML

extension Rendering {
  /// Builds the render manifest, which later runs use to detect changes.
  ///
  /// `paths` lists all generated files.
  func record(of paths: [String]) -> RenderManifest {
    func list(_ texts: [String]) -> Node { Node(.sequence(Set(texts).sorted().map(Node.string))) }
    let names = launches.map(\.launch.name)
    let ranges = cluster.makesSecurityGroup ? SecurityGroupRule.all(of: cluster) : []
    var facts: Mapping = [
      "program": .string(program), "cluster": .string(cluster.name), "release": .string(cluster.release.version),
      "identity": .string(cluster.identity.value.rawValue), "claims_volumes": .boolean(cluster.claimsVolumes),
      "delivery": list(cluster.forms.map(\.value.rawValue)), "launch_templates": list(names), "files": list(paths),
      "openings": list(ranges.compactMap { rule in rule.range.map { "\(rule.port) \($0)" } }),
    ]
    facts["cluster_id"] = (cluster.metadata.id ?? cluster.givenID?.value).map(Node.string)
    facts["kafka_cluster_id"] = cluster.kafkaClusterID.map { .string($0.value) }
    facts["migration"] = cluster.migration.map { .string($0.stage.rawValue) }
    facts[StageRecord.key] = cluster.stage.map { ["name": .string($0.name), "number": .integer($0.number)] }
    facts["region"] = cluster.region.map(Node.string)
    if cluster.hasGroups { facts["groups"] = list(names) }
    if cluster.makesRoles { facts["roles"] = list(launches.compactMap(\.launch.instanceProfile)) }
    if cluster.makesSecurityGroup { facts["security_group"] = .string(cluster.stackName) }
    if let security = cluster.security, security.parameter != nil { facts["kms_key"] = .string(security.kmsKey ?? "") }
    if let upstream {
      let text = String(decoding: upstream.bytes, as: UTF8.self)
      facts["upstream"] = ["name": .string(Self.fileName(of: upstream)), "sha256": .string(text.sha256)]
    }
    return RenderManifest(facts: facts, nodes: given)
  }

  /// Builds one node's entry in the render manifest.
  ///
  /// `nodes` lists all the nodes that share this node's launch template.
  static func given(
    to rendered: RenderedNode,
    of nodes: [RenderedNode],
    by template: LaunchTemplate,
    in cluster: Cluster
  ) -> Mapping {
    let node = rendered.node
    var facts: Mapping = [
      "host": .string(node.host), NodeChange.stepsKey: .integer(NodeChange.steps),
    ]
    facts["zone"] = node.zone.map { .string($0.value) }
    facts["address"] = node.address.map(Node.string)
    facts["instance_profile"] = template.launch.instanceProfile.map(Node.string)
    facts["volume"] = LaunchTemplate.volume(cluster.data.volume, deleteOnTermination: nil)
    facts.add(template: template.data(userData: []), isProfileGiven: cluster.instanceProfile != nil)
    let variables = NodeEnvironment.variables(for: rendered, in: cluster)
    facts.add(settings: variables.map { ($0.name, $0.value) }, createsUsers: cluster.createsUsers(on: node))
    let own =
      cluster.files(on: nodes.map(\.node)).map { ($0.path, $0.choice) }
      + (cluster.isSecured ? [(Security.aclsPath, cluster.aclsFile)] : [])
    let files: [Node] = own.map { ["path": .string($0.0), "content": .string($0.1)] }
    facts.add(files: files + (cluster.cloudConfig["write_files"]?.sequence ?? []))
    facts.add(userData: cluster.cloudConfig)
    return facts
  }
}

/// Helpers that build a node's entry in the render manifest.
///
/// Their input may come from this version of the program or from an earlier version.
extension Mapping {
  /// Adds the data of a launch template.
  mutating func add(template: Node, isProfileGiven: Bool) {
    for entry in template.mapping?.entries ?? [] {
      let value: Node?
      switch entry.key {
      case "UserData", "TagSpecifications": continue
      // Record the instance profile only if the user chose it. A generated name is not a setting, so it must not count as a change.
      case "IamInstanceProfile": value = isProfileGiven ? entry.value : nil
      case "MetadataOptions":
        value = entry.value.mapping?["HttpPutResponseHopLimit"].map { ["HttpPutResponseHopLimit": $0] }
      case "BlockDeviceMappings":
        // For the data volume, record only the device name. Changing its other settings in the launch template has no
        // effect, because a replacement instance reuses the existing volume.
        let devices = entry.value.sequence ?? []
        value = Node(
          .sequence(devices.prefix(1) + devices.dropFirst().map { ["DeviceName": $0.mapping?["DeviceName"] ?? .null] })
        )
      default: value = entry.value
      }
      self["launch_template.\(entry.key)"] = value
    }
  }

  /// Adds the boot step settings that come from the profile.
  mutating func add(settings: [(name: String, value: String)], createsUsers: Bool) {
    // Record `HOST` only if the node writes its own DNS record. Otherwise no boot step reads it.
    let unread = settings.contains { $0.name == "HOSTED_ZONE" && !$0.value.isEmpty } ? ["STEPS"] : ["STEPS", "HOST"]
    for (name, value) in settings
    where !unread.contains(name) && !value.isEmpty
      && (NodeChange.settings.contains(name) || NodeChange.lists.contains(name))
    {
      // Strip the `# kafka-node` comment, so that it doesn't count as a change. kafka-cloud-init has added that comment
      // to its /etc/hosts lines since version 0.3.
      self["node.env.\(name)"] = .string(value.putting("", for: " # kafka-node"))
    }
    if createsUsers { self["node.env.STEPS"] = "users" }
  }

  /// Adds the profile's files, given as `write_files` entries.
  mutating func add(files: [Node]) {
    for file in files {
      guard let path = file.mapping?["path"]?.scalar?.text else { continue }
      self["write_files.\(path)"] = file.digest
      if path.isSame(as: Security.aclsPath), let list = file.mapping?["content"]?.scalar?.text {
        // The ACLs of built-in services are not user settings, so leave them out of the digest.
        let own = list.split(at: "\n").filter { line in
          !line.begins(with: "--deny-principal ")
            && line.rest(after: "--allow-principal User:CN=").flatMap { Service.named(String($0.before(" "))) } == nil
        }
        self[NodeChange.rightsKey] = Node.string(own.joined(separator: "\n")).digest
      }
    }
  }

  /// Adds everything in the profile's `cloud_config` except `write_files`.
  mutating func add(userData: Mapping) {
    for entry in userData.entries where entry.key != "write_files" && entry.value.sequence?.isEmpty != true {
      self["user_data.\(entry.key)"] = entry.value.digest
    }
  }
}
