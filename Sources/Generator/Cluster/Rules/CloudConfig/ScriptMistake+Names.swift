import Diagnostics
import Services
import Text

/// The lines that override how the nodes resolve each other.
extension ScriptMistake {
  static func nameResolution(in cluster: Cluster) -> [ScriptMistake] {
    cluster.resolvesPeersByDNS ? [publicResolver(in: cluster), fixedAddress(in: cluster)] : []
  }

  /// A private server is accepted, because a company's resolver may forward the zone.
  static func publicResolver(in cluster: Cluster) -> ScriptMistake {
    // The settings of resolv.conf(5), resolved.conf(5), dhclient.conf(5), resolvectl(1) and dockerd.
    let setting: Pattern = Pattern("nameserver |(^|[\"' n/]|--)DNS[= ]|domain-name-servers ")
    let appends: Pattern = Pattern("(>>|tee -a) *[^ ]*/resolv[.]conf")
    let file: Pattern = Pattern("resolv|dhclient|dockerd")
    return ScriptMistake(
      id: .brokerCutOff,
      effect: "selects a public DNS server, which "
        + (cluster.hasPrivateHostNames
          ? "doesn't know the brokers' host names, so they can't reach each other"
          : "finds the other brokers only if their host names are public"),
      help: "remove the server: the VPC's resolver knows public names too",
      severity: cluster.hasPrivateHostNames ? .warning : .note,
      search: { text in
        guard ([text.path] + text.code.joined()).contains(where: file.matches) else { return [] }
        // A later server is asked only if the first doesn't answer.
        let first: (offset: Int, element: String?)? = text.code.lazy.map {
          $0.first { setting.matches($0) && !appends.matches($0) }.flatMap(firstAddress)
        }.enumerated().first { $0.element != nil }
        return first?.element.map(Network.isPublic) == true ? [first?.offset ?? 0] : []
      }
    )
  }

  private static func firstAddress(in line: String) -> String? {
    line.utf8.split { !$0.isASCIIDigit && $0 != UInt8(ascii: ".") }.map { String(Substring($0)) }.first {
      $0.bytewise.split(separator: ".").count == 4
    }
  }

  private static func fixedAddress(in cluster: Cluster) -> ScriptMistake {
    let hosts: Set<String> = Set(cluster.nodes.map { $0.host.lowercased() })
    return ScriptMistake(
      id: .brokerCutOff,
      effect: "gives a broker's host name a fixed address in /etc/hosts, but that address changes with the instance",
      help: "remove it, and use `route53`, or give each node an `address`",
      severity: cluster.hostedZone == nil ? .note : .warning,
      search: { text in
        text.lines.indices.filter { index in
          let line: UserText.Line = text.lines[index]
          let isInHosts: Bool = [text.path, line.hereDocumentCommand ?? line.text].contains {
            $0.bytewise.contains("/etc/hosts")
          }
          return isInHosts
            && text.code[index].contains { code in
              firstAddress(in: code) != nil
                && code.lowercased().utf8.split { " \"'\\".utf8.contains($0) }.contains {
                  hosts.contains(String(Substring($0)))
                }
            }
        }
      }
    )
  }
}
