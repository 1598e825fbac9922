# Starts restored brokers in an order in which the newest metadata wins.
# The snapshots of a backup are from different moments. If the older voters formed a quorum first, they would reuse epochs and offsets that
# the newest one has already used, which neither KRaft nor ZooKeeper expects. So a node gets its volume only when it may start: until then,
# the volume has no tag kafka-broker-id. So the order also holds while no script runs.

# The brokers that start first, and the one among them that has the newest snapshot. Both are empty if the backup needs no order.
early_brokers='' newest_voter=''

# snapshot_start BROKER: prints when its snapshot of the chosen backup started. `delete` may have taken another of a restored volume.
snapshot_start() { backups started "time=$time" "broker=$1" started!=None | LC_ALL=C sort | first; }

# Volumes that were set aside need no order, because no voter has forgotten what it did.
choose_start_order() {
  local broker voters
  if [[ $BROKERS != *' '* ]]; then return; fi
  for broker in $BROKERS; do [ "$(snapshot_start "$broker")" ] || return 0; done
  voters=$(for broker in $VOTERS; do echo "$(snapshot_start "$broker") $broker"; done | LC_ALL=C sort -r | cut -d ' ' -f 2)
  newest_voter=$(first <<< "$voters")
  # In a backup from the middle of a growth, the first broker is the only voter.
  if [ "$DYNAMIC_QUORUM" ]; then voters=$(printf '%s\n' "${VOTERS%% *}" $voters | awk '!seen[$0]++'); fi
  # In a larger group, the older voters could outvote the newest.
  early_brokers=$(sed -n "1,$(($(wc -w <<< "$VOTERS") / 2 + 1))p" <<< "$voters" | sort -n | xargs)
}

plan_start_order() {
  local late broker zones
  if [ -z "$early_brokers" ]; then return; fi
  late=$(nodes broker "broker!=$early_brokers" | xargs)
  plan_step "Start broker ${early_brokers// /, } first, because broker $newest_voter has the newest snapshot of the quorum." \
    ${late:+"Broker ${late// /, } waits for its volume until the quorum has a leader."}
  if [ "$METADATA_COPIES" ]; then
    plan_step "Delete the cached metadata of broker ${METADATA_COPIES// /, } before it starts. The controllers' logs are kept."
  fi
  zones=$(for broker in $early_brokers; do restore_zone "$broker"; done | sort -u | xargs)
  plan_step "If ${zones// / or } is down, Kafka cannot start. In that case, cancel, and give its broker another zone in the profile. Then" \
    "render with --allow-zone-change and the broker's id, and run this command again."
}

# A condition for wait_until: gives each broker its volume as soon as it may start.
start_in_order() {
  local reason
  load_resources
  update_dns
  if give_volumes "$early_brokers" && has_early_quorum && give_volumes "$BROKERS"; then return; fi
  reason=$unmet_reason
  accept_copies
  report_boot_errors_if_due
  unmet "$reason"
}

# waiting_brokers BROKERS: prints those whose restored volume is not attached to a new instance.
waiting_brokers() { nodes broker "broker=$1" "broker!=$(volumes broker "instance=$(instances id "id!=$stale")")" | xargs; }

# give_volumes BROKERS
give_volumes() {
  local broker waiting reason=''
  waiting=$(waiting_brokers "$1")
  if [ -z "$waiting" ]; then return; fi
  for broker in $waiting; do give_volume "$broker" || reason=$unmet_reason; done
  load_resources
  waiting=$(waiting_brokers "$1")
  [ -z "$waiting" ] || unmet "${reason:-broker ${waiting// /, } has not attached its restored volume yet}"
}

# give_volume BROKER
give_volume() {
  local volume zone candidates instance
  read -r volume zone <<< "$(volumes id,zone "broker=$1" "id=$ordered_volumes")"
  [ "$volume" ] || unmet "EC2 does not list the restored volume of broker $1" || return
  # With `identity: volume`, any instance in the zone can claim it.
  candidates=$(instances id state=running disk=None "broker=$1 None" "zone=$zone" "id!=$stale")
  [ "$candidates" ] || unmet "broker $1 has no running instance in $zone yet" || return
  if [[ " $METADATA_COPIES " = *" $1 "* ]]; then
    for instance in $candidates; do
      call_node "$instance" discard_metadata_after_mount $METADATA_COPIES 2> "$scratch/$instance.error" ||
        unmet "$instance is not ready for the volume of broker $1: $(tail -n 1 "$scratch/$instance.error")" || return
    done
  fi
  if [[ $WITHHELD_VOLUMES = *"$volume"* ]]; then
    log_once "Broker $1: starting with $volume"
    tag_as_data_volume "$1" "$volume" || exit
  fi
  # EC2 may not list an attachment of the previous round yet.
  [ "$CLAIMS" ] || ignore_error 'VolumeInUse|IncorrectState' aws ec2 attach-volume --device "$DEVICE" --instance-id "$candidates" --volume-id "$volume"
}

# A broker can register only if the quorum commits a record. In a bare majority, every member has then replicated the leader's log.
has_early_quorum() {
  local broker instance
  if [ -z "$(waiting_brokers "$BROKERS")" ]; then return; fi
  for broker in $early_brokers; do
    instance=$(volumes instance "broker=$broker" | first)
    if call_node "$instance" is_registered "$broker" &> /dev/null; then return; fi
  done
  unmet "broker ${early_brokers// /, } must start before the others"
}

# A node that starts later than the others can't tell that they were restored too.
accept_copies() {
  local instance
  for instance in $(instances id state=running disk!=None "id!=$stale"); do
    time_limit=$(at_most 30) call_node "$instance" accept_copy &> /dev/null || true
  done
}

# One round beside a deployment, which may be waiting for its new brokers. Those need the quorum, so an old instance can't stay until the end.
continue_restore() {
  local broker old
  old=$(instances id "id=$stale")
  if [ "$old" ]; then
    [ "$(instances id "id!=$stale")" ] || return 0
    for broker in $(instances broker "id=$old" "broker=$BROKERS"); do has_rendered_template "$broker" 2> /dev/null || return 0; done
    terminate_stale_instances "$old"
  fi
  if [ "$early_brokers" ] && ! start_in_order; then return; fi
  accept_copies
}
