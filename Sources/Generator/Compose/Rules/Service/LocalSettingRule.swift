import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Reports what `LocalSettings` has removed, and the overrides of name resolution that it has to leave.
struct LocalSettingRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout DiagnosticCollector) {
    guard context.isFromUpstream else { return }
    for removal in context.removedSettings { diagnostics.append(removal.diagnostic(of: "service `\(context.name)`")) }
    let (cluster, service): (Cluster, Mapping) = (context.cluster, context.result)
    func report(_ severity: Diagnostic.Severity, _ effect: String, at location: SourceRange?) {
      if location == nil { return }
      diagnostics.append(
        Diagnostic(
          severity,
          .brokerCutOff,
          "service `\(context.name)` \(effect)",
          at: location,
          help: "remove the entry"
        )
      )
    }
    for host in service["extra_hosts"]?.namedItems ?? [] {
      if cluster.placement(ofName: host.key)?.runs(on: context.node) == true {
        // Another service may mean a host of that name.
        report(
          context.isBuiltIn ? .warning : .note,
          "resolves `\(host.key)` to a fixed address, instead of to that service",
          at: host.keyLocation
        )
      } else if cluster.nodes.count > 1, cluster.isHostName(host.key) {
        report(
          .note,
          "resolves `\(host.key)` to a fixed address, which must be that of the broker's instance",
          at: host.keyLocation
        )
      }
    }
    for server in service["dns"]?.leaves ?? []
    where cluster.resolvesPeersByDNS && Network.isPublic(address: server.scalar?.text ?? "") {
      report(
        .note,
        "uses a public DNS server, which finds the brokers only if their host names are public",
        at: server.location
      )
    }
    for item in service["volumes"]?.sequence ?? [] where context.isBuiltIn && item.containerPath == "/etc/resolv.conf" {
      report(.warning, "replaces /etc/resolv.conf, so the names of the other services won't resolve", at: item.location)
    }
  }
}
