#!/bin/bash
# Creates the topic `_schemas` before Schema Registry starts. Otherwise Schema Registry could create it with too few replicas while
# other brokers are still starting.
step_schemas() {
  create_topic "$(topics --list)" $SCHEMAS --partitions 1 --config cleanup.policy=compact ||
    fail "could not create ${SCHEMAS%% *}. Start the other brokers."
}
