import Diagnostics
import Profile
import TestSupport
import Testing
import YAML

/// A profile with only the required keys.
let minimal = """
  cluster: dev
  release: 5.3.1
  nodes: {count: 1, host: kafka.example.com}

  """

/// Expects exactly these diagnostics, at the marked locations.
func expect(
  _ profile: String,
  gives expected: ExpectedDiagnostic...,
  sourceLocation: SourceLocation = #_sourceLocation
) {
  let text = MarkedText(profile)
  let (document, _, diagnostics) = read(text.source)
  if let document { expectSchemaAgrees(document, diagnostics, sourceLocation) }
  #expect(diagnostics.diagnostics == text.diagnostics(expected), sourceLocation: sourceLocation)
}

/// Reads a profile that is expected to be valid.
func profile(_ text: String, sourceLocation: SourceLocation = #_sourceLocation) throws -> Profile {
  try profile(MarkedText(text), sourceLocation: sourceLocation)
}

/// Reads a profile that is expected to be valid.
func profile(_ text: MarkedText, sourceLocation: SourceLocation = #_sourceLocation) throws -> Profile {
  let (document, profile, diagnostics) = read(text.source)
  if let document { expectSchemaAgrees(document, diagnostics, sourceLocation) }
  #expect(diagnostics.diagnostics == [], sourceLocation: sourceLocation)
  return try #require(profile, sourceLocation: sourceLocation)
}

/// Expects the JSON Schema to agree with the reader about whether a profile is valid.
private func expectSchemaAgrees(
  _ document: YAMLNode,
  _ diagnostics: DiagnosticCollector,
  _ sourceLocation: SourceLocation
) {
  guard let validator = SchemaValidator.shared else { return }
  #expect(throws: Never.self, sourceLocation: sourceLocation) {
    let disagreement = try validator.disagreement(about: document, found: diagnostics)
    #expect(disagreement == nil, sourceLocation: sourceLocation)
  }
}

func diagnostics(of text: String) -> [Diagnostic] { read(Source(name: "t.yaml", text: text)).diagnostics.all }

func diagnostics(_ bytes: [UInt8]) -> [ExpectedDiagnostic] {
  read(Source(name: "t.yaml", bytes: bytes)).diagnostics.diagnostics
}

extension Located {
  /// The source location, or nil for a default value.
  var place: Place? { location?.place }
}

extension Profile.Nodes {
  var pattern: Profile.NodePattern? {
    if case .pattern(let pattern) = self { pattern } else { nil }
  }

  var list: [Profile.ListedNode]? {
    if case .list(let nodes) = self { nodes } else { nil }
  }
}
