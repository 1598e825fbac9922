import TestSupport
import Testing

/// The checks by which `cluster.sh` avoids losing data.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `delete keeps all volumes if one is attached elsewhere, or its final snapshot is missing`() throws {
    let outcome = try runLaunched(
      """
      volumes > data
      . output/shop/variables.sh; select_broker 1 > /dev/null; own=$INSTANCE; unset INSTANCE
      other=$(aws ec2 run-instances --image-id $IMAGE --placement AvailabilityZone=ap-northeast-2a --query 'Instances[].InstanceId' --output text)
      attachment() { aws ec2 $1-volume --device /dev/sdf --instance-id $2 --volume-id $VOLUME > /dev/null; }
      attachment detach $own; attachment attach $other
      failed cluster --yes delete --and-data | named 'attached elsewhere'
      attachment detach $other
      fault 'ec2 create-snapshot*' ''
      failed cluster --yes delete --and-data | named 'not created'
      fault 'ec2 describe-snapshots*' ''
      failed cluster --yes delete --and-data | sed -E 's/( snap-[0-9a-f]+)+/ SNAPSHOTS/' | named 'not listed'
      tagged describe-volumes --query 'Volumes[].[VolumeId]' | sort | comm -13 - data | named deleted
      """
    )
    let consequence = "so no volume was deleted. Run this command again."
    outcome.expectResults([
      "attached elsewhere":
        "cluster.sh: VOLUME is attached to INSTANCE, which is not part of this cluster. Detach it first.",
      "not created": "aws ec2 create-snapshot returned an unexpected reply.",
      "not listed": "cluster.sh: EC2 no longer lists the snapshot SNAPSHOTS, \(consequence)",
      "deleted": "",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `delete keeps a CA that a namesake's volume or snapshot may need`() throws {
    let outcome = try runLaunched(
      """
      tags='Tags=[{Key=kafka-cluster,Value=shop},{Key=kafka-cluster-id,Value=other},{Key=kafka-broker-id,Value=1}]'
      volume=$(aws ec2 create-volume --availability-zone ap-northeast-2a --size 1 --tag-specifications "ResourceType=volume,$tags" \\
        --query VolumeId --output text)
      failed cluster --yes delete --and-data --no-snapshot | named volume
      aws ec2 create-snapshot --volume-id $volume --tag-specifications "ResourceType=snapshot,$tags" > /dev/null
      aws ec2 delete-volume --volume-id $volume
      failed cluster --yes delete --and-data --no-snapshot | sed -E 's/snap-[0-9a-f]+/SNAPSHOT/' | named snapshot
      aws ssm get-parameter --name /kafka-cloud-init/shop --query Parameter.Version | named 'version of the CA'
      """,
      "launch-template",
      "security: {}"
    )
    func refusal(_ data: String) -> String {
      """
      cluster.sh: another cluster named shop may need the CA in /kafka-cloud-init/shop for its data: \(data). \
      To keep the CA, run this command without --no-snapshot.
      """
    }
    outcome.expectResults(["volume": refusal("VOLUME"), "snapshot": refusal("SNAPSHOT"), "version of the CA": "1"])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `replace and restore terminate no instance whose successor would get a blank volume`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      back_up 2026-12-20T03:00
      instances > first
      mv output/shop/launched-in .; rm -r output; draw --set data.claim=false; mv launched-in output/shop
      failed cluster --yes replace 1 | cut -d , -f 1 | named replace
      failed cluster --yes restore 2026-12-20 | cut -d . -f 1,2 | named restore
      instances | comm -13 - first | named terminated
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "replace": "cluster.sh: the Auto Scaling group would give the new instance a blank volume",
      "restore": "cluster.sh: the Auto Scaling groups would give new instances blank volumes",
      "terminated": "",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `replace asks before it can lose data, if AWS refuses the request to stop Kafka`() throws {
    let outcome = try runLaunched(
      """
      instances > first
      fault 'ssm send-command*systemctl stop kafka-node*' 'An error occurred (AccessDeniedException)'
      failed cluster --yes replace 1 | named replace
      instances | comm -13 - first | named terminated
      """
    )
    outcome.expectResults([
      "replace": "cluster.sh: cancelled. No option answers this question; to confirm, type y.",
      "terminated": "",
    ])
  }

  @Test(
    .enabled(if: hasAWS, missingAWS),
    arguments: [
      (1, "EC2 no longer lists all of VOLUME VOLUME VOLUME as usable, so the deployment would create a blank volume."),
      (2, "the data volumes have changed meanwhile, so only the first plan was applied. Run this command again."),
    ]
  )
  func `restore deploys nothing if the restored volumes fail after they were ready`(listings: Int, error: String) throws
  {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      back_up 2026-12-20T03:00
      # After it has set the old volumes aside, the command lists the restored ones once, and again for its second plan.
      cat > lab/replies << 'END'
      if [[ $2 = describe-volumes ]] && (($(sed '1,/^ec2 delete-tags/d' "$LAB/all" | grep -c describe-volumes) >= \(listings))); then
        "$real" "$@" | sed 's/available/error/'
        exit
      fi
      END
      : > lab/all
      fails cluster --yes restore 2026-12-20
      grep '^cluster.sh:' lab/said | masked | named error
      sed -En '/^(cloudformation execute-change-set|ec2 terminate-instances --instance-ids)/p' lab/all | named 'deployments and terminations'
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "error": "cluster.sh: \(error)",
      "deployments and terminations": "",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `restore changes nothing if a volume has changed while it waited for the stack`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      back_up 2026-12-20T03:00
      cat > lab/replies << END
      if [[ \\$2 = describe-stacks ]]; then
        grep -q 'Waiting for an earlier' "$LAB/said" || { "\\$real" "\\$@" | sed s/CREATE_COMPLETE/UPDATE_IN_PROGRESS/; exit; }
        world ec2 delete-tags --resources $(volumes | head -n 1) --tags Key=kafka-broker-id
      fi
      END
      : > lab/calls
      failed cluster --yes restore 2026-12-20 | named error
      sed '/\\/lock/d; /change-\\?set/d' lab/calls | named changes
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "error":
        "cluster.sh: the cluster's instances or volumes have changed meanwhile, so nothing was restored. Run this command again.",
      "changes": "",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `restore terminates the old instances even if it cannot stop Kafka on them`() throws {
    let outcome = try runLaunched(
      """
      \(Self.snapshots)
      back_up 2026-12-20T03:00
      instances > first
      fault 'ssm send-command*stop_containers*' 'An error occurred (AccessDeniedException)'
      cluster --yes restore 2026-12-20 > /dev/null
      has 2026-12-20T03:00
      grep 'could not stop' lab/said | masked | named warning
      instances | comm -12 - first | named 'still running'
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "warning":
        "Warning: could not stop Kafka on INSTANCE INSTANCE INSTANCE. Until the termination, it may accept records, which will be lost.",
      "still running": "",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a stack that somebody else has launched since the plan is left alone`() throws {
    let outcome = try run(
      """
      cat > lab/replies << 'END'
      if [[ $2 = describe-stacks ]] && grep -q '^Plan:' "$LAB/said"; then
        rm "$LAB/replies"
        world cloudformation deploy --stack-name kafka-shop --template-file output/shop/cloudformation.yaml --capabilities CAPABILITY_IAM \\
          --parameter-overrides $(sed -n 's/.*Parameters: //p' "$LAB/said") > /dev/null
      fi
      END
      failed cluster launch | named error
      sed -n '/^cloudformation/p' lab/calls | named 'changes to the stack'
      """,
      "shop",
      "delivery: [cloudformation]"
    )
    outcome.expectResults([
      "error":
        "cluster.sh: the plan was to create the stack kafka-shop, but it exists. Run this command again for a new plan.",
      "changes to the stack": "",
    ])
  }
}
