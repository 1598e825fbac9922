#!/bin/bash
# Sourced by RealAWSScriptTests, in an empty directory, to run Tests/Harnesses/RealAWS/run against the local API.
set -eu
[[ ${AWS_ENDPOINT_URL-} = http://127.0.0.1:* ]] || { echo 'local.sh needs the local API' >&2 && exit 1; }
AWS_TEST=$(dirname "${BASH_SOURCE[0]}")
export LABS=$PWD/labs LAB=$PWD/labs RESULTS=$PWD/results PATIENCE=0 CALM=0 AWS_MAX_ATTEMPTS=1
direct_path=$PATH
PATH=${AWS_TEST%/*}/LocalAWS/nodes:${AWS_TEST%/*}/LocalAWS/bin:$PATH
mkdir labs
printf '. %q\n' "$AWS_TEST/replies.sh" > labs/replies

# inject CODE: runs the code before each later AWS call, with the call's arguments.
inject() { echo "$1" > labs/inject; }
inject ''

# Lists the account's resources, by no name or tag, so that it also finds what the script under test does not know of.
resources() {
  local -x PATH=$direct_path AWS_DEFAULT_OUTPUT=text
  aws ec2 describe-instances --query "Reservations[].Instances[?State.Name!='terminated'][].[InstanceId]"
  aws ec2 describe-volumes --query 'Volumes[].[VolumeId]'
  aws ec2 describe-snapshots --query 'Snapshots[?Tags].[SnapshotId]'
  aws ec2 describe-security-groups --query 'SecurityGroups[].[GroupName]'
  aws ec2 describe-launch-templates --query 'LaunchTemplates[].[LaunchTemplateName]'
  aws autoscaling describe-auto-scaling-groups --query 'AutoScalingGroups[].[AutoScalingGroupName]'
  aws cloudformation describe-stacks --query "Stacks[?StackStatus!='DELETE_COMPLETE'].[StackName]"
  aws iam list-roles --query 'Roles[].[RoleName]'
  aws iam list-instance-profiles --query 'InstanceProfiles[].[InstanceProfileName]'
  aws route53 list-hosted-zones --query 'HostedZones[].[Name]'
  aws ssm describe-parameters --query "Parameters[?!starts_with(Name, '/aws/')].[Name]"
  aws s3api list-buckets --query 'Buckets[].[Name]'
}

# aws_test ANSWER: runs the script in its own process group, as a terminal does. Prints its exit status, the steps of its report, and
# the resources that it added to the account or removed from it.
aws_test() {
  local status=0
  resources > before
  setsid --wait env --default-signal=INT "$AWS_TEST/run" <<< "$1" > printed 2>&1 || status=$?
  cat printed >&2
  echo "status $status"
  sed -nE 's/^(passed|FAILED|interrupted) +[0-9]+ s +/\1 /p' printed
  resources > after
  diff before after | grep '^[<>]' || true
}
