# Every destructive call to AWS.
# BEGIN destructive calls. Everything that this script can terminate, stop, detach, delete, overwrite or unprotect in AWS is in this section.
# Each function first checks that the approved plan showed the resource. Elsewhere, the script only creates resources, and updates the
# cluster's own: its lock, bundle, tags, launch templates, Auto Scaling groups, volume settings, security group rules and policies.

terminate_instances() {
  require_planned terminate "$1"
  aws ec2 terminate-instances --instance-ids $1 > /dev/null
}

# detach_volume VOLUME [--force]
detach_volume() {
  require_planned detach "$1"
  aws ec2 detach-volume "${@:2}" --volume-id "$1" > /dev/null
}

delete_volume() {
  require_planned delete "$1"
  aws ec2 delete-volume --volume-id "$1"
}

# remove_tags IDS KEY...
remove_tags() {
  require_planned untag "$1"
  aws ec2 delete-tags --resources $1 --tags $(printf 'Key=%s ' "${@:2}")
}

# The lock belongs to the running command, and is in no plan.
delete_lock() { aws ssm delete-parameter --name "$lock"; }

delete_parameter() {
  require_planned delete "$1"
  aws ssm delete-parameter --name "$1"
}

# overwrite_secret PARAMETER KMS_KEY: reads the new value from standard input.
overwrite_secret() {
  require_planned overwrite "$1"
  aws ssm put-parameter --overwrite --key-id "$2" --name "$1" --type SecureString --tier Intelligent-Tiering \
    --value file:///dev/stdin > /dev/null
}

delete_key_alias() {
  require_planned delete "$1"
  aws kms delete-alias --alias-name "$1"
}

# KMS deletes the key after 30 days.
schedule_key_deletion() {
  require_planned delete "$1"
  aws kms schedule-key-deletion --key-id "$1" > /dev/null
}

delete_backup_policy() {
  require_planned delete "$1"
  aws dlm delete-lifecycle-policy --policy-id "$1"
}

# delete_role_policy ROLE POLICY
delete_role_policy() {
  require_planned delete "$2"
  aws iam delete-role-policy --role-name "$1" --policy-name "$2"
}

# AZRebalance launches an extra instance first, and no volume is free for that instance. Suspending it loses nothing.
suspend_rebalancing() { aws autoscaling suspend-processes --auto-scaling-group-name "$1" --scaling-processes AZRebalance; }

# overwrite_dns_record ZONE HOST ADDRESS
overwrite_dns_record() {
  require_planned overwrite "$2"
  aws route53 change-resource-record-sets --hosted-zone-id "$1" --change-batch "Changes=[{Action=UPSERT,ResourceRecordSet={
    Name=$2,Type=A,TTL=60,ResourceRecords=[{Value=$3}]}}]" > /dev/null
}

# create_dns_record ZONE HOST ADDRESS: a new name hides a wildcard record. The short TTL lets the real address take effect soon.
create_dns_record() {
  require_planned create "$2"
  aws route53 change-resource-record-sets --hosted-zone-id "$1" --change-batch "Changes=[{Action=CREATE,ResourceRecordSet={
    Name=$2,Type=A,TTL=5,ResourceRecords=[{Value=$3}]}}]" > /dev/null
}

# delete_dns_record ZONE HOST TTL ADDRESS
delete_dns_record() {
  require_planned delete "$2"
  aws route53 change-resource-record-sets --hosted-zone-id "$1" --change-batch "Changes=[{Action=DELETE,ResourceRecordSet={
    Name=$2,Type=A,TTL=$3,ResourceRecords=[{Value=$4}]}}]" > /dev/null
}

# Route 53 deletes only an empty zone.
delete_hosted_zone() {
  require_planned delete "$1"
  aws route53 delete-hosted-zone --id "$1" > /dev/null
}

# disassociate_zone ZONE VPC
disassociate_zone() {
  require_planned disassociate "$1/$2"
  aws route53 disassociate-vpc-from-hosted-zone --hosted-zone-id "$1" --vpc "VPCRegion=$REGION,VPCId=$2" > /dev/null
}

delete_launch_template() {
  require_planned delete "$1"
  aws ec2 delete-launch-template --launch-template-name "$1"
}

# Also terminates the group's instances.
delete_group() {
  require_planned delete "$1"
  aws autoscaling delete-auto-scaling-group --auto-scaling-group-name "$1" --force-delete
}

# revoke_ssh SECURITY_GROUP CIDR_BLOCK
revoke_ssh() {
  require_planned revoke "$2"
  aws ec2 revoke-security-group-ingress --group-id "$1" --protocol tcp --port 22 --cidr "$2"
}

delete_security_group() {
  require_planned delete "$1"
  aws ec2 delete-security-group --group-id "$1" > /dev/null
}

# An instance profile has the name of its role.
delete_instance_profile() {
  require_planned delete "$1"
  ignore_error NoSuchEntity aws iam remove-role-from-instance-profile --instance-profile-name "$1" --role-name "$1"
  ignore_error NoSuchEntity aws iam delete-instance-profile --instance-profile-name "$1"
}

# delete_role ROLE INLINE_POLICY
delete_role() {
  local attached arn policy
  require_planned delete "$1"
  attached=$(or_empty NoSuchEntity aws iam list-attached-role-policies --role-name "$1" --query 'AttachedPolicies[].[PolicyArn]') || exit
  for arn in $attached; do ignore_error NoSuchEntity aws iam detach-role-policy --role-name "$1" --policy-arn "$arn"; done
  for policy in $(planned_ids delete "$1/") "$2"; do
    ignore_error NoSuchEntity aws iam delete-role-policy --role-name "$1" --policy-name "${policy#*/}"
  done
  # The plan may have been unable to list the role's policies.
  refusal=DeleteConflict or_leave_to_administrator "aws iam delete-role --region $REGION --role-name $1 (after removing its policies)" \
    ignore_error NoSuchEntity aws iam delete-role --role-name "$1"
}

# create_stack OPTION...: `deploy` would update a stack that exists, so look for one again.
create_stack() {
  require_planned create "$STACK"
  load_deployment
  [ -z "$state" ] || fail "the plan was to create the stack $STACK, but it exists. Run this command again for a new plan."
  aws cloudformation deploy "$@"
}

# A change set can delete and replace resources of the stack. It joins the plan only after those have.
execute_change_set() {
  require_planned execute "$1"
  aws cloudformation execute-change-set --change-set-name "$1" --stack-name "$STACK"
}

# Deletes the change set that this command has created.
delete_change_set() { aws cloudformation delete-change-set --change-set-name "$1" --stack-name "$STACK"; }

unprotect_stack() {
  require_planned unprotect "$STACK"
  aws cloudformation update-termination-protection --stack-name "$STACK" --no-enable-termination-protection > /dev/null
}

# Deletes the stack's resources, except the data volumes and the CA's KMS key.
delete_stack() {
  require_planned delete "$STACK"
  aws cloudformation delete-stack --stack-name "$STACK" && aws cloudformation wait stack-delete-complete --stack-name "$STACK"
}

# deploy_alarm_stack create|update
deploy_alarm_stack() {
  require_planned "$1" "$ALARM_STACK"
  aws cloudformation deploy --stack-name "$ALARM_STACK" --template-file alarms.yaml --no-fail-on-empty-changeset $alarm_options
}

delete_alarm_stack() {
  require_planned delete "$ALARM_STACK"
  aws cloudformation delete-stack --stack-name "$ALARM_STACK" && aws cloudformation wait stack-delete-complete --stack-name "$ALARM_STACK"
}

# delete_dns_records ZONE: keeps the zone's own NS and SOA records, and the stack's wildcard record, which the stack deletes itself. Route 53
# lists the * as \052.
delete_dns_records() {
  local records own domain=$PRIVATE_ZONE
  require_planned delete "$1"
  own="(contains(['$domain', '$domain.'], Name) && contains(['NS', 'SOA'], Type))"
  own+=" || (contains(['*.$domain', '*.$domain.', '\\052.$domain.'], Name) && Type == 'A')"
  records=$(aws route53 list-resource-record-sets --hosted-zone-id "$1" --output json \
    --query "{Changes: ResourceRecordSets[?!($own)].{Action: 'DELETE', ResourceRecordSet: @}}")
  if [[ $records = *DELETE* ]]; then aws route53 change-resource-record-sets --hosted-zone-id "$1" --change-batch "$records" > /dev/null; fi
}

# apply_terraform_plan PLAN_FILE DESTROYED_ADDRESSES
apply_terraform_plan() {
  if [ "$2" ]; then require_planned delete "$2"; fi
  TF_CLI_ARGS_apply='' terraform -chdir=terraform apply -input=false "$1"
}

# Terraform forgets these addresses. The resources stay in AWS.
remove_from_state() {
  require_planned forget "$1"
  terraform -chdir=terraform state rm $1 >&2
}
# END destructive calls
