package struct Endpoint: Sendable, Hashable {
  /// A host name or IP address.
  package let host: String
  package let port: Int

  package init(host: String, port: Int) {
    self.host = host
    self.port = port
  }

  /// Parses `HOST:PORT`, where HOST may be an IPv6 address that contains colons.
  package init?(_ text: String) {
    guard let colon: String.Index = text.utf8.lastIndex(of: UInt8(ascii: ":")),
      let port: Int = Int(text[text.utf8.index(after: colon)...])
    else { return nil }
    self.init(host: String(text[..<colon]), port: port)
  }

  /// `HOST:PORT`.
  package var text: String { "\(host):\(port)" }
}
