import Foundation
import TestSupport
import Testing

/// The AWS side of changes in stages, with the stand-ins of `ClusterScriptTests`.
@Suite(.waiting) struct StageScriptTests {
  private static let forms = [
    ("stack", "delivery: [cloudformation]"), ("aws-cli", ""),
    ("terraform", "delivery: [terraform]\nroute53: {zone_id: Z0123456789}"),
  ]

  @Test(.enabled(if: hasAWS, missingAWS), arguments: hasTerraform ? forms : forms.dropLast())
  func `one broker grows to three with two rolls, and keeps its data volume`(_ form: String, _ more: String) throws {
    let outcome = try ClusterScriptTests().run(
      """
      if [ \(form) = aws-cli ]; then touch lab/no-claim; fi
      rm -r output
      echo 1 > lab/brokers
      echo BROKER_ID=1 >> lab/node/node.env
      draw --set nodes.count=1
      cluster launch > /dev/null
      volumes > data
      draw
      failed cluster launch | cut -d : -f 2
      cluster roll --yes
      grep -c 'upgrade --feature kraft.version=1' lab/calls
      instances | wc -l
      draw
      seq 3 > lab/brokers
      cluster roll
      instances | wc -l
      volumes | comm -12 - data | wc -l
      grep -o 'min.insync.replicas=.' lab/calls
      grep -e done$ -e added$ output/$CLUSTER/launched-in
      """,
      "grow-\(form)",
      more
    )
    #expect(
      outcome.output == """
         the rendered files are a stage that only SELF roll can start
        All brokers are up to date.
        1
        1
        All brokers are up to date.
        3
        1
        min.insync.replicas=1
        min.insync.replicas=2
        stage 1 done
        stage 2 voters-added
        stage 2 done

        """,
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a backup from before growing is refused, and can be restored with the files that restore names`() throws {
    let outcome = try ClusterScriptTests().run(
      """
      \(ClusterScriptTests.snapshots)
      commit() { git add output && git -c user.name=test -c user.email=test@example.com commit -qm files; }
      git init -q
      rm -r output
      echo 1 > lab/brokers
      echo BROKER_ID=1 >> lab/node/node.env
      draw --set nodes.count=1
      cluster launch > /dev/null
      commit
      back_up 2020-12-20T03:00
      draw
      cluster roll --yes > /dev/null
      draw
      seq 3 > lab/brokers
      cluster roll > /dev/null
      commit
      cluster restore | cut -d , -f 2-
      : > lab/calls
      failed cluster --yes restore 2020-12-20 | cut -d . -f 2
      grep -o 'requires quorum.*' lab/said
      grep -v /lock lab/calls || true
      eval "$(sed -n 's/.* has files that fit: //p' lab/said)"
      draw --set nodes.count=1
      echo 1 > lab/brokers
      cluster --yes restore 2020-12-20 > /dev/null
      has 2020-12-20T03:00
      grep ^up output/$CLUSTER/launched-in
      """,
      "grow-back",
      "delivery: [cloudformation]"
    )
    #expect(
      outcome.output == """
         without broker 2,3, does not fit the rendered files
         without broker 2,3, before the stage dynamic-quorum, does not fit the rendered files
         without broker 2,3, after the stage dynamic-quorum, does not fit the rendered files
         without broker 2,3, before the stage add-nodes, does not fit the rendered files
         after the stage add-nodes
        sh: the backup of 2020-12-20T03:00 does not fit the rendered files, so nothing was changed
        requires quorum:1, but the rendered files have quorum:dynamic-1+2+3.
        up 1

        """,
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the new nodes of a secured cluster get the CA of the first, under the cluster's KMS key`() throws {
    let outcome = try ClusterScriptTests().run(
      """
      rm -r output
      echo 1 > lab/brokers
      echo BROKER_ID=1 >> lab/node/node.env
      echo 'the CA' > lab/node/.authority
      draw --set nodes.count=1
      cluster launch > /dev/null
      draw
      cluster roll --yes > /dev/null
      draw
      seq 3 > lab/brokers
      aws ssm put-parameter --name /kafka-cloud-init/$CLUSTER --type SecureString --value 'another CA' > /dev/null
      failed cluster authority | grep -o 'different CA'
      failed cluster roll
      aws ssm delete-parameter --name /kafka-cloud-init/$CLUSTER
      cluster roll > /dev/null
      aws ssm get-parameter --with-decryption --name /kafka-cloud-init/$CLUSTER --query '[Parameter.Value, Parameter.Version]' --output text | xargs
      key=$(aws ssm describe-parameters --parameter-filters Key=Name,Values=/kafka-cloud-init/$CLUSTER --query 'Parameters[].[KeyId]' --output text)
      aws kms list-aliases --output text --query "Aliases[?TargetKeyId=='$key'].[AliasName]"
      """,
      "grow-secured",
      "delivery: [cloudformation]\nsecurity: {}"
    )
    #expect(
      outcome.output == """
        different CA
        cluster.sh: /kafka-cloud-init/grow-secured holds a different CA than the running broker. If no cluster uses that parameter, delete it.
        the CA 1
        alias/kafka-grow-secured

        """,
      "\(outcome.errors)"
    )
  }
}
