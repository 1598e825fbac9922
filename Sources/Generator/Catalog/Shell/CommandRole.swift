import Text

/// What a container's command does with an image of Confluent Platform.
package enum CommandRole: Sendable {
  case server
  /// MirrorMaker, a standalone Connect worker or a console client, none of which joins a group of servers.
  case client
  case unknown

  /// An empty command is the image's own, and `files` count only if the command names them.
  package init(command: String, files: [(path: String, content: String)]) {
    let scripts = files.filter { command.bytewise.contains($0.path.bytewise.split(separator: "/").last ?? "/") }
    let lines = ([command] + scripts.map(\.content)).flatMap(ConfigurationText.lines)
    func has(_ parts: String...) -> Bool { lines.contains { line in parts.contains { line.bytewise.contains($0) } } }
    if command.isEmpty
      || has(
        "docker/run",
        "docker/launch",
        "server-start",
        "registry-start",
        "rest-start",
        "connect-distributed",
        "kafka.Kafka",
        "ConnectDistributed"
      )
    {
      self = .server
    } else {
      self = has("mirror-maker", "MirrorMaker", "connect-standalone", "kafka-console-") ? .client : .unknown
    }
  }
}
