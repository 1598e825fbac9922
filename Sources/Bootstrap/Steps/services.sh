#!/bin/bash
# Starts the companion services.
step_services() {
  local name text problems=''
  text=$(compose config --services)
  # Start the services one at a time, so that an image that can't be pulled does not block the other services.
  for name in $text; do
    ! has_word "$BROKER_SERVICES" "$name" || continue
    # Compose also starts what a service depends on. So pull first, and continue only if nobody has stopped Kafka: `docker top`
    # fails for a stopped container. Without --no-recreate, the pull would leave an edited broker stopped.
    text=$({ compose_up --no-start --no-recreate "$name" && xargs -n 1 docker top <<< $BROKER_SERVICES > /dev/null &&
      compose_up "$name"; } 2>&1) || problems+=" $name (${text##*$'\n'})"
    echo "$text"
  done
  [ -z "$problems" ] || fail "could not start$problems"
}
