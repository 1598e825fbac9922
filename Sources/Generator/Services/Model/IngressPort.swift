/// A port on the nodes that must be reachable from other hosts.
package struct IngressPort: Sendable {
  package let port: Int
  /// A description of what listens on the port.
  ///
  /// The security group rule uses the same description.
  package let purpose: String
  /// Whether other nodes connect to the port.
  package let forNodes: Bool
  package var isForClients: Bool
  package let isForAdministrators: Bool
  /// Whether a client needs a password or a certificate.
  package var hasLogin: Bool = false
  /// Whether Prometheus scrapes the port.
  package var isForMetrics = false

  /// Who connects to the port, as text for display.
  package var audienceDescription: String {
    [isForClients ? "clients" : nil, forNodes ? "nodes" : nil, isForAdministrators ? "administrators" : nil]
      .compactMap(\.self).joined(separator: ", ")
  }

  package static let ssh: IngressPort = IngressPort(
    port: 22,
    purpose: "SSH",
    forNodes: false,
    isForClients: false,
    isForAdministrators: true
  )

  /// A port that only the other nodes connect to.
  static func forNodes(_ port: Int, _ what: String) -> IngressPort {
    IngressPort(port: port, purpose: what, forNodes: true, isForClients: false, isForAdministrators: false)
  }

  /// The ports of a service that other hosts must be able to reach.
  ///
  /// The ports of a web UI are open to administrators. Those of other services are open to clients and other nodes.
  static func forClients(_ facts: ServiceFacts, in cluster: any ClusterContext) -> [IngressPort] {
    let forCertificates = facts.service.certificatePort(in: cluster).map {
      IngressPort(
        port: $0,
        purpose: "\(facts.service.name), by TLS with a certificate",
        forNodes: cluster.hasPeers,
        isForClients: true,
        isForAdministrators: false,
        hasLogin: true
      )
    }
    let others = [forCertificates].compactMap(\.self)
    if facts.service.isLocal(in: cluster) { return others }
    let service = facts.service
    return others
      + facts.publishedPorts().map { published in
        IngressPort(
          port: published.port,
          purpose: facts.service.name,
          forNodes: cluster.hasPeers && (service.isForClients || service.audience == .scrapers),
          isForClients: service.isForClients && !cluster.isFullySecured,
          isForAdministrators: !service.isForClients,
          isForMetrics: service.audience == .scrapers
        )
      }
  }

  /// A service's metrics port, which Prometheus scrapes from another node or from outside the cluster.
  private static func metrics(of service: Service, in cluster: any ClusterContext) -> [IngressPort] {
    [service.metricsAgent(in: cluster)].compactMap(\.self).map { agent in
      IngressPort(
        port: agent.port,
        purpose: "metrics of \(service.name)",
        forNodes: cluster.hasPeers,
        isForClients: false,
        isForAdministrators: true,
        isForMetrics: true
      )
    }
  }

  /// All ports that are reached from outside a node, with Kafka's ports first.
  package static func all(of services: [ServiceFacts], in cluster: any ClusterContext) -> [IngressPort] {
    let brokers = services.filter { $0.service == .broker }
    let others = services.filter { $0.service != .broker }
    return (brokers + others).flatMap { $0.service.ingressPorts($0, cluster) + metrics(of: $0.service, in: cluster) }
  }
}
