# Deploys with CloudFormation.
# The ARN of the change set that has been shown but not yet executed.
change_set=''
exit_hooks+=' discard_change_set'
# Whether the deployment of an interrupted restore is still in progress.
is_stack_waiting=''
# A stack must keep resources of these types when it removes or replaces them.
RETAINED_TYPES=' AWS::EC2::Volume AWS::KMS::Key '
# CloudFormation looks up only the values of AWS-specific parameter types, not of a String (its user guide, "Parameters syntax").
DUMMY_VOLUME=vol-00000000000000000

# Sets `state` to the stack's status and parameters, or to nothing if there is no stack.
load_deployment() {
  local tags pending=''
  state=$(or_empty 'does not exist' aws cloudformation describe-stacks --stack-name "$STACK" \
    --query "Stacks[].[StackStatus, Parameters[].join('=', [ParameterKey, ParameterValue])]" | xargs) || exit
  deployed_template=''
  if [ -z "$state" ]; then return; fi
  if [[ $state = REVIEW_IN_PROGRESS* ]]; then
    # Such a stack holds nothing but change sets, so only their templates show its owner.
    pending=$(aws cloudformation list-change-sets --stack-name "$STACK" --query 'Summaries[].[ChangeSetId]' | first) || exit
    if [ -z "$pending" ]; then return; fi
  fi
  deployed_template=$(or_empty 'does not exist' aws cloudformation get-template --stack-name "$STACK" ${pending:+--change-set-name "$pending"} \
    --query TemplateBody) || exit
  if [[ -z $deployed_template && ($state = DELETE_IN_PROGRESS* || $pending) ]]; then return; fi
  [ "$deployed_template" ] || fail "CloudFormation returned no template for the stack $STACK. Run this command again."
  if tags=$(grep -A 1 'Key: kafka-cluster' <<< "$deployed_template"); then
    check_owner "$tags" "the stack $STACK"
  else
    refuse_unrelated stack "$STACK"
    state=''
  fi
}

# A stack in one of these states was left behind by a failed first launch, and has no resources.
is_stack_empty() { [[ $state = REVIEW_IN_PROGRESS* || $state = ROLLBACK_COMPLETE* ]]; }
is_deployed() { [ "$state" ] && ! is_stack_empty; }

# Waits for the current stack operation. Does not wait for REVIEW_IN_PROGRESS, which never ends on its own.
wait_for_stack() {
  while [[ $state = *_IN_PROGRESS* && $state != REVIEW* ]]; do
    log_once "Waiting for an earlier operation on the stack to finish. One that waits for its brokers can take 30 minutes or more."
    sleep 10
    load_deployment
    # Reload the resources, because a rollback deletes volumes and instances.
    load_resources
  done
}

check_stack_updatable() {
  case $state in
    UPDATE_ROLLBACK_FAILED*)
      fail "the rollback of stack $STACK failed. Fix the error in its events. EBS cannot shrink volumes, so list any enlarged" \
        "volume after --resources-to-skip when you run: aws cloudformation continue-update-rollback --region $REGION --stack-name $STACK" ;;
    *_FAILED*) fail "stack $STACK is in the state ${state%% *}. Run $self delete, which keeps the data volumes, then $self launch." ;;
  esac
}

# Sets `parameters`, and `stack_change` to create, update or nothing.
plan_deploy() {
  local parameter protection
  discard_change_set
  wait_for_stack
  check_stack_updatable
  empty_stack=''
  if is_stack_empty; then
    plan_stack_deletion "Delete the empty stack $STACK, which an earlier launch left behind."
    empty_stack=$state state=''
  fi
  plan_removed_brokers
  parameters=$(choose_parameters)
  stack_change=''
  if [ -z "$state" ]; then
    stack_change=create
    plan_new_stack
  else
    if [ "$deployed_template" != "$(cat cloudformation.yaml)" ]; then stack_change=update; fi
    for parameter in $parameters; do
      if [[ "$state " = *" $parameter "* ]]; then continue; fi
      stack_change=update
      plan_change "Set a parameter of the stack" "${parameter%%=*}: $(stack_parameter "${parameter%%=*}")" "${parameter/=/: }"
    done
    protection=$(aws cloudformation describe-stacks --stack-name "$STACK" --query 'Stacks[].[EnableTerminationProtection]')
    [ "$protection" = True ] || plan_step "Turn on the termination protection of the stack $STACK."
  fi
  if [ "$stack_change" ] && is_template_large; then plan_step "Upload the template to the S3 bucket $(template_bucket), creating it if needed."; fi
  if [ "$stack_change" = update ]; then plan_stack_update; fi
  plan_volumes
  if [ "$IDENTITY" = volume ]; then plan_rebalancing "$CLUSTER-brokers"; fi
}

# A new stack has no change set to show, because creating one would also create an empty stack.
plan_new_stack() {
  local broker
  # For each broker whose start is delayed, pass a dummy volume ID, so that the stack creates no blank volume for it.
  for broker in ${CLAIMS:+$held}; do
    [[ $PARAMETERS = *Broker${broker}VolumeId* ]] || { plan_unordered_start && break; }
    parameters="$parameters Broker${broker}VolumeId=$DUMMY_VOLUME"
  done
  plan_action create "$STACK" "Create the stack $STACK from cloudformation.yaml, with termination protection. Parameters:" ${parameters:-none}
}

plan_stack_update() {
  check_volume_updates
  plan_template_risks
  if ! can_create_change_set; then
    plan_step "Update the stack $STACK. Its change set is shown once the template is uploaded."
    return
  fi
  plan_change_set
  if [ -z "$change_set" ]; then stack_change=''; fi
}

# Exits if the template would shrink a volume or change its encryption. EBS rejects that, and the rollback of the stack can fail too.
check_volume_updates() {
  local resources resource id old new
  resources=$(stack_resources name,id type=AWS::EC2::Volume "id=$(volumes id)")
  while read -r resource id; do
    if [ -z "$resource" ]; then continue; fi
    old=$(definition "$resource" <<< "$deployed_template" | flatten)
    new=$(definition "$resource" < cloudformation.yaml | flatten)
    if [ -z "$new" ]; then continue; fi
    [ "$(property Size <<< "$old")" = "$(property Size <<< "$new")" ] || check_not_shrunk "$id" "$(volumes size "id=$id")"
    [ "$(property 'Encrypted|KmsKeyId' <<< "$old")" = "$(property 'Encrypted|KmsKeyId' <<< "$new")" ] ||
      fail "EBS cannot change the encryption of $id, so nothing was changed. Set data.volume.encrypted and kms_key back to their previous values."
  done <<< "$resources"
}

# property PATTERN: prints the values of the matching properties in a flattened definition.
property() { awk -F '\t' -v path="^Properties[.]($1)$" '$1 ~ path {print $2}'; }

# Compares the templates, because a large one has no change set yet.
plan_template_risks() {
  local old new port source
  old=$(list_openings <<< "$deployed_template")
  new=$(list_openings < cloudformation.yaml)
  plan_risks "$(grep -vxF -e "${old:-none}" <<< "$new" | sed -n 's/^\([0-9]*\) \(.*\)/OPEN port \1 to \2./p')"
  while read -r port source; do
    if [ "$port" ]; then plan_closing "$port" "$source"; fi
  done <<< "$(grep -vxF -e "${new:-none}" <<< "$old")"
  plan_backup_days "$(definition Backup <<< "$deployed_template" | flatten | property PolicyDetails.Schedules.RetainRule.Interval)"
  plan_policy_risks "$deployed_template"
  if [[ $deployed_template = *PermissionsBoundary:* && (-z $BOUNDARY || $deployed_template != *"$BOUNDARY"*) ]]; then
    plan_risk "The IAM roles can GET ACCESS beyond their current permissions boundary."
  fi
}

# Prints "PORT SOURCE" for each rule of the security group in the template on standard input. An optional parameter Clients counts only
# if it is set, because an update keeps its value.
list_openings() {
  definition Nodes | flatten | awk -F '\t' -v clients="$(stack_parameter Clients)" '/Ingress.*FromPort/ { port = $2 }
    /Ingress.*(CidrIp|Source)/ && (clients || $1 !~ /Fn::If.*Ref$/) && !seen[port, $2]++ {
      print port, ($1 ~ /Ref$/ ? "the CIDR blocks of the parameter " : "") $2 }'
}

# CloudFormation reads a template of more than 51,200 bytes only from S3.
is_template_large() { (($(wc -c < cloudformation.yaml) > 51200)); }
can_create_change_set() { ! is_template_large || { ! is_dry_run && has_template_bucket; }; }
template_bucket() { echo "kafka-templates-$REGION-$ACCOUNT"; }
has_template_bucket() { aws s3api head-bucket --bucket "$(template_bucket)" --expected-bucket-owner "$ACCOUNT" &> /dev/null; }

print_deploy_options() {
  echo "--template-file cloudformation.yaml --stack-name $STACK --capabilities CAPABILITY_IAM"
  if is_template_large; then echo "--s3-bucket $(template_bucket) --s3-prefix $CLUSTER"; fi
  if [ "$parameters" ]; then echo "--parameter-overrides $parameters"; fi
}

# Sets `change_set`, or leaves it empty if the stack is up to date.
create_change_set() {
  local output
  output=$(aws cloudformation deploy --no-execute-changeset --no-fail-on-empty-changeset $(print_deploy_options)) ||
    fail "could not create a change set for the stack $STACK. Fix the error shown above, then run this command again."
  # Both texts are from awscli/customizations/cloudformation (deploy.py and exceptions.py).
  if [[ $output = *'No changes to deploy'* ]]; then return; fi
  change_set=$(grep -o 'arn:[^ ]*:changeSet/[^ ]*' <<< "$output") ||
    fail "CloudFormation returned no change set for the stack $STACK. Run this command again."
}

plan_change_set() {
  create_change_set
  if [ -z "$change_set" ]; then return; fi
  plan_stack_changes
  join_plan execute "$change_set" "Execute the change set $change_set on the stack $STACK."
}

plan_stack_changes() {
  local changes resources action resource type replacement id
  changes=$(aws cloudformation describe-change-set --change-set-name "$change_set" --stack-name "$STACK" \
    --query 'Changes[].ResourceChange.[Action, LogicalResourceId, ResourceType, Replacement]')
  resources=$(stack_resources name,id)
  while read -r action resource type replacement; do
    if [ -z "$action" ]; then continue; fi
    id=$(select_rows 'name id' id "name=$resource" <<< "$resources")
    if [ "$action" = Add ]; then
      plan_step "Create $resource ($type)."
    elif [ "$action" = Remove ]; then
      plan_resource_deletion "$resource" "$type" "$id" Delete
    elif [ "$replacement" = True ]; then
      plan_resource_deletion "$resource" "$type" "$id" Replace
    else
      # A new launch template version makes a group's replacement Conditional, but without an UpdatePolicy the group stays.
      [[ $replacement = Conditional && $type != *::AutoScalingGroup ]] || replacement=''
      plan_change "Update${replacement:+ or replace} $resource ($type $id)" "$(definition "$resource" <<< "$deployed_template")" \
        "$(definition "$resource" < cloudformation.yaml)"
    fi
  done <<< "$changes"
}

# Plans to delete the stack's resources that the rendered template lacks.
plan_restore_deploy() {
  local pending resources resource id type
  # The stack would wait for the signals of brokers that only this command can start.
  pending=$(restore_volumes time role=new | first)
  if [[ $pending && ($state = CREATE_IN_PROGRESS* || $state = UPDATE_IN_PROGRESS*) && -z $(volumes id role=None) ]]; then
    is_resuming || fail "the stack $STACK is waiting for the brokers of an interrupted restore. Finish that first: $self restore $pending"
    plan_step "Finish the deployment of the stack $STACK, which is waiting for the brokers."
    is_stack_waiting=yes
    return
  fi
  wait_for_stack
  check_stack_updatable
  if ! is_deployed; then
    [[ -z $CLAIMS || $PARAMETERS = *VolumeId* ]] || fail "a new stack with so many brokers in one group creates blank volumes, on which" \
      "the brokers would start. Run $self launch --blank-volumes first, and then this command again."
    return
  fi
  try_change_set "$1"
  resources=$(stack_resources name,id,type status!=DELETE_COMPLETE)
  while read -r resource id type; do
    if [ -z "$resource" ] || grep -q "^  $resource:" cloudformation.yaml; then continue; fi
    plan_resource_deletion "$resource" "$type" "$id" Delete
  done <<< "$resources"
}

resume_deployment() {
  if [ -z "$is_stack_waiting" ]; then return; fi
  terminate_stale_instances "$stale"
  while_watching wait_for_stack
}

# try_change_set SOURCES: plans the changes of a change set like the one for the restored volumes, or exits if CloudFormation rejects it.
try_change_set() {
  local broker dummies=''
  parameters=$(choose_parameters)
  # Without new volumes, the stack may need no update, and the way back to the previous volumes must stay open.
  for broker in $(awk '/ snap-/ {print $1}' <<< "$1"); do
    [[ $PARAMETERS != *Broker${broker}VolumeId* ]] || dummies+=" Broker${broker}VolumeId=$DUMMY_VOLUME"
  done
  if [[ -z $dummies && $deployed_template = "$(< cloudformation.yaml)" ]] || ! can_create_change_set; then return; fi
  parameters+=$dummies
  create_change_set
  if [ "$change_set" ]; then plan_stack_changes; fi
  discard_change_set
}

# plan_resource_deletion RESOURCE TYPE ID VERB
plan_resource_deletion() {
  if [[ $RETAINED_TYPES != *" $2 "* ]]; then
    plan_action delete "$1" "$4 $1 ($2 $3)."
  elif [[ $(definition "$1" <<< "$deployed_template") = *'DeletionPolicy: Retain'* ]]; then
    # `delete` says itself what happens to the data volumes and to the CA's key.
    if [[ $name = delete && $DATA_VOLUMES$RESTORE_VOLUMES = *"$3"* ]] || is_planned delete "$3"; then return; fi
    plan_step "Remove $1 ($2) from the stack, and keep ${3:-it}."
  else
    fail "the stack $STACK would delete $3, because its deployed template does not retain $1. Give $1 the DeletionPolicy Retain in the" \
      "CloudFormation console, then run this command again."
  fi
}

# definition RESOURCE: prints its definition in the template on standard input, with one value on each line. A large template is in flow style.
definition() {
  awk -v key="$1:" '/^(  )?[^ ]/ { is_shown = $1 == key && /^  / }
    is_shown {
      match($0, /^[ -]*/); indent = RLENGTH; is_quoted = 0
      # The keys of an item in braces must line up with those of its neighbors.
      if (/^ *- [{]/) indent -= 2
      while (match($0, /[][{}\047]|, /)) {
        mark = substr($0, RSTART, RLENGTH); printf "%s", substr($0, 1, RSTART - 1); $0 = substr($0, RSTART + RLENGTH)
        if (mark == "\047") is_quoted = !is_quoted
        if (is_quoted || mark == "\047") { printf "%s", mark; continue }
        indent += mark ~ /[[{]/ ? 2 : mark == ", " ? 0 : -2
        printf "\n%" (indent > 4 ? indent : 4) "s", ""
      }
      print
    }' | sed 1d
}

discard_change_set() {
  if [ "$change_set" ]; then ignore_error NotFound delete_change_set "$change_set"; fi
  change_set=''
}

deploy() {
  local earlier='' created
  enable_retained_key
  if [ "$empty_stack" ]; then
    if [[ $empty_stack = ROLLBACK* ]]; then unprotect_stack; fi
    delete_stack || fail_with_event '' "could not be deleted"
  fi
  if [ "$stack_change" ] && is_template_large && ! has_template_bucket; then
    # The account's clusters share the bucket, so another launch may create it first.
    ignore_error BucketAlreadyOwnedByYou aws s3 mb "s3://$(template_bucket)"
  fi
  if [ "$stack_change" = create ]; then
    while_watching create_stack $(print_deploy_options) || fail_with_event '' failed
  elif [ "$stack_change" = update ]; then
    earlier=$(stack_resources id type=AWS::EC2::Volume)
    update_stack
  fi
  if [ "$stack_change" ]; then
    # Wait until EC2 lists the volumes that the stack has created; otherwise their brokers would get a second one.
    created=$(stack_resources id type=AWS::EC2::Volume "id!=$earlier")
    if [ "$created" ]; then wait_until are_listed volumes "$created"; fi
  fi
  aws cloudformation update-termination-protection --stack-name "$STACK" --enable-termination-protection > /dev/null
  # Update the data volumes directly, because the stack manages only the volumes that it created.
  make_volumes
  if [ "$IDENTITY" = volume ]; then suspend_rebalancing "$CLUSTER-brokers"; fi
}

update_stack() {
  local last_event
  if [ -z "$change_set" ]; then plan_change_set; fi
  if [ -z "$change_set" ]; then return; fi
  last_event=$(stack_events | first)
  execute_change_set "$change_set"
  change_set=''
  log "Waiting for CloudFormation to update the stack $STACK"
  while_watching aws cloudformation wait stack-update-complete --stack-name "$STACK" || fail_with_event "${last_event%%[[:space:]]*}" failed
}

stack_resources() {
  aws cloudformation list-stack-resources --stack-name "$STACK" \
    --query 'StackResourceSummaries[].[LogicalResourceId, PhysicalResourceId, ResourceType, ResourceStatus]' | select_rows 'name id type status' "$@"
}

# Prints the stack's events, newest first.
stack_events() {
  or_empty 'does not exist' aws cloudformation describe-stack-events --stack-name "$STACK" \
    --query 'StackEvents[].[EventId, ResourceStatus, LogicalResourceId, ResourceStatusReason]'
}

# fail_with_event EVENT TEXT: prints the first failure after EVENT, and exits.
fail_with_event() {
  stack_events | while read -r id status text && [ "$id" != "$1" ]; do
    if [[ $status = *FAILED ]]; then echo "$status $text"; fi
  done | tail -n 1 >&2 || true
  fail "stack $STACK $2. Fix the error shown above, then run this command again."
}

plan_stack_deletion() {
  plan_action unprotect "$STACK" "$1"
  plan_action delete "$STACK" "$1"
}

plan_destroy() {
  local resources resource id type
  wait_for_stack
  if [ -z "$state" ]; then return; fi
  plan_stack_deletion "Turn off the termination protection of the stack $STACK, and delete it."
  if is_stack_empty; then return; fi
  resources=$(stack_resources name,id,type status!=DELETE_COMPLETE)
  while read -r resource id type; do
    if [ -z "$resource" ]; then continue; fi
    if [ "$type" = AWS::AutoScaling::AutoScalingGroup ]; then own_groups="$own_groups $id"; fi
    if [ "$type" = AWS::Route53::HostedZone ]; then
      check_zone_unshared "$id"
      plan_action delete "$id" "Delete $resource ($type $id) and all its DNS records, including any that you added."
    else
      plan_resource_deletion "$resource" "$type" "$id" Delete
    fi
  done <<< "$resources"
}

# Deletes the stack. Each broker deletes its own DNS record when it terminates. A leftover record blocks the deletion of the hosted zone, so
# on failure, delete the remaining DNS records and retry.
destroy() {
  local zone
  if [ -z "$state" ]; then return; fi
  unprotect_stack
  if delete_stack 2> "$scratch/error"; then return; fi
  load_resources
  zone=$(stack_resources id type=AWS::Route53::HostedZone status!=DELETE_COMPLETE)
  if [ "$zone" ] && [ -z "$INSTANCES" ]; then
    delete_dns_records "$zone"
    if delete_stack 2> "$scratch/error"; then return; fi
  fi
  cat "$scratch/error" >&2
  fail_with_event '' "could not be deleted"
}
