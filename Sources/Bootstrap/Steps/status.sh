#!/bin/bash
# Prints the node's status, and succeeds if no problem is found.
show_status() {
  local brokers up=true problems text steps
  brokers=$(list_brokers) || up=false
  problems=$(find_problems 2>&1) || true
  text=$(describe_node 2>&1) || true
  if [ "$1" = --json ]; then
    text=$(to_json 's/.*/"&"/' <<< "$text")
    steps=$(list_steps | to_json 's/([^:]*):([a-z]*)(: )?(.*)/"\1": {"state": "\2", "error": "\4"}/')
    text="{\"up\": $up, \"sees\": [${brokers// /, }], \"steps\": {$steps}, \"text\": [$text]}"
  fi
  echo "$text"
  [ -z "$problems" ]
}

# to_json EXPRESSION: escapes each line, applies the sed expression to it, and joins the lines with commas.
to_json() { sed -E 's/[[:cntrl:]]//g; s/[\\"]/\\&/g' | sed -E "$1" | paste -sd ,; }

describe_node() {
  echo "broker ${BROKER_ID:-none} of $CLUSTER sees brokers: ${brokers:-none}"
  echo "${problems:-healthy}"
  if is_defined describe_certificates; then describe_certificates; fi
  df -h / "$MOUNT"
  list_steps
  (docker_runs 2> /dev/null; docker ps -a; docker logs -n 99 broker |& grep -v $'^\tat ' | tail -n 9)
  journalctl -b -t kafka-node -n 20
}

# Runs in a subshell, so its variables need no `local`.
find_problems() {
  list_steps | sed -En 's/^([^:]*):failed/step \1 failed/p'
  for name in / "$MOUNT"; do
    # Docker waits for the data volume, and with `identity: volume` the node has no host name until then.
    mountpoint -q "$name" || { echo "$name is not mounted yet." && return; }
    ! df "$name" | grep -qE '(9.|100)%' || echo "$name is full. Enlarge the volume."
  done
  docker_runs
  if is_defined check_certificates; then check_certificates; fi
  # Check that the host name resolves to this instance, not to the previous one. Skip public addresses, which do not appear on the
  # instance's network interfaces. NAME is unset if clients connect by address.
  read -r address _ < <(getent ahostsv4 "${NAME-localhost}") || true
  [[ ! ${address:-10.} =~ ^(10|172|192)[.] || $(ip -o address) = *" $address/"* ]] ||
    echo "$NAME resolves to ${address:-nothing}, not this instance."
  sed -n 's/.*container_name: //p' "$COMPOSE_FILE" | while read -r name; do check_container "$name"; done
  $up || { echo "this broker is not registered with the cluster." && return; }
  { topics --describe | count_under_replicated || echo "partitions are unknown"; } |
    sed 's/$/. Do not restart or replace a running broker./'
}

# A container is healthy if it is running and Docker has not restarted it in the last minute. A one-time job is healthy once it has
# succeeded.
check_container() {
  local status
  status=$(docker ps -a -f "name=^$1$" --format '{{.Status}}')
  case "$status $(docker inspect -f '{{.RestartCount}} {{.HostConfig.RestartPolicy.Name}}' "$1" 2> /dev/null)" in
    *Paused* | Up*second*' '[1-9]*) ;;
    # Status 137 is SIGKILL. Docker doesn't restart a container that it has killed itself, so the kernel probably did.
    'Restarting (137)'*) status+='. Probably out of memory: use a smaller heap or a larger instance.type.' ;;
    Up* | 'Exited (0)'*no | 'Exited (0)'*on-failure) return ;;
  esac
  echo "container $1 is not up: ${status:-missing}"
}
