#!/bin/bash
## move BROKER,BROKER...
##   Reassign all partitions to these brokers, throttled to 50 MB/s. If interrupted, run it again to resume.
run_move() {
  local instance broker report reported=''
  take_lock
  wait_healthy
  for broker in ${1//,/ }; do
    instance=$(require_instance "$broker")
    report=$(call_node "$instance" volume_usage)
    case $report in
      8?% | 9?% | 100%) fail "the data volume of broker $broker is $report full, and a reassignment needs free space." \
        "Increase data.volume.size, render, and run $self launch." ;;
    esac
  done
  while report=$(call_node "$instance" continue_reassignment "$1") || fail "the reassignment failed. The error is shown above."; [ "$report" ]; do
    if [ "$report" != "$reported" ]; then log "$report"; fi
    reported=$report
    sleep 10
  done
  echo "All partitions are on brokers $1, and the throttle is removed."
}
