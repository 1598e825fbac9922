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

  /// The stand-in's containers have always just started, so an election in the future counts as the later event.
  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll restarts the brokers of Kafka 2.3 that have run since an unclean election`() throws {
    let outcome = try run(
      """
      touch lab/no-claim; rm -r output; draw --set release=5.3.1; cluster launch > /dev/null
      for offset in -3600 3600; do
        echo $(($(date +%s) + offset)) > lab/node/.elected
        cluster roll > /dev/null
        grep -c 'turns unclean elections off' lab/said || true
      done
      """,
      "elected"
    )
    #expect(outcome.status == 0 && outcome.output == "0\n3\n", "\(outcome)")
  }
}
