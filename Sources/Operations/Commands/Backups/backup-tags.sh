#!/bin/bash
# The backup policy selects volumes by the tag kafka-backup.
plan_backup_tags() {
  local outdated
  outdated=$(volumes id "backup!=${BACKUP_TAG-None}" | xargs)
  if [ -z "$outdated" ]; then return; fi
#if has-backup
  plan_step "Tag $outdated for daily backups."
#else
  plan_action untag "$outdated" "Stop the daily backups of $outdated, because the profile no longer has \`backup\`. Existing snapshots are kept."
#endif
}

update_backup_tags() {
  local outdated
  load_volumes
  outdated=$(volumes id "backup!=${BACKUP_TAG-None}")
  if [ -z "$outdated" ]; then return; fi
#if has-backup
  aws ec2 create-tags --resources $outdated --tags "Key=kafka-backup,Value=$BACKUP_TAG"
#else
  remove_tags "$outdated" kafka-backup
#endif
}
