#!/bin/bash
# Brokers whose start is delayed because their volume is blank. If one started before the others, Kafka could elect it leader, and the other
# replicas would truncate their logs.
held=''

# Prints the previously launched brokers whose data volume is missing. Omits brokers that are new in the profile.
lost_brokers() {
#if claims
  nodes broker "broker=$(grep -s ^up launched-in)" "broker!=$(volumes broker) $(instances broker disk!=None)" | xargs
#else
  nodes broker "broker=$(grep -s ^up launched-in)" "broker!=$(volumes broker) $(instances broker)" | xargs
#endif
}

check_lost_volumes() {
  local lost time
  lost=$(lost_brokers)
  if [ -z "$lost" ]; then return; fi
#if several-brokers
  if (($(nodes broker "broker=$lost" "broker=$VOTERS" | wc -l) * 2 < $(wc -w <<< "$VOTERS"))); then
    confirm_blank_volumes "$lost"
    held=$lost
    return
  fi
#endif
#if dynamic-quorum
  fail "no data volume found for broker ${lost// /, }, so the controller quorum is lost and cannot be re-created. Restore a backup" \
    "(docs/backup.md). To start over, delete the cluster, remove this directory, and render again."
#else
  log "No data volume found for broker ${lost// /, }, so the quorum is lost. With blank volumes the cluster starts without its" \
    "topics and records. If the volumes exist but are untagged, or you have a backup, see docs/backup.md."
  confirm "Start an empty cluster?" --blank-volumes
  time=$(now)
  volumes broker,id | while read -r broker volume; do
    volume=$(snapshot_volume "$broker" "$volume" "$time")
    log "Broker $broker: saving its data volume as snapshot $volume"
  done
#endif
}

confirm_blank_volumes() {
  log "No data volume found for broker ${1// /, }. If the volume exists but is untagged, cancel and tag it (docs/replace.md). With a" \
    "blank volume the broker replicates from the others. Records with no other replica are lost, unless $self restore lists a backup."
  confirm "Give broker ${1// /, } a blank volume?" --blank-volumes
}
#if several-brokers

start_held_brokers() {
  log "Broker ${held// /, } will not start until the other brokers have taken over its partitions."
  wait_until elect_without_held
#if creates-volumes
  create_volumes "$held"
#endif
  held=''
  apply
}

elect_without_held() {
  local instance
  load_resources
  if [ -z "$(nodes broker "broker=$held" "broker!=$(volumes broker)")" ]; then return; fi
#if dns
  update_dns
#endif
  instance=$(instances id state=running "broker!=$held None" | first)
  [ "$instance" ] || { reason="no other broker is running" && return 1; }
  reason=$(time_limit=$(at_most 300) call_node "$instance" elect_leaders "$held" 2>&1)
}
#endif
#if cannot-hold

# Asks whether to start all brokers at once. No option, not even --yes, skips this question.
confirm_unordered_start() {
  log "Broker ${held// /, } gets a blank volume and should start last, but this deployment starts all brokers at once." \
    "If the empty broker becomes a partition's leader, the other replicas may lose their records."
  options='' confirm "Start all brokers at once?" "the answer on standard input"
}
#endif
