#!/bin/bash
# Waits until the broker is registered with the cluster.
step_verify() {
  until list_brokers; do
    ((SECONDS < 90)) || fail "this broker is not registered with the cluster." \
      "$(check_container broker | grep memory || echo Check that a majority of the quorum is up.)"
    sleep 5
  done
}
