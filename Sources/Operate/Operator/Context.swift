import AWS
import Operations
import Platform

/// What a user can ask for.
///
/// It returns the exit status, or throws an error that `Console.report` knows.
protocol Command {
  func run(in context: Context) throws -> Int32
}

/// All that a command acts on and with.
struct Context: Sendable {
  let cluster: ClusterDescription
  let history: History
  let files: RenderedFiles
  let command: OperatorCommand
  let options: Set<OperatorCommand.Option>
  let directory: OutputDirectory
  /// A private directory, which is deleted after the command.
  let scratch: String
  let account: String
  /// Such as `aws-cn`.
  let partition: String
  let region: String
  let aws: AWSClient
  let nodes: any NodeAccess
  let effects: Effects
  let console: Console

  /// How the user calls `cluster.sh`, for advice.
  var script: String { directory.script }
  var usualAdvice: String { "Check \(script) status, then run this command again." }

  /// The result of a read that the operator's policy may deny; nil if it does.
  func unlessDenied<Value: Sendable>(checking subject: String, _ read: () throws -> Value) throws -> Value? {
    if case .known(let value) = try Lookup(tolerating: \.isDenial, read) { return value }
    console.logOnce("Note: skipped the check for \(subject), because AWS denied a request.")
    return nil
  }

  /// Calls a function on a node, prints its errors, and returns its output without the last line break.
  ///
  /// - Throws: `Failure` with the message, or else `NodeFailure`.
  @discardableResult
  func output(of function: NodeFunction, on member: Member, orFail message: String? = nil) throws -> String {
    let result: ProcessResult = try nodes.call(function, on: member.instance)
    result.errorText.lines.forEach(console.log)
    if result.isSuccess { return result.outputText.withoutFinalLineBreaks }
    throw message.map(Failure.init) ?? NodeFailure(status: result.status ?? 1)
  }
}
