import Change
import Cluster
import Diagnostics
import State
import TestSupport
import Testing
import YAML

/// Warnings for retention changes that delete records.
@Suite struct RetentionTests {
  private func profile(_ broker: String) -> String {
    "cluster: test\nrelease: 8.3.0\nnodes: {count: 1, host: k.example}\nbroker: {\(broker)}\n"
  }

  private func check(_ old: String, becomes new: String) throws -> [String] {
    let after = try cluster(profile(new))
    var diagnostics = DiagnosticCollector()
    ChangeCheck.check(
      from: Deployment(
        directory: "output/test",
        nodes: try nodes(of: try cluster(profile(old))),
        hasVolumeIdentity: false,
        claimsVolumes: false,
        explicitClusterID: nil
      ),
      to: try nodes(of: after),
      of: after,
      into: &diagnostics
    )
    return diagnostics.diagnostics.filter { $0.id == "retention-lowered" }.map(\.message)
  }

  private func deletes(_ what: String, _ now: String) -> String {
    "the brokers would delete \(what), in every topic that doesn't override this setting; \(now)"
  }

  @Test func `a shorter retention time gets a warning, in any unit`() throws {
    let week = "records are currently kept for 168 hours"
    #expect(try check("", becomes: "log.retention.hours: 1") == [deletes("records older than 1 hour", week)])
    // Milliseconds take precedence over hours, which may surprise someone who meant hours.
    #expect(
      try check("", becomes: "log.retention.ms: 8760") == [deletes("records older than 8760 milliseconds", week)]
    )
    #expect(
      try check("log.retention.hours: -1", becomes: "")
        == [deletes("records older than 168 hours", "records are currently kept forever")]
    )
    #expect(try check("log.retention.hours: 24", becomes: "log.retention.minutes: 1440").isEmpty)
    #expect(try check("log.retention.hours: 24", becomes: "").isEmpty)
  }

  @Test func `a new size limit gets a warning`() throws {
    #expect(
      try check("", becomes: "log.retention.bytes: 1000")
        == [deletes("the oldest records of any partition larger than 1000 bytes", "there is currently no size limit")]
    )
  }

  @Test func `a cleanup policy that deletes more gets a warning`() throws {
    #expect(
      try check("", becomes: "log.cleanup.policy: compact")
        == [deletes("all but the latest record for each key", "topics are currently not compacted")]
    )
    #expect(
      try check("log.cleanup.policy: compact", becomes: "log.cleanup.policy: 'compact,delete'")
        == [deletes("records older than 168 hours", "the latest record for each key is currently kept")]
    )
  }
}
