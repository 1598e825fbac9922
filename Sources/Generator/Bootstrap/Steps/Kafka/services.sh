#!/bin/bash
# Starts the companion services. If you run this step, it also applies an edit of the broker.
step_services() {
  local names name output problems=''
  require_kafka
  if [ -z "${IN_RUNNER-}" ]; then
    compose_up $BROKER_SERVICES
  fi
  names=$(compose config --services)
  # Start the services one at a time, so that an image that can't be pulled does not block the other services.
  for name in $names; do
    if has_word "$BROKER_SERVICES" "$name"; then
      continue
    fi
    output=$(once "$name" start_companion "$name" 2>&1) || problems+=" $name (${output##*$'\n'})"
    echo "$output"
  done
  [ -z "$problems" ] || fail "could not start$problems"
}

# Compose also starts what a service depends on, and somebody may stop Kafka during the pull.
start_companion() {
  pull_images "$1" || return
  require_kafka
  compose_up "$1"
}

require_kafka() {
  local name
  for name in $BROKER_SERVICES; do
    is_running "$name" || fail "$name is not running. To start it, run: sudo kafka-node boot"
  done
}
