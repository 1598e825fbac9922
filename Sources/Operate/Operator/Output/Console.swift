import YAML
import AWS
import Operations
import Platform
import Synchronization
import Text

/// A command can't do its job; the message says why, and what to do.
struct Failure: Error {
  let message: String

  init(_ message: String) { self.message = message }

  /// A resource has one of the cluster's names, but not its tags.
  init(unrelated kind: String, named name: String) {
    self.init("an unrelated \(kind) is named \(name). Delete it, or choose a different cluster name.")
  }
}

/// A function has failed on a node, whose errors have been printed.
struct NodeFailure: Error {
  let status: Int32
}

/// The command line is wrong.
struct UsageError: Error {
  let message: String
  /// The command whose help applies; nil if none was recognized.
  let command: OperatorCommand?
  var footer: String?
}

/// Prints results to standard output, and everything else to standard error.
final class Console: Sendable {
  static let usualResumption: String = "run this command again"

  /// Prints nothing, and gets no answer.
  static var muted: Console { Console(NoTerminal()) }

  let progress: ProgressDisplay
  private let terminal: any Terminal
  private let options: Set<OperatorCommand.Option>
  private let printed: Mutex<Set<String>> = Mutex([])

  private let resumption: Mutex<String?> = Mutex(nil)
  private let unfinished: Mutex<String?> = Mutex(nil)

  init(_ terminal: any Terminal, options: Set<OperatorCommand.Option> = []) {
    (self.terminal, self.options, progress) = (terminal, options, ProgressDisplay(on: terminal))
  }

  var isInteractive: Bool { terminal.isInteractive }

  /// Returns the answer without the spaces around it; empty if there is none.
  func ask(_ question: String) throws -> String {
    let answer: String? = try progress.hidden {
      progress.write(Array("\(question) ".utf8), to: .errors)
      return try terminal.readLine()
    }
    guard let answer else {
      log("")
      return ""
    }
    return answer.words.joined(separator: " ")
  }

  /// Accepts only a whole word, because a user who does not expect the question may have typed the next command already.
  func confirms(_ question: String) throws -> Bool { ["y", "yes"].contains(try ask("\(question) [y/N]").lowercased()) }

  /// Sets what the user must do if the command is interrupted from now on, as an imperative clause.
  func resume(by advice: String) { resumption.withLock { $0 = advice } }

  /// Sets what to print before any error from now on, because that would leave the cluster down.
  func warnOfFailure(_ text: String?) { unfinished.withLock { $0 = text } }

  /// With `--json`, the document is the only result.
  func print(_ line: String) { if !options.contains(.json) { write(line, to: .output) } }

  func print(document: YAMLNode) { if options.contains(.json) { progress.write(document.jsonBytes, to: .output) } }

  /// Tells the user that a program starts.
  func trace(_ request: ProcessRequest) {
    guard request.program == "aws" else { return }
    progress.show(call: CallKind(of: request) == .node ? "calling a node" : request.arguments.prefix(2).joined(by: " "))
    if options.contains(.verbose) { log("+ aws \(request.arguments.joined(by: " "))") }
  }

  func log(_ line: String) { write(line, to: .errors) }

  private func write(_ line: String, to stream: TerminalStream) {
    progress.write(Array("\(line.printable)\n".utf8), to: stream)
  }

  func printOnce(_ line: String) { if isFirst(line) { print(line) } }

  func logOnce(_ line: String) { if isFirst(line) { log(line) } }

  private func isFirst(_ line: String) -> Bool { printed.withLock { $0.insert(line).inserted } }

  /// Passes on what a program has written, and returns its exit status.
  func show(_ result: ProcessResult) -> Int32 {
    progress.write(result.errors, to: .errors)
    progress.write(result.output, to: .output)
    return result.status ?? 1
  }

  /// Prints an error, and returns the exit status for it.
  func report(_ error: any Error, script: String) -> Int32 {
    let warning: String? = unfinished.withLock { $0 }
    if !(error is ExpiredCredentials) { warning.map(log) }
    switch error {
    case is Interruption:
      if warning == nil, let advice: String = resumption.withLock({ $0 }) {
        log("cluster.sh: interrupted. To resume, \(advice).")
      }
      return 130
    case let error as NodeFailure:
      return error.status
    case let error as AWSError:
      log(error.message)
      return error.status
    case let error as UsageError:
      log("cluster.sh: \(error.message)\n\(Help.usage(of: script))")
      for line in error.command?.help ?? [] { log("  \(line)") }
      error.footer.map(log)
      return 64
    case let error as ExpiredCredentials:
      log(error.message)
      log(
        "cluster.sh: your AWS credentials are expired, invalid or missing. To resume, sign in again, then \(resumption.withLock { $0 } ?? Self.usualResumption)."
      )
      return 1
    default:
      log("cluster.sh: \(Self.message(of: error))")
      return 1
    }
  }

  static func message(of error: any Error) -> String {
    switch error {
    case let error as Failure: error.message
    case let error as AWSError: error.message
    case let error as FileError where error.action == "run" && error.isMissing:
      "\(error.path) is required but was not found."
    case let error as FileError: "can't \(error.action) \(error.path): \(error.reason)."
    default: "\(error)"
    }
  }
}

private struct NoTerminal: Terminal {
  var isInteractive: Bool { false }
  var size: TerminalSize? { nil }

  func readLine() -> String? { nil }
  func write(_ bytes: [UInt8], to stream: TerminalStream) {}
}
