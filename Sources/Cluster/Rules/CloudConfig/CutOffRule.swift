import Catalog
import Diagnostics
import Text
import YAML

extension Diagnostic.ID { static let brokerCutOff: Self = .init("broker-cut-off") }

/// Warns about settings in `cloud_config` that keep the broker from starting, or clients from reaching it.
///
/// Docker forwards a published port to its container with its own firewall rules (Docker manual, "Packet filtering and firewalls").
struct CutOffRule: Rule {
  func check(_ context: Resolution, into diagnostics: inout DiagnosticCollector) {
    let cluster = context.cluster
    func warn(_ effect: String, at location: SourceRange?, help: String) {
      let subject: String = cluster.hasScripts ? "a script or `cloud_config`" : "`cloud_config`"
      diagnostics.warning(.brokerCutOff, "\(subject) \(effect)", at: location, help: help)
    }
    for node in cluster.ownFiles.map(\.content) + (cluster.cloudConfig["runcmd"]?.sequence ?? []) {
      for command in ShellCommand.all(in: node.commandLine) {
        if let (effect, help) = Self.effect(of: command.words) { warn(effect, at: node.location, help: help) }
      }
    }
    for entry in ["ca_certs.remove_defaults", "ca-certs.remove-defaults"].flatMap(cluster.cloudConfigEntries)
    where entry.value.scalar?.type == .boolean(true) {
      warn(
        "removes the CAs that the node needs to pull images and to call AWS",
        at: entry.keyLocation,
        help: "remove this key, unless `trusted` covers those servers"
      )
    }
    for entry in cluster.cloudConfigEntries(at: "launch-index") {
      warn(
        "makes cloud-init skip the whole user-data on instances with another launch index",
        at: entry.keyLocation,
        help: "remove this key"
      )
    }
  }

  private static let forwardingSettings = ["ip_forward", "conf.all.forwarding", "conf.default.forwarding"].map {
    "net.ipv4.\($0)"
  }

  /// What a command, or a line of a configuration file, does to the broker.
  private static func effect(of words: [String]) -> (effect: String, help: String)? {
    func has(_ candidates: String...) -> Bool { candidates.contains(where: words.contains) }
    func has(_ first: [String], then second: [String]) -> Bool {
      zip(words, words.dropFirst()).contains { first.contains($0) && second.contains($1) }
    }
    // sysctl accepts slashes in place of dots.
    let setting = words.firstIndex { word in
      forwardingSettings.contains { word.bytewise.replacing("/", with: ".").bytewise.hasSuffix($0) }
    }
    if let setting, words.dropFirst(setting + 1).first == "0" || has(["echo"], then: ["0"]) {
      return (
        "turns IP forwarding off, so nothing can reach the broker's container", "remove the setting, or set it to 1"
      )
    }
    if has(["flush"], then: ["ruleset"]) || has("iptables") && ["-f", "--flush"].contains(words.last) {
      return (
        "deletes the firewall rules with which Docker publishes the broker's ports",
        "flush only your own chains or tables"
      )
    }
    if has(["install", "blacklist"], then: ["overlay", "overlayfs", "bridge", "br_netfilter", "veth", "xfs"]) {
      return ("disables a kernel module that Docker or the data volume needs", "leave that module enabled")
    }
    if has("systemctl"), has("disable", "mask"),
      words.contains(where: { ["docker", "containerd", "kafka-node"].contains($0.prefix(before: ".service")) })
    {
      return ("disables a systemd unit that runs the broker", "remove the command")
    }
    return nil
  }
}
