import Change
import Cluster
import Diagnostics
import State
import TestSupport
import Testing

/// Warnings for defaults that become stricter in an upgrade.
@Suite struct DefaultTests {
  @Test(arguments: [
    ("7.9.8", "", 1), ("8.0.0", "", 0), ("7.9.8", "log.message.timestamp.after.max.ms: 86400000", 0),
    ("7.9.8", "log.message.timestamp.type: LogAppendTime", 0),
    ("7.9.8", "sasl.oauthbearer.jwks.endpoint.url: 'https://id.example/keys'", 2),
  ])
  func `an upgrade reports each stricter default that applies`(_ old: String, _ broker: String, _ count: Int) throws {
    let rest = "\ncluster: test\nnodes: {count: 1, host: k.example}\nservices: [broker]\nbroker: {\(broker)}\n"
    let before = Deployment(directory: "output/test", nodes: try nodes(of: try cluster("release: \(old)" + rest)))
    let after = try cluster("release: 8.3.0" + rest)
    var diagnostics = DiagnosticCollector()
    ChangeCheck.check(from: before, to: try nodes(of: after), of: after, into: &diagnostics)
    #expect(diagnostics.diagnostics.count { $0.id == "default-changed" } == count)
  }
}
