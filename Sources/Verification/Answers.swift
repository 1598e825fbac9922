import Findings
import Text
import YAML

/// The result of a TCP connection attempt.
package enum Connection: Sendable, Equatable {
  case open
  /// The host is reachable, but nothing is listening on the port.
  case refused
  /// The attempt timed out.
  case silent
  /// The attempt failed for another reason; the value is the operating system's error message.
  case failed(String)

  /// The result as shown in the report.
  var text: String {
    switch self {
    case .open: "open"
    case .refused: "refused"
    case .silent: "no answer"
    case .failed(let reason): reason
    }
  }
}

/// The output and exit status of an external command.
package struct Reply: Sendable {
  /// The exit status, or nil if the command timed out and was killed.
  package let status: Int32?
  /// Standard output.
  package let output: [UInt8]
  /// Standard error.
  package let errors: [UInt8]

  package init(status: Int32?, output: [UInt8], errors: [UInt8]) {
    self.status = status
    self.output = output
    self.errors = errors
  }
}

/// The result of an HTTP request.
struct Page {
  /// The status code, or nil if there was no response.
  let status: Int?
  /// The body, if it is JSON.
  let body: Node?
  /// The result as shown in the report.
  let text: String
}

/// The results collected so far from a running cluster.
package struct Answers: Sendable {
  private(set) var addresses: [String: [String]] = [:]
  private(set) var connections: [Endpoint: Connection] = [:]
  private(set) var metadata: [Endpoint: Result<ClusterMetadata, MetadataError>] = [:]
  private(set) var pages: [String: Page] = [:]
  /// Up to two disk usage samples from each broker, with nil for a request that failed.
  private(set) var disks: [Endpoint: [LogDirectories?]] = [:]
  /// The settings of each topic, with nil for a failed request.
  private(set) var topicConfigs: [String: TopicConfig?] = [:]

  package init() {}

  package mutating func take(_ connection: Connection, to endpoint: Endpoint) { connections[endpoint] = connection }

  /// Records one disk usage sample from a broker.
  package mutating func take(_ disks: LogDirectories?, of endpoint: Endpoint) {
    self.disks[endpoint, default: []].append(disks)
  }

  package mutating func take(_ config: TopicConfig?, ofTopic topic: String) { topicConfigs[topic] = .some(config) }

  /// Parses and records the output of an external command.
  package mutating func take(_ reply: Reply, to question: Question) {
    switch question {
    case .addresses(let host): addresses[host] = reply.addresses
    case .metadata(let endpoint, _): metadata[endpoint] = ClusterMetadata.read(reply)
    case .page(let url): pages[url] = reply.page
    case .connection, .disks, .topicConfig: break
    }
  }

  func has(_ question: Question) -> Bool {
    switch question {
    case .addresses(let host): addresses[host] != nil
    case .connection(let endpoint): connections[endpoint] != nil
    case .metadata(let endpoint, _): metadata[endpoint] != nil
    case .page(let url): pages[url] != nil
    case .topicConfig(_, let topic, _): topicConfigs.keys.contains(topic)
    case .disks(let endpoint, let isRepeated): (disks[endpoint]?.count ?? 0) > (isRepeated ? 1 : 0)
    }
  }

  /// The IP address to connect to, which is the first address that the host name resolved to.
  package func address(of host: String) -> String? { addresses[host]?.first }
}

extension Reply {
  /// The IP addresses in the resolver's output.
  ///
  /// `getent ahosts` prints one line per address and socket type, starting with the address. On macOS, `dscacheutil`
  /// prints each address after `ip_address:`.
  fileprivate var addresses: [String] {
    var addresses: [String] = []
    for line in String(decoding: output, as: UTF8.self).split(at: "\n") {
      let words = line.split(at: " ")
      let isNamed = words.count == 2 && words[0].ends(with: "_address:")
      let isLine = words.count > 1 && !words[0].ends(with: ":")
      guard let address = isNamed ? words[1] : isLine ? words[0] : nil else { continue }
      if !addresses.contains(String(address)) { addresses.append(String(address)) }
    }
    return addresses
  }

  /// Parses curl's output, which is the body followed by a line with the status code.
  fileprivate var page: Page {
    let line = UInt8(ascii: "\n")
    let end = output.lastIndex(of: line) ?? 0
    let status = Int(String(decoding: output[end...].drop { $0 == line }, as: UTF8.self)) ?? 0
    if status > 0 { return Page(status: status, body: Node.answer(output[..<end]), text: "HTTP \(status)") }
    // Translate curl's exit status into a short reason (see curl(1)).
    let seen =
      switch self.status {
      case 6: "host name doesn't resolve"
      case 7: "refused"
      case 28, nil: "no answer"
      default: String(decoding: errors.prefix { $0 != line }, as: UTF8.self)
      }
    return Page(status: nil, body: nil, text: seen)
  }
}

extension Node {
  /// Parses a JSON response with the YAML parser; nil if it is invalid.
  static func answer(_ bytes: ArraySlice<UInt8>) -> Node? {
    var diagnostics = Diagnostics()
    return parse(Source(name: "answer", bytes: Array(bytes)), limit: .answer, into: &diagnostics)
  }

  subscript(key: String) -> Node? { mapping?[key] }

  var integer: Int? {
    if case .integer(let value) = scalar?.type { value } else { nil }
  }

  var string: String? { scalar?.type == .string ? scalar?.text : nil }
}
