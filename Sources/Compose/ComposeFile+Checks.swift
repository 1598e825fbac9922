import Findings
import Text
import Catalog
import Cluster
import YAML

/// Checks that run on the user's compose file after this program has edited it.
extension ComposeFile {
  /// Reports host ports that are published twice.
  ///
  /// Also reports a port that is bound to a non-local address, because the generated security groups block that port.
  static func checkPorts(_ services: Mapping, _ diagnostics: inout Diagnostics) {
    var owners = PortOwners()
    if let ssh = PortMapping("22:22") { _ = owners.add(ssh, of: "sshd", at: nil) }
    for entry in services.entries {
      for item in entry.value.mapping?["ports"]?.sequence ?? [] {
        guard let port = PortMapping(item) else { continue }
        checkAddress(of: port, of: entry.key, at: item.mark, &diagnostics)
        guard let owner = owners.add(port, of: entry.key, at: item.mark) else { continue }
        let number = port.published ?? ""
        diagnostics.error(
          .portInUse,
          owner.service == entry.key
            ? "service `\(entry.key)` publishes port \(number) twice"
            : "services `\(owner.service)` and `\(entry.key)` both publish port \(number)",
          at: item.mark ?? owner.mark,
          help: "choose another port, or remove one of the services from the compose file "
            + "or from `services` in the profile"
        )
      }
    }
  }

  private static func checkAddress(
    of port: PortMapping,
    of service: String,
    at mark: SourceMark?,
    _ diagnostics: inout Diagnostics
  ) {
    guard let address = port.address, !port.isLocal else { return }
    diagnostics.warning(
      .openPort,
      "service `\(service)` publishes port \(port.published ?? port.target) on \(quoted(address)), but the generated "
        + "security groups don't allow traffic to that port",
      at: mark,
      help:
        "allow the port in your own security group, or remove the IP address from the port mapping so that the port is bound to localhost"
    )
  }

  /// Binds a published port to localhost if the compose file gives it no host address.
  ///
  /// For example, Confluent's sample files publish the JMX port without an address. After this edit, other hosts can
  /// reach only the ports that the profile opens.
  static func bindPortsToLocalhost(of service: inout Mapping) {
    guard let ports = service["ports"], let items = ports.sequence else { return }
    service["ports"] = ports.holding(.sequence(items.map { PortMapping($0)?.boundToLocalhost ?? $0 }))
  }

  /// Reports relative paths that may not exist on the node.
  ///
  /// Compose resolves relative paths against the checkout directory, and Docker mounts an empty directory in place of a
  /// missing path.
  static func checkPaths(
    of entry: Mapping.Entry,
    of file: Mapping,
    in cluster: Cluster,
    _ diagnostics: inout Diagnostics
  ) {
    let checkout = cluster.release.checkout
    guard cluster.checkout.repository == checkout.repository, cluster.checkout.directory == checkout.directory else {
      return
    }
    let service = entry.value.mapping
    let volumes = (service?["volumes"]?.sequence ?? []).map { $0.mapping?["source"] ?? $0 }
    let files = (service?["env_file"].map { $0.sequence ?? [$0] } ?? [])
      .filter { $0.mapping?["required"]?.scalar?.type != .boolean(false) }.map { $0.mapping?["path"] ?? $0 }
    // A build context with a colon is a URL, not a directory.
    let builds = [service?["build"].map { $0.mapping?["context"] ?? $0 }].compactMap(\.self)
      .filter { $0.scalar.map { !$0.text.includes(":") } ?? false }
    let contents = ["secrets", "configs"].flatMap { key in
      (service?[key]?.sequence ?? []).compactMap { item in
        (item.mapping?["source"] ?? item).scalar.flatMap { file[key]?.mapping?[$0.text]?.mapping?["file"] }
      }
    }
    func isRelative(_ path: Node) -> Bool { path.scalar.map { !$0.text.begins(with: "/") } ?? false }
    let relative =
      volumes.filter { $0.scalar?.text.begins(with: ".") ?? false }.map { ($0, false) }
      + files.filter(isRelative).map { ($0, true) } + (builds + contents).filter(isRelative).map { ($0, false) }
    for (path, blocksAllServices) in relative {
      let name = String((path.scalar?.text ?? "").before(":"))
      if name == ".env" || name == "./.env" {
        diagnostics.error(
          .nodesSecrets,
          "service `\(entry.key)` would read `.env`, which contains the node's passwords",
          at: path.mark,
          help: "move the variables to `environment`, or give the path of another file on the node"
        )
        continue
      }
      let message =
        "service `\(entry.key)` needs \(quoted(name)), "
        + "which may not exist in the checkout directory `\(checkout.directory)`"
      let help = "use an absolute path on the node, or set `checkout` to the repository that contains the path"
      if blocksAllServices {
        diagnostics.error(
          .relativePath,
          "\(message), so Docker Compose would start none of the services",
          at: path.mark,
          help: help
        )
      } else {
        diagnostics.warning(.relativePath, message, at: path.mark, help: help)
      }
    }
  }

  /// Reports `environment` entries that have a name but no value.
  ///
  /// Compose copies the value of such a variable from the shell that runs Compose. On a node, that shell doesn't have the variable.
  static func checkPassedVariables(of service: Mapping.Entry, known: [String], _ diagnostics: inout Diagnostics) {
    for variable in service.value.mapping?["environment"]?.mapping?.entries ?? [] {
      guard variable.value.scalar?.type == .null, let mark = variable.keyMark ?? variable.value.mark,
        !known.contains(variable.key)
      else { continue }
      diagnostics.error(
        .unsetVariable,
        "variable `\(variable.key)` is not set on the node",
        at: mark,
        help: "give the variable a value in the compose file, or remove it"
      )
    }
  }

  /// Reports references to unset variables.
  ///
  /// Compose would substitute an empty string. It would print a warning too, but only on the node, where the user is unlikely to see it.
  static func checkVariables(in node: Node, known: [String], _ diagnostics: inout Diagnostics) {
    switch node.content {
    case .mapping(let mapping):
      for entry in mapping.entries { checkVariables(in: entry.value, known: known, &diagnostics) }
    case .sequence(let items):
      for item in items { checkVariables(in: item, known: known, &diagnostics) }
    case .scalar(let scalar):
      // Skip values that this program generated, which have no source location.
      guard let mark = node.mark else { return }
      for name in unsetVariables(in: scalar.text) where !known.contains(name) {
        diagnostics.error(
          .unsetVariable,
          "variable `\(name)` is not set on the node",
          at: mark,
          help:
            "write the value in the compose file, or add a default such as `${\(name):-value}`; "
            + "for a literal dollar sign, write `$$`"
        )
      }
    }
  }
}
