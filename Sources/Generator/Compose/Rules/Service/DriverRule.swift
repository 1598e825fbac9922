import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Finds Docker drivers and runtimes that the nodes don't have.
struct DriverRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout DiagnosticCollector) {
    guard context.isFromUpstream else { return }
    let (service, settings) = (context.name, context.result)
    let networks =
      settings["networks"]?.mapping?.entries.map(\.key) ?? settings["networks"]?.sequence?.compactMap {
        $0.scalar?.text
      } ?? []
    let volumes = (settings["volumes"]?.sequence ?? []).compactMap(\.namedVolume)
    let named = [("networks", networks.isEmpty ? ["default"] : networks), ("volumes", volumes)].flatMap { key, names in
      names.map { (key, "`\($0)` under `\(key)`", context.file[key]?.mapping?[$0]) }
    }
    let drivers = (named + [("logging", "its `logging`", settings["logging"])]).map { ($0, $1, $2?.mapping?["driver"]) }
    let reserved: YAMLNode? = settings["deploy"]?.mapping?["resources"]?.mapping?["reservations"]?.mapping?["devices"]
    let gpu: YAMLNode? = (settings["gpus"] ?? reserved).map { YAMLNode.string("nvidia").withLocation($0.location) }
    for (key, what, driver) in drivers + [
      ("runtime", "its `runtime`", settings["runtime"]), ("runtime", "its GPU", gpu),
    ] {
      guard let driver, let name = driver.scalar?.text, Self.drivers[key]?.contains(name) == false else { continue }
      if context.cluster.cloudConfigTexts.contains(where: {
        $0.bytewise.contains("docker plugin") || $0.bytewise.contains(name)
      })
        || context.cluster.hasCustomAMI
      {
        continue
      }
      // The macvlan and ipvlan drivers fail because EC2 drops traffic for addresses that the instance doesn't own. The
      // overlay driver needs swarm mode, which is incompatible with Docker's `live-restore`.
      let need = Self.needs[name] ?? "a plug-in"
      diagnostics.warning(
        .notOnNode,
        "service `\(service)` will not start on the nodes: \(what) uses driver \(quoted(name)), which needs \(need)",
        at: driver.location,
        help:
          Self.needs[name] == nil
          ? "remove the driver, or install the plug-in with `cloud_config` in the profile" : "remove the driver"
      )
    }
  }

  /// The Docker drivers and runtimes that work on a node without extra setup, indexed by compose file key.
  ///
  /// Source: the Docker documentation, "Network drivers", "docker volume create", "Supported logging drivers" and "Container runtimes".
  private static let drivers: [String: Set<String>] = [
    "networks": ["bridge", "default", "host", "none", "null"], "volumes": ["local", "default"],
    "logging": [
      "awslogs", "fluentd", "gcplogs", "gelf", "journald", "json-file", "local", "none", "splunk", "syslog",
    ], "runtime": ["runc", "io.containerd.runc.v2"],
  ]

  private static let needs = [
    "overlay": "swarm mode", "macvlan": "a dedicated network interface", "ipvlan": "a dedicated network interface",
  ]
}
