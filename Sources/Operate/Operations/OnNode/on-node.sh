# On a node: checks the cluster's health, and elects leaders.
# The operator runs these functions as root on a node, which an earlier version of this program may have launched.

# check_cluster [BROKER HOST]: prints problems with brokers, partitions and the quorum, ignoring BROKER.
check_cluster() {
  local excluded=${1-}
  check_registered "$excluded" || return 0
  # Treat the excluded broker as in sync. Where it is the only in-sync replica, also treat it as the leader.
  topics --describe | awk -F'\t' -v OFS='\t' -v id="$excluded" '
    /Partition: / && $5 ~ "[ ,]" id "(,|$)" && $6 !~ "[ ,]" id "(,|$)" { $6 = $6 ($6 ~ /[0-9]/ ? "," : "") id }
    /Partition: / && $6 == "Isr: " id { $4 = "Leader: " id }
    { print }' | count_under_replicated || echo "the brokers are not responding"
  check_quorum "$excluded" "${2-}"
}

# check_registered EXCLUDED_BROKERS
check_registered() {
  local broker known
  known=" $1 $(list_brokers) "
  for broker in $BROKERS; do
    if [[ $known != *" $broker "* ]]; then echo "broker $broker is not registered" && return 1; fi
  done
}

# elect_leaders LOST_BROKERS: runs an unclean election for partitions whose last in-sync replica was on a lost volume. Otherwise that broker
# would return as the leader with an empty log, and the other replicas would truncate their logs.
elect_leaders() {
  check_registered "$1" || return
  if [[ $RELEASE = 5.3.* ]]; then
    # Kafka 2.3 has no kafka-leader-election (KIP-460). Instead, briefly enable unclean.leader.election.enable, which triggers an election
    # (DynamicLogConfig in DynamicBrokerConfig.scala). An interrupted attempt can have left it enabled.
    local setting=unclean.leader.election.enable defaults
    defaults=$(broker_defaults --describe) || { echo "the brokers are not responding" && return 1; }
    if [[ $defaults != *"$setting=true"* ]]; then
      if have_leaders "$1"; then return; fi
      broker_defaults --alter --add-config $setting=true > /dev/null
      sleep 5
    fi
    broker_defaults --alter --delete-config $setting > /dev/null || { echo "$setting may still be enabled" && return 1; }
    date +%s > "$MOUNT/.elected"
  else
    if have_leaders "$1"; then return; fi
    # Ignore errors: the tool fails if any partition has no surviving replica.
    run_election kafka-leader-election --election-type unclean --all-topic-partitions &> /dev/null || true
  fi
  sleep 5
  have_leaders "$1" || { echo "some partitions have no leader" && return 1; }
}

# Prints when this node last elected by that setting, and when its broker started, in seconds since 1970.
print_election_times() {
  local started
  started=$(docker inspect -f '{{.State.StartedAt}}' broker | date -f - +%s) && [ "$started" ] || return
  echo "$(cat "$MOUNT/.elected" 2> /dev/null || echo 0) $started"
}

# Like check_cluster, it succeeds even if it prints a problem.
try_election() { elect_leaders "$1" || true; }

elect_preferred_leaders() {
  if [[ $RELEASE = 5.3.* ]]; then
    run_election kafka-preferred-replica-election
  else
    run_election kafka-leader-election --election-type preferred --all-topic-partitions
  fi
}

# run_election TOOL OPTION...: the tool rejects the request.timeout.ms of older nodes.
run_election() {
  local server settings
  read -r server _ settings <<< "$BOOTSTRAP"
  tool sed /^request.timeout.ms=/d "${settings:-/dev/null}" < /dev/null |
    tool timeout 100 "$1" --bootstrap-server "$server" --admin.config /dev/stdin "${@:2}"
}

broker_defaults() { tool timeout 50 kafka-configs --bootstrap-server $BOOTSTRAP --entity-type brokers --entity-default "$@"; }

# have_leaders LOST_BROKERS: whether every partition with a surviving replica has a leader.
have_leaders() {
  topics --describe | awk -F'\t' -v lost=" $1 " '
    /Partition: / && !/Leader: [0-9]/ {
      for (i = split(substr($5, 11), ids, ","); i; i--) if (!index(lost, " " ids[i] " ")) offline = 1
    }
    END { exit offline }'
}

# print_broker_id MINUTES: prints nothing if the node has become a broker within that time.
print_broker_id() { [ "$(find /etc/kafka-node -name broker.env -mmin "-$1")" ] || echo "${BROKER_ID-}"; }
# Unlike list_brokers, it succeeds even if this node's broker is down.
print_brokers() { list_brokers || true; }
is_registered() { [[ " $(list_brokers) " = *" $1 "* ]]; }
volume_usage() { if mountpoint -q "$MOUNT"; then df --output=pcent "$MOUNT" | tail -n 1 | xargs; else echo missing; fi; }

# report_status BROKER [SKIP_CLUSTER [MARKER...]]: prints a summary line, the node's problems, then cluster problems prefixed with
# "cluster: ". The node's notes keep their prefix "note: ". Each MARKER that the code of a running broker's node does not contain is prefixed with "lacks: ".
report_status() {
  local registered='' certificates='' problems='' notes=''
  # Skip `kafka-node status` on nodes from early versions of this program, where it lists no problems.
  if [ -e /etc/kafka-node/support.sh ] || grep -qs ^find_faults /usr/sbin/kafka-node; then
    problems=$(kafka-node status | sed '/^Filesystem /,$d; /^healthy$/d; /^warning: /d; /^all is well$/d; /certificates are .* for .* days$/d') || true
    registered=$(sed -n '1s/.* sees brokers: //p' <<< "$problems")
    notes=$(sed -n '/^note: /p' <<< "$problems")
    # Older nodes advise against a restart, even if they are the sick one.
    problems=$(sed '1d; /^note: /d; s/Do not restart or replace this node/Before a restart, find the sick node/' <<< "$problems")
  fi
  registered=${registered:-$(list_brokers)}
  are_certificates_fresh || certificates='certificates not renewed, '
  if [[ " $registered " = *" $1 "* ]]; then
    echo "up, sees $registered, ${certificates}volume $(volume_usage)"
    list_missing_markers "${@:3}"
  else
    echo "not up, volume $(volume_usage), $(describe_boot)"
  fi
  if [ "$problems" ]; then echo "$problems"; fi
  if [ "$notes" ]; then echo "$notes"; fi
  iptables -t mangle -S PREROUTING 2> /dev/null | sed -n 's/^-A PREROUTING -p tcp -m multiport --dports \([0-9,]*\) -j DROP$/the firewall blocks clients on port \1/p'
  if [ "$problems" ] || [[ " $registered " != *" $1 "* ]]; then
    find_causes
  elif [ -z "${2-}" ]; then
    # Both report an unavailable quorum.
    { check_cluster ''; check_voters $VOTERS; } | uniq | sed 's/^/cluster: /'
  fi
}

list_missing_markers() {
  local marker
  for marker in "$@"; do
    grep -qsF -e "$marker" /usr/sbin/kafka-node /etc/kafka-node/{support,bundle}.sh || echo "lacks: $marker"
  done
}

# start_without LOST_BROKER...: starts this broker if the node holds it back because its volume is blank.
start_without() {
  # elect-leaders refuses this broker's own id.
  local lost=" $* "
  if grep -qs 'would erase' /run/kafka-node/steps/start; then kafka-node elect-leaders ${lost/ $BROKER_ID / }; fi
}

# Lets this broker start with a copy of its volume, because all other brokers have one too.
accept_copy() { if grep -qs 'has a copy' /run/kafka-node/steps/start; then rm -f "$MOUNT/.volume-id"; fi; }

# Prints how far the boot is: the step that runs for the first time, or else the last message.
describe_boot() {
  local step
  step=$(grep -lsx running /run/kafka-node/steps/* | grep -v '[.]log$')
  if [ ! -e /etc/kafka-node/node.env ]; then
    echo "still booting"
  elif [ "$step" ]; then
    echo "still booting, at the step ${step##*/}"
  else
    journalctl -b -t kafka-node -n 1 -o cat
  fi
}

# Explains well-known errors in the recent logs.
find_causes() {
  local messages heap
  messages=$(
    # Docker commands would hang while Docker waits for the data volume.
    if systemctl -q is-active docker; then
      for container in $(docker ps -a --format '{{.Names}}'); do
        docker logs --since 5m -n 500 "$container" 2>&1 | sed "s|.*OutOfMemoryError|container $container: &|"
      done
    fi
    journalctl -b -t kafka-node -n 20 -o cat
    # Docker resets OOMKilled when it restarts a container, but the kernel's message stays (mm/oom_kill.c).
    journalctl -k --since -10min -o cat
  )
  sed -nE "
    s/.*UnknownHostException: ([^ :]+).*/\1 does not resolve. Create its DNS record./p
    s/.*Recovering unflushed.*/Kafka is recovering its logs after an unclean shutdown. Wait, and do not restart other brokers./p
    s/.*chmod: .*kafka-data.*Operation not permitted.*/This instance lacks a fix, and cannot start. See: kafka-cloud-init help Operation not permitted/p
    s/.*(inconsistent with current leader|is less than accepted epoch|below the current high watermark).*/This node's metadata conflicts with the quorum's. See: kafka-cloud-init help A voter that cannot join/p
    s/.*No space left on device.*/No space left on a volume. Enlarge it./p
    s/.*Killed process [0-9]+ \(java\).*/Linux killed a Java process for lack of memory. Set a smaller heap or a larger instance.type, render, and run roll./p
    s/^container ([^:]+): .*OutOfMemoryError: (Java heap|GC overhead).*/The container \1 ran out of heap. Raise services.\1.heap, render, and run roll./p
  " <<< "$messages" | sort -u
  { echo "$messages" && grep -hs '^failed: ' /run/kafka-node/steps/*; } | explain_pull_errors | sort -u
  heap=$(sed -n 's/.*failed to map \([0-9]*\) bytes.*/\1/p' <<< "$messages" | tail -n 1)
  if [ "$heap" ]; then
    echo "Java cannot allocate a heap of $((heap >> 20)) MB on an instance with $(awk '/^MemTotal/ {print int($2 / 1024)}' /proc/meminfo) MB." \
      "Use a smaller heap or a larger instance.type."
  fi
}

# Explains the errors with which Docker fails to pull an image.
explain_pull_errors() {
  sed -nE "
    s/.*toomanyrequests.*/The registry's pull rate limit was reached. Wait, or run sudo docker login on the node./p
    /^(failed: |kafka-node: )|Error response from daemon/!d
    s/.*(manifest unknown|manifest for .* not found|resolve reference .* not found).*/An image does not exist. Correct it in the profile, render, and run roll./p
    s/.*no matching manifest.*/An image is not built for this instance's architecture. Correct it in the profile, render, and run roll./p
    s/.*(pull access denied|no basic auth|unauthorized|denied: ).*/An image is private or does not exist. Correct it in the profile, or run sudo docker login on the node./p
    s/.*https:..([^\/]+)\/v2\/.*(imeout|deadline|no such host|refused|unreachable).*/The registry \1 cannot be reached. Check the node's outbound internet access./p
  "
}
