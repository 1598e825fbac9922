#!/bin/bash
# Waits until the broker responds as a member of the cluster.
step_verify() {
  until list_brokers; do
    if ((SECONDS >= 90)); then
      fail "this broker did not respond in time." ${PEERS+Check that a majority of the quorum is up.} "$(check_container broker)"
    fi
    sleep 5
  done
}
