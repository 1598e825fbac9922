import Foundation
import TestSupport
import Testing

/// Whose a cluster is, and whether it has run.
@Suite(.waiting) struct ClassificationTests {
  private func render() throws -> Scratch {
    try rendered(
      """
      cluster: shop
      cluster_id: gy7n4qFqFUGrh-S7O1QHdA
      release: 8.3.0
      nodes: {count: 3, host: 'kafka-{id}.shop.internal', zones: [us-east-1a]}
      identity: volume
      route53: {}
      delivery: [launch-template]
      """
    )
  }

  @Test func `the evidence decides the state, the ownership and the lost volumes`() throws {
    let scratch = try render()
    for row in classificationTable {
      let evidence = row.prefix { $0 != ":" }
      let outcome = try scratch.shell(
        "cd output/shop && bash '\(Scratch.checkout.path)/Tests/OperationsTests/evidence.sh' \(evidence) 2>&1 | tail -n 1"
      )
      #expect("\(evidence): \(outcome.output)" == "\(row)\n")
    }
  }

  @Test func `only the classification and the history look at the marker files`() throws {
    let outcome = try Scratch().shell(
      """
      cd '\(Scratch.checkout.path)/Sources/Operate/Operations/Commands'
      grep -lE '^[^#]*(-e|grep|cat) [^#]* ?(launched|prepared)-in' */*.sh
      """
    )
    #expect(outcome.output == "Core/classification.sh\nCore/history.sh\n")
  }
}
