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
      cluster restore | sed 's/broker [123]/broker ID/'
      for typo in 2026-12-20T3:01 2026-13-12 2026-12-20T04:00+02:00; do
        cluster restore $typo || true
        grep -qF "invalid time $typo" lab/said || echo "accepted $typo"
      done
      failed cluster restore 2026-12-19
      failed cluster restore 2026-12-22
      instances | cmp - first
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore 2026-12-20
      # Until it is finished, no command gives the brokers blank volumes.
      failed cluster launch
      rm lab/fail
      cluster --yes restore 2026-12-20 | sed 's/vol-[0-9a-f]*/VOLUME/; s/created .*/created/' || tail -n 5 lab/said >&2
      has 2026-12-20T03:00
      instances | comm -12 - first | wc -l
      instances | wc -l
      tagged describe-volumes Name=tag-key,Values=kafka-restore --query 'Volumes[].[VolumeId]' | sort | cmp - data
      """
    // Terraform's resident provider works only in the shared account.
    let outcome =
      try form == "terraform"
      ? run("cluster launch > /dev/null\n\(script)", "back", "delivery: [terraform]\nroute53: {zone_id: Z0123456789}")
      : runLaunched(script, form)
    let kept = (1...3).map { "  broker \($0): VOLUME, 100 GiB, created\n" }.joined()
    #expect(
      outcome.output == """
        2026-12-20T03:00
        2026-12-21T03:00
        2026-12-22T03:00, without broker ID
        cluster.sh: no backup up to 2026-12-19 includes all brokers. Run SELF restore to list the backups.
        cluster.sh: cancelled. To confirm without a prompt, pass --yes.
        An error occurred (RequestLimitExceeded): Request limit exceeded
        cluster.sh: a restore was interrupted. To finish it, run: SELF restore 2026-12-20T03:00
        Restored the cluster to 2026-12-20T03:00 (UTC). These volumes hold the previous data, and are billed until you delete them:
        \(kept)0
        3

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `restore terminates every old instance, even one whose volume has lost its tag`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      instances > first
      back_up 2026-12-20T03:00
      aws ec2 delete-tags --resources $(volumes | head -n 1) --tags Key=kafka-broker-id
      cluster --yes restore 2026-12-20 > /dev/null || tail -n 5 lab/said >&2
      instances | comm -12 - first | wc -l
      instances | wc -l
      """
    )
    #expect(outcome.output == "0\n3\n", "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `restore uses no snapshot newer than its time, and terminates nothing if a check fails`() throws {
    let outcome = try run(
      """
      \(Self.snapshots)
      cat > lab/replies << 'END'
      if [ "$2" = describe-stacks ] && [ -s "$LAB/state" ]; then
        head -n 1 "$LAB/state"
        exec sed -i 1d "$LAB/state"
      fi
      if [[ $* = *disableApiTermination* ]] && [ "${PROTECTED-}" ]; then exec echo True; fi
      END
      draw --set nodes.count=4
      cluster launch --no-wait
      instances > first
      back_up 2026-12-20T03:00
      # AWS starts the snapshots of one backup within an hour.
      sed -i '2s/T03:00/T03:40/' lab/times
      failed cluster restore 2026-12-20T03:20
      cluster restore
      echo UPDATE_ROLLBACK_FAILED > lab/state
      failed cluster --yes restore 2026-12-20 | sed 's/ Fix .*//'
      PROTECTED=yes failed cluster --yes restore 2026-12-20
      fault 'ec2 terminate-instances --dry-run*' 'An error occurred (UnauthorizedOperation): You are not authorized'
      failed cluster --yes restore 2026-12-20
      failed cluster replace 1
      rm lab/fail
      instances | cmp - first
      volumes | wc -l
      # The backup has a broker that is no longer in the profile.
      rm -r output/back-early/broker-4
      draw
      : > lab/said
      cluster --yes restore 2026-12-20 > /dev/null || tail -n 5 lab/said >&2
      grep -o 'Broker 4 is not restored.*' lab/said
      grep -c 'delete-tags.*kafka-broker-id' lab/calls
      instances | comm -12 - first | wc -l
      # Another restore is interrupted, and the cluster is deleted instead.
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore 2026-12-20
      rm lab/fail
      printf 'UPDATE_IN_PROGRESS\\nUPDATE_IN_PROGRESS\\n' > lab/state
      cluster --yes delete --and-data > /dev/null || tail -n 5 lab/said >&2
      grep -c 'earlier operation on the stack' lab/said
      [ ! -s lab/state ]
      tagged describe-volumes --query 'Volumes[].[VolumeId]' | wc -l
      """,
      "back-early",
      "delivery: [cloudformation]"
    )
    #expect(
      outcome.output == """
        cluster.sh: no backup up to 2026-12-20T03:20 includes all brokers. Run SELF restore to list the backups.
        2026-12-20T03:40
        cluster.sh: the rollback of stack kafka-back-early failed.
        cluster.sh: INSTANCE has termination protection. To turn it off, run: aws ec2 modify-instance-attribute --region ap-northeast-2 \
        --instance-id INSTANCE --no-disable-api-termination
        cluster.sh: An error occurred (UnauthorizedOperation): You are not authorized
        cluster.sh: An error occurred (UnauthorizedOperation): You are not authorized
        4
        Broker 4 is not restored, because it is no longer in the profile.
        1
        0
        An error occurred (RequestLimitExceeded): Request limit exceeded
        1
        0

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a restored cluster works normally, and can return to the volumes that were set aside`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      volumes > data
      back_up 2026-12-20T03:00
      cluster --yes restore 2026-12-20 > /dev/null || tail -n 5 lab/said >&2
      instances > second
      volumes > restored
      cluster launch > /dev/null || tail -n 5 lab/said >&2
      instances | cmp - second
      volumes | cmp - restored
      # The same time again starts a new restore.
      cluster --yes restore 2026-12-20T03:00 > /dev/null || tail -n 5 lab/said >&2
      has 2026-12-20T03:00
      volumes | comm -12 - restored | wc -l
      # The volumes that the first restore set aside can be restored, unless they are attached elsewhere.
      time=$(cluster restore | sed -n 's/, volumes set aside//p' | head -n 1)
      zone=$(aws ec2 describe-volumes --volume-ids $(head -n 1 data) --query 'Volumes[].[AvailabilityZone]' --output text)
      other=$(aws ec2 run-instances --image-id $IMAGE --placement AvailabilityZone=$zone --query 'Instances[].InstanceId' --output text)
      aws ec2 attach-volume --device /dev/sdx --instance-id $other --volume-id $(head -n 1 data) > /dev/null
      failed cluster --yes restore $time
      aws ec2 detach-volume --device /dev/sdx --instance-id $other --volume-id $(head -n 1 data) > /dev/null
      cluster --yes restore ${time}Z > /dev/null || tail -n 5 lab/said >&2
      failed cluster --yes restore $time | sed "s/$time/TIME/"
      volumes | cmp - data
      instances | wc -l
      # The printed command deletes the cluster's snapshots, and spares that of another cluster with the same name.
      aws ec2 create-snapshot --volume-id $(head -n 1 data) --tag-specifications \
        "ResourceType=snapshot,Tags=[{Key=kafka-cluster,Value=$CLUSTER},{Key=kafka-cluster-id,Value=other}]" > /dev/null
      cluster --yes delete --and-data > /dev/null
      tagged describe-volumes --query 'Volumes[].[VolumeId]' | wc -l
      eval "$(grep delete-snapshot lab/said)"
      tagged describe-snapshots --query 'Snapshots[].[SnapshotId]' | wc -l
      """,
      "autoscaling"
    )
    #expect(
      outcome.output == """
        0
        cluster.sh: VOLUME is attached to INSTANCE, which is not part of this cluster. Detach it first.
        cluster.sh: the backup of TIME was already restored, and no longer exists. Run SELF restore to list the backups.
        3
        0
        1

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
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
      cluster --yes restore 2026-12-20 > /dev/null || tail -n 5 lab/said >&2
      volumes > second
      time=$(cluster restore | sed -n 's/, volumes set aside//p')
      # A return to the set-aside volumes is interrupted twice: before the brokers lose their volumes, and after.
      fault 'ec2 create-tags*old/*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore $time
      rm lab/fail
      cluster launch > /dev/null || tail -n 5 lab/said >&2
      aside | cmp - first
      fault 'ec2 terminate-instances --instance*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes restore $time
      rm lab/fail
      # A different backup can be restored instead.
      cluster --yes restore 2026-12-21 > /dev/null || tail -n 5 lab/said >&2
      has 2026-12-21T03:00
      aside | cmp - <(sort first second)
      # The brokers could have used these volumes after the deployment, so they are listed with the time when they were set aside again.
      time=$(cluster restore | sed -n 's/, volumes set aside//p' | tail -n 1)
      cluster --yes restore $time > /dev/null || tail -n 5 lab/said >&2
      volumes | cmp - first
      """,
      "autoscaling"
    )
    let refused = "An error occurred (RequestLimitExceeded): Request limit exceeded\n"
    #expect(outcome.output == refused + refused, "\(outcome.errors)")
    #expect(outcome.status == 0, "\(outcome.errors)")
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
      failed cluster launch --no-wait
      # Another launch creates the role first.
      rm lab/fail
      aws dlm create-default-role --resource-type snapshot > /dev/null || true
      fault 'dlm create-default-role*' 'An error occurred (EntityAlreadyExists)'
      for days in 7 30; do
        draw --set backup.days=$days
        : > lab/calls
        cluster launch --no-wait || tail -n 5 lab/said >&2
        grep -oE '^dlm [a-z]*-lifecycle-policy' lab/calls
        policy=$(aws dlm get-lifecycle-policies --target-tags kafka-backup=run-backed-up --query 'Policies[].PolicyId' --output text)
        aws dlm get-lifecycle-policy --policy-id $policy | grep -oE '"Interval": '$days
      done
      # Only the plan's call fails.
      fault 'dlm get-lifecycle-policy *Days*' 'An error occurred (InternalServerException)'
      draw --set backup.days=1
      failed cluster launch --no-wait | grep -o 'its retention was not changed'
      aws dlm get-lifecycle-policy --policy-id $policy | grep -o '"Interval": 30'
      # Root volumes are not tagged.
      marked
      draw
      : > lab/calls
      cluster launch --no-wait || tail -n 5 lab/said >&2
      grep -oE '^dlm [a-z]*-lifecycle-policy' lab/calls
      marked
      """,
      "run-backed-up"
    )
    #expect(
      outcome.output == """
        cluster.sh: the backup policy could not be set up, but all else is done. Fix this error, then run SELF launch: \
        An error occurred (AccessDeniedException): not authorized
        dlm create-lifecycle-policy
        "Interval": 7
        dlm update-lifecycle-policy
        "Interval": 30
        its retention was not changed
        "Interval": 30
        3
        dlm delete-lifecycle-policy
        0

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }
}
