#!/bin/bash
# All clusters of the account share this role.
BACKUP_ROLE=AWSDataLifecycleManagerDefaultRole

# Makes the Data Lifecycle Manager policy match the profile. A failure sets `backup_error`, which fails the command only at its
# end, so that the brokers still come up.
make_backup() {
#if has-backup
  AWS_MAX_ATTEMPTS=2 update_backup_policy 2> "$scratch/backup" ||
    backup_error=$(grep -m 1 . "$scratch/backup" || echo 'the AWS CLI failed')
#else
  # Skip the dlm calls if no volume is tagged for backup, so that no dlm permissions are needed.
  if [ -z "$(volumes id backup!=None)" ]; then return; fi
  echo "Stopping daily backups, because the profile no longer has \`backup\`. Existing snapshots are kept."
  remove_backup || log "Warning: could not delete the backup policy. The error is shown above."
#endif
  update_backup_tags
}
#if has-backup

update_backup_policy() {
  local policy role
  policy=$(find_backup_policy) || return
  if [ -z "$policy" ]; then
    role=$(aws dlm create-default-role --resource-type snapshot) || return
    # Wait for the new IAM role to propagate.
    if [ "$role" ]; then sleep 15; fi
  fi
#if BACKUP_KEY_POLICY
  aws iam put-role-policy --role-name $BACKUP_ROLE --policy-name "kafka-$CLUSTER-$REGION" --policy-document "$BACKUP_KEY_POLICY" || return
#endif
  if [ "$policy" ]; then
    aws dlm update-lifecycle-policy --policy-id "$policy" --state ENABLED --policy-details "$LIFECYCLE"
    return
  fi
  role=$(aws iam get-role --role-name $BACKUP_ROLE --query Role.Arn) || return
  aws dlm create-lifecycle-policy --description "$BACKUP_NAME" --state ENABLED \
    --execution-role-arn "$role" --policy-details "$LIFECYCLE" > /dev/null
}
#endif

find_backup_policy() { aws dlm get-lifecycle-policies --target-tags "kafka-backup=${CLUSTER_ID:-$CLUSTER}" --query 'Policies[].[PolicyId]'; }

remove_backup() {
  local policy
  if [ -z "${BACKUP_TAG-}$(volumes id backup!=None)" ]; then return; fi
  policy=$(AWS_MAX_ATTEMPTS=2 find_backup_policy) || log "Warning: the backup policy may still exist. The error is shown above."
#if BACKUP_KEY_POLICY
  ignore_error NoSuchEntity aws iam delete-role-policy --role-name $BACKUP_ROLE --policy-name "kafka-$CLUSTER-$REGION"
#endif
  if [ "$policy" ]; then aws dlm delete-lifecycle-policy --policy-id "$policy"; fi
}
