# On a node: stops and starts the broker, and prints lag, logs and topics.
# Stop kafka-node-boot first, or its retries would restart the broker. Nodes from earlier versions of this program lack it.
stop_broker() { systemctl stop kafka-node-boot 2> /dev/null; docker stop -t 360 broker; }
start_broker() { systemctl start kafka-node-boot 2> /dev/null || docker start broker; }

# print_lag [GROUP]
print_lag() {
  local kind names name printed=''
  # Share groups and streams groups exist since Kafka 4.1, and each kind has its own tool.
  case $RELEASE in [5-7].* | 8.0.*) ;; *)
    for kind in share streams; do
      names=$(group_tool $kind --list) || { echo "Could not list the $kind groups, so their lag is missing." >&2 && continue; }
      while IFS= read -r name; do
        if [ -z "$name" ] || [ "$name" != "${1:-$name}" ]; then continue; fi
        echo "The $kind group $name:"
        group_tool $kind --describe "--group=$name" || return
        printed=yes
      done <<< "$names"
    done ;;
  esac
  if [ "${1-}" ]; then
    [ "$printed" ] || group_tool consumer --describe "--group=$1"
  else
    names=$(describe_consumer_groups) || return
    echo "${names:-There are no consumer groups.}"
  fi
}

describe_consumer_groups() {
  local names name
  # --all-groups came with Kafka 2.4.
  if [[ $RELEASE != 5.3.* ]]; then group_tool consumer --describe --all-groups; return; fi
  names=$(group_tool consumer --list) || return
  while IFS= read -r name; do
    if [ "$name" ]; then group_tool consumer --describe "--group=$name" || return; fi
  done <<< "$names"
}

# group_tool KIND OPTION...: the tools print most errors to standard output, and may still exit with status 0. An error follows an
# empty line (printError in ConsumerGroupCommand), unlike the name of a group in a list or a table.
group_tool() {
  local output status=0
  output=$(
    # Keep warnings out of a list of names.
    [ "$2" = --list ] || exec 2>&1
    tool timeout 100 "kafka-$1-groups" --bootstrap-server $BOOTSTRAP --timeout 60000 "${@:2}" < /dev/null
  ) || status=$?
  if [[ $status != 0 || $'\n'$output = *$'\n\nError: '* ]]; then
    sed '/^$/d' <<< "$output" | sed -n 1,3p >&2
    return 1
  fi
  sed '/^$/d' <<< "$output"
}

# print_log SERVICE
print_log() {
  local text
  if [ "$1" = boot ]; then journalctl -t kafka-node -n 200 --no-pager; return; fi
  text=$(timeout 60 docker logs --tail 200 -- "$1" 2>&1) ||
    fail "$text"$'\n'"The services are: boot" $(timeout 20 docker ps -a --format '{{.Names}}')
  echo "$text"
}

with_input() { base64 -d <<< "$1" | gzip -d | "${@:2}"; }

# print_result FUNCTION ARGUMENT...: prints STATUS:OUTPUT:ERRORS, with the last two in base64, so that one request can call several functions.
print_result() {
  local streams status=0
  streams=$({ errors=$({ "$@" 3>&- < /dev/null | base64 -w 0 >&3; } 2>&1) || status=$?; } 3>&1
    echo ":$(printf %s "$errors" | base64 -w 0)"
    exit $status) || status=$?
  echo "$status:$streams"
}

list_topics() {
  topics --describe | awk '
    BEGIN { printf "%-40s PARTITIONS REPLICAS\n", "TOPIC" }
    /Partition: / { count[$2]++; replicas[$2] = split($8, ids, ",") }
    END { fflush(); for (t in count) printf "%-40s %10d %8d\n", t, count[t], replicas[t] | "sort" }'
}

# Prints the newest metadata version that the broker supports, and the one in use, such as "4.4 4.3" (FeatureCommand in Kafka).
print_metadata_versions() {
  tool timeout 60 kafka-features --bootstrap-server $BOOTSTRAP describe |
    sed -En 's/.*metadata[.]version.*SupportedMaxVersion: ([0-9.]+).*FinalizedVersionLevel: ([0-9.]+).*/\1 \2/p'
}
