import Diagnostics
import Text
import Catalog
package import Cluster
package import Compose
import Services

/// The settings of the boot steps, as a file of shell variables.
package enum NodeEnvironment {
  /// The contents of node.env for a node that has its own launch template.
  static func text(for node: RenderedNode, in cluster: Cluster) -> String { text(variables(for: node, in: cluster)) }

  /// The settings of nodes that share a launch template: one common file, and one file per node.
  ///
  /// The `claim` boot step copies one node's file to broker.env, and the common file sources broker.env on its last line.
  static func shared(by nodes: [RenderedNode], in cluster: Cluster) -> (all: String, own: [String]) {
    let variables = nodes.map { self.variables(for: $0, in: cluster) }
    // Keep BROKER_ID and VOLUME_UUID out of the common file. If they were already set, the `claim` boot step would not
    // install the broker's own files.
    let common = variables[0].filter { variable in
      !["BROKER_ID", "VOLUME_UUID"].contains(variable.name) && variables.allSatisfy { $0.contains { $0 == variable } }
    }
    // A node learns its broker id only when it attaches a volume. Until then, `STEPS` lists every boot step that any broker needs.
    let unknown = [("BROKER_ID", ""), ("STEPS", words(BootScript.steps(of: nodes, in: cluster).all) ?? "")]
    let own = variables.map { variables in
      text(variables.filter { variable in !common.contains { $0 == variable } })
    }
    let all = common + unknown.filter { variable in !common.contains { $0.name == variable.0 } }
    return (text(all) + ". /etc/kafka-node/broker.env\n", own)
  }

  private static func text(_ variables: [(name: String, value: String)]) -> String {
    variables.map { "\($0.name)=\($0.value.shellQuoted)\n" }.joined()
  }

  /// The variables in a node's node.env, in the order in which they are written.
  package static func variables(for rendered: RenderedNode, in cluster: Cluster) -> [(name: String, value: String)] {
    let steps = BootScript.steps(of: [rendered], in: cluster)
    let node = rendered.node
    let metadata = cluster.instanceMetadataPaths.map { "\(AdvertisedHost.variable(ofInstanceMetadata: $0))=\($0)" }
    // The `# kafka-node` suffix identifies the lines that this program adds to /etc/hosts.
    let hosts = cluster.namedPeers(of: node).map { "\($0.address) \($0.host) # kafka-node" }
    let directory = rendered.needsCheckout ? "/opt/kafka-node/\(cluster.checkout.directory)" : "/etc/kafka-node"
    let variables: [(name: String, value: String?)] = [
      ("CLUSTER", cluster.name),
      ("CLUSTER_ID", cluster.explicitClusterID?.value),
      ("BROKER_ID", String(node.id)),
      ("BOOTSTRAP", cluster.clientSettings.bootstrap),
      // Before Kafka 2.5, kafka-console-producer needs `--broker-list` instead of `--bootstrap-server` (KIP-499).
      ("PRODUCER_OPTION", cluster.release.number < Version(5, 5, 0) ? "--broker-list" : nil),
      ("STEPS", words(steps.all)),
      ("OPTIONAL_STEPS", words(steps.optional)),
      ("DEVICE", cluster.data.device),
      ("FORMAT", cluster.data.format == .never ? cluster.data.format.rawValue : nil),
      (
        "VOLUME_UUID",
        volumeUUID([cluster.name, String(node.id)] + [cluster.explicitClusterID?.value].compactMap(\.self))
      ),
      ("EARLIER_UUID", cluster.explicitClusterID.map { _ in volumeUUID([cluster.name, String(node.id)]) }),
      ("MOUNT", cluster.data.mount.value),
      ("FSTAB_OPTIONS", cluster.data.options),
      ("OWNER", "\(cluster.data.owner.uid):\(cluster.data.owner.gid)"),
      ("DATA_DIRECTORIES", cluster.dataDirectories(of: node).joined(separator: " ")),
      ("SECRETS", BootScript.hasVariables(node, cluster) ? secrets(of: node, in: cluster).joined(separator: " ") : nil),
      ("COMPOSE_FILE", "\(directory)/docker-compose.yml"),
      ("COMPOSE_IMAGE", cluster.composeImage),
      ("REGISTRIES", words(Set(cluster.privateImages.map(\.registry)).sorted())),
      ("BROKER_SERVICES", rendered.brokerServices.joined(separator: " ")),
      ("SCHEMAS", rendered.firstTopic.map { "\($0.name) --replication-factor \($0.copies)" }),
      ("BROKER_COUNT", cluster.createsTopics(on: node) ? String(cluster.nodes.count) : nil),
      ("REPOSITORY", cluster.checkout.repository),
      // The `checkout` boot step fetches the pinned commit if there is one, otherwise the branch.
      ("COMMIT", cluster.commit ?? cluster.checkout.ref),
      ("DIRECTORY", cluster.checkout.directory),
      ("PACKAGES", words(cluster.packages.map { $0.argument(on: cluster.operatingSystem) })),
      ("INSTANCE_METADATA", words(metadata)),
      ("NAME", cluster.needsHostNames ? node.host : nil),
      ("HOST", cluster.hostedZone.map { _ in node.host }),
      ("HOSTED_ZONE", cluster.hostedZone),
      (
        "GROUP",
        cluster.hasLifecycleHook
          ? cluster.nodeGroups.first { $0.nodes.contains { $0.id == node.id } }?.name : nil
      ),
      ("NAMESPACE", cluster.alarmReceiver.map { _ in cluster.stackName }),
      ("HOSTS", hosts.isEmpty ? nil : hosts.joined(separator: "\n")),
    ]
    return (variables + security(of: node, in: cluster)).compactMap { variable in
      variable.value.map { (variable.name, $0) }
    }
  }

  /// The UUID of a broker's data volume.
  ///
  /// The UUID is derived from the cluster name, the broker id and the profile's `cluster_id`. A replacement instance
  /// gets the same UUID, and uses it to recognize the broker's volume.
  static func volumeUUID(_ names: [String]) -> String {
    var digits = (names.joined(separator: " ") + "\n").sha256[...]
    return [8, 4, 4, 4, 12].map { count in
      defer { digits = digits.dropFirst(count) }
      return digits.prefix(count)
    }.joined(separator: "-")
  }

  /// The variables that the boot steps need in a secured cluster.
  private static func security(of node: ClusterNode, in cluster: Cluster) -> [(name: String, value: String?)] {
    guard let security = cluster.security else { return [] }
    // Each name selects a shell function that prints JAAS configuration. For example, `scram` selects `print_scram_logins`.
    let logins = [security.mechanism == .plain ? "plain" : "scram"] + (cluster.hasZooKeeper ? ["zookeeper"] : [])
    let protocolOfNodes = cluster.interBrokerListener.securityProtocol.value.rawValue
    return [
      ("AUTHORITY_PARAMETER", security.parameter),
      ("AUTHORITY_FILE", security.file),
      ("CERTIFICATES", words(cluster.certificates(on: node))),
      (
        "KEY_STORE_OPTIONS",
        cluster.release.readsAES && cluster.servicesWithCertificates(on: node).allSatisfy(\.readsAES)
          ? "-keypbe AES-256-CBC -certpbe AES-256-CBC -macalg sha256"
          : "-keypbe PBE-SHA1-3DES -certpbe PBE-SHA1-3DES -macalg sha1"
      ),
      ("CERTIFICATE_NAMES", words(cluster.certificateNames(of: node))),
      ("JAAS", words(cluster.jaasServices(on: node).map(\.name))),
      ("LOGINS", words(logins)),
      ("CLIENT_MECHANISM", security.mechanism.rawValue),
      // Kafka Manager finds the brokers in ZooKeeper, and needs to know which listener to use.
      ("SECURITY_PROTOCOL", cluster.mode == .zookeeper ? protocolOfNodes : nil),
      ("ZOOKEEPER", cluster.plainZooKeeper(on: node)),
      ("ZOOKEEPER_ACL", cluster.mode == .zookeeper ? cluster.zooKeeperACL : nil),
    ]
  }

  /// Joins words with spaces.
  ///
  /// Returns nil for an empty list, so that the variable is omitted.
  private static func words(_ items: [String]) -> String? { items.isEmpty ? nil : items.joined(separator: " ") }

  /// The secrets that a node's compose file reads from its `.env`.
  static func secrets(of node: ClusterNode, in cluster: Cluster) -> [String] {
    (cluster.isSecured ? [Certificate.password] : []) + cluster.services(on: node).flatMap(\.facts.service.secrets)
  }
}
