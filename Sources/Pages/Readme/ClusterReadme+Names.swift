import Catalog
import Cluster
import Diagnostics
import Services
import Text

/// The section on host names and DNS.
extension ClusterReadme {
  static func names(of cluster: Cluster) -> String {
    if !cluster.needsHostNames { return "" }
    if let zone = cluster.managedZone {
      return "The launch creates a private hosted zone for `\(zone)`. Each node updates its DNS record there at boot."
    }
    if let zone = cluster.hostedZone { return "Each node updates its DNS record in hosted zone \(zone) at boot." }
    let users = isSingle(cluster) || cluster.nodes[0].address != nil ? "Clients" : "Clients and the other nodes"
    let records = "\(users) must resolve each host name to its instance's private IP address."
    if cluster.hostNamesFollowInstances {
      return "\(records) The addresses never change, so create the DNS records once."
    }
    let updates =
      cluster.commonDomain.map {
        "writes the DNS record if the VPC has a private hosted zone for `\($0)`. Otherwise it offers to create one, or prints"
      } ?? "prints"
    return """
      \(records) When `cluster.sh` launches or replaces an instance, it \(updates) the record for your own DNS. With `route53` in the profile, the nodes update their own records.
      """
  }
}
