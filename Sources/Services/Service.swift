package import Catalog
package import YAML

/// The definition of a service: its fixed properties, and its settings as functions of the cluster.
///
/// Each service has one file in this directory and one entry in `all`. Other modules read these properties instead of
/// testing for a service by name.
package struct Service: Sendable {
  /// Which nodes run a service.
  package enum Placement: Sendable {
    /// The nodes that the profile lists, or all nodes by default.
    case anywhere
    case everyNode
    /// The nodes of the KRaft quorum or ZooKeeper ensemble.
    case quorum
    /// One node, which serves the whole cluster.
    case oneNode
  }

  /// The default JVM heap size: a fraction of the instance's memory, within bounds.
  package struct Heap: Sendable {
    /// The heap is the instance's memory divided by this number.
    let divisor: Int
    /// The smallest heap that starts reliably and the largest heap that is useful, in MiB.
    let bounds: ClosedRange<Int>
    /// Whether to allocate the whole heap at startup (`-Xms`).
    var isPreallocated = false

    /// The heap size in MiB for an instance with `memory` MiB.
    package func size(memory: Int) -> Int { min(max(memory / divisor, bounds.lowerBound), bounds.upperBound) }
  }

  /// A kind of remote host that connects to a service.
  package enum Audience: Sendable {
    /// Clients, and services on other nodes.
    case clients
    case administrators
    /// Administrators and Prometheus, whether it runs on a node or outside the cluster.
    case scrapers
  }

  /// The login of a web UI.
  package struct Login: Sendable {
    package let user: String
    /// The name of the secret that holds the password.
    package let password: String
  }

  /// The name in the profile and in the compose file.
  package let name: String
  /// The display name.
  package let title: String
  package var placement: Placement = .anywhere
  /// The image, ports and volumes in a release; nil if the release does not have the service.
  package let facts: @Sendable (Release) -> ServiceFacts?
  /// Whether the service runs when the profile lists no services.
  var isDefault: @Sendable (DefaultCluster) -> Bool = { _ in false }
  /// Whether Confluent's documentation is inconsistent about the service's licence in a release.
  package var hasDoubtfulLicence: @Sendable (Release) -> Bool = { _ in false }
  /// The default heap; nil if the service is not known to run a JVM.
  package let heap: Heap?
  /// The service to use instead in KRaft mode, if this service requires ZooKeeper.
  package var successor: String?
  /// The name of another service that this service queries, and that must run on the same node.
  package var neighbour: String?
  /// Whether the service's JVM can read AES-encrypted key stores.
  package var readsAES = true
  /// A topic that only this service may write to.
  package var ownTopic: String?
  /// Whether this is a custom service defined in the profile.
  package var isOwn = false
  /// Whether the service connects to the brokers with `ClientSettings`.
  package var isClient = true
  /// Whether the service gets AWS credentials from the instance role.
  package var usesInstanceRole = false
  /// Whether a file given with `--upstream` must contain the service.
  package var isNeededInFile = false
  var images = Images()
  /// Variables that identify the service when its image name is not recognised.
  var identifyingVariables: [String] = []
  /// Variables that set the service's port, either directly or as listener URLs.
  package var portVariables: [String] = []
  /// The service's settings in the built-in compose file, other than its image and name.
  ///
  /// The settings are modelled on cp-all-in-one.
  var settings: @Sendable (Release) -> [(key: String, value: Node)] = { _ in [] }
  /// A wrapper around the start script of Confluent's images, for releases that need one.
  package var command: @Sendable (Release) -> Node? = { _ in nil }
  /// Environment variables that the image sets, but that the service must not see.
  ///
  /// Normally, the wrapper in `command` unsets them. If the user gives the service a custom command, the compose file
  /// lists the variables without a value, which makes Docker unset them.
  package var unwantedVariables: @Sendable (Release) -> [String] = { _ in [] }
  /// Compose keys that nodes add for this service only.
  package var runtime: [(key: String, value: Node)] = []
  /// Variables that only licensed features read; a trailing `*` matches any suffix.
  package var licensedVariables: [String] = []
  /// Returns the profile setting to use instead of an environment variable, or nil if the user may set the variable directly.
  var variableOwner: @Sendable (String, Release) -> VariableOwner? = { _, _ in nil }
  /// Whether to remove a variable that comes from a compose file.
  var replacesVariable: @Sendable (String, Release) -> Bool = { _, _ in false }
  /// Variable values that turn authentication off.
  package var unauthenticatedValues: [String: Set<String>] = [:]
  /// The container's environment variables.
  package let variables: @Sendable (ServiceContext) -> [Variable]
  /// The common name of the service's certificate, if it is not simply the service name.
  var certificateName: String?
  /// Whether the service needs a certificate in a secured cluster.
  ///
  /// If this is nil, the service gets a certificate whenever `commonName` is not nil.
  var needsCertificate: (@Sendable (any ClusterContext) -> Bool)?
  /// Whether the service reads SASL credentials from a JAAS file in a secured cluster.
  package var readsJAASFile = false
  /// The HTTPS port on which users can connect with a client certificate in a fully secured cluster.
  ///
  /// Nil if the service has no such port, because it would give every user too much access.
  package var certificatePort: Int?
  /// Whether the service's regular port uses HTTPS in a fully secured cluster.
  var hasHTTPS = false
  /// Whether other nodes connect to the service, in addition to clients.
  var isForNodes = true
  /// The kind of remote host that connects to the service.
  ///
  /// This is ignored for a web UI, which is always for administrators.
  var audience = Audience.clients
  /// The ACLs of the service's own principal in a secured cluster.
  package var acls: @Sendable (any ClusterContext) -> [ACL] = { _ in [] }
  /// The ACLs of a web UI if the profile turns off its read-only mode.
  package var readWriteACLs: (@Sendable (any ClusterContext) -> [ACL])?
  /// The container's names on the compose network; nil means only the service name.
  package var hostNames: (@Sendable (ServiceContext) -> HostNames)?
  /// Comments for the generated compose file, keyed by the variable or Compose key that they explain.
  package var comments: @Sendable (ServiceContext) -> [String: String] = { _ in [:] }
  /// The ports that the service publishes on the instance.
  package var ports: @Sendable (ServiceContext) -> [PublishedPort] = {
    let service = $0.facts.service
    return $0.facts.publishedPorts(isLocal: service.isLocal(in: $0.cluster))
      + [service.certificatePort(in: $0.cluster)].compactMap(\.self).map { PublishedPort(port: $0) }
  }
  /// The ports that must be reachable from other hosts.
  var openings: @Sendable (ServiceFacts, any ClusterContext) -> [Opening] = { facts, cluster in
    Opening.forClients(facts, in: cluster)
  }
  /// The metrics agent, for brokers, controllers and ZooKeeper.
  var agent: MetricsAgent?
  /// Mounts other than `files` and the data volume directories, in Compose's short syntax.
  package var mounts: [Node] = []
  /// Configuration files to mount into the container.
  package var files: @Sendable (any ClusterContext) -> [ServiceFile] = { _ in [] }
  /// Whether the container runs as the owner of the data directories if its image would otherwise run as root.
  package var runsAsOwner = false
  /// Whether to run as the owner of the data directories regardless of the image's user.
  package var alwaysRunsAsOwner = false
  /// Whether the service reaches its own node in the same way as other nodes: by host name and published port.
  var usesPublishedPorts = false
  /// The uid that the container runs as, and that owns its private keys, in a secured cluster.
  ///
  /// If nil, the default uid of the release's images applies.
  package var uid: Int?
  /// The health check command, or nil for no check.
  ///
  /// The command may use only tools that every image of the service has.
  package var probe: @Sendable (ServiceContext) -> String? = { _ in nil }
  /// Whether the image's built-in health check always fails on a node.
  package var hasFaultyHealthCheck = false
  /// A path that returns HTTP 200 without a login when the service is healthy; nil if it does not use HTTP.
  package var statusPath: String?
  /// The path that lists brokers and their racks, given a release and a cluster id; nil if there is none.
  package var brokersPath: @Sendable (Release, String) -> String? = { _, _ in nil }
  /// An example request, for services with an HTTP API.
  package var exampleRequest: Request?
  /// State in Kafka that would be lost if its names changed.
  package var state: State?
  /// The names of the secrets that the service reads from the `.env` file; each node generates its own.
  package var secrets: [String] = []
  /// A boot step to run once the node is up.
  package var bootStep: String?
  /// The login, if the service is a web UI.
  package var login: Login?
  /// Text that `plan` prints after the service's name.
  package var remark: @Sendable (ServiceContext) -> String? = { _ in nil }
  var upgradeNotes: [UpgradeNote] = []
  /// Variables that the service needs in order to start on data from an earlier release.
  var upgradeVariables: [UpgradeVariable] = []
}

extension Service {
  /// The built-in services in start order, not including the monitoring services.
  package static let all: [Service] = [
    .zookeeper, .controller, .broker, .schemaRegistry, .connect, .restProxy, .ksqlServer, .ksqldbServer, .kafkaManager,
    .kafkaUI,
  ]

  /// The services that `metrics` in the profile adds.
  package static let monitoring: [Service] = [.nodeExporter, .kminion, .prometheus, .grafana]

  /// The start script of every Confluent image (`CMD` in their Dockerfiles).
  package static let startScript = "/etc/confluent/docker/run"

  private static let byName = Dictionary(uniqueKeysWithValues: all.map { ($0.name, $0) })

  package static func named(_ name: String) -> Service? { byName[name] }

  /// The common name of the service's certificate in a secured cluster; nil if it needs none.
  package var commonName: String? { certificateName ?? (isClient ? name : nil) }

  /// Whether the service gets a certificate in a secured cluster.
  package func hasCertificate(_ cluster: any ClusterContext) -> Bool {
    needsCertificate?(cluster) ?? (commonName != nil)
  }

  /// Whether the image may have a mutable tag, such as `latest`.
  ///
  /// Services that are versioned independently of Confluent Platform may have such a tag. So may Connect, because users
  /// often build their own Connect image.
  package var allowsMutableTag: Bool { images.hasVersionsOfItsOwn || state?.plugins != nil }

  /// Whether this is a broker, controller or ZooKeeper server, which start before all other services.
  package var isCoreService: Bool { name == Service.broker.name || placement == .quorum }

  /// Whether the image tag is the release number.
  package var hasReleaseInTag: Bool { !images.hasVersionsOfItsOwn && state?.plugins == nil }

  /// Whether this is a web UI, which runs once per cluster.
  package var isUserInterface: Bool { login != nil }

  var isForClients: Bool { audience == .clients && !isUserInterface }

  /// Whether the service's port is bound to 127.0.0.1.
  ///
  /// In a fully secured cluster this applies to every service without authentication, unless other nodes need it.
  package func isLocal(in cluster: any ClusterContext) -> Bool {
    if !cluster.isFullySecured || !isForClients { return false }
    // If every node runs the service, nodes connect to each other only on the HTTPS port. The regular port can then stay local.
    let isEverywhere = (cluster.place(of: self)?.on?.count ?? cluster.nodeCount) == cluster.nodeCount
    return !isForNodes || !cluster.hasPeers || certificatePort(in: cluster) != nil && isEverywhere
  }

  /// The HTTPS port for clients with a certificate, or nil if this cluster does not offer it.
  package func certificatePort(in cluster: any ClusterContext) -> Int? {
    cluster.isFullySecured && cluster.release.hasCertificatePorts ? certificatePort : nil
  }

  /// The URL scheme of the service's regular port.
  package func scheme(in cluster: any ClusterContext) -> String {
    hasHTTPS && cluster.isFullySecured ? "https" : "http"
  }

  /// The JVM options for a heap of `size` MiB.
  package func heapOptions(_ size: Int) -> String {
    "\(heap?.isPreallocated == true ? "-Xms\(size)m " : "")-Xmx\(size)m\(heap == nil ? "" : " \(Self.exitOnOutOfMemory)")"
  }

  /// Makes the JVM exit when it runs out of memory, so that Docker restarts it.
  ///
  /// Otherwise a broken service may keep running with its port open. The option needs Java 8u92 (JDK-8138745), so
  /// custom services, whose Java version is unknown, don't get it.
  package static let exitOnOutOfMemory = "-XX:+ExitOnOutOfMemoryError"

  /// The profile setting that controls a container variable, or nil if the user may set the variable.
  package func owner(of variable: String, in release: Release) -> VariableOwner? {
    facts(release)?.heapVariable == variable ? .heap : variableOwner(variable, release)
  }
}

extension Service: Hashable {
  /// Services are identified by name.
  package static func == (left: Service, right: Service) -> Bool { left.name == right.name }

  package func hash(into hasher: inout Hasher) { hasher.combine(name) }
}
