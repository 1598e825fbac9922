import Diagnostics
import Text
import Catalog
import Profile
import Services
import YAML

/// Builds the profile's custom services.
extension Resolver {
  /// The image, ports and volumes of a custom service; `CustomServiceRule` validates them.
  func customServiceFacts(_ settings: Profile.ServiceSettings) -> ServiceFacts {
    let own = settings.custom
    var service = CustomService(name: settings.name.value, image: settings.image?.value ?? "")
    service.ports = own.ports.map(port)
    service.volumes = own.volumes.filter { !$0.source.bytewise.hasPrefix("/") && $0.options.isEmpty }.map(\.directory)
    service.mounts = own.volumes.compactMap { mount($0) }
    service.files = own.files.map { ServiceFile(path: $0.path.value, content: $0.content) }
    service.hasHeap = settings.heap != nil
    service.settings = composeSettings(own)
    service.usesHostNetwork = own.usesHostNetwork
    return service.facts
  }

  func heapOption(_ settings: Profile.ServiceSettings) -> Located<Int>? {
    var values = settings.environment.map { (name: $0.name.value, text: $0.value.value) }
    values += settings.custom.files.map { ($0.path.value, $0.content) }
    values.append(("command", settings.custom.command?.text ?? ""))
    guard let size = HeapOption.size(in: values), size > settings.heap?.value ?? 0 else { return nil }
    return Located(size, at: settings.name.location)
  }

  private func port(_ port: Profile.CustomService.Port) -> CustomService.Port {
    func isOpen(_ audience: Profile.CustomService.Audience) -> Bool { port.openTo.contains { $0.value == audience } }
    var own = CustomService.Port(port: port.port.value, target: port.target, location: port.port.location)
    own.isForNodes = isOpen(.nodes)
    own.isForClients = isOpen(.clients)
    own.isForAdministrators = isOpen(.administrators)
    return own
  }

  private func composeSettings(_ own: Profile.CustomService) -> [(key: String, value: YAMLNode)] {
    let command: YAMLNode? =
      switch own.command {
      case .words(let words): YAMLNode(.sequence(words.map(text)))
      case .line(let line): text(line)
      case nil: nil
      }
    let settings: [(key: String, value: YAMLNode?)] = [
      ("command", command),
      ("user", own.user.map(text)),
      ("network_mode", own.usesHostNetwork ? "host" : nil),
      ("pid", own.usesHostProcesses ? "host" : nil),
      ("depends_on", own.dependsOn.isEmpty ? nil : YAMLNode(.sequence(own.dependsOn.map(text))).inFlow),
    ]
    return settings.compactMap { setting in setting.value.map { (setting.key, $0) } }
  }

  private func text(_ text: Located<String>) -> YAMLNode {
    YAMLNode.string(text.value.composeEscaped).withLocation(text.location)
  }

  /// Converts a custom service's volume to an item of Compose's `volumes` list.
  ///
  /// Returns nil for a directory on the data volume that has no mount options.
  private func mount(_ volume: Profile.CustomService.Volume) -> YAMLNode? {
    let isDirectory = !volume.source.bytewise.hasPrefix("/")
    if isDirectory && volume.options.isEmpty { return nil }
    let source = isDirectory ? "\(profile.data.mount.value)/\(volume.source)" : volume.source
    let options = volume.options.isEmpty ? "" : ":" + volume.options.joined(separator: ",")
    return YAMLNode.string("\(source):\(volume.target.value)\(options)").withLocation(volume.target.location)
  }
}

extension Profile.CustomService.Volume {
  fileprivate var directory: ServiceFacts.Volume { ServiceFacts.Volume(directory: source, path: target.value) }
}
