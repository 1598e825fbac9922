#!/bin/bash
RUN=/run/kafka-node
# This directory has a file for each step that has started. The file holds the step's state: `running`, `done`, `failed: ERROR` or
# `optional: ERROR`. The last state means that one of the OPTIONAL_STEPS failed, which does not affect Kafka.
STATES=$RUN/steps

# Implements kafka-node-boot.service: repeats the steps until all are done.
boot_until_done() {
  local delay=30
  # Flush the files that cloud-init wrote, so that they survive a power loss.
  sync
  systemctl --no-block start kafka-room
  # Only the holder of this lock runs the steps. If `kafka-node boot` has it, wait, and continue where that ends.
  exec 9> $RUN/runner.lock
  if flock -n 9; then
    rm -rf $STATES
  else
    flock 9
  fi
  # systemd counts SIGTERM as a successful exit, and would not restart the loop (systemd.service(5), Restart=).
  trap 'exit 1' TERM
  until run_steps; do
    rm $RUN/back-off 2> /dev/null || delay=30
    sleep $delay
    delay=$((delay < 480 ? delay * 2 : delay))
  done
}

# Implements `kafka-node boot`: takes over from the service for one attempt.
boot_once() {
  systemctl stop kafka-node-boot
  exec 9> $RUN/runner.lock
  flock 9
  systemctl start kafka-node kafka-node-boot
  rm -rf $STATES
  run_steps
}

# Runs the steps in order, and stops if a required step fails.
run_steps() {
  local step status=0
  mkdir -p $STATES
  for step in $STEPS; do
    # Reload the settings, because the step `claim` can change them, including the list of steps.
    . /etc/kafka-node/node.env
    if is_pending "$step" && ! run_step "$step"; then
      status=1
      is_optional "$step" || break
    fi
  done
  return $status
}

# Until Kafka has started, each attempt repeats all steps, because a volume may have been attached or detached in the meantime.
# After that, only unfinished steps are repeated, so that a container that an operator stops stays stopped.
is_pending() {
  has_word "$STEPS" "$1" && ! { is_done start && is_done "$1"; }
}

is_done() {
  grep -qsx 'done' "$STATES/$1"
}

is_optional() {
  has_word "${OPTIONAL_STEPS-}" "$1"
}

# Runs a step in its own process, so that `set -e` applies. If the step fails, its last line of output is its error message, which
# stays in the state file while the step is retried.
run_step() {
  local state=failed error file=$STATES/$1
  if [ ! -e "$file" ]; then
    echo running > "$file"
  fi
  if IN_RUNNER=yes "$0" "$1" 2>&1 | tee "$file.log"; then
    echo 'done' > "$file"
    return
  fi
  error=$(tail -n 1 "$file.log" | sed 's/^kafka-node: //')
  if is_optional "$1"; then
    state=optional
  fi
  echo "$state: $error" > "$file"
  log "step $1 failed: $error"
  return 1
}

# Prints STEP:STATE for each step that has started.
list_steps() {
  local step
  for step in $STEPS; do
    if [ -e "$STATES/$step" ]; then
      echo "$step:$(< "$STATES/$step")"
    fi
  done
  list_failed_scripts # with failed-scripts
}
