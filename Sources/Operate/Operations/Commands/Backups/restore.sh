# The command `restore`.
# The chosen backup (see choose_backup), its volumes, the volumes and instances that they replace, and those terminated so far.
time='' fits='' requires='' sources='' restored='' outdated='' stale='' terminated=''

## restore [TIME] [--dry-run]
##   Restore all brokers from the last backup at or before TIME, such as 2026-12-21 or 2026-12-21T03:01 (UTC). Newer records are lost.
##   The current volumes are kept. A backup that does not fit the rendered files is refused. Without TIME, list the backups.
##   To bring back only one topic, see docs/restore-topic.md instead.
run_restore() {
  local strays saved incomplete
  local format='^20[0-9]{2}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(T([01][0-9]|2[0-3])(:[0-5][0-9]){0,2}[.0-9]*(Z|[+]00:00)?)?$'
  if [ -z "${1-}" ]; then print_backups; return; fi
  [[ $1 =~ $format ]] || usage_error "invalid time $1. Use 2026-12-21 or 2026-12-21T03:01."
  take_lock
  choose_backup "${1%%[.Z+]*}"
  restored=$(grep -o 'vol-[0-9a-f]*' <<< "$sources" | xargs) || true
  outdated=$(volumes id "id!=$restored" | xargs)
  incomplete=$(nodes broker "broker=$(launched_brokers)" "broker!=$(volumes broker "id=$outdated")")
  stale=$(list_stale_instances)
  choose_start_order
  check_restore
  plan_restore
  review_plan

  create_restored_volumes
  set_aside_abandoned
  prepare_restore
  prepare_successors "$(instances broker "id=$stale" "broker=$BROKERS")"
  release_volumes
  saved=$(now)
  set_aside "$outdated" "$saved"
  log "Stopping Kafka. It is down until the restore finishes. If this command fails or is interrupted, run: $self restore $time"
  unfinished="Kafka was stopped, and the restore is not finished. To finish it, run: $self restore $time"
  if [ "$outdated" ] && [ -z "$incomplete" ]; then
    unfinished+=$'\n'"To return to the previous data, run this with the previous files: $self restore $saved"
  fi
  stop_stale_brokers
  adopt_restored_volumes
  resume_deployment
  deploy_before_terminating
  strays=$(join_stray_instances)
  terminate_stale_instances "$stale $strays"
  launch_instances "$BROKERS"

  log "Waiting for the brokers"
  if [ "$early_brokers" ]; then wait_until start_in_order; fi
  wait_healthy '' accept_copies
  wait_until have_voters_joined
  unfinished=''
  if [ "$SECURED" ]; then reconcile_passwords; fi
  $RESTORE_REPAIR
  verify_restore
  check_backup_policy
  log "$(describe_snapshot_times)"
  echo "Restored the cluster to $time (UTC). These volumes hold the previous data, and are billed until you delete them:"
  restore_volumes all "id!=$restored" | print_volumes
  is_stage 'done' || log "The stage $STAGE_NAME is not complete. To complete the stage, run $self roll."
}

describe_snapshot_times() { echo "The backup was taken $(backup_period "$time") (UTC). Any partition can be as old as its oldest snapshot."; }

# Whether an earlier run has already set the previous data aside, and given the brokers this backup.
is_resuming() { [[ -z $outdated && $sources != *snap-* && -z $(restore_volumes id "id=$restored" role=old) ]]; }

# Prints all instances, except those that an interrupted run has already given a restored volume and the rendered files.
list_stale_instances() {
  local broker instance difference current=''
  while read -r -u 3 broker instance; do
    if [ -z "$broker" ]; then continue; fi
    difference=$(instance_difference "$broker" "$instance") || exit
    if [ -z "$difference" ]; then current="$current $instance"; fi
  done 3<<< "$(volumes broker,instance "id=$restored" role!=None "instance=$(instances id)")"
  instances id "id!=$current" | xargs
}

check_restore() {
  local attached broker
  check_unambiguous
  # A backup that fits has the data that the stage would have prepared.
  if [ "$fits" != yes ]; then check_stage_prepared; fi
  [ "$CLAIMS" ] || [ -z "$(instances id group!=None)" ] ||
    fail "the Auto Scaling groups would give new instances blank volumes. Set data.claim to true, render, and run $self roll first."
  for broker in $BROKERS; do [ "$(restore_zone "$broker")" ] || fail "broker $broker has no zone. Set nodes.zones and render again."; done
  check_zones "$(restore_volumes broker,id,zone "id=$restored")"
  attached=$(restore_volumes id,instance "id=$restored" "instance!=None $(instances id) $TERMINATING" | first)
  [ -z "$attached" ] || fail "${attached% *} is attached to ${attached#* }, which is not part of this cluster. Detach it first."
  warn_of_unfixed_templates "$BROKERS" "$name will deploy the fix, unless you maintain the template yourself."
  check_successors "$BROKERS"
  check_not_suspended None
  check_can_terminate "$(instances id "id=$stale" "broker!=$BROKERS")"
  load_deployment
  check_group_zones "$(nodes broker zone!=-)" own
  check_ca_exists restored
}

restore_zone() { { node "$1" zone && volumes zone "broker=$1" && restore_volumes zone "broker=$1"; } | first; }

plan_restore() {
  local broker source origin taken instance volume difference
  if [ -z "$outdated" ] && [ "$(volumes id "id=$restored" instance!=None)" ] && [ -z "$(instances id "id=$stale" disk!=None)" ]; then
    plan_step "Resume the restore to $time (UTC). Records written since it started are kept; to discard them, restore again afterwards."
  else
    plan_step "Restore to $time (UTC). Newer records, topics, users and offsets will be LOST, and Kafka will be down for several minutes."
    plan_question "Continue?"
  fi
  plan_step "$(describe_snapshot_times)"
  if [ "$fits" = unknown ]; then
    plan_step "The backup does not record which files it requires. If the cluster has been grown, migrated, secured or upgraded since," \
      "use the files of that time instead."
  fi
  backups broker,source,origin,taken "time=$time" "source=$sources" | sort -n | while read -r broker source origin taken; do
    if [ "$source" = "$origin" ]; then
      plan_step "Give broker $broker the volume $source, with data as of $taken. Kafka then writes to it, so it is no longer a backup."
    else
      plan_step "Give broker $broker a new volume in $(restore_zone "$broker") from $source, a snapshot of $origin as of $taken."
    fi
  done
  for broker in $(backups broker "time=$time" "broker!=$BROKERS" | sort -un); do
    plan_step "Broker $broker is not restored, because it is no longer in the profile."
  done
  plan_start_order
  plan_action untag "$restored" "Remove the tag kafka-restore from $restored at the end."
  plan_set_aside "$outdated"
  plan_abandoned
  plan_step "Deploy the rendered files. That plan depends on the restored volumes, so it is shown once they exist."
  plan_ca
  plan_restore_deploy "$sources"
  plan_dns "$(instances broker "id=$stale")"
  instances broker,id "id=$stale" | while read -r broker instance; do
    plan_action terminate "$instance" "Stop Kafka on $instance of broker $broker, and terminate it."
  done
  for broker in $(instances broker "id=$stale" "broker=$BROKERS"); do
    instance=$(instance "$broker")
    difference=$(instance_difference "$broker" "$instance")
    plan_step "Launch an instance for broker $broker.${difference:+ The old one $difference.}"
    plan_successor "$broker"
  done
  for broker in $(missing_brokers); do plan_step "Launch an instance of type $(node "$broker" type) for broker $broker."; done
  plan_step "The new instances get the rendered files, including changes that roll has not applied."
  { volumes id,instance && restore_volumes id,instance; } | select_rows 'id instance' all "instance=$stale $TERMINATING" |
    while read -r volume instance; do
      plan_action detach "$volume" "Detach $volume by force if $instance is still shutting down after 10 minutes."
    done
  if [ "$SECURED" ]; then plan_step "Store the users' current passwords in Kafka."; fi
  if [ "$RESTORE_REPAIR" ]; then
    plan_step "If the backup is from the middle of the cluster's growth, add the missing voters and replicas, and raise min.insync.replicas."
  fi
}

# Creates volumes from the snapshots, and sets `sources` to "BROKER VOLUME" rows. No node can claim these volumes yet.
create_restored_volumes() {
  local broker source size started progress settings recorded created=''
  while read -r broker source size; do
    started=$(snapshot_start "$broker")
    progress=new/$broker/$time${started:+/$started}
    if [[ $source = vol-* ]]; then
      tag_restore "$source" "$progress"
    else
      settings=$(awk -v least="$size" '$NF < least + 0 {$NF = least} {print}' <<< "$VOLUME")
      recorded=$(snapshots requires "id=$source" requires!=None)
      # Drop --no-encrypted: a volume from an encrypted snapshot is always encrypted.
      source=$(create_volume "$broker" "kafka-restore $progress ${recorded:+kafka-requires $recorded}" --snapshot-id "$source" \
        --availability-zone "$(restore_zone "$broker")" $settings ${ENCRYPTED/--no-encrypted/})
      [[ $source = vol-* ]] || fail "EC2 returned no volume for broker $broker. Run this command again."
      join_plan untag "$source" "Remove the tag kafka-restore from the new volume $source at the end."
    fi
    created="$created"$'\n'"$broker $source"
  done <<< "$sources"
  sources=${created#?}
  restored=$(cut -d ' ' -f 2 <<< "$sources" | xargs)
  # Poll instead of using the CLI's waiter, which fails if EC2 does not list a new volume yet.
  wait_until are_listed restore_volumes "$restored" 'state=available in-use' role=new
}

# Old and restored brokers must never run together. The old instances are terminated only after the deployment, so that their Auto Scaling
# groups launch the rendered files. Until then Kafka is stopped on them. Where that is not enough, they are terminated now.
stop_stale_brokers() {
  local instance broker running='' unstopped=''
  if [ "$stale" ]; then log "Stopping Kafka on the old instances"; fi
  create_reply_key
  for instance in $stale; do
    { time_limit=$(at_most 180) call_node "$instance" stop_containers || touch "$scratch/$instance.running"; } &> /dev/null &
  done
  wait
  for instance in $stale; do
    if [ -e "$scratch/$instance.running" ]; then running="$running $instance"; fi
  done
  if [ "$running" ]; then log "Warning: could not stop Kafka on$running. Until the termination, it may accept records, which will be lost."; fi
  for broker in $BROKERS; do
    # A broker without an old instance in its zone can start during the deployment.
    [ "$(instances id "broker=$broker" "zone=$(restore_zone "$broker")" "id=$stale")" ] || unstopped=$running
  done
  unstopped="$unstopped $(restore_volumes instance "id=$restored" "instance=$stale")"
  if [ "$IDENTITY" = volume ]; then unstopped="$unstopped $(instances id "broker!=$BROKERS None")"; fi
  terminate_stale_instances "$unstopped"
}

# tag_as_data_volume BROKER VOLUME: from now on, the broker's node can claim it.
tag_as_data_volume() {
  aws ec2 create-tags --resources "$2" --tags "Key=kafka-broker-id,Value=$1" ${BACKUP_TAG:+"Key=kafka-backup,Value=$BACKUP_TAG"}
}

# Makes the restored volumes the brokers' data volumes. If they need an order, start_in_order tags them.
adopt_restored_volumes() {
  local broker volume
  if [ "$early_brokers" ]; then
    ordered_volumes=$restored
  else
    while read -r broker volume; do tag_as_data_volume "$broker" "$volume"; done <<< "$sources"
  fi
  # Wait until the restored volumes are listed as data volumes; otherwise the deployment creates blank volumes.
  wait_until are_listed volumes "$restored"
  wait_until are_unlisted "$outdated"
  # The history must describe the restored data: a broker that it lists counts as lost if it has no volume.
  forget_lines '^up '
  forget_lines '^maybe-up '
  forget_lines ' voters-added$'
  if [[ $STAGE && $fits = yes ]]; then remember "stage $STAGE started" && remember "stage $STAGE prepared"; fi
  if [[ $requires = during/* ]]; then forget_lines "^stage $STAGE done"; fi
}

are_unlisted() {
  load_volumes
  [ -z "$(volumes id "id=$1")" ] || unmet "EC2 still lists the broker tags of $(volumes id "id=$1" | xargs)"
}

# The deployment has a plan of its own, which asks again only if it deletes something that the first plan did not show.
deploy_before_terminating() {
  local shown unseen
  shown=$(planned_ids delete '')
  load_resources
  reopen_plan
  plan_deployment ''
  [ -z "$(nodes broker "broker!=$(volumes broker "id=$restored")")" ] ||
    fail "EC2 no longer lists all of $restored as usable, so the deployment would create a blank volume."
  needs_approval=''
  unseen=$(planned_ids delete '' | select_rows id all "id!=$shown" | paste -sd ' ' -)
  if [ "$unseen" ]; then plan_question "The first plan did not show that this deletes or replaces $unseen. Continue?" none; fi
  load_resources
  # Kafka is down, so do not pause.
  review_plan true
  # Launch no instances yet, which would also attach the restored volumes to the old ones.
  apply ''
  check_templates "$(instances broker "id=$stale" "broker=$BROKERS")"
}

# Prints the instances that an Auto Scaling group has launched from the previous template, or that have claimed an old volume.
join_stray_instances() {
  local broker instance zone difference
  while read -r -u 3 broker instance zone; do
    if [ -z "$broker" ]; then continue; fi
    # An instance without a broker id has the user-data that all brokers share.
    difference=$(instance_difference "${broker/None/${BROKERS%% *}}" "$instance") || exit
    if [ -z "$(volumes id "zone=$zone" "broker=${broker/None/$BROKERS}")" ]; then difference="is in the wrong zone"; fi
    if [ "$(restore_volumes id "instance=$instance" "id!=$restored")" ]; then difference="has an old data volume"; fi
    if [ -z "$difference" ]; then continue; fi
    join_plan terminate "$instance" "Terminate $instance, which its Auto Scaling group launched during the restore, but $difference."
    echo "$instance"
  done 3<<< "$(instances broker,id,zone "id!=$stale" "broker=$BROKERS None" group!=None)"
}

# terminate_stale_instances INSTANCES
terminate_stale_instances() {
  local awaited running volume
  awaited=$(printf '%s\n' $1 $TERMINATING | select_rows id all "id!=$terminated" | sort -u | xargs)
  if [ -z "$awaited" ]; then return; fi
  log "Terminating the old instances"
  running=$(tr ' ' '\n' <<< "$awaited" | select_rows id all "id!=$TERMINATING" | xargs)
  if [ "$running" ]; then terminate_instances "$running"; fi
  wait_terminated "$awaited"
  terminated="$terminated $awaited"
  load_resources
  # A broker cannot run without its volume, so the restore can continue while an instance is stuck.
  for volume in $(restore_volumes id "instance=$TERMINATING" "id=$(planned_ids detach vol-)"); do
    log "The instance of $volume is stuck shutting down. Detaching the volume by force."
    ignore_error IncorrectState detach_volume "$volume" --force
  done
}
