# The command `replace`.
## replace BROKER [--dry-run] [--blank-volumes]
##   Replace the broker's instance and keep its data volume. Nothing is terminated unless all other brokers are in sync.
##   --blank-volumes allows a blank volume if the broker's data volume is lost.
run_replace() {
  local volume instance difference advice="Check $self status. Running replace again would terminate the new instance."
  take_lock
  identify_former_instance "$1"
  check_replaceable "$1"
  warn_of_lost_majority "$1"
  volume=$(volume "$1")
  if [ "$volume" ]; then
    warn_of_unfixed_templates "$1" "To deploy the fix first, run $self launch --no-wait."
  else
    warn_of_unfixed_templates "$1" "$name will deploy the fix, unless you maintain the template yourself."
  fi
  check_successors "$1"
  instance=$(instance "$1")
  difference=${instance:+$(instance_difference "$1" "$instance")}
  if [ "$volume" ]; then
    check_templates "$1"
    require_ca
    plan_requirements
    warn_of_removed_brokers
    if [ "$BACKUP_TAG" ]; then plan_backup_tags; fi
  else
    check_stage_prepared
    check_no_other_lost "$1"
    plan_blank_volumes "$1"
    plan_deployment "$1"
  fi
  plan_replacement "$1" "${difference:+The instance $difference.}"
  plan_compose_changes "$1"
  plan_outage "$1"
  plan_dns "$1"
  review_plan
  if [ "$volume" ]; then save_grants; else create_blank_volume "$1"; fi
  # A broker that had no instance may have one by now: the deployment of a blank volume launches it, and so does a group.
  if [[ $instance || ($volume && -z $(instance "$1")) ]]; then replace "$1" '' "$advice"; else wait_healthy; fi
  verify_brokers "$1" "$advice"
  # The volume may be a blank one from this run, or from an interrupted one.
  verify_volume_tags "$advice"
  if [ -z "$volume" ]; then end_unclean_elections; fi
}

check_replaceable() {
  local instance
  volume "$1" > /dev/null
  check_zones "$(volumes broker,id,zone "broker=$1")"
  instance=$(instance "$1")
  [ "$CLAIMS" ] || [ -z "$(instances id "broker=$1" group!=None)" ] ||
    fail "the Auto Scaling group would give the new instance a blank volume, because data.claim is false. If every partition has" \
      "another replica, run: aws autoscaling terminate-instance-in-auto-scaling-group --region $REGION" \
      "--no-should-decrement-desired-capacity --instance-id $instance"
}

# warn_of_lost_majority BROKER: the command still waits, because the brokers may come back.
warn_of_lost_majority() {
  local instance registered down
  down=$(missing_brokers)
  for instance in $(instances id state=running "broker!=$1 None"); do
    registered=$(time_limit=$(at_most 60) call_node "$instance" print_brokers 2> /dev/null) || continue
    down=$(nodes broker "broker!=$registered" | xargs)
    if [ "$registered" ]; then break; fi
  done
  [[ $down != *' '* ]] || log "Warning: no node sees brokers ${down// /, }, and replace waits until all but broker $1 are in sync. Unless" \
    "they are starting, or your clients still work, press Ctrl-C, and see \"A lost majority\" in docs/recover.md."
}

# plan_replacement BROKER [REASON]
plan_replacement() {
  local instance volume
  instance=$(instance "$1")
  volume=$(volume "$1")
  if [ "$instance" ]; then
    plan_action terminate "$instance" \
      "Replace broker $1: stop Kafka, terminate $instance, and wait for a new instance${volume:+ with the data volume $volume}.${2:+ $2}"
    if changes_address "$1"; then plan_step "The bootstrap address changes, because broker $1 advertises the address of its instance."; fi
    plan_left_volume "$1" "$instance" "$volume"
    plan_successor "$1"
  else
    plan_new_instances "$1"
  fi
}

# plan_left_volume BROKER INSTANCE VOLUME: the tag may have been removed from the wrong one of two copies. Without VOLUME, the question about
# a blank one suffices.
plan_left_volume() {
  local disk
  disk=$(instances disk "id=$2" "disk!=None $3")
  disk=${disk:+$(aws ec2 describe-volumes --filters "Name=volume-id,Values=$disk" --query "Volumes[?State != 'error'].[VolumeId]")}
  if [ -z "$disk" ]; then return; fi
  plan_step "Leave $disk behind, which $2 holds now. Records that only this volume has will be LOST to Kafka. To keep using it, cancel," \
    "${3:+remove the tag kafka-broker-id from $3, }and run: aws ec2 create-tags --region $REGION --resources $disk --tags Key=kafka-broker-id,Value=$1"
  if [ "$3" ]; then plan_question "Give broker $1 the volume $3 instead of $disk?"; fi
}

changes_address() { [[ $ADVERTISED_FIELD = Public* || ($ADVERTISED_FIELD && -z $(node "$1" address)) ]]; }

# A node that is down cannot show its file, and must still be replaceable.
plan_compose_changes() {
  local instance changes='' current
  instance=$(instances id "broker=$1" state=running)
  if [ "$instance" ] && current=$(time_limit=$(at_most 30) call_node "$instance" cat /etc/kafka-node/docker-compose.yml 2> /dev/null); then
    echo "$current" > "$scratch/compose-$1"
    changes=$(list_changes "$current" "$(< "$(compose_file "$1")")")
  fi
  if [ "$changes" ]; then plan_step "The compose file of broker $1 changes: $changes."; fi
  if [ "$(instance "$1")" ]; then plan_broker_risks "$1" "$(running_compose_file "$1")"; fi
}

# running_compose_file BROKER: follows plan_compose_changes, which saves the compose file of a node that answers in time.
running_compose_file() { cat "$scratch/compose-$1" 2> /dev/null || user_data "$(instance "$1")" | embedded_compose_file "$1"; }

# plan_outage BROKER: shows the partitions that are offline or reject writes while the broker is down.
plan_outage() {
  if [ "$1" = "$BROKERS" ]; then
    plan_step "All partitions are offline while broker $1 is down, because it is the only broker."
  elif load_few_replicas; then
    plan_partitions "$1" offline "are offline while broker $1 is down, because it has their only replica"
    plan_partitions "$1" read-only "reject writes with acks=all while broker $1 is down, because min.insync.replicas needs all their replicas"
  else
    plan_step "No broker could list the partitions. Any partition with a single replica is offline while its broker is down."
  fi
}

# plan_partitions BROKER STATE TEXT
plan_partitions() {
  local partitions count
  partitions=$(select_rows 'broker state partition' partition "broker=$1" "state=$2" < "$scratch/few-replicas")
  count=$(grep -c . <<< "$partitions") || return 0
  partitions=$(sed -n 1,20p <<< "$partitions" | xargs)
  if ((count > 20)); then partitions="$partitions and $((count - 20)) more"; fi
  plan_step "These partitions $3: $partitions."
}

load_few_replicas() {
  local instance
  if [ -e "$scratch/few-replicas" ]; then return; fi
  for instance in $(instances id state=running broker!=None); do
    if call_node "$instance" list_few_replicas > "$scratch/few-replicas" 2> /dev/null; then return; fi
  done
  rm -f "$scratch/few-replicas"
  return 1
}

create_blank_volume() {
  wait_for_others "$1" '' '' elect_and_check
  create_volumes "$1"
  apply "$1"
  check_templates "$1"
}

# elect_and_check LOST_BROKER
elect_and_check() {
  local problem
  problem=$(ask_another_node "$1" try_election "$1") || exit
  if [ "$problem" ]; then unmet "$problem"; else is_healthy "$1"; fi
}

# replace BROKER ADVICE_BEFORE ADVICE_AFTER: the advice is for a timeout before and after the termination.
replace() {
  local old group status=0
  old=$(instance "$1")
  group=$(instances group "broker=$1" group!=None)
  if [ "$old" ]; then
    require_planned terminate "$old"
    wait_for_others "$1" "$2" "Only if status shows that broker $1 is down too, terminate $old in the EC2 console and run $self launch. Its data volume is kept."
    check_not_suspended "$1"
    prepare_successors "$1"
    log "Broker $1: stopping Kafka and terminating $old"
    time_limit=$(at_most 600) run_on_instance "$old" 'sudo systemctl stop kafka-node' || status=$?
    if [ "$status" = 254 ]; then confirm_exception "AWS refused the request to stop Kafka. Terminate the instance anyway?"; fi
    [ "$status" = 0 ] || log "Could not stop Kafka. Terminating the instance without a controlled shutdown."
    terminate_instances "$old"
  fi
  # From here on, running `replace` again would terminate the new instance.
  if [ "$name" = replace ]; then resume="run $self launch" unfinished="To resume, run $self launch, and not replace again."; fi
  if [ "$old" ]; then wait_terminated "$old"; fi
  # If the old instance was in an Auto Scaling group, even one that the user created, that group launches the replacement.
  [ "$group" ] || launch_instances "$1"
  log "Broker $1: waiting for the new instance. This takes several minutes."
  wait_healthy "$3"
  log "Broker $1 is up"
  if changes_address "$1"; then log "The bootstrap address is now $(advertised_servers). Update your clients."; fi
}

# Waits at most 10 minutes, and ignores a timeout: terminating an instance on a failed host can take hours.
wait_terminated() { ignore_error 'Max attempts exceeded' retrying 'terminal failure state' aws ec2 wait instance-terminated --instance-ids $1; }

# Prints the bootstrap servers of the listener that advertises the instances' addresses.
advertised_servers() {
  aws ec2 describe-instances --instance-ids $(instances id state=running) --query "Reservations[].Instances[].[$ADVERTISED_FIELD]" |
    awk -v port="$ADVERTISED_PORT" 'NF && $1 != "None" {print $1 ":" port}' | paste -sd , -
}
