import Diagnostics
import Profile
import Text
import YAML

/// Lookups in the profile's `cloud_config`.
extension Cluster {
  /// The entries at a path such as `users.name`, which continues in each item of a list.
  func cloudConfigEntries(at path: String) -> [Mapping.Entry] {
    if cloudConfig.entries.isEmpty { return [] }
    let root = Mapping.Entry(key: "", value: YAMLNode(.mapping(cloudConfig)))
    return path.bytewise.split(separator: ".").reduce([root]) { entries, key in
      entries.flatMap { $0.value.sequence ?? [$0.value] }.compactMap { $0.mapping?.entry(String(key)) }
    }
  }

  /// The path and the content of each file in `write_files`.
  var ownFiles: [(path: String, content: YAMLNode)] {
    (cloudConfig["write_files"]?.sequence ?? []).compactMap { file in
      file.mapping?["content"].map { (file.mapping?["path"]?.scalar?.text ?? "", $0) }
    }
  }

  /// The user's scripts and commands that cloud-init runs, in order.
  var bootCommands: [YAMLNode] {
    ownFiles.filter { Self.isBootScript($0.path) }.map(\.content) + (cloudConfig["runcmd"]?.sequence ?? [])
  }

  static func isBootScript(_ path: String) -> Bool {
    ["/var/lib/cloud/scripts/", "\(scriptDirectory)/"].contains(where: path.bytewise.hasPrefix)
  }

  package static let scriptDirectory: String = Profile.CloudConfig.scriptDirectory

  /// Whether the profile lists `scripts`.
  package var hasScripts: Bool { ownFiles.contains { $0.path.bytewise.hasPrefix("\(Self.scriptDirectory)/") } }
}
