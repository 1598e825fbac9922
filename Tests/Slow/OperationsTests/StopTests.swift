import Foundation
import TestSupport
import Testing

/// `cluster.sh stop` and `start` against a local AWS API.
@Suite(.waiting) struct StopTests {
  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["launch-template", "autoscaling", "cloudformation"])
  func `a stopped cluster keeps its instances and volumes, and refuses changes`(_ form: String) throws {
    let hasGroups = form != "launch-template"
    let outcome = try ClusterScriptTests().runLaunched(
      ". '\(Scratch.checkout.path)/Tests/Slow/OperationsTests/stop.sh'",
      form
    )
    let refusal = "cluster.sh: shop is stopped, or its stop or start was interrupted. Run SELF start."
    #expect(
      outcome.output == """
        cluster.sh: cancelled. To confirm without a prompt, pass --yes.
        Stopped shop
        \(hasGroups ? "suspend-processes " : "")docker stop stop-instances
        running: 0, suspended: \(hasGroups ? 3 : 0)
        \(refusal)
        could not start
        Connection was closed
        \(refusal)
        All brokers are up.
        suspended: 0
        healthy
        ConfigException: Invalid value

        """,
      "\(outcome.errors)"
    )
  }
}
