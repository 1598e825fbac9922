#!/bin/bash
# A broker that has lost its data is still in the in-sync replicas (ISR) that the quorum has stored. Kafka can then elect it as the
# leader, and the other replicas truncate their logs to match its empty log (KIP-966). These functions hold such a broker back.

# A broker creates this file before it first registers. A controller does not create it.
has_data() {
  [ -e "$MOUNT/kafka-data/recovery-point-offset-checkpoint" ]
}

# Kafka can't start in an immutable directory. This also runs before Docker starts, which would restart a previous volume's broker.
lock_if_blank() {
  if ! has_data; then
    step_directories
    chattr +i "$MOUNT/kafka-data"
  fi
}

# Returns when the broker can start. ZooKeeper or the controller starts first, because the quorum may need it.
wait_if_blank() {
  local name
  if ! has_data; then
    lock_if_blank
    pull_images broker
    docker stop broker
    for name in ${BROKER_SERVICES/broker/}; do
      once "$name" compose_up "$name"
    done
    start_temporary_controller # with blank-combined
    wait_for_cluster
    stop_temporary_controller # with blank-combined
  fi
  chattr -i "$MOUNT/kafka-data"
}

# Asks the brokers first, because one that is still up knows the partitions even if blank voters have formed a new quorum.
wait_for_cluster() {
  local deadline=$((SECONDS + 60))
  until [ "$(ask_peers list_brokers)" ]; do
    if is_new_cluster; then
      return
    fi
    ((SECONDS < deadline)) || fail_as_blank "no other broker responds"
    sleep 3
  done
  # Check twice, because a new controller sends the brokers their list before the partitions (onControllerFailover in Kafka).
  check_partitions
  sleep 3
  check_partitions
}

# Runs a function whose Kafka tools ask the other brokers, from a temporary container.
ask_peers() {
  BOOTSTRAP=$PEERS IN_CONTAINER='compose run --rm --no-deps -T broker' "$@"
}

list_partitions() {
  ask_peers topics --describe || fail_as_blank "no other broker responds"
}

NO_LEADER='Leader: (-1|none)'

# Fails if this broker could become the leader of a partition that has a replica on a broker that is not lost.
check_partitions() {
  local partitions others has_this="[0-9,]*\b$BROKER_ID\b"
  partitions=$(list_partitions)
  others=$(sed -En "/Replicas: $has_this/!d; /$NO_LEADER|Isr: $has_this/p" <<< "$partitions" | list_other_replicas "${LOST-}")
  # The runner and `elect-leaders` can check at the same time. If one has started the broker, it is rightly in the ISR.
  [ -z "$others" ] || has_data || fail_as_blank "would erase the replicas on broker $others"
}

# list_other_replicas BROKERS: reads partitions, and prints the brokers that have their replicas, except BROKERS and this one.
list_other_replicas() {
  local id
  for id in $(grep -oP '\tReplicas: \K\S+' | tr , '\n' | sort -u); do
    has_word "$BROKER_ID $1" "$id" || echo "$id"
  done | xargs
}

fail_as_blank() {
  fail "this broker has no data, and $1. Start the other brokers, or attach its old volume instead." \
    "If it is lost, continue from the other replicas: sudo kafka-node elect-leaders"
}

# elect-leaders [BROKER...]: gives up the records that only this broker and the named ones had, and starts this broker.
step_elect-leaders() {
  local LOST=$* brokers partitions down
  brokers=$(ask_peers list_brokers) || true
  if [ "$brokers" ]; then
    partitions=$(list_partitions)
    down=$(sed -En "/$NO_LEADER/p" <<< "$partitions" | list_other_replicas "$LOST $brokers")
    [ -z "$down" ] || fail "broker $down may have more records. Start it. If it is lost, add its id to this command."
    ask_peers elect_unclean
  fi
  step_start
}
