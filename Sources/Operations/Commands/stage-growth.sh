#!/bin/bash
# quietly COMMAND...: prints the command's last lines only if it fails.
quietly() {
  local output
  output=$("$@" 2>&1) || { grep -v $'^\tat ' <<< "$output" | tail -n 2 | paste -sd ' ' - && return 1; }
}

# Moves the list of voters from the configuration into the metadata log (Kafka documentation, "Upgrade KRaft version").
enable_dynamic_quorum() {
  local features
  features=$(tool timeout 60 kafka-features --bootstrap-server $BOOTSTRAP describe) || return
  grep -qE 'kraft\.version.*FinalizedVersionLevel: [1-9]' <<< "$features" ||
    quietly tool timeout 60 kafka-features --bootstrap-server $BOOTSTRAP upgrade --feature kraft.version=1
}

# Passes on a broker that becomes a controller only at its next restart. A controller's node ID is the broker ID, or broker ID + 10,000.
check_voter() {
  local file quorum
  file=$(cat /etc/kafka-node/docker-compose.yml) && quorum=$(describe_quorum) || return
  [[ $file != *AUTO_JOIN* ]] || grep -qE "^($BROKER_ID|$((BROKER_ID + 10000)))[^0-9].*(Leader|Follower)" <<< "$quorum" ||
    echo "the controller is not a voter yet"
}

# The cluster-wide value overrides the brokers' files (Kafka documentation, "Eligible Leader Replicas").
set_default_min_isr() { set_min_isr "$1" --entity-type brokers --entity-default; }

# These internal topics got their own value when Kafka created them.
set_internal_min_isr() {
  local names name
  names=$(topics --list) || return
  for name in $(grep -xE '__(transaction|share_group)_state' <<< "$names"); do
    set_min_isr "$1" --entity-type topics --entity-name "$name" || return
  done
}

set_min_isr() { quietly tool timeout 60 kafka-configs --bootstrap-server $BOOTSTRAP --alter --add-config "min.insync.replicas=$1" "${@:2}"; }
#if shared-authority

print_own_ca() { if [ -z "${AUTHORITY_PARAMETER-}" ]; then cat "${AUTHORITY_FILE:-$MOUNT/.authority}"; fi; }

# Keeps the CA's key out of later snapshots.
remove_own_ca() { if [ "${AUTHORITY_PARAMETER-}" ]; then rm -f "$MOUNT/.authority"; fi; }
#endif
