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
      give_id() { cluster shell 2 sudo true; rm lab/$old/node.env; { cat lab/node/node.env; echo BROKER_ID=$1; } > lab/$old/node.env; }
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
      "untag; fault 'autoscaling terminate-*' Denied 'ec2 terminate-*' Denied; fails cluster replace 2 --blank-volumes > /dev/null; rm lab/fail",
      "give_id 2; untag; detach",
      "give_id 2; untag; aws ec2 delete-tags --resources $VOLUME --tags Key=Name",
    ]
  )
  func `replace terminates the instance that has lost its volume`(accident: String) throws {
    let outcome = try runInGroup(
      """
      \(accident)
      cluster replace 2 --blank-volumes --dry-run | grep -c "terminate $old" | named 'planned terminations'
      cluster replace 2 --blank-volumes
      is_running | named 'old instances'
      select_broker 2 | masked | named selection
      """
    )
    outcome.expectResults([
      "planned terminations": "1",
      "old instances": "0",
      "selection": "broker 2: instance INSTANCE, data volume VOLUME",
    ])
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
      failed cluster \(command) 2 --blank-volumes | grep -o 'broker 3 either' | named refusal
      volumes | wc -l | named volumes
      """
    )
    outcome.expectResults([
      "refusal": "broker 3 either",
      "volumes": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `an instance that waits for a volume is neither terminated nor asked about the cluster`() throws {
    let outcome = try runInGroup(
      """
      give_id ''; untag; detach
      echo 'list_brokers() { :; }; docker() { return 1; }; timeout() { return 1; }' >> lab/$old/node.env
      cluster replace 2 --blank-volumes
      is_running | named 'old instances'
      select_broker 2 | grep -c $old | named 'selections of the old instance'
      """
    )
    outcome.expectResults([
      "old instances": "1",
      "selections of the old instance": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `with two brokers down, replace names the procedure at once, and waits`() throws {
    let outcome = try runInGroup(
      """
      echo 2 > lab/down; cluster replace 2 --dry-run > /dev/null; grep -c majority lab/said | named 'hints with one broker down' || true
      echo 3 >> lab/down; failed cluster replace 2 | cut -d . -f 2 | named error
      grep -o 'no node sees brokers 2, 3,.*A lost majority' lab/said | wc -l | named hints
      is_running | named 'old instances'
      """
    )
    outcome.expectResults([
      "hints with one broker down": "0",
      "error": "sh: timed out: broker 3 is not registered",
      "hints": "1",
      "old instances": "1",
    ])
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
      select_broker 2 | masked | named detached
      rescue=$(aws ec2 run-instances --image-id ami-0123456789abcdef0 --placement AvailabilityZone=ap-northeast-2b --query 'Instances[0].InstanceId' --output text)
      aws ec2 attach-volume --volume-id $VOLUME --instance-id $rescue --device /dev/sdf > /dev/null
      select_broker 2 | masked | named 'attached elsewhere'
      """,
      form
    )
    let selection = "broker 2: instance None, data volume VOLUME"
    outcome.expectResults([
      "detached": selection,
      "attached elsewhere": selection,
    ])
  }
}
