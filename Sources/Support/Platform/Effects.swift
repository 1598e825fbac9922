#if canImport(Darwin)
  import Darwin
#else
  import Glibc
#endif

/// Runs programs.
///
/// A test replaces it, so that a decision needs no process.
package protocol ProcessRunner: Sendable {
  /// Waits for the program to exit.
  ///
  /// - Throws: `FileError` if it can't be started, and `Interruption` once it has been ended for a signal.
  func run(_ request: ProcessRequest) throws -> ProcessResult
}

/// Tells the time, and waits.
package protocol WallClock: Sendable {
  /// The seconds since 1970.
  var now: Double { get }

  /// - Throws: `Interruption`, as soon as a signal arrives.
  func sleep(seconds: Double) throws
}

/// The standard streams of this process.
package protocol Terminal: Sendable {
  /// Whether a person can answer, because standard input is a terminal.
  var isInteractive: Bool { get }
  /// Nil unless standard error is a terminal that may be drawn on.
  var size: TerminalSize? { get }

  /// Nil at the end of the input.
  ///
  /// - Throws: `Interruption`, as soon as a signal arrives.
  func readLine() throws -> String?

  func write(_ bytes: [UInt8], to stream: TerminalStream)
}

/// In characters.
package struct TerminalSize: Sendable {
  package let columns: Int
  package let rows: Int

  package init(columns: Int, rows: Int) { (self.columns, self.rows) = (columns, rows) }
}

package enum TerminalStream: Sendable {
  case output, errors
}

/// The effects on the real machine.
package struct LocalMachine: ProcessRunner, WallClock, Terminal {
  /// How often a wait looks for a signal, in milliseconds.
  private static let tick: Int = 50

  package init() {}

  package func run(_ request: ProcessRequest) throws -> ProcessResult {
    if !request.isCleanUp, let interruption: Interruption = .current { throw interruption }
    let child: ChildProcess = try ChildProcess(request)
    let deadline: Int = request.timeLimit.map { uptime() + $0 * 1_000 } ?? .max
    while uptime() < deadline {
      let result: ProcessResult? = child.wait(milliseconds: Self.tick)
      // An interactive program, such as a remote shell, decides for itself what Ctrl-C means.
      if request.input == .inherited && result == nil { Interruption.ignoreOneFromKeyboard() }
      if !request.isCleanUp, let interruption: Interruption = .current {
        // The Session Manager plugin ends its session only on SIGINT.
        child.send(request.hasOwnGroup ? .interrupt : .terminate)
        _ = child.finish(seconds: request.secondsToExit)
        throw interruption
      }
      if let result { return result }
    }
    return child.finish(seconds: 0)
  }

  package var now: Double {
    var time: timespec = timespec()
    unsafe clock_gettime(CLOCK_REALTIME, &time)
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1e9
  }

  package func sleep(seconds: Double) throws {
    let end: Int = uptime() + Int(seconds * 1_000)
    repeat {
      if let interruption: Interruption = .current { throw interruption }
      pause(max(0, min(Self.tick, end - uptime())))
    } while uptime() < end
  }

  package var isInteractive: Bool { isatty(STDIN_FILENO) == 1 }

  /// A terminal counts as none if it reports no size, as a serial console does, or while a program such as ssh hides the typing of a secret.
  package var size: TerminalSize? {
    var (window, modes): (winsize, termios) = (winsize(), termios())
    guard unsafe tcgetattr(STDERR_FILENO, &modes) == 0, modes.c_lflag & tcflag_t(ECHO) != 0 else { return nil }
    guard unsafe ioctl(STDERR_FILENO, UInt(TIOCGWINSZ), &window) == 0, window.ws_col > 0, window.ws_row > 0 else {
      return nil
    }
    return TerminalSize(columns: Int(window.ws_col), rows: Int(window.ws_row))
  }

  /// Reads no further than the line, because the rest of the input may be meant for the next command.
  package func readLine() throws -> String? {
    var (line, byte): ([UInt8], UInt8) = ([], 0)
    while true {
      if let interruption: Interruption = .current { throw interruption }
      var input: pollfd = pollfd(fd: STDIN_FILENO, events: Int16(POLLIN), revents: 0)
      guard unsafe poll(&input, 1, Int32(Self.tick)) > 0 else { continue }
      let hasByte: Bool = unsafe read(STDIN_FILENO, &byte, 1) == 1
      if !hasByte && line.isEmpty { return nil }
      if !hasByte || byte == UInt8(ascii: "\n") { return String(decoding: line, as: UTF8.self) }
      line.append(byte)
    }
  }

  /// A closed stream is ignored, because a reader such as `head` may have seen enough.
  package func write(_ bytes: [UInt8], to stream: TerminalStream) {
    try? writeAll(bytes, to: stream == .output ? STDOUT_FILENO : STDERR_FILENO, path: "")
  }
}
