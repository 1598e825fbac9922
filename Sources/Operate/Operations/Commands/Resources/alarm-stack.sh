# Creates, updates and deletes the stack that holds the alarms of a pasted cluster.
# What make_alarms must do: `create`, `update`, `wait` or nothing.
alarm_action=''
# The options that give the stack the backup policy's ID, once that is known.
alarm_options=''

alarm_stack_status() {
  or_empty 'does not exist' aws cloudformation describe-stacks --stack-name "$ALARM_STACK" \
    --query "Stacks[?StackStatus != 'DELETE_COMPLETE'].[StackStatus]"
}

plan_alarms() {
  local status broker existing
  [ "$ALARMS" ] || return 0
  status=$(alarm_stack_status)
  case $status in
    # An interrupted `deploy` can leave a stack whose change set was never executed.
    '' | REVIEW_IN_PROGRESS)
      # The user may have deployed them under another name.
      existing=$(or_empty "$ACCESS_DENIED" aws cloudwatch describe-alarms --alarm-names "${ALARMS%% *}" --query 'MetricAlarms[].[AlarmName]')
      if [[ $existing && $BACKUP_ALARM_PARAMETER ]]; then
        plan_step "The alarms are not in the stack $ALARM_STACK. In yours, set $BACKUP_ALARM_PARAMETER to the backup policy's ID, or there is no backup alarm."
      fi
      if [ "$existing" ]; then return; fi
      if alarms_need_bucket; then
        plan_step "Create no alarms, because their template needs an S3 bucket. Once the brokers are up, run:" \
          "$(alarm_deployment_command) --s3-bucket BUCKET"
        return
      fi
      # If the alarms were added to the profile later, older instances send no metrics, which would fire them.
      for broker in $(instances broker "broker=$BROKERS"); do
        if [ "$name" = roll ] || runs_rendered_files "$broker"; then continue; fi
        plan_step "Create no alarms yet, because broker $broker runs older files. $self roll updates it, and creates them."
        return
      done
      plan_action create "$ALARM_STACK" "Create the stack $ALARM_STACK, with the alarms of alarms.yaml."
      if has_option --no-wait; then plan_step "With --no-wait, the alarms can fire until the brokers are up."; fi
      alarm_action=create ;;
    CREATE_IN_PROGRESS | CREATE_FAILED | ROLLBACK_* | DELETE_*) alarm_action='wait' ;;
    *_COMPLETE) plan_alarm_update ;;
  esac
}

plan_alarm_update() {
  local deployed
  deployed=$(aws cloudformation get-template --stack-name "$ALARM_STACK" --query TemplateBody)
  if [ "$(hash_template <<< "$deployed")" = "$(hash_template < alarms.yaml)" ]; then return; fi
  plan_action update "$ALARM_STACK" "Deploy alarms.yaml to the stack $ALARM_STACK, because the alarms have changed."
  alarm_action=update
}

alarms_need_bucket() { (($(wc -c < alarms.yaml) > 51200)); }

alarm_deployment_command() {
  echo "aws cloudformation deploy --region $REGION --stack-name $ALARM_STACK --template-file ${self%/*}/alarms.yaml${alarm_options:+ $alarm_options}"
}

make_alarms() {
  local email error advice="All else is done. Read the stack's events in the CloudFormation console, delete it, and run $self $name again."
  if [ -z "$alarm_action" ]; then return; fi
  if [ "$alarm_action" = update ]; then update_alarms "the alarms are OUT OF DATE" && return; fi
  if [ "$alarm_action" = create ] && ! error=$(deploy_alarm_stack create 2>&1 > /dev/null); then
    log "$error"
    [[ $error =~ $ACCESS_DENIED ]] || fail "could not create the stack $ALARM_STACK. $advice"
    log "Warning: the cluster has NO ALARMS, because AWS denied their stack. An administrator must run: $(alarm_deployment_command)"
    return
  fi
  aws cloudformation wait stack-create-complete --stack-name "$ALARM_STACK" || fail "the stack $ALARM_STACK has no alarms. $advice"
  email=$(sed -n 's/.*Protocol: email, Endpoint: \(.*\)}]$/\1/p' alarms.yaml)
  if [ "$email" ]; then
    log "Within two days, open the link that AWS sends to $email, or no alarm reaches you. If it has expired, delete the stack" \
      "$ALARM_STACK, and run this command again."
  fi
  log "After a first launch, each broker's down alarm fires once, because the minutes before its start have no metrics." \
    "It returns to OK about 11 minutes after the broker is up."
}

# plan_backup_alarm POLICY: POLICY is empty if the plan creates it. A new stack gets its ID from make_alarms.
plan_backup_alarm() {
  local row status watched
  [ "$BACKUP_ALARM_PARAMETER" ] || return 0
  row=$(or_empty 'does not exist' aws cloudformation describe-stacks --stack-name "$ALARM_STACK" \
    --query "Stacks[].[StackStatus, Parameters[?ParameterKey=='$BACKUP_ALARM_PARAMETER'] | [0].ParameterValue || 'none']")
  read -r status watched <<< "$row"
  [[ ($status = CREATE_COMPLETE || $status = UPDATE_*) && $watched != "$1" ]] || return 0
  plan_action update "$ALARM_STACK" "Deploy alarms.yaml to the stack $ALARM_STACK, because the policy of its backup alarm changes: $watched → ${1:-the new one}."
}

# update_backup_alarm POLICY
update_backup_alarm() {
  alarm_options=${BACKUP_ALARM_PARAMETER:+--parameter-overrides $BACKUP_ALARM_PARAMETER=$1}
  if is_planned update "$ALARM_STACK" && [ "$alarm_action" != update ]; then update_alarms "a failed backup sends NO ALARM"; fi
}

# update_alarms CONSEQUENCE: a failure only warns, because it must not stop a roll or a restore.
update_alarms() {
  local bucket=''
  if alarms_need_bucket; then bucket=' --s3-bucket BUCKET'; elif deploy_alarm_stack update > /dev/null; then return; fi
  log "Warning: $1 until an administrator runs: $(alarm_deployment_command)$bucket"
}

plan_alarm_removal() {
  local status
  [ "$ALARMS" ] || return 0
  status=$(alarm_stack_status)
  if [ "$status" ]; then plan_action delete "$ALARM_STACK" "Delete the stack $ALARM_STACK, with the alarms."; fi
}

remove_alarms() {
  is_planned delete "$ALARM_STACK" || return 0
  or_leave_to_administrator "aws cloudformation delete-stack --region $REGION --stack-name $ALARM_STACK" delete_alarm_stack
}
