#!/bin/bash
# Kafka 2.3 has no kafka-leader-election (KIP-460), but enabling this setting triggers an election (DynamicLogConfig in Kafka).
elect_unclean() (
  local alter='run_tool kafka-configs --entity-type brokers --entity-default --alter'
  # A running broker ignores the deletion (KAFKA-9625), and setting it to false would drop the topics' own settings (KAFKA-9254).
  # No trap runs after SIGKILL or a power loss, so warn first.
  log "unclean elections stay on until each broker restarts, as with cluster.sh roll. If this command fails or is interrupted," \
    "run it again, so that it deletes the cluster-wide setting."
  # shellcheck disable=SC2064  # the variable is gone when the trap runs
  trap "$alter --delete-config unclean.leader.election.enable; date +%s > $MOUNT/.elected" EXIT
  $alter --add-config unclean.leader.election.enable=true
  sleep 5
)
