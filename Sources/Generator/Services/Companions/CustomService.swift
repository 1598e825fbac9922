package import Diagnostics
import Catalog
import Text
package import YAML

/// A custom service that the profile defines, such as an exporter or a proxy.
package struct CustomService: Sendable {
  package struct Port: Sendable {
    /// The port on the instance.
    package let port: Int
    /// The port in the container.
    package let target: Int
    /// Where the profile declares the port.
    package let location: SourceRange?
    package var isForNodes = false
    package var isForClients = false
    package var isForAdministrators = false

    /// Creates a port that is reachable only from the instance.
    package init(port: Int, target: Int, location: SourceRange?) {
      self.port = port
      self.target = target
      self.location = location
    }

    /// Whether the port is reachable only from the instance.
    var isLocal: Bool { !isForNodes && !isForClients && !isForAdministrators }
  }

  package let name: String
  package let image: String
  package var ports: [Port] = []
  /// The service's directories on the data volume.
  package var volumes: [ServiceFacts.Volume] = []
  /// Bind mounts from the instance, in Compose's short syntax.
  package var mounts: [YAMLNode] = []
  package var files: [ServiceFile] = []
  /// Whether the profile sets a JVM heap size for the service.
  package var hasHeap = false
  /// Additional Compose settings for the service's container.
  package var settings: [(key: String, value: YAMLNode)] = []
  /// Whether the service uses `network_mode: host`, and therefore publishes no ports.
  package var usesHostNetwork = false

  package init(name: String, image: String) {
    self.name = name
    self.image = image
  }

  /// The variable that sets a custom service's heap size.
  ///
  /// Every JVM reads options from this variable (JVM Tool Interface specification, "JAVA_TOOL_OPTIONS").
  private static let heapVariable = "JAVA_TOOL_OPTIONS"

  /// The service's image, ports and volumes, which are the same in every release.
  package var facts: ServiceFacts {
    let own = self
    let service = Service(
      name: name,
      title: name,
      facts: { _ in own.facts },
      heap: nil,
      isCustom: true,
      isClient: false,
      settings: { _ in own.settings },
      variables: { _ in [] },
      ports: { _ in own.publishedPorts },
      ingressPorts: { _, cluster in own.ingressPorts(in: cluster) },
      mounts: mounts,
      files: { _ in own.files }
    )
    return ServiceFacts(
      service: service,
      image: image,
      license: "",
      port: nil,
      peerPorts: [],
      volumes: volumes,
      heapVariable: hasHeap ? Self.heapVariable : nil,
      architectures: [.x86_64, .aarch64]
    )
  }

  private var publishedPorts: [PublishedPort] {
    if usesHostNetwork { return [] }
    return ports.map { PublishedPort(port: $0.port, target: $0.target, isLocal: $0.isLocal, location: $0.location) }
  }

  private func ingressPorts(in cluster: any ClusterContext) -> [IngressPort] {
    ports.filter { !$0.isLocal }.map { port in
      IngressPort(
        port: port.port,
        purpose: name,
        forNodes: port.isForNodes && cluster.hasPeers,
        isForClients: port.isForClients,
        isForAdministrators: port.isForAdministrators
      )
    }
  }
}

/// A configuration file that the user-data writes and that a service mounts read-only.
package struct ServiceFile: Sendable {
  /// The file's path.
  ///
  /// For a service's file, this is the path in the container. For a node's file, it is the path on the instance.
  package private(set) var path: String
  package let content: String
  /// The part of the file's content that depends on the profile's settings.
  ///
  /// If this part changes, the instance must be replaced. Changes to the rest of the content need no replacement.
  package let profileDependentContent: String

  /// Creates a file whose whole content comes from the profile.
  package init(path: String, content: String) {
    self.path = path
    self.content = content
    profileDependentContent = content
  }

  /// Creates a file whose content this program generates.
  ///
  /// `choice` is the part that depends on the profile. Running nodes need the new file only if that part changes.
  package init(path: String, _ content: [UInt8], choice: String = "") {
    self.path = path
    self.content = String(decoding: content, as: UTF8.self)
    self.profileDependentContent = choice
  }

  package func moved(to path: String) -> ServiceFile {
    var file = self
    file.path = path
    return file
  }
}

extension Service {
  /// The path of one of the service's files on the instance.
  package func hostPath(of file: ServiceFile) -> String { "/etc/kafka-node/services/\(name)\(file.path)" }
}
