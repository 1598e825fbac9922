import AWS
import Bootstrap
import State
import Text

/// The user-data of an instance, which anyone may have written.
struct UserData: Sendable {
  private static let header: String = "# kafka-cloud-init: "

  private let text: String

  init(_ text: String) { self.text = text }

  init(base64: String) {
    var bytes: [UInt8] = decodedBase64(Array(base64.utf8)) ?? []
    // The EC2 console encodes user-data.gz.base64 again, unless its checkbox is selected.
    if bytes.starts(with: "H4sI".utf8) { bytes = decodedBase64(bytes) ?? [] }
    self.init(String(decoding: gunzipped(bytes) ?? bytes, as: UTF8.self))
  }

  /// The lines as they would be if no file were encoded.
  private var lines: [String] {
    text.bytewise.replacing("\r", with: "").bytewise.split(separator: "\n").flatMap { Lineage.plainText(of: $0).lines }
  }

  /// What all forms of one user-data have in common.
  var hash: String { Lineage.hash(ofUserData: Array(text.utf8)) }

  /// Other teams' scripts can set a variable `CLUSTER` too, so that alone is no proof.
  func belongs(to cluster: String) -> Bool {
    let (name, lines): (String, [String]) = (Pattern.escaping(cluster), lines)
    let (title, setting): (Pattern, Pattern) = (
      Pattern("^\(Self.header).*broker.* of (cluster )?\(name)[,;] "), Pattern("^ *CLUSTER='?\(name)'?$")
    )
    return lines.contains(where: title.matches)
      || lines.contains(where: setting.matches) && lines.contains { $0.bytewise.contains("/etc/kafka-node/") }
  }

  var broker: Int? {
    lines.lazy.compactMap { $0.removingPrefix("\(Self.header)broker ").flatMap { Int($0.prefix(before: " of ")) } }
      .first
  }

  func mentions(anyOf hosts: [String]) -> Bool {
    lines.contains(
      where: Pattern("(^|[^a-z0-9.-])(\(hosts.map(Pattern.escaping).joined(separator: "|")))($|[^a-z0-9.-])").matches
    )
  }

  func containsSetting(_ name: String, _ value: String) -> Bool {
    text.bytewise.contains("\(name)=\(value.shellQuoted)")
  }

  /// Nil if the file is in the bundle.
  func composeFile(of broker: Int) -> ComposeFile? {
    let starts: [String] = ["docker-compose.yml", "broker-\(broker).yml"].map { "- path: /etc/kafka-node/\($0)" }
    let entry: [String] = lines.drop { !starts.contains($0) }.dropFirst().prefix { $0.bytewise.hasPrefix(" ") }.map(
      \.self
    )
    let content: [Substring] = entry.compactMap { $0.removingPrefix("    ") }
    return content.isEmpty ? nil : ComposeFile(content.joined(separator: "\n"))
  }
}

extension Context {
  func userData(of instance: ID<Instance>) throws -> UserData {
    UserData(base64: try aws.encodedUserData(of: instance))
  }
}
