# The command `delete`.
# What the plan has found (see plan_termination, plan_destroy and plan_data_deletion).
terminated='' own_groups='' in_use='' withheld='' volumes_to_delete='' deletion_time=''

## delete [--dry-run] [--and-data] [--no-snapshot]
##   Delete the cluster, after you type its name. Keeps the data volumes, and a hosted zone that you have created.
##   --and-data also deletes the volumes, after a final snapshot of each. --no-snapshot skips the snapshots.
run_delete() {
  local kept nothing="no cluster $CLUSTER was found in this account and region."
  if has_option --no-snapshot && ! has_option --and-data; then usage_error "--no-snapshot requires --and-data."; fi
  take_lock
  check_no_untagged
  has_history || has_volumes_or_instances || may_have_unrecorded_resources || fail "$nothing"
  load_deployment
  if has_option --no-snapshot; then plan_ca_deletion; fi
  plan_destroy
  if [[ $TRACKS_RESOURCES && $(recorded vpc) ]]; then
    plan_step "Keep what was created for an earlier delivery method: $(recorded 'zone security-group role' | xargs). To delete that too," \
      "restore the earlier delivery, render, and run $self delete first."
  fi
  plan_dependent_backups "Its backups will stop."
  plan_termination
  plan_bundle_removal
  if has_option --and-data; then plan_data_deletion; else plan_kept_volumes; fi
  has_history || has_volumes_or_instances || [ "$(planned_ids delete '')" ] || fail "$nothing"
  review_plan confirm_name
  terminate_ungrouped_instances
  destroy "$terminated"
  remove_bundles
  verify --advice "Check them in the AWS console, then run this command again." is_destroyed
  verify_destroy
  if has_option --and-data; then
    delete_data
    echo "Deleted $CLUSTER and its volumes."
    [ "$NEEDS_DATA" ] || log "To launch an empty cluster with the same profile, keep this directory, and run $self launch."
    log "To start from new files, move the directory $output_directory away, and render. If daily snapshots remain, the first launch then needs --yes --blank-volumes."
    has_option --no-snapshot || log "Keep the profile and that directory, even if you move it: restoring the final snapshots needs both."
  elif [ "$(restore_volumes id "broker=$BROKERS" "broker!=$(volumes broker)")" ]; then
    echo "Deleted $CLUSTER. Its data volumes are kept, but launch does not use those that are set aside. To list them, run $self restore."
  else
    echo "Deleted $CLUSTER. Its data volumes are kept, and $self launch will use them again."
    if [ "$DATA_VOLUMES" ]; then log "They are still billed${STOPPED_COST:+, at up to $STOPPED_COST USD a month}. To delete them, run: $self delete --and-data"; fi
  fi
  if kept=$(load_snapshots && snapshots id | xargs) && [ "$kept" ]; then
    if has_option --and-data; then log "The snapshots are now the only copy of the data."; fi
    log "The cluster's snapshots are kept and still billed. $self restore lists them. To delete them, run:"
    log "  echo $kept | xargs -n 1 aws ec2 delete-snapshot --region $REGION --snapshot-id"
  fi
}

# Sets `terminated`. Check termination protection first, because it does not stop Auto Scaling (EC2 user guide, "Change instance termination
# protection").
plan_termination() {
  local broker instance type group
  terminated=$(instances id | xargs)
  check_can_terminate "$terminated"
  instances broker,id,type | while read -r broker instance type; do
    # A second run, or the next launch, must find the VPC without the instances.
    if [[ $RULES && $(instances id "id=$instance" ${VPC:+"vpc=$VPC"}) ]]; then remember "network $(instances broker,zone,subnet "id=$instance")"; fi
    plan_action terminate "$instance" "Terminate $instance ($type) of broker $broker."
  done
  for group in $(instances group "group!=None $own_groups" | sort -u); do
    # The status is "Delete in progress" or None (Auto Scaling API reference, AutoScalingGroup).
    [ "$(describe_group "$group" '[Status]')" != None ] || fail "the Auto Scaling group $group was not created by this script, and would replace the" \
      "terminated instances. Delete it first: aws autoscaling delete-auto-scaling-group --region $REGION --force-delete" \
      "--auto-scaling-group-name $group"
  done
}

# Deleting an Auto Scaling group terminates its instances. Any other instance would block the deletion of the security group.
terminate_ungrouped_instances() {
  local ungrouped
  ungrouped=$(instances id "group!=$own_groups" "id=$terminated" | xargs)
  if [ -z "$ungrouped" ]; then return; fi
  terminate_instances "$ungrouped"
  wait_until are_terminated "$ungrouped"
}

# are_terminated INSTANCES: the CLI's waiter would fail while one is still pending or stopping (InstanceTerminated in botocore's waiters).
are_terminated() {
  local remaining
  remaining=$(aws ec2 describe-instances --filters "Name=instance-id,Values=$(xargs <<< "$1" | tr ' ' ,)" \
    --query "Reservations[].Instances[?State.Name != 'terminated'][].[InstanceId]" | xargs) || exit
  [ -z "$remaining" ] || unmet "these instances are still shutting down: $remaining"
}

plan_kept_volumes() {
  local broker volume size
  volumes broker,id,size | while read -r broker volume size; do
    plan_step "Keep the data volume $volume of broker $broker ($size GiB), which is still billed."
  done
  restore_volumes broker,id,size "id!=$(volumes id)" | while read -r broker volume size; do
    plan_step "Keep the data volume $volume of broker $broker ($size GiB), which is still billed. It is set aside, so only restore can use it."
  done
}

# Sets `in_use` to the brokers' volumes, and `volumes_to_delete` to the rows "BROKER VOLUME TIME STATE" of all volumes. TIME identifies the
# snapshot.
plan_data_deletion() {
  local broker volume size created state manner action attached
  check_unambiguous
  # Another instance could write to a volume after its final snapshot.
  attached=$(all_volumes id,instance | select_rows 'id instance' all "instance!=None $(instances id) $TERMINATING" | first)
  [ -z "$attached" ] || fail "${attached% *} is attached to ${attached#* }, which is not part of this cluster. Detach it first."
  deletion_time=$(now)
  in_use=$(volumes id | xargs)
  withheld=$(list_withheld_volumes | xargs)
  # `restore` starts the brokers with the newest snapshots first, so older data gets its snapshot earlier.
  volumes_to_delete=$({ restore_volumes started,broker,id,time,state "id!=$in_use" | LC_ALL=C sort && volumes id,broker,id,id,state; } |
    awk -v time="$deletion_time" -v current="$in_use $withheld" '{print $2, $3, (index(current, $3) ? time : $4), $5}')
  all_volumes broker,id,size,created,state | while read -r broker volume size created state; do
    manner='after a final snapshot'
    if has_option --no-snapshot || [ "$state" = error ]; then manner='WITHOUT A SNAPSHOT'; fi
    for action in untag delete; do
      plan_action $action "$volume" "DELETE the data volume $volume of broker $broker ($size GiB, created ${created:0:10}) $manner."
    done
  done
  size=$(all_volumes size | awk '{sum += $1} END {print sum + 0}')
  if ((size > 0)) && ! has_option --no-snapshot; then
    # Amazon EBS pricing, standard snapshots in us-east-1.
    plan_step "At about 0.05 USD per GB of written data, the snapshots cost up to $(((size + 19) / 20)) USD a month."
  fi
}

# Prints the volumes that an interrupted restore holds back from their brokers, while it has started others. They belong to the same final
# backup. An interrupted `delete` may have given them its time already.
list_withheld_volumes() {
  local times
  times=$(restore_volumes time "id=$in_use")
  if [ -z "$times" ]; then return; fi
  { restore_volumes id role=new "broker!=$(volumes broker)" && restore_volumes id "time=$times" "broker!=$(volumes broker)"; } | sort -u
}

confirm_name() {
  local answer=''
  if has_option --yes; then return; fi
  printf "Type the cluster's name to confirm: " >&2
  read -r answer || log
  [ "$answer" = "$CLUSTER" ] || fail "cancelled, because the answer was not $CLUSTER. To confirm without a prompt, pass --yes."
}

is_destroyed() {
  [ -z "$INSTANCES" ] || unmet "these instances were not terminated: $(instances id | xargs)" || return
  load_deployment
  ! is_deployed || unmet "AWS still lists resources of the deployment"
}

have_no_volumes() {
  [ -z "$DATA_VOLUMES$RESTORE_VOLUMES" ] || unmet "these volumes of $CLUSTER still exist: $(all_volumes id | xargs)"
}

# Deletes the planned volumes. Hide them from the nodes first: their data then cannot change, so a rerun can reuse the snapshots.
delete_data() {
  local volume failed=''
  wait_until are_listed volumes "$in_use"
  set_aside "$(xargs <<< "$in_use $withheld")" "$deletion_time"
  wait_until are_listed restore_volumes "$in_use $withheld" role=old
  has_option --no-snapshot || take_final_snapshots
  for volume in $(cut -d ' ' -f 2 <<< "$volumes_to_delete"); do
    if [ -z "$(restore_volumes id "id=$volume" instance=None)" ]; then aws ec2 wait volume-available --volume-ids "$volume" || true; fi
    delete_volume "$volume" || failed="$failed $volume"
  done
  [ -z "$failed" ] || fail "could not delete$failed. Fix the error shown above, then run this command again."
  verify --advice "Run this command again for a new plan." have_no_volumes
  delete_ca
  end_history
}

# Returns only when every planned volume has a completed snapshot, except volumes that EBS reports as lost.
take_final_snapshots() {
  local broker volume time state snapshot pending=''
  load_snapshots
  while read -r broker volume time state; do
    if [ -z "$volume" ] || [ "$state" = error ]; then continue; fi
    snapshot=$(snapshots id "volume=$volume" "final=$time" 'state=pending completed' | first)
    snapshot=${snapshot:-$(snapshot_volume "$broker" "$volume" "$time")}
    [[ $snapshot = snap-* ]] || fail "EC2 returned no snapshot of $volume, so no volume was deleted. Run this command again."
    pending="$pending $snapshot"
  done <<< "$volumes_to_delete"
  if [ -z "$pending" ]; then return; fi
  wait_for_snapshots "$pending" "no volume was deleted"
}
