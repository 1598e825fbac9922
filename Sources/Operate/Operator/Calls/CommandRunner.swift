import AWS
import Platform

/// Runs the programs of one command, and tells the user about them.
struct CommandRunner: ProcessRunner {
  /// At about a second each, so many calls stay below the 20 reads a second that EC2 allows (its developer guide, "Request throttling").
  private let slots: Slots = Slots(count: 8)
  private let base: any ProcessRunner
  /// Nil for a command that must see what others change while it runs.
  private let answers: RecentAnswers?
  private let console: Console

  init(running base: any ProcessRunner, reusing answers: RecentAnswers?, reportingTo console: Console) {
    (self.base, self.answers, self.console) = (base, answers, console)
  }

  func run(_ request: ProcessRequest) throws -> ProcessResult {
    try answers?.result(of: request) { try start(request) } ?? start(request)
  }

  private func start(_ request: ProcessRequest) throws -> ProcessResult {
    console.trace(request)
    guard request.output == .captured, request.errors == .captured else {
      return try console.progress.hidden { try base.run(request) }
    }
    // A waiter can take minutes, and makes a request only every few seconds.
    guard request.program == "aws", CallKind(of: request) != .change else { return try base.run(request) }
    return try slots.withOne { try base.run(request) }
  }
}
