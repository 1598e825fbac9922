#!/bin/bash
# Starts the companion services.
step_services() {
  local name text problems=''
  text=$(compose config --services)
  # Start the services one at a time, so that an image that can't be pulled does not block the other services.
  for name in $text; do
    text=$(compose up -d --pull missing --quiet-pull "$name" 2>&1) || problems+=" $name (${text##*$'\n'})"
    echo "$text"
  done
  [ -z "$problems" ] || fail "could not start$problems"
}
