# On a node: the steps that add controllers.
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

# Prints `none` on a broker that becomes a controller only at its next restart. Otherwise prints the controller's container.
controller_container() {
  local file
  file=$(cat /etc/kafka-node/docker-compose.yml) || return
  case $file in
    *'container_name: controller'*) echo controller ;;
    *--no-initial-controllers*) echo broker ;;
    *) echo none ;;
  esac
}

# Sets `container`, `id`, and `rows` to this controller's rows of list_quorum. After the loss of its volume, a controller has two rows:
# the old voter entry, and an observer with a new directory ID.
load_controller() {
  container=$(controller_container) || return
  id=$BROKER_ID
  if [ "$container" = controller ]; then id=$((BROKER_ID + 10000)); fi
  rows=$(list_quorum | awk -v id="$id" '$1 == id')
}

check_caught_up() {
  local container id rows
  load_controller || return
  [[ $rows = *' current '* ]] || echo "controller $id has not caught up with the quorum leader"
}

check_voter() {
  local container id rows
  load_controller || return
  [[ $rows = *' voter current '* ]] || echo "controller $id is not an up-to-date voter"
}

# join_quorum HOST: makes this node's controller a voter, and removes its old voter entry (Kafka documentation, "Controller membership
# changes").
join_quorum() {
  local container id rows old
  load_controller || return
  if [[ $rows = *' voter current '* ]]; then return; fi
  if [[ $rows != *' observer current '* || $rows = *' voter lagging '* ]]; then
    echo "controller $id has not caught up with the quorum leader"
    return
  fi
  old=$(awk '$2 == "voter" {print $4}' <<< "$rows")
  if [ "$old" ]; then
    quietly tool timeout 100 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP remove-controller --controller-id "$id" \
      "--controller-directory-id=$old" || return
  fi
  add_controller "$container" "$id" "$1"
}

# repair_voter HOST: like join_quorum, but only for a controller that has been a voter.
repair_voter() {
  local container id rows
  load_controller || return
  if [[ $rows = *' voter silent '* ]]; then join_quorum "$1"; fi
}

# add_controller CONTAINER ID HOST: the tool reads the controller's configuration and meta.properties, so give it copies of both.
add_controller() {
  local names listeners identity server client_settings
  names=$(docker exec "$1" printenv KAFKA_CONTROLLER_LISTENER_NAMES) || return
  # The listeners must have the real host name. The tool turns an empty host into localhost (MetadataQuorumCommand). The leader would then
  # check its own reachability, and could add a voter that it cannot reach, which destroys the majority.
  listeners=$(docker exec "$1" printenv KAFKA_LISTENERS | sed -E "s|://[^,]*:|://${3:?}:|g") || return
  identity=$(docker exec "$1" cat /var/lib/kafka/data/meta.properties) || return
  read -r server _ client_settings <<< "$BOOTSTRAP"
  printf '%s\n' "node.id=$2" process.roles=controller "controller.listener.names=$names" "listeners=$listeners" log.dirs=/var/tmp/voter |
    quietly tool sh -ec '
      umask 077
      mkdir -p /var/tmp/voter
      trap "rm -r /var/tmp/voter" EXIT
      echo "$1" > /var/tmp/voter/meta.properties
      cat $2 - > /var/tmp/voter/config
      timeout 100 kafka-metadata-quorum --bootstrap-server "$3" --command-config /var/tmp/voter/config add-controller
    ' sh "$identity" "$client_settings" "$server"
}

# check_growth REPLICATION_FACTOR MIN_ISR: reports what is left of a single broker's settings. Some topics may have one replica on purpose.
check_growth() {
  local defaults
  defaults=$(broker_defaults --describe) || return
  if (($2 > 1)) && [[ $defaults = *' min.insync.replicas=1 '* ]]; then
    echo "the cluster-wide min.insync.replicas is 1"
  elif (($1 > 1)); then
    topics --describe | awk -F'\t' '
      /Partition: / { if ($5 ~ /,/) replicated++; else if ($2 ~ / __consumer_offsets$/) offsets++; else single++ }
      END { if (offsets || (single && !replicated)) print offsets + single " partitions have one replica" }'
  fi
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
