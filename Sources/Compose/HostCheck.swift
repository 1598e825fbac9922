import Catalog
import Cluster
import Findings
import Services
import Text
import YAML

/// Finds files, devices, drivers and tools that a compose file expects but the nodes or their images don't have.
struct HostCheck: DiagnosticReporter {
  let cluster: Cluster
  let file: Mapping
  var diagnostics = Diagnostics()

  private let mount: String
  /// Every string in the profile's `cloud_config`.
  ///
  /// `cloud_config` can add files, commands and mounts to the nodes.
  private let cloudConfigTexts: [String]
  /// Whether the nodes use a custom AMI, which may contain anything.
  private let hasOwnImage: Bool

  init(cluster: Cluster, file: Mapping) {
    self.cluster = cluster
    self.file = file
    mount = cluster.data.mount.value
    cloudConfigTexts = Node(.mapping(cluster.cloudConfig)).texts
    hasOwnImage = cluster.launches.contains { $0.imageParameter == nil }
  }

  /// Checks one service; `written` is the user's definition, and `service` is the edited definition.
  mutating func check(_ written: Mapping.Entry, as service: Mapping) {
    checkVolumes(of: written.key, service)
    checkFiles(of: written.key, service)
    checkDrivers(of: written.key, service)
    checkImage(of: written, service)
  }

  // MARK: Paths

  /// System directories; every path under them is assumed to exist on the nodes.
  private static let folders = [
    "/bin", "/boot", "/dev", "/lib", "/lib64", "/proc", "/run", "/sbin", "/sys", "/usr/bin", "/usr/lib", "/usr/lib64",
    "/usr/share", "/var/lib/docker", "/var/log", "/var/run", "/etc/pki", "/etc/ssl", "/etc/kafka-node",
    "/opt/kafka-node",
  ]
  /// Paths that exist on every Linux distribution.
  ///
  /// Files and directories below these paths are not assumed to exist.
  private static let paths: Set = [
    "/", "/etc", "/etc/group", "/etc/hostname", "/etc/hosts", "/etc/localtime", "/etc/machine-id", "/etc/os-release",
    "/etc/passwd", "/etc/resolv.conf", "/etc/timezone", "/home", "/mnt", "/opt", "/root", "/srv", "/tmp", "/usr",
    "/usr/local", "/var", "/var/lib", "/var/tmp",
  ]

  /// Whether the Linux distribution, this program or the profile provides the path.
  private func isOnNode(_ path: String) -> Bool {
    let isKnown = Self.paths.contains(path) || (Self.folders + [mount]).contains { "\(path)/".begins(with: "\($0)/") }
    if isKnown { return true }
    // Assume that the path exists if `cloud_config` mentions it or a parent directory. A command such as `git clone`
    // creates a directory together with its contents.
    let names = path.split(at: "/")
    return (min(2, names.count)...max(2, names.count)).contains { count in
      let folder = "/" + names.prefix(count).joined(separator: "/")
      return cloudConfigTexts.contains { $0.includes(folder) }
    }
  }

  private mutating func checkVolumes(of service: String, _ settings: Mapping) {
    let isCoreService = Service.named(service)?.isCoreService == true
    for item in settings["volumes"]?.sequence ?? [] where item.mark != nil {
      guard let path = item.containerPath else { continue }
      let volume = item.namedVolume.flatMap { file["volumes"]?.mapping?[$0] }
      // A named volume can be backed by a host directory.
      let source = volume?.mapping?["driver_opts"]?.mapping?["device"]?.scalar?.text ?? item.hostPath
      if let source, source.begins(with: "/") || source.begins(with: "~") {
        let name = source.split(at: "/").last ?? ""
        // Guess whether the service expects the path to exist already. A read-only mount or a configuration file suggests that it does.
        let isGiven =
          item.isMountedReadOnly || name.includes(".") && !name.begins(with: ".")
          || ["/docker-entrypoint", "/etc/"].contains { path.begins(with: $0) }
        if isOnNode(source) { continue }
        if isCoreService || isGiven {
          report("`\(source)`", of: service, "Docker will mount an empty directory instead", at: item.mark)
        } else {
          warnAboutRootVolume("`\(source)`", path, of: service, name: String(name), at: item.mark)
        }
      } else if !isCoreService, !item.isMountedReadOnly {
        let name = item.namedVolume
        if let volume, !volume.isKeptByDocker { continue }
        if name == nil && item.hostPath != nil { continue }
        warnAboutRootVolume(
          name.map { "volume `\($0)`" } ?? "an anonymous volume",
          path,
          of: service,
          name: name,
          at: item.mark
        )
      }
    }
  }

  /// Warns that a service stores data on the root volume, for example in a Docker volume.
  ///
  /// The root volume is deleted when the instance is terminated.
  private mutating func warnAboutRootVolume(
    _ place: String,
    _ path: String,
    of service: String,
    name: String?,
    at mark: SourceMark?
  ) {
    let folder = name.map { $0 == service ? service : "\(service)-\($0)" } ?? service
    diagnostics.warning(
      .dataOnRootVolume,
      "service `\(service)` stores data in \(place), which is lost when the instance is replaced",
      at: mark,
      help:
        "mount a directory on the data volume instead: `\(mount)/\(folder):\(path)`. If the container doesn't run as root, "
        + "use `sudo chown` to make the container's user the owner of that directory"
    )
  }

  /// Checks `env_file`, secrets, configs and devices.
  private mutating func checkFiles(of service: String, _ settings: Mapping) {
    let variables = settings["env_file"].map { $0.sequence ?? [$0] } ?? []
    for item in variables where item.mapping?["required"]?.scalar?.type != .boolean(false) {
      let path = item.mapping?["path"] ?? item
      check(path, of: service, "Docker Compose will start none of the services")
    }
    for key in ["secrets", "configs"] {
      for item in settings[key]?.sequence ?? [] {
        guard let name = (item.mapping?["source"] ?? item).scalar?.text else { continue }
        if let path = file[key]?.mapping?[name]?.mapping?["file"] {
          check(path, of: service, "the container will not start")
        }
      }
    }
    for item in settings["devices"]?.sequence ?? [] {
      guard let path = item.scalar?.text.before(":"), !Self.devices.contains(String(path)) else { continue }
      report("device `\(path)`", of: service, "the container will not start", at: item.mark)
    }
  }

  /// Devices that exist on every instance type.
  private static let devices: Set = [
    "/dev/fuse", "/dev/kmsg", "/dev/net/tun", "/dev/null", "/dev/random", "/dev/urandom", "/dev/zero",
  ]

  private mutating func check(_ path: Node, of service: String, _ loss: String) {
    guard let text = path.scalar?.text, text.begins(with: "/") || text.begins(with: "~"), !isOnNode(text) else {
      return
    }
    report("`\(text)`", of: service, loss, at: path.mark)
  }

  private mutating func report(_ what: String, of service: String, _ loss: String, at mark: SourceMark?) {
    if mark == nil || hasOwnImage { return }
    diagnostics.warning(
      .notOnNode,
      "service `\(service)` needs \(what), which doesn't exist on the nodes, so \(loss)",
      at: mark,
      help: "create the path with `cloud_config` in the profile, or remove the path from the compose file"
    )
  }

  // MARK: Drivers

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

  private mutating func checkDrivers(of service: String, _ settings: Mapping) {
    let networks =
      settings["networks"]?.mapping?.entries.map(\.key) ?? settings["networks"]?.sequence?.compactMap {
        $0.scalar?.text
      } ?? []
    let volumes = (settings["volumes"]?.sequence ?? []).compactMap(\.namedVolume)
    let named = [("networks", networks.isEmpty ? ["default"] : networks), ("volumes", volumes)].flatMap { key, names in
      names.map { (key, "`\($0)` under `\(key)`", file[key]?.mapping?[$0]) }
    }
    let drivers = (named + [("logging", "its `logging`", settings["logging"])]).map { ($0, $1, $2?.mapping?["driver"]) }
    for (key, what, driver) in drivers + [("runtime", "its `runtime`", settings["runtime"])] {
      guard let driver, let name = driver.scalar?.text, Self.drivers[key]?.contains(name) == false else { continue }
      if cloudConfigTexts.contains(where: { $0.includes("docker plugin") || $0.includes(name) }) || hasOwnImage {
        continue
      }
      // The macvlan and ipvlan drivers fail because EC2 drops traffic for addresses that the instance doesn't own. The
      // overlay driver needs swarm mode, which is incompatible with Docker's `live-restore`.
      let need = Self.needs[name] ?? "a plug-in"
      diagnostics.warning(
        .notOnNode,
        "service `\(service)` will not start on the nodes: \(what) uses driver \(quoted(name)), which needs \(need)",
        at: driver.mark,
        help:
          Self.needs[name] == nil
          ? "remove the driver, or install the plug-in with `cloud_config` in the profile" : "remove the driver"
      )
    }
  }
}

extension Node {
  var leaves: [Node] {
    switch content {
    case .scalar: [self]
    case .sequence(let items): items.flatMap(\.leaves)
    case .mapping(let mapping): mapping.entries.flatMap(\.value.leaves)
    }
  }

  fileprivate var texts: [String] { leaves.compactMap { $0.scalar?.text } }

  /// Whether a named volume lives in Docker's data directory, with no custom driver, device or external source.
  fileprivate var isKeptByDocker: Bool {
    (mapping?.entries ?? []).allSatisfy { entry in
      ["name", "labels"].contains(entry.key) || entry.key == "driver" && entry.value.scalar?.text == "local"
    }
  }
}
