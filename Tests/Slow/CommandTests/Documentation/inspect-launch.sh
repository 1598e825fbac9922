#!/bin/bash
# Runs after the steps of a cluster's README. Prints what booting nodes would find, and makes them unreachable unless
# their role allows Systems Manager or port 22 is open. Fails if a launch template has other user-data, or a port is closed.
# shellcheck disable=SC2016,SC2153  # $Latest is AWS syntax; variables.sh sets GROUP, VPC and ZONE
set -eu
query() { aws "${@:2}" --output text --query "$1"; }
own=(--filters "Name=tag:kafka-cluster,Values=orders")
instances=$(query 'Reservations[].Instances[].[PrivateIpAddress, SubnetId]' ec2 describe-instances "${own[@]}")
echo "instances: $(grep -c . <<< "$instances")"
echo "volumes: $(query "Volumes[?Size != \`30\`].[Tags[?Key=='kafka-broker-id']|[0].Value, AvailabilityZone]" ec2 describe-volumes \
  "${own[@]}" Name=tag-key,Values=kafka-broker-id | sort | xargs)"
if [ "${ZONE-}" ]; then
  echo "records: $(query "ResourceRecordSets[?Type=='A' && starts_with(Name, 'kafka')].[ResourceRecords[0].Value]" route53 list-resource-record-sets --hosted-zone-id "$ZONE" |
    while read -r address; do if grep -qw "$address" <<< "$instances"; then echo instance; else echo "$address"; fi; done | xargs)"
fi
query "AutoScalingGroups[].['group:', MinSize, MaxSize, length(AvailabilityZones), SuspendedProcesses[0].ProcessName,
  InstanceMaintenancePolicy.MinHealthyPercentage, InstanceMaintenancePolicy.MaxHealthyPercentage]" autoscaling describe-auto-scaling-groups | tr '\t' ' '
open=$(query 'SecurityGroups[].IpPermissions[].FromPort' ec2 describe-security-groups --group-ids "$GROUP")
ports=$(sed -nE 's/^\| ([0-9]+) \|.*\| (clients|nodes).*/\1/p' output/orders/README.md)
for port in ${ports:?}; do grep -qw "$port" <<< "$open"; done
grep -qw 22 <<< "$open" || touch "$LAB/shut"
for file in output/orders/*/launch-template.json; do
  directory=${file%/*}
  template=(ec2 describe-launch-template-versions --versions '$Latest' --launch-template-name "orders-${directory##*/}")
  query 'LaunchTemplateVersions[0].LaunchTemplateData.UserData' "${template[@]}" | base64 --decode | zcat -f | cmp - "$directory/user-data.yaml"
  grep -q NetworkInterfaces "$file" || test "$(query 'LaunchTemplateVersions[0].LaunchTemplateData.SecurityGroupIds' "${template[@]}")" = "$GROUP"
  profile=$(query 'LaunchTemplateVersions[0].LaunchTemplateData.IamInstanceProfile.Name' "${template[@]}")
  policies=''
  if [ "$profile" != None ]; then
    role=$(query 'InstanceProfile.Roles[0].RoleName' iam get-instance-profile --instance-profile-name "$profile")
    for name in $(query PolicyNames iam list-role-policies --role-name "$role"); do
      policies+=$(aws iam get-role-policy --role-name "$role" --policy-name "$name" --output json)
    done
  fi
  if grep -E ':ACCOUNT:|hostedzone/(ZONE|[*])' <<< "$policies"; then exit 1; fi
  [[ $policies = *ssm:UpdateInstanceInformation* ]] || touch "$LAB/no-agent"
done
