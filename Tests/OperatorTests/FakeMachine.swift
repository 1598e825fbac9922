import Foundation
import Platform
import Synchronization

@testable import Operator

/// Answers for the programs that the operator starts, and records what it prints.
///
/// Sleeping only advances its clock.
final class FakeMachine: ProcessRunner, WallClock, Terminal {
  /// The time at which every test starts.
  static let start = "2027-01-05T12:00:00Z"

  private struct State {
    var now = (try? Date(FakeMachine.start, strategy: .iso8601))?.timeIntervalSince1970 ?? 0
    var written: [TerminalStream: [UInt8]] = [:]
    var requests: [ProcessRequest] = []
    var answers: [String] = []
    var size: TerminalSize?
  }

  private let state = Mutex(State())
  private let answer: @Sendable (ProcessRequest) throws -> ProcessResult?

  /// A request that gets no answer starts the real program.
  init(answer: @escaping @Sendable (ProcessRequest) throws -> ProcessResult?) { self.answer = answer }

  var effects: Effects { Effects(processes: self, clock: self, terminal: self, environment: [:]) }
  var output: String { String(decoding: state.withLock { $0.written[.output] ?? [] }, as: UTF8.self) }
  var errors: String { String(decoding: state.withLock { $0.written[.errors] ?? [] }, as: UTF8.self) }
  var requests: [ProcessRequest] { state.withLock { $0.requests } }
  var now: Double { state.withLock { $0.now } }

  func run(_ request: ProcessRequest) throws -> ProcessResult {
    state.withLock { $0.requests.append(request) }
    if let result = try answer(request) { return result }
    precondition(!["aws", "ssh", "terraform"].contains(request.program), "no answer for \(request.arguments)")
    return try LocalMachine().run(request)
  }

  /// A person is there if they have answers to give.
  var isInteractive: Bool { state.withLock { !$0.answers.isEmpty } }

  var size: TerminalSize? {
    get { state.withLock { $0.size } }
    set { state.withLock { $0.size = newValue } }
  }

  func type(_ answers: [String]) { state.withLock { $0.answers += answers } }

  func readLine() -> String? { state.withLock { $0.answers.isEmpty ? nil : $0.answers.removeFirst() } }

  func sleep(seconds: Double) { state.withLock { $0.now += seconds } }

  func write(_ bytes: [UInt8], to stream: TerminalStream) {
    state.withLock { $0.written[stream, default: []] += bytes }
  }
}

extension ProcessRequest {
  /// The operation of an AWS call, such as `describe-volumes`.
  var operation: String? { program == "aws" ? arguments[1] : nil }
}

extension ProcessResult {
  static func success(_ output: String) -> Self { Self(status: 0, output: Array(output.utf8)) }

  static func failure(_ errors: String, status: Int32 = 254) -> Self {
    Self(status: status, errors: Array(errors.utf8))
  }

  static func json(_ reply: [String: Any]) throws -> Self {
    Self(status: 0, output: Array(try JSONSerialization.data(withJSONObject: reply)))
  }
}
