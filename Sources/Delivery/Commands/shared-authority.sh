#!/bin/bash
## authority
##   Makes the authority that signs the nodes' certificates, if there is none, as launch does. Run it while you apply the template or
##   module yourself, since nodes wait for the authority.
run_authority() {
  take_lock
  need_authority
  if [ "${BUNDLE_PATH-}" ]; then upload_bundle; fi
  make_authority
}

# Stops where brokers run with an authority that is gone: those that took another one would no longer trust the rest.
need_authority() {
  local old instance answer=''
  old=$(find_authority)
  if [ "$old" ] || [ -z "$INSTANCES" ]; then return; fi
  if grep -qsx authority launched-in; then answer=yes; fi
  for instance in $(awk '$3 == "running" {print $2}' <<< "$INSTANCES"); do
    if [ "$answer" ]; then break; fi
    answer=$(ask_node "$instance" has_authority) || confirm "$instance doesn't say whether it has an authority. Make a new one?"
  done
  [ -z "$answer" ] || fail "$AUTHORITY_PARAMETER, the authority of the brokers that run, is gone, and with another one they would no longer" \
    "trust each other. Put it back from a node, or let all take another at once: docs/secure.md, \"All at once\""
}

make_authority() {
  local old key text
  old=$(find_authority)
  if [ "$old" ] && is_deleted "$old"; then
    [ -z "$INSTANCES" ] || fail "the KMS key $old is to be deleted, and nodes can't read $AUTHORITY_PARAMETER without it:" \
      "aws kms cancel-key-deletion --key-id $old && aws kms enable-key --key-id $old"
    # A first stack that was undone has taken its key along.
    aws ssm delete-parameter --name "$AUTHORITY_PARAMETER"
    old=''
  fi
  if [ "$old" ]; then
    note authority
    return
  fi
  text=$(new_authority)
  [[ $text = *'PRIVATE KEY'*'BEGIN CERTIFICATE'* ]] || fail "openssl makes no authority"
  key=$(find_key)
  while [ -z "$key" ]; do
    sleep 5
    # A launch that has failed makes no key any more.
    kill -0 $$ 2> /dev/null || exit
    key=$(find_key)
  done
  say "making the cluster's authority, $AUTHORITY_PARAMETER"
  {
    echo "$text"
    echo "PASSWORD_SECRET=$(openssl rand -base64 24)"
    echo "ZOOKEEPER_PASSWORD=$(openssl rand -hex 16)"
  } | put_authority --key-id "$key"
  note authority
}

# After an apply all nodes' roles may use the cluster's key, and no other. Earlier releases took the account's, with which any instance
# that may read parameters can read the authority.
keep_authority() {
  local key old text
  wait
  make_authority
  key=$(find_key)
  old=$(find_authority)
  if [ "$key" = alias/aws/ssm ] || [ "$old" = "$key" ]; then return; fi
  text=$(read_authority)
  put_authority --overwrite --key-id "$key" <<< "$text"
}

# Prints the key that encrypts the authority; nothing where there is no authority.
find_authority() {
  aws ssm describe-parameters --parameter-filters "Key=Name,Values=$AUTHORITY_PARAMETER" --query 'Parameters[].[KeyId]'
}

read_authority() { aws ssm get-parameter --with-decryption --name "$AUTHORITY_PARAMETER" --query Parameter.Value; }

# put_authority OPTION...: keeps what stands in standard input.
put_authority() {
  aws ssm put-parameter "$@" --name "$AUTHORITY_PARAMETER" --type SecureString --tier Intelligent-Tiering --value file:///dev/stdin > /dev/null
}

# Prints the key that is to encrypt the authority; nothing as long as the stack or module hasn't made that.
find_key() {
  local key
  if [ "$AUTHORITY_KEY" != "alias/kafka-$CLUSTER" ]; then echo "$AUTHORITY_KEY" && return; fi
  key=$(aws kms list-aliases --query "Aliases[?AliasName=='$AUTHORITY_KEY'].[TargetKeyId]") || exit
  if [ -z "$key" ] && type make_roles &> /dev/null; then
    key=$(aws kms create-key --description "$KEY_PURPOSE" --query KeyMetadata.KeyId) || exit
    aws kms enable-key-rotation --key-id "$key"
    aws kms create-alias --alias-name "$AUTHORITY_KEY" --target-key-id "$key"
  fi
  echo "$key"
}

# A key that was made for the authority is known by this, also when its alias is gone.
KEY_PURPOSE="Authority of the Kafka cluster $CLUSTER"

# Prints the key that an earlier stack or module has made for the authority and left with it; nothing where there is none. KMS keeps one
# that was deleted for 30 days, in which the authority can be had back.
find_left_key() {
  local key answer
  key=$(find_authority)
  if [ -z "$key" ] || [[ $key = alias/* ]]; then return; fi
  answer=$(ask NotFound aws kms describe-key --key-id "$key" --query 'KeyMetadata.[KeyState, Description]') || exit
  if [[ $answer != *"$KEY_PURPOSE" ]]; then return; fi
  if [[ $answer = *PendingDeletion* ]]; then
    aws kms cancel-key-deletion --key-id "$key" > /dev/null
    aws kms enable-key --key-id "$key"
  fi
  echo "$key"
}

# Whether a key is to be deleted, or is gone. Any other answer leaves the authority as it is.
is_deleted() {
  grep -qE 'PendingDeletion|NotFound' <<< "$(AWS_MAX_ATTEMPTS=1 aws kms describe-key --key-id "$1" --query KeyMetadata.KeyState 2>&1)"
}

# Deletes the authority, and the key that was made for it, which KMS keeps for another 30 days.
remove_authority() {
  local key purpose
  key=$(find_authority)
  if [ -z "$key" ]; then return; fi
  aws ssm delete-parameter --name "$AUTHORITY_PARAMETER"
  if [ "$AUTHORITY_KEY" = "alias/kafka-$CLUSTER" ]; then pass NotFound aws kms delete-alias --alias-name "$AUTHORITY_KEY"; fi
  purpose=$(AWS_MAX_ATTEMPTS=3 aws kms describe-key --key-id "$key" --query KeyMetadata.Description) ||
    say "the KMS key $key stays, since AWS doesn't say what it is for"
  if [ "$purpose" = "$KEY_PURPOSE" ]; then
    aws kms schedule-key-deletion --key-id "$key" > /dev/null
  fi
}
