import Diagnostics
import Platform

#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// The program's exit statuses.
///
/// The values 64 and 74 are EX_USAGE and EX_IOERR from `sysexits.h`.
enum ExitStatus: Int32 {
  case success = 0
  case failure = 1
  case usage = 64
  case inputOrOutput = 74
}

extension ColorChoice {
  var isOnOutput: Bool { isOn(STDOUT_FILENO) }

  /// Whether to use colour.
  ///
  /// `auto` uses colour only if the output is a terminal, TERM is not `dumb`, and NO_COLOR is unset (no-color.org).
  fileprivate func isOn(_ descriptor: Int32) -> Bool {
    switch self {
    case .always: true
    case .auto: isatty(descriptor) == 1 && variable("NO_COLOR").isEmpty && variable("TERM") != "dumb"
    case .never: false
    }
  }
}

/// The value of an environment variable; empty if it is unset.
func variable(_ name: String) -> String { unsafe getenv(name).map { unsafe String(cString: $0) } ?? "" }

/// Prints diagnostics to standard error.
func report(_ diagnostics: [Diagnostic], color: ColorChoice) {
  let isColored = color.isOn(STDERR_FILENO)
  writeErrors(diagnostics.map { $0.text(color: isColored, program: "kafka-cloud-init") }.joined())
}

func printOutput(_ text: String) throws(FileError) {
  try writeOutput(Array(text.utf8))
}
