#!/bin/bash
# Completes the lifecycle hook once all replicas are in sync, so that the Auto Scaling group continues with the next instance.
step_lifecycle-hook() {
  local response lagging marker=/etc/kafka-node/lifecycle-hook
  # The hook is active only during an instance's first boot. Later, the profile may remove it, with the permission to call it.
  if [ -e $marker ]; then
    return
  fi
  use_aws
  if response=$(call_hook record-lifecycle-action-heartbeat 2>&1); then
    lagging=$(topics --describe | count_under_replicated)
    [ -z "$lagging" ] || fail "the Auto Scaling group is waiting because $lagging."
    call_hook complete-lifecycle-action --lifecycle-action-result CONTINUE
  else
    [[ $response = *'No active Lifecycle Action'* ]] || fail "$response"
  fi
  touch $marker
}

call_hook() {
  aws autoscaling "$@" --auto-scaling-group-name "$GROUP" --lifecycle-hook-name in-service \
    --instance-id "$(instance_metadata instance-id)"
}
