import TestSupport
import Testing

extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll ends with a preferred election that may fail, unless leader balancing is off`() throws {
    let outcome = try runLaunched(
      """
      touch lab/no-election; draw --set broker.num.io.threads=4; cluster roll; grep -c 'election failed' lab/said
      draw --set broker.auto.leader.rebalance.enable=false; cluster roll; wc -l < lab/preferred
      """
    )
    #expect(outcome.output == "All brokers are up to date.\n1\nAll brokers are up to date.\n1\n", "\(outcome.errors)")
  }
}
