#!/bin/bash
## launch [--dry-run] [--no-wait] [--blank-volumes]
##   Create the cluster, or deploy the rendered files, and wait until it is ready for clients. Running brokers are not restarted.
##   --blank-volumes allows a blank volume for each broker whose data volume is lost.
run_launch() {
  local instance missing
  take_lock
#if alters-quorum
  check_stage_prepared
#endif
#if untagged
  if [ -z "$DATA_VOLUMES$INSTANCES" ]; then check_untagged; fi
#endif
  plan_lost_volumes
#if stage
  if [ -z "$DATA_VOLUMES$INSTANCES" ]; then skip_stage; fi
#endif
  missing=$(missing_brokers)
#if PUBLIC_LISTENER
  check_public_addresses "$BROKERS"
#endif
  check_capacity "$missing"
#if earlier-volumes
  plan_earlier_volumes
#endif
  plan_deployment
#if shared-authority
  plan_ca_key
#endif
  review_plan pause_before_launch
  save_remaining_volumes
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
  verify_deployment
  if has_option --no-wait; then return; fi
  log "Waiting for the brokers. A first boot takes several minutes."
  wait_healthy
#if secured
  for instance in $(instances id state=running); do wait_until has_users "$instance"; done
#endif
  verify_brokers "$missing"
  echo "All brokers are up. To send a test record, run: $self connect"
#if tunnel
  log "To connect from this machine, run: $self tunnel"
#endif
}
#if secured

has_users() {
  time_limit=$(at_most 900) call_node "$1" create_users > /dev/null 2> "$scratch/error" ||
    { reason="$1 has not created the users and ACLs: $(tail -n 1 "$scratch/error")" && return 1; }
}
#endif

# What the saved change set or Terraform plan depends on, at the time of planning.
planned_inputs=''
deployment_inputs() { echo "held: $held, volumes: $(volumes broker,id)"; }

# Plans the deployment of the rendered files. Each form of delivery defines load_deployment, is_deployed, plan_deploy, deploy, plan_destroy
# (which sets `own_groups` to its Auto Scaling groups) and destroy.
plan_deployment() {
  local broker
  load_deployment
  check_unambiguous "${blank_volumes-}"
  check_zones "$(volumes broker,id,zone)"
#if shared-authority
  check_ca_exists
  plan_ca
#endif
  plan_deploy
  plan_requirements
  plan_restore_tag_removal
  for broker in $(missing_brokers); do plan_step "Launch an instance of type $(node "$broker" type) for broker $broker."; done
#if dns
  plan_dns
#endif
  planned_inputs=$(deployment_inputs)
}

# Deploys the rendered files. It replaces no instance. If the command has changed the data volumes, or deploys a second time, the deployment
# is planned again, and may then destroy only what the approved plan showed.
apply() {
  [ "$planned_inputs" = "$(deployment_inputs)" ] || plan_deployment
  planned_inputs=''
  remember "$ACCOUNT $REGION"
#if cluster-id
  tag_cluster_id
  remember "id $CLUSTER_ID"
#endif
  deploy
  remember "up $BROKERS"
  load_resources
  record_requirements
  remove_restore_tags
}

verify_deployment() {
  local directory
  verify has_deployment
  for directory in $(nodes directory | uniq); do verify has_rendered_template "$(nodes broker "directory=$directory" | first)"; done
#if !terraform
  verify have_rendered_size
#endif
  verify_volume_tags
}

verify_volume_tags() {
  verify has_recorded_requirements
#if has-backup
  verify are_backed_up
#endif
}

has_deployment() {
  load_deployment
  reason="AWS does not list the deployed resources"
  is_deployed
}
#if has-backup

are_backed_up() {
  reason="these data volumes are not tagged for backup: $(volumes id "broker=$BROKERS" "backup!=$BACKUP_TAG" | xargs)"
  [ "$(volumes id "broker=$BROKERS" "backup!=$BACKUP_TAG")" ] || return 0
#if !terraform
  # A launch template creates its volumes after the deployment.
  update_backup_tags || exit
#endif
  return 1
}
#endif
#if !by-hand

# A stack or Terraform module deletes the Auto Scaling group of a broker that is no longer in the profile.
plan_removed_brokers() {
  local broker instance
  for broker in $(instances broker "broker!=$BROKERS None"); do
    instance=$(instances id "broker=$broker" | xargs)
#if volume-identity
    fail "broker $broker is no longer in the profile, and Auto Scaling could terminate another instance than $instance. Terminate it" \
      "yourself (docs/change.md), then run this command again."
#else
    plan_action terminate "$instance" "Terminate $instance, because broker $broker is no longer in the profile. Its data volume is kept." \
      "Partitions with no other replica go offline, unless you ran $self move ${BROKERS// /,} (docs/change.md)."
    needs_approval=yes
#endif
  done
}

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
