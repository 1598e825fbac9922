import Operations
import Text

/// Tells the user how to connect through an open tunnel.
struct TunnelInstructions {
  typealias Login = (user: ClusterDescription.Clients.User, directory: String)

  /// With the default of 50 MB, a fetch from a backlog takes longer than the request timeout, so a Java consumer never gets a record.
  static let javaSetting: String = "fetch.max.bytes=4000000"
  /// librdkafka would also try ::1, but the Session Manager plugin listens only on 127.0.0.1.
  static let librdkafkaSetting: String = "broker.address.family=v4"

  let tunnel: ClusterDescription.Tunnel
  /// Nil if clients don't authenticate.
  let login: Login?
  let registryPort: LocalPort?
  let script: String

  var text: String {
    let paragraphs: [String] =
      ["The tunnel is open until you press Ctrl-C. It carries less than 1 MB/s per broker."] + settings + registry
      + test
    return "\n" + paragraphs.joined(separator: "\n\n")
  }

  private var settings: [String] {
    guard let login else {
      let servers: String = "bootstrap.servers=\(tunnel.bootstrapServers)"
      return [
        block("Java clients:", servers, Self.javaSetting),
        block("librdkafka clients (Python, Node.js, Go and .NET):", servers, Self.librdkafkaSetting),
      ]
    }
    let title: String =
      "The settings of user \(login.user.name) are in client.properties for Java, and in kcat.conf for librdkafka clients. Run clients in their directory:"
    let note: [String] = tunnel.librdkafkaNote.isEmpty ? [] : [tunnel.librdkafkaNote.lines.joined(separator: "\n")]
    return [block(title, "cd \(login.directory.shellQuotedIfNeeded)")] + note
  }

  private var registry: [String] {
    guard let port: Int = registryPort?.number else { return [] }
    let usage: String =
      tunnel.registry?.usesTLS == true
      ? "curl --cacert ca.pem --cert \(login?.user.name ?? "").pem https://localhost:\(port)/subjects"
      : "schema.registry.url=http://localhost:\(port)"
    return [block("Schema Registry:", usage)]
  }

  private var test: [String] {
    let kcat: String =
      login == nil ? "kcat -b \(tunnel.bootstrapServers) -X \(Self.librdkafkaSetting)" : "kcat -F kcat.conf"
    if login?.user.readsTestTopic == false {
      return [block("To test the tunnel, run this in another terminal:", "\(kcat) -L")]
    }
    return [
      block(
        "To write and read a record, run this in another terminal:",
        "echo hello | \(kcat) -t first -P",
        "\(kcat) -t first -C -e"
      )
    ]
      + (tunnel.createsTopicsOnUse ? [] : ["If the topic `first` does not exist yet, \(script) connect creates it."])
  }

  private func block(_ title: String, _ lines: String...) -> String {
    "\(title)\n\n" + lines.map { "    \($0)" }.joined(separator: "\n")
  }
}
