import Catalog
import Cluster
import Findings
import Services
import Text

/// The section on host names and DNS.
extension ClusterReadme {
  static func names(of cluster: Cluster) -> String {
    if let zone = cluster.madeZone {
      return "The launch creates a private hosted zone for `\(zone)`. Each node updates its DNS record there at boot."
    }
    if let zone = cluster.hostedZone { return "Each node updates its DNS record in hosted zone \(zone) at boot." }
    let users = isSingle(cluster) || cluster.nodes[0].address != nil ? "Clients" : "Clients and the other nodes"
    let records = "\(users) must resolve each host name to its instance's private IP address."
    if namesFollow(cluster) { return "\(records) The addresses never change, so create the DNS records once." }
    return """
      \(records) If the VPC has a private hosted zone for `\(domain(of: cluster) ?? "")`, `./cluster.sh launch` writes the DNS records there. \
      Otherwise it offers to create one, or prints the records for your own DNS. With `route53` in the profile, the nodes update their own records.
      """
  }

  /// The longest domain that all host names share, or the host name of a single node; nil if they share none.
  static func domain(of cluster: Cluster) -> String? {
    let names = cluster.nodes.map { Array($0.host.split(at: ".").reversed()) }
    if names.count == 1 { return cluster.nodes[0].host }
    var common = names[0][...]
    for name in names { common = common.prefix(zip(common, name).prefix { $0 == $1 }.count) }
    return common.isEmpty ? nil : common.reversed().map { String($0) }.joined(separator: ".")
  }

  /// Whether a host name resolves to a replacement instance without manual changes.
  static func namesFollow(_ cluster: Cluster) -> Bool {
    cluster.hostedZone != nil || cluster.nodes.allSatisfy { $0.address != nil }
  }
}
