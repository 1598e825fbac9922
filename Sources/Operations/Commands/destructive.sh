#!/bin/bash
# BEGIN destructive calls. Everything that this script can terminate, stop, detach, delete, overwrite or unprotect in AWS is in this section.
# Each function first checks that the approved plan showed the resource.

terminate_instances() {
  require_planned terminate "$1"
  aws ec2 terminate-instances --instance-ids $1 > /dev/null
}

stop_instances() {
  require_planned stop "$1"
  aws ec2 stop-instances --instance-ids $1 > /dev/null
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

suspend_health_checks() {
  require_planned suspend "$1"
  aws autoscaling suspend-processes --auto-scaling-group-name "$1" --scaling-processes HealthCheck ReplaceUnhealthy
}
#if alarms

disable_alarms() {
  require_planned suspend "$1"
  aws cloudwatch disable-alarm-actions --alarm-names $1
}
#endif

# The lock belongs to the running command, and is in no plan.
delete_lock() { aws ssm delete-parameter --name "$lock"; }
#if deletes-parameters

delete_parameter() {
  require_planned delete "$1"
  aws ssm delete-parameter --name "$1"
}
#endif
#if shared-authority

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
#endif
#if by-hand

delete_backup_policy() {
  require_planned delete "$1"
  aws dlm delete-lifecycle-policy --policy-id "$1"
}
#endif
#if BACKUP_KEY_POLICY
#if by-hand

# delete_role_policy ROLE POLICY
delete_role_policy() {
  require_planned delete "$2"
  aws iam delete-role-policy --role-name "$1" --policy-name "$2"
}
#endif
#endif
# END destructive calls
