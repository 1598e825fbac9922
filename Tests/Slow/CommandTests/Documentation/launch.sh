#!/bin/bash
# Functions of PrepareTests, for the cluster `orders` in the local AWS API.
# shellcheck disable=SC2016  # JMESPath, and AWS's $Latest
set -eu
query() { aws "${@:2}" --output text --query "$1"; }

# old_steps RELEASE STEP: runs that release's README up to, but not including, the step.
old_steps() { sed "s/ZPLACEHOLDER/$(zones)/; /^# $2\$/q" "${BASH_SOURCE[0]%/*}/steps-$1.txt" | bash -e &> log; }
zones() { query 'HostedZones[].[Id]' route53 list-hosted-zones | sed 's,.*/,,'; }
create_zone() {
  query HostedZone.Id route53 create-hosted-zone --name orders.internal --hosted-zone-config PrivateZone=true --caller-reference own \
    --vpc "VPCRegion=us-east-1,VPCId=$(query 'Vpcs[0].VpcId' ec2 describe-vpcs)"
}
cluster() { output/"$CLUSTER"/cluster.sh "$@" &> log < /dev/null; }

# Creates a VPC with a public and a private subnet in each zone, and prints its id.
own_vpc() {
  local vpc number=0 zone subnet
  vpc=$(query Vpc.VpcId ec2 create-vpc --cidr-block 10.0.0.0/16)
  for zone in a b c a b c; do
    subnet=$(query Subnet.SubnetId ec2 create-subnet --vpc-id "$vpc" --availability-zone us-east-1$zone --cidr-block 10.0.$number.0/24)
    if ((number++ < 3)); then aws ec2 modify-subnet-attribute --subnet-id "$subnet" --map-public-ip-on-launch; fi
  done
  echo "$vpc"
}

# Writes a DNS record for each running instance, as the nodes do at boot.
register_nodes() {
  local address number=0
  for address in $(query "Reservations[].Instances[?State.Name == 'running'][].PrivateIpAddress" ec2 describe-instances); do
    number=$((number + 1))
    aws route53 change-resource-record-sets --hosted-zone-id "$(zones)" --change-batch "Changes=[{Action=UPSERT,ResourceRecordSet={
      Name=kafka-$number.orders.internal,Type=A,TTL=60,ResourceRecords=[{Value=$address}]}}]" > /dev/null
  done
}

# Prints the account's resources without their ids.
resources() {
  local tags="join(',', sort(Tags[].Key))" name
  {
    query "Volumes[?Tags[?Key == 'kafka-broker-id']].['volume', AvailabilityZone, State, Encrypted, $tags]" ec2 describe-volumes
    query "Reservations[].Instances[?State.Name != 'terminated'][].['instance', Placement.AvailabilityZone]" ec2 describe-instances
    query "SecurityGroups[?GroupName != 'default'].['security-group', GroupName, $tags,
      length(IpPermissions[].[IpRanges, UserIdGroupPairs][][])]" ec2 describe-security-groups
    for name in $(query 'LaunchTemplates[].LaunchTemplateName' ec2 describe-launch-templates); do
      query "LaunchTemplateVersions[].LaunchTemplateData.['template', '$name', IamInstanceProfile.Name, length(SecurityGroupIds || '')]" \
        ec2 describe-launch-template-versions --launch-template-name "$name" --versions '$Latest'
    done
    query "AutoScalingGroups[].['group', AutoScalingGroupName, DesiredCapacity, SuspendedProcesses[0].ProcessName,
      InstanceMaintenancePolicy.MinHealthyPercentage, $tags]" autoscaling describe-auto-scaling-groups
    for name in $(query 'AutoScalingGroups[].VPCZoneIdentifier' autoscaling describe-auto-scaling-groups | tr , ' '); do
      query "Subnets[].['subnet', CidrBlock]" ec2 describe-subnets --subnet-ids "$name"
    done
    query "Roles[?starts_with(RoleName, 'kafka')].['role', RoleName, Description]" iam list-roles
    query "InstanceProfiles[].['profile', Roles[0].RoleName]" iam list-instance-profiles
    for name in $(zones); do
      echo zone
      query "ResourceRecordSets[?Type == 'A'].['record', Name, TTL]" route53 list-resource-record-sets --hosted-zone-id "$name"
    done
    query "MetricAlarms[].['alarm', AlarmName]" cloudwatch describe-alarms
    query "Topics[].['topic']" sns list-topics
    query "Parameters[?starts_with(Name, '/kafka')].['parameter', Type]" ssm describe-parameters | sort -u
    query "Aliases[?starts_with(AliasName, 'alias/kafka')].['key', AliasName]" kms list-aliases
    query "Policies[].['backup']" dlm get-lifecycle-policies
  } | sort
}

# Prints how many resources of each kind there are.
counts() { resources | cut -f 1 | uniq -c | xargs; }
