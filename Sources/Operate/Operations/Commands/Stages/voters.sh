# Makes new controllers voters, and completes a restored growth.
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
  if [ "$STAGE_GROWS" ]; then remember "stage $STAGE voters-added"; fi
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
    *'is not a voter'*)
      are_controllers_caught_up || { log_once "Waiting to add the voters: $unmet_reason" && return; }
      step=join_quorum ;;
    *) return 0 ;;
  esac
  for broker in $VOTERS; do run_stage_step "$broker" $step "$(node "$broker" host)" || log_once "Waiting: $unmet_reason"; done
}

# finish_growth REPLICATION_FACTOR MIN_ISR: a backup from the middle of a growth has the same tags as a later one, so Kafka decides.
finish_growth() {
  local instance problem unfinished="Kafka is up, but its growth may be incomplete. Only this finishes it: $self restore $time"
  run_stage_step "${BROKERS%% *}" check_voters $VOTERS || add_voters
  instance=$(require_instance "${BROKERS%% *}")
  problem=$(call_node "$instance" check_growth "$@") || fail "could not check the restored replicas. The error is shown above."
  if [ -z "$problem" ]; then return; fi
  log "The backup is from before the end of the growth: $problem. Completing the growth while Kafka runs."
  run_steps_of "$GROWTH_STEPS" finish
}
