import Catalog
import Diagnostics
import Services
import Text
import YAML

extension Diagnostic.ID {
  static let scriptNotExecutable: Self = .init("script-not-executable")
  static let scriptReboots: Self = .init("script-reboots")
  static let scriptUsesDataVolume: Self = .init("script-uses-data-volume")
}

/// Warns about the user's scripts and commands that were written for an instance without a broker, or that would not run.
struct ScriptRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    let cluster: Cluster = context.cluster
    for script in cluster.bootCommands {
      let commands: [ShellCommand] = ShellCommand.all(in: script.commandLine)
      if Self.usesDataVolume(commands, of: cluster) {
        diagnostics.warning(
          .scriptUsesDataVolume,
          "this script or command formats or mounts what may be the data volume, \(cluster.data.device) at \(cluster.data.mount.value). "
            + "It runs again on every new instance, where it can erase the broker's records",
          at: script.location,
          help:
            "remove those lines: the node formats and mounts the data volume itself. NVMe device names change between boots"
        )
      }
      if commands.contains(where: \.reboots) {
        diagnostics.warning(
          .scriptReboots,
          "this script or command reboots or stops the instance, which cancels your remaining scripts or commands",
          at: script.location,
          help: "remove that line, and prepare what needs a reboot in your own AMI (`instance.image`)"
        )
      }
      if commands.contains(where: { $0.writes(to: "/etc/docker/daemon.json") }) {
        diagnostics.warning(
          .dockerSettings,
          "this script or command writes /etc/docker/daemon.json, which the node writes too",
          at: script.location,
          help: "put that file under `cloud_config.write_files`, and `check` reports what it lacks"
        )
      }
    }
    checkMountPoint(in: cluster, into: &diagnostics)
    checkPermissions(in: cluster, into: &diagnostics)
  }

  private static func usesDataVolume(_ commands: [ShellCommand], of cluster: Cluster) -> Bool {
    let device: String = cluster.data.device.lowercased()
    let mount: String = cluster.data.mount.value.lowercased()
    var names: Set<String> = [device, device.bytewise.replacing("/sd", with: "/xvd"), mount, "\(mount)/"]
    func isDataVolume(_ word: String) -> Bool { names.contains(word) || word.bytewise.hasPrefix("/dev/nvme") }
    for command in commands {
      let words: [String] = command.words
      if command.formatsDisk || command.mounts, words.contains(where: isDataVolume) { return true }
      // A variable that the script computes may name any disk.
      if command.formatsDisk, words.contains(where: { $0.bytewise.hasPrefix("$") }),
        !words.contains(where: { $0 == "of" }),
        !words.contains(where: { $0.bytewise.hasPrefix("/") })
      {
        return true
      }
      // An assignment is two words. `${NAME}` is two as well, of which the second is the name.
      if words.count <= 3, let value: String = words.last, isDataVolume(value), let name: String = words.dropLast().last
      {
        names.formUnion([name, "$\(name)"])
      }
    }
    return false
  }

  /// The node doesn't mount the data volume over files, and scripts run before it tries.
  private func checkMountPoint(in cluster: Cluster, into diagnostics: inout DiagnosticCollector) {
    let mount: String = cluster.data.mount.value
    for (path, script) in cluster.ownFiles where Cluster.isBootScript(path) {
      guard ShellCommand.all(in: script.commandLine).contains(where: { $0.writes(to: "\(mount.lowercased())/") })
      else { continue }
      diagnostics.warning(
        .brokerCutOff,
        "this script writes below \(mount) before the data volume is mounted there, which keeps the broker from starting",
        at: script.location,
        help: "use another directory, or move that line to `cloud_config.runcmd`, which runs later"
      )
    }
  }

  /// cloud-init skips a script that is not executable (`runparts` in its subp.py).
  private func checkPermissions(in cluster: Cluster, into diagnostics: inout DiagnosticCollector) {
    let programs: Set<Substring> = Set(
      (cluster.cloudConfig["runcmd"]?.sequence ?? []).map { $0.commandLine.prefix(before: " ") }
    )
    let commands: [ShellCommand] = cluster.bootCommands.flatMap { ShellCommand.all(in: $0.commandLine) }
    if commands.flatMap(\.words).contains(where: { $0 == "chmod" }) { return }
    for file in cluster.cloudConfig["write_files"]?.sequence ?? [] {
      guard let node: YAMLNode = file.mapping?["path"], let path: String = node.scalar?.text,
        Cluster.isBootScript(path) || programs.contains(path[...])
      else { continue }
      let text: String = file.mapping?["permissions"]?.scalar?.text ?? "644"
      guard let mode = Int(text.removingPrefix("0o") ?? text[...], radix: 8), mode & 0o111 == 0 else { continue }
      diagnostics.warning(
        .scriptNotExecutable,
        "\(quoted(path)) is not executable, so it won't run",
        at: node.location,
        help: "add `permissions: '0755'`, or list the script's file under `scripts`"
      )
    }
  }
}
