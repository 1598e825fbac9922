import Foundation
import TestSupport
import Testing

/// The script of `make aws-test`, run against the local API with stand-ins for the nodes.
@Suite(.waiting, .enabled(if: hasAWS, missingAWS)) struct RealAWSScriptTests {
  /// Runs a script in an empty account, after the functions of Tests/Harnesses/RealAWS/local.sh.
  private func run(_ script: String) throws -> Outcome {
    try #require(LocalAWS.shared).shell(
      """
      export AWS_ACCESS_KEY_ID=\(LocalAWS.newAccount())
      . "\(Scratch.checkout.path)/Tests/Harnesses/RealAWS/local.sh"
      \(script)
      """,
      in: Scratch()
    )
  }

  private static let pasted = """
    passed create the operator's roles
    passed launch kraft-dev from its user-data
    passed wait for its broker
    passed write and read 1000 records
    passed terminate kraft-dev

    """
  private static let deleted = "passed delete everything that is left\n"

  @Test func `a full run passes every step as the operator, and leaves the account as it was`() throws {
    let outcome = try run(
      """
      aws ec2 create-volume --availability-zone ap-northeast-2a --size 1 > /dev/null \
        --tag-specifications 'ResourceType=volume,Tags=[{Key=kafka-cluster,Value=kraft-dev}]'
      # Only cluster.sh takes the lock. The access keys of an assumed role start with ASIA.
      inject '[[ $* != *put-parameter*/lock* ]] || echo ${AWS_ACCESS_KEY_ID:0:4} >> "$LABS/keys"'
      aws_test yes
      sort -u labs/keys
      grep -c 'costs about 0[.][0-9][0-9] USD per hour' printed
      """
    )
    let cluster = """
      passed launch the cluster of init
      passed write and read 1000 records
      passed replace broker 1
      passed read the records again
      passed delete the cluster

      """
    #expect(outcome.output == "status 0\n\(Self.pasted)\(cluster)\(Self.deleted)ASIA\n1\n", "\(outcome.errors)")
  }

  @Test func `lost records fail the test, the report has the evidence, and everything is deleted`() throws {
    let outcome = try run(
      """
      inject '[[ $* != "ssm send-command"* || ! -s $LAB/topic ]] || sed -i 1d "$LAB/topic"'
      aws_test yes
      grep -oE 'differ from the 1000 written|step disk failed' results/*/report.txt
      """
    )
    #expect(
      outcome.output == """
        status 1
        passed create the operator's roles
        passed launch kraft-dev from its user-data
        passed wait for its broker
        FAILED write and read 1000 records
        \(Self.deleted)differ from the 1000 written
        step disk failed

        """,
      "\(outcome.errors)"
    )
  }

  @Test func `Ctrl-C during the launch deletes the stack, and a second Ctrl-C does not stop that`() throws {
    let outcome = try run(
      """
      inject '[[ $2 != update-termination-protection && $2 != delete-volume ]] || kill -INT 0'
      aws_test yes
      """
    )
    #expect(
      outcome.output == "status 130\n\(Self.pasted)interrupted launch the cluster of init\n\(Self.deleted)",
      "\(outcome.errors)"
    )
  }

  @Test func `a deletion that fails is reported with a command that finishes it`() throws {
    let outcome = try run(
      """
      inject '[[ $* != "ec2 wait instance-running"* && $2 != describe-volumes ]] || { echo "Denied for $AWS_ACCESS_KEY_ID" >&2; exit 254; }'
      aws_test yes | sed 's/vol-.*/volume/' | uniq
      grep -o -m 1 'Denied for .*' results/*/report.txt
      inject ''
      eval "$(sed -n 's/^RESOURCES ARE LEFT.* Run: //p' printed)" > /dev/null
      resources | diff before -
      """
    )
    #expect(
      outcome.output == """
        status 1
        passed create the operator's roles
        FAILED launch kraft-dev from its user-data
        FAILED delete everything that is left
        > volume
        Denied for ACCOUNT

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test func `nothing is created without a yes, and AWS is not called in CI or for another cluster's name`() throws {
    let outcome = try run(
      """
      aws_test y
      tail -n 1 printed | grep -o cancelled
      inject 'touch "$LABS/called"'
      CI=true aws_test yes
      cat printed
      "$AWS_TEST/delete" orders 2> /dev/null || echo "status $?"
      [ ! -e labs/called ]
      """
    )
    #expect(
      outcome.output == """
        status 1
        cancelled
        status 1
        aws-test: CI is set. This test creates billed AWS resources and never runs in CI.
        status 64

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}
