package import Findings
import Text
package import Catalog
package import Services
package import YAML

/// A cluster with every decision taken: what each node is, runs and tells its clients.
///
/// A value has its mark where a later stage may find something about it.
package struct Cluster: Sendable {
  /// Its name.
  package let name: String
  /// Where the profile names it, for findings about the whole.
  package let mark: SourceMark?
  /// The id that the profile gives it, which its volumes are known by; nil when they are known by its name alone.
  package let givenID: Sourced<String>?
  /// The id of the AWS account that it must run in; nil for any.
  package let account: String?
  /// Its Confluent Platform release.
  package let release: Release
  /// Where the profile names the release.
  package let releaseMark: SourceMark?
  /// Its nodes, in the profile's order.
  package let nodes: [ClusterNode]
  /// Where the profile says how many nodes there are, or lists the first.
  package let nodesMark: SourceMark?
  /// Where it keeps its metadata.
  package let metadata: Metadata
  /// The listeners of every broker.
  package let listeners: [Listener]
  /// Who may use it, and how that is proven; nil for whoever reaches it.
  package let security: Security?
  /// Whether its nodes serve metrics for Prometheus.
  package let hasMetrics: Bool
  /// The services with where they run, in the release's order.
  package let services: [PlacedService]
  /// The program's own compose file for its release.
  package let base: Node
  /// The broker properties of the profile, in its order.
  package let brokerProperties: [Setting]
  /// The variables that set them, with their values.
  package let brokerVariables: [(name: String, value: Node)]
  /// The variables that have just the value which `init` writes into every profile: nobody chose them, so a compose file that says
  /// otherwise goes before them.
  package internal(set) var variablesOfNewProfile: Set<String> = []
  /// How many copies the topics have that the services make for themselves.
  package let replicationFactor: Int
  /// How many copies a new topic has that is made without saying.
  package let defaultReplicationFactor: Int
  /// How many copies of a topic must be in sync for a write with acks=all.
  package let minInSyncReplicas: Int
  /// The same for the transaction log.
  package let transactionMinInSyncReplicas: Int

  // MARK: What runs on every node

  /// The git repository, branch and folder that the boot checks out.
  package let checkout: Release.Checkout
  /// The commit that must be there, if one is known.
  package let commit: String?
  /// What the boot installs beside its own packages.
  package let packages: [String]
  /// The operator's own cloud-config: `write_files` and `runcmd` come behind the program's, all else is as it is written.
  package let cloudConfig: Mapping

  // MARK: The instances

  /// The data volume of each.
  package let data: DataVolume
  /// The network that they are launched into.
  package let network: Network
  /// The operating system of their images.
  package let operatingSystem: OperatingSystem
  /// The image that Docker Compose is copied from, where no package brings it.
  package let composeImage: String
  /// The images that they pull from private registries of AWS; a compose file adds its own.
  package internal(set) var privateImages: [PrivateImage] = []
  /// How many networks Docker makes on each, beside its own; a compose file may have several.
  package var networkCount = 1
  /// Their root volume.
  package let rootVolume: Volume
  /// The name of their key pair, if the profile names one.
  package let keyName: String?
  /// Their security groups; none where one is made for the cluster.
  package let securityGroups: [String]
  /// The operator's own instance profile; nil where one is made for what the nodes call, if they call anything.
  package let instanceProfile: Sourced<String>?
  /// The operator's tags on them and their volumes.
  package let tags: [Setting]
  /// What is written for a tool to launch them by.
  package let forms: [Sourced<DeliveryForm>]
  /// How one learns which broker it is.
  package let identity: Sourced<BrokerIdentity>
  /// The Route 53 hosted zone in which each writes the record of its name, if the profile names one.
  package var hostedZone: String?
  /// Whether their groups wait until a launched broker is in sync.
  package let hasLifecycleHook: Bool
  /// Who is told when something is wrong; nil for nobody.
  package let alarmReceiver: AlarmReceiver?
  /// So many days the daily snapshots of their data volumes are kept; nil where none are made.
  package let backupDays: Int?
  /// What is launched together, from one launch template: each node by itself, or all when their volumes tell which is
  /// which.
  package internal(set) var launches: [Launch] = []

  /// How it keeps its metadata.
  package var mode: Release.Mode { metadata.mode }
  /// The nodes that keep the metadata: the ZooKeeper ensemble in the order of its server ids, or the voters of the KRaft
  /// quorum.
  package var quorum: [ClusterNode] { metadata.nodes }
}

/// A service with where it runs and what the profile changes about it.
///
/// This is a class because the stages pass services on a lot, and a copy of a structure counts up the owners of all its parts.
package final class PlacedService: Sendable {
  /// The release's facts.
  package let facts: ServiceFacts
  /// Where the profile places it, or else asks for it.
  package let mark: SourceMark?
  /// The image to run.
  package let image: Sourced<String>
  /// The ids of its nodes; nil when it runs on all.
  package let on: Set<Int>?
  /// The place of the first node that runs it among the cluster's nodes.
  package let firstIndex: Int
  /// The heap that the profile asks for, in MiB.
  package let heap: Sourced<Int>?
  /// Variables that the profile adds.
  package let environment: [Setting]

  init(
    facts: ServiceFacts,
    mark: SourceMark?,
    image: Sourced<String>,
    on: Set<Int>?,
    firstIndex: Int,
    heap: Sourced<Int>?,
    environment: [Setting]
  ) {
    self.facts = facts
    self.mark = mark
    self.image = image
    self.on = on
    self.firstIndex = firstIndex
    self.heap = heap
    self.environment = environment
  }

  /// The variable that tells a web UI below which path it answers (Spring Boot's `server.servlet.context-path`).
  package static let rootVariable = "SERVER_SERVLET_CONTEXT_PATH"

  /// The path below which it answers HTTP; empty for its root.
  package var root: String {
    environment.last { $0.name.value.isSame(as: Self.rootVariable) }?.value.value.composeText ?? ""
  }

  /// Whether it runs on a node.
  package func runs(on node: ClusterNode) -> Bool { on?.contains(node.id) ?? true }

  /// The heap of its process on a node, in MiB, if it has one.
  package func heap(on node: ClusterNode) -> Int? { heap?.value ?? facts.service.heap?.size(memory: node.memory) }
}

extension Cluster {
  /// The services that run on a node, in the order in which they start.
  package func services(on node: ClusterNode) -> [PlacedService] { services.filter { $0.runs(on: node) } }

  /// A service's placement, where the cluster has it.
  package func placement(of service: Service) -> PlacedService? { placement(ofName: service.name) }

  /// The placement of the service of a name, ours or the operator's own.
  package func placement(ofName name: String) -> PlacedService? {
    // By their places, or each service would be copied.
    services.indices.first { services[$0].facts.service.name.isSame(as: name) }.map { services[$0] }
  }

  /// Whether a service runs on a node.
  package func runs(_ service: Service, on node: ClusterNode) -> Bool { placement(of: service)?.runs(on: node) == true }

  /// The names of the profiles that come with the program.
  package static let shippedNames: Set<String> = ["asg", "dev", "prod", "kraft-dev", "kraft-prod"]

  /// Whether KRaft controllers run in containers of their own, and not within the brokers.
  package var hasIsolatedControllers: Bool { placement(of: .controller) != nil }

  /// The id of a cluster in KRaft mode that follows from its name: the 128-bit FNV-1a hash of it, so that clusters of
  /// different names can't be mixed up, in the form of org.apache.kafka.common.Uuid.
  package static func id(ofName name: String) -> String {
    var hash: UInt128 = 0x6c62_272e_07bb_0142_62b8_2175_6295_c58d
    // What follows the name carries the differences of its last letters into every digit.
    for byte in "\(name), a cluster of Kafka".utf8 {
      hash = (hash ^ UInt128(byte)) &* 0x0000_0000_0100_0000_0000_0000_0000_013b
    }
    // The first digit is a letter: Kafka's tool would take a hyphen for the start of an option.
    hash &= .max >> 1
    let digits = Array("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_")
    let leading = stride(from: 122, through: 2, by: -6).map { digits[Int(hash >> UInt128($0) & 63)] }
    return String(leading + [digits[Int(hash & 3) << 4]])
  }

  /// The user that keeps data, where the profile names one and the images would run as root; later images have a user.
  ///
  /// Confluent's documentation of these images runs them so on folders of that user (docs/operations/external-volumes.rst of
  /// github.com/confluentinc/cp-docker-images). They write to /etc/kafka at start, which is root's: from 5.3.7, 5.4.6 and 5.5.7 on its
  /// group may, and nobody else (kafka/Dockerfile.deb8 of github.com/confluentinc/kafka-images).
  package var userOfContainers: String? {
    release.owner.uid == 0 && data.owner.uid != 0 ? "\(data.owner.uid):0" : nil
  }

  /// The listener of a secured cluster that is for its nodes: the first that takes certificates.
  package var nodesListener: Listener? {
    isSecured ? listeners.first { $0.securityProtocol.value == .ssl && !$0.isLocal } : nil
  }

  /// The listener that brokers use among themselves: the first that isn't for the instance alone, and in a secured cluster the
  /// nodes' own, once all have it.
  package var interBrokerListener: Listener {
    if let own = nodesListener, security?.plaintext != .everybody { return own }
    let old = isSecured ? listeners.filter { $0.securityProtocol.value == .plaintext } : listeners
    return old.first { !$0.isLocal } ?? listeners[0]
  }

  /// The listener that the node's services and the boot's questions use: in a secured cluster the brokers' own, by certificates;
  /// otherwise they have neither keys nor passwords, so the first in plain text, and one for the instance alone only where
  /// there is no other.
  package var clientListener: Listener {
    if isSecured && security?.plaintext == nil { return interBrokerListener }
    let plain = listeners.filter { $0.securityProtocol.value == .plaintext }
    return plain.first { !$0.isLocal } ?? plain.first ?? interBrokerListener
  }

  /// The instance metadata paths whose values the nodes need at boot.
  package var instanceMetadataPaths: [String] {
    var paths: [String] = []
    for listener in listeners {
      if case .instanceMetadata(let path) = listener.advertisedHosts.value.first, !paths.contains(path) {
        paths.append(path)
      }
    }
    return paths
  }

  /// The nodes whose names this one must know without DNS: all the others, when the profile gives addresses.
  package func namedPeers(of node: ClusterNode) -> [(address: String, host: String)] {
    if node.address == nil { return [] }
    return nodes.compactMap { peer in
      peer.id == node.id ? nil : peer.address.map { ($0, peer.host) }
    }
  }

  /// The directories of the data volume that a node needs.
  package func dataDirectories(of node: ClusterNode) -> [String] {
    services(on: node).flatMap { $0.facts.volumes.map(\.directory) }
  }
}
