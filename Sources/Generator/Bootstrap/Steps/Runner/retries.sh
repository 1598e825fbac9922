#!/bin/bash
# retry SECONDS COMMAND...: repeats the command until it succeeds. `set -e` does not apply within it.
retry() {
  local deadline=$((SECONDS + $1))
  until "${@:2}"; do
    ((SECONDS < deadline)) || return
    sleep 3
  done
}

# Fails, and makes the runner wait twice as long as before, up to 8 minutes. A registry counts failed pulls towards its rate limit.
back_off() {
  touch $RUN/back-off
  return 1
}
