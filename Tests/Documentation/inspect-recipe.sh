#!/bin/bash
# Runs after a recipe of docs/paste.md, in its shell. Prints the instances with their DNS records, the free data volumes, any closed
# client port, and the group and role. Fails if a launch template has other user-data or another security group.
# shellcheck disable=SC2016,SC2153  # $Latest is AWS syntax; the recipe sets ZONE
set -eu
query() { aws "${@:2}" --output text --query "$1"; }
broker="Tags[?Key=='kafka-broker-id']|[0].Value"
id=$(sed -n "s/^CLUSTER_ID='\(.*\)'$/\1/p" output/orders/cluster.sh)
own=(--filters "Name=tag:kafka-cluster,Values=orders" "Name=tag:kafka-cluster-id,Values=$id")
records=$(query "ResourceRecordSets[?Type=='A'].[Name, ResourceRecords[0].Value]" route53 list-resource-record-sets --hosted-zone-id "$ZONE")
query "Reservations[].Instances[].[InstanceId, Placement.AvailabilityZone, PrivateIpAddress, $broker]" ec2 describe-instances "${own[@]}" |
  while read -r instance zone address number; do
    if [ "$number" = None ]; then echo "instance without broker id"; continue; fi
    volume=$(query "Reservations[].Instances[].BlockDeviceMappings[?DeviceName=='/dev/sdf'][].Ebs.DeleteOnTermination" \
      ec2 describe-instances --instance-ids "$instance")
    echo "instance $number $zone $(awk -v address="$address" '$2 == address {print $1}' <<< "$records") deletes volume: $volume"
  done | sort
query "Volumes[?State=='available'].['free volume', $broker, AvailabilityZone]" ec2 describe-volumes "${own[@]}" | sort | tr '\t' ' '
for file in output/orders/*/launch-template.json; do
  directory=${file%/*}
  template=(ec2 describe-launch-template-versions --versions '$Latest' --launch-template-name "${TEMPLATE:-orders-${directory##*/}}")
  query 'LaunchTemplateVersions[0].LaunchTemplateData.UserData' "${template[@]}" | base64 --decode | zcat -f | cmp - "$directory/user-data.yaml"
  test "$(query 'LaunchTemplateVersions[0].LaunchTemplateData.SecurityGroupIds' "${template[@]}")" = "$GROUP"
done
open=$(query 'SecurityGroups[].IpPermissions[?IpRanges[0]][].FromPort' ec2 describe-security-groups --group-ids "$GROUP")
ports=$(sed -n 's/^| \([0-9]*\) |.*| clients.*/\1/p' output/orders/README.md)
for port in ${ports:?}; do
  grep -qw "$port" <<< "$open" || echo "port $port is closed"
done
if [ -d output/orders/iam ]; then
  query "AutoScalingGroups[].['group', MinSize, MaxSize, length(AvailabilityZones), SuspendedProcesses[0].ProcessName]" \
    autoscaling describe-auto-scaling-groups --auto-scaling-group-names orders-brokers | tr '\t' ' '
  profile=$(query 'LaunchTemplateVersions[0].LaunchTemplateData.IamInstanceProfile.Name' "${template[@]}")
  role=$(query 'InstanceProfile.Roles[0].RoleName' iam get-instance-profile --instance-profile-name "$profile")
  name=$(query 'PolicyNames[0]' iam list-role-policies --role-name "$role")
  policy=$(aws iam get-role-policy --role-name "$role" --policy-name "$name" --output json)
  [[ $policy != *ACCOUNT* && $policy = *hostedzone/Z$ZONE* && $policy = *"$id"* ]] && echo "role matches"
fi
