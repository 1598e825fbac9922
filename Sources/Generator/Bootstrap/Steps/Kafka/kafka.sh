#!/bin/bash
# Prints the reply of each registered broker, or ERROR.
ask_brokers() {
  tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null
}

# list_brokers [REPLIES]: prints the ids of the brokers that respond. Succeeds if the local broker is among them.
# shellcheck disable=SC2120  # only `kafka-node status` passes the replies
list_brokers() {
  local ids
  ids=$(echo "${1-$(ask_brokers)}" | sed -En '/-> ERROR/d; s/.*\(id: ([0-9]*) .*/\1/p' | sort -n | xargs)
  echo "$ids"
  [[ " $ids " = *" ${BROKER_ID:-none} "* ]]
}

# Reads `kafka-topics --describe`, and reports how many partitions have no leader or a replica that is not in sync.
count_under_replicated() {
  awk -F'\t' '
    /Partition: / {
      all++
      replicas = split($5, ids, ",")
      in_sync = split(substr($6, 6), ids, ",")
      if ($4 !~ /Leader: [0-9]/) offline++
      else if (in_sync < replicas) lagging++
    }
    END {
      if (offline) print offline " of " all " partitions have no leader"
      if (lagging) print lagging " of " all " partitions are under-replicated"
    }'
}

topics() {
  tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"
}

# Runs a command without the broker's Java options. It runs in the broker's container, unless IN_CONTAINER names another way.
tool() {
  local tty=''
  require_docker
  # Allocate a terminal for interactive use, so that Ctrl-C reaches the command.
  if [ -t 0 ] && [ -t 1 ]; then
    tty=-t
  fi
  # shellcheck disable=SC2016  # the container's shell expands them
  ${IN_CONTAINER-docker exec -i $tty broker} sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
}

is_docker_active() {
  systemctl -q is-active docker
}

# Without this check, Docker commands would hang while the data volume is missing.
require_docker() {
  is_docker_active || fail "Docker is not running. For the cause, run: journalctl -u docker"
}
