# Makes new controllers voters.
# Makes the new controllers voters, once all of them have caught up: a quorum of two needs both. Does nothing while a broker has yet to
# restart as a controller.
add_voters() {
  local broker instance container
  load_resources
  for broker in $VOTERS; do
    instance=$(require_instance "$broker")
    container=$(call_node "$instance" controller_container) || fail "could not read the configuration of broker $broker. Run $self roll again."
    if [ "$container" = none ]; then return; fi
  done
  wait_until are_controllers_caught_up
  log "All controllers have caught up. Making them voters."
  for broker in $VOTERS; do wait_until run_stage_step "$broker" join_quorum "$(node "$broker" host)"; done
  remember "stage $STAGE voters-added"
}

are_controllers_caught_up() {
  local broker
  for broker in $VOTERS; do run_stage_step "$broker" check_caught_up || return; done
}

# repair_voters PROBLEMS: auto-join is off in this stage, so a controller that got a blank volume cannot replace its voter entry itself.
repair_voters() {
  local broker step
  case $1 in
    *'old voter entry'*) step=repair_voter ;;
    *'is not a voter'*) step=join_quorum ;;
    *) return 0 ;;
  esac
  for broker in $VOTERS; do run_stage_step "$broker" $step "$(node "$broker" host)" || log_once "Waiting: $unmet_reason"; done
}
