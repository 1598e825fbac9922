import Diagnostics
package import Platform
import Text
import YAML

extension ConnectionResult {
  /// The result as shown in the report.
  var text: String {
    switch self {
    case .open: "open"
    case .refused: "refused"
    case .timedOut: "no answer"
    case .failed(let reason): reason
    }
  }
}

/// The result of an HTTP request.
struct HTTPResponse {
  /// The status code, or nil if there was no response.
  let status: Int?
  /// The body, if it is JSON.
  let body: YAMLNode?
  /// The result as shown in the report.
  let text: String
}

/// The results collected so far from a running cluster.
package struct ProbeResults: Sendable {
  private(set) var addresses: [String: [String]] = [:]
  private(set) var connections: [Endpoint: ConnectionResult] = [:]
  private(set) var metadata: [Endpoint: Result<ClusterMetadata, MetadataError>] = [:]
  private(set) var pages: [String: HTTPResponse] = [:]
  /// Up to two disk usage samples from each broker, with nil for a request that failed.
  private(set) var disks: [Endpoint: [LogDirectories?]] = [:]
  /// The settings of each topic, with nil for a failed request.
  private(set) var topicConfigs: [String: TopicConfig?] = [:]

  package init() {}

  package mutating func record(_ connection: ConnectionResult, to endpoint: Endpoint) {
    connections[endpoint] = connection
  }

  /// Records one disk usage sample from a broker.
  package mutating func record(_ disks: LogDirectories?, of endpoint: Endpoint) {
    self.disks[endpoint, default: []].append(disks)
  }

  package mutating func record(_ config: TopicConfig?, ofTopic topic: String) { topicConfigs[topic] = .some(config) }

  /// Parses and records the output of an external command.
  package mutating func record(_ reply: ProcessResult, to probe: Probe) {
    switch probe {
    case .addresses(let host): addresses[host] = reply.addresses
    case .metadata(let endpoint, _): metadata[endpoint] = ClusterMetadata.read(reply)
    case .page(let url): pages[url] = reply.page
    case .connection, .disks, .topicConfig: break
    }
  }

  func has(_ probe: Probe) -> Bool {
    switch probe {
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

extension ProcessResult {
  /// The IP addresses in the resolver's output.
  ///
  /// `getent ahosts` prints one line per address and socket type, starting with the address. On macOS, `dscacheutil`
  /// prints each address after `ip_address:`.
  fileprivate var addresses: [String] {
    var addresses: [String] = []
    for line in String(decoding: output, as: UTF8.self).bytewise.split(separator: "\n") {
      let words = line.bytewise.split(separator: " ")
      let isNamed = words.count == 2 && words[0].bytewise.hasSuffix("_address:")
      let isLine = words.count > 1 && !words[0].bytewise.hasSuffix(":")
      guard let address = isNamed ? words[1] : isLine ? words[0] : nil else { continue }
      if !addresses.contains(String(address)) { addresses.append(String(address)) }
    }
    return addresses
  }

  /// Parses curl's output, which is the body followed by a line with the status code.
  fileprivate var page: HTTPResponse {
    let line = UInt8(ascii: "\n")
    let end = output.lastIndex(of: line) ?? 0
    let status = Int(String(decoding: output[end...].drop { $0 == line }, as: UTF8.self)) ?? 0
    if status > 0 {
      return HTTPResponse(status: status, body: YAMLNode.parseResponse(output[..<end]), text: "HTTP \(status)")
    }
    // Translate curl's exit status into a short reason (see curl(1)).
    let seen =
      switch self.status {
      case 6: "host name doesn't resolve"
      case 7: "refused"
      case 28, nil: "no answer"
      default: String(decoding: errors.prefix { $0 != line }, as: UTF8.self)
      }
    return HTTPResponse(status: nil, body: nil, text: seen)
  }
}

extension YAMLNode {
  /// Parses a JSON response with the YAML parser; nil if it is invalid.
  static func parseResponse(_ bytes: ArraySlice<UInt8>) -> YAMLNode? {
    var diagnostics = DiagnosticCollector()
    return parse(Source(name: "answer", bytes: Array(bytes)), limit: .commandOutput, into: &diagnostics)
  }

  subscript(key: String) -> YAMLNode? { mapping?[key] }

  var integer: Int? {
    if case .integer(let value) = scalar?.type { value } else { nil }
  }

  var string: String? { scalar?.type == .string ? scalar?.text : nil }
}
