#!/bin/bash
# set_replicas TOPIC:FACTOR...: changes replication factors, and waits until the new replicas are in sync. An empty TOPIC sets the minimum
# factor for all other topics.
set_replicas() {
  local instance report reported=''
  CALM=0 wait_healthy
  instance=$(require_instance "${BROKERS%% *}")
  while report=$(call_node "$instance" continue_replication "$@") || fail "the reassignment failed. The error is shown above."; [ "$report" ]; do
    if [ "$report" != "$reported" ]; then log "$report"; fi
    reported=$report
    sleep 5
  done
}
