# What CloudFormation and Terraform have in common.
# Auto Scaling groups launch the instances, and the stack or module accounts for everything that it has created.
plan_instances() { :; }
launch_instances() { :; }
successor_groups() { :; }
prepare_successors() { :; }
prepare_restore() { :; }
check_network() { :; }
verify_destroy() { :; }

# A stack or Terraform module deletes the Auto Scaling group of a broker that is no longer in the profile.
plan_removed_brokers() {
  local broker instance
  for broker in $(instances broker "broker!=$BROKERS None"); do
    instance=$(instances id "broker=$broker" | xargs)
    [ "$IDENTITY" != volume ] || fail "broker $broker is no longer in the profile, and Auto Scaling could terminate another instance than" \
      "$instance. Terminate it yourself (docs/change.md), then run this command again."
    plan_action terminate "$instance" "Terminate $instance, because broker $broker is no longer in the profile. Its data volume is kept." \
      "Partitions with no other replica go offline, unless you ran $self move ${BROKERS// /,} (docs/change.md)."
    needs_approval=yes
  done
}

# check_not_shrunk VOLUME SIZE
check_not_shrunk() {
  ((${VOLUME##* } >= $2)) || fail "the data volume $1 has $2 GiB, and EBS cannot shrink it to ${VOLUME##* } GiB, so nothing was changed." \
    "Get the files that were last deployed, or set data.volume.size to at least $2 and render again."
}

# while_watching COMMAND...: runs the deployment COMMAND, which blocks until the brokers are up. In the background, creates the CA and
# volumes, starts restored brokers, and prints boot errors before a rollback can terminate the instances.
while_watching() {
  local ca_job watcher status=0
  create_ca &
  ca_job=$!
  watch_deployment > /dev/null &
  watcher=$!
  "$@" >&2 || status=$?
  kill $watcher 2> /dev/null || true
  wait $watcher || true
  if [ $status = 0 ]; then
    # If this job has failed, `apply` tries again.
    wait $ca_job || true
  else
    (load_resources && report_boot_errors) || true
  fi
  return $status
}

watch_deployment() {
  local checked=$SECONDS
  # Trap TERM, so that bash finishes the current iteration before it exits.
  trap exit TERM
  while sleep 3 && kill -0 $$ 2> /dev/null; do
    if ((SECONDS < checked + $(at_most 20))); then continue; fi
    (
      load_resources
      report_boot_errors
      if [ "$name" = restore ]; then continue_restore; fi
      [ "$held" ] && elect_without_held || exit
      create_volumes "$held"
    ) || true
    checked=$SECONDS
  done
}

# Asks whether to start all brokers at once. No option, not even --yes, skips this question.
plan_unordered_start() {
  plan_step "Broker ${held// /, } gets a blank volume and should start last, but this deployment starts all brokers at once." \
    "If the empty broker becomes a partition's leader, the other replicas may lose their records."
  plan_question "Start all brokers at once?" none
}
