import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Reports ports that are open on all interfaces in the user's compose file, but are bound to localhost on the nodes.
struct LocalhostPortRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout DiagnosticCollector) {
    let (service, edited, name) = (context.beforeSettings, context.result, context.name)
    let written = (service["ports"]?.sequence ?? []).filter { $0.location != nil }
    if written.isEmpty { return }
    // Don't suggest exposing JMX or other ports that an environment variable opens: those ports have no authentication.
    let opened = OpenedPort.all(in: edited["environment"]?.mapping ?? Mapping(), portVariables: []).map {
      String($0.port)
    }
    let kept = RetainedLocations(in: edited)
    for item in written where kept.contains(item) {
      guard let port = PortMapping(item), port.boundToLocalhost != nil, !opened.contains(port.target) else { continue }
      diagnostics.note(
        .replacedSetting,
        "port \(port.published ?? port.target) of service `\(name)` is bound to localhost on the nodes",
        at: item.location,
        help: "to reach the port from other hosts, "
          + (context.composeOnlyKey == nil
            ? "move the service and its `ports` to `services` in the profile"
            : "publish it on `0.0.0.0`, and allow it in a security group")
      )
    }
  }
}
