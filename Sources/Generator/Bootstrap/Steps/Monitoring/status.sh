#!/bin/bash
# cluster.sh searches this output; NodeMessageTests has the phrases that it needs.

# show_status [--json]: prints the node's status, and succeeds if no problem is found.
show_status() {
  local replies brokers is_up=true problems text
  replies=$(ask_brokers) || true
  brokers=$(list_brokers "$replies") || is_up=false
  problems=$(find_problems $is_up "$replies" 2>&1) || true
  text=$(print_status "$brokers" "$problems" 2>&1) || true
  if [ "$1" = --json ]; then
    print_json $is_up "$brokers" "$text"
  else
    echo "$text"
  fi
  [ -z "$problems" ]
}

# print_json IS_UP BROKERS TEXT
print_json() {
  local steps text
  steps=$(list_steps | escape_json | sed -E 's/([^:]*):([a-z]*)(: )?(.*)/"\1": {"state": "\2", "error": "\4"}/' | paste -sd ,)
  text=$(echo "$3" | escape_json | sed 's/.*/"&"/' | paste -sd ,)
  echo "{\"up\": $1, \"sees\": [${2// /, }], \"steps\": {$steps}, \"text\": [$text]}"
}

escape_json() {
  sed -E 's/[[:cntrl:]]//g; s/[\\"]/\\&/g'
}

# print_status BROKERS PROBLEMS
print_status() {
  echo "broker ${BROKER_ID:-none} of $CLUSTER sees brokers: ${1:-none}"
  echo "${2:-healthy}"
  warn_of_group # with group
  [ "$2" ] || note_few_replicas # with few-replicas
  describe_certificates # with renewal
  df -h / "$MOUNT"
  list_steps
  if is_docker_active; then
    docker ps -a
    docker logs -n 99 broker 2>&1 | grep -v $'^\tat ' | tail -n 9
  fi
  journalctl -b -t kafka-node -n 20
}

# find_problems IS_UP REPLIES: prints a line for each problem.
find_problems() {
  local names name
  [ ! -e $RUN/stalled ] || fail "$STALL_MESSAGE"
  list_steps | sed -En 's/^([^:]*):failed/step \1 failed/p'
  check_usage /
  check_file_system
  # Docker waits for the data volume, and with `identity: volume` the node has no host name until then.
  if ! mountpoint -q "$MOUNT"; then
    echo "$MOUNT is not mounted yet."
    return
  fi
  has_free_space || echo "$FULL_MESSAGE"
  check_usage "$MOUNT"
  require_docker
  check_certificates # with renewal
  check_host_name
  names=$(compose config --services 2> /dev/null) || echo "services are unknown, because Compose rejects $COMPOSE_FILE."
  # Only a service from the user's compose file can have other containers than one of its own name.
  names=$(list_containers $names) # with container-names
  for name in $names; do
    check_container "$name"
  done
  # Nothing may be restarted on a full volume.
  has_free_space || return
  # A line that starts with `this CONTAINER` is about this node.
  check_kafka "$@" | sed -E '
    s/^this ([a-z]*).*/&. If that lasts while the other nodes work: sudo docker restart \1/
    t
    s/$/. Before a restart, find the sick node./'
}

# check_kafka IS_UP REPLIES
check_kafka() {
  if [ "$1" = false ]; then
    # The probe can't tell a broker that has not registered from one that is busy.
    echo "this broker did not respond in time"
    return
  fi
  check_ensemble # with ensemble
  check_quorum # with quorum
  echo "$2" | sed -En 's/.*\(id: ([0-9]*) .*-> ERROR.*/broker \1 is registered, but does not respond/p'
  topics --describe 2> /dev/null | count_under_replicated || echo "partitions are unknown, because kafka-topics failed"
}

check_usage() {
  if (($(measure pcent "$1") >= 90)); then
    echo "$1 is $(measure pcent "$1")% used. Enlarge the volume."
  fi
}

# Reports a host name that resolves to nothing, or to the previous instance. A public address does not appear on the instance's
# network interfaces. NAME is unset if clients connect by address.
check_host_name() {
  local address
  read -r address _ < <(getent ahostsv4 "${NAME-localhost}") || true
  case $address in
    '' | 10.* | 172.* | 192.*)
      [[ $(ip -o address) = *" $address/"* ]] || echo "$NAME resolves to ${address:-nothing}, not this instance."
      ;;
  esac
}

check_container() {
  local status
  status=$(start_error "$1" || docker ps -a -f "name=^$1$" --format '{{.Status}}')
  if is_healthy "$1" "$status"; then
    return
  fi
  # Status 137 is SIGKILL. Docker doesn't restart a container that it has killed itself, so the kernel probably did.
  if [[ $status = 'Restarting (137)'* ]]; then
    status+='. Probably out of memory.'
  fi
  echo "container $1 is not up: ${status:-missing}"
}

# is_healthy CONTAINER STATUS
is_healthy() {
  local restarts policy
  read -r restarts policy < <(docker inspect -f '{{.RestartCount}} {{.HostConfig.RestartPolicy.Name}}' "$1" 2> /dev/null)
  case $2 in
    *Paused* | *unhealthy*) false ;;
    # Up for less than a minute, which is fine unless Docker has restarted it.
    Up*second*) [ "$restarts" = 0 ] ;;
    Up*) true ;;
    # A one-time job that has succeeded.
    'Exited (0)'*) has_word 'no on-failure' "$policy" ;;
    *) false ;;
  esac
}
