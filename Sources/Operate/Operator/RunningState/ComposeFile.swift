import AWS
import State
import Text
import YAML

/// What a node's compose file shows of the state of its data.
struct ComposeFile {
  let text: String
  let document: YAMLNode
  private var services: Mapping { document["services"]?.mapping ?? Mapping() }

  /// A file that can't be read shows nothing.
  init(_ text: String) { (self.text, document) = (text, YAMLNode(parsing: text) ?? .null) }

  var hasBroker: Bool { services["broker"] != nil }
  /// As `sha256sum` on a node gives it.
  var hash: String { AcceptedHashes.hash(of: text.asUnixFile) }

  /// A variable of the broker, without its prefix `KAFKA_`.
  func setting(_ name: String) -> String? { services["broker"]?["environment", "KAFKA_\(name)"]?.scalar?.text }

  /// Each image that Compose certainly pulls under that name, with its platform or an empty string.
  var images: Set<[String]> {
    let all: [YAMLNode] = services.entries.map(\.value)
    let built: [String?] = all.filter { $0["build"] != nil }.map { $0["image"]?.text }
    return Set(
      all.compactMap { service in
        guard let image: String = service["image"]?.text, !image.bytewise.contains("$"), !built.contains(image),
          service["profiles"] == nil, service["pull_policy"]?.text != "never"
        else { return nil }
        return [image, service["platform"]?.text ?? ""]
      }
    )
  }

  /// The voters of ZooKeeper and KRaft, without their ports.
  ///
  /// A single one has no address either.
  var quorum: [String] { Self.quorum(in: text.lines) }

  /// Reads single lines, because a node may have sent only those.
  static func quorum(in lines: [String]) -> [String] {
    lines.filter(Pattern("ZOOKEEPER_SERVERS|QUORUM_VOTERS").matches)
      .compactMap { YAMLNode(parsing: $0)?.mapping?.entries.first?.value.text }.flatMap { list in
        let voters: [Substring] = list.bytewise.replacing(";", with: ",").bytewise.split(separator: ",")
        return voters.map { String($0.prefix(before: ":").prefix(before: voters.count > 1 ? ":" : "@")) }
      }
  }

  subscript(field: Requirements.Field) -> String? {
    switch field {
    case .release: releaseLine?.joined(by: ".")
    case .protocol:
      setting("INTER_BROKER_PROTOCOL_VERSION").flatMap(Self.line).flatMap { $0 == kafkaLine ? nil : $0.joined(by: ".") }
    case .metadata: setting("PROCESS_ROLES").map { $0 == "broker" ? "kraft-isolated" : "kraft-combined" } ?? "zookeeper"
    case .security: security
    case .quorum: setting("CONTROLLER_QUORUM_BOOTSTRAP_SERVERS").map { _ in "dynamic" }
    }
  }

  /// Nil for an image whose tag is no release.
  private var releaseLine: [Int]? {
    let parts: [Substring] = services["broker"]?.mapping?["image"]?.scalar?.text.bytewise.split(separator: ":") ?? []
    return parts.dropFirst().lazy.filter { $0.bytewise.split(separator: ".").count > 2 }.compactMap {
      Self.line(of: String($0))
    }.first
  }

  /// Releases 5, 6 and 7 contain Kafka 2.x, 2.(x + 6) and 3.x.
  ///
  /// Later ones have no protocol setting.
  private var kafkaLine: [Int]? { releaseLine.map { [$0[0] < 7 ? 2 : 3, $0[1] + ($0[0] == 6 ? 6 : 0)] } }

  /// The first two numbers of a version such as `3.6-IV2`.
  private static func line(of version: String) -> [Int]? {
    let numbers: [Int] = version.prefix(before: "-").bytewise.split(separator: ".").prefix(2).compactMap { Int($0) }
    return numbers.count == 2 ? numbers : nil
  }

  private var security: String {
    guard setting("SSL_KEYSTORE_LOCATION")?.bytewise.hasPrefix("/etc/kafka/secrets") == true else { return "off" }
    guard setting("SUPER_USERS")?.bytewise.contains("ANONYMOUS") == true else { return "on" }
    let protocols: [Substring] = setting("LISTENER_SECURITY_PROTOCOL_MAP")?.bytewise.split(separator: ",") ?? []
    return protocols.contains(where: "\(setting("INTER_BROKER_LISTENER_NAME") ?? ""):SSL".bytewise.elementsEqual)
      ? "plaintext-clients" : "plaintext-everybody"
  }
}
