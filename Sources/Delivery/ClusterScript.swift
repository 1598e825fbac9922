import CSteps
import Catalog
package import Cluster
import Findings
import Services
import Text
package import YAML

/// `cluster.sh`, the commands for everything after rendering: below a head of settings the same for every cluster of a form of
/// delivery.
package enum ClusterScript {
  /// Its name in the cluster's folder.
  package static let path = "cluster.sh"

  /// What the first launch writes beside it, for every later command.
  package static let placeOfLaunch = "launched-in"

  /// Whether a script was written for a cluster that may have been launched before there were these commands.
  package static func followsOlder(_ script: [UInt8]) -> Bool {
    String(decoding: script, as: UTF8.self).includes("\nPASTED='yes'\n")
  }

  /// The script of a cluster, which may have been launched before there were these commands.
  package static func text(of cluster: Cluster, isOlder: Bool, nodes: [Int: Mapping] = [:]) -> String {
    let commands = parts(of: cluster).map(text).joined(separator: "\n")
    // Only what its commands read.
    let variables = variables(in: commands)
    let settings = (settings(of: cluster) + [("PASTED", isOlder ? "yes" : "")]).filter {
      variables.contains(Array($0.name.utf8)[...])
    }
    return """
      #!/bin/bash
      # Everything that you do with the Kafka cluster \(cluster.name) once it is rendered: ./cluster.sh --help
      # Written by `kafka-cloud-init render`: change the profile instead, and render again.
      # shellcheck disable=SC2013,SC2016,SC2029,SC2086  # lists of words; queries of AWS; ssh takes what is known here

      # Of each broker: host name, zone, subnet, address and instance type; a hyphen leaves it to AWS.
      \(settings.map { "\($0.name)=\($0.value.shellWord)\n" }.joined())
      """ + commands
  }

  /// The variables in capitals that some commands read.
  private static func variables(in commands: String) -> Set<ArraySlice<UInt8>> {
    let names = Array(commands.utf8).pieces(between: UInt8(ascii: "$")).dropFirst().lazy.map { piece in
      piece.drop { $0 == UInt8(ascii: "{") }.prefix { $0.isCapital || $0 == UInt8(ascii: "_") }
    }
    return Set(names.filter { !$0.isEmpty })
  }

  /// The files of `Commands` that a cluster needs, in the order of the script.
  private static func parts(of cluster: Cluster) -> [String] {
    let hasUI = cluster.services.contains { $0.facts.service.isUserInterface }
    let onNode =
      ["on-node", "kafka", cluster.mode == .zookeeper ? "zookeeper" : "controllers", "first-record"]
      + (cluster.isSecured ? ["authority", "access"] : [])
    return ["head", "lock", "survey", "aside", "launch", "lost-volumes", "before-launch", "untagged"]
      + (cluster.claimsVolumes ? ["earlier-volumes"] : []) + partsOfForm(of: cluster)
      + (ClusterReadme.namesFollow(cluster) ? [] : ["names"])
      + ["connect", "status", "shell"] + (hasUI ? ["ui"] : []) + ["replace", "restore", "roll", "move", "delete"]
      + (cluster.isSecured ? ["renew"] : [])
      + (cluster.security?.parameter == nil ? [] : ["shared-authority"]) + (cluster.bundlePath == nil ? [] : ["bundle"])
      + onNode + ["ask-node", "main"]
  }

  /// The files that make the cluster by its form of delivery, and delete it.
  private static func partsOfForm(of cluster: Cluster) -> [String] {
    switch form(of: cluster) {
    case .cloudformation:
      ["cloudformation", "by-group", "zone", "volumes", "marks"]
        + (parameters(of: cluster).isEmpty ? [] : ["parameters", "vpc"])
    case .terraform: ["terraform", "by-group", "zone"]
    case .autoscaling: ["by-hand"] + partsByHand(of: cluster) + ["marks", "by-group"]
    case .launchTemplate:
      ["by-hand"] + partsByHand(of: cluster) + ["marks"] + (cluster.makesSecurityGroup ? ["vpc"] : [])
    }
  }

  /// The files that make what a launch template or a group needs, in this order; by-hand.sh makes the launch templates.
  private static func partsByHand(of cluster: Cluster) -> [String] {
    let hasGroups = form(of: cluster) == .autoscaling
    return (cluster.makesSecurityGroup && !hasGroups ? ["security-group"] : []) + (cluster.makesRoles ? ["roles"] : [])
      + ["volumes", hasGroups ? "groups" : "instances", "backup"]
  }

  /// A file behind its first line; nodes have some of them too.
  private static func text(ofPart name: String) -> Substring {
    guard let file = unsafe cluster_command(name) ?? boot_step(name) else {
      preconditionFailure("CSteps has no \(name).sh")
    }
    let text = unsafe String(cString: file)
    return text.rest(after: "#!/bin/bash\n") ?? text[...]
  }

  /// What the commands make the cluster by: the first form that the profile names.
  static func form(of cluster: Cluster) -> DeliveryForm { cluster.forms.first?.value ?? .launchTemplate }

  // MARK: Settings

  /// What the head of a cluster's script says of it; the commands below it are the program's, and its parameters the template's.
  package static func settings(in script: [UInt8]) -> [UInt8] {
    let lines = script.lines
      .prefix { !$0.starts(with: "set -e".utf8) }
    return lines.filter { !$0.starts(with: "PARAMETERS=".utf8) }.flatMap { $0 + [UInt8(ascii: "\n")] }
  }

  private typealias Setting = (name: String, value: String)

  private static func settings(of cluster: Cluster) -> [Setting] {
    let network = cluster.network
    let nodes = cluster.nodes.map { node in
      [
        String(node.id), node.host, node.zone?.value ?? "-", cluster.subnet(of: node) ?? "-", node.address ?? "-",
        node.instanceType.value,
      ].joined(separator: " ")
    }
    // A public address is of no use to those whom the security group lets in from private ones.
    let hasPublicWay = network.administrators.isEmpty || network.hasRemoteAdministrators
    return [
      ("NODES", nodes.joined(separator: "\n")),
      ("CLUSTER", cluster.name),
      ("CLUSTER_ID", cluster.givenID?.value ?? ""),
      ("REGION", cluster.region ?? ""),
      ("VPC", network.vpc?.value ?? ""),
      ("DOMAIN", ClusterReadme.namesFollow(cluster) ? "" : ClusterReadme.domain(of: cluster) ?? ""),
      ("IDENTITY", cluster.identity.value.rawValue),
      ("CLAIMS", cluster.claimsVolumes ? "yes" : ""),
      ("RELEASE", cluster.release.version),
      ("COST", cluster.monthlyCost.map(String.init) ?? ""),
      ("BOOTSTRAP_SERVERS", cluster.bootstrapServers(cluster.listenerOfClients, most: 3)),
      ("CLIENT_USERS", users(of: cluster)),
      ("CLIENT_PROTOCOL", cluster.listenerOfClients.securityProtocol.value.rawValue),
      ("SSH_USER", cluster.operatingSystem.user),
      ("SSH_ADDRESS", hasPublicWay ? "PublicIpAddress" : "PrivateIpAddress"),
    ] + userInterfaces(of: cluster)
      + (cluster.security.map {
        [("AUTHORITY_PARAMETER", $0.parameter ?? ""), ("CLIENT_MECHANISM", $0.mechanism.rawValue)]
          + ($0.parameter == nil ? [] : [("AUTHORITY_KEY", cluster.authorityKey ?? "alias/aws/ssm")])
      } ?? [])
      + (cluster.bundlePath.map { [("BUNDLE_PATH", $0)] } ?? [])
      + (form(of: cluster) == .cloudformation ? [("PARAMETERS", parameters(of: cluster))] : [])
      + settingsByHand(of: cluster) + AccountSettings.all(of: cluster)
  }

  /// The clients' users, each with the topic of the first record if it may read that, or else a hyphen; none where clients need no login.
  private static func users(of cluster: Cluster) -> String {
    guard let security = cluster.security, cluster.listenerOfClients.securityProtocol.value.hasKeys else { return "" }
    return security.users.map { user in
      let reads = user.acls.contains { acl in
        acl.resource == .topic && acl.operations.contains { [.read, .all].contains($0) }
          && (["*", "first"].contains(acl.name) || acl.isPrefix && "first".begins(with: acl.name))
      }
      return "\(user.name) \(reads ? "first" : "-")"
    }.joined(separator: "\n")
  }

  /// The web UIs: of each its name, broker, port and address, its user, and the name of the password on the node, where it asks for one.
  private static func userInterfaces(of cluster: Cluster) -> [Setting] {
    let rows = cluster.services.compactMap { placed -> String? in
      let service = placed.facts.service
      guard service.isUserInterface, let port = placed.facts.port, let url = cluster.url(of: placed, on: "localhost")
      else { return nil }
      // Another way in is the operator's own.
      let isOpen = placed.environment.contains { service.openValues[$0.name.value] != nil }
      let login = isOpen ? nil : service.login
      let place = [service.name, "\(cluster.nodes[placed.firstIndex].id)", "\(port)", url]
      return (place + (login.map { [$0.user, $0.password] } ?? [])).joined(separator: " ")
    }
    return rows.isEmpty ? [] : [("UI", rows.joined(separator: "\n")), ("MOUNT", cluster.data.mount.value)]
  }

  /// The parameters of the stack that the script finds a value for, subnets with their zones and volumes with their brokers.
  private static func parameters(of cluster: Cluster) -> String {
    let zones = cluster.nodes.zones.filter { cluster.network.subnet(in: $0) == nil }
    let ofGroup = cluster.makesSecurityGroup ? (cluster.network.vpc == nil ? ["Vpc"] : []) : []
    let clients = cluster.makesSecurityGroup && cluster.network.clients.isEmpty ? ["Clients"] : []
    let subnets = zones.map { "\(CloudFormation.parameter(ofSubnetIn: $0)):\($0)" }
    let volumes = (cluster.claimsVolumes ? cluster.launches : []).filter(\.canNameVolumes).flatMap(\.nodes).map {
      "\(CloudFormation.volumeKey($0.id))Id:\($0.id)"
    }
    let key = cluster.authorityAlias == nil ? [] : ["AuthorityKeyId:key"]
    return (ofGroup + clients + subnets + volumes + key).joined(separator: " ")
  }

  /// What no tool makes.
  private static func settingsByHand(of cluster: Cluster) -> [Setting] {
    let volume = cluster.data.volume
    let type = volume.type.value
    // A volume that is there keeps what it isn't told (EC2 API, ModifyVolume).
    let options = [
      "--volume-type \(type.rawValue)", (volume.iops?.value ?? type.standardOperations).map { "--iops \($0)" },
      (volume.throughput?.value ?? type.standardThroughput).map { "--throughput \($0)" },
      "--size \(volume.size.value)",
    ]
    let own = cluster.tags.map { Tag(key: $0.name.value, value: $0.value.value) }
    let tags = (Tag.identity(of: cluster) + own).map {
      "{\"Key\": \($0.key.jsonText), \"Value\": \($0.value.jsonText)}"
    }
    let others = partsByHand(of: cluster).map { $0 == "security-group" ? "security_group" : $0 }
    // Roles can be another cluster's, and then nothing is made.
    let parts = others.filter { $0 == "roles" } + ["templates"] + others.filter { $0 != "roles" }
    return [
      ("PARTS", parts.joined(separator: " ")),
      ("SECURITY_GROUPS", cluster.securityGroups.joined(separator: ",")),
      ("RULES", rules(of: cluster).joined(separator: "\n")),
      ("DEVICE", cluster.data.device),
      ("VOLUME", options.compactMap(\.self).joined(separator: " ")),
      (
        "ENCRYPTED",
        volume.encrypted.value
          ? "--encrypted\(volume.kmsKey.map { " --kms-key-id \($0.value)" } ?? "")" : "--no-encrypted"
      ),
      ("TAGS", tags.joined(separator: ", ")),
    ]
      + (Backup(of: cluster).map {
        [("BACKUP_TAG", Tag.backup(of: cluster).value), ("BACKUP_NAME", $0.description), ("LIFECYCLE", $0.line)]
      } ?? [])
  }

  /// The rules of the security group that the script makes, each a source with its ports; none where the profile names a group.
  private static func rules(of cluster: Cluster) -> [String] {
    if !cluster.makesSecurityGroup { return [] }
    let openings = cluster.network.clients.isEmpty ? cluster.openings.filter(\.forClients) : []
    // Without a role there is no other way in than SSH.
    let isShut = !cluster.makesRoles && cluster.network.administrators.isEmpty
    let rules =
      SecurityGroupRule.all(of: cluster).map { ($0.range ?? "nodes", $0.port) } + openings.map { ("vpc", $0.port) }
      + (isShut ? [("here", 22)] : [])
    var sources: [String] = []
    for (source, _) in rules where !sources.contains(source) { sources.append(source) }
    return sources.map { source in
      ([source] + rules.filter { $0.0 == source }.map { "\($0.1)" }).joined(separator: " ")
    }
  }
}
