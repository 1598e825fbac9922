# Decides when a broker may get a blank volume.
# Brokers whose start is delayed because their volume is blank. If one started before the others, Kafka could elect it leader, and the other
# replicas would truncate their logs.
held=''
# The brokers that get a blank volume in this run.
blank_brokers=''
# The rows "BROKER VOLUME" of the volumes to snapshot before an empty cluster starts on them.
remaining_volumes=''

# Prints the previously launched brokers whose data volume is missing. Omits brokers that are new in the profile.
lost_brokers() {
  nodes broker "broker=$(launched_brokers) $(doubtful_brokers)" "broker!=$(volumes broker) $(instances broker ${CLAIMS:+disk!=None})" | xargs
}

# check_no_other_lost BROKERS: the deployment would take another broker without a volume for a new one, and give it a blank volume.
check_no_other_lost() {
  local others
  others=$(nodes broker "broker=$(lost_brokers)" "broker!=$1" | xargs)
  [ -z "$others" ] || fail "no data volume found for broker ${others// /, } either. If a volume has only lost its tag, $self status" \
    "prints the fix. Otherwise see \"Two volumes are lost\" in docs/recover.md."
}

plan_lost_volumes() {
  local lost saved
  lost=$(lost_brokers)
  if [ -z "$lost" ]; then return; fi
  blank_brokers=$lost
  is_launched || log "$CLUSTER may have run before: AWS has or had its volumes, snapshots, DNS records or Auto Scaling group."
  if [ "$(stray_volumes)" ]; then log "These volumes have the cluster's tag, but belong to no broker: $(stray_volumes | xargs)"; fi
  if (($(nodes broker "broker=$lost" "broker=$VOTERS" | wc -l) * 2 < $(wc -w <<< "$VOTERS"))); then
    plan_blank_volumes "$lost"
    held=$lost
    return
  fi
  [ -z "$DYNAMIC_QUORUM" ] || fail "no data volume found for broker ${lost// /, }, so the controller quorum is lost and cannot be" \
    "re-created. Restore a backup (docs/recover.md). To start over, delete the cluster, remove this directory, and render again."
  log "No data volume found for broker ${lost// /, }, so the quorum is lost. With blank volumes the cluster starts without its" \
    "topics and records. If the volumes exist but are untagged, or you have a backup, see docs/recover.md."
  remaining_volumes=$(volumes broker,id)
  if [ "$remaining_volumes" ]; then plan_step "Take a snapshot of each remaining data volume: $(volumes id | xargs)."; fi
  plan_step "Give broker ${lost// /, } a blank volume, and start an empty cluster."
  saved=$(or_skip snapshots newest_snapshots)
  if [ "$saved" ]; then plan_step "The snapshots $saved may have its data. To use them instead, run $self restore."; fi
  plan_question "${saved:+The snapshots $saved stay unused. }Start an empty cluster?" --blank-volumes
}

# Prints the newest snapshot of each broker.
newest_snapshots() { load_snapshots && snapshots started,broker,id | sort -r | awk '!seen[$2]++ {print $3}' | xargs; }

save_remaining_volumes() {
  local time broker volume snapshot started=''
  if [ -z "$remaining_volumes" ]; then return; fi
  time=$(now)
  while read -r broker volume; do
    snapshot=$(snapshot_volume "$broker" "$volume" "$time")
    log "Broker $broker: saving its data volume as snapshot $snapshot"
    started="$started $snapshot"
  done <<< "$remaining_volumes"
  wait_for_snapshots "$started" "no broker got a blank volume"
}

plan_blank_volumes() {
  log "No data volume found for broker ${1// /, }. If the volume exists but is untagged, cancel and tag it (docs/recover.md). With a" \
    "blank volume the broker replicates from the others. Records with no other replica are lost, unless $self restore lists a backup."
  plan_step "Give broker ${1// /, } a blank volume. Partitions whose last in-sync replica was on the lost volume get an unclean election."
  if keeps_unclean_elections; then
    plan_step "Kafka 2.3 then keeps unclean elections on, so restart the other brokers, one at a time. --no-wait leaves that to roll."
  fi
  plan_question "Give broker ${1// /, } a blank volume?" --blank-volumes
}

create_held_volumes() {
  log "Broker ${held// /, } will not start until the other brokers have taken over its partitions."
  wait_until elect_without_held
  create_volumes "$held"
  held=''
}

start_held_brokers() {
  create_held_volumes
  apply "$BROKERS"
}

elect_without_held() {
  local instance problem
  load_resources
  if [ -z "$(nodes broker "broker=$held" "broker!=$(volumes broker)")" ]; then return; fi
  update_dns
  instance=$(instances id state=running "broker!=$held None" | first)
  [ "$instance" ] || unmet "no other broker is running" || return
  problem=$(time_limit=$(at_most 300) call_node "$instance" elect_leaders "$held" 2>&1) || unmet "$problem"
}

# A node holds back a blank broker while a partition with other replicas has no leader, and can't know that those are lost too.
start_blank_brokers() {
  local instance output reason
  for instance in $(instances id state=running "broker=$blank_brokers"); do
    output=$(time_limit=$(at_most 300) call_node "$instance" start_without $blank_brokers 2>&1) || true
    if reason=$(grep -o 'broker .* may have more records' <<< "$output"); then log_once "The blank brokers wait, because $reason. Start it."; fi
  done
}
