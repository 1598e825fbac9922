import Diagnostics
import Cluster
import TestSupport
import Testing

/// A profile with `nodes` nodes, followed by the lines in `more`.
func profile(nodes: Int, release: String = "5.3.1", _ more: String = "") -> String {
  let nodes = "nodes: {count: \(nodes), host: 'kafka-{id}.example.internal'}"
  return "cluster: test\nrelease: \(release)\n\(nodes)\n\(more)\n"
}

/// Warnings that many test profiles trigger incidentally, and that tests ignore by default.
let incidentalWarnings: Set<String> = [
  "end-of-support", "one-server", "one-copy", "public-plaintext", "stale-name", "foreign-address", "small-volume",
  "all-in-sync", "single-copies", "kept-for-ever", "zone-quorum", "hidden-domain", "late-commands", "closed-ssh-port",
]

/// Resolves a profile and returns its diagnostics, except those with an id in `besides`.
func resolve(_ source: Source, besides: Set<String> = incidentalWarnings) -> (
  cluster: Cluster?, diagnostics: [ExpectedDiagnostic]
) {
  let (cluster, diagnostics) = decide(source)
  return (cluster, diagnostics.diagnostics.filter { !besides.contains($0.id) })
}

/// Expects exactly these diagnostics, at the marked locations.
func expect(
  _ profile: String,
  besides: Set<String> = incidentalWarnings,
  gives expected: ExpectedDiagnostic...,
  sourceLocation: SourceLocation = #_sourceLocation
) {
  let text = MarkedText(profile)
  #expect(
    resolve(text.source, besides: besides).diagnostics == text.diagnostics(expected),
    sourceLocation: sourceLocation
  )
}

/// Resolves a profile that must have no diagnostics.
func cluster(_ profile: String, sourceLocation: SourceLocation = #_sourceLocation) throws -> Cluster {
  let (cluster, diagnostics) = resolve(Source(name: "t.yaml", text: profile))
  #expect(diagnostics == [], sourceLocation: sourceLocation)
  return try #require(cluster, sourceLocation: sourceLocation)
}
