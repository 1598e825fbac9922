import Operations
import AWS
package import Platform

/// The operator's means of affecting and observing the machine, which a test replaces.
package struct Effects: Sendable {
  private(set) var processes: any ProcessRunner
  let clock: any WallClock
  let terminal: any Terminal
  private(set) var environment: [String: String]
  let answers: RecentAnswers = RecentAnswers()

  package init(
    processes: any ProcessRunner,
    clock: any WallClock,
    terminal: any Terminal,
    environment: [String: String]
  ) {
    self.processes = processes
    self.clock = clock
    self.terminal = terminal
    self.environment = environment
  }

  /// The effects of one command.
  func forCommand(_ command: OperatorCommand, reportingTo console: Console) -> Effects {
    var effects: Effects = self
    effects.processes = CommandRunner(
      running: processes,
      reusing: command.opensSession ? nil : answers,
      reportingTo: console
    )
    return effects
  }

  /// With these, every wait times out at once.
  var impatient: Effects {
    var effects: Effects = self
    effects.environment["PATIENCE"] = "0"
    return effects
  }

  /// Nil if the environment variable is unset or empty.
  func variable(_ name: String) -> String? { environment[name].flatMap { $0.isEmpty ? nil : $0 } }

  /// A time limit in seconds, which the variable `PATIENCE` may shorten.
  func timeLimit(atMost seconds: Int) -> Int { min(seconds, self.seconds(in: "PATIENCE") ?? seconds) }

  func seconds(in name: String) -> Int? { variable(name).flatMap { UInt32($0) }.map(Int.init) }

  /// Waits between two attempts.
  func pause(seconds: Int) throws {
    try clock.sleep(seconds: Double(timeLimit(atMost: seconds)))
    answers.forget()
  }

  /// Repeats a call while it fails with one of these codes, for about so many minutes.
  func retrying<Value>(_ codes: String..., minutes: Int, _ call: () throws -> Value) throws -> Value {
    for _ in 1..<minutes * 12 {
      do {
        return try call()
      } catch let error as AWSError where codes.contains(where: error.has) {
        try pause(seconds: 5)
      }
    }
    return try call()
  }

  @discardableResult
  func run(_ program: String, _ arguments: [String], input: [UInt8] = []) throws -> ProcessResult {
    try processes.run(ProcessRequest(program, arguments, input: input))
  }

  /// Runs a program that has no reason to fail, and returns its output.
  @discardableResult
  func output(of program: String, _ arguments: [String], input: [UInt8] = []) throws -> [UInt8] {
    let result: ProcessResult = try run(program, arguments, input: input)
    guard result.isSuccess else { throw Failure("\(program) failed: \(result.errorText.lastLine)") }
    return result.output
  }
}
