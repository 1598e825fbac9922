#!/bin/bash
# Starts the broker, unless that could lose records.
step_start() {
  has_free_space || fail "$FULL_MESSAGE"
  start_docker
  repair_time_indexes
  refuse_blank_broker_in_group # with single-broker
  wait_if_blank # with blank
  compose_up $BROKER_SERVICES
}
