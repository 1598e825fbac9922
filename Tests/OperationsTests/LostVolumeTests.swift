import TestSupport
import Testing

/// `replace` and `select_broker` find a broker's instance although its volume doesn't lead to it.
extension ClusterScriptTests {
  /// Runs a script on a cluster whose brokers share one group.
  ///
  /// `old` is the instance of broker 2, and `VOLUME` its volume.
  private func runInGroup(_ script: String) throws -> Outcome {
    try runLaunched(
      """
      . output/shop/variables.sh; select_broker 2 > /dev/null; old=$INSTANCE; unset INSTANCE
      untag() { aws ec2 delete-tags --resources $VOLUME --tags Key=kafka-broker-id; }
      detach() { aws ec2 detach-volume --volume-id $VOLUME --instance-id $old --device /dev/sdf > /dev/null; }
      give_id() { cluster shell 2 true; rm lab/$old/node.env; { cat lab/node/node.env; echo BROKER_ID=$1; } > lab/$old/node.env; }
      is_running() { instances | grep -cx $old || true; }
      \(script)
      """,
      "autoscaling",
      "identity: volume\nroute53: {}"
    )
  }

  @Test(
    .enabled(if: hasAWS, missingAWS),
    arguments: [
      // A compromised node claims to be another broker.
      "give_id 1; untag",
      "untag; fault 'autoscaling terminate-*' Denied 'ec2 terminate-*' Denied; failed cluster replace 2 --blank-volumes > /dev/null; rm lab/fail",
      "give_id 2; untag; detach",
      "give_id 2; untag; aws ec2 delete-tags --resources $VOLUME --tags Key=Name",
    ]
  )
  func `replace terminates the instance that has lost its volume`(accident: String) throws {
    let outcome = try runInGroup(
      """
      \(accident)
      cluster replace 2 --blank-volumes --dry-run | grep -c "terminate $old"
      cluster replace 2 --blank-volumes
      is_running
      select_broker 2 | masked
      """
    )
    #expect(outcome.output == "1\n0\nbroker 2: instance INSTANCE, data volume VOLUME\n", "\(outcome.errors)")
  }

  @Test(
    .enabled(if: hasAWS, missingAWS),
    arguments: [
      // The instance is that of a removed broker in the same zone.
      "give_id 5; untag; aws ec2 create-tags --resources $VOLUME --tags Key=Name,Value=kafka-5.shop.internal",
      // The node has just claimed the volume, and EC2 doesn't list the attachment yet.
      "give_id 2; touch lab/no-claim lab/$old/broker.env; detach",
    ]
  )
  func `replace keeps an instance that has not lost this broker's volume`(state: String) throws {
    let outcome = try runInGroup("\(state)\ncluster replace 2 --dry-run | grep -o \"[A-Za-z]* $old\" | masked")
    #expect(outcome.output == "Keep INSTANCE\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["replace", "relocate"])
  func `a second broker whose volume has lost its tag gets no blank volume`(command: String) throws {
    let outcome = try runInGroup(
      """
      untag; select_broker 3 > /dev/null; untag
      failed cluster \(command) 2 --blank-volumes | grep -o 'broker 3 either'
      volumes | wc -l
      """
    )
    #expect(outcome.output == "broker 3 either\n1\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `an instance that waits for a volume is neither terminated nor asked about the cluster`() throws {
    let outcome = try runInGroup(
      """
      give_id ''; untag; detach
      echo 'list_brokers() { :; }; docker() { return 1; }; timeout() { return 1; }' >> lab/$old/node.env
      cluster replace 2 --blank-volumes
      is_running
      select_broker 2 | grep -c $old
      """
    )
    #expect(outcome.output == "1\n1\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `with two brokers down, replace names the procedure at once, and waits`() throws {
    let outcome = try runInGroup(
      """
      echo 2 > lab/down; cluster replace 2 --dry-run > /dev/null; grep -c majority lab/said || true
      echo 3 >> lab/down; failed cluster replace 2 | cut -d . -f 2
      grep -o 'no node sees brokers 2, 3,.*A lost majority' lab/said | wc -l
      is_running
      """
    )
    #expect(outcome.output == "0\nsh: timed out: broker 3 is not registered\n1\n1\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `launch names a volume that is tagged for a removed broker`() throws {
    let outcome = try runInGroup(
      """
      touch lab/no-claim; left=$(create_volume 4 ap-northeast-2a kafka-4)
      cluster launch --dry-run | grep -o "aws ec2 delete-tags.* $left" | bash
      volumes | wc -l
      """
    )
    #expect(outcome.output == "3\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["launch-template", "cloudformation"])
  func `select_broker finds a volume whose instance is shutting down or gone, but selects no stranger`(form: String)
    throws
  {
    let outcome = try runLaunched(
      """
      . output/shop/variables.sh; select_broker 2 > before
      echo "if [[ \\$* = *describe-instances*broker-id,Values=2* ]]; then exit; fi" > lab/replies
      select_broker 2 | cmp - before
      touch lab/no-claim; aws ec2 detach-volume --volume-id $VOLUME --instance-id $INSTANCE --device /dev/sdf > /dev/null
      select_broker 2 | masked
      rescue=$(aws ec2 run-instances --image-id ami-0123456789abcdef0 --placement AvailabilityZone=ap-northeast-2b --query 'Instances[0].InstanceId' --output text)
      aws ec2 attach-volume --volume-id $VOLUME --instance-id $rescue --device /dev/sdf > /dev/null
      select_broker 2 | masked
      """,
      form
    )
    #expect(
      outcome.output == String(repeating: "broker 2: instance None, data volume VOLUME\n", count: 2),
      "\(outcome.errors)"
    )
  }
}
