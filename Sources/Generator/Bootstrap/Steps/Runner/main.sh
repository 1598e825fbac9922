#!/bin/bash
main() {
  [ $EUID = 0 ] || fail "run this with sudo."
  install -dm 700 $RUN
  case ${1-} in
    boot) boot_once ;;
    service) boot_until_done ;;
    stop) stop_node ;;
    status) show_status "${2-}" ;;
    tool) run_tool "${@:2}" ;;
    compose | check_volume | stop_containers | stop_at_shutdown | watch_volume) "$@" ;;
    *) call_step "$@" ;;
  esac
}

call_step() {
  if ! has_command "step_${1-}"; then
    echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
    exit 64
  fi
  # The runner and an operator take turns at a step, except at those that can hang in an image pull.
  if ! has_word 'start services' "$1"; then
    exec 8> "$RUN/$1.lock"
    flock 8
  fi
  echo "kafka-node: $1"
  "step_$1" "${@:2}"
}

# Implements kafka-room.service. Three seconds is less than a crashed broker needs to start again. Each check is a new process,
# because the steps `claim` and `bundle` add settings and functions.
watch_volume() {
  while sleep 3; do
    "$0" room > /dev/null || true
  done
}
