import TestSupport
import Testing

extension ClusterScriptTests {
  /// `back_up TIME` creates the snapshots that Data Lifecycle Manager would have started at that time.
  static let snapshots = """
    back_up() {
      local volume snapshot tags
      for volume in $(volumes); do
        tags=$(aws ec2 describe-volumes --volume-ids $volume --query 'Volumes[0].Tags' --output json)
        snapshot=$(aws ec2 create-snapshot --volume-id $volume --query SnapshotId --output text)
        aws ec2 create-tags --resources $snapshot --tags "$tags"
        aws ec2 create-tags --resources $snapshot --tags Key=kafka-backup,Value=$CLUSTER
        printf '%s\\t%s:07.000Z\\n' $snapshot $1 | tee -a lab/times >> of-$1
      done
    }
    # Whether the brokers' volumes were created from that backup.
    has() {
      aws ec2 describe-volumes --volume-ids $(volumes) --query 'Volumes[].[SnapshotId]' --output text | sort | cmp - <(cut -f 1 of-$1 | sort)
    }
    """

  private static let restorable = ["cloudformation", "launch-template", "autoscaling", "terraform"]

  @Test(.enabled(if: hasAWS, missingAWS), arguments: hasTerraform ? restorable : restorable.dropLast())
  func `restore uses one complete backup, keeps the current volumes, and resumes after a failure`(
    _ form: String
  ) throws {
    let script = """
      \(Self.snapshots)
      instances > first
      volumes > data
      back_up 2026-12-20T03:00
      back_up 2026-12-21T03:00
      # One snapshot of this day failed.
      back_up 2026-12-22T03:00
      aws ec2 delete-snapshot --snapshot-id $(awk 'NR == 2 {print $1}' of-2026-12-22T03:00)
      cluster restore | sed 's/broker [123]/broker ID/' | named backups
      for typo in 2026-12-20T3:01 2026-13-12 2026-12-20T04:00+02:00; do
        fails cluster restore $typo
        grep -qF "invalid time $typo" lab/said || echo "accepted $typo"
      done
      failed cluster restore 2026-12-19 | named 'too early'
      failed cluster restore 2026-12-22 | named 'incomplete backup'
      instances | cmp - first
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore 2026-12-20 | named 'throttled restore'
      # Until it is finished, no command gives the brokers blank volumes.
      failed cluster launch | named launch
      rm lab/fail
      cluster --yes restore 2026-12-20 | sed 's/vol-[0-9a-f]*/VOLUME/; s/created .*/created/' | named 'resumed restore'
      has 2026-12-20T03:00
      instances | comm -12 - first | wc -l | named 'old instances'
      instances | wc -l | named instances
      tagged describe-volumes Name=tag-key,Values=kafka-restore --query 'Volumes[].[VolumeId]' | sort | cmp - data
      """
    // Terraform's resident provider works only in the shared account.
    let outcome =
      try form == "terraform"
      ? run("cluster launch > /dev/null\n\(script)", "back", "delivery: [terraform]\nroute53: {zone_id: Z0123456789}")
      : runLaunched(script, form)
    let kept = (1...3).map { "  broker \($0): VOLUME, 100 GiB, created" }.joined(separator: "\n")
    outcome.expectResults([
      "backups": "2026-12-20T03:00\n2026-12-21T03:00\n2026-12-22T03:00, without broker ID",
      "too early": """
      cluster.sh: no backup up to 2026-12-19 includes all brokers. Run SELF restore to list the backups.
      """,
      "incomplete backup": Self.cancelled(without: "--yes"),
      "throttled restore": Self.throttled,
      "launch": "cluster.sh: a restore was interrupted. To finish it, run: SELF restore 2026-12-20T03:00",
      "resumed restore": """
      Restored the cluster to 2026-12-20T03:00 (UTC). These volumes hold the previous data, and are billed until you delete them:
      \(kept)
      """,
      "old instances": "0",
      "instances": "3",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `restore terminates every old instance, even one whose volume has lost its tag`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      instances > first
      back_up 2026-12-20T03:00
      aws ec2 delete-tags --resources $(volumes | head -n 1) --tags Key=kafka-broker-id
      cluster --yes restore 2026-12-20 > /dev/null
      instances | comm -12 - first | wc -l | named 'old instances'
      instances | wc -l | named instances
      """
    )
    outcome.expectResults([
      "old instances": "0",
      "instances": "3",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `restore uses no snapshot newer than its time, and terminates nothing if a check fails`() throws {
    let outcome = try run(
      """
      \(Self.snapshots)
      cat > lab/replies << 'END'
      if [ "$2" = describe-stacks ] && [ -s "$LAB/state" ]; then
        "$real" "$@" | jq --arg state "$(head -n 1 "$LAB/state")" '.Stacks[0].StackStatus = $state'
        exec sed -i 1d "$LAB/state"
      fi
      if [[ $* = *disableApiTermination* ]] && [ "${PROTECTED-}" ]; then exec echo '{"DisableApiTermination": {"Value": true}}'; fi
      END
      draw --set nodes.count=4
      cluster launch --no-wait
      instances > first
      back_up 2026-12-20T03:00
      # AWS starts the snapshots of one backup within an hour.
      sed -i '2s/T03:00/T03:40/' lab/times
      failed cluster restore 2026-12-20T03:20 | named 'too early'
      cluster restore | named backups
      echo UPDATE_ROLLBACK_FAILED > lab/state
      failed cluster --yes restore 2026-12-20 | sed 's/ Fix .*//' | named 'failed stack'
      PROTECTED=yes failed cluster --yes restore 2026-12-20 | named 'protected instance'
      fault 'ec2 terminate-instances --dry-run*' 'An error occurred (UnauthorizedOperation): You are not authorized'
      failed cluster --yes restore 2026-12-20 | named 'denied restore'
      failed cluster replace 1 | named 'denied replace'
      rm lab/fail
      instances | cmp - first
      volumes | wc -l | named volumes
      # The backup has a broker that is no longer in the profile.
      rm -r output/back-early/broker-4
      draw
      : > lab/said
      cluster --yes restore 2026-12-20 > /dev/null
      grep -o 'Broker 4 is not restored.*' lab/said | named 'removed broker'
      grep -c 'delete-tags.*kafka-broker-id' lab/calls | named untaggings
      instances | comm -12 - first | wc -l | named 'old instances'
      # Another restore is interrupted, and the cluster is deleted instead.
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore 2026-12-20 | named 'throttled restore'
      rm lab/fail
      printf 'UPDATE_IN_PROGRESS\\nUPDATE_IN_PROGRESS\\n' > lab/state
      cluster --yes delete --and-data > /dev/null
      grep -c 'earlier operation on the stack' lab/said | named 'waits for the stack'
      [ ! -s lab/state ]
      tagged describe-volumes --query 'Volumes[].[VolumeId]' | wc -l | named 'volumes after delete'
      """,
      "back-early",
      "delivery: [cloudformation]"
    )
    outcome.expectResults([
      "too early": """
      cluster.sh: no backup up to 2026-12-20T03:20 includes all brokers. Run SELF restore to list the backups.
      """,
      "backups": "2026-12-20T03:40",
      "failed stack": "cluster.sh: the rollback of stack kafka-back-early failed.",
      "protected instance": """
      cluster.sh: INSTANCE has termination protection. To turn it off, run: aws ec2 modify-instance-attribute --region ap-northeast-2 \
      --instance-id INSTANCE --no-disable-api-termination
      """,
      "denied restore": "An error occurred (UnauthorizedOperation): You are not authorized",
      "denied replace": "An error occurred (UnauthorizedOperation): You are not authorized",
      "volumes": "4",
      "removed broker": "Broker 4 is not restored, because it is no longer in the profile.",
      "untaggings": "1",
      "old instances": "0",
      "throttled restore": Self.throttled,
      "waits for the stack": "1",
      "volumes after delete": "0",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a restored cluster works normally, and can return to the volumes that were set aside`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      volumes > data
      back_up 2026-12-20T03:00
      cluster --yes restore 2026-12-20 > /dev/null
      instances > second
      volumes > restored
      cluster launch > /dev/null
      instances | cmp - second
      volumes | cmp - restored
      # The same time again starts a new restore.
      cluster --yes restore 2026-12-20T03:00 > /dev/null
      has 2026-12-20T03:00
      volumes | comm -12 - restored | wc -l | named 'reused volumes'
      # The volumes that the first restore set aside can be restored, unless they are attached elsewhere.
      time=$(cluster restore | sed -n 's/, volumes set aside//p' | head -n 1)
      zone=$(aws ec2 describe-volumes --volume-ids $(head -n 1 data) --query 'Volumes[].[AvailabilityZone]' --output text)
      other=$(aws ec2 run-instances --image-id $IMAGE --placement AvailabilityZone=$zone --query 'Instances[].InstanceId' --output text)
      aws ec2 attach-volume --device /dev/sdx --instance-id $other --volume-id $(head -n 1 data) > /dev/null
      failed cluster --yes restore $time | named 'attached volume'
      aws ec2 detach-volume --device /dev/sdx --instance-id $other --volume-id $(head -n 1 data) > /dev/null
      cluster --yes restore ${time}Z > /dev/null
      failed cluster --yes restore $time | sed "s/$time/TIME/" | named 'repeated return'
      volumes | cmp - data
      instances | wc -l | named instances
      # The printed command deletes the cluster's snapshots, and spares that of another cluster with the same name.
      aws ec2 create-snapshot --volume-id $(head -n 1 data) --tag-specifications \
        "ResourceType=snapshot,Tags=[{Key=kafka-cluster,Value=$CLUSTER},{Key=kafka-cluster-id,Value=other}]" > /dev/null
      cluster --yes delete --and-data > /dev/null
      tagged describe-volumes --query 'Volumes[].[VolumeId]' | wc -l | named 'volumes after delete'
      eval "$(grep delete-snapshot lab/said)"
      tagged describe-snapshots --query 'Snapshots[].[SnapshotId]' | wc -l | named 'spared snapshots'
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "reused volumes": "0",
      "attached volume": """
      cluster.sh: VOLUME is attached to INSTANCE, which is not part of this cluster. Detach it first.
      """,
      "repeated return": """
      cluster.sh: the backup of TIME was already restored, and no longer exists. Run SELF restore to list the backups.
      """,
      "instances": "3",
      "volumes after delete": "0",
      "spared snapshots": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `volumes that an abandoned restore did not use can still be restored`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      aside() { tagged describe-volumes Name=tag-key,Values=kafka-restore --query 'Volumes[].[VolumeId]' | sort; }
      volumes > first
      back_up 2026-12-20T03:00
      back_up 2026-12-21T03:00
      cluster --yes restore 2026-12-20 > /dev/null
      volumes > second
      time=$(cluster restore | sed -n 's/, volumes set aside//p')
      # A return to the set-aside volumes is interrupted twice: before the brokers lose their volumes, and after.
      fault 'ec2 create-tags*old/*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore $time | named 'first interruption'
      rm lab/fail
      cluster launch > /dev/null
      aside | cmp - first
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore $time | named 'second interruption'
      rm lab/fail
      # A different backup can be restored instead.
      cluster --yes restore 2026-12-21 > /dev/null
      has 2026-12-21T03:00
      aside | cmp - <(sort first second)
      # The brokers could have used these volumes after the deployment, so they are listed with the time when they were set aside again.
      time=$(cluster restore | sed -n 's/, volumes set aside//p' | tail -n 1)
      cluster --yes restore $time > /dev/null
      volumes | cmp - first
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "first interruption": Self.throttled,
      "second interruption": Self.throttled,
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the backup policy follows the profile or fails launch, and a cluster without backups needs no dlm permissions`()
    throws
  {
    let outcome = try run(
      """
      marked() { tagged describe-volumes Name=tag:kafka-backup,Values=run-backed-up --query 'Volumes[].[VolumeId]' | wc -l; }
      fault 'dlm *' 'An error occurred (AccessDeniedException): not authorized'
      cluster launch --no-wait
      draw --set backup.days=7
      failed cluster launch --no-wait | named 'denied launch'
      # Another launch creates the role first.
      rm lab/fail
      aws dlm create-default-role --resource-type snapshot > /dev/null || true
      fault 'dlm create-default-role*' 'An error occurred (EntityAlreadyExists)'
      for days in 7 30; do
        draw --set backup.days=$days
        : > lab/calls
        cluster launch --no-wait
        grep -oE '^dlm [a-z]*-lifecycle-policy' lab/calls | named calls
        policy=$(aws dlm get-lifecycle-policies --target-tags kafka-backup=run-backed-up --query 'Policies[].PolicyId' --output text)
        aws dlm get-lifecycle-policy --policy-id $policy | grep -oE '"Interval": '$days | named retention
      done
      # Only the plan's calls fail.
      : > lab/said
      echo 'if [ $2 = get-lifecycle-policy ] && ! grep -q ^Plan $LAB/said; then echo "An error occurred (InternalServerException)" >&2; exit 254; fi' > lab/replies
      draw --set backup.days=1
      failed cluster launch --no-wait | grep -o 'the plan did not show' | named 'failed plan'
      aws dlm get-lifecycle-policy --policy-id $policy | grep -o '"Interval": 30' | named 'retention after the failure'
      # Root volumes are not tagged.
      marked | named 'tagged volumes'
      draw
      : > lab/calls
      cluster launch --no-wait
      grep -oE '^dlm [a-z]*-lifecycle-policy' lab/calls | named 'calls without backups'
      marked | named 'tagged volumes without backups'
      """,
      "run-backed-up"
    )
    outcome.expectResults([
      "denied launch": """
      cluster.sh: the backup policy could not be set up, but all else is done. Fix this error, then run SELF launch: \
      An error occurred (AccessDeniedException): not authorized
      """,
      "calls": "dlm create-lifecycle-policy\ndlm update-lifecycle-policy",
      "retention": "\"Interval\": 7\n\"Interval\": 30",
      "failed plan": "the plan did not show",
      "retention after the failure": "\"Interval\": 30",
      "tagged volumes": "3",
      "calls without backups": "dlm delete-lifecycle-policy",
      "tagged volumes without backups": "0",
    ])
  }
}
