#!/bin/bash
# Stop kafka-node-boot first, or its retries would restart the broker. Nodes from earlier versions of this program lack it.
stop_broker() { systemctl stop kafka-node-boot 2> /dev/null; docker stop -t 360 broker; }
start_broker() { systemctl start kafka-node-boot 2> /dev/null || docker start broker; }

# print_lag [GROUP]: kafka-consumer-groups prints most errors to standard output, and older releases still exit with status 0.
print_lag() {
  local output groups=--all-groups
#if kafka-2.3
  # --all-groups came with Kafka 2.4.
  if [ -z "${1-}" ]; then
    groups=$(consumer_groups --list) || return
    [ "$groups" ] || { echo "There are no consumer groups." && return; }
    while read -r output; do print_lag "$output" < /dev/null || return; done <<< "$groups"
    return
  fi
#endif
  if ! output=$(consumer_groups --describe "${1:+--group=}${1:-$groups}" 2>&1) || grep -q ^Error <<< "$output"; then
    fail "$(grep . <<< "$output" | head -n 3)"
  fi
  grep . <<< "${output:-There are no consumer groups.}"
}

consumer_groups() { tool timeout 100 kafka-consumer-groups --bootstrap-server $BOOTSTRAP --timeout 60000 "$@"; }

# print_log SERVICE
print_log() {
  local text
  if [ "$1" = boot ]; then journalctl -t kafka-node -n 200 --no-pager; return; fi
  text=$(timeout 60 docker logs --tail 200 -- "$1" 2>&1) ||
    fail "$text"$'\n'"The services are: boot" $(timeout 20 docker ps -a --format '{{.Names}}')
  echo "$text"
}
