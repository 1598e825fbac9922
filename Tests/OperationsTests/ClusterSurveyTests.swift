import TestSupport
import Testing

/// What `cluster.sh` leaves alone, and what it asks before it continues.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `another cluster's resources are left alone, and an AWS error is never treated as an empty result`() throws {
    let outcome = try runLaunched(
      """
      instances > first
      fault 'ec2 describe-instances*' 'An error occurred (RequestLimitExceeded): Request limit exceeded'
      failed cluster --yes delete
      rm lab/fail
      instances | cmp - first
      echo 111122223333 ap-northeast-2 > output/shop/launched-in
      failed cluster launch
      echo $AWS_ACCESS_KEY_ID us-east-1 > output/shop/launched-in
      failed cluster launch
      rm -r output
      draw --set account=111122223333
      failed cluster --yes delete --and-data
      rm -r output
      draw --set cluster_id=KW5G_gHGGG2lmAZFYR_8Ww
      failed cluster launch
      for broker in 1 2 3; do
        aws autoscaling update-auto-scaling-group --auto-scaling-group-name shop-broker-$broker --min-size 0 --desired-capacity 0
      done
      failed cluster launch
      volumes | wc -l
      """,
      "cloudformation"
    )
    #expect(
      outcome.output == """
        An error occurred (RequestLimitExceeded): Request limit exceeded
        cluster.sh: shop was launched in account 111122223333, ap-northeast-2, not in account ACCOUNT, ap-northeast-2. \
        Switch credentials. For a second cluster, render into another directory.
        cluster.sh: shop was launched in account ACCOUNT, us-east-1, not in account ACCOUNT, ap-northeast-2. \
        Set nodes.zones to zones in us-east-1 and render again. For a second cluster, render into another directory.
        cluster.sh: the profile is for account 111122223333, but your credentials are for account ACCOUNT. Switch credentials.
        cluster.sh: another cluster named shop is running in this region. Choose a different name.
        cluster.sh: the stack kafka-shop belongs to another cluster named shop. Choose a different name, or \
        delete that cluster from its own directory.
        3

        """
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a stack in review is deleted only if its change set is the cluster's`() throws {
    let outcome = try run(
      """
      echo 'Resources: {Queue: {Type: "AWS::SQS::Queue"}}' > other.yaml
      aws cloudformation deploy --no-execute-changeset --stack-name kafka-$CLUSTER --template-file other.yaml > /dev/null
      failed cluster launch
      aws cloudformation delete-stack --stack-name kafka-$CLUSTER
      aws cloudformation deploy --no-execute-changeset --stack-name kafka-$CLUSTER --template-file output/$CLUSTER/cloudformation.yaml \
        --capabilities CAPABILITY_IAM --parameter-overrides Vpc=$VPC SubnetApNortheast2{a,b,c}=subnet-0 > /dev/null
      cluster launch --no-wait
      grep -o 'Delete the empty stack' lab/said
      """,
      "run-review",
      "delivery: [cloudformation]"
    )
    #expect(
      outcome.output == """
        cluster.sh: an unrelated stack is named kafka-run-review. Delete it, or choose a different cluster name.
        Delete the empty stack

        """,
      "\(outcome.errors)"
    )
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `unrelated instances, launch templates and DNS records are left alone`() throws {
    let outcome = try run(
      """
      touch lab/no-claim
      subnet=$(grep -o 'subnet-[0-9a-f]*' <<< "$SUBNETS" | head -n 1)
      client=$(aws ec2 run-instances --image-id $IMAGE --query 'Instances[].InstanceId' --output text --tag-specifications \
        "ResourceType=instance,Tags=[{Key=kafka-cluster,Value=$CLUSTER}]")
      address=$(aws ec2 run-instances --image-id $IMAGE --subnet-id $subnet --query 'Instances[].PrivateIpAddress' --output text)
      zone=$(aws route53 create-hosted-zone --name $CLUSTER.internal --vpc VPCRegion=ap-northeast-2,VPCId=$VPC \
        --caller-reference one --hosted-zone-config PrivateZone=true --query HostedZone.Id --output text)
      name() {
        aws route53 change-resource-record-sets --hosted-zone-id $zone --change-batch "Changes=[{Action=$1,ResourceRecordSet={
          Name=kafka-2.$CLUSTER.internal,Type=A,TTL=60,ResourceRecords=[{Value=$address}]}}]" > /dev/null
      }
      template=$CLUSTER-broker-1
      aws ec2 create-launch-template --launch-template-name $template --launch-template-data \
        'TagSpecifications=[{ResourceType=instance,Tags=[{Key=team,Value=web}]}]' > /dev/null
      failed cluster launch
      aws ec2 delete-launch-template --launch-template-name $template > /dev/null
      name CREATE
      failed cluster launch | sed "s:$zone:ZONE:; s:${zone##*/}:ZONE:"
      name DELETE
      alias() {
        aws route53 change-resource-record-sets --hosted-zone-id $zone --change-batch "Changes=[{Action=$1,ResourceRecordSet={
          Name=kafka-2.$CLUSTER.internal,Type=A,AliasTarget={HostedZoneId=Z1,DNSName=other.example.com.,EvaluateTargetHealth=false}}}]" > /dev/null
      }
      alias CREATE
      failed cluster launch
      alias DELETE
      cluster launch --no-wait
      mv output/$CLUSTER/launched-in lab
      cluster delete --and-data <<< $CLUSTER || tail -n 1 lab/said | sed 's/ If.*//'
      mv lab/launched-in output/$CLUSTER
      cluster launch
      cluster --yes delete > /dev/null
      instances | grep -cx $client
      """,
      "run-beside"
    )
    #expect(
      outcome.output == """
        cluster.sh: an unrelated launch template is named run-beside-broker-1. Delete it, or choose a different cluster name.
        cluster.sh: kafka-2.run-beside.internal resolves to INSTANCE, which is not part of this cluster. Delete that \
        record from the hosted zone ZONE, or choose different host names in the profile.
        cluster.sh: kafka-2.run-beside.internal is an alias of other.example.com.. Choose different host names in the profile.
        cluster.sh: cannot verify that the cluster is yours.
        All brokers are up. To send a test record, run: output/run-beside/cluster.sh connect
        1

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a broker removed from the profile is terminated only after confirmation, and keeps its volume`() throws {
    let outcome = try run(
      """
      draw --set nodes.count=4
      cluster launch --no-wait
      rm -r output/run-smaller/broker-4
      draw
      failed cluster launch
      instances | wc -l
      cluster --yes launch --no-wait
      instances | wc -l
      volumes | wc -l
      """,
      "run-smaller",
      "delivery: [cloudformation]"
    )
    #expect(outcome.output == "cluster.sh: cancelled. To confirm without a prompt, pass --yes.\n4\n3\n4\n")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `an instance in the wrong zone is replaced, and --yes does not start an empty cluster`() throws {
    let outcome = try runLaunched(
      """
      volumes > data
      old=$(tagged describe-instances Name=tag:kafka-broker-id,Values=1 --query 'Reservations[].Instances[].[InstanceId]')
      aws ec2 terminate-instances --instance-ids $old > /dev/null
      aws ec2 run-instances --image-id $IMAGE --placement AvailabilityZone=ap-northeast-2c --tag-specifications \
        'ResourceType=instance,Tags=[{Key=kafka-cluster,Value=shop},{Key=kafka-broker-id,Value=1}]' > /dev/null
      cluster replace 1 || tail -n 5 lab/said
      tagged describe-instances Name=instance-state-name,Values=running Name=tag:kafka-broker-id,Values=1 \
        --query 'Reservations[].Instances[].[Placement.AvailabilityZone]'
      volumes | cmp - data
      # The directory has no history of the cluster, and most volumes have lost their tags.
      rm output/shop/launched-in
      aws ec2 terminate-instances --instance-ids $(instances) > /dev/null
      aws ec2 delete-tags --resources $(head -n 2 data) --tags Key=kafka-broker-id
      ! cluster launch
      eval "$(sed -n 's/.*If it is, run: //p' lab/said)"
      failed cluster launch
      failed cluster --yes launch
      volumes | wc -l
      cluster launch --no-wait --blank-volumes
      tagged describe-snapshots --query 'Snapshots[].[VolumeId]' | cmp - <(tail -n 1 data)
      """
    )
    let refused = "cluster.sh: cancelled. To confirm without a prompt, pass --blank-volumes.\n"
    #expect(outcome.output == "ap-northeast-2a\n\(refused)\(refused)1\n", "\(outcome.errors)")
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a blank volume needs its own confirmation, and its broker starts after the others lead`() throws {
    let outcome = try runLaunched(
      """
      lose() {
        local volume instance
        read -r volume instance <<< \
          "$(tagged describe-volumes Name=tag:kafka-broker-id,Values=2 --query 'Volumes[].[VolumeId, Attachments[0].InstanceId]')"
        if [ $instance != None ]; then
          aws ec2 detach-volume --device /dev/sdf --instance-id $instance --volume-id $volume > /dev/null
        fi
        aws ec2 delete-volume --volume-id $volume
      }
      aws ec2 terminate-instances --instance-ids $(instances) > /dev/null
      lose
      volumes > kept
      failed cluster launch
      volumes | cmp - kept
      failed cluster --yes launch
      touch lab/headless
      : > lab/calls
      echo y | output/shop/cluster.sh launch > /dev/null 2>> lab/said
      grep -oE 'run-instances.*broker-.|kafka-leader-election' lab/calls | sed 's/.*broker-//' | xargs
      : > lab/calls
      # Now the others run.
      lose
      ! cluster status | grep 'No data volume'
      touch lab/headless
      failed cluster --yes replace 2
      cluster replace 2 --blank-volumes > /dev/null || tail -n 5 lab/said
      grep -o 'kafka-leader-election .*' lab/calls
      volumes | comm -12 - kept | wc -l
      # The broker has lost its instance as well.
      instance=$(tagged describe-volumes Name=tag:kafka-broker-id,Values=2 --query 'Volumes[].Attachments[].InstanceId')
      lose
      aws ec2 terminate-instances --instance-ids $instance > /dev/null
      cluster replace 2 --blank-volumes > /dev/null || tail -n 1 lab/said
      # A broker that is new in the profile has lost nothing.
      draw --set nodes.count=4
      echo 4 >> lab/brokers
      cluster launch
      volumes | wc -l
      """
    )
    #expect(
      outcome.output == """
        cluster.sh: cancelled. To confirm without a prompt, pass --blank-volumes.
        cluster.sh: cancelled. To confirm without a prompt, pass --blank-volumes.
        1 3 kafka-leader-election 2
          No data volume found. Run output/shop/cluster.sh replace 2
        cluster.sh: cancelled. To confirm without a prompt, pass --blank-volumes.
        kafka-leader-election --bootstrap-server localhost:29092 --admin.config /dev/stdin --election-type unclean --all-topic-partitions
        2
        All brokers are up. To send a test record, run: output/shop/cluster.sh connect
        4

        """,
      "\(outcome.errors)"
    )
    #expect(outcome.status == 0, "\(outcome.errors)")
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `lag and topics ask the first broker that is up`() throws {
    let outcome = try runLaunched(
      """
      for down in 3 1; do
        echo $down > lab/down
        for command in lag topics; do
          cluster $command > /dev/null
          asked=$(grep send-command lab/all | tail -n 1 | cut -d ' ' -f 4)
          tagged describe-instances Name=instance-id,Values=$asked --query "Reservations[].Instances[].Tags[?Key=='kafka-broker-id'].Value"
        done
      done
      """,
      "autoscaling"
    )
    #expect(outcome.output == "1\n1\n2\n2\n", "\(outcome.errors)")
  }
}
