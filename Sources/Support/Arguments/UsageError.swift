package import Diagnostics
import Text

/// An invalid command line, which `Program.diagnostic(for:)` turns into a message.
package struct UsageError: Error, Sendable, Equatable {
  package enum Problem: Sendable, Equatable {
    case missingCommand
    case unknownCommand(String)
    /// An unknown option, and the argument it appeared in.
    case unknownOption(String, argument: String)
    /// The option's value is missing or empty.
    case missingValue(Option)
    /// A flag was given a value.
    case unexpectedValue(Option)
    /// The value is not one of the choices for the option or operand.
    case invalidValue(String, of: String, choices: [String])
    /// The value is not a valid size.
    case invalidAmount(String, of: String)
    /// The value is not a valid duration.
    case invalidDuration(String, of: String)
    /// The option was given more than once.
    case repeated(Option)
    /// The first option was given without the second.
    case needs(Option, Option)
    /// Two conflicting options were given.
    case excludes(Option, Option)
    case missingOperand(Operand)
    /// The command was given too many operands; the value is the first extra operand.
    case extraOperand(String)
  }

  /// The exit code for usage errors, EX_USAGE in sysexits.h.
  package static let exitCode: Int32 = 64

  package let problem: Problem
  /// The command being parsed, or nil if the error came before the command.
  package let command: Command?

  init(_ problem: Problem, in command: Command?) {
    self.problem = problem
    self.command = command
  }
}

extension Program {
  /// Builds the error message for an invalid command line.
  ///
  /// If an error has no help text of its own, `manual` is shown instead. If `manual` is nil, the help text refers to `--help`.
  package func diagnostic(for error: UsageError, help manual: String? = nil) -> Diagnostic {
    let manual =
      manual ?? "see `\(([name, error.command?.name].compactMap { $0 } + ["--help"]).joined(separator: " "))`"
    let (message, help): (String, String?) =
      switch error.problem {
      case .missingCommand:
        ("no command given", nil)
      case .unknownCommand(let word):
        ("unknown command `\(word)`", suggestion(for: word, among: commands.map(\.name)))
      case .unknownOption(let option, let argument):
        (
          "unknown option `\(option)`" + (option == argument ? "" : " in `\(argument)`"),
          suggestion(forOption: argument, of: error.command)
        )
      case .missingValue(let option):
        (
          "option `\(option.dashed)` requires a value",
          "write `\(option.usage)`, or `\(option.usage.bytewise.replacing(" ", with: "="))` if the value starts with a dash"
        )
      case .unexpectedValue(let option):
        ("option `\(option.dashed)` doesn't accept a value", nil)
      case .invalidValue(let value, let owner, let choices):
        (
          "invalid value `\(value)` for `\(owner)`: expected \(shortList(choices))",
          suggestion(for: value, among: choices)
        )
      case .invalidAmount(let value, let owner):
        ("invalid size `\(value)` for `\(owner)`", "use a size in bytes, such as `500k`, `2m` or `1g`")
      case .invalidDuration(let value, let owner):
        ("invalid duration `\(value)` for `\(owner)`", "use a duration such as `90s`, `15m` or `1h30m`")
      case .repeated(let option):
        ("option `\(option.dashed)` was given more than once", "give it only once")
      case .needs(let option, let other):
        ("option `\(option.dashed)` requires `\(other.dashed)`", "add `\(other.usage)`")
      case .excludes(let option, let other):
        ("options `\(option.dashed)` and `\(other.dashed)` can't be used together", "remove one of them")
      case .missingOperand(let operand):
        ("missing argument \(operand.name)", nil)
      case .extraOperand(let word):
        ("unexpected argument `\(word)`", nil)
      }
    return Diagnostic(.error, .usage, message, at: nil, help: help ?? manual)
  }

  private func suggestion(forOption argument: String, of command: Command?) -> String? {
    let word: String = String(Substring(argument.utf8.drop { $0 == UInt8(ascii: "-") }))
    let visible: [Option] = options(of: command).filter { !$0.isHidden }
    if let meant = visible.first(where: { $0.synonyms.contains(word) }) { return "did you mean `\(meant.dashed)`?" }
    return suggestion(for: word, among: visible.map(\.name), prefix: "--")
  }

  /// Suggests the closest name, or the only name that starts with `word`.
  private func suggestion(for word: String, among names: [String], prefix: String = "") -> String? {
    let longer = names.filter { !word.isEmpty && $0.bytewise.hasPrefix(word) }
    let meant = nearest(to: word, in: names) ?? (longer.count == 1 ? longer.first : nil)
    return meant.map { "did you mean `\(prefix)\($0)`?" }
  }
}
