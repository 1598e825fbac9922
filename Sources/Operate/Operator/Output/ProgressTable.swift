import Platform

/// What a command and each of its brokers are doing.
///
/// All times are in seconds since the command started.
struct ProgressTable {
  struct Step {
    enum Phase { case running, queued, done }

    let text: String
    let phase: Phase
    let start: Int
  }

  /// Select Graphic Rendition parameters (ECMA-48, 8.3.117).
  private static let colors: [Step.Phase: String] = [.running: "36", .queued: "2", .done: "32"]

  var now: Int = 0
  var activity: String = "Reading the cluster"
  /// The latest call of the AWS CLI.
  var call: String?
  var steps: [Int: Step] = [:]

  /// For a log.
  var reminder: String { "Still running after \(Self.time(now)): \(activity)" }

  /// At most as many as fit on the screen, none of which wraps.
  func lines(for size: TerminalSize, inColor: Bool) -> [String] {
    func line(_ text: String, _ phase: Step.Phase) -> String {
      // Any character beyond ASCII could take two columns.
      let narrow: String = String(text.map { $0.isASCII && $0 >= " " && $0 <= "~" ? $0 : " " })
      let fitted: String = narrow.count < size.columns ? narrow : narrow.prefix(max(0, size.columns - 4)) + "..."
      return inColor ? "\u{1B}[\(Self.colors[phase] ?? "")m\(fitted)\u{1B}[m" : fitted
    }
    let room: Int = max(0, size.rows - 3)
    let running: [Int] = steps.filter { $0.value.phase == .running }.keys.sorted()
    let shown: [Int] = (running + steps.keys.sorted()).uniqued(by: \.self).prefix(room).sorted()
    let width: Int = "\(shown.last ?? 0)".count
    let brokers: [String] = shown.compactMap { broker in
      steps[broker].map { step in
        let time: String = step.phase == .running ? Self.time(now - step.start) : ""
        return line(
          "Broker \(Self.padded("\(broker)", to: width)) \(Self.padded(time, to: 6))  \(step.text)",
          step.phase
        )
      }
    }
    let others: [String] = shown.count < steps.count ? [line("\(steps.count - shown.count) more brokers", .queued)] : []
    let total: String =
      "Total \(Self.padded(Self.time(now), to: width + 8))  \(activity)\(call.map { " (\($0))" } ?? "")"
    return brokers + others + [line(total, .running)]
  }

  private static func padded(_ text: String, to width: Int) -> String {
    String(repeating: " ", count: max(0, width - text.count)) + text
  }

  /// As minutes and seconds.
  private static func time(_ seconds: Int) -> String {
    "\(seconds / 60):\(seconds % 60 < 10 ? "0" : "")\(seconds % 60)"
  }
}
