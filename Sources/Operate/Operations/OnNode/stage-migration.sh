# On a node: the steps between ZooKeeper and KRaft.
check_cluster_id() {
  local id
  id=$(grep '^cluster\.id=' "$MOUNT/kafka-data/meta.properties") || { echo "meta.properties has no cluster.id" && return; }
  [ "${id#*=}" = "$1" ] || echo "the cluster id is ${id#*=}, not $1. Set kafka_cluster_id: ${id#*=} in the profile, and render"
}

is_controller_running() { [ "$(docker inspect -f '{{.State.Running}}' controller 2> /dev/null)" = true ]; }

# Reads the controller's own state file, because Kafka's tools cannot reach the quorum through a broker in ZooKeeper mode.
check_controller() {
  is_controller_running || { echo "the controller is not running" && return; }
  grep -qs '"leaderId":[0-9]' "$MOUNT/controller-data/__cluster_metadata-0/quorum-state" || echo "the controller has no leader"
}

# ask_zookeeper SERVER COMMAND...
ask_zookeeper() { printf '%s\n' "${@:2}" quit | zookeeper_tool timeout 60 zookeeper-shell "$1" 2>&1; }

# Prints the offset up to which ZooKeeper matches the controllers' log. There is none until they have copied the metadata
# (ZkMigrationLeadershipState in github.com/apache/kafka).
print_migrated_offset() { ask_zookeeper "$1" 'get /migration' | sed -n 's/.*"kraft_metadata_offset":\([0-9][0-9]*\).*/\1/p'; }

check_migrated() { [ "$(print_migrated_offset "$1")" ] || echo "ZooKeeper does not report that the controllers have copied the metadata"; }

# Only brokers in ZooKeeper mode register in ZooKeeper.
print_zookeeper_brokers() { ask_zookeeper "$1" 'ls /brokers/ids' | grep -xE '\[[0-9, ]*\]' || { echo "ZooKeeper is not responding" && return 1; }; }

check_no_zookeeper_brokers() {
  local ids
  ids=$(print_zookeeper_brokers "$1") || { echo "$ids" && return; }
  [ "$ids" = '[]' ] || echo "ZooKeeper lists brokers $ids, which still run in ZooKeeper mode"
}

# A rollback loses what the controllers have not written to ZooKeeper. Working controllers advance the offset twice a second
# (metadata.max.idle.interval.ms), so it soon passes the end of their log. A broker in ZooKeeper mode cannot read that end; any progress
# then counts.
check_zookeeper_current() {
  local offset committed end
  offset=$(print_migrated_offset "$1")
  [ "$offset" ] || { echo "ZooKeeper does not report that the controllers have copied the metadata" && return; }
  committed=$(tool timeout 60 kafka-metadata-quorum --bootstrap-server $BOOTSTRAP describe --status 2> /dev/null |
    awk '$1 == "HighWatermark:" {print $2}') || true
  if [[ $committed -gt $offset ]]; then offset=$committed; fi
  end=$((SECONDS + 60))
  until [[ $(print_migrated_offset "$1") -gt $offset ]]; do
    ((SECONDS < end)) || { echo "the controllers are not writing their metadata to ZooKeeper. Check their logs" && return; }
    sleep 2
  done
}

# Controllers that are down, or that never copied the metadata, must not prevent the rollback to ZooKeeper mode.
check_dual_write() {
  local reply controller_problem
  reply=$(print_zookeeper_brokers "$1") || { echo "$reply" && return; }
  controller_problem=$(check_controller)
  if [ -z "$controller_problem" ] && [ "$(print_migrated_offset "$1")" ]; then check_zookeeper_current "$1"; fi
}

# A broker whose volume was formatted in KRaft mode has version 1 of this file, which ZooKeeper mode rejects (KafkaServer.scala).
convert_meta_properties() {
  local file=$MOUNT/kafka-data/meta.properties
  if ! grep -qx version=1 "$file"; then return; fi
  cp -p "$file" "$file.new" && sed 's/^version=1/version=0/; s/^node\.id=/broker.id=/' "$file" > "$file.new" &&
    sync "$file.new" && mv "$file.new" "$file"
}

# The partitions' znodes now have the KRaft epoch. A controller with a lower epoch would never elect leaders for them (KAFKA-20488).
raise_controller_epoch() {
  local reply current kraft
  reply=$(ask_zookeeper "$1" 'get /controller_epoch' 'get /controller' 'get /migration')
  current=$(grep -xE '[0-9]+' <<< "$reply") || { echo "ZooKeeper is not responding" && return; }
  kraft=$(sed -nE 's/.*"(kraftControllerEpoch|kraft_controller_epoch)":([0-9]+).*/\2/p' <<< "$reply" | sort -n | tail -n 1)
  if ((current >= ${kraft:-0})); then return; fi
  grep -qx "$kraft" <<< "$(ask_zookeeper "$1" "set /controller_epoch $kraft" 'get /controller_epoch')" || echo "/controller_epoch was not raised"
}

# Lets a broker become the controller again (Kafka 3.9 documentation, "Reverting to ZooKeeper mode During the Migration").
release_zookeeper() {
  local reply
  reply=$(ask_zookeeper "$1" 'delete /controller' 'delete /migration' 'get /controller' 'ls /')
  grep -q '^\[.*brokers' <<< "$reply" || { echo "ZooKeeper is not responding" && return; }
  if grep -qE '^\[.*migration|"kraftControllerEpoch":[0-9]' <<< "$reply"; then echo "the znodes /controller and /migration were not deleted"; fi
}

start_controller() { kafka-node start > /dev/null; }

stop_controller() { if is_controller_running; then docker stop controller > /dev/null; fi; }

# Sets the controller's data aside, because a later migration must start with empty controllers.
reset_controller() {
  local data=$MOUNT/controller-data
  stop_controller || return
  if [ -e "$data/meta.properties" ]; then mv "$data" "$data.$(date -u +%Y%m%dT%H%M%S)" || return; fi
  kafka-node directories > /dev/null
}

check_zookeeper_mode() {
  local variables
  variables=$(docker exec broker env) || return
  [[ $variables != *KAFKA_CONTROLLER_QUORUM_VOTERS=* ]] || echo "the broker still uses the controllers"
}
