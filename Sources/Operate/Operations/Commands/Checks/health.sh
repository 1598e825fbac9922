# Waits for a healthy cluster, and reports boot errors.
# In SECONDS: since when the cluster has had no problem, and when the consoles are read next.
healthy_since='' next_report=0

# wait_healthy [ADVICE [REPAIR...]]: waits until the cluster has been healthy for CALM seconds. Every wait allows the stage's own repair.
wait_healthy() {
  wait_until --advice "${1-}" check_and_repair is_healthy '' $STAGE_REPAIR "${@:2}"
  remember "up $BROKERS"
}

# wait_for_others BROKER ADVICE [HINT [CONDITION]]: like wait_healthy, but ignores BROKER.
wait_for_others() {
  if [ "$1" = "$BROKERS" ]; then return; fi
  log "Broker $1: checking that all other brokers are in sync"
  wait_until --advice "$2" --hint "${3-}" check_and_repair "${4:-is_healthy}" "$1" $STAGE_REPAIR
}

# check_and_repair CONDITION IGNORED_BROKER [REPAIR...]: one round of a wait. It writes the planned DNS records of new instances. If the
# condition is unmet, it calls each REPAIR with the problems.
check_and_repair() {
  local problems repair
  load_resources
  update_dns
  if "$1" "$2"; then
    healthy_since=${healthy_since:-$SECONDS}
    ((SECONDS >= healthy_since + CALM)) || return
    healthy_since='' next_report=0
    return
  fi
  problems=$unmet_reason healthy_since=''
  for repair in "${@:3}"; do "$repair" "$problems"; done
  report_boot_errors_if_due
  unmet "$problems"
}

# is_healthy IGNORED_BROKER: changes nothing.
is_healthy() {
  local problems
  problems=$(ask_another_node "$1" check_cluster "$1" "$(node "$1" host)") || exit
  # A repair removes the old voter entry before it adds the new one, and can fail in between. Until add_voters has run, voters are
  # expected to be missing.
  if [[ -z $problems && $STAGE_REPAIR ]] && { is_stage voters-added || is_stage 'done'; }; then
    problems=$(ask_another_node "$1" check_voters $VOTERS | cut -d , -f 1) || exit
    # The quorum loses nothing with a broker that is not a voter, and the others cannot join until that broker is up.
    if [[ $problems = *"broker $1 is not a voter"* ]]; then problems=''; fi
  fi
  [ -z "$problems" ] || unmet "$problems"
}

# ask_another_node IGNORED_BROKER FUNCTION ARGUMENT...: prints the problems that the first reachable node reports, or why none is reachable.
ask_another_node() {
  local instance problems="no instance is running"
  if [ "$(instances id state=running broker=None)" ]; then problems="no instance has attached a data volume yet"; fi
  # A node without a broker would report that all brokers are down.
  for instance in $(instances id state=running "broker!=$1 None"); do
    if problems=$(call_node "$instance" "${@:2}" 2> "$scratch/error"); then break; fi
    problems="$instance is unreachable: $(tail -n 1 "$scratch/error")"
    [[ $problems != *AccessDenied* ]] || fail "$problems"
  done
  echo "$problems"
}

report_boot_errors_if_due() { if ((SECONDS >= next_report)); then report_boot_errors && next_report=$((SECONDS + 30)); fi; }

# Prints the boot errors of new instances, once each.
report_boot_errors() {
  local broker instance text
  instances broker,id state=running | while read -r broker instance; do
    is_new "$instance" || continue
    text=$(print_boot_error "$instance")
    if [ "$ordered_volumes" ] && is_waiting_for_restore "$text"; then continue; fi
    if [ "$text" ]; then log_once "Broker ${broker/None/without an ID} ($instance) is retrying: $text"; fi
    # The nodes' policy selects the key by its alias (KMS developer guide, "ABAC for AWS KMS").
    if [[ $text = *'could not read the CA parameter'* ]]; then log_once "That is normal for five minutes after the CA's KMS key was created."; fi
  done
  report_launch_errors
  { stuck_volume_advice "$BROKERS" && load_former_instances && advise_on_former_instances; } | while read -r text; do log_once "$text"; done
}

# is_waiting_for_restore BOOT_ERROR: `restore` ends these waits itself, and their advice would break its order.
is_waiting_for_restore() { [[ $1 =~ no\ data\ volume\ is\ available|no\ volume\ is\ attached|has\ a\ copy ]]; }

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

# Prints why the Auto Scaling groups of the brokers that have no instance could not launch one.
report_launch_errors() {
  local group text
  for group in $(groups_of "$(missing_brokers)"); do
    text=$(aws autoscaling describe-scaling-activities --auto-scaling-group-name "$group" --no-paginate \
      --query "Activities[:1] | [?StatusCode=='Failed' || StatusCode=='Cancelled'].[StatusMessage]" 2> /dev/null) || continue
    if [ "$text" ]; then log_once "Auto Scaling group $group could not launch an instance, and retries: $text"; fi
    # Its service-linked role takes a minute to propagate (github.com/RaJiska/terraform-aws-fck-nat/issues/85).
    if [[ $text = 'Authentication Failure'* ]]; then log_once "That is normal for about a minute in an account's first group."; fi
  done
}

# Prints how to detach a stuck volume. On a failed host it can stay attached for hours (EC2 user guide, "Delayed instance termination").
stuck_volume_advice() {
  volumes id,instance "broker=$1" "instance=$TERMINATING" | while read -r volume instance; do
    echo "$volume is still attached to $instance, which is shutting down. If that lasts more than 10 minutes, run:" \
      "aws ec2 detach-volume --region $REGION --force --volume-id $volume"
  done
}
