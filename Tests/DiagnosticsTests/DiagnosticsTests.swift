@testable import Diagnostics
import Testing

/// The limit on the number of diagnostics.
@Suite struct DiagnosticsTests {
  private static let source = Source(name: "t.yaml", text: "a\n")

  private func location(_ line: Int, in source: Source = DiagnosticsTests.source) -> SourceRange {
    SourceRange(source: source, line: line, column: 1)
  }

  private func errors(_ lines: ClosedRange<Int>) -> DiagnosticCollector {
    var diagnostics = DiagnosticCollector()
    for line in lines { diagnostics.error(.unknownKey, "b", at: location(line)) }
    return diagnostics
  }

  @Test func `100 diagnostics for one file are all shown`() {
    #expect(errors(1...100).all.map(\.location?.line) == Array(1...100))
  }

  @Test func `beyond 100 diagnostics, the rest are only counted`() throws {
    let diagnostics = errors(1...1_234)
    #expect(diagnostics.count == 1_234)
    #expect(diagnostics.hasErrors)
    #expect(diagnostics.all.count == 101)
    let last = try #require(diagnostics.all.last)
    #expect(last.severity == .error && last.id == .moreDiagnostics)
    #expect(last.message == "1134 more errors not shown, starting at this line")
    #expect(last.help == "fix the first 100 and run the command again")
    #expect(last.location?.line == 101)
    #expect(errors(1...101).all.last?.message == "1 more error not shown, starting at this line")
  }

  @Test func `the limit applies separately to each file and severity`() {
    var diagnostics = DiagnosticCollector()
    for line in 1...150 { diagnostics.warning(.unknownKey, "b", at: location(line)) }
    #expect(!diagnostics.hasErrors)
    diagnostics.error(.unknownKey, "c", at: location(1))
    diagnostics.error(.unknownKey, "d", at: location(1, in: Source(name: "u.yaml", text: "")))
    diagnostics.error(.unknownKey, "e", at: nil)
    #expect(
      diagnostics.all.suffix(4).map(\.message) == ["c", "d", "e", "50 more warnings not shown, starting at this line"]
    )
    #expect(diagnostics.hasErrors)
  }

  @Test func `omitted errors still count when collections are merged`() {
    var all = DiagnosticCollector()
    all.append(contentsOf: errors(1...100))
    all.append(contentsOf: errors(101...300))
    all.append(contentsOf: errors(101...300))
    #expect(all.count == 300)
    #expect(all.all.count == 101)
    #expect(all.hasErrors)
  }

  @Test func `a duplicate diagnostic is counted once`() {
    var diagnostics = errors(1...200)
    for line in 1...200 { diagnostics.error(.unknownKey, "b", at: location(line)) }
    #expect(diagnostics.all.last?.message == "100 more errors not shown, starting at this line")
  }

  @Test func `the count of omitted diagnostics is sorted last`() {
    var diagnostics = DiagnosticCollector()
    for line in (1...101).reversed() { diagnostics.error(.unknownKey, "b", at: location(line)) }
    let lines = diagnostics.sortedByLocation.all.map(\.location?.line)
    #expect(lines == Array(2...101) + [1])
  }

  @Test func `spelling suggestions stop once the file reaches its error limit`() {
    var diagnostics = errors(1...99)
    #expect(diagnostics.nearest(to: "brokr", in: ["broker"], at: location(100)) == "broker")
    diagnostics.error(.unknownKey, "b", at: location(100))
    #expect(diagnostics.nearest(to: "brokr", in: ["broker"], at: location(101)) == nil)
    #expect(diagnostics.nearest(to: "brokr", in: ["broker"], at: nil) == "broker")
  }

  @Test func `spelling suggestions stop after 200 searches`() {
    var diagnostics = DiagnosticCollector()
    let suggestions = (1...201).map { diagnostics.nearest(to: "brokr", in: ["broker"], at: location($0)) }
    #expect(suggestions == Array(repeating: "broker", count: 200) + [nil])
  }
}
