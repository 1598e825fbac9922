import Catalog
import Diagnostics
import Profile
import Services
import Text
import YAML

/// Warns if nothing updates the DNS record of a replaced instance.
struct StaleHostNameRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    let group = context.cluster.deliveryMethods.first(where: \.value.hasGroups)
    if let group, context.cluster.hostedZone == nil, context.cluster.nodes.contains(where: { $0.address == nil }) {
      diagnostics.warning(
        .staleName,
        "if Auto Scaling replaces a broker, its host name will still resolve to the old address",
        at: group.location ?? context.cluster.location,
        help:
          "run `cluster.sh launch` after each replacement, or let the nodes update their DNS records: `route53: {zone_id: ID}`"
      )
    }
  }
}
