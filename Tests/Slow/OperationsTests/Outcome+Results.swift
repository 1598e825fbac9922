import TestSupport
import Testing

extension Outcome {
  /// Expects that a script has succeeded, and has printed only these results.
  ///
  /// A result is the text that the script has piped to `named NAME`. Each has an expectation of its own.
  func expectResults(_ expected: [String: String], sourceLocation: SourceLocation = #_sourceLocation) {
    guard status == 0 else {
      Issue.record("The script failed with status \(status):\n\(output)\(errors)", sourceLocation: sourceLocation)
      return
    }
    var lines: [String: [Substring]] = [:]
    for line in output.split(separator: "\n") {
      let match = line.wholeMatch(of: #/([^\t]*)\t(.*)/#)
      lines[String(match?.1 ?? "output without a name"), default: []].append(match?.2 ?? line)
    }
    for name in Set(expected.keys).union(lines.keys).sorted() {
      let (result, expectedResult) = (lines[name, default: []].joined(separator: "\n"), expected[name, default: ""])
      #expect(result == expectedResult, "\(name)", sourceLocation: sourceLocation)
    }
  }
}
