#!/bin/bash
# A broker that has lost records is still in the in-sync replicas (ISR) that the quorum has stored. Kafka can then elect it as the
# leader, and the other replicas truncate their logs to match its log (KIP-966). These functions hold back a broker whose volume is
# blank, or is a copy from a snapshot.

# Prints the id of the mounted volume, or nothing on a Xen instance.
volume_id() {
  volume_serial "$(findmnt -no SOURCE "$MOUNT")" || true
}

# False for a copy, whose .volume-id names another volume. If either id is unknown, the volume counts as the original.
has_own_data() {
  local recorded mounted
  has_data || return
  recorded=$(cat "$MOUNT/.volume-id" 2> /dev/null) || true
  mounted=$(volume_id)
  [[ -z $recorded || -z $mounted || $recorded = "$mounted" ]]
}

# Replaces the file in one rename, so that no snapshot has an empty one. An unknown id replaces nothing.
record_volume_id() {
  local mounted file=$MOUNT/.volume-id
  mounted=$(volume_id)
  if [ "$mounted" ] && ! grep -qsxF "$mounted" "$file"; then
    echo "$mounted" > "$file.new"
    sync "$file.new"
    mv "$file.new" "$file"
    sync -d "$MOUNT"
  fi
}

# Holds back a blank volume or a copy: Kafka can't create its lock file in an immutable directory. This also runs before Docker
# restarts a previous volume's broker.
lock_if_blank() {
  if ! has_own_data; then
    step_directories
    rm -f "$MOUNT/kafka-data/.lock"
    chattr +i "$MOUNT/kafka-data"
  fi
}

# Returns when the broker can start. ZooKeeper or the controller starts first, because the quorum may need it.
wait_if_blank() {
  local name
  if ! has_own_data; then
    lock_if_blank
    pull_images broker
    docker stop broker
    for name in ${BROKER_SERVICES/broker/}; do
      once "$name" compose_up "$name"
    done
    start_temporary_controller # with blank-combined
    wait_for_cluster
  fi
  stop_temporary_controller # with blank-combined
  record_volume_id
  chattr -i "$MOUNT/kafka-data"
  restrict_directories # with keys
}

# The functions that this calls share its variables: the `brokers` that respond, their `partitions`, and the `others` at risk.
wait_for_cluster() {
  local brokers='' partitions='' others=''
  if has_data; then
    # Only other brokers can show that a copy is harmless. Its own metadata may be older than every topic.
    { is_peer_listening && find_brokers; } || fail_as_lone_copy
  else
    retry 60 find_cluster || find_brokers || fail_as_waiting
  fi
  if [ "$brokers" ]; then
    # Check twice, because a new controller sends the brokers their list before the partitions (onControllerFailover in Kafka).
    retry 30 check_partitions || fail_as_blank
    sleep 3
    check_partitions || fail_as_blank
  fi
}

# Asks the brokers first, because one that is still up knows the partitions even if blank voters have formed a new quorum. Trying
# their ports saves a container and a JVM.
find_cluster() {
  { is_peer_listening && find_brokers; } || is_new_cluster
}

is_peer_listening() {
  [ "$(list_unreachable "${PEERS%% *}")" != "${PEERS%% *}" ]
}

find_brokers() {
  brokers=$(ask_peers list_brokers) || [ "$brokers" ]
}

# list_unreachable HOST:PORT,...
list_unreachable() {
  local name
  for name in ${1//,/ }; do
    connect "$name" true || echo "$name"
  done | paste -sd ,
}

# Runs a function whose Kafka tools ask the other brokers, from a temporary container.
ask_peers() {
  BOOTSTRAP=$PEERS IN_CONTAINER='compose run --rm --no-deps -T --entrypoint env broker' "$@"
}

NO_LEADER='Leader: (-1|none)'

# Fails if this broker could become the leader of a partition that has a replica on another broker. Lost ones don't count, but
# only after an election: if its query has failed, this broker may still be the last in-sync replica.
check_partitions() {
  local has_this="[0-9,]*\b$BROKER_ID\b"
  partitions=$(ask_peers topics --describe) || return
  others=$(list_other_replicas "/Replicas: $has_this/!d; /$NO_LEADER|Isr: $has_this/p" "${GIVEN_UP-}")
  # The runner and an operator can check at the same time. If one has started the broker, it is rightly in the ISR.
  [ -z "$others" ] || has_own_data
}

# list_other_replicas SED_SCRIPT BROKERS: prints the brokers with a replica of the selected partitions, except BROKERS and this one.
list_other_replicas() {
  local name
  for name in $(sed -En "$1" <<< "$partitions" | grep -oP '\tReplicas: \K\S+' | tr , '\n' | sort -u); do
    has_word "$BROKER_ID $2" "$name" || echo "$name"
  done | xargs
}

# Prints the brokers that are down, and could end an outage of their partitions by returning.
list_awaited() {
  list_other_replicas "/$NO_LEADER/p" "${LOST-} $brokers"
}

# cluster.sh searches the message for "has a copy".
fail_as_lone_copy() {
  local advice="Start them. Only if all are lost, or restored from one backup, run: sudo rm $MOUNT/.volume-id"
  if is_peer_listening; then
    advice='Check their status.'
  fi
  fail "this broker has a copy of its volume, and no other broker responds. $advice"
}

fail_as_waiting() {
  local down
  restart_if_unregistered # with registration
  down=$(list_unreachable "${PEER_VOTERS-}")
  fail "waiting for ${down:-${PEERS%% *}}. Check its instance, DNS record and port."
}

# Advises an election only if no waiting can help, and not within `elect-leaders`, which sets LOST. cluster.sh searches the message
# for "has a copy" and "would erase".
fail_as_blank() {
  local state='no data' advice='Start the other brokers.'
  [ "$others" ] || fail_as_waiting
  if has_data; then
    state='a copy of its volume'
  fi
  if find_brokers && [[ ! -v LOST && $partitions =~ $NO_LEADER && -z $(list_awaited) ]]; then
    advice='Attach its own volume instead. If it is lost, give up the records that only it had: sudo kafka-node elect-leaders'
  fi
  fail "this broker has $state, and would erase the replicas on broker $others. $advice"
}

# elect-leaders [BROKER...]: gives up the records that only this broker and the named ones had, and starts this broker.
step_elect-leaders() {
  local brokers partitions down
  export LOST=$*
  if [[ $LOST = *[!0-9\ ]* ]] || has_word "$LOST" "$BROKER_ID"; then
    fail "name only other brokers, by id."
  fi
  if find_brokers; then
    partitions=$(ask_peers topics --describe)
    down=$(list_awaited)
    [ -z "$down" ] || fail "broker $down may have more records. Start it. If it is lost, add its id to this command."
    ask_peers elect_unclean
    export GIVEN_UP=$LOST
  fi
  # Take over from the runner, which could otherwise start the broker at the same time. It continues with `verify`.
  STEPS=${STEPS%verify*} boot_once
}
