import Platform
import TestSupport
import Testing

@testable import Operator

@Suite(.waiting) struct ProgressTests {
  private let machine = FakeMachine { _ in nil }

  private func table(brokers: Int) -> ProgressTable {
    var table = ProgressTable(now: 200, activity: "Applying the plan", call: "ec2 wait")
    for broker in 1...brokers { table.steps[broker] = .init(text: "waiting for its turn", phase: .queued, start: 0) }
    table.steps[1] = .init(text: "up", phase: .done, start: 0)
    table.steps[brokers] = .init(text: "pulling " + String(repeating: "long/", count: 20), phase: .running, start: 135)
    return table
  }

  @Test func `each broker has a line with its step and its time, which never wraps`() {
    #expect(
      table(brokers: 3).lines(for: TerminalSize(columns: 80, rows: 24), inColor: false) == [
        "Broker 1         up", "Broker 2         waiting for its turn",
        "Broker 3   1:05  pulling long/long/long/long/long/long/long/long/long/long/l...",
        "Total      3:20  Applying the plan (ec2 wait)",
      ]
    )
  }

  @Test func `a screen that is too small for all brokers keeps those at work`() {
    let lines = table(brokers: 30).lines(for: TerminalSize(columns: 40, rows: 5), inColor: false)
    #expect(
      lines.map { $0.prefix(16) } == ["Broker  1       ", "Broker 30   1:05", "28 more brokers", "Total       3:20"]
    )
  }

  /// What is written while a command with these variables runs for a second on a terminal.
  private func screen(with environment: [String: String], during work: (Console) -> Void = { _ in }) -> String {
    machine.size = TerminalSize(columns: 80, rows: 24)
    let console = Console(machine)
    console.progress.run(
      with: Effects(processes: machine, clock: machine, terminal: machine, environment: environment)
    ) {
      console.progress.show("restarting", of: 1)
      console.progress.advance(to: 1)
      work(console)
    }
    return machine.errors
  }

  @Test(arguments: [([:], true), (["NO_COLOR": ""], true), (["NO_COLOR": "1"], false)])
  func `NO_COLOR removes only the colors`(environment: [String: String], hasColor: Bool) {
    let text = screen(with: environment)
    #expect(
      text.contains("Broker 1   0:01  restarting") && text.contains("\u{1B}[36m") == hasColor,
      "\(text.debugDescription)"
    )
    #expect(text.hasSuffix("\r\u{1B}[J") && machine.output.isEmpty)
  }

  @Test func `a dumb terminal gets plain lines`() {
    #expect(screen(with: ["TERM": "dumb"]) == "Broker 1: restarting\n")
  }

  @Test func `the progress makes room for other output, and stays away from a question`() {
    let text = screen(with: [:]) { console in
      console.progress.hidden {
        console.log("Continue?")
        console.progress.advance(to: 2)
      }
    }
    #expect(text.hasSuffix("\r\u{1B}[JContinue?\n"), "\(text.debugDescription)")
  }

  @Test func `a log gets each step once, and a line after each silent minute`() {
    let progress = ProgressDisplay(on: machine)
    progress.show(activity: "Waiting: broker 1 is not registered")
    for second in 0...140 {
      progress.advance(to: second)
      progress.show(second < 10 ? "stopping" : "starting", of: 1)
    }
    #expect(
      machine.errors.lines == [
        "Broker 1: stopping", "Broker 1: starting", "Still running after 1:10: Waiting: broker 1 is not registered",
        "Still running after 2:10: Waiting: broker 1 is not registered",
      ]
    )
  }
}
