package import Catalog
package import Platform
import Text

/// A read-only probe of a running cluster, made from outside it.
package enum Probe: Sendable, Hashable {
  /// Resolves a host name.
  case addresses(of: String)
  /// Opens a TCP connection.
  case connection(to: Endpoint)
  /// Requests cluster metadata from a listener.
  case metadata(from: Endpoint, SecurityProtocol)
  /// Fetches a URL.
  case page(String)
  /// Samples a broker's disk usage; `isRepeated` marks the second sample, which gives the growth rate.
  case disks(of: Endpoint, isRepeated: Bool)
  /// Requests some settings of a topic.
  case topicConfig(from: Endpoint, topic: String, settings: [String])
}

/// An external command that we run.
package struct Tool: Sendable, Equatable {
  package let name: String
  /// Installation instructions, shown if the command is missing.
  package let installation: String

  /// The kcat command, a Kafka client that is built on librdkafka and available in every distribution.
  package static let kcat = Tool(name: "kcat", installation: "run `sudo apt install kcat` or `brew install kcat`")
  package static let aws = Tool(name: "aws", installation: "see docs.aws.amazon.com/cli")
  package static let curl = Tool(name: "curl", installation: "run `sudo apt install curl` or `brew install curl`")
  #if canImport(Darwin)
    /// Queries the system resolver.
    package static let resolver = Tool(name: "dscacheutil", installation: "it comes with macOS")
  #else
    /// Queries the system resolver.
    package static let resolver = Tool(name: "getent", installation: "run `sudo apt install libc-bin`")
  #endif
}

extension Probe {
  /// The timeout for each probe, in seconds.
  ///
  /// This is generous, because a connection within a Region takes milliseconds.
  package static let timeoutSeconds = 5

  /// The time between the two usage samples that are taken of a nearly full disk, in seconds.
  package static let diskSampleInterval = 10

  /// The external command that performs the probe, or nil if we use a socket directly.
  ///
  /// `clientProperties` is the path of a librdkafka properties file for TLS or SASL listeners. Secrets stay in that
  /// file and are never passed as arguments.
  package func command(clientProperties: String?) -> (tool: Tool, arguments: [String])? {
    switch self {
    case .addresses(let host):
      #if canImport(Darwin)
        return (.resolver, ["-q", "host", "-a", "name", host])
      #else
        return (.resolver, ["ahosts", host])
      #endif
    case .connection, .disks, .topicConfig: return nil
    case .metadata(let endpoint, let securityProtocol):
      // Always pass `-F`. Otherwise kcat reads the user's own configuration file, which may be for another cluster.
      // Turn on debug logging, because librdkafka reports the cluster ID only in its debug log.
      let properties = securityProtocol == .plaintext ? nil : clientProperties
      return (
        .kcat,
        [
          "-F", properties ?? "/dev/null", "-X", "security.protocol=\(securityProtocol.rawValue.lowercased())",
          "-X", "log.thread.name=false", "-d", "metadata", "-m", "\(Self.timeoutSeconds - 1)", "-L", "-J",
          "-b", endpoint.text,
        ]
      )
    case .page(let url):
      // Bypass any proxy and connect directly, as Kafka clients do. Don't verify the server's certificate: the request
      // contains no secrets.
      return (
        .curl,
        (url.bytewise.hasPrefix("https:") ? ["--insecure"] : []) + [
          "--silent", "--show-error", "--noproxy", "*", "--max-time", "\(Self.timeoutSeconds - 1)",
          "--write-out", "\n%{http_code}", url,
        ]
      )
    }
  }
}
