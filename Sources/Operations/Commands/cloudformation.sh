#!/bin/bash
STACK=kafka-$CLUSTER
DEPLOYMENT="The stack $STACK will be deleted"

# Sets `state` to the stack's status and parameters, or to nothing if there is no stack.
load_deployment() {
  local template tags
  state=$(or_empty 'does not exist' aws cloudformation describe-stacks --stack-name "$STACK" \
    --query "Stacks[].[StackStatus, Parameters[].join('=', [ParameterKey, ParameterValue])]" | xargs) || exit
  if [[ -z $state || $state = REVIEW_IN_PROGRESS* ]]; then return; fi
  template=$(deployed_template) || exit
  if [ -z "$template" ]; then return; fi
  tags=$(grep -A 1 'Key: kafka-cluster' <<< "$template") || tags='no kafka-cluster-id'
  check_owner "$tags" "the stack $STACK"
}

deployed_template() { or_empty 'does not exist' aws cloudformation get-template --stack-name "$STACK" --query TemplateBody; }

# Waits for the current stack operation. Does not wait for REVIEW_IN_PROGRESS, which never ends on its own.
wait_for_stack() {
  while [[ $state = *_IN_PROGRESS* && $state != REVIEW* ]]; do
    log_once "Waiting for an earlier operation on the stack to finish"
    sleep 10
    load_deployment
    # Reload the resources, because a rollback deletes volumes and instances.
    load_resources
  done
}

# Brings the stack into a state that allows an update.
prepare() {
  wait_for_stack
  case $state in
    REVIEW_IN_PROGRESS* | ROLLBACK_COMPLETE*)
      log "Deleting the empty stack that an earlier launch left behind"
      if [[ $state = ROLLBACK* ]]; then set_stack_protection --no-enable-termination-protection; fi
      delete_stack || fail_with_event '' "could not be deleted"
      state='' ;;
    UPDATE_ROLLBACK_FAILED*)
      fail "the rollback of stack $STACK failed. Fix the error in its events. EBS cannot shrink volumes, so list any enlarged" \
        "volume after --resources-to-skip when you run: aws cloudformation continue-update-rollback --region $REGION --stack-name $STACK" ;;
    *_FAILED*) fail "stack $STACK is in the state ${state%% *}. Run $self delete, which keeps the data volumes, then $self launch." ;;
  esac
}

deploy() {
  local parameters bucket='' last_event broker
  prepare
  if [ "$(instances id "broker!=$BROKERS None")" ]; then
    log "These brokers are no longer in the profile. Their instances will be terminated and their data volumes kept. Partitions" \
      "with no other replica go offline, unless you ran $self move ${BROKERS// /,} (docs/grow.md)."
    print_instances "broker!=$BROKERS None" >&2
    confirm "Continue?"
  fi
  parameters=$(choose_parameters)
#if claims
  # For each broker whose start is delayed, pass a dummy volume ID, so that a new stack creates no blank volume for it.
  for broker in $held; do
    if [ "$state" ]; then break; fi
#if cannot-hold
    [[ $PARAMETERS = *Broker${broker}VolumeId* ]] || { confirm_unordered_start && break; }
#endif
    parameters="$parameters Broker${broker}VolumeId=vol-00000000000000000"
  done
#endif
  # Upload a template of more than 51,200 bytes to S3, as CloudFormation requires.
  if (($(wc -c < cloudformation.yaml) > 51200)); then
    bucket=kafka-templates-$REGION-$ACCOUNT
    aws s3api head-bucket --bucket "$bucket" --expected-bucket-owner "$ACCOUNT" &> /dev/null || aws s3 mb "s3://$bucket" >&2
  fi
  last_event=$(stack_events | first)
  while_watching aws cloudformation deploy --template-file cloudformation.yaml --stack-name "$STACK" --capabilities CAPABILITY_IAM \
    --no-fail-on-empty-changeset ${bucket:+--s3-bucket $bucket} ${parameters:+--parameter-overrides $parameters} ||
    fail_with_event "${last_event%%[[:space:]]*}" failed
  set_stack_protection --enable-termination-protection
  # Update the data volumes directly, because the stack manages only the volumes that it created.
  make_volumes
  update_backup_tags
#if volume-identity
  # Suspend AZRebalance: it launches an extra instance first, and no volume is free for that instance.
  aws autoscaling suspend-processes --auto-scaling-group-name "$CLUSTER-brokers" --scaling-processes AZRebalance
#endif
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

# Deletes the stack. Each broker deletes its own DNS record when it terminates. A leftover record blocks the deletion of the hosted zone, so
# on failure, delete the remaining DNS records and retry.
destroy() {
  local zone records
  wait_for_stack
  if [ -z "$state" ]; then return; fi
  set_stack_protection --no-enable-termination-protection
  if delete_stack 2> "$scratch/error"; then return; fi
  load_resources
  zone=$(stack_resources id type=AWS::Route53::HostedZone status!=DELETE_COMPLETE)
  if [ "$zone" ] && [ -z "$INSTANCES" ]; then
    # Keep the NS, SOA and wildcard DNS records. Route 53 lists the * as \052.
    records=$(aws route53 list-resource-record-sets --hosted-zone-id "$zone" --output json \
      --query "{Changes: ResourceRecordSets[?Type != 'NS' && Type != 'SOA' && !starts_with(Name, '*') && !starts_with(Name, '\\052')
        ].{Action: 'DELETE', ResourceRecordSet: @}}")
    if [[ $records = *DELETE* ]]; then
      aws route53 change-resource-record-sets --hosted-zone-id "$zone" --change-batch "$records" > /dev/null
    fi
    if delete_stack 2> "$scratch/error"; then return; fi
  fi
  cat "$scratch/error" >&2
  fail_with_event '' "could not be deleted"
}

set_stack_protection() { aws cloudformation update-termination-protection --stack-name "$STACK" "$1" > /dev/null; }

delete_stack() {
  aws cloudformation delete-stack --stack-name "$STACK" && aws cloudformation wait stack-delete-complete --stack-name "$STACK"
}
