#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// The result of a TCP connection attempt.
package enum ConnectionResult: Sendable, Equatable {
  case open
  /// The host is reachable, but nothing is listening on the port.
  case refused
  /// The attempt timed out.
  case timedOut
  /// The attempt failed for another reason; the value is the operating system's error message.
  case failed(String)
}

/// Tries a TCP connection to each endpoint, and returns the results in the same order.
///
/// Nothing is sent. `timeout` is in seconds.
package func connections(to endpoints: [Endpoint], timeout: Int) -> [ConnectionResult] {
  // Stay well below the default limit of 1,024 open files.
  let atOnce = 256
  return stride(from: 0, to: endpoints.count, by: atOnce).flatMap {
    tryConnections(endpoints[$0..<min($0 + atOnce, endpoints.count)], until: uptime() + timeout * 1000)
  }
}

private func tryConnections(_ endpoints: ArraySlice<Endpoint>, until deadline: Int) -> [ConnectionResult] {
  let attempts = endpoints.map(begin)
  var results = attempts.map(\.result)
  while true {
    var waiting = attempts.indices.filter { results[$0] == nil }.map { index in
      (index, pollfd(fd: attempts[index].socket, events: Int16(POLLOUT), revents: 0))
    }
    let left = deadline - uptime()
    if waiting.isEmpty || left <= 0 { break }
    var events = waiting.map(\.1)
    _ = unsafe poll(&events, nfds_t(events.count), Int32(left))
    waiting = zip(waiting, events).map { ($0.0, $1) }
    for (index, event) in waiting where event.revents != 0 {
      var code: Int32 = 0
      var size = socklen_t(MemoryLayout<Int32>.size)
      _ = unsafe getsockopt(event.fd, SOL_SOCKET, SO_ERROR, &code, &size)
      results[index] = result(code)
    }
  }
  for attempt in attempts where attempt.socket >= 0 { close(attempt.socket) }
  return results.map { $0 ?? .timedOut }
}

/// Sends a Kafka protocol request, and returns the response without its length prefix.
///
/// Returns nil if no response arrives within `timeout` seconds.
package func response(from endpoint: Endpoint, to request: [UInt8], timeout: Int) -> [UInt8]? {
  let (socket, result) = begin(endpoint)
  guard socket >= 0 else { return nil }
  defer { close(socket) }
  let deadline = uptime() + timeout * 1000
  func wait(for event: Int32) -> Bool {
    var events = [pollfd(fd: socket, events: Int16(event), revents: 0)]
    return unsafe poll(&events, 1, Int32(max(0, deadline - uptime()))) == 1
  }
  guard result == nil || result == .open, wait(for: POLLOUT),
    unsafe write(socket, request, request.count) == request.count
  else { return nil }
  var answer: [UInt8] = []
  while answer.count < 4 || answer.count < 4 + answer.prefix(4).reduce(0, { $0 << 8 | Int($1) }) {
    var chunk = [UInt8](repeating: 0, count: 4096)
    guard answer.count < 1 << 16, wait(for: POLLIN), case let count = unsafe read(socket, &chunk, chunk.count),
      count > 0
    else { return nil }
    answer += chunk[..<count]
  }
  return Array(answer.dropFirst(4))
}

/// Whether the peer accepts a connection, and then keeps it open and silent for `seconds`.
package func staysConnected(to endpoint: Endpoint, seconds: Int) -> Bool {
  let (socket, result): (Int32, ConnectionResult?) = begin(endpoint)
  guard socket >= 0 else { return false }
  defer { close(socket) }
  var event: pollfd = pollfd(fd: socket, events: Int16(POLLIN), revents: 0)
  return unsafe (result == nil || result == .open) && poll(&event, 1, Int32(seconds * 1_000)) <= 0
}

/// Starts a non-blocking connection.
///
/// The result is nil while the connection is in progress.
private func begin(_ endpoint: Endpoint) -> (socket: Int32, result: ConnectionResult?) {
  guard let port = UInt16(exactly: endpoint.port) else { return (-1, .failed("invalid port")) }
  var four = sockaddr_in()
  var six = sockaddr_in6()
  let isSix = unsafe inet_pton(AF_INET6, endpoint.host, &six.sin6_addr) == 1
  let isFour = unsafe inet_pton(AF_INET, endpoint.host, &four.sin_addr) == 1
  guard isSix || isFour else {
    return (-1, .failed("no address"))
  }
  (four.sin_family, four.sin_port) = (sa_family_t(AF_INET), port.bigEndian)
  (six.sin6_family, six.sin6_port) = (sa_family_t(AF_INET6), port.bigEndian)
  #if canImport(Glibc)
    let socket = socket(isSix ? AF_INET6 : AF_INET, Int32(SOCK_STREAM.rawValue), 0)
  #else
    let socket = socket(isSix ? AF_INET6 : AF_INET, SOCK_STREAM, 0)
  #endif
  guard socket >= 0 else { return (-1, result(errno)) }
  _ = fcntl(socket, F_SETFD, FD_CLOEXEC)
  _ = fcntl(socket, F_SETFL, O_NONBLOCK)
  let code = isSix ? connect(socket, &six) : connect(socket, &four)
  return (socket, code == EINPROGRESS ? nil : result(code))
}

/// Connects to an IPv4 or IPv6 address.
///
/// Returns 0 or `errno`.
private func connect<Address>(_ socket: Int32, _ address: inout Address) -> Int32 {
  unsafe withUnsafePointer(to: &address) { pointer in
    unsafe pointer.withMemoryRebound(to: sockaddr.self, capacity: 1) { address in
      #if canImport(Darwin)
        let code = unsafe Darwin.connect(socket, address, socklen_t(MemoryLayout<Address>.size))
      #else
        let code = unsafe Glibc.connect(socket, address, socklen_t(MemoryLayout<Address>.size))
      #endif
      return code == 0 ? 0 : errno
    }
  }
}

private func result(_ code: Int32) -> ConnectionResult {
  switch code {
  case 0: .open
  case ECONNREFUSED: .refused
  case ETIMEDOUT: .timedOut
  default: .failed(unsafe String(cString: strerror(code)))
  }
}
