import AWS
import Platform
import Synchronization
import Text

/// Keeps one local port forwarded to a node, and opens a new session whenever one ends.
///
/// Sessions end when they are idle for 20 minutes (Systems Manager user guide, "Specify an idle session timeout value").
final class TunnelSession: Sendable {
  enum State { case starting, open, closed }

  /// All in seconds.
  private enum Time {
    static let tick: Double = 0.2
    static let toOpen: Double = 90
    static let betweenInstanceChecks: Double = 30
    static let afterEnd: Double = 1
    static let afterFailure: Double = 10
  }

  /// The user's name for what is forwarded, such as `broker 2`.
  let name: String
  let localPort: LocalPort
  private let remotePort: Int
  /// The session goes to the first of these that has a running instance.
  private let brokers: [Int]
  private let context: Context
  private let current: Mutex<(state: State, isCancelled: Bool)> = Mutex((.starting, false))

  init(to name: String, at remotePort: Int, on brokers: [Int], from localPort: LocalPort, in context: Context) {
    (self.name, self.remotePort, self.brokers, self.localPort, self.context) = (
      name, remotePort, brokers, localPort, context
    )
  }

  /// It is `starting` only until the first attempt has succeeded or failed.
  var state: State { current.withLock { $0.state } }

  /// Makes `keepOpen` close its session and throw.
  func cancel() { current.withLock { $0.isCancelled = true } }

  /// Runs until it is cancelled, or until something makes the whole tunnel fail.
  ///
  /// It reports the first failure of a series, and the recovery.
  func keepOpen() throws {
    var (wasLost, hasFailed): (Bool, Bool) = (false, false)
    while true {
      do {
        try forward {
          if wasLost { context.console.log("Connected to \(name).") }
          current.withLock { $0.state = .open }
        }
        context.console.log("The session to \(name) ended. Reconnecting.")
        hasFailed = false
      } catch  where error is Failure || error is AWSError {
        if !hasFailed {
          context.console.log("Cannot connect to \(name): \(Console.message(of: error).lines.joined(separator: " "))")
        }
        hasFailed = true
      }
      wasLost = true
      current.withLock { $0.state = .closed }
      try wait(seconds: hasFailed ? Time.afterFailure : Time.afterEnd)
      try localPort.requireFree(for: name)
    }
  }

  /// Opens one session, and returns when that has ended.
  ///
  /// It looks the instance up again, which may have been replaced.
  private func forward(onceOpen: () -> Void) throws {
    guard let member: Member = try context.inventory().running.first(where: { $0.broker.map(brokers.contains) == true })
    else {
      throw Failure("it has no running instance. Check \(context.script) status.")
    }
    var request: ProcessRequest = try context.nodes.session(
      with: member.instance,
      forwarding: (remotePort, localPort.number),
      canPrompt: false
    )
    // The plugin is a child of the AWS CLI, and would outlive a signal to the CLI alone.
    request.hasOwnGroup = true
    context.console.trace(request)
    let forwarder: ChildProcess = try ChildProcess(request)
    defer { close(forwarder) }
    try waitUntilOpen(forwarder, to: member.id)
    onceOpen()
    var nextCheck: Double = context.effects.clock.now + Time.betweenInstanceChecks
    while forwarder.wait(milliseconds: 0) == nil {
      try wait(seconds: Time.tick)
      guard context.effects.clock.now >= nextCheck else { continue }
      // A session outlives a terminated instance by minutes (github.com/aws/amazon-ssm-agent/issues/173).
      if try isGone(member.id) { return }
      nextCheck = context.effects.clock.now + Time.betweenInstanceChecks
    }
  }

  private func waitUntilOpen(_ forwarder: ChildProcess, to instance: ID<Instance>) throws {
    let deadline: Double = context.effects.clock.now + Time.toOpen
    while !localPort.isForwarded {
      if forwarder.wait(milliseconds: 0) != nil {
        try ExpiredCredentials.check(forwarder.textSoFar)
        // The plugin's reason can be followed by a warning of the AWS CLI, so show everything but progress.
        let progress: Pattern = Pattern("^(Starting session|Port .* opened|Waiting for conn|Connection accepted)")
        throw Failure(forwarder.textSoFar.lines.filter { !progress.matches($0) }.suffix(9).joined(separator: " "))
      }
      guard context.effects.clock.now < deadline else {
        throw Failure(
          "the session to \(instance) did not open within \(Int(Time.toOpen)) seconds. Check \(context.script) status."
        )
      }
      try wait(seconds: Time.tick)
    }
    // The local port accepts every connection, and closes it if the instance refuses it (port_mux.go in github.com/aws/amazon-ssm-agent).
    guard staysConnected(to: localPort.endpoint, seconds: 3) else {
      throw Failure(
        "nothing listens on port \(remotePort) of \(instance). If you have changed the profile, run \(context.script) roll. "
          + "Otherwise check \(context.script) status."
      )
    }
  }

  /// A listing can fail, or omit an instance that exists (EC2 API reference, "Eventual consistency"), so two in a row must agree.
  private func isGone(_ instance: ID<Instance>) throws -> Bool {
    for _ in 1...2 {
      guard case .known(let inventory) = try Lookup({ try context.inventory() }),
        !inventory.running.contains(where: { $0.id == instance })
      else { return false }
      try wait(seconds: 2)
    }
    return true
  }

  /// The plugin ends its session on SIGINT, but not on SIGTERM (sessionutil in github.com/aws/session-manager-plugin).
  private func close(_ forwarder: ChildProcess) {
    forwarder.wait(milliseconds: 0)
    forwarder.send(.interrupt)
    // The plugin may have lost its connection. If this call fails too, the session ends by its idle timeout.
    for id in forwarder.textSoFar.lines.compactMap({ $0.removingPrefix("Starting session with SessionId: ") }) {
      try? context.aws.terminate(ID(String(id)))
    }
    forwarder.send(.kill)
    forwarder.wait(milliseconds: 1_000)
  }

  private func wait(seconds: Double) throws {
    let end: Double = context.effects.clock.now + seconds
    while context.effects.clock.now < end {
      if current.withLock({ $0.isCancelled }) { throw CancellationError() }
      try context.effects.clock.sleep(seconds: Time.tick)
    }
  }
}
