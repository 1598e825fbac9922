#!/bin/bash
## delete [--and-data] [--no-snapshot]
##   Delete the cluster, after you type its name. Keeps the data volumes, and any DNS records in a hosted zone that you manage.
##   --and-data also deletes the volumes, after a final snapshot of each. --no-snapshot skips the snapshots.
run_delete() {
  if has_option --no-snapshot && ! has_option --and-data; then usage_error "--no-snapshot requires --and-data."; fi
  take_lock
  [ -e launched-in ] || fail "no cluster $CLUSTER was found in this account and region."
  load_deployment
  confirm_delete
  destroy
#if bundle
  delete_bundle
#endif
  load_resources
  [ -z "$INSTANCES" ] || fail "these instances were not terminated. Check them in the EC2 console:" $(instances id)
  if has_option --and-data; then
    delete_data
    echo "Deleted $CLUSTER and its volumes. Before you reuse the name, remove the directory ${self%/*}."
  else
    echo "Deleted $CLUSTER. Its data volumes are kept, and $self launch will use them again."
  fi
  if [ "$(load_snapshots && snapshots id)" ]; then
    log "The cluster's snapshots are kept and still billed. $self restore lists them. To delete them, run:"
    log "  aws ec2 describe-snapshots --region $REGION --owner-ids self --filters Name=tag:kafka-cluster,Values=$CLUSTER" \
      "${CLUSTER_ID:+Name=tag:kafka-cluster-id,Values=$CLUSTER_ID }--query 'Snapshots[].[SnapshotId]' --output text |" \
      "xargs -n 1 aws ec2 delete-snapshot --region $REGION --snapshot-id"
  fi
}

confirm_delete() {
  local answer='' all size
  all=$(volumes all && restore_volumes all "id!=$(volumes id)")
  size=$(select_rows "$VOLUME_COLUMNS" size <<< "$all" | awk '{sum += $1} END {print sum + 0}')
  log "$DEPLOYMENT, and these instances will be terminated:"
  print_instances >&2
  if has_option --no-snapshot; then
    log "These data volumes will be DELETED WITHOUT A SNAPSHOT:"
  elif has_option --and-data; then
    # Amazon EBS pricing, standard snapshots in us-east-1.
    log "These data volumes will be DELETED after a final snapshot. At about 0.05 USD per GB of written data, the snapshots cost" \
      "up to $(((size + 19) / 20)) USD a month:"
  else
    log "These data volumes will be kept, and are still billed:"
  fi
  print_volumes <<< "$all" >&2
  warn_of_unknown_volumes
#if PRIVATE_ZONE
  log "The hosted zone $PRIVATE_ZONE will also be deleted, including any DNS records that you added."
#endif
  if has_option --yes; then return; fi
  printf "Type the cluster's name to confirm: " >&2
  read -r answer || log
  [ "$answer" = "$CLUSTER" ] || fail "cancelled, because the answer was not $CLUSTER. To confirm without a prompt, pass --yes."
}

# Deletes the data volumes. Hide them from the nodes first: their data then cannot change, so a rerun can reuse the snapshots.
delete_data() {
  local volume in_use failed=''
  in_use=$(volumes id)
  set_aside "$in_use" "$(now)"
  wait_until are_listed restore_volumes "$in_use" role=old
  has_option --no-snapshot || take_final_snapshots
  for volume in $(restore_volumes id); do
    { [ "$(restore_volumes id "id=$volume" instance=None)" ] || aws ec2 wait volume-available --volume-ids "$volume"; } &&
      aws ec2 delete-volume --volume-id "$volume" || failed="$failed $volume"
  done
  [ -z "$failed" ] || fail "could not delete$failed. Fix the error shown above, then run this command again."
#if shared-authority
  if ! has_option --no-snapshot; then
    log "The CA and its KMS key are kept, because a restore needs them. To delete them, run: $self delete --and-data --no-snapshot"
#if stage
    grep ^stage launched-in > "$scratch/stages" || true
#endif
    echo "$ACCOUNT $REGION" > launched-in
#if stage
    cat "$scratch/stages" >> launched-in
#endif
    return
  fi
  delete_ca
#endif
  rm -f launched-in
}

take_final_snapshots() {
  local broker volume time snapshot pending='' failed
  load_snapshots
  while read -r broker volume time; do
    if [ -z "$volume" ]; then return; fi
    snapshot=$(snapshots id "volume=$volume" "final=$time" 'state=pending completed' | first)
    pending="$pending ${snapshot:-$(snapshot_volume "$broker" "$volume" "$time")}"
  done <<< "$(restore_volumes broker,id,time state!=error)"
  log "Waiting for the final snapshots:$pending. Large volumes can take hours; you can interrupt this and run it again."
  until load_snapshots && (($(snapshots id "id=$pending" state=completed | wc -l) == $(wc -w <<< "$pending"))); do
    failed=$(snapshots id "id=$pending" state=error | xargs)
    [ -z "$failed" ] || fail "the snapshot $failed failed, so no volume was deleted. Run this command again."
    sleep 15
  done
}
