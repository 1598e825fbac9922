import TestSupport
import Testing

/// The safety rules of `cluster.sh`: check before changing, keep the last copy of data, and resume after an interruption.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS), arguments: ["cloudformation", "launch-template", "autoscaling"])
  func `a failed first launch prints each node's failing step`(_ form: String) throws {
    let outcome = try run(
      """
      touch lab/no-agent lab/shut
      printf '[ 61.2] kafka-node[9]: kafka-node: step %s\\r\\n' 'packages failed: timeout' 'disk failed: not blank' > lab/console
      fails cluster launch > /dev/null
      grep -m 1 'Broker 1 .* is retrying' lab/said | masked
      """,
      "why-\(form)",
      "delivery: [\(form)]"
    )
    #expect(outcome.output == "Broker 1 (INSTANCE) is retrying: step disk failed: not blank\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `delete removes DNS records last, and its final snapshots restore the cluster`() throws {
    let outcome = try runLaunched(
      """
      volumes > data
      fault 'cloudformation delete-stack*' 'An error occurred (AccessDenied): not authorized'
      failed cluster --yes delete | named 'denied deletion'
      grep -c change-resource-record-sets lab/calls | named 'DNS changes' || true
      fault 'ec2 create-snapshot*' 'An error occurred (SnapshotLimitExceeded): too many'
      failed cluster --yes delete --and-data | named 'failed snapshot'
      aws ec2 describe-volumes --volume-ids $(< data) > /dev/null
      rm lab/fail
      cluster --yes delete --and-data > /dev/null
      grep -o 'up to .* USD a month' lab/said | tail -n 1 | named cost
      remove=$(tail -n 1 lab/said)
      tagged describe-snapshots --query 'Snapshots[].[VolumeId]' | sort | cmp - data
      cluster --yes restore "$(cluster restore | sed -n 's/, final snapshots//p')" > /dev/null
      aws ec2 describe-volumes --volume-ids $(volumes) --query 'Volumes[].[SnapshotId]' --output text | grep -c snap- | named 'restored volumes'
      cluster --yes delete --and-data --no-snapshot > /dev/null
      tagged describe-snapshots --query 'Snapshots[].[VolumeId]' | wc -l | named snapshots
      eval "$remove"
      tagged describe-snapshots --query 'Snapshots[].[VolumeId]' | wc -l | named 'snapshots after the printed command'
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "denied deletion": """
      cluster.sh: stack kafka-shop could not be deleted. Fix the error shown above, then run this command again.
      """,
      "DNS changes": "0",
      "failed snapshot": "An error occurred (SnapshotLimitExceeded): too many",
      "cost": "up to 15 USD a month",
      "restored volumes": "3",
      "snapshots": "3",
      "snapshots after the printed command": "0",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `delete keeps all volumes while one final snapshot is pending, and after it has failed`() throws {
    let outcome = try runLaunched(
      """
      volumes > data
      printf '%s\\n' pending pending error > lab/states
      echo 'if [[ $2 = describe-snapshots ]] && grep -q create-snapshot "$LAB/calls"; then
        "$real" "$@" | jq --arg state "$(head -n 1 "$LAB/states")" ".Snapshots[1].State = \\$state"
        sed -i 1d "$LAB/states"
        exit
      fi' > lab/replies
      failed cluster --yes delete --and-data | sed -E 's/snap-[0-9a-f]+/SNAPSHOT/' | named error
      named unseen < lab/states
      tagged describe-volumes --query 'Volumes[].[VolumeId]' | sort | comm -13 - data | named deleted
      """
    )
    outcome.expectResults([
      "error": "cluster.sh: the snapshot SNAPSHOT failed, so no volume was deleted. Run this command again.",
      "unseen": "",
      "deleted": "",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll checks before it deploys, and restores the compose file of a broker that does not start`() throws {
    let outcome = try run(
      """
      failed cluster roll | cut -d . -f 2 | named 'no cluster'
      cluster launch --no-wait
      instances > first
      draw --set instance.type=m5.xlarge
      roll_plan | xargs | named plan
      : > lab/calls
      fault 'ec2 run-instances --dry-run*' 'An error occurred (InvalidAMIID.NotFound): no such image'
      failed cluster roll | named 'missing AMI'
      rm lab/fail
      draw --set broker.log.retention.hours=7272
      files=lab/$(head -n 1 first)
      sed -i.saved 's/QUORUM_VOTERS: /&9@other,/' $files/docker-compose.yml
      failed cluster roll | sed 's/ that broker.*//' | named 'other voters'
      mv $files/docker-compose.yml{.saved,}
      grep -vE '/lock|change-?set' lab/calls | grep -cE '^(cloudformation|ec2)' | named changes || true
      echo 7272 > lab/fatal
      failed cluster roll | named 'fatal setting'
      grep -E 'did not start|ConfigException|Restored' lab/said | named rollback
      grep 'systemctl restart' lab/calls | uniq -c | awk '{print $1}' | named restarts
      roll_plan | xargs | named 'last plan'
      instances | cmp - first
      """,
      "undo",
      "delivery: [cloudformation]"
    )
    outcome.expectResults([
      "no cluster": "sh: no cluster undo is running in account ACCOUNT, ap-northeast-2",
      "plan": "1 replace 3 replace 2 replace",
      "missing AMI": """
      cluster.sh: EC2 would reject the new instance of broker 1. Fix the profile and render again. \
      An error occurred (InvalidAMIID.NotFound): no such image
      """,
      "other voters": "cluster.sh: roll cannot change the ZooKeeper servers or KRaft voters",
      "changes": "0",
      "fatal setting": """
      cluster.sh: the update of broker 1 failed, so the roll stopped. Fix the error shown above, render, and run SELF roll again.
      """,
      "rollback": """
      Broker 1 did not start. Its last log lines:
      ConfigException: Invalid value
      Restored the previous configuration.
      """,
      "restarts": "2",
      "last plan": "1 restart 3 restart 2 restart",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the AMI stays pinned until roll --new-image, and a failed replacement can be rolled back`() throws {
    let outcome = try run(
      """
      touch lab/no-claim
      images() { tagged describe-instances Name=instance-state-name,Values=running --query 'Reservations[].Instances[].[ImageId]' | grep -c $IMAGE || true; }
      echo $IMAGE > lab/latest
      IMAGE='' draw
      cluster launch --no-wait
      aws ec2 register-image --name pinned-newer --query ImageId --output text > lab/latest
      cluster launch --no-wait
      cluster replace 1 > /dev/null
      roll_plan | named plan
      images | named 'old AMIs after replace'
      echo 3 > lab/down
      failed cluster roll --new-image | named 'broker down'
      images | named 'old AMIs after the failure'
      : > lab/down
      cluster roll --new-image | named roll
      images | named 'old AMIs'
      """,
      "pinned"
    )
    outcome.expectResults([
      "plan": Self.upToDate,
      "old AMIs after replace": "3",
      "broker down": """
      cluster.sh: timed out: broker 3 is not registered. The roll stopped at broker 3; check SELF status. To go back, set instance.image \
      to ami-0123456789abcdef0 in the profile, render, and run SELF roll. Do this soon: until then, any replacement instance gets the \
      new configuration.
      """,
      "old AMIs after the failure": "2",
      "roll": Self.upToDate,
      "old AMIs": "0",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a new launch template version keeps a network interface's security groups, and a profile given by ARN`() throws
  {
    let outcome = try runLaunched(
      """
      template='--launch-template-name shop-broker-1'
      aws ec2 create-launch-template-version $template --launch-template-data "ImageId=$IMAGE,\
      TagSpecifications=[{ResourceType=instance,Tags=[{Key=kafka-cluster,Value=shop}]}],\
      IamInstanceProfile={Arn=arn:aws:iam::$AWS_ACCESS_KEY_ID:instance-profile/kafka-shop},\
      NetworkInterfaces=[{DeviceIndex=0,Groups=[$GROUP]}]" > /dev/null
      cluster launch --no-wait > /dev/null
      aws ec2 describe-launch-template-versions $template --versions '$Latest' --output text \
      --query "LaunchTemplateVersions[].LaunchTemplateData.[IamInstanceProfile.Name, SecurityGroupIds == ['$GROUP']]"
      """
    )
    #expect(outcome.output == "kafka-shop\tTrue\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `roll terminates no instance while the launch template is stale`() throws {
    let outcome = try runLaunched(
      """
      instances > first
      draw --set instance.type=m5.xlarge
      fault 'ec2 create-launch-template-version*' ''
      failed cluster roll | sed 's/ Run .*//' | named refusal
      instances | comm -12 - first | wc -l | named 'kept instances'
      """
    )
    outcome.expectResults([
      "refusal": """
      cluster.sh: version $Latest of the launch template shop-broker-1 differs from the rendered files (instance type m5.large → \
      m5.xlarge, user-data), so broker 1 was not replaced.
      """,
      "kept instances": "3",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `status takes twelve AWS calls and reports the age of the newest backup and a newer AMI`() throws {
    let outcome = try run(
      """
      \(Self.snapshots)
      echo $IMAGE > lab/latest
      IMAGE='' draw
      cluster launch --no-wait
      back_up $(date -u -d '3 days ago 10 minutes ago' +%Y-%m-%dT%H:%M)
      : > lab/all
      cluster status | sed -E '1,3d; s/: 20.* UTC/: TIME/' | named status
      wc -l < lab/all | named calls
      # Neither a variant of the same day nor another publisher's image is a newer AMI.
      image() { printf '%s\\t%s\\t%s\\n' $(date -u -d "$1 days ago" +%F)T00:00:0$2.000Z $3 $4; }
      { image 90 1 $IMAGE 1; image 90 2 ami-variant 1; image 60 1 ami-foreign 2; image 29 1 ami-recent 1; } > lab/images
      cluster status | grep -c AMI | named 'notes without a newer AMI' || true
      image 31 1 ami-newer 1 >> lab/images
      cluster status | grep AMI | sed "s/$(date -u -d '31 days ago' +%F)/DATE/" | masked | named 'newer AMI'
      cluster shell 1 'echo out; echo reason >&2; exit 3' | named shell || echo $? $(tail -n 1 lab/said) | named 'status of shell'
      """,
      "counted",
      "delivery: [autoscaling]\nbackup: {days: 7}"
    )
    outcome.expectResults([
      "status": """
      Newest backup: TIME, 72 hours ago
      Warning: backups should be daily. Check the policy in Data Lifecycle Manager.
      healthy
      """,
      "calls": "12",
      "notes without a newer AMI": "0",
      "newer AMI": """
      A newer AMI than ami-0123456789abcdef0 has been available since DATE. To move to the latest one, run SELF roll --new-image.
      """,
      "shell": "out",
      "status of shell": "3 reason",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a stuck instance and an eventually consistent API do not stop a restore`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      back_up 2026-12-20T03:00
      tagged describe-instances Name=tag:kafka-broker-id,Values=2 --query 'Reservations[].Instances[].[InstanceId]' > lab/stuck
      cluster status | grep force | masked | named advice || true
      : > lab/stuck
      fault 'ssm get-parameter*/lock*' 'An error occurred (ParameterNotFound)'
      cluster --yes restore 2026-12-20 > /dev/null
      has 2026-12-20T03:00
      grep -c 'detach-volume --force' lab/calls | named 'forced detachments'
      aws ssm describe-parameters --query 'Parameters[].[Name]' --output text | grep -c shop/lock | named locks || true
      """
    )
    outcome.expectResults([
      "advice": """
        VOLUME is still attached to INSTANCE, which is shutting down. If that lasts more than 10 minutes, run: \
      aws ec2 detach-volume --region ap-northeast-2 --force --volume-id VOLUME
      """,
      "forced detachments": "1",
      "locks": "0",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a new stack creates the volume of a lost broker only after the election`() throws {
    let outcome = try runLaunched(
      """
      cluster --yes delete > /dev/null
      aws ec2 delete-volume --volume-id $(tagged describe-volumes Name=tag:kafka-broker-id,Values=2 --query 'Volumes[].[VolumeId]')
      touch lab/headless
      : > lab/calls
      cluster launch --blank-volumes > /dev/null
      grep -oE 'deploy --template|execute-change-set|kafka-leader-election|create-volume' lab/calls | xargs | named order
      volumes | wc -l | named volumes
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "order": "deploy --template kafka-leader-election create-volume execute-change-set",
      "volumes": "3",
    ])
  }

  @Test(.enabled(if: hasTerraform, missingTerraform))
  func `a module's new blank volume makes way for the kept one, and a kept one is never shrunk`() throws {
    let outcome = try run(
      """
      rm -r output; echo 1 > lab/brokers
      sed -i 's/count: 3/count: 1/; s/, ap-northeast-2b, ap-northeast-2c//' cluster.yaml; SUBNETS="${SUBNETS%%,*}}"; draw
      cluster launch > /dev/null; kept=$(volumes)
      cluster delete --yes > /dev/null
      touch lab/no-claim; terraform -chdir=output/$CLUSTER/terraform apply > /dev/null
      blank=$(volumes | grep -vx $kept)
      aws ec2 attach-volume --device /dev/sdf --volume-id $blank --instance-id $(instances) > /dev/null
      echo "volume $blank is blank" > lab/output-claim
      rm lab/no-claim; cluster launch > /dev/null
      { volumes; terraform -chdir=output/$CLUSTER/terraform output -json volume_ids | grep -o 'vol-[0-9a-f]*'; } |
        sed s/$kept/kept/ | named volumes

      cluster delete --yes > /dev/null
      aws ec2 modify-volume --volume-id $kept --size 200 > /dev/null
      failed cluster launch | grep -o 'EBS cannot shrink it' | named 'enlarged volume'
      """,
      "kept-module",
      "delivery: [terraform]\nroute53: {zone_id: Z0123456789}\nnetwork: {clients: [10.99.0.0/16]}"
    )
    outcome.expectResults(["volumes": "kept\nkept", "enlarged volume": "EBS cannot shrink it"])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `launch uses the bucket that another launch has just created`() throws {
    let outcome = try run(
      """
      AWS_SESSION_TOKEN='' aws s3 mb s3://kafka-templates-ap-northeast-2-$AWS_ACCESS_KEY_ID >&2 || true
      fault 's3api head-bucket*' 'An error occurred (404)'
      cluster launch --no-wait
      instances | wc -l
      """,
      "second",
      "delivery: [cloudformation]\nsecurity: {}\nmetrics: {}\nalarms: {email: ops@example.com}"
    )
    #expect(outcome.output == "3\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a cluster that is given a cluster_id keeps its volumes`() throws {
    let outcome = try runLaunched(
      """
      volumes > data
      mv output/$CLUSTER/launched-in .
      rm -r output
      draw --set cluster_id=KW5G_gHGGG2lmAZFYR_8Ww
      mv launched-in output/$CLUSTER
      failed cluster launch | named question
      cluster --yes launch --no-wait
      tagged describe-volumes Name=tag:kafka-cluster-id,Values=KW5G_gHGGG2lmAZFYR_8Ww --query 'Volumes[].[VolumeId]' | sort | cmp - data
      instances | wc -l | named instances
      """
    )
    outcome.expectResults([
      "question": Self.cancelled(without: "--yes"),
      "instances": "3",
    ])
  }
}
