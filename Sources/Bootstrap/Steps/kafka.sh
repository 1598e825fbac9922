#!/bin/bash
# Prints the ids of the brokers in the cluster. Succeeds if the local broker is among them.
list_brokers() {
  tool timeout 50 kafka-broker-api-versions --bootstrap-server $BOOTSTRAP 2> /dev/null |
    sed -En '/-> ERROR/!s/.*\(id: ([0-9]*) .*/\1/p' | sort -n | xargs | sed "/\b$BROKER_ID\b/!q1"
}

# Reads `kafka-topics --describe`, and reports how many partitions have no leader or a replica that is not in sync.
count_under_replicated() {
  awk -F'\t' '
    /Partition: / { all++; lagging += !/Leader: [0-9]/ || split(substr($6, 6), ids, ",") < split($5, ids, ",") }
    END { if (lagging) print lagging " of " all " partitions are under-replicated" }'
}

topics() { tool timeout 50 kafka-topics --bootstrap-server $BOOTSTRAP "$@"; }

# Runs a command in the broker's container, without the broker's Java options.
tool() {
  local tty=''
  docker_runs
  # Allocate a terminal for interactive use, so that Ctrl-C reaches the command.
  if [ -t 0 ] && [ -t 1 ]; then tty=-t; fi
  docker exec -i $tty broker sh -c 'exec env -i PATH="$PATH" JAVA_HOME="$JAVA_HOME" "$@"' sh "$@"
}

# Fails if Docker is not running. Without this check, Docker commands would hang while the data volume is missing.
docker_runs() { systemctl -q is-active docker || fail "Docker is not running."; }
