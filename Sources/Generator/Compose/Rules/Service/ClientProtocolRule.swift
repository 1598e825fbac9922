import Catalog
import Cluster
import Diagnostics
import Services
import Text
import YAML

/// Finds a service that expects TLS or SASL from a plaintext listener, as after its address in the compose file was rewritten.
struct ClientProtocolRule: Rule {
  func check(_ context: EditedService, into diagnostics: inout DiagnosticCollector) {
    if context.isOnEarlierNode || context.placed?.facts.service.isCoreService == true || !context.isEnabled { return }
    let protocols: [ServiceValue] = context.userVariables.filter {
      $0.name.lowercaseLetters.bytewise.hasSuffix("securityprotocol")
        && ["SSL", "SASL_SSL", "SASL_PLAINTEXT"].contains($0.text.uppercased())
    }
    if protocols.isEmpty { return }
    let servers: [Mapping.Entry] = (context.result["environment"]?.mapping?.entries ?? []).filter { entry in
      ["BOOTSTRAP", "BROKERS"].contains(where: entry.key.uppercased().bytewise.contains)
    }
    let plaintextPorts: [Int] = context.cluster.listeners.filter { $0.securityProtocol.value == .plaintext }.map(
      \.port.value
    )
    for variable in protocols.prefix(DiagnosticCollector.limit) {
      guard let text: String = Self.servers(of: variable, among: servers)?.value.scalar?.text,
        let address = ComposeFile.addresses(in: text[...]).first, address.host == Service.broker.name,
        plaintextPorts.contains(address.port)
      else { continue }
      diagnostics.append(
        Diagnostic(
          context.isBuiltIn ? .warning : .note,
          .listenerProtocol,
          "service `\(context.name)` can't connect: \(quoted(variable.name)) is \(variable.text), but "
            + "`\(address.host):\(address.port)` is a PLAINTEXT listener",
          at: variable.location,
          help: "remove the variable" + (context.isBuiltIn ? ", or add `security: {}` to the profile" : "")
        )
      )
    }
  }

  /// A service can have several clients, and each client's variables share a prefix.
  private static func servers(of variable: ServiceValue, among candidates: [Mapping.Entry]) -> Mapping.Entry? {
    func prefix(_ candidate: Mapping.Entry) -> Substring {
      candidate.key.uppercased().prefix(before: "BOOTSTRAP").prefix(before: "BROKERS")
    }
    return candidates.filter { variable.name.uppercased().bytewise.hasPrefix(prefix($0)) }
      .max { prefix($0).utf8.count < prefix($1).utf8.count }
  }
}
