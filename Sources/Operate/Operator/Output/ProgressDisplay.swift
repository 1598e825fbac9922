import Platform
import Synchronization

/// Writes to the terminal, and shows a command's progress on standard error.
///
/// On a terminal, the `ProgressTable` stays below all other output. Elsewhere, each step is a line, and so is each silent minute.
final class ProgressDisplay: Sendable {
  private struct State {
    var table: ProgressTable = ProgressTable()
    /// Whether the table may be drawn.
    var isLive: Bool = false
    var inColor: Bool = false
    var isDrawn: Bool = false
    /// How many questions and programs have the terminal.
    var holders: Int = 0
    /// Whether the last output lacks its line break, so that the table would overwrite it.
    var isLineOpen: Bool = false
    var timeOfLastLine: Int = 0
  }

  private static let secondsBetweenReminders: Int = 60
  /// Erases from the start of the cursor's line to the end of the screen (ECMA-48, 8.3.39).
  private static let erasure: String = "\r\u{1B}[J"

  private let terminal: any Terminal
  private let state: Mutex<State> = Mutex(State())

  init(on terminal: any Terminal) { self.terminal = terminal }

  /// Keeps the progress up to date until `work` has ended.
  func run<Value>(with effects: Effects, during work: () throws -> Value) rethrows -> Value {
    let start: Double = effects.clock.now
    state.withLock {
      $0.isLive = terminal.size != nil && effects.variable("TERM") != "dumb"
      $0.inColor = effects.variable("NO_COLOR") == nil
    }
    defer {
      state.withLock {
        erase(&$0); $0.isLive = false
      }
    }
    return try repeating({ self.advance(to: Int(effects.clock.now - start)) }, during: work)
  }

  func advance(to seconds: Int) {
    state.withLock { state in
      state.table.now = seconds
      guard state.holders == 0, !state.isLineOpen else { return }
      if state.isLive, let size: TerminalSize = terminal.size {
        let lines: [String] = state.table.lines(for: size, inColor: state.inColor)
        // The cursor returns to the first line, so that any other output overwrites the table.
        let ascent: String = lines.count > 1 ? "\u{1B}[\(lines.count - 1)A" : ""
        terminal.write(Array("\r\(lines.joined(separator: "\u{1B}[K\r\n"))\u{1B}[J\r\(ascent)".utf8), to: .errors)
        state.isDrawn = true
      } else if seconds >= state.timeOfLastLine + Self.secondsBetweenReminders {
        write(Array("\(state.table.reminder.printable)\n".utf8), to: .errors, in: &state)
      }
    }
  }

  func write(_ bytes: [UInt8], to stream: TerminalStream) { state.withLock { write(bytes, to: stream, in: &$0) } }

  private func write(_ bytes: [UInt8], to stream: TerminalStream, in state: inout State) {
    if bytes.isEmpty { return }
    erase(&state)
    terminal.write(bytes, to: stream)
    state.isLineOpen = bytes.last != UInt8(ascii: "\n")
    if stream == .errors { state.timeOfLastLine = state.table.now }
  }

  private func erase(_ state: inout State) {
    if state.isDrawn { terminal.write(Array(Self.erasure.utf8), to: .errors) }
    state.isDrawn = false
  }

  /// Leaves the terminal to a question or a program.
  func hidden<Value>(during work: () throws -> Value) rethrows -> Value {
    state.withLock {
      erase(&$0); $0.holders += 1
    }
    defer { state.withLock { ($0.holders, $0.isLineOpen) = ($0.holders - 1, false) } }
    return try work()
  }

  var activity: String { state.withLock { $0.table.activity } }

  func show(activity: String) { state.withLock { ($0.table.activity, $0.table.call) = (activity, nil) } }

  func show(call: String?) { state.withLock { $0.table.call = call } }

  /// Lists brokers whose turn has not come.
  func enqueue(_ brokers: [Int]) {
    state.withLock {
      for broker in brokers { $0.table.steps[broker] = .init(text: "waiting for its turn", phase: .queued, start: 0) }
    }
  }

  /// `step` continues the words "Broker 1: ".
  func show(_ step: String, of broker: Int) {
    state.withLock { state in
      if state.table.steps[broker]?.text == step { return }
      state.table.steps[broker] = .init(text: step, phase: .running, start: state.table.now)
      if !state.isLive { write(Array("Broker \(broker): \(step.printable)\n".utf8), to: .errors, in: &state) }
    }
  }

  /// The line stays on a terminal too, so that a command that fails later shows how far it has come.
  func showIsUp(_ broker: Int) {
    state.withLock { state in
      state.table.steps[broker] = .init(text: "up", phase: .done, start: state.table.now)
      write(Array("Broker \(broker) is up\n".utf8), to: .errors, in: &state)
    }
  }
}

extension String {
  /// A line can quote a node or a tag, whose control characters could rewrite what the terminal shows.
  var printable: String {
    String(unicodeScalars.filter { $0 == "\n" || $0 == "\t" || $0.properties.generalCategory != .control })
  }
}
