# Creates and deletes the backup policy.
# Without a permissions boundary, all clusters of the account share BACKUP_ROLE.
# The policy that the plan has found. AWS may omit a new policy from a later listing.
planned_policy=''
# The days that a policy keeps its snapshots; null if somebody has given it other rules, which may keep them longer.
days_query='PolicyDetails.[Schedules][?length(@) == `1`][] | [?RetainRule.IntervalUnit == `"DAYS"` && !CrossRegionCopyRules] | [0].RetainRule.Interval'

plan_backup() {
  local policy deployed wanted=$'State: ENABLED\nDays: '$BACKUP_DAYS
  local -x AWS_MAX_ATTEMPTS=2
  if [ -z "$BACKUP_TAG" ]; then plan_backup_removal; return; fi
  if policy=$(find_backup_policy 2> /dev/null | grep .) && deployed=$(aws dlm get-lifecycle-policy --policy-id "$policy" --output json \
    --query "Policy.{State: State, Days: $days_query}" 2> /dev/null); then
    planned_policy=$policy
    if [ "$BOUNDARY$(list_changes "$deployed" "$wanted")" ]; then
      plan_change "Set the backup policy $policy to the profile's schedule" "$deployed" "$wanted"
    fi
    plan_backup_days "$(sed -n 's/.*"Days": \([0-9][0-9]*\).*/\1/p' <<< "$deployed")"
    if [[ $deployed = *'"Days": null'* ]]; then
      plan_risk "DELETE backups after $BACKUP_DAYS days instead of following the policy's edited rules."
      plan_deletion_question
    fi
    plan_dependent_backups "Its backups follow the same schedule."
  else
    plan_step "Create or update the backup policy in Data Lifecycle Manager, and the role $BACKUP_ROLE if it is missing."
  fi
  if [ "$BOUNDARY" ]; then
    has_role "$BACKUP_ROLE" || plan_step "Create the IAM role $BACKUP_ROLE for the backup policy."
    plan_step "Attach to the IAM role $BACKUP_ROLE: $BACKUP_ROLE_POLICY"
    plan_boundary "$BACKUP_ROLE"
  fi
  if [ "$BACKUP_KEY_POLICY" ]; then plan_step "Set the policy kafka-$CLUSTER-$REGION of the role $BACKUP_ROLE, for the volumes' KMS key."; fi
  plan_backup_alarm "${planned_policy:-$policy}"
}

# Makes the Data Lifecycle Manager policy match the profile. A failure sets `backup_error`, which fails the command only at its
# end, so that the brokers still come up.
make_backup() {
  if [ "$BACKUP_TAG" ]; then
    record_resource backups "$BACKUP_TAG"
    if (AWS_MAX_ATTEMPTS=2 update_backup_policy) 2> "$scratch/backup"; then
      update_backup_alarm "$(< "$scratch/backup-policy")"
    else
      backup_error=$(grep -m 1 . "$scratch/backup" || echo 'the AWS CLI failed')
    fi
  else
    remove_backup || log "Warning: could not delete the backup policy. The error is shown above."
  fi
}

# Saves the policy's ID in the file backup-policy.
update_backup_policy() {
  local policy role=''
  policy=${planned_policy:-$(find_backup_policy)} || return
  if [[ $policy && -z $planned_policy ]]; then check_retention_kept "$policy" || return; fi
  if [ "$BOUNDARY" ]; then
    has_role "$BACKUP_ROLE" || role=new
    make_role "$BACKUP_ROLE" "$BACKUP_TRUST" || return
    aws iam attach-role-policy --role-name $BACKUP_ROLE --policy-arn "$BACKUP_ROLE_POLICY" || return
  elif [ -z "$policy" ]; then
    # Another cluster's launch may create the role at the same time.
    role=$(aws dlm create-default-role --resource-type snapshot || aws iam get-role --role-name $BACKUP_ROLE) || return
  fi
  # Wait for the new IAM role to propagate.
  if [ "$role" ]; then sleep 15; fi
  if [ "$BACKUP_KEY_POLICY" ]; then
    aws iam put-role-policy --role-name $BACKUP_ROLE --policy-name "kafka-$CLUSTER-$REGION" --policy-document "$BACKUP_KEY_POLICY" || return
  fi
  if [[ $BOUNDARY || -z $policy ]]; then role=$(aws iam get-role --role-name $BACKUP_ROLE --query Role.Arn) || return; fi
  if [ "$policy" ]; then
    echo "$policy" > "$scratch/backup-policy"
    aws dlm update-lifecycle-policy --policy-id "$policy" --state ENABLED --policy-details "$LIFECYCLE" ${role:+--execution-role-arn "$role"}
    return
  fi
  aws dlm create-lifecycle-policy --description "$BACKUP_NAME" --state ENABLED --tags "kafka-cluster=$CLUSTER" \
    --execution-role-arn "$role" --policy-details "$LIFECYCLE" --query PolicyId > "$scratch/backup-policy"
}

# check_retention_kept POLICY: the plan could not read this policy, so it has not asked whether backups may expire sooner.
check_retention_kept() {
  local days
  days=$(aws dlm get-lifecycle-policy --policy-id "$1" --query "Policy.$days_query") || return
  [ "$days" = "$BACKUP_DAYS" ] || { log "the plan could not read $1, so its retention was not changed. Try again." && return 1; }
}

find_backup_policy() { backup_policies "$CLUSTER" id; }

# Skips the dlm calls if the cluster has had no backups, so that no dlm permissions are needed.
plan_backup_removal() {
  local policy region
  if [ -z "$BACKUP_TAG$(volumes id backup!=None)$(recorded backups)" ]; then return; fi
  policy=$(AWS_MAX_ATTEMPTS=2 find_backup_policy) || plan_step "A backup policy may remain, because the policies could not be listed."
  plan_action delete "$policy" "Delete the backup policy $policy. Existing snapshots are kept, and no longer expire."
  if [ "$BOUNDARY" ]; then
    region=$(region_of "$BACKUP_ROLE") || exit
    [ "$region" != "$REGION" ] || plan_role_deletion "$BACKUP_ROLE" "kafka-$CLUSTER-$REGION"
  elif [ "$BACKUP_KEY_POLICY" ]; then
    plan_action delete "kafka-$CLUSTER-$REGION" "Delete the policy kafka-$CLUSTER-$REGION of the role $BACKUP_ROLE."
  fi
}

remove_backup() {
  local policy
  if is_planned delete "kafka-$CLUSTER-$REGION"; then ignore_error NoSuchEntity delete_role_policy $BACKUP_ROLE "kafka-$CLUSTER-$REGION"; fi
  for policy in $(planned_ids delete policy-); do delete_backup_policy "$policy" && forget_resources backups || return; done
  if is_planned delete "$BACKUP_ROLE"; then delete_role "$BACKUP_ROLE" "kafka-$CLUSTER-$REGION"; fi
}
