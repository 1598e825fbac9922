import Findings
import Text
import Catalog
import Profile
import Services
import YAML

/// Builds the profile's custom services.
extension Resolver {
  /// The image, ports and volumes of a custom service; `CustomServiceRule` validates them.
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
}

extension Profile.OwnService.Volume {
  fileprivate var folder: ServiceFacts.Volume { ServiceFacts.Volume(directory: source, path: target.value) }
}
