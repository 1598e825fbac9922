import Operations
import Platform

/// A port on the operator's machine that a session forwards to a node.
struct LocalPort: Sendable, Equatable {
  let number: Int

  init(_ number: Int) { self.number = number }

  /// The port in the variable `LOCAL_PORT`, or else the default.
  init(chosenIn effects: Effects, or standard: Int, for command: OperatorCommand) throws(UsageError) {
    let text: String = effects.variable("LOCAL_PORT") ?? String(standard)
    guard let number: Int = Int(text), (1...65_535).contains(number) else {
      throw UsageError(message: "invalid port \(text) for LOCAL_PORT", command: command)
    }
    self.number = number
  }

  /// The Session Manager plugin listens only on IPv4.
  var endpoint: Endpoint { Endpoint(host: "127.0.0.1", port: number) }

  var isForwarded: Bool { connections(to: [endpoint], timeout: 1) == [.open] }

  /// Throws if another program listens, because clients would reach that.
  ///
  /// `localhost` can resolve to either loopback address.
  func requireFree(for purpose: String, or alternative: String? = nil) throws(Failure) {
    guard connections(to: [endpoint, Endpoint(host: "::1", port: number)], timeout: 1).contains(.open) else { return }
    throw Failure(
      "port \(number) for \(purpose) is already in use on this machine. Stop the program that uses it (see lsof -i :\(number))"
        + (alternative.map { ", or \($0)." } ?? ".")
    )
  }
}
