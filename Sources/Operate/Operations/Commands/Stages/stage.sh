# Runs the steps of a stage, and records its progress.
# A stage is one rollout of a change that needs several. Each row of STAGE_STEPS has a phase, the brokers on which the step runs (or
# `local`), and a function with its arguments. The stage's progress is recorded in the file launched-in, where `render` reads it.
# Files without a stage count as one that is done.
is_stage() { [ -z "$STAGE" ] || has_recorded "stage $STAGE $1"; }

is_changing_quorum() { [ "$STAGE_ALTERS_QUORUM" ] && ! is_stage 'done'; }

# A new cluster starts with the files of the stage, so there is nothing to roll out.
skip_stage() {
  local progress
  for progress in started prepared 'done'; do is_stage $progress || remember "stage $STAGE $progress"; done
}

plan_stage() {
  local phase sentence
  if is_stage 'done'; then return; fi
  if is_stage started; then
    plan_step "Resume the stage: $STAGE_PURPOSE."
  else
    run_phase check "The stage has not started, and nothing was changed"
    plan_step "Start the stage: $STAGE_PURPOSE."
    if [ "$STAGE_QUESTION" ]; then plan_question "$STAGE_QUESTION"; fi
    if [[ $STAGE_NAME = upgrade-* ]]; then plan_question "Start the upgrade?"; fi
  fi
  case $STAGE_NAME:$REQUIRES in
    upgrade-release:*/protocol:*) plan_step "There is NO WAY BACK if this release has a newer ZooKeeper, except to restore the snapshots." ;;
    upgrade-*) plan_step "There is NO WAY BACK once a broker has been upgraded, except to restore the snapshots, which loses newer records." ;;
  esac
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
run_phase() { is_stage 'done' || run_steps_of "$STAGE_STEPS" "$@"; }

# run_steps_of TABLE PHASE [ADVICE]
run_steps_of() {
  local phase brokers command broker
  while read -r -u 3 phase brokers command; do
    if [ "$phase" != "$2" ]; then continue; fi
    if [ "$brokers" = local ]; then $command; continue; fi
    for broker in ${brokers//,/ }; do
      if [ "${3-}" ]; then run_stage_step "$broker" $command || fail "$unmet_reason. $3."; else wait_until run_stage_step "$broker" $command; fi
    done
  done 3<<< "$1"
}

# run_stage_step BROKER FUNCTION ARGUMENT...: the node function prints nothing if it succeeds, and otherwise the reason.
run_stage_step() {
  local instance problem
  load_resources
  instance=$(instances id state=running "broker=$1" | first)
  [ "$instance" ] || unmet "broker $1 has no running instance" || return
  problem=$(time_limit=$(at_most 900) call_node "$instance" "${@:2}" 2> "$scratch/error") ||
    problem="$2 failed: ${problem:-$(tail -n 1 "$scratch/error")}"
  [ -z "$problem" ] || unmet "on broker $1, $problem"
}

# The new files break a cluster that is not prepared for them, so no other command may deploy them first.
check_stage_prepared() {
  if ! is_changing_quorum; then return; fi
  is_stage prepared || fail "the rendered files are a stage that only $self roll can start: $STAGE_PURPOSE. To repair the cluster" \
    "first, check out the previous profile and output directory. If the cluster was never launched, render with --not-launched."
}
