/// A port on the nodes that must be reachable from other hosts.
package struct Opening: Sendable {
  package let port: Int
  /// A description of what listens on the port.
  ///
  /// The security group rule uses the same description.
  package let what: String
  /// Whether other nodes connect to the port.
  package let forNodes: Bool
  package let forClients: Bool
  package let forAdministrators: Bool
  /// Whether Prometheus scrapes the port.
  package var isForMetrics = false

  /// Who connects to the port, as text for display.
  package var who: String {
    [forClients ? "clients" : nil, forNodes ? "nodes" : nil, forAdministrators ? "administrators" : nil]
      .compactMap(\.self).joined(separator: ", ")
  }

  /// A port that only the other nodes connect to.
  static func forNodes(_ port: Int, _ what: String) -> Opening {
    Opening(port: port, what: what, forNodes: true, forClients: false, forAdministrators: false)
  }

  /// The ports of a service that other hosts must be able to reach.
  ///
  /// The ports of a web UI are open to administrators. Those of other services are open to clients and other nodes.
  static func forClients(_ facts: ServiceFacts, in cluster: any ClusterContext) -> [Opening] {
    let forCertificates = facts.service.certificatePort(in: cluster).map {
      Opening(
        port: $0,
        what: "\(facts.service.name), by TLS with a certificate",
        forNodes: cluster.hasPeers,
        forClients: true,
        forAdministrators: false
      )
    }
    let others = [forCertificates].compactMap(\.self)
    if facts.service.isLocal(in: cluster) { return others }
    let service = facts.service
    return others
      + facts.publishedPorts().map { published in
        Opening(
          port: published.port,
          what: facts.service.name,
          forNodes: cluster.hasPeers && (service.isForClients || service.audience == .scrapers),
          forClients: service.isForClients && !cluster.isFullySecured,
          forAdministrators: !service.isForClients,
          isForMetrics: service.audience == .scrapers
        )
      }
  }

  /// A service's metrics port, which Prometheus scrapes from another node or from outside the cluster.
  private static func metrics(of service: Service, in cluster: any ClusterContext) -> [Opening] {
    [service.metricsAgent(in: cluster)].compactMap(\.self).map { agent in
      Opening(
        port: agent.port,
        what: "metrics of \(service.name)",
        forNodes: cluster.hasPeers,
        forClients: false,
        forAdministrators: true,
        isForMetrics: true
      )
    }
  }

  /// All ports that are reached from outside a node, with Kafka's ports first.
  package static func all(of services: [ServiceFacts], in cluster: any ClusterContext) -> [Opening] {
    let brokers = services.filter { $0.service == .broker }
    let others = services.filter { $0.service != .broker }
    return (brokers + others).flatMap { $0.service.openings($0, cluster) + metrics(of: $0.service, in: cluster) }
  }
}
