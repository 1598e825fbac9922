/// A program to run without a shell, and what its standard streams are connected to.
package struct ProcessRequest: Sendable {
  package enum Input: Sendable, Equatable {
    case bytes([UInt8])
    /// This process's standard input.
    case inherited
  }

  package enum Output: Sendable {
    /// The standard error of this process; only for standard output.
    case toErrors
    /// The bytes end up in the `ProcessResult`.
    case captured
    /// This process's stream of the same name.
    case inherited
  }

  /// A path, or a name to look for in `PATH`.
  package var program: String
  package var arguments: [String]
  /// These variables are added to the environment of this process.
  package var environment: [String: String] = [:]
  package var input: Input
  package var output: Output = .captured
  package var errors: Output = .captured
  /// Whether it runs although this process has been interrupted.
  package var isCleanUp: Bool = false
  /// Whether its children end with it, and with this process.
  ///
  /// It then has no input, and the terminal's Ctrl-C doesn't reach it.
  package var hasOwnGroup: Bool = false
  /// How long it may take to exit after an interruption, before it is killed.
  package var secondsToExit: Int = 2
  /// The seconds after which it is killed.
  package var timeLimit: Int?

  package init(_ program: String, _ arguments: [String], input: [UInt8] = []) {
    self.program = program
    self.arguments = arguments
    self.input = .bytes(input)
  }
}

/// The output and exit status of a program.
package struct ProcessResult: Sendable {
  /// The exit status as a shell reports it, or nil if the program timed out and was killed.
  package let status: Int32?
  /// Standard output.
  package let output: [UInt8]
  /// Standard error.
  package let errors: [UInt8]

  package init(status: Int32?, output: [UInt8] = [], errors: [UInt8] = []) {
    self.status = status
    self.output = output
    self.errors = errors
  }

  package var isSuccess: Bool { status == 0 }
  package var outputText: String { String(decoding: output, as: UTF8.self) }
  package var errorText: String { String(decoding: errors, as: UTF8.self) }
}
