import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Checks for settings that work on a single host but not on the nodes of a cluster.
extension ComposeFile {
  /// Reports duplicate container names.
  ///
  /// Container names must be unique on a host. The built-in services can't be renamed, because the boot steps and the
  /// README use their container names.
  static func checkContainerNames(_ services: Mapping, _ diagnostics: inout Diagnostics) {
    var owners: [String: Mapping.Entry] = [:]
    for entry in services.entries {
      guard let name = entry.value.mapping?["container_name"], let text = name.scalar?.text
      else { continue }
      guard let owner = owners.updateValue(entry, forKey: text) else { continue }
      diagnostics.error(
        .containerNameTaken,
        "services `\(owner.key)` and `\(entry.key)` both have the container name \(quoted(text))",
        at: name.mark ?? owner.value.mapping?["container_name"]?.mark,
        help: "choose another `container_name`"
      )
    }
  }

  /// Warns if the heap exceeds the container's memory limit, because the kernel would kill the process.
  static func checkMemory(
    of service: Mapping,
    _ placed: PlacedService,
    on node: ClusterNode,
    _ diagnostics: inout Diagnostics
  ) {
    let limits = service["deploy"]?.mapping?["resources"]?.mapping?["limits"]?.mapping
    for limit in [service["mem_limit"], limits?["memory"]].compactMap(\.self) {
      guard let heap = placed.heap(on: node), let bytes = limit.byteCount, bytes < Double(heap << 20) else { continue }
      let name = placed.facts.service.name
      diagnostics.warning(
        .memoryLimit,
        "container `\(name)` has a memory limit of \(quoted(limit.scalar?.text ?? "")), "
          + "which is less than its \(heap) MiB heap",
        at: limit.mark,
        help: "raise or remove the limit, or lower `services.\(name).heap` in the profile"
      )
    }
  }

  /// Checks the host directories that a service mounts.
  ///
  /// Rejects a writable mount of the cluster's data. Warns about a mount that exposes the private keys of a secured cluster.
  static func checkSources(of service: Mapping.Entry, in cluster: Cluster, _ diagnostics: inout Diagnostics) {
    let mount = cluster.data.mount.value
    let folders = cluster.services.flatMap(\.facts.volumes).map(\.directory)
    for item in service.value.mapping?["volumes"]?.sequence ?? [] {
      guard let source = item.hostPath, source.begins(with: "/") else { continue }
      let isAbove = "\(mount)/".begins(with: source.ends(with: "/") ? source : "\(source)/")
      let folder = source.rest(after: "\(mount)/")?.before("/") ?? ""
      if item.isMountedReadOnly {
        if cluster.isSecured { diagnostics.warnAboutKeys(in: source, of: service.key, mount: mount, at: item.mark) }
      } else if isAbove || folder.begins(with: ".") || folders.contains(String(folder)) {
        diagnostics.error(
          .dataMountedForWriting,
          "service `\(service.key)` has write access to \(quoted(source)), which contains the broker's data",
          at: item.mark,
          help: "add `:ro`, or give the service its own directory, such as `\(mount)/\(service.key)-data`"
        )
      }
    }
  }

  /// Checks the third-party services of a secured cluster.
  ///
  /// Warns if a service can use the instance role, or connects to Kafka without credentials.
  static func checkThirdPartyAccess(_ service: Mapping.Entry, in cluster: Cluster, _ diagnostics: inout Diagnostics) {
    guard let settings = service.value.mapping, let security = cluster.security else { return }
    if let network = settings["network_mode"], network.scalar?.text == "host", security.parameter != nil,
      cluster.placement(ofName: service.key) == nil
    {
      diagnostics.warnAboutInstanceRole(in: service.key, at: network.mark)
    }
    if security.plaintext != nil { return }
    let client = cluster.clientListeners.first { $0.securityProtocol.value.hasKeys } ?? cluster.interBrokerListener
    // Also look for the default plaintext ports, because the compose file probably still uses them.
    let ports = Set(cluster.listeners.map(\.port.value) + [9092, 29092]).subtracting([client.port.value])
    let brokers = Set([Service.broker.name] + cluster.nodes.map(\.host))
    let texts = ["environment", "command", "entrypoint"].flatMap { key -> [Node] in
      guard let value = settings[key] else { return [] }
      return value.mapping?.entries.map(\.value) ?? value.sequence ?? [value]
    }
    let asking = texts.first { text in
      let words = text.scalar?.text.utf8.split { !HostReferences.isHostNameByte($0) && $0 != UInt8(ascii: ":") } ?? []
      return words.contains { word in
        let parts = String(Substring(word)).split(at: ":")
        return parts.count == 2 && brokers.contains(String(parts[0])) && Int(parts[1]).map(ports.contains) == true
      }
    }
    guard let asking else { return }
    diagnostics.warning(
      .strangerAsks,
      "service `\(service.key)` connects to the brokers without credentials, but they require authentication",
      at: asking.mark ?? service.keyMark,
      help:
        "connect the service to `\(Service.broker.name):\(client.port.value)` as a user from `security.users`, and mount "
        + "\(cluster.data.mount.value)/\(Certificate.directory)/ca.pem in its container"
    )
  }

  /// Reports each variable that was removed because it refers to a service that doesn't run on this node.
  static func reportDropped(
    _ variables: [Mapping.Entry],
    of entry: Mapping.Entry,
    _ diagnostics: inout Diagnostics
  ) {
    for variable in variables where variable.keyMark ?? variable.value.mark != nil {
      diagnostics.warning(
        .droppedVariable,
        "`\(variable.key)` is removed from service `\(entry.key)` "
          + "because the variable refers to a service that doesn't run on this node",
        at: variable.keyMark ?? variable.value.mark,
        help: "add the missing service to `services` in the profile, or change the variable"
      )
    }
  }

  /// Reports commands and multi-line variables that refer to a removed service.
  ///
  /// The commands and variables are left unchanged.
  static func reportCommands(
    of entry: Mapping.Entry,
    naming gone: Set<String>,
    _ diagnostics: inout Diagnostics
  ) {
    let service = entry.value.mapping ?? Mapping()
    let commands = ["command", "entrypoint"].compactMap { service[$0] }.flatMap { $0.sequence ?? [$0] }
    let settings = variables(of: service).entries.filter { $0.value.scalar?.text.includes("\n") ?? false }
    let texts = commands.map { ("the command", $0) } + settings.map { ("`\($0.key)`", $0.value) }
    guard let (what, text) = texts.first(where: { names(gone, in: $0.1.scalar?.text ?? "") }) else { return }
    diagnostics.warning(
      .goneHost,
      "\(what) of service `\(entry.key)` refers to a service that doesn't run on this node",
      at: text.mark ?? entry.keyMark,
      help: "add the missing service to `services` in the profile, or change \(what)"
    )
  }

  /// Warns about commands that create a topic with one replica.
  ///
  /// An explicit replication factor of 1 overrides the broker default, so losing one broker would lose the topic.
  static func reportSingleReplicaTopics(_ entry: Mapping.Entry, in cluster: Cluster, _ diagnostics: inout Diagnostics) {
    if cluster.nodes.count == 1 { return }
    let service = entry.value.mapping ?? Mapping()
    let command = resolvingDefaults(ServiceRecognition.command(of: service))
    let hasOneReplica = command.split(at: "--replication-factor").dropFirst().contains { rest in
      rest.utf8.drop { " =\"'".utf8.contains($0) }.prefix(while: \.isDigit).elementsEqual("1".utf8)
    }
    if !hasOneReplica { return }
    diagnostics.warning(
      .topicOfOneCopy,
      "service `\(entry.key)` creates a topic with replication factor 1, "
        + "but the cluster has \(cluster.nodes.count) brokers",
      at: (service.entry("command") ?? service.entry("entrypoint"))?.keyMark ?? entry.keyMark,
      help: "use `--replication-factor \(min(3, cluster.nodes.count))`"
    )
  }

  /// Reports that a third-party service will run on every node.
  ///
  /// If the service sets Compose's `profiles` key, warns instead that the service will not run at all.
  static func reportOnEveryNode(_ entry: Mapping.Entry, in cluster: Cluster, _ diagnostics: inout Diagnostics) {
    if let profiles = entry.value.mapping?.entry("profiles"), profiles.value.sequence?.isEmpty == false {
      diagnostics.warning(
        .serviceLeftOut,
        "service `\(entry.key)` in the compose file will not run on the nodes, because it sets `profiles`",
        at: profiles.keyMark,
        help: "to run the service, remove its `profiles` key"
      )
      return
    }
    // Skip one-off jobs that run Kafka's command-line tools, because they exit when they finish.
    if cluster.nodes.count == 1 || isJob(entry) { return }
    diagnostics.note(
      .onEveryNode,
      "a separate copy of service `\(entry.key)` will run on each of the \(cluster.nodes.count) nodes",
      at: entry.keyMark,
      help: "to run a single copy, move the service to `services` in the profile and choose its node with `on`"
    )
  }

  /// Whether a service is a one-off job that runs Kafka's command-line tools.
  private static func isJob(_ entry: Mapping.Entry) -> Bool {
    let service = entry.value.mapping ?? Mapping()
    return ["kafka-topics", "kafka-configs", "kafka-acls"].contains {
      ServiceRecognition.command(of: service).includes($0)
    }
  }
}
