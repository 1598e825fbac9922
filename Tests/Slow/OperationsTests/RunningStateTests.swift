import TestSupport
import Testing

/// `cluster.sh` with a cluster that its files don't describe, or that somebody else has changed.
extension ClusterScriptTests {
  @Test(.enabled(if: hasAWS, missingAWS))
  func `files deploy only over checked states, and a cluster is adopted by its user-data or its hosts`() throws {
    let outcome = try runLaunched(
      """
      mv output/shop deployed
      draw --set release=8.1.0
      failed cluster launch --yes | cut -d . -f 2 | named 'no history'
      cp deployed/launched-in output/shop
      failed cluster roll | grep -o 'requires.*checked' | named 'older release'
      # The volumes of an earlier version have no tag.
      aws ec2 delete-tags --resources $(volumes) --tags Key=kafka-requires
      failed cluster launch | grep -o 'broker 1 requires.*checked' | named 'older release without a tag'
      grep -cvE 'lock|delete-tags' lab/calls | named changes || true
      rm -r output/shop deployed/launched-in
      mv deployed output/shop
      draw --set broker.log.retention.hours=72
      draw --set instance.type=m5.xlarge
      cluster launch --no-wait
      grep -c 'InstanceType m5.large → m5.xlarge' lab/said | named 'planned types'
      job() { rm -r output && draw "$@" && failed cluster launch --no-wait | cut -d . -f 1,2; }
      job --set 'nodes.host=k-{id}.shop.internal' | named 'other hosts'
      job --set 'nodes.zones=[ap-northeast-2b, ap-northeast-2c, ap-northeast-2a]' | named 'other zones'
      job --set broker.log.retention.hours=300 | named 'other setting'
      """
    )
    outcome.expectResults([
      "no history": "sh: cannot verify that the cluster is yours",
      "older release": "requires release:8.3, but the rendered files have release:8.1, and render has not checked",
      "older release without a tag": """
      broker 1 requires release:8.3, but the rendered files have release:8.1, and render has not checked
      """,
      "changes": "0",
      "planned types": "3",
      "other hosts": "cluster.sh: cannot verify that the cluster is yours",
      "other zones": "cluster.sh: cannot verify that the cluster is yours",
      "other setting": "succeeded: cluster launch --no-wait",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the files of a grown cluster start no new one, and a refused dry run of roll lists the brokers and fails`()
    throws
  {
    let outcome = try run(
      """
      failed roll_plan | cut -d ' ' -f 1-3 | named 'dry run'
      rm -r output
      draw --set nodes.count=1
      draw
      printf '%s\\n' "$AWS_ACCESS_KEY_ID ap-northeast-2" 'stage 1 prepared' 'stage 1 done' > output/grown/launched-in
      failed cluster launch | grep -o 'cannot start a new one' | named launch
      """,
      "grown"
    )
    outcome.expectResults([
      "dry run": "1 replace\n2 replace\n3 replace\ncluster.sh: no cluster",
      "launch": "cannot start a new one",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `the plan names each firewall rule, and SSH follows the operator's address unless Systems Manager works`() throws
  {
    let outcome = try runLaunched(
      """
      group=$(aws ec2 describe-security-groups --group-names kafka-shop --query 'SecurityGroups[].GroupId' --output text)
      rule() { aws ec2 $1-security-group-ingress --group-id $group --protocol tcp --port $2 --cidr $3 > /dev/null; }
      render --set network.clients=[vpc]
      rule authorize 22 203.0.113.9/32
      touch lab/no-agent
      OWN_ADDRESS=198.51.100.1 cluster launch --no-wait
      rule revoke 9092 172.31.0.0/16
      : > lab/said
      OWN_ADDRESS=198.51.100.2 cluster launch --no-wait
      sed -n "s/ of the security group $group//p" lab/said | cut -d , -f 1 | named plan
      addresses() { aws ec2 describe-security-groups --group-ids $group --output text | grep -oE '[0-9.]+/32' | sort | xargs; }
      addresses | named addresses
      rm lab/no-agent
      OWN_ADDRESS=198.51.100.3 cluster launch --no-wait
      addresses | named 'addresses with the agent'
      """
    )
    outcome.expectResults([
      "plan": """
        OPEN port 9092 to 172.31.0.0/16.
        OPEN port 22 to 198.51.100.2/32
        Close port 22 to the earlier address 198.51.100.1/32.
      """,
      "addresses": "198.51.100.2/32 203.0.113.9/32",
      "addresses with the agent": "203.0.113.9/32",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a DNS record is overwritten unasked only if it can have been an instance's`() throws {
    let outcome = try runLaunched(
      """
      zone=$(aws route53 create-hosted-zone --name shop.internal --vpc VPCRegion=ap-northeast-2,VPCId=$VPC --caller-reference 1 \\
        --hosted-zone-config PrivateZone=true --query HostedZone.Id --output text)
      point() {
        aws route53 change-resource-record-sets --hosted-zone-id $zone > /dev/null --change-batch \\
          "Changes=[{Action=UPSERT,ResourceRecordSet={Name=kafka-1.shop.internal,Type=$1,TTL=60,ResourceRecords=[{Value=$2}]}}]"
        failed cluster launch --no-wait | cut -d . -f 1,2
      }
      point A 10.99.0.5 | named 'outside the VPC'
      point A 172.31.200.5 | named 'unused address'
      point A $(aws ec2 create-network-interface --subnet-id $(grep -oE 'subnet-\\w+' <<< "$SUBNETS" | sed -n 1p) \\
        --query NetworkInterface.PrivateIpAddress --output text) | named 'address in use'
      """
    )
    outcome.expectResults([
      "outside the VPC": "cluster.sh: cancelled",
      "unused address": "succeeded: cluster launch --no-wait",
      "address in use": "cluster.sh: cancelled",
    ])
  }

  @Test(.enabled(if: hasAWS, missingAWS))
  func `a stack's plans show old and new values and each volume once, and restore tries a change set first`() throws {
    let outcome = try runLaunched(
      """
      draw --set broker.log.retention.hours=72 --set instance.type=m5.xlarge
      roll_plan > /dev/null
      grep -oE '(InstanceType|instance type|KAFKA_LOG_RETENTION_HOURS) [^ ]+ → (m5.xlarge|72)|or replace' lab/said | LC_ALL=C sort -u | named differences
      cluster delete --and-data --dry-run | grep -c $(volumes | sed -n 1p) | named 'lines with a volume'
      volumes > data
      for broker in 1 2 3; do
        aws ec2 create-snapshot --volume-id $(sed -n ${broker}p data) > /dev/null --tag-specifications \\
          "ResourceType=snapshot,Tags=[{Key=kafka-cluster,Value=shop},{Key=kafka-backup,Value=shop},{Key=kafka-broker-id,Value=$broker}]"
      done
      fault 'cloudformation deploy*' 'An error occurred (AccessDenied)'
      failed cluster restore 2099-12-31 --yes | grep -o 'could not create a change set' | named restore
      volumes | cmp - data
      aws autoscaling update-auto-scaling-group --auto-scaling-group-name shop-broker-1 --min-size 0 --desired-capacity 0
      touch lab/new-account
      fails cluster status > /dev/null
      grep -o 'and retries: Authentication Failure' lab/said | named status
      """,
      "cloudformation"
    )
    outcome.expectResults([
      "differences": """
      InstanceType m5.large → m5.xlarge
      KAFKA_LOG_RETENTION_HOURS none → 72
      instance type m5.large → m5.xlarge
      """,
      "lines with a volume": "1",
      "restore": "could not create a change set",
      "status": "and retries: Authentication Failure",
    ])
  }
}
