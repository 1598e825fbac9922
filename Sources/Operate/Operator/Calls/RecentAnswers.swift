import AWS
import Platform
import Synchronization

/// Lets a command ask each question once.
///
/// An answer is forgotten as soon as the command changes something, waits, or asks the user. Once its plan is approved, a call to a
/// node counts as a wait. So a check that follows any of those reads afresh.
final class RecentAnswers: Sendable {
  private struct State {
    var ofAWS: Memo<[String], ProcessResult> = Memo()
    var ofNodes: [ID<Instance>: [(function: NodeFunction, result: ProcessResult)]] = [:]
    var runningChanges: Int = 0
    var isPlanning: Bool = true
  }

  /// Keeps a failure out of the `Memo`.
  private struct NoAnswer: Error {
    let result: ProcessResult
  }

  private let state: Mutex<State> = Mutex(State())

  /// Calls `run`, unless the request is a read that has been answered, or that another thread is making.
  func result(of request: ProcessRequest, by run: () throws -> ProcessResult) throws -> ProcessResult {
    switch CallKind(of: request) {
    case .local:
      return try run()
    case .read:
      return try answer(to: request, by: run)
    case .node:
      defer { if !state.withLock({ $0.isPlanning }) { forget() } }
      return try run()
    case .change:
      state.withLock { $0.runningChanges += 1 }
      defer {
        forget()
        state.withLock { $0.runningChanges -= 1 }
      }
      return try run()
    }
  }

  private func answer(to request: ProcessRequest, by run: () throws -> ProcessResult) throws -> ProcessResult {
    guard let answers: Memo<[String], ProcessResult> = state.withLock({ $0.runningChanges == 0 ? $0.ofAWS : nil })
    else {
      return try run()
    }
    do {
      return try answers.value(for: [request.environment["AWS_REGION"] ?? ""] + request.arguments) {
        let result: ProcessResult = try run()
        guard result.isAnswer else { throw NoAnswer(result: result) }
        return result
      }
    } catch let failure as NoAnswer {
      return failure.result
    }
  }

  /// Only for functions that change nothing.
  ///
  /// A failure is asked again.
  func remember(_ results: [ProcessResult], of functions: [NodeFunction], on instance: ID<Instance>) {
    state.withLock {
      $0.ofNodes[instance, default: []] += zip(functions, results).filter(\.1.isSuccess).map { ($0, $1) }
    }
  }

  func result(of function: NodeFunction, on instance: ID<Instance>) -> ProcessResult? {
    state.withLock { $0.ofNodes[instance]?.first { $0.function == function }?.result }
  }

  func forget() { state.withLock { ($0.ofAWS, $0.ofNodes) = (Memo(), [:]) } }

  func endPlanning() {
    state.withLock { $0.isPlanning = false }
    forget()
  }
}
