import Foundation
import TestSupport
import Testing

/// A running cluster keeps an input that a new one is rejected for, unless its next instance would lose data.
@Suite(.waiting) struct RunningInputTests {
  private static let range = ["network": "{containers: 172.31.8.0/24}"]

  @Test func `a range in the default VPC is a warning only for the cluster that has it`() throws {
    let base: [String: String?] = ["nodes": StagedCluster.one, "delivery": "[launch-template]"]
    #expect(try StagedCluster(base).errors(Self.range) == ["container-range"])
    let elsewhere = "{containers: 172.31.8.0/24, subnets: {us-east-1a: subnet-0123456789abcdef0}}"
    let outcome = try StagedCluster(base.merging(["network": elsewhere]) { $1 }).run("check", Self.range)
    #expect(outcome.errors.contains(/warning: .*\[container-range\]/), "\(outcome)")
  }

  @Test(arguments: [("/data/kafka-data", 1), ("/var/lib/kafka/data", 0), ("/data/kafka-data/0.log", 0)])
  func `a deletion is kept only if it misses the volume`(path: String, status: Int32) throws {
    let cluster = try StagedCluster(["nodes": StagedCluster.one, "cloud_config": "{runcmd: [rm -rf /srv/old]}"])
    // As an earlier version would have written it, so that it doesn't count as edited.
    let edit = "cd output/shop/broker-1 && sed -i 's,/srv/old,\(path),' user-data.yaml && rm launch-template.json"
    #expect(try cluster.scratch.shell(edit).status == 0)
    let outcome = try cluster.run("render", ["cloud_config": "{runcmd: [rm -rf \(path)]}"])
    #expect(outcome.status == status && outcome.errors.contains("[destructive-job]"), "\(outcome)")
  }

  @Test func `a patch upgrade says what it does`() throws {
    let outcome = try StagedCluster(["nodes": StagedCluster.three]).run("render", ["release": "8.3.9"])
    #expect(outcome.errors.contains("takes no snapshots") && !outcome.errors.contains("numbered steps"), "\(outcome)")
    #expect(outcome.output.contains("restarts the brokers one at a time"))
  }
}
