import Platform

/// The result of one look at something that takes time.
enum Progress {
  case done
  /// A wait without a reason never times out.
  case waiting(String?)

  init(problem: String?) { self = problem.map(Self.waiting) ?? .done }
}

extension Context {
  /// How long a wait may take, in seconds, unless `PATIENCE` is set.
  private static let defaultPatience: Int = 2_400

  /// Looks every five seconds, and reports each new reason with the `hint`.
  ///
  /// The `advice` is for a timeout.
  func wait(
    atMost seconds: Int = .max,
    advice: String? = nil,
    hint: String? = nil,
    until look: () throws -> Progress
  ) throws {
    let deadline: Double =
      effects.clock.now + Double(min(seconds, effects.seconds(in: "PATIENCE") ?? Self.defaultPatience))
    var reported: String?
    let activity: String = console.progress.activity
    defer { console.progress.show(activity: activity) }
    while case .waiting(let reason) = try look() {
      if let reason {
        guard effects.clock.now < deadline else { throw Failure("timed out: \(reason). \(advice ?? usualAdvice)") }
        if reason != reported { console.log("Waiting: \(reason)\(hint.map { ". \($0)" } ?? "")") }
      }
      reported = reason
      console.progress.show(activity: "Waiting: \(reason?.lines.first ?? "the cluster must stay healthy for a while")")
      try effects.pause(seconds: 5)
    }
  }

  /// Calls a function that continues a reassignment, until that has finished.
  func reassign(by function: NodeFunction, on member: Member, everySeconds seconds: Int) throws {
    var reported: String = ""
    while true {
      let report: String = try output(
        of: function,
        on: member,
        orFail: "the reassignment failed. The error is shown above."
      )
      if report.isEmpty { return }
      if report != reported { console.log(report) }
      reported = report
      try effects.pause(seconds: seconds)
    }
  }
}
