import Foundation
import TestSupport
import Testing

/// The steps of "Restore an older state" in docs/backup.md, with the files of version 0.7.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `an earlier release's files of a stage restore its backup, and do not advance to the next stage`() throws {
    let outcome = try run(
      """
      \(Self.snapshots)
      released='\(Scratch.checkout.path)/Tests/Released/c4e1a49'
      commit() { git add output && git -c user.name=test -c user.email=test@example.com commit -qm files; }
      rm -r output/*; cp -r "$released/output/growing" output; git init -q; commit; rm -r output
      cp "$released/profiles/growing.yaml" cluster.yaml
      draw() { "$PROGRAM" render cluster.yaml "$@" > /dev/null 2>> lab/said; }
      touch lab/no-claim; echo 1 > lab/brokers; echo BROKER_ID=1 >> lab/node/node.env
      draw --set nodes.count=1 --set 'nodes.zones=[ap-northeast-2a]'; cluster launch > /dev/null
      draw; cluster roll --yes > /dev/null
      back_up 2020-12-20T03:00
      draw; seq 3 > lab/brokers; cluster roll --yes > /dev/null; commit

      fails cluster --yes restore 2020-12-20
      eval "$(sed -En 's/.*: ((git|sed) .*)/\\1/p' lab/said)"
      cmp {"$released",.}/output/growing/cluster.sh
      draw; jq -r .stage.name output/growing/operator.json | named stage
      echo 1 > lab/brokers; cluster --yes restore 2020-12-20 > /dev/null
      has 2020-12-20T03:00
      cluster roll --yes | named roll
      instances | wc -l | named instances
      """,
      "growing"
    )
    outcome.expectResults(["stage": "dynamic-quorum", "roll": Self.upToDate, "instances": "1"])
  }
}
