import TestSupport
import Testing

/// What the plans of `cluster.sh` show, and what stops a command while it is still planning.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `no instance is terminated unless its successor can start with the rendered files`() throws {
    let outcome = try run(
      """
      group=(--auto-scaling-group-name $CLUSTER-broker-2)
      cluster launch --no-wait
      instances > first
      aws autoscaling suspend-processes "${group[@]}" --scaling-processes Launch
      failed cluster --yes replace 2
      aws autoscaling resume-processes "${group[@]}" --scaling-processes Launch
      echo 2 > lab/brokers
      cluster replace 2 --dry-run | masked
      seq 3 > lab/brokers
      draw --set broker.log.retention.hours=72
      failed cluster replace 2 | grep -o 'does not have.*replaced'
      # The group is pinned to a version, as a group of the user's own may be.
      aws autoscaling update-auto-scaling-group "${group[@]}" --launch-template LaunchTemplateName=$CLUSTER-broker-2,Version=1
      draw --set instance.type=m5.xlarge
      failed cluster roll | grep -o 'has the instance type.*replaced'
      fault 'ssm describe-instance-information*' 'An error occurred (AccessDeniedException): explicit deny'
      failed cluster shell 1 true
      grep -c send-ssh-public-key lab/all || true
      USE_SSH=yes cluster shell 1 echo reached
      instances | cmp - first
      """,
      "successor",
      "delivery: [autoscaling]"
    )
    #expect(
      outcome.output == """
        cluster.sh: the Auto Scaling group successor-broker-2 is suspended, so it would not replace a terminated instance. To resume it, \
        run SELF start.
        Plan:
          Replace broker 2: stop Kafka, terminate INSTANCE, and wait for a new instance with the data volume VOLUME.
          These partitions are offline while broker 2 is down, because it has their only replica: failed-orders-0.
          Keep the DNS record kafka-1.successor.internal pointed at its broker's address.
          Keep the DNS record kafka-2.successor.internal pointed at its broker's address.
          Keep the DNS record kafka-3.successor.internal pointed at its broker's address.
        does not have the rendered compose file or ACLs, so broker 2 was not replaced
        has the instance type m5.large, not m5.xlarge, so broker 2 was not replaced
        An error occurred (AccessDeniedException): explicit deny (To use SSH instead of Systems Manager, set USE_SSH=yes.)
        0
        reached

        """,
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a role or security group is not the cluster's because of its name`() throws {
    let outcome = try run(
      """
      touch lab/no-claim
      role=kafka-$CLUSTER$(basename -s .json output/$CLUSTER/iam/policy*.json | sed -n '1s/policy//p')
      aws iam create-role --role-name $role --assume-role-policy-document file://output/$CLUSTER/iam/trust.json > /dev/null
      group=$(aws ec2 create-security-group --group-name kafka-$CLUSTER --vpc-id $VPC --description web --query GroupId --output text)
      failed cluster launch | cut -d ' ' -f 2-5
      echo 123456789012 ap-northeast-2 > output/$CLUSTER/launched-in
      cluster --yes delete > /dev/null
      aws iam delete-role --role-name $role
      failed cluster launch | cut -d ' ' -f 2-5
      aws ec2 delete-security-group --group-id $group > /dev/null
      """,
      "by-name",
      "data: {claim: true}"
    )
    #expect(outcome.output == "an unrelated IAM role\nan unrelated security group\n", "\(outcome.errors)")
  }
}
