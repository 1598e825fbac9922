# The command `launch`.
## launch [--dry-run] [--no-wait] [--blank-volumes]
##   Create the cluster, or deploy the rendered files, and wait until it is ready for clients. Running brokers are not restarted.
##   --blank-volumes allows a blank volume for each broker whose data volume is lost.
run_launch() {
  local missing
  take_lock
  missing=$(missing_brokers)
  if [ "$missing" ]; then load_untagged; fi
  plan_launch_checks
  plan_earlier_volumes
  plan_deployment "$BROKERS"
  plan_dns "$missing"
  plan_ca_key
  review_plan
  save_remaining_volumes
  reattach_earlier_volumes
  apply "$BROKERS"
  if [ "$held" ]; then start_held_brokers; fi
  ensure_ca_key
  grow_file_systems
  if [ "$WRITES_DNS" ]; then
    # Write the DNS records now: no broker starts before it can resolve the other brokers.
    wait_until have_instances
    update_dns
  fi
  verify_deployment
  if has_option --no-wait; then
    make_alarms
    advise_on_clients
    return
  fi
  log "Waiting for the brokers. A first boot takes several minutes."
  if [[ $blank_brokers = *' '* || $remaining_volumes ]]; then wait_healthy '' start_blank_brokers; else wait_healthy; fi
  wait_for_users
  verify_brokers "$missing"
  if [ "$blank_brokers" ]; then end_unclean_elections; fi
  make_alarms
  check_backup_policy
  echo "All brokers are up. To send a test record, run: $self connect"
  if [ "$HAS_TUNNEL" ]; then log "To connect from this machine, run: $self tunnel"; fi
  advise_on_clients
}

advise_on_clients() { if [ "$ADMISSION_ADVICE" ]; then log "$ADMISSION_ADVICE Then run $self roll."; fi; }

plan_launch_checks() {
  check_id_unused
  check_stage_prepared
  plan_beside_untagged
  plan_lost_volumes
  has_volumes_or_instances || skip_stage
  check_public_addresses "$BROKERS"
  # Untagged instances would count twice against the quota.
  [ "$UNTAGGED" ] || check_capacity "$(missing_brokers)"
  if [[ $TRACKS_RESOURCES && $PRIVATE_ZONE ]] && ! is_launched; then plan_tracked_zone; fi
}

# Nodes from earlier versions of this program do not grow the file system of an enlarged volume on their own.
grow_file_systems() {
  local instance
  for instance in $(instances id state=running); do
    time_limit=$(at_most 120) run_on_instance "$instance" 'sudo kafka-node mount' &> /dev/null || true
  done
}
