import Diagnostics
import Profile
import Text
package import YAML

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

  /// The user's own daemon.json, which replaces the generated one.
  package var dockerSettings: (file: YAMLNode, settings: Mapping)? {
    var ignored: DiagnosticCollector = DiagnosticCollector()
    return ownFiles.last { $0.path == "/etc/docker/daemon.json" }.map { path, content in
      (
        content,
        YAMLNode.parse(Source(name: path, text: content.scalar?.text ?? ""), into: &ignored)?.mapping ?? Mapping()
      )
    }
  }

  /// The CIDR blocks from which Docker takes its bridge and its networks.
  package var dockerRanges: [String] {
    guard let settings: Mapping = dockerSettings?.settings else { return [network.containers.range] }
    let pools: [YAMLNode?] = (settings["default-address-pools"]?.sequence ?? []).map { $0.mapping?["base"] }
    return ([settings["bip"]] + pools).compactMap {
      $0?.scalar.flatMap { AddressRange(containing: $0.text)?.description }
    }
  }

  /// Docker's default log driver on the nodes.
  package var logDriver: LogDriver { LogDriver(daemonSettings: dockerSettings?.settings) }

  /// Every string in the profile's `cloud_config`, which can add files, commands and mounts to the nodes.
  package var cloudConfigTexts: [String] { YAMLNode(.mapping(cloudConfig)).leaves.compactMap { $0.scalar?.text } }

  /// Whether the nodes use a custom AMI, which may contain anything.
  package var hasCustomAMI: Bool { nodeGroups.contains { $0.imageParameter == nil } }

  /// The user's scripts and commands that cloud-init runs, in order.
  var bootCommands: [YAMLNode] {
    ownFiles.filter { isBootScript($0.path) }.map(\.content) + (cloudConfig["runcmd"]?.sequence ?? [])
  }

  func isBootScript(_ path: String) -> Bool {
    path.bytewise.hasPrefix("/var/lib/cloud/scripts/") || isListedScript(path)
  }

  /// Whether a file in `write_files` comes from the profile's `scripts`.
  package func isListedScript(_ path: String) -> Bool {
    hasScripts && path.removingPrefix("\(Profile.CloudConfig.scriptDirectory)/")?.utf8.first?.isASCIIDigit == true
  }
}
