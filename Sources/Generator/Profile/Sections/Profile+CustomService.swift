package import Diagnostics
import Text
import YAML

extension Profile {
  /// The settings that only a custom service has.
  package struct CustomService: Sendable {
    /// Who may connect to a port.
    package enum Audience: String, Sendable, CaseIterable {
      /// The sources listed in `network.clients`.
      case clients
      /// The other nodes.
      case nodes
      /// The sources listed in `network.administrators`.
      case administrators
    }

    /// A port published on the instance.
    package struct Port: Sendable {
      /// The host port.
      package let port: Located<Int>
      /// The container port.
      package let target: Int
      /// Who may connect, in addition to the instance itself.
      package let openTo: [Located<Audience>]
    }

    /// A directory that is mounted into the container, either from the instance or from the data volume.
    package struct Volume: Sendable {
      /// An absolute path on the instance, or the name of a directory on the data volume.
      package let source: String
      /// The path in the container.
      package let target: Located<String>
      /// Mount options, such as `ro`.
      package let options: [String]

      /// Whether the mount is read-only.
      ///
      /// If both `ro` and `rw` are given, the last one wins (format/volume.go in github.com/compose-spec/compose-go).
      package var isReadOnly: Bool { options.last { ["ro", "rw"].contains($0) } == "ro" }
    }

    /// A file whose content is given in the profile.
    package struct File: Sendable {
      /// The path in the container.
      package let path: Located<String>
      package let content: String
    }

    /// Overrides the image's command, either as a list of arguments or as one string that Compose splits.
    package enum Command: Sendable {
      case words([Located<String>])
      case line(Located<String>)

      package var text: String {
        switch self {
        case .words(let words): words.map(\.value).joined(separator: " ")
        case .line(let line): line.value
        }
      }
    }

    package var ports: [Port] = []
    package var volumes: [Volume] = []
    package var files: [File] = []
    package var command: Command?
    /// The services that must start before this one.
    package var dependsOn: [Located<String>] = []
    package var user: Located<String>?
    /// Whether `network_mode` is `host`.
    package var usesHostNetwork = false
    /// Whether `pid` is `host`.
    package var usesHostProcesses = false
    /// Whether the profile sets `image`, even to an invalid value.
    package var hasImage: Bool = false
    /// The names and locations of the settings that the profile gives for this custom service.
    package var keys: [Located<String>] = []
  }
}

/// The only value allowed for `network_mode` and `pid`.
private enum Host: String, CaseIterable {
  case host
}

extension Schema {
  /// The keys that only a custom service accepts.
  static let customService: [Key] = [
    Key(
      "ports",
      .list(
        .either(
          ports,
          .mapping(customPort),
          wanted: "a port, or a mapping such as `{port: 9100, open_to: [administrators]}`"
        )
      ),
      example: "[9100]",
      description: "custom services only: ports to publish, by default on 127.0.0.1; see docs/services.md"
    ),
    Key(
      "volumes",
      .list(.text(.serviceVolume)),
      example: "['/:/host:ro,rslave']",
      description: """
        custom services only: mounts, as `SOURCE:TARGET` or `SOURCE:TARGET:ro`; the source is a path on the instance \
        or the name of a directory on the data volume
        """
    ),
    Key(
      "files",
      .mapping(Section([], others: Key("*", .content, description: "content of the file"), names: .containerPath)),
      example: "{/etc/proxy.conf: 'listen 80'}",
      description:
        "custom services only: files to mount read-only, by path in the container; their content is stored in the user-data"
    ),
    Key(
      "command",
      .either(.text(.multiline), .list(.text(.multiline)), wanted: "a string or a list of strings"),
      example: "['--path.rootfs=/host']",
      description: "custom services only: command to run",
      ifOmitted: "the image's default command"
    ),
    Key(
      "depends_on",
      .list(.text(nil)),
      example: "[broker]",
      description: "custom services only: services to start first"
    ),
    Key(
      "user",
      .text(.serviceUser),
      example: "'1000:1000'",
      description:
        "custom services only: user to run as, uid or uid:gid; directories on the data volume belong to `data.owner`",
      ifOmitted: "the image's default user"
    ),
    Key(
      "network_mode",
      .choice(of: Host.self),
      example: "host",
      description: "custom services only: `host` to use the instance's network, so that no port needs to be published",
      ifOmitted: "the node's Compose network"
    ),
    Key(
      "pid",
      .choice(of: Host.self),
      example: "host",
      description: "custom services only: `host` to share the instance's PID namespace",
      ifOmitted: "a private PID namespace"
    ),
  ]

  private static let customPort = Section([
    Key("port", ports, needed: "add a port, such as 9100", example: "9100", description: "port on the instance"),
    Key("target", ports, example: "80", description: "port in the container", ifOmitted: "`port`"),
    Key(
      "open_to",
      .list(.choice(of: Profile.CustomService.Audience.self)),
      example: "[administrators]",
      description:
        "who may connect from other machines: `clients`, `nodes`, `administrators`; the generated security group allows them",
      ifOmitted: "nobody"
    ),
  ])
}

extension Reader {
  /// Reads the settings that only a custom service has.
  mutating func customService(_ object: Object) -> Profile.CustomService {
    var own = Profile.CustomService()
    let names = Schema.customService.map(\.name)
    own.keys = object.mapping.entries.filter { names.contains($0.key) }.map { Located($0.key, at: $0.keyLocation) }
    own.hasImage = object.mapping["image"] != nil
    own.ports = (list("ports", in: object) ?? []).compactMap { port($0, in: object) }
    own.volumes = texts("volumes", in: object).map(Profile.CustomService.Volume.init)
    own.files = section("files", in: object).map { files(in: $0) } ?? []
    own.command = command(in: object)
    own.dependsOn = texts("depends_on", in: object)
    own.user = text("user", in: object)
    own.usesHostNetwork = choice("network_mode", in: object, as: Host.self) != nil
    own.usesHostProcesses = choice("pid", in: object, as: Host.self) != nil
    return own
  }

  private mutating func port(_ item: (node: YAMLNode, path: String), in object: Object) -> Profile.CustomService.Port? {
    if item.node.mapping == nil {
      guard item.node.scalar.map({ if case .integer = $0.type { true } else { false } }) == true else {
        reportWrongType(
          item.node,
          item.path,
          object.section["ports"].shape.item?.description ?? "",
          help: Self.help(forPort: item.node)
        )
        return nil
      }
      return integer(item.node, path: item.path, 1...65_535).map {
        Profile.CustomService.Port(port: $0, target: $0.value, openTo: [])
      }
    }
    guard let mapping = self.item(item, of: "ports", in: object) else { return nil }
    let port = integer("port", in: mapping)
    let target = integer("target", in: mapping)
    let openTo = texts("open_to", in: mapping).compactMap {
      choice($0, path: mapping.path(of: "open_to"), as: Profile.CustomService.Audience.self)
    }
    return port.map { Profile.CustomService.Port(port: $0, target: target?.value ?? $0.value, openTo: openTo) }
  }

  /// Translates Compose's short syntax, `[ADDRESS:]PORT[:TARGET][/PROTOCOL]`.
  private static func help(forPort node: YAMLNode) -> String {
    let text = node.scalar?.text ?? ""
    if text.bytewise.hasSuffix("/udp") { return "remove the port: only TCP ports can be published" }
    let words = text.prefix(before: "/").bytewise.split(separator: ":").suffix(2)
    guard let target = words.last.flatMap({ Int($0) }) else { return "list each port as a number" }
    let port = words.first.flatMap { Int($0) } ?? target
    return
      "write `{port: \(port)\(port == target ? "" : ", target: \(target)")}`, and add `open_to` if other machines must connect"
  }

  private mutating func files(in object: Object) -> [Profile.CustomService.File] {
    entries(of: object).compactMap { entry in
      let path = object.section.nameFormat.map { check(entry.name, $0, path: object.path) } ?? entry.name
      guard let path, let content = content(entry.value, path: entry.path) else { return nil }
      return Profile.CustomService.File(path: path, content: content)
    }
  }

  /// Reads a multi-line string, rejecting control characters that a terminal or YAML parser could misinterpret.
  private mutating func content(_ node: YAMLNode, path: String) -> String? {
    guard let scalar = node.scalar, scalar.type != .null else {
      reportWrongType(node, path, "a string", help: "write `|` and put the content on indented lines below it")
      return nil
    }
    if !scalar.text.hasControlCharacter(except: "\n\t") {
      warnAboutPrivateKey(node, path: path)
      return scalar.text
    }
    diagnostics.error(
      .controlCharacter,
      "`\(path)` contains a control character",
      at: node.location,
      help: "remove the character; line breaks and tabs are the only control characters allowed in file content"
    )
    return nil
  }

  private mutating func command(in object: Object) -> Profile.CustomService.Command? {
    guard let node = node("command", in: object) else { return nil }
    let path = object.path(of: "command")
    if node.sequence != nil { return .words(texts("command", in: object)) }
    if node.mapping != nil {
      reportWrongType(node, path, object.section["command"].shape.description)
      return nil
    }
    return string(node, path: path, format: .multiline).map { .line($0) }
  }
}

extension Profile.CustomService.Volume {
  /// Parses a volume mount that has already passed `StringFormat.serviceVolume`.
  fileprivate init(_ text: Located<String>) {
    let parts = text.value.bytewise.split(separator: ":").map(StringFormat.withoutTrailingSlash)
    source = parts[0]
    target = Located(parts[1], at: text.location)
    options = parts.count > 2 ? parts[2].bytewise.split(separator: ",").map(String.init) : []
  }
}
