import TestSupport
import Testing

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll ends with a preferred election that may fail, unless leader balancing is off`() throws {
    let outcome = try runLaunched(
      """
      touch lab/no-election; draw --set broker.num.io.threads=4; cluster roll | named roll
      grep -c 'election failed' lab/said | named warnings
      draw --set broker.auto.leader.rebalance.enable=false; cluster roll | named 'roll without balancing'
      wc -l < lab/preferred | named elections
      """
    )
    outcome.expectResults([
      "roll": Self.upToDate,
      "warnings": "1",
      "roll without balancing": Self.upToDate,
      "elections": "1",
    ])
  }
}
