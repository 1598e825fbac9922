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
      failed cluster --yes delete | named 'throttled delete'
      rm lab/fail
      instances | cmp - first
      echo 111122223333 ap-northeast-2 > output/shop/launched-in
      failed cluster launch | named 'other account'
      echo $AWS_ACCESS_KEY_ID us-east-1 > output/shop/launched-in
      failed cluster launch | named 'other region'
      rm -r output
      draw --set account=111122223333
      failed cluster --yes delete --and-data | named 'account in the profile'
      rm -r output
      draw --set cluster_id=KW5G_gHGGG2lmAZFYR_8Ww
      failed cluster launch | named 'running namesake'
      for broker in 1 2 3; do
        aws autoscaling update-auto-scaling-group --auto-scaling-group-name shop-broker-$broker --min-size 0 --desired-capacity 0
      done
      failed cluster launch | named 'stack of a namesake'
      volumes | wc -l | named volumes
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "throttled delete": Self.throttled,
      "other account": """
      cluster.sh: shop was launched in account 111122223333, ap-northeast-2, not in account ACCOUNT, ap-northeast-2. \
      Switch credentials. For a second cluster, render into another directory.
      """,
      "other region": """
      cluster.sh: shop was launched in account ACCOUNT, us-east-1, not in account ACCOUNT, ap-northeast-2. \
      Set nodes.zones to zones in us-east-1 and render again. For a second cluster, render into another directory.
      """,
      "account in the profile": """
      cluster.sh: the profile is for account 111122223333, but your credentials are for account ACCOUNT. Switch credentials.
      """,
      "running namesake": "cluster.sh: another cluster named shop is running in this region. Choose a different name.",
      "stack of a namesake": """
      cluster.sh: the stack kafka-shop belongs to another cluster named shop. Choose a different name, or \
      delete that cluster from its own directory.
      """,
      "volumes": "3",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a stack in review is deleted only if its change set is the cluster's`() throws {
    let outcome = try run(
      """
      echo 'Resources: {Queue: {Type: "AWS::SQS::Queue"}}' > other.yaml
      aws cloudformation deploy --no-execute-changeset --stack-name kafka-$CLUSTER --template-file other.yaml > /dev/null
      failed cluster launch | named 'unrelated stack'
      aws cloudformation delete-stack --stack-name kafka-$CLUSTER
      aws cloudformation deploy --no-execute-changeset --stack-name kafka-$CLUSTER --template-file output/$CLUSTER/cloudformation.yaml \
        --capabilities CAPABILITY_IAM --parameter-overrides Vpc=$VPC SubnetApNortheast2{a,b,c}=subnet-0 > /dev/null
      cluster launch --no-wait
      grep -o 'Delete the empty stack' lab/said | named 'own stack'
      """,
      "run-review",
      "delivery: [cloudformation]"
    )
    outcome.expectResults([
      "unrelated stack": """
      cluster.sh: an unrelated stack is named kafka-run-review. Delete it, or choose a different cluster name.
      """,
      "own stack": "Delete the empty stack",
    ])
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
      failed cluster launch | named 'launch template'
      aws ec2 delete-launch-template --launch-template-name $template > /dev/null
      name CREATE
      failed cluster launch | sed "s:$zone:ZONE:; s:${zone##*/}:ZONE:" | named record
      name DELETE
      alias() {
        aws route53 change-resource-record-sets --hosted-zone-id $zone --change-batch "Changes=[{Action=$1,ResourceRecordSet={
          Name=kafka-2.$CLUSTER.internal,Type=A,AliasTarget={HostedZoneId=Z1,DNSName=other.example.com.,EvaluateTargetHealth=false}}}]" > /dev/null
      }
      alias CREATE
      failed cluster launch | named alias
      alias DELETE
      cluster launch --no-wait
      mv output/$CLUSTER/launched-in lab
      cluster delete --and-data <<< $CLUSTER || tail -n 1 lab/said | sed 's/ If.*//' | named 'delete without a history'
      mv lab/launched-in output/$CLUSTER
      cluster launch | named launch
      cluster --yes delete > /dev/null
      instances | grep -cx $client | named 'kept clients'
      """,
      "run-beside"
    )
    outcome.expectResults([
      "launch template": """
      cluster.sh: an unrelated launch template is named run-beside-broker-1. Delete it, or choose a different cluster name.
      """,
      "record": """
      cluster.sh: kafka-2.run-beside.internal resolves to INSTANCE, which is not part of this cluster. Delete that \
      record from the hosted zone ZONE, or choose different host names in the profile.
      """,
      "alias": """
      cluster.sh: kafka-2.run-beside.internal is an alias of other.example.com.. Choose different host names in the profile.
      """,
      "delete without a history": "cluster.sh: cannot verify that the cluster is yours.",
      "launch": "All brokers are up. To send a test record, run: output/run-beside/cluster.sh connect",
      "kept clients": "1",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a broker removed from the profile is terminated only after confirmation, and keeps its volume`() throws {
    let outcome = try run(
      """
      draw --set nodes.count=4
      cluster launch --no-wait
      rm -r output/run-smaller/broker-4
      draw
      failed cluster launch | named question
      instances | wc -l | named 'instances without an answer'
      cluster --yes launch --no-wait
      instances | wc -l | named instances
      volumes | wc -l | named volumes
      """,
      "run-smaller",
      "delivery: [cloudformation]"
    )
    outcome.expectResults([
      "question": Self.cancelled(without: "--yes"),
      "instances without an answer": "4",
      "instances": "3",
      "volumes": "4",
    ])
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
      cluster replace 1
      tagged describe-instances Name=instance-state-name,Values=running Name=tag:kafka-broker-id,Values=1 \
        --query 'Reservations[].Instances[].[Placement.AvailabilityZone]' | named zone
      volumes | cmp - data
      # The directory has no history of the cluster, and most volumes have lost their tags.
      rm output/shop/launched-in
      aws ec2 terminate-instances --instance-ids $(instances) > /dev/null
      aws ec2 delete-tags --resources $(head -n 2 data) --tags Key=kafka-broker-id
      fails cluster launch
      eval "$(sed -n 's/.*If it is, run: //p' lab/said)"
      failed cluster launch | named launch
      failed cluster --yes launch | named 'launch --yes'
      volumes | wc -l | named volumes
      cluster launch --no-wait --blank-volumes
      tagged describe-snapshots --query 'Snapshots[].[VolumeId]' | cmp - <(tail -n 1 data)
      """
    )
    outcome.expectResults([
      "zone": "ap-northeast-2a",
      "launch": Self.cancelled(without: "--blank-volumes"),
      "launch --yes": Self.cancelled(without: "--blank-volumes"),
      "volumes": "1",
    ])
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
      failed cluster launch | named launch
      volumes | cmp - kept
      failed cluster --yes launch | named 'launch --yes'
      touch lab/headless
      : > lab/calls
      echo y | output/shop/cluster.sh launch > /dev/null 2>> lab/said
      grep -oE 'run-instances.*broker-.|kafka-leader-election' lab/calls | sed 's/.*broker-//' | xargs | named order
      : > lab/calls
      # Now the others run.
      lose
      fails cluster status | grep 'No data volume' | named advice
      touch lab/headless
      failed cluster --yes replace 2 | named 'replace --yes'
      cluster replace 2 --blank-volumes > /dev/null
      grep -o 'kafka-leader-election .*' lab/calls | named election
      volumes | comm -12 - kept | wc -l | named 'kept volumes'
      # The broker has lost its instance as well.
      instance=$(tagged describe-volumes Name=tag:kafka-broker-id,Values=2 --query 'Volumes[].Attachments[].InstanceId')
      lose
      aws ec2 terminate-instances --instance-ids $instance > /dev/null
      cluster replace 2 --blank-volumes > /dev/null
      # A broker that is new in the profile has lost nothing.
      draw --set nodes.count=4
      echo 4 >> lab/brokers
      cluster launch | named 'new broker'
      volumes | wc -l | named volumes
      """
    )
    outcome.expectResults([
      "launch": Self.cancelled(without: "--blank-volumes"),
      "launch --yes": Self.cancelled(without: "--blank-volumes"),
      "order": "1 3 kafka-leader-election 2",
      "advice": "  No data volume found. Run output/shop/cluster.sh replace 2",
      "replace --yes": Self.cancelled(without: "--blank-volumes"),
      "election": """
      kafka-leader-election --bootstrap-server localhost:29092 --admin.config /dev/stdin --election-type unclean --all-topic-partitions
      """,
      "kept volumes": "2",
      "new broker": "All brokers are up. To send a test record, run: output/shop/cluster.sh connect",
      "volumes": "4",
    ])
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
          tagged describe-instances Name=instance-id,Values=$asked --query "Reservations[].Instances[].Tags[?Key=='kafka-broker-id'].Value" |
            named "$command without broker $down"
        done
      done
      """,
      "autoscaling"
    )
    outcome.expectResults([
      "lag without broker 3": "1",
      "topics without broker 3": "1",
      "lag without broker 1": "2",
      "topics without broker 1": "2",
    ])
  }
}
