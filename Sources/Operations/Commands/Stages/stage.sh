#!/bin/bash
# A stage is one rollout of a change that needs several. Each row of STAGE_STEPS has a phase, the brokers on which the step runs (or
# `local`), and a function with its arguments. The stage's progress is recorded in the file launched-in, where `render` reads it.
is_stage() { grep -qsx "stage $STAGE $1" launched-in; }

# A new cluster starts with the files of the stage, so there is nothing to roll out.
skip_stage() {
  local progress
  for progress in started prepared 'done'; do remember "stage $STAGE $progress"; done
}

plan_stage() {
  local phase sentence
  if is_stage 'done'; then return; fi
  if is_stage started; then
    plan_step "Resume the stage: $STAGE_PURPOSE."
  else
    run_phase check "The stage has not started, and nothing was changed"
    plan_step "Start the stage: $STAGE_PURPOSE."
#if STAGE_QUESTION
    plan_question "$STAGE_QUESTION"
#endif
  fi
  plan_stage_backups
  while read -r phase sentence; do
    if [ -z "$phase" ] || { [ "$phase" = prepare ] && is_stage prepared; }; then continue; fi
    plan_step "$sentence"
  done <<< "$STAGE_PLAN"
}

begin_stage() {
  if is_stage prepared; then return; fi
  if ! is_stage started; then
    take_stage_backup before
    remember "stage $STAGE started"
  fi
  run_phase prepare "The stage has started, so fix this now and run $self roll again"
  remember "stage $STAGE prepared"
}

finish_stage() {
  if is_stage 'done'; then return; fi
  run_phase finish
  take_stage_backup after
  remember "stage $STAGE done"
}

# run_phase PHASE [ADVICE]: with ADVICE, the first problem is fatal. Without it, each step is repeated until it succeeds.
run_phase() {
  local phase brokers command broker reason=''
  if is_stage 'done'; then return; fi
  while read -r -u 3 phase brokers command; do
    if [ "$phase" != "$1" ]; then continue; fi
    if [ "$brokers" = local ]; then $command; continue; fi
    for broker in ${brokers//,/ }; do
      if [ "${2-}" ]; then run_stage_step "$broker" $command || fail "$reason. $2."; else wait_until run_stage_step "$broker" $command; fi
    done
  done 3<<< "$STAGE_STEPS"
}

# run_stage_step BROKER FUNCTION ARGUMENT...: the node function prints nothing if it succeeds, and otherwise the reason.
run_stage_step() {
  local instance
  load_resources
  instance=$(instances id state=running "broker=$1" | first)
  [ "$instance" ] || { reason="broker $1 has no running instance" && return 1; }
  reason=$(time_limit=$(at_most 900) call_node "$instance" "${@:2}" 2> "$scratch/error") ||
    reason="$2 failed: ${reason:-$(tail -n 1 "$scratch/error")}"
  reason=${reason:+on broker $1, $reason}
  [ -z "$reason" ]
}
#if alters-quorum

# The new files break a cluster that is not prepared for them, so no other command may deploy them first.
check_stage_prepared() {
  is_stage prepared || fail "the rendered files are a stage that only $self roll can start: $STAGE_PURPOSE. To repair the cluster" \
    "first, check out the previous profile and output directory. If the cluster was never launched, add draft: true to the profile and render again."
}
#endif
#if stage-growth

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
}

are_controllers_caught_up() {
  local broker
  for broker in $VOTERS; do run_stage_step "$broker" check_caught_up || return; done
}

# repair_voters PROBLEMS: auto-join is off in this stage, so a controller that got a blank volume cannot replace its voter entry itself.
repair_voters() {
  local broker reason
  if [[ $1 != *'old voter entry'* ]]; then return; fi
  for broker in $VOTERS; do run_stage_step "$broker" repair_voter "$(node "$broker" host)" || log_once "Waiting: $reason"; done
}
#if shared-authority

# Prints the CA that a single node keeps on its data volume, or nothing once it is in Parameter Store.
read_first_ca() {
  local instance
  if grep -qsx authority launched-in; then return; fi
  instance=$(instances launched,id state=running | sort | first)
  [ "$instance" ] || fail "no broker is running, so its CA cannot be copied."
  call_node "${instance#* }" print_own_ca || fail "could not read the CA from ${instance#* }."
}

check_ca_parameter() {
  local own key stored
  own=$(read_first_ca) || exit
  key=$(current_ca_key) || exit
  if [ -z "$own" ] || [ -z "$key" ]; then return; fi
  stored=$(read_ca) || exit
  [ "$stored" = "$own" ] || fail "$AUTHORITY_PARAMETER holds a different CA than the running broker. If no cluster uses that parameter, delete it."
}
#endif
#endif
