#!/bin/bash
## restore [TIME]
##   Restore all brokers from the last backup at or before TIME, such as 2026-12-21 or 2026-12-21T03:01 (UTC). Newer records are lost.
##   The current volumes are kept. Without TIME, list the backups.
run_restore() {
  local time sources restored outdated stale holders
  local format='^20[0-9]{2}-(0[1-9]|1[0-2])-(0[1-9]|[12][0-9]|3[01])(T([01][0-9]|2[0-3])(:[0-5][0-9]){0,2}[.0-9]*(Z|[+]00:00)?)?$'
  if [ -z "${1-}" ]; then print_backups; return; fi
  [[ $1 =~ $format ]] || usage_error "invalid time $1. Use 2026-12-21 or 2026-12-21T03:01."
#if alters-quorum
  check_stage_prepared
#endif
  take_lock
  load_backups
  # To restore set-aside volumes, the user must give their exact time.
  time=$(list_backups time,kind missing=- |
    awk -v limit="$1" '$2 == "volumes" ? $1 == limit : substr($1, 1, length(limit)) <= limit {last = $1} END {print last}')
  [ "$time" ] || fail "no backup up to $1 includes all brokers. Run $self restore to list the backups."
  sources=$(choose_sources)
  # Don't reuse a volume from an earlier restore of these snapshots if a broker has used it since.
  if [[ $sources = *snap-* ]]; then sources=$(choose_sources "source!=$(volumes id)"); fi
  (($(wc -l <<< "$sources") == $(wc -w <<< "$BROKERS"))) || fail "the backup of $time is no longer complete. Choose another one."
  restored=$(grep -o 'vol-[0-9a-f]*' <<< "$sources") || true
  outdated=$(volumes id "id!=$restored")
  holders=$(restore_volumes instance "id=$restored" instance!=None)
  stale=$(instances id "id!=$holders")
  check_restore
  if [ "$holders" ] && [ -z "$outdated$stale" ]; then
    log "Resuming the restore to $time (UTC). Records written since it started are kept; to discard them, restore again afterwards."
  else
    confirm_restore
  fi
  # Skip later confirmations: cancelling at one of them would leave no broker running.
  options="$options --yes"
#if !terraform
  prepare
#endif
  create_restored_volumes
#if terraform
  # Remove the old volumes from the Terraform state. The next apply imports the restored ones by their broker tags.
  remove_from_state aws_ebs_volume
#endif
  set_aside "$outdated" "$(now)"
  terminate_stale_instances
  tag_restored_volumes
  apply
  log "Waiting for the brokers"
  wait_healthy
  echo "Restored the cluster to $time (UTC). These volumes hold the previous data, and are billed until you delete them:"
  restore_volumes all "id!=$restored" | print_volumes
}

# Prints "BROKER SOURCE SIZE". BACKUPS lists volumes before snapshots, so the volumes of an interrupted run are reused.
choose_sources() { backups broker,source,size "time=$time" "broker=$BROKERS" "$@" | awk '!seen[$1]++'; }

print_backups() {
  load_volumes
  load_backups
  [ "$BACKUPS" ] || fail "there are no backups. For daily ones, add backup: {days: 7} to the profile, render, and run $self launch."
  list_backups all | sed 's/ - / /; s/ \([0-9]\)/, without broker \1/; s/ daily//; s/ final/, final snapshots/; s/ volumes/, volumes set aside/'
}

check_restore() {
  local attached broker
#if !claims
  [ -z "$(instances id group!=None)" ] ||
    fail "the Auto Scaling groups would give new instances blank volumes. Set data.claim to true, render, and run $self roll first."
#endif
#if !all-zones
  for broker in $BROKERS; do [ "$(restore_zone "$broker")" ] || fail "broker $broker has no zone. Set nodes.zones and render again."; done
#endif
  check_zones "$(restore_volumes broker,id,zone "id=$restored")"
  attached=$(restore_volumes id,instance "id=$restored" "instance!=None $(instances id) $TERMINATING" | first)
  [ -z "$attached" ] || fail "${attached% *} is attached to ${attached#* }, which is not part of this cluster. Detach it first."
  check_can_terminate "$stale"
  check_can_launch "$BROKERS"
  load_deployment
#if shared-authority
  check_ca_exists
#endif
}

restore_zone() { { node "$1" zone && volumes zone "broker=$1" && restore_volumes zone "broker=$1"; } | first; }

confirm_restore() {
  log "Restoring to $time (UTC). Newer records, topics, users and offsets will be LOST, and Kafka will be down for several minutes."
  backups broker,taken "source=$sources" | sort -n | print_rows 'broker %s: data as of %s' >&2
  backups broker "time=$time" "broker!=$BROKERS" | sort -un | sed 's/.*/  broker &: not restored, because it is no longer in the profile/' >&2
  log "These instances will be replaced. The new ones get the rendered files, including changes that roll has not applied:"
  print_instances "id=$stale" >&2
  log "These data volumes will be set aside and are still billed:"
  volumes all "id=$outdated" | print_volumes >&2
  warn_of_unknown_volumes
  confirm "Continue?"
}

# Creates volumes from the snapshots, and sets `sources` to "BROKER VOLUME" rows. No node can claim these volumes yet.
create_restored_volumes() {
  local broker source size settings created=''
  while read -r broker source size; do
    if [[ $source = vol-* ]]; then
      tag_restore "$source" "new/$broker/$time"
    else
      settings=$(awk -v least="$size" '$NF < least + 0 {$NF = least} {print}' <<< "$VOLUME")
      # Drop --no-encrypted: a volume from an encrypted snapshot is always encrypted.
      source=$(create_volume "$broker" "kafka-restore new/$broker/$time" --snapshot-id "$source" \
        --availability-zone "$(restore_zone "$broker")" $settings ${ENCRYPTED/--no-encrypted/})
    fi
    created="$created"$'\n'"$broker $source"
  done <<< "$sources"
  sources=${created#?}
  restored=$(cut -d ' ' -f 2 <<< "$sources")
  # Poll instead of using the CLI's waiter, which fails if EC2 does not list a new volume yet.
  wait_until are_listed restore_volumes "$restored" 'state=available in-use'
}

# Terminates all old instances before any restored volume can be claimed: old and restored brokers must never run together.
terminate_stale_instances() {
  local volume
  while [ "$stale$TERMINATING" ]; do
    log "Terminating the old instances"
    if [ "$stale" ]; then aws ec2 terminate-instances --instance-ids $stale > /dev/null; fi
    wait_terminated "$stale $TERMINATING"
    load_resources
    # Check again: an Auto Scaling group may have launched an instance that claimed an old volume.
    stale=$(instances id "id=$(restore_volumes instance "id!=$restored")")
    if [ -z "$stale" ]; then break; fi
  done
  # Force-detach the volumes of stuck instances. A broker cannot run without its volume, so the restore can continue.
  for volume in $(restore_volumes id "instance=$TERMINATING"); do
    log "The instance of $volume is stuck shutting down. Detaching the volume by force."
    ignore_error IncorrectState aws ec2 detach-volume --force --volume-id "$volume"
  done
}

tag_restored_volumes() {
  local broker volume
  while read -r broker volume; do
    aws ec2 create-tags --resources "$volume" --tags "Key=kafka-broker-id,Value=$broker" ${BACKUP_TAG:+"Key=kafka-backup,Value=$BACKUP_TAG"}
  done <<< "$sources"
  # Wait until EC2 lists the restored volumes by tag; otherwise the deployment creates blank volumes.
  wait_until are_listed volumes "$restored"
  load_resources
}
