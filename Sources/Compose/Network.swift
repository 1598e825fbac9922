import Cluster
import Findings
import Text
import YAML

extension ComposeFile {
  /// The networks for which Docker allocates a subnet from the node's container range.
  static func createdNetworks(in file: Mapping) -> [Mapping.Entry] {
    let services = file["services"]?.mapping?.entries ?? []
    let used = services.flatMap { service in
      let networks = service.value.mapping?["networks"]
      return (networks?.mapping?.entries.map(\.key) ?? networks?.sequence?.compactMap { $0.scalar?.text } ?? [])
        + (isInDefaultNetwork(service.value) ? ["default"] : [])
    }
    let defined = file["networks"]?.mapping
    return Set(used).sorted().compactMap { name in
      let network = defined?.entry(name) ?? Mapping.Entry(key: name, value: .null)
      let settings = network.value.mapping
      let isOther = ["host", "none", "null", "macvlan", "ipvlan"].contains(settings?["driver"]?.scalar?.text)
      return isOther || settings?["external"] != nil || settings?["ipam"]?.mapping?["config"] != nil ? nil : network
    }
  }

  /// Checks that the IP range for containers is large enough to give every Docker network a subnet.
  ///
  /// Skips the check if the profile supplies its own daemon.json.
  private static func checkNetworkCount(of file: Mapping, in cluster: Cluster, _ diagnostics: inout Diagnostics) {
    let made = createdNetworks(in: file)
    let isOwn = cluster.cloudConfig["write_files"]?.sequence?.contains {
      $0.mapping?["path"]?.scalar?.text == "/etc/docker/daemon.json"
    }
    let most = cluster.network.containers.maxNetworks
    if made.count <= most || isOwn == true { return }
    diagnostics.error(
      .tooManyNetworks,
      "the compose file has \(made.count) networks, "
        + "but the container range \(cluster.network.containers.range) only has enough addresses for \(most)",
      at: made.lazy.compactMap(\.keyMark).first,
      help: "remove some networks, or choose a larger unused range, such as `network: {containers: 198.18.0.0/20}`"
    )
  }

  /// Rejects a Docker subnet that overlaps the address of a real host, because containers could not reach that host.
  static func checkNetworks(of file: Mapping, in cluster: Cluster, _ diagnostics: inout Diagnostics) {
    checkNetworkCount(of: file, in: cluster, &diagnostics)
    for network in file["networks"]?.mapping?.entries ?? [] {
      for item in network.value.mapping?["ipam"]?.mapping?["config"]?.sequence ?? [] {
        guard let subnet = item.mapping?["subnet"], let text = subnet.scalar?.text,
          let (range, host) = cluster.network.hosts(within: text)
        else { continue }
        diagnostics.error(
          .containerRange,
          "subnet `\(range)` of network `\(network.key)` overlaps `\(host.value)`, "
            + "so containers would be unable to reach hosts in the overlap",
          at: subnet.mark,
          help: "choose an unused range, or remove `ipam`",
          notes: [Diagnostic.Note("the overlapping address is set here", at: host.mark)]
        )
      }
    }
  }

  /// Rejects secrets and configs that are `external` or come from an environment variable.
  ///
  /// Neither source exists on a node. Source: `create.go` in github.com/docker/compose.
  static func checkSecretsAndConfigs(of file: Mapping, services: Mapping, _ diagnostics: inout Diagnostics) {
    for (key, what) in [("secrets", "secret"), ("configs", "config")] {
      let used = Set(
        services.entries.flatMap { $0.value.mapping?[key]?.sequence ?? [] }.compactMap {
          ($0.mapping?["source"] ?? $0).scalar?.text
        }
      )
      for entry in file[key]?.mapping?.entries ?? [] where used.contains(entry.key) {
        let help = "use `file:` with a path on the node"
        if let external = entry.value.mapping?.entry("external"), external.value.scalar?.type != .boolean(false) {
          diagnostics.error(
            .externalResource,
            "\(what) `\(entry.key)` is `external`, but nothing creates it on the nodes",
            at: external.keyMark,
            help: help
          )
        } else if let variable = entry.value.mapping?["environment"]?.scalar {
          diagnostics.error(
            .unsetVariable,
            "\(what) `\(entry.key)` comes from variable \(quoted(variable.text)), which is not set on the node",
            at: entry.value.mapping?["environment"]?.mark,
            help: help
          )
        }
      }
    }
  }

  /// Rejects `external` networks and volumes.
  ///
  /// Compose doesn't create them, and they don't exist on a new node.
  static func checkExternal(of file: Mapping, services: Mapping, _ diagnostics: inout Diagnostics) {
    let used = Set(
      services.entries.flatMap { entry -> [String] in
        let networks = entry.value.mapping?["networks"]
        let names = networks?.mapping?.entries.map(\.key) ?? networks?.sequence?.compactMap { $0.scalar?.text } ?? []
        return isInDefaultNetwork(entry.value) ? names + ["default"] : names
      }
    )
    let networks = (file["networks"]?.mapping?.entries ?? []).filter { used.contains($0.key) }
    let help = "remove the network and all references to it; the services on a node already share a network"
    for (entry, what, help) in networks.map({ ($0, "network", help) })
      + (file["volumes"]?.mapping?.entries ?? []).map({
        ($0, "volume", "remove `external` so that Docker Compose creates the volume")
      })
    {
      guard let external = entry.value.mapping?.entry("external"),
        external.value.mapping != nil || external.value.scalar?.type == .boolean(true)
      else { continue }
      // Accept the `host` and `none` networks, which exist on every Docker host.
      if ["host", "none"].contains(entry.value.mapping?["name"]?.scalar?.text) { continue }
      diagnostics.error(
        .externalResource,
        "\(what) `\(entry.key)` is `external`, but nothing creates it on the nodes",
        at: external.keyMark,
        help: help
      )
    }
  }

  private static func isInDefaultNetwork(_ service: Node) -> Bool {
    guard let service = service.mapping, service["network_mode"] == nil else { return false }
    guard let networks = service["networks"] else { return true }
    return networks.mapping?["default"] != nil || networks.sequence?.contains { $0.scalar?.text == "default" } == true
  }
}
