#!/bin/bash
# END node functions

# Read the node functions once, because `render` can replace this file while a command runs.
node_functions=$(
  echo "set -o pipefail; BROKERS='$BROKERS' VOTERS='$VOTERS' RELEASE=$RELEASE; . /etc/kafka-node/node.env"
  echo 'fail() { echo "$*" >&2; exit 1; }'
  sed -n '/^# BEGIN node/,/^# END node/p' "${0##*/}"
)

# call_node INSTANCE FUNCTION ARGUMENT...: runs FUNCTION on the instance, for up to `time_limit` seconds.
call_node() {
  local functions call start file=/run/kafka-node.call.$$.$RANDOM time_limit=${time_limit:-$(at_most 120)}
  # Only the functions are compressed and encoded, so that the history of Systems Manager shows which one was called.
  functions=$(gzip -n <<< "$node_functions" | encode)
  call=$(printf '%q ' "${@:2}")
  if ((${#call} > PIECE_LENGTH)); then
    # Give the pieces' names equal lengths, so that the shell lists them in order.
    for ((start = 0; start < ${#call}; start += PIECE_LENGTH)); do
      run_on_instance "$1" "printf %s $(quote "${call:start:PIECE_LENGTH}") | sudo bash -c 'umask 077; cat > $file.$(printf %09d $start)'" || return
    done
    call="call=\$(cat $file.*) && rm $file.* && eval \"\$call\""
  fi
  run_on_instance "$1" "sudo bash -c \"\$(echo $functions | base64 --decode | gzip -d)
    \"$(quote "$call")"
}

# wait_healthy [BROKER [elect_leaders]]: waits until the cluster, apart from BROKER, has been healthy for CALM seconds.
wait_healthy() {
  local healthy_since='' next_report=0
  if [ "${1-}" = "$BROKERS" ]; then return; fi
  if [ "${1-}" ]; then log "Broker $1: checking that all other brokers are in sync"; fi
  wait_until is_healthy "${1-}" "${2-}"
  if [ "${1-}" ]; then return; fi
  remember "up $BROKERS"
}

is_healthy() {
  local instance
  load_resources
#if dns
  if [ -z "$1" ]; then update_dns; fi
#endif
  reason="no instance is running"
  for instance in $(instances id state=running "broker!=$1"); do
    if reason=$(call_node "$instance" check_cluster "$1" "$(node "$1" host)" "$2" 2> "$scratch/error"); then break; fi
    reason="$instance is unreachable: $(tail -n 1 "$scratch/error")"
    [[ $reason != *AccessDenied* ]] || fail "$reason"
  done
  if [ -z "$reason" ]; then
    healthy_since=${healthy_since:-$SECONDS}
    return $((SECONDS < healthy_since + CALM))
  fi
  healthy_since=''
#if stage-growth
  repair_voters "$reason"
#endif
  if ((SECONDS >= next_report)); then report_boot_errors && next_report=$((SECONDS + 30)); fi
  return 1
}

# Prints the boot errors of new instances, once each.
report_boot_errors() {
  local broker instance text
  instances broker,id state=running | while read -r broker instance; do
    is_new "$instance" || continue
    text=$(print_boot_error "$instance")
    if [ "$text" ]; then log_once "Broker ${broker/None/without an ID} ($instance) is retrying: $text"; fi
  done
#if has-groups
  report_launch_errors
#endif
  stuck_volume_advice "$BROKERS" | while read -r text; do log_once "$text"; done
}

# Whether the instance was launched or started less than two hours ago.
is_new() { (($(hours_since "$(instances launched "id=$1")") < 2)); }

# Prints the last error of a boot step from the instance's serial console, which needs no SSM agent or network.
print_boot_error() {
  local text
  # Try --latest first. It returns live output, but only on Nitro instances (EC2 user guide, "Instance console output").
  text=$(aws ec2 get-console-output --instance-id "$1" --latest --query Output 2> /dev/null ||
    aws ec2 get-console-output --instance-id "$1" --query Output 2>&1) ||
    log_once "Note: cannot read boot errors from the console $(grep -o '([A-Za-z.]*)' <<< "$text" | first)"
  tr -d '\r' <<< "$text" | LC_ALL=C sed -n 's/.*kafka-node: \(step [^ ]* failed: \)/\1/p' | tail -n 1
}
#if has-groups

# Prints why the Auto Scaling groups of the brokers that have no instance could not launch one.
report_launch_errors() {
  local group text
  for group in $(nodes directory "broker=$(missing_brokers)" | uniq); do
    text=$(aws autoscaling describe-scaling-activities --auto-scaling-group-name "$CLUSTER-$group" --no-paginate \
      --query "Activities[:1] | [?StatusCode=='Failed' || StatusCode=='Cancelled'].[StatusMessage]" 2> /dev/null) || continue
    if [ "$text" ]; then log_once "Auto Scaling group $CLUSTER-$group cannot launch an instance: $text"; fi
  done
}
#endif

# Prints how to detach a stuck volume. On a failed host it can stay attached for hours (EC2 user guide, "Delayed instance termination").
stuck_volume_advice() {
  volumes id,instance "broker=$1" "instance=$TERMINATING" | while read -r volume instance; do
    echo "$volume is still attached to $instance, which is shutting down. If that lasts more than 10 minutes, run:" \
      "aws ec2 detach-volume --region $REGION --force --volume-id $volume"
  done
}
