import AWS
import Operations
import Platform
import Text

/// A user's credentials and client settings, which are saved below `secrets` in the output directory.
struct ClientFiles {
  static let javaName: String = "client.properties"
  static let librdkafkaName: String = "kcat.conf"
  /// What `pack_client_files` writes.
  ///
  /// Other settings, such as `plugin.library.paths`, could make a client run a node's code.
  private static let expectedSetting: String =
    #"^((bootstrap\.servers|security\.protocol|sasl\.(mechanism|username|password)|ssl\.(ca|certificate|key)\.location"#
    + #"|ssl\.truststore\.(type|certificates)|ssl\.keystore\.(type|key|certificate\.chain))="#
    + #"|sasl\.jaas\.config=org\.apache\.kafka\.common\.security\.(scram\.Scram|plain\.Plain)LoginModule )[^[:cntrl:]]*$"#

  private let user: String
  /// By file name.
  private var contents: [String: [UInt8]]

  static func directory(of user: String) -> String { "\(OutputDirectory.untracked)/\(user)" }

  /// The only names that are read or written, because a node creates the archive.
  private static func names(for user: String) -> [String] {
    ["ca.pem", "ca.jks", javaName, librdkafkaName, "\(user).pem"]
  }

  /// Fetches settings that Kafka has accepted.
  ///
  /// A changed password is stored only on the node where it was changed, so the other nodes are asked after `first`.
  static func fetch(of user: String, for servers: String, from first: Member, in inventory: Inventory, context: Context)
    throws -> ClientFiles
  {
    var errors: [String] = []
    for member in [first] + inventory.running.filter({ $0.id != first.id }) {
      let archive: ProcessResult = try context.nodes.call(
        .packClientFiles(user: user, servers: servers, of: context.cluster),
        on: member.instance
      )
      if archive.isSuccess { return try ClientFiles(of: user, inArchive: archive.output, effects: context.effects) }
      errors.append("Broker \(member.broker.map(String.init) ?? "without an ID"): \(archive.errorText.lastLine)")
    }
    context.console.log(errors.joined(separator: "\n"))
    guard context.cluster.clients.saslMechanism == "SCRAM-SHA-512",
      errors.contains(where: { $0.bytewise.contains("Kafka rejected") })
    else {
      throw Failure(
        "no node has working client settings for \(user), so nothing was saved. Fix the error shown above, then run this command again."
      )
    }
    throw Failure(
      "no node has a valid password for \(user), so nothing was saved. If it was changed on a broker that is down, start that broker. "
        + "Otherwise set a new one: \(context.script) shell \(first.broker ?? context.cluster.brokers[0]) sudo kafka-node users --password \(user)"
    )
  }

  /// Reads the members through a pipe, so that a link in the archive creates nothing.
  init(of user: String, inArchive archive: [UInt8], effects: Effects) throws {
    let listed: [String] = String(
      decoding: try effects.output(of: "tar", ["-t", "-f", "-"], input: archive),
      as: UTF8.self
    ).lines
    self.user = user
    contents = [:]
    for name in Self.names(for: user) where listed.contains(name) {
      contents[name] = try effects.output(of: "tar", ["-x", "-O", "-f", "-", "--", name], input: archive)
    }
    guard isComplete else { throw Failure("the node returned no client settings for \(user).") }
    guard
      (settings(in: Self.javaName) + settings(in: Self.librdkafkaName)).allSatisfy(
        Pattern(Self.expectedSetting).matches
      )
    else {
      throw Failure(
        "the node returned unexpected client settings for \(user), so nothing was saved. The node may be compromised."
      )
    }
  }

  /// Reads what `connect` has saved; nil if that is incomplete.
  init?(of user: String, savedIn directory: OutputDirectory) throws {
    self.user = user
    contents = [:]
    for name in Self.names(for: user) {
      contents[name] = try directory.contents(of: "\(Self.directory(of: user))/\(name)")
    }
    if !isComplete { return nil }
  }

  private var isComplete: Bool { [Self.javaName, Self.librdkafkaName].allSatisfy { contents[$0]?.isEmpty == false } }

  private func settings(in name: String) -> [String] { String(decoding: contents[name] ?? [], as: UTF8.self).lines }

  private mutating func write(_ lines: [String], to name: String) {
    contents[name] = Array(lines.map { "\($0)\n" }.joined().utf8)
  }

  /// Replaces the bootstrap servers in one of the settings files, and appends a setting.
  mutating func edit(_ name: String, servers: String, adding setting: String) {
    write(
      settings(in: name).map { $0.bytewise.hasPrefix("bootstrap.servers=") ? "bootstrap.servers=\(servers)" : $0 } + [
        setting
      ],
      to: name
    )
  }

  /// Adds spring.properties, in which the Java settings follow the `general` ones.
  mutating func addSpringSettings(_ general: String) {
    let java: [String] = settings(in: Self.javaName).filter { !$0.bytewise.hasPrefix("bootstrap.servers=") }
    // The registry's client reads its TLS settings only under its own prefix.
    let ofRegistry: [String] =
      general.bytewise.contains("=https://") ? java.filter { $0.bytewise.hasPrefix("ssl.") } : []
    write(
      [general] + (java + ofRegistry.map { "schema.registry.\($0)" }).map { "spring.kafka.properties.\($0)" },
      to: "spring.properties"
    )
  }

  /// Writes the files where git ignores them, and returns their directory.
  @discardableResult
  func save(in output: OutputDirectory, subdirectory: String? = nil) throws -> String {
    let directory: String = Self.directory(of: user) + (subdirectory.map { "/\($0)" } ?? "")
    for (name, bytes) in contents { try output.saveUntracked(bytes, as: "\(directory)/\(name)") }
    return output.path(of: directory)
  }
}

extension ClusterDescription.Clients {
  /// The user of this name, or else the first; nil if clients don't authenticate.
  func user(named name: String?) throws(Failure) -> User? {
    guard let name else { return users.first }
    if users.isEmpty { throw Failure("this cluster has no users. Anyone who can reach it has full access.") }
    guard let user: User = users.first(where: { $0.name == name }) else {
      throw Failure("unknown user \(name). The users are: \(users.map(\.name).joined(separator: " "))")
    }
    return user
  }
}
