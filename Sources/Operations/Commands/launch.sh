#!/bin/bash
## launch [--no-wait] [--blank-volumes]
##   Create the cluster, or deploy the rendered files, and wait until it is ready for clients. Running brokers are not restarted.
##   --blank-volumes allows a blank volume for each broker whose data volume is lost.
run_launch() {
  local instance
  take_lock
  if [ -z "$DATA_VOLUMES$INSTANCES" ]; then check_untagged; fi
  check_lost_volumes
  before_launch
#if earlier-volumes
  reattach_earlier_volumes
#endif
  apply
#if several-brokers
  if [ "$held" ]; then start_held_brokers; fi
#endif
#if shared-authority
  ensure_ca_key
#endif
  # Grow the file system of each enlarged volume. Nodes from earlier versions of this program do not do this on their own.
  for instance in $(instances id state=running); do
    time_limit=$(at_most 120) run_on_instance "$instance" 'sudo kafka-node mount' &> /dev/null || true
  done
#if dns
  # Write the DNS records now: no broker starts before it can resolve the other brokers.
  wait_until have_instances
  update_dns
#endif
  if has_option --no-wait; then return; fi
  log "Waiting for the brokers. A first boot takes several minutes."
  wait_healthy
#if secured
  for instance in $(instances id state=running); do wait_until has_users "$instance"; done
#endif
  echo "All brokers are up. To send a test record, run: $self connect"
}
#if secured

has_users() {
  time_limit=$(at_most 900) call_node "$1" create_users > /dev/null 2> "$scratch/error" ||
    { reason="$1 has not created the users and ACLs: $(tail -n 1 "$scratch/error")" && return 1; }
}
#endif

# Deploys the rendered files. It replaces no instance.
apply() {
#if alters-quorum
  check_stage_prepared
#endif
  load_deployment
  check_zones "$(volumes broker,id,zone)"
#if shared-authority
  check_ca_exists
#endif
  remember "$ACCOUNT $REGION"
#if cluster-id
  tag_cluster_id
  remember "id $CLUSTER_ID"
#endif
  deploy
  remember "up $BROKERS"
  load_resources
}
#if !by-hand

# while_watching COMMAND...: runs the deployment COMMAND, which blocks until the brokers are up. In the background, creates the CA and
# volumes, and prints boot errors before a rollback can terminate the instances.
while_watching() {
  local watcher status=0
#if shared-authority
  create_ca &
  ca_job=$!
#endif
  watch_deployment > /dev/null &
  watcher=$!
  "$@" >&2 || status=$?
  kill $watcher 2> /dev/null || true
  wait $watcher || true
  if [ $status != 0 ]; then (load_resources && report_boot_errors) || true; fi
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
#if several-brokers
      [ "$held" ] && elect_without_held || exit
#if creates-volumes
      create_volumes "$held"
#endif
#endif
    ) || true
    checked=$SECONDS
  done
}
#endif
