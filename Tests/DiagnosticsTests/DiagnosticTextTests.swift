@testable import Diagnostics
import Testing

@Suite struct DiagnosticTextTests {
  private func location(_ text: String, line: Int = 1, column: Int, length: Int = 1) -> SourceRange {
    SourceRange(source: Source(name: "dev.yaml", text: text), line: line, column: column, length: length)
  }

  @Test func `a diagnostic shows a heading, source line, underline, help and notes`() {
    let text = "nodes:\n  count: many\n"
    let diagnostic = Diagnostic(
      .error,
      .wrongType,
      "`many` is not a number",
      at: location(text, line: 2, column: 10, length: 4),
      help: "write a number from 1 to 9",
      notes: [
        Diagnostic.Note("it counts these", at: location(text, column: 1, length: 5)),
        Diagnostic.Note("elsewhere", at: nil),
      ]
    )
    #expect(
      diagnostic.text(color: false, program: "kafka-cloud-init") == """
        dev.yaml:2:10: error: `many` is not a number [wrong-type]
            count: many
                   ^~~~
          help: write a number from 1 to 9
        dev.yaml:1:1: note: it counts these
          nodes:
          ^~~~~
        kafka-cloud-init: note: elsewhere

        """
    )
  }

  @Test func `a diagnostic without a location starts with the program name`() {
    #expect(
      Diagnostic(.warning, .unknownKey, "odd", at: nil).text(color: false, program: "kafka-cloud-init")
        == "kafka-cloud-init: warning: odd [unknown-key]\n"
    )
  }

  @Test func `errors are bold red, warnings yellow and notes cyan`() {
    let error = Diagnostic(
      .error,
      .unknownKey,
      "bad",
      at: location("abc", column: 2),
      help: "do",
      notes: [.init("see", at: nil)]
    )
    #expect(
      error.text(color: true, program: "kafka-cloud-init") == """
        dev.yaml:1:2: \u{1B}[1;31merror:\u{1B}[0m bad [unknown-key]
          abc
           \u{1B}[1;31m^\u{1B}[0m
          \u{1B}[36mhelp:\u{1B}[0m do
        kafka-cloud-init: \u{1B}[36mnote:\u{1B}[0m see

        """
    )
    let warning = Diagnostic(.warning, .unknownKey, "odd", at: nil)
    #expect(
      warning.text(color: true, program: "kafka-cloud-init")
        == "kafka-cloud-init: \u{1B}[33mwarning:\u{1B}[0m odd [unknown-key]\n"
    )
  }

  /// The source line and its underline.
  private func excerpt(_ text: String, column: Int, length: Int = 1) -> [String] {
    let diagnostic = Diagnostic(.error, .unknownKey, "m", at: location(text, column: column, length: length))
    return diagnostic.text(color: false, program: "kafka-cloud-init").split(separator: "\n").dropFirst().map(
      String.init
    )
  }

  @Test(arguments: [
    ("tabs", "\ta:\tbc", 5, 2, "      a:    bc", "            ^~"),
    ("wide", "日本: é🚀x", 5, 3, "  日本: é🚀x", "        ^~~~"),
    ("combining", "e\u{301}x: y", 5, 1, "  e\u{301}x: y", "     ^"),
    ("past the end", "abc", 9, 3, "  abc", "     ^"),
    ("longer than the line", "abc", 2, 99, "  abc", "   ^~"),
    ("controls", "a\u{1B}[31m\u{7}\u{202E}b", 9, 1, "  a\u{FFFD}[31m\u{FFFD}\u{FFFD}b", "          ^"),
    ("byte order mark", "\u{FEFF}ab", 2, 1, "  ab", "   ^"),
  ])
  func `the underline lines up with the marked text`(
    _ reason: String,
    _ text: String,
    _ column: Int,
    _ length: Int,
    _ line: String,
    _ underline: String
  ) {
    #expect(excerpt(text, column: column, length: length) == [line, underline], "\(reason)")
  }

  @Test(.timeLimit(.minutes(10))) func `only the visible part of a very long line is decoded`() {
    let source = Source(name: "t.yaml", text: String(repeating: "é", count: 100_000))
    for column in stride(from: 1, through: 100_001, by: 5_000) {
      let diagnostic = Diagnostic(.error, .unknownKey, "b", at: SourceRange(source: source, line: 1, column: column))
      let lines = diagnostic.text(color: false, program: "kafka-cloud-init").split(separator: "\n")
      #expect(lines[1].unicodeScalars.filter { $0 == "é" }.count == min(100, 100_041 - max(column, 41)))
    }
  }

  @Test func `a long line is truncated around the marked column`() {
    let text = String(repeating: "a", count: 200) + "X" + String(repeating: "b", count: 200)
    let cut = "  …" + String(repeating: "a", count: 40) + "X" + String(repeating: "b", count: 59) + "…"
    #expect(excerpt(text, column: 201) == [cut, String(repeating: " ", count: 43) + "^"])
    #expect(excerpt(text, column: 201, length: 200)[1].count == 43 + 60)
    #expect(excerpt(text, column: 1)[0] == "  " + String(repeating: "a", count: 100) + "…")
    #expect(
      excerpt(text, column: 401) == [
        "  …" + String(repeating: "b", count: 41), String(repeating: " ", count: 43) + "^",
      ]
    )
  }

  @Test func `control characters in the input never reach the terminal`() {
    let hostile = "\u{1B}[2J\u{7}\n\r\u{9B}\u{202E}"
    let location = SourceRange(source: Source(name: hostile, text: hostile), line: 1, column: 1)
    let text = Diagnostic(
      .error,
      .unknownKey,
      hostile,
      at: location,
      help: hostile,
      notes: [.init(hostile, at: location)]
    )
    .text(
      color: false,
      program: "kafka-cloud-init"
    )
    #expect(
      text.unicodeScalars.filter { $0 != "\n" }.allSatisfy {
        ![.control, .format].contains($0.properties.generalCategory)
      }
    )
    #expect(text.split(separator: "\n").count == 7)
  }

  @Test func `the excerpt is omitted if the source has no such line`() {
    #expect(
      Diagnostic(.error, .unknownKey, "m", at: location("a", line: 3, column: 1)).text(
        color: false,
        program: "kafka-cloud-init"
      )
        == "dev.yaml:3:1: error: m [unknown-key]\n"
    )
  }
}
