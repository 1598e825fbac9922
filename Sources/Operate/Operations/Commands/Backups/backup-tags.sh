# Finds the backup policy, and tags the data volumes for it.
# backup_policies CLUSTER OUTPUT [CONDITION]: queries that cluster's policies among those that select this cluster's volumes. Policies from
# before version 0.6 have no tag. Without policies, the answer may lack its list, which the CLI prints as None.
backup_policies() {
  local owner='Tags."kafka-cluster"'
  aws dlm get-lifecycle-policies --target-tags "kafka-backup=${CLUSTER_ID:-$CLUSTER}" \
    --query "Policies[?$owner == '$1' || (!($owner) && Description == 'Daily snapshots of the Kafka cluster $1')].[PolicyId, State]" |
    select_rows 'id state' "${@:2}" id!=None
}

# The backup policy selects volumes by the tag kafka-backup.
plan_backup_tags() {
  local outdated
  outdated=$(volumes id "backup!=${BACKUP_TAG:-None}" | xargs)
  if [ -z "$outdated" ]; then return; fi
  if [ "$BACKUP_TAG" ]; then
    plan_step "Tag $outdated for daily backups."
  else
    plan_action untag "$outdated" "Stop the daily backups of $outdated, because the profile no longer has \`backup\`. Existing snapshots are kept."
    plan_dependent_backups "Its backups will stop."
    mark_plan_risky
  fi
}

# Reports the error that make_backup has postponed. A command calls this before it reports success.
check_backup_policy() {
  [ -z "$backup_error" ] || fail "the backup policy could not be set up, but all else is done. Fix this error, then run $self launch: $backup_error"
}

update_backup_tags() {
  local outdated
  outdated=$(volumes id "backup!=${BACKUP_TAG:-None}")
  if [ -z "$outdated" ]; then return; fi
  if [ "$BACKUP_TAG" ]; then
    aws ec2 create-tags --resources $outdated --tags "Key=kafka-backup,Value=$BACKUP_TAG"
  else
    remove_tags "$outdated" kafka-backup
  fi
}

# A launch template creates its volumes after the deployment, so this also tags them.
are_backed_up() {
  local untagged
  untagged=$(volumes id "broker=$BROKERS" "backup!=$BACKUP_TAG" | xargs)
  if [ -z "$untagged" ]; then return; fi
  update_backup_tags || exit
  unmet "these data volumes are not tagged for backup: $untagged"
}
