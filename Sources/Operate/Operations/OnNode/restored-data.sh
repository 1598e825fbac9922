# On a node: stops Kafka for a restore, prepares the restored volume, and checks and repairs the restored topics.
# Prints the topics that have partitions on the data volume, but that the cluster does not list. A broker appends -stray to the directory
# of such a partition when it starts (LogManager in Kafka). Older strays came with the backup; this instance wrote node.env.
list_lost_topics() {
  local known identity stored=''
  known=$(topics --list) || return
  for identity in "$MOUNT"/*/meta.properties; do
    if [ ! -e "$identity" ]; then continue; fi
    stored+=$(find "${identity%/*}" -mindepth 1 -maxdepth 1 -type d \( ! -name '*-stray' -o -cnewer /etc/kafka-node/node.env \) \
      -printf '\n%f') || return
  done
  sed -E 's/\.[0-9a-f]{32}-stray$//' <<< "$stored" | sed -nE '/^__cluster_metadata-/d; s/-[0-9]+$//p' | sort -u |
    comm -23 - <(cut -d ' ' -f 1 <<< "$known" | sort)
}

# discard_metadata_after_mount BROKER...: a broker's copy of the metadata can be ahead of the restored quorum, which then reuses its offsets.
# If this node is or becomes one of these brokers, a background job deletes the copy between the steps `mount` and `directories`. It holds
# the lock of the latter (see call_step in kafka-node), so the boot waits for it, and needs nothing more from this script.
discard_metadata_after_mount() {
  # The profile's own scripts run before this service, and may reboot the node.
  systemctl -q is-active kafka-node-boot || fail "it is still booting"
  install -dm 700 /run/kafka-node && exec 8> /run/kafka-node/directories.lock || return
  if ! flock -n 8 || mountpoint -q "$MOUNT"; then return 0; fi
  # In a process group of its own, the job outlives this call.
  set -m
  (
    trap '' HUP
    until mountpoint -q "$MOUNT"; do sleep 1; done
    # shellcheck source=/dev/null  # The step `claim` may have added the broker id.
    . /etc/kafka-node/node.env
    # The parent directory may be immutable.
    if [[ " $* " = *" $BROKER_ID "* ]]; then rm -f "$MOUNT/kafka-data/__cluster_metadata-0"/*; fi
  ) < /dev/null &> /dev/null &
}

# Stops the boot steps first, because they would start the containers again.
stop_containers() {
  local containers
  systemctl stop kafka-node-boot 2> /dev/null
  systemctl -q is-active docker || return 0
  containers=$(docker ps -q) || return
  [ -z "$containers" ] || docker stop -t 60 $containers || return
  # The volume is set aside, and Kafka has left the ends of its indexes in the page cache.
  timeout 60 sync -f "$MOUNT" || true
}

# The tool asks one broker at a time, and by default omits the transactions of the last 15 minutes.
list_hanging_transactions() {
  local broker
  for broker in $BROKERS; do transactions find-hanging --broker-id "$broker" --max-transaction-timeout 0 || return; done
}

transactions() { tool timeout 100 kafka-transactions --bootstrap-server $BOOTSTRAP "$@" < /dev/null; }

# ask_groups KIND OPTION...: unlike group_tool, it keeps the two streams apart, which would otherwise mix within a line.
ask_groups() { tool timeout 100 "kafka-$1-groups" --bootstrap-server $BOOTSTRAP --timeout 60000 "${@:2}" < /dev/null; }

# reset_offsets KIND GROUP: reads lines of TOPIC,PARTITION,OFFSET. Kafka refuses that for an active group. Older tools can't read a pipe.
reset_offsets() {
  # shellcheck disable=SC2016  # the container's shell expands it
  tool timeout 100 sh -c 'file=$(mktemp) && trap "rm $file" EXIT && cat > "$file" && "$@" "$file"' sh "kafka-$1-groups" \
    --bootstrap-server $BOOTSTRAP --reset-offsets --execute "--group=$2" --from-file
}
