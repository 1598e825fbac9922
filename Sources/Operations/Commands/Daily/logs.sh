#!/bin/bash
## lag [GROUP]
##   Print the lag of a consumer, share or streams group, or of all groups, for each partition.
run_lag() {
  local instance
  load_resources
  instance=$(serving_instance)
  time_limit=240 call_node "$instance" print_lag "$@"
}

## logs BROKER [SERVICE]
##   Print the last 200 log lines of the broker or another container. For the boot log, use `boot` as SERVICE.
run_logs() {
  local instance
  load_resources
  instance=$(running_instance "broker=$1")
  call_node "$instance" print_log "${2:-broker}"
}

# Prints the instance of the first broker that is up. Falls back to any running instance, so that the caller gets an error to report.
serving_instance() {
#if several-brokers
  local broker instance
  for broker in $BROKERS; do
    instance=$(instances id state=running "broker=$broker" | first)
    if [ "$instance" ] && call_node "$instance" is_registered "$broker" &> /dev/null; then echo "$instance" && return; fi
  done
#endif
  running_instance
}

# running_instance [CONDITION]
running_instance() {
  instances id state=running "$@" | first | grep . && return
  check_not_stopped
  fail "no instance is running${1:+ for ${1/=/ }}. Check $self status."
}
