# Checks the result of a restore.
# With TLS, only its own node can tell whether a ZooKeeper server has joined.
have_voters_joined() {
  local broker instance problem
  load_resources
  for broker in $VOTERS; do
    instance=$(instances id "broker=$broker" state=running | first)
    [ "$instance" ] || unmet "broker $broker has no running instance" || return
    problem=$(call_node "$instance" check_own_voter 2> "$scratch/error") || problem="its node is unreachable: $(tail -n 1 "$scratch/error")"
    [ -z "$problem" ] || unmet "broker $broker: $(first <<< "$problem")" || return
  done
}

verify_restore() {
  local lost newest
  verify_deployment
  verify_brokers "$BROKERS"
  verify are_restored_volumes_in_use
  lost=$(find_lost_topics "$BROKERS")
  # Only the newest voter's volume is from the same moment as the cluster's metadata.
  if [[ $lost && $newest_voter && $fits = yes ]]; then
    newest=$(find_lost_topics "$newest_voter")
    [ "$newest" ] || log "Warning: these topics were created or deleted while the snapshots were taken, and are not restored: $lost." \
      "To get one back, see docs/restore-topic.md."
    lost=$newest
  fi
  remember "restored $time"
  remove_tags "$restored" kafka-restore
  [ -z "$lost" ] || fail "the restored volumes have data of these topics, but the cluster does not list them: $lost. Unless they were" \
    "deleted while the snapshots were taken, the backup of $time does not fit the rendered files. Do not start your applications." \
    "Restore again with the files of that time, or return to the volumes that were set aside; $self restore lists them."
}

# find_lost_topics BROKERS
find_lost_topics() {
  local broker instance lost=''
  for broker in $1; do
    instance=$(require_instance "$broker") || exit
    lost+=$'\n'$(call_node "$instance" list_lost_topics) || fail "could not compare the topics of broker $broker. Run this command again."
  done
  sort -u <<< "$lost" | xargs
}

are_restored_volumes_in_use() {
  [ "$(volumes id "instance=$(instances id "id!=$stale")" | sort)" = "$(tr ' ' '\n' <<< "$restored" | sort)" ] ||
    unmet "these restored volumes are not attached to a broker: $(volumes id "id=$restored" "instance!=$(instances id "id!=$stale")" | xargs)"
}
