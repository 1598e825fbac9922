import Diagnostics
import Testing
import YAML

@Suite struct DiagnosticJSONTests {
  private func json(_ reported: [Diagnostic]) -> String {
    var diagnostics = DiagnosticCollector()
    for diagnostic in reported { diagnostics.append(diagnostic) }
    var output: [UInt8] = []
    diagnostics.appendJSON(to: &output)
    return String(decoding: output, as: UTF8.self)
  }

  @Test func `no diagnostics give an empty array`() {
    #expect(json([]) == "[]\n")
  }

  @Test func `a diagnostic is an object with every field`() {
    let location = SourceRange(source: Source(name: "dev.yaml", text: "a: \"b\"\n"), line: 1, column: 4, length: 3)
    let diagnostic = Diagnostic(.error, .wrongType, "`\"b\"`", at: location, help: "1", notes: [.init("true", at: nil)])
    #expect(
      json([diagnostic, Diagnostic(.warning, .unknownKey, "null", at: nil)]) == #"""
        [
          {
            "severity": "error",
            "id": "wrong-type",
            "message": "`\"b\"`",
            "file": "dev.yaml",
            "line": 1,
            "column": 4,
            "length": 3,
            "help": "1",
            "notes": [
              {
                "message": "true",
                "file": null,
                "line": null,
                "column": null,
                "length": null
              }
            ]
          },
          {
            "severity": "warning",
            "id": "unknown-key",
            "message": "null",
            "file": null,
            "line": null,
            "column": null,
            "length": null,
            "help": null,
            "notes": []
          }
        ]

        """#
    )
  }
}
