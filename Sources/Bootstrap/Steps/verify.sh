#!/bin/bash
# Waits until the broker is registered with the cluster.
step_verify() {
  until list_brokers; do
    ((SECONDS < 90)) || fail "this broker is not registered with the cluster. Check that most nodes are up."
    sleep 5
  done
}
