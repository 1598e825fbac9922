import AWS
import Foundation
import Operations
import TestSupport
import Testing

@testable import Operator

/// What `--json` prints.
@Suite(.waiting) struct DocumentTests {
  private func object(in text: String) throws -> NSDictionary {
    try #require(JSONSerialization.jsonObject(with: Data(text.utf8)) as? NSDictionary)
  }

  private func status(firstReport: String?) throws -> (status: Int32, document: NSDictionary) {
    var cluster = FakeCluster(options: [.json])
    cluster.addBroker(1, report: firstReport)
    for id in [2, 3] { cluster.addBroker(id, report: "up, sees 1 2 3, volume 5%") }
    let outcome = try cluster.run(StatusCommand())
    return (outcome.status, try object(in: outcome.output))
  }

  @Test func `a healthy cluster's status has all documented members`() throws {
    let brokers = (1...3).map {
      #"{"id": \#($0), "host": "kafka-\#($0).shop.internal", "instance": "i-\#($0)", "state": "up", "volume_percent": 5, "problems": [], "advice": []}"#
    }
    let expected = """
      {"format": 1, "cluster": "shop", "account": "123456789012", "region": "us-east-1", "healthy": true, "brokers": [\(brokers.joined(by: ","))],
       "problems": [], "warnings": ["Note: a \\"quoted\\" note"], "newest_backup": null}
      """
    let (status, document) = try status(firstReport: "up, sees 1 2 3, volume 5%\nnote: a \"quoted\" note")
    #expect(try status == 0 && document == object(in: expected), "\(document)")
  }

  @Test(
    arguments: [
      (nil, "unreachable", []), ("not up, volume 9%, kafka-node: verify", "down", []),
      ("not up, volume missing, still booting", "booting", []),
      (
        "up, sees 1 2 3, volume 5%\ncluster: 1 of 2 partitions have no leader", "up",
        ["1 of 2 partitions have no leader"]
      ),
    ] as [(String?, String, [String])]
  )
  func `an unhealthy cluster has a document too`(report: String?, state: String, problems: [String]) throws {
    let (status, document) = try status(firstReport: report)
    #expect(status == 1 && document["healthy"] as? Bool == false && document["problems"] as? [String] == problems)
    #expect((document["brokers"] as? [[String: Any]])?.first?["state"] as? String == state)
  }

  @Test func `a plan keeps its changes apart from its notes`() throws {
    let (draft, machine) = try FakeAccount(.running).draft(options: [.dryRun, .json])
    draft.plan.note("Keep a.")
    #expect(!draft.plan.hasDifferences)
    draft.plan.add("Update your template.", as: .manualChange)
    #expect(draft.plan.hasDifferences)
    draft.plan.allow(.terminate, on: ["i-1"], "Terminate i-1.")
    draft.plan.ask("Is it yours?", answeredBy: nil)
    draft.brokerActions = [(1, .replace)]
    #expect(try draft.approve() == nil)
    let expected = """
      {"format": 1, "cluster": "shop", "account": "123456789012", "region": "us-east-1", "command": "status",
       "brokers": [{"id": 1, "action": "replace"}], "changes": ["Terminate i-1."], "manual_changes": ["Update your template."],
       "notes": ["Keep a."], "resources": {"terminate": ["i-1"]}, "questions": [{"text": "Is it yours?", "option": null}]}
      """
    #expect(try object(in: machine.output) == object(in: expected), "\(machine.output)")
  }
}
