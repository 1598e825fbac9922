#!/bin/bash
# Updates the kafka-backup tag. The backup policy selects volumes by this tag.
update_backup_tags() {
  local outdated
  load_volumes
  outdated=$(volumes id "backup!=${BACKUP_TAG-None}")
  if [ -z "$outdated" ]; then return; fi
#if has-backup
  aws ec2 create-tags --resources $outdated --tags "Key=kafka-backup,Value=$BACKUP_TAG"
#else
  aws ec2 delete-tags --resources $outdated --tags Key=kafka-backup
#endif
}
