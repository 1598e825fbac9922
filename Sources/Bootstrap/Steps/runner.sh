#!/bin/bash
# This directory has a file for each step that has started. The file holds the step's state: `running`, `done`, `failed: ERROR` or
# `optional: ERROR`. The last state means that one of the OPTIONAL_STEPS failed, which does not affect Kafka.
STATES=/run/kafka-node/steps
round=0

# Runs the steps in order, and stops if a required step fails. Until the broker is up, each retry starts from the first step,
# because a volume may have been attached or detached in the meantime.
run_steps() {
  local step status=0
  mkdir -p $STATES
  for step in $STEPS; do
    # Reload the settings, because the step `claim` can change them, including the list of steps.
    . /etc/kafka-node/node.env
    if ! has_word "$STEPS" "$step" || { is_done verify && is_done "$step"; }; then continue; fi
    # The git server may be blocked for good, so try the last step only in rounds 1, 2, 4, 8 and so on.
    if [ "$step" = checkout ] && is_done verify && ((++round & (round - 1))); then return 1; fi
    if run_step "$step"; then continue; fi
    status=1
    has_word "${OPTIONAL_STEPS-}" "$step" || break
  done
  return $status
}

is_done() { grep -qsx 'done' "$STATES/$1"; }

# Runs a step in its own process, so that `set -e` applies. If the step fails, its last line of output is saved as the error
# message.
run_step() {
  local state=failed error file=$STATES/$1
  # While a failed step is retried, keep its previous error in the state file instead of writing `running`.
  grep -qs : "$file" || echo running > "$file"
  if "$0" "$1" 2>&1 | tee "$file.log"; then
    echo 'done' > "$file"
    return
  fi
  error=$(tail -n 1 "$file.log" | sed 's/^kafka-node: //')
  if has_word "${OPTIONAL_STEPS-}" "$1"; then state=optional; fi
  echo "$state: $error" > "$file"
  echo "kafka-node: step $1 failed: $error" >&2
  return 1
}

# Prints STEP:STATE for each step that has started.
list_steps() { (cd $STATES && grep -H . $STEPS) 2> /dev/null || true; }
