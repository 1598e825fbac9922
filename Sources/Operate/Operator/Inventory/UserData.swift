import AWS
import Bootstrap
import Operations
import State
import Text

/// The user-data of an instance, which anyone may have written.
struct UserData: Sendable {
  private static let header: String = "# kafka-cloud-init: "

  /// The EC2 console encodes user-data.gz.base64 again, unless its checkbox is selected.
  enum SecondEncoding {
    case ofOneLine
    /// Where cloud-init removes a second encoding, it gives up at a line break (maybe_b64decode in its util.py).
    case withLineBreak
  }

  private let text: String
  private(set) var secondEncoding: SecondEncoding?

  init(_ text: String) { self.text = text.bytewise.replacing("\r", with: "") }

  init(base64: String) {
    let once: [UInt8] = decodedBase64(Array(base64.utf8)) ?? []
    let isEncoded: Bool = once.starts(with: "H4sI".utf8)
    let bytes: [UInt8] = isEncoded ? decodedBase64(once) ?? [] : once
    self.init(String(decoding: gunzipped(bytes) ?? bytes, as: UTF8.self))
    if isEncoded { secondEncoding = once.lines.count > 1 ? .withLineBreak : .ofOneLine }
  }

  func hasSameText(as other: UserData) -> Bool {
    text.withoutFinalLineBreaks.bytewise.elementsEqual(other.text.withoutFinalLineBreaks)
  }

  /// Whether any version of this program has written it, for any cluster.
  var isGenerated: Bool { text.lines.contains { $0.bytewise.hasPrefix(Self.header) } }

  /// The hash of all that only a new instance can change; nil if the header has none.
  var launchHash: String? {
    text.lines.dropFirst().first?.bytewise.split(separator: ", launch ").dropFirst().last.map(String.init)
  }

  /// Whether an instance of this type needs no replacement to be the broker of the rendered files.
  func isCurrent(for broker: Int, of cluster: ClusterDescription, onType type: String) -> Bool {
    let hashes: [String] =
      launchHash.map { [$0] } ?? [
        AcceptedHashes.missingHash,
        AcceptedHashes.launchHash(ofUnmarked: Array("\(text.withoutFinalLineBreaks)\n".utf8), instanceType: type),
      ]
    return hashes.contains { " \(cluster.launchHashes) ".bytewise.contains(" \(broker):\($0) ") }
  }

  /// Whether the boot calls AWS, or pulls an image from Amazon ECR.
  var needsRoleToBoot: Bool {
    let steps: String = "STEPS='packages (bundle|.*(claim|route53)) "
    return lines.contains(
      where: Pattern("^ *(\(steps)|AUTHORITY_PARAMETER='|(image: |COMPOSE_IMAGE=).*[.]dkr[.-]ecr)").matches
    )
  }

  /// The lines as they would be if no file were encoded.
  var lines: [String] {
    text.bytewise.split(separator: "\n").flatMap { Lineage.plainText(of: $0).lines }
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
    file(named: "docker-compose.yml", "broker-\(broker).yml").map(ComposeFile.init)
  }

  /// The first of these files of /etc/kafka-node; nil if it is missing or in the bundle.
  func file(named names: String...) -> String? {
    let starts: [String] = names.map { "- path: /etc/kafka-node/\($0)" }
    let entry: ArraySlice<String> = lines.drop { !starts.contains($0) }.dropFirst().prefix {
      $0.bytewise.hasPrefix(" ")
    }
    let content: [Substring] = entry.compactMap { $0.removingPrefix("    ") }
    return content.isEmpty ? nil : content.joined(separator: "\n")
  }

  /// The name of the bundle that it downloads.
  var bundle: String? {
    lines.lazy.compactMap { $0.withoutLeadingSpace.removingPrefix("BUNDLE='") }.first.map { String($0.dropLast()) }
  }

  /// The files that the launch hash leaves out, because a restart can update them.
  ///
  /// They may be in the bundle.
  var updatableFiles: [String] { entries.filter(Pattern(Self.updatable).matches) + (bundle.map { [$0] } ?? []) }

  private static let updatable: String = "^- path: [^\n]*(docker-compose[.]yml|broker-[0-9]+[.]yml|acls)\n"

  /// Its top-level keys and the items of its lists, each with its lines, and without the top-level comments.
  var entries: [String] {
    lines.reduce(into: []) { entries, line in
      if line.bytewise.hasPrefix("#") { return }
      if entries.isEmpty || !line.bytewise.hasPrefix(" ") { entries.append("") }
      entries[entries.count - 1] += "\(line)\n"
    }
  }
}

extension Context {
  func userData(of instance: ID<Instance>) throws -> UserData {
    try knownUserData.value(for: instance) { UserData(base64: try aws.encodedUserData(of: instance)) }
  }
}
