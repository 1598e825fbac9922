import Foundation
import TestSupport
import Testing

/// Runs a sample of the fault sweep that `make fault-test` runs in full.
@Suite(.waiting) struct FaultSweepTests {
  @Test(.enabled(if: hasAWS, missingAWS), arguments: [false, true])
  func `commands keep their promises when a sample of their calls meets a fault`(isPrepared: Bool) throws {
    let forms = "pasted-group launch-template autoscaling cloudformation" + (hasTerraform ? " terraform" : "")
    let outcome = try Scratch().shell(
      "\(Scratch.checkout.path)/Tests/Harnesses/FaultSweep/run --scenarios 1 --sample 8 \(isPrepared ? "'*/*prepare*'" : forms)",
      environment: LocalAWS.environment
    )
    // The first line names the seed, which changes with each commit.
    print(outcome.output.prefix { $0 != "\n" })
    #expect(outcome.status == 0, "\(outcome.output)\(outcome.errors)")
  }
}
