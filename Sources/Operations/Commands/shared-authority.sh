#!/bin/bash
## authority
##   Create the certificate authority (CA) if it does not exist. launch does this too. If you deploy with CloudFormation or
##   Terraform yourself, run this during the deployment: the nodes wait for the CA.
run_authority() {
  take_lock
  (check_ca_exists) || confirm "Create a new CA? All nodes and clients must then switch to it."
#if bundle
  upload_bundle
#endif
  create_ca
}

# Exits if brokers are running but their CA was deleted. Nodes with a new CA would not trust them.
check_ca_exists() {
  local key instance had_ca=''
  key=$(current_ca_key)
  if [ "$key" ] || [ -z "$INSTANCES" ]; then return; fi
#if stage-growth
  key=$(read_first_ca) || exit
  if [ "$key" ]; then return; fi
#endif
  if grep -qsx authority launched-in; then had_ca=yes; fi
  for instance in $(instances id state=running); do
    if [ "$had_ca" ]; then break; fi
    had_ca=$(call_node "$instance" has_ca) || confirm "Could not check whether $instance already has a CA. Create a new one?"
  done
  [ -z "$had_ca" ] || fail "the certificate authority of the running brokers, $AUTHORITY_PARAMETER, has been deleted. See docs/secure.md."
}

create_ca() {
  local key text
  key=$(current_ca_key)
  if [ "$key" ] && is_key_deleted "$key"; then
    [ -z "$INSTANCES" ] || fail "the KMS key $key is scheduled for deletion, and the nodes need it to read $AUTHORITY_PARAMETER. Run:" \
      "aws kms cancel-key-deletion --region $REGION --key-id $key && aws kms enable-key --region $REGION --key-id $key"
    # The CA is unreadable, because a failed first launch rolled back and deleted its KMS key. Delete the CA too.
    aws ssm delete-parameter --name "$AUTHORITY_PARAMETER"
  elif [ "$key" ]; then
    remember authority
    return
  fi
#if stage-growth
  text=$(read_first_ca) || exit
  if [ -z "$text" ]; then text=$(generate_ca); fi
#else
  text=$(generate_ca)
#endif
  while key=$(intended_ca_key) || exit; [ -z "$key" ]; do
    sleep 5
    kill -0 $$ 2> /dev/null || exit
  done
  log "Creating the certificate authority $AUTHORITY_PARAMETER"
  echo "$text" | write_ca --key-id "$key"
  remember authority
}

generate_ca() {
  local text
  text=$(new_authority)
  [[ $text = *'PRIVATE KEY'*'BEGIN CERTIFICATE'* ]] || fail "openssl could not create a CA."
  printf '%s\n' "$text" "PASSWORD_SECRET=$(openssl rand -base64 24)" "ZOOKEEPER_PASSWORD=$(openssl rand -hex 16)"
}

# Re-encrypts the CA with the cluster's own KMS key. Earlier versions of this program used the account's default key, so any instance with
# access to Parameter Store could decrypt the CA.
ensure_ca_key() {
  local key current text
  if [ "${ca_job-}" ]; then wait "$ca_job" || true; fi
  create_ca
  key=$(intended_ca_key)
  current=$(current_ca_key)
  if [ "$key" = alias/aws/ssm ] || [ "$current" = "$key" ]; then return; fi
  text=$(read_ca)
  write_ca --overwrite --key-id "$key" <<< "$text"
}

# Prints the KMS key that encrypts the CA, or nothing if there is no CA.
current_ca_key() {
  aws ssm describe-parameters --parameter-filters "Key=Name,Values=$AUTHORITY_PARAMETER" --query 'Parameters[].[KeyId]'
}

read_ca() { aws ssm get-parameter --with-decryption --name "$AUTHORITY_PARAMETER" --query Parameter.Value; }

write_ca() {
  aws ssm put-parameter "$@" --name "$AUTHORITY_PARAMETER" --type SecureString --tier Intelligent-Tiering --value file:///dev/stdin > /dev/null
}

# Do not change this text. It identifies existing KMS keys after their alias is deleted.
KEY_DESCRIPTION="Authority of the Kafka cluster $CLUSTER"

# Prints the KMS key that should encrypt the CA, or nothing until the stack or module has created that key.
intended_ca_key() {
  local key
  if [ "$AUTHORITY_KEY" != "alias/kafka-$CLUSTER" ]; then echo "$AUTHORITY_KEY" && return; fi
  key=$(aws kms list-aliases --query "Aliases[?AliasName=='$AUTHORITY_KEY'].[TargetKeyId]") || exit
#if roles
  if [ -z "$key" ]; then
    key=$(aws kms create-key --description "$KEY_DESCRIPTION" --query KeyMetadata.KeyId) || exit
    aws kms create-alias --alias-name "$AUTHORITY_KEY" --target-key-id "$key" || exit
    aws kms enable-key-rotation --key-id "$key" || exit
  fi
#endif
  echo "$key"
}

#if !by-hand
# Prints the CA's KMS key if an earlier stack or module left it behind, and cancels its deletion.
find_retained_key() {
  local key details
  key=$(current_ca_key) || exit
  if [ -z "$key" ] || [[ $key = alias/* ]]; then return; fi
  details=$(or_empty NotFound aws kms describe-key --key-id "$key" --query 'KeyMetadata.[KeyState, Description]') || exit
  if [[ $details != *"$KEY_DESCRIPTION" ]]; then return; fi
  if [[ $details = *PendingDeletion* ]]; then
    aws kms cancel-key-deletion --key-id "$key" > /dev/null || exit
    aws kms enable-key --key-id "$key" || exit
  fi
  echo "$key"
}

#endif
# Whether the KMS key is deleted or pending deletion. Any other error counts as "not deleted", so the CA is kept.
is_key_deleted() {
  grep -qE 'PendingDeletion|NotFound' <<< "$(AWS_MAX_ATTEMPTS=1 aws kms describe-key --key-id "$1" --query KeyMetadata.KeyState 2>&1)"
}

# Schedules the KMS key for deletion in 30 days, then deletes the CA parameter. A rerun needs the parameter to find the key.
delete_ca() {
  local key description
  key=$(current_ca_key)
  if [ -z "$key" ]; then return; fi
  if [ "$AUTHORITY_KEY" = "alias/kafka-$CLUSTER" ]; then ignore_error NotFound aws kms delete-alias --alias-name "$AUTHORITY_KEY"; fi
  description=$(AWS_MAX_ATTEMPTS=3 aws kms describe-key --key-id "$key" --query KeyMetadata.Description) ||
    log "Keeping the KMS key $key, because its description could not be read."
  if [ "$description" = "$KEY_DESCRIPTION" ]; then ignore_error KMSInvalidState aws kms schedule-key-deletion --key-id "$key"; fi
  aws ssm delete-parameter --name "$AUTHORITY_PARAMETER"
}
