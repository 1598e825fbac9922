import TestSupport
import Testing

/// What the plans of `cluster.sh` show, and what stops a command while it is still planning.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `no instance is terminated unless its successor can start with the rendered files`() throws {
    let outcome = try runLaunched(
      """
      group=(--auto-scaling-group-name $CLUSTER-broker-2)
      instances > first
      aws autoscaling suspend-processes "${group[@]}" --scaling-processes Launch
      failed cluster --yes replace 2 | named 'suspended group'
      aws autoscaling resume-processes "${group[@]}" --scaling-processes Launch
      echo 2 > lab/brokers
      # The local API does not give a group's instances their instance profile.
      cluster replace 2 --dry-run | masked | sed '/changes: InstanceProfile none → [^ ]*$/d' | named plan
      seq 3 > lab/brokers
      draw --set broker.log.retention.hours=72
      failed cluster replace 2 | grep -o 'does not have.*replaced' | named 'other setting'
      # The group is pinned to a version, as a group of the user's own may be.
      aws autoscaling update-auto-scaling-group "${group[@]}" --launch-template LaunchTemplateName=$CLUSTER-broker-2,Version=1
      draw --set instance.type=m5.xlarge
      failed cluster roll | grep -o 'instance type.*changed' | named 'pinned version'
      fault 'ssm describe-instance-information*' 'An error occurred (AccessDeniedException): explicit deny'
      failed cluster shell 1 true | named 'denied agent'
      grep -c send-ssh-public-key lab/all | named 'SSH keys sent' || true
      USE_SSH=yes cluster shell 1 echo reached | named SSH
      instances | cmp - first
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "suspended group": """
      cluster.sh: the Auto Scaling group shop-broker-2 is suspended, so it would not replace a terminated instance. To resume it, \
      run SELF start.
      """,
      "plan": """
      Plan:
        Replace broker 2: stop Kafka, terminate INSTANCE, and wait for a new instance with the data volume VOLUME.
        These partitions are offline while broker 2 is down, because it has their only replica: failed-orders-0.
        Print the DNS records for kafka-1.shop.internal kafka-2.shop.internal kafka-3.shop.internal, or ask to create a private hosted \
      zone for them.
      """,
      "other setting": "does not have the rendered compose file or ACLs, so broker 2 was not replaced",
      "pinned version": "instance type m5.large → m5.xlarge, user-data), so nothing was changed",
      "denied agent": """
      An error occurred (AccessDeniedException): explicit deny (To use SSH instead of Systems Manager, set USE_SSH=yes.)
      """,
      "SSH keys sent": "0",
      "SSH": "reached",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a role or security group is not the cluster's because of its name`() throws {
    let outcome = try run(
      """
      touch lab/no-claim
      role=kafka-$CLUSTER$(basename -s .json output/$CLUSTER/iam/policy*.json | sed -n '1s/policy//p')
      aws iam create-role --role-name $role --assume-role-policy-document file://output/$CLUSTER/iam/trust.json > /dev/null
      group=$(aws ec2 create-security-group --group-name kafka-$CLUSTER --vpc-id $VPC --description web --query GroupId --output text)
      failed cluster launch | cut -d ' ' -f 2-5 | named 'security group'
      echo $AWS_ACCESS_KEY_ID ap-northeast-2 > output/$CLUSTER/launched-in
      cluster --yes delete > /dev/null
      aws ec2 describe-security-groups --group-ids $group > /dev/null
      aws ec2 delete-security-group --group-id $group > /dev/null
      failed cluster launch | cut -d ' ' -f 2-5 | named role
      aws iam delete-role --role-name $role
      """,
      "by-name",
      "data: {claim: true}"
    )
    outcome.expectResults([
      "role": "an unrelated IAM role",
      "security group": "an unrelated security group",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a plan stops at whatever would delete a volume or replace an instance behind its back`() throws {
    let outcome = try runLaunched(
      """
      : > lab/calls
      volumes > data
      # The deployed template differs from the rendered one.
      echo '[ $2 != get-template ] || { "$real" "$@" | sed "s/Policy: Retain[A-Za-z]*/Policy: Delete/g"; exit; }' > lab/replies
      failed cluster --yes delete | cut -d , -f 1 | named 'deletion policy'
      rm lab/replies
      aws autoscaling create-auto-scaling-group --auto-scaling-group-name mine --min-size 0 --max-size 1 --desired-capacity 1 \\
        --launch-template LaunchTemplateName=$CLUSTER-broker-1 --availability-zones ap-northeast-2a
      failed cluster --yes delete | cut -d , -f 1 | named 'unrelated group'
      aws autoscaling delete-auto-scaling-group --auto-scaling-group-name mine --force-delete
      instance=$(tagged describe-instances Name=tag:kafka-broker-id,Values=2 --query 'Reservations[].Instances[].InstanceId')
      aws ec2 modify-instance-attribute --instance-id $instance --block-device-mappings 'DeviceName=/dev/sdf,Ebs={DeleteOnTermination=true}'
      failed cluster replace 2 --blank-volumes | cut -d , -f 1 | named DeleteOnTermination
      volumes | cmp - data
      grep -c terminate-instances lab/calls | named terminations || true
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "deletion policy": "cluster.sh: the stack kafka-shop would delete VOLUME",
      "unrelated group": "cluster.sh: the Auto Scaling group mine was not created by this script",
      "DeleteOnTermination": "cluster.sh: terminating INSTANCE would delete VOLUME",
      "terminations": "0",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `volumes keep their release until roll upgrades it, and restore deploys before it terminates`() throws {
    let outcome = try run(
      """
      releases() { aws ec2 describe-volumes --volume-ids $(volumes) | grep -o 'release:[0-9.]*' | uniq; }
      touch lab/no-claim
      rm -r output
      draw --set release=8.2.2
      cluster launch > /dev/null
      draw
      cluster launch --no-wait
      releases | named 'after launch'
      cluster roll --yes > /dev/null
      releases | named 'after roll'
      instances > first
      draw --set instance.type=m5.xlarge
      fault 'ec2 create-launch-template-version*' 'An error occurred (UnauthorizedOperation)'
      failed cluster --yes restore 2099-01-01 | named restore
      instances | cmp - first
      """,
      "release-tag"
    )
    outcome.expectResults([
      "after launch": "release:8.2",
      "after roll": "release:8.3",
      "restore": "An error occurred (UnauthorizedOperation)",
    ])
  }
}
