import Foundation
import TestSupport
import Testing

/// Operators call a compromised node in order to replace it, so no reply may run a command or write a file on their machine.
@Suite(.waiting) struct UntrustedReplyTests {
  /// Runs a script with the functions of `cluster.sh`; `$text` would create the file `ran` if bash evaluated it as a number.
  private func run(_ script: String) throws -> Outcome {
    let scratch = try Scratch()
    try scratch.write(
      #"""
      NODES=1 scratch=$PWD text='PIECE_LENGTH[$(>ran)]'
      for part in head shell users roll; do . '\#(Scratch.checkout.path)'/Sources/Operate/Operations/Commands/*/$part.sh; done
      require_instance() { echo i-1; }
      (\#(script)) || echo "status $?"
      [ ! -e ran ] || echo ran
      """#,
      to: "test"
    )
    return try scratch.shell("bash test")
  }

  @Test func `the length of a saved reply must be a number`() throws {
    let outcome = try run(#"send_command() { echo "saved /tmp/reply $text"; }; run_by_agent i-1 true"#)
    #expect(outcome.output == "status 255\n" && outcome.errors == "the node's reply is incomplete\n", "\(outcome)")
  }

  @Test func `a node's rank adds no other broker to a roll`() throws {
    let outcome = try run(
      #"""
      instance_difference() { echo older; }; is_changing_quorum() { :; }; is_accepted() { :; }; SECURED=''
      call_node() { printf '0 2 replace\n1\n'; }
      rank_broker 1
      """#
    )
    #expect(outcome.output == "status 1\n", "\(outcome)")
  }
}
