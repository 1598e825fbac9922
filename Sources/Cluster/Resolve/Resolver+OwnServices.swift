import Findings
import Text
import Catalog
import Profile
import Services
import YAML

/// Builds the profile's custom services and checks them against the rest of the cluster.
extension Resolver {
  /// The image, ports and volumes of a custom service; `checkOwn` validates them.
  func ownFacts(_ settings: Profile.ServiceSettings) -> ServiceFacts {
    let own = settings.own
    var service = OwnService(name: settings.name.value, image: settings.image?.value ?? "")
    service.ports = own.ports.map(port)
    service.volumes = own.volumes.filter { !$0.source.begins(with: "/") && $0.options.isEmpty }.map(\.folder)
    service.mounts = own.volumes.compactMap { mount($0) }
    service.files = own.files.map { ServiceFile(path: $0.path.value, content: $0.content) }
    service.hasHeap = settings.heap != nil
    service.settings = composeSettings(own)
    service.usesHostNetwork = own.usesHostNetwork
    return service.facts
  }

  /// Checks a custom service without regard to other services.
  mutating func checkOwn(_ settings: Profile.ServiceSettings) {
    let name = settings.name.value
    if !NameRule.service.allows(name) {
      diagnostics.error(
        NameRule.service.id,
        "invalid \(NameRule.service.noun) \(quoted(name))",
        at: settings.name.mark,
        help: NameRule.service.help
      )
    }
    checkTargets(settings.own, of: name)
    for volume in settings.own.volumes {
      if volume.source.begins(with: "/") { checkSource(volume, of: name) } else { checkDirectory(volume, of: name) }
    }
  }

  private func port(_ port: Profile.OwnService.Port) -> OwnService.Port {
    func isOpen(_ audience: Profile.OwnService.Audience) -> Bool { port.openTo.contains { $0.value == audience } }
    var own = OwnService.Port(port: port.port.value, target: port.target, mark: port.port.mark)
    own.isForNodes = isOpen(.nodes)
    own.isForClients = isOpen(.clients)
    own.isForAdministrators = isOpen(.administrators)
    return own
  }

  private func composeSettings(_ own: Profile.OwnService) -> [(key: String, value: Node)] {
    let command: Node? =
      switch own.command {
      case .words(let words): Node(.sequence(words.map(text)))
      case .line(let line): text(line)
      case nil: nil
      }
    let settings: [(key: String, value: Node?)] = [
      ("command", command),
      ("user", own.user.map(text)),
      ("network_mode", own.usesHostNetwork ? "host" : nil),
      ("pid", own.usesHostProcesses ? "host" : nil),
      ("depends_on", own.dependsOn.isEmpty ? nil : Node(.sequence(own.dependsOn.map(text))).inFlow),
    ]
    return settings.compactMap { setting in setting.value.map { (setting.key, $0) } }
  }

  private func text(_ text: Sourced<String>) -> Node { Node.string(text.value.composeText).marked(text.mark) }

  // MARK: Volumes and files

  /// Converts a custom service's volume to an item of Compose's `volumes` list.
  ///
  /// Returns nil for a directory on the data volume that has no mount options.
  private func mount(_ volume: Profile.OwnService.Volume) -> Node? {
    let isFolder = !volume.source.begins(with: "/")
    if isFolder && volume.options.isEmpty { return nil }
    let source = isFolder ? "\(profile.data.mount.value)/\(volume.source)" : volume.source
    let options = volume.options.isEmpty ? "" : ":" + volume.options.joined(separator: ",")
    return Node.string("\(source):\(volume.target.value)\(options)").marked(volume.target.mark)
  }

  /// Checks that no container path is mounted twice.
  private mutating func checkTargets(_ own: Profile.OwnService, of name: String) {
    var taken: [String: SourceMark?] = [:]
    for target in own.volumes.map(\.target) + own.files.map(\.path) {
      if let earlier = taken[target.value] {
        diagnostics.error(
          .duplicatePath,
          "service `\(name)` has two mounts at `\(target.value)`",
          at: target.mark,
          notes: [Diagnostic.Note("the first mount is here", at: earlier)]
        )
      }
      taken[target.value] = target.mark
    }
    for (path, file) in nestedFilePaths(own.files.map(\.path)) {
      diagnostics.error(
        .duplicatePath,
        "service `\(name)` cannot have a file at `\(path.value)`, because `\(file.value)` is a file, not a directory",
        at: path.mark,
        notes: [Diagnostic.Note("the other file is defined here", at: file.mark)]
      )
    }
  }

  /// Checks that a custom service has no write access to the broker's data.
  private mutating func checkSource(_ volume: Profile.OwnService.Volume, of name: String) {
    let mount = profile.data.mount.value
    let source = volume.source == "/" ? "" : volume.source
    let holdsData = "\(mount)/".begins(with: "\(source)/") || source.begins(with: "\(mount)/")
    if volume.isReadOnly || !holdsData {
      if profile.security != nil {
        diagnostics.warnAboutKeys(in: volume.source, of: name, mount: mount, at: volume.target.mark)
      }
      return
    }
    diagnostics.error(
      .dataMountedForWriting,
      "service `\(name)` could write to \(quoted(volume.source)), which holds the broker's data",
      at: volume.target.mark,
      help: "add `:ro`, or give the service its own directory on the data volume, such as "
        + "`\(name)-data:\(volume.target.value)`"
    )
  }

  /// Rejects a custom service that uses the data directory of a built-in service.
  private mutating func checkDirectory(_ volume: Profile.OwnService.Volume, of name: String) {
    let owner = Service.all.first { service in
      service.facts(release)?.volumes.contains { $0.directory == volume.source } == true
    }
    guard let owner else { return }
    diagnostics.error(
      .folderInUse,
      "directory `\(volume.source)` on the data volume is reserved for `\(owner.name)`",
      at: volume.target.mark,
      help: "choose another name, such as `\(name)-data`"
    )
  }

  // MARK: Conflicts with the rest of the cluster

  /// Checks the custom services against the other services and the nodes.
  mutating func checkOwnServices(_ services: [PlacedService], on nodes: [ClusterNode]) {
    let own = services.filter(\.facts.service.isOwn)
    if own.isEmpty { return }
    let settings = Dictionary((profile.services ?? []).map { ($0.name.value, $0) }) { first, _ in first }
    let ports = settings.mapValues { $0.own.ports.map(\.port.value) }
    for placed in own {
      guard let settings = settings[placed.facts.service.name] else { continue }
      checkName(settings.name, nodes)
      checkDependencies(settings, services)
      checkPorts(settings, placed, services, ports, nodes)
    }
    checkDependencyCycles(own.compactMap { settings[$0.facts.service.name] })
  }

  /// Checks that a service name differs from every node's host name, because a container could not tell the two apart.
  private mutating func checkName(_ name: Sourced<String>, _ nodes: [ClusterNode]) {
    let isHost = nodes.contains { $0.host.lowercased() == name.value }
    let isAdvertised = profile.listeners.contains { $0.advertise.value == .name(name.value) }
    guard isHost || isAdvertised else { return }
    diagnostics.error(
      .serviceName,
      "service name `\(name.value)` is also a node's host name, so containers could not tell them apart",
      at: name.mark,
      help: "choose another name for the service"
    )
  }

  private mutating func checkDependencies(_ settings: Profile.ServiceSettings, _ services: [PlacedService]) {
    let names = services.map(\.facts.service.name).filter { $0 != settings.name.value }
    for other in settings.own.dependsOn where !names.contains(other.value) {
      if other.value == settings.name.value {
        let message = "service `\(other.value)` cannot depend on itself"
        diagnostics.error(.circleOfDependencies, message, at: other.mark, help: "remove the entry")
        continue
      }
      let meant = diagnostics.nearest(to: other.value, in: names, at: other.mark)
      diagnostics.error(
        .unknownDependency,
        "service `\(settings.name.value)` depends on unknown service \(quoted(other.value))",
        at: other.mark,
        help: meant.map { "did you mean `\($0)`?" } ?? "use \(listed(names.map { "`\($0)`" }, "or"))"
      )
    }
  }

  /// Reports dependency cycles, because Compose refuses to start services in a cycle.
  private mutating func checkDependencyCycles(_ own: [Profile.ServiceSettings]) {
    let needs = Dictionary(own.map { ($0.name.value, $0.own.dependsOn) }) { first, _ in first }
    // Repeatedly remove services whose dependencies can all start. The remaining services are blocked by a cycle.
    var started: Set<String> = []
    var waiting = needs
    while let next = waiting.first(where: {
      $0.value.allSatisfy { needs[$0.value] == nil || started.contains($0.value) }
    }) {
      started.insert(next.key)
      waiting[next.key] = nil
    }
    guard let first = own.map(\.name.value).first(where: { waiting[$0] != nil }) else { return }
    let other = waiting[first]?.first { waiting[$0.value] != nil }
    if other?.value == first { return }
    diagnostics.error(
      .circleOfDependencies,
      "service `\(first)` depends on `\(other?.value ?? "")`, whose `depends_on` entries lead to a dependency cycle",
      at: other?.mark,
      help: "remove one of the `depends_on` entries"
    )
  }

  /// Checks that no port on an instance is used twice.
  private mutating func checkPorts(
    _ settings: Profile.ServiceSettings,
    _ placed: PlacedService,
    _ services: [PlacedService],
    _ portsOfOwn: [String: [Int]],
    _ nodes: [ClusterNode]
  ) {
    let own = settings.own
    var owners = [22: "sshd"]
    for listener in controllerListeners { owners[listener.port] = Service.controller.name }
    for port in portsOfMetrics { owners[port] = "`metrics`" }
    for listener in profile.listeners { owners[listener.port.value] = "listener `\(listener.name.value)`" }
    let mine = nodes.filter(placed.runs(on:))
    for other in services where mine.contains(where: other.runs(on:)) {
      let name = other.facts.service.name
      if name == settings.name.value { break }
      let ports = other.facts.ports(hasCertificatePorts: isFullySecured && release.hasCertificatePorts)
      for port in (other.facts.service == .broker ? [] : ports) + (portsOfOwn[name] ?? []) {
        owners[port] = "service `\(name)`"
      }
    }
    for port in own.ports {
      if let owner = owners[port.port.value] {
        diagnostics.error(
          .portInUse,
          "port \(port.port.value) of service `\(settings.name.value)` is already used by \(owner)",
          at: port.port.mark,
          help: own.usesHostNetwork
            ? "configure the service to use another port" : "choose another `port`; `target` can stay the same"
        )
      }
      owners[port.port.value] = "service `\(settings.name.value)`"
      if own.usesHostNetwork && port.target != port.port.value {
        diagnostics.error(
          .noTarget,
          "service `\(settings.name.value)` uses the host network, so its ports cannot be remapped",
          at: port.port.mark,
          help: "remove `target`, and set `port` to the port that the service listens on"
        )
      }
    }
  }
}

extension Profile.OwnService.Volume {
  fileprivate var folder: ServiceFacts.Volume { ServiceFacts.Volume(directory: source, path: target.value) }
}
