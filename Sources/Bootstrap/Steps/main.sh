#!/bin/bash
main() {
  local lock=/run/kafka-node
  [ $EUID = 0 ] || fail "run this with sudo."
  install -dm 700 $lock
  case ${1-} in
    boot)
      systemctl start kafka-node
      rm -rf $STATES
      run_steps
      ;;
    service)
      # Flush the files that cloud-init wrote, so that they survive a power loss.
      sync
      # Run `room` every 30 seconds, or within 3 if the volume is full: a crashed broker needs longer to start again.
      # The loop has its own systemd scope, so it continues after this unit stops. The fixed name prevents a second loop.
      # On Amazon Linux 2, systemd 219 has no `-u` (its run.c).
      systemd-run --scope --unit kafka-room \
        bash -c "while sleep 3; do for _ in {1..9}; do df $MOUNT | grep -q 100% || sleep 3; done; $0 room; done" &> /dev/null &
      rm -rf $STATES
      # systemd counts SIGTERM as a successful exit, and would not restart the loop (systemd.service(5), Restart=).
      trap 'exit 1' TERM
      until run_steps; do sleep 30; done
      ;;
    stop)
      systemctl stop kafka-node
      compose stop
      echo "Stopped until the next reboot. To start: sudo kafka-node boot"
      ;;
    status) show_status "${2-}" ;;
    tool) run_tool "${@:2}" ;;
    compose | check_volume | stop_containers) "$@" ;;
    *)
      if ! is_defined "step_${1-}"; then
        echo "usage: kafka-node boot|stop|status [--json]|compose|tool NAME ...|${STEPS// /|}" >&2
        exit 64
      fi
      # Take a lock, so that the service and an operator can't run boot steps at the same time. LOCKED lets one step call another.
      # `checkout` has its own lock, because it can wait for minutes.
      if [ "$1" = checkout ]; then lock=/opt; fi
      if has_word "$STEPS" "$1" && [ -z "${LOCKED-}" ]; then LOCKED=yes exec flock $lock "$0" "$@"; fi
      echo "kafka-node: $1"
      "step_$1" "${@:2}"
      ;;
  esac
}
