# Creates the CA in Parameter Store.
has_ca_parameter() { [ "$(current_ca_key)" ] || unmet "Parameter Store does not list $AUTHORITY_PARAMETER"; }

# For a command that launches an instance, but creates no CA.
require_ca() {
  local key
  key=$(current_ca_key) || exit
  [ "$key" ] || fail "the certificate authority $AUTHORITY_PARAMETER does not exist, so a new instance could not start. Run $self authority."
  check_key_enabled "$key"
}

# check_ca_exists [restored]: `restored` means that the brokers get the data of a backup.
check_ca_exists() {
  ! is_ca_lost "$@" || fail "the certificate authority of the running brokers, $AUTHORITY_PARAMETER, has been deleted." \
    "To replace it, run $self authority."
}

# is_ca_lost [restored]: whether brokers are running but their CA was deleted. Nodes with a new CA would not trust them. Plans a question if
# that is unknown, or if only the data and the clients remain.
is_ca_lost() {
  local key instance had_ca silent=''
  # The plan has checked this, and the instances that were launched since are waiting for the CA.
  if is_approved; then return 1; fi
  key=$(current_ca_key) || exit
  if [[ -z $key && $INSTANCES ]]; then key=$(read_first_ca) || exit; fi
  if [ "$key" ]; then return 1; fi
  if [ "$INSTANCES" ] && has_recorded authority; then return 0; fi
  for instance in $(instances id state=running); do
    had_ca=$(call_node "$instance" has_ca) || silent="$silent $instance"
    if [ "$had_ca" ]; then return 0; fi
  done
  if [ "${1-}" ] || may_have_had_ca "$silent"; then
    plan_step "$CLUSTER may have run with a CA, but $AUTHORITY_PARAMETER does not exist. With a new CA, all clients need new certificates" \
      "and passwords (docs/secure.md).${silent:+ Could not check whether these instances already have a CA:$silent.}"
    if has_option --blank-volumes && is_without_data; then plan_question "Create a new CA?"; else plan_question "Create a new CA?" none; fi
  elif [ "$silent" ]; then
    plan_question "Could not check whether these instances already have a CA:$silent. Create a new one?"
  fi
  return 1
}

# Plans what a deployment does to the CA.
plan_ca() {
  local key
  key=$(find_retained_key) || exit
  if [ "$key" ]; then return; fi
  plan_ca_creation
}

plan_ca_creation() {
  local key
  key=$(current_ca_key) || exit
  if [ -z "$key" ]; then
    plan_action create "$AUTHORITY_PARAMETER" \
      "Create the certificate authority (CA) in the parameter $AUTHORITY_PARAMETER, encrypted with the KMS key $AUTHORITY_KEY."
    if [ "$AUTHORITY_KEY" = "$KEY_ALIAS" ]; then key=$(find_ca_key) || exit; fi
    if [ "$key" ] && ! is_own_key "$key"; then
      plan_step "Warning: $KEY_ALIAS exists, and its key $key was not created for this cluster. For another key, set security.kms_key."
    fi
  elif is_planned delete "$AUTHORITY_PARAMETER"; then
    return
  elif is_key_deleted "$key"; then
    load_snapshots
    [ -z "$INSTANCES$DATA_VOLUMES$RESTORE_VOLUMES$SNAPSHOTS" ] ||
      fail "the KMS key $key is scheduled for deletion, and the nodes need it to read $AUTHORITY_PARAMETER. Run:" \
        "aws kms cancel-key-deletion --region $REGION --key-id $key && aws kms enable-key --region $REGION --key-id $key" \
        $'\n'"If the key no longer exists, delete that parameter, and run $self authority."
    check_ca_owner
    # This happens if a failed first launch has rolled back.
    plan_action delete "$AUTHORITY_PARAMETER" "Delete the CA in $AUTHORITY_PARAMETER, whose KMS key $key is deleted, and create a new CA."
  else
    check_key_enabled "$key"
    if is_new_cluster; then plan_step "Use the existing CA in $AUTHORITY_PARAMETER. The certificates and passwords of an earlier cluster stay valid."; fi
  fi
}

# This also runs during a deployment, where `set -e` is off.
create_ca() {
  local key text
  key=$(current_ca_key) || exit
  if [ "$key" ] && is_planned delete "$AUTHORITY_PARAMETER" && is_key_deleted "$key"; then
    delete_parameter "$AUTHORITY_PARAMETER" || exit
  elif [ "$key" ]; then
    remember authority
    return
  else
    require_planned create "$AUTHORITY_PARAMETER"
  fi
  text=$(read_first_ca) || exit
  if [ -z "$text" ]; then text=$(generate_ca) || exit; fi
  key=$(intended_ca_key) || exit
  if [ -z "$key" ]; then log "Waiting for the stack or module to create the KMS key $AUTHORITY_KEY"; fi
  while [ -z "$key" ]; do
    sleep 5
    kill -0 $$ 2> /dev/null || exit
    key=$(intended_ca_key) || exit
  done
  # Version 0.10 could be interrupted between the alias and the rotation.
  if [[ $ROLE_POLICIES && $AUTHORITY_KEY = "$KEY_ALIAS" && -z $(recorded key "id=$key") ]] && is_own_key "$key"; then
    ignore_error "$ACCESS_DENIED" aws kms enable-key-rotation --key-id "$key"
  fi
  log "Creating the certificate authority $AUTHORITY_PARAMETER"
  record_resource parameter "$AUTHORITY_PARAMETER"
  retrying 'InvalidKeyId|NotFoundException' store_ca "$key" "$text" || exit
  remember authority
  # The subshell keeps the resources that the plan has loaded.
  (verify has_ca_parameter) || exit
}

# store_ca KEY TEXT
store_ca() {
  echo "$2" | aws ssm put-parameter --key-id "$1" --name "$AUTHORITY_PARAMETER" --type SecureString --tier Intelligent-Tiering \
    --description "$KEY_DESCRIPTION" --value file:///dev/stdin > /dev/null
}

generate_ca() {
  local text
  text=$(new_authority)
  [[ $text = *'PRIVATE KEY'*'BEGIN CERTIFICATE'* ]] || fail "openssl could not create a CA."
  printf '%s\n' "$text" "PASSWORD_SECRET=$(openssl rand -base64 24)" "ZOOKEEPER_PASSWORD=$(openssl rand -hex 16)"
}

# Plans to re-encrypt the CA with the cluster's own KMS key. Earlier versions of this program used the account's default key, so any
# instance with access to Parameter Store could decrypt the CA.
plan_ca_key() {
  local key current
  current=$(current_ca_key) || exit
  key=$(find_ca_key) || exit
  if [ -z "$key" ]; then key=$(find_retained_key) || exit; fi
  if [ -z "$current" ] || [ "$key" = alias/aws/ssm ] || [ "$current" = "$key" ]; then return; fi
  check_ca_owner
  plan_action overwrite "$AUTHORITY_PARAMETER" "Re-encrypt the CA in $AUTHORITY_PARAMETER with the KMS key $AUTHORITY_KEY instead of $current."
}

ensure_ca_key() {
  local key current text
  key=$(intended_ca_key)
  current=$(current_ca_key)
  if [ "$key" = alias/aws/ssm ] || [ "$current" = "$key" ]; then return; fi
  text=$(read_ca)
  echo "$text" | overwrite_secret "$AUTHORITY_PARAMETER" "$key"
}

current_ca_key() { ca_key_of "$AUTHORITY_PARAMETER"; }
read_ca() { aws ssm get-parameter --with-decryption --name "$AUTHORITY_PARAMETER" --query Parameter.Value; }

check_ca_owner() {
  local owner
  # security.kms_key may name the key of another cluster.
  owner=$(other_ca_owner "$AUTHORITY_PARAMETER" "$AUTHORITY_KEY")
  [ -z "$owner" ] || fail "the CA in $AUTHORITY_PARAMETER belongs to the cluster $owner, and this command would overwrite it." \
    "Give this cluster its own security.authority_parameter, and render again."
}

# Prints the KMS key that should encrypt the CA, or nothing if it does not exist yet.
find_ca_key() {
  if [ "$AUTHORITY_KEY" != "$KEY_ALIAS" ]; then echo "$AUTHORITY_KEY" && return; fi
  aws kms list-aliases --query "Aliases[?AliasName=='$AUTHORITY_KEY'].[TargetKeyId]"
}

# Like find_ca_key, but creates the KMS key unless a stack or module does.
intended_ca_key() {
  local key
  key=$(find_ca_key) || exit
  if [[ -z $key && $ROLE_POLICIES ]]; then key=$(create_ca_key) || exit; fi
  echo "$key"
}

# Prints the key's ID. It continues with the key of an interrupted command.
create_ca_key() {
  local key key_state
  log "Creating the KMS key $AUTHORITY_KEY. It can take five minutes to become usable."
  key=$(recorded key | tail -n 1)
  key_state=${key:+$(or_empty NotFound on_new_key describe-key --key-id "$key" --query KeyMetadata.KeyState)} || exit
  if [ "$key_state" != Enabled ]; then
    key=$(aws kms create-key --description "$KEY_DESCRIPTION" --tags "TagKey=kafka-cluster,TagValue=$CLUSTER" --query KeyMetadata.KeyId) || exit
    record_resource key "$key"
  fi
  on_new_key enable-key-rotation --key-id "$key" || exit
  ignore_error AlreadyExists on_new_key create-alias --alias-name "$AUTHORITY_KEY" --target-key-id "$key"
  retry_minutes=6 retrying 'does not list' print_alias_target
}

print_alias_target() {
  local key
  key=$(find_ca_key) || return
  grep . <<< "$key" || fail "KMS does not list $AUTHORITY_KEY yet. Run this command again."
}

# on_new_key OPERATION OPTION...: KMS may not know a new key yet, and its tag can take five minutes to authorize the operator (KMS developer
# guide, "AWS KMS eventual consistency" and "ABAC for AWS KMS").
on_new_key() { retry_minutes=6 retrying 'NotFoundException|AccessDenied' aws kms "$@"; }

# Prints the CA's KMS key if an earlier stack or module left it behind, and plans to enable it if necessary.
find_retained_key() {
  local key details
  if [ -z "$TRACKS_RESOURCES" ]; then return; fi
  key=$(current_ca_key) || exit
  if [ -z "$key" ] || [[ $key = alias/* ]]; then return; fi
  details=$(or_empty NotFound aws kms describe-key --key-id "$key" --query 'KeyMetadata.[KeyState, Description]') || exit
  if [[ $details != *"$KEY_DESCRIPTION" ]]; then return; fi
  case $details in
    PendingDeletion*) plan_action enable "$key" "Cancel the deletion of the KMS key $key, which encrypts the CA." ;;
    Disabled*) plan_action enable "$key" "Enable the KMS key $key, which encrypts the CA." ;;
  esac
  echo "$key"
}

# Cancelling a deletion leaves the key disabled (KMS API reference, CancelKeyDeletion).
enable_retained_key() {
  local key key_state
  for key in $(planned_ids enable ''); do
    key_state=$(aws kms describe-key --key-id "$key" --query KeyMetadata.KeyState) || exit
    if [ "$key_state" = PendingDeletion ]; then aws kms cancel-key-deletion --key-id "$key" > /dev/null || exit; fi
    if [ "$key_state" != Enabled ]; then aws kms enable-key --key-id "$key" || exit; fi
  done
}

# has_key_state KEY PATTERN: whether the KMS key's state, or the error, matches. The operator may be unable to describe a usable key.
has_key_state() { grep -qE "$2" <<< "$(AWS_MAX_ATTEMPTS=1 aws kms describe-key --key-id "$1" --query KeyMetadata.KeyState 2>&1)"; }

is_key_deleted() { has_key_state "$1" 'PendingDeletion|NotFound'; }

# Decrypt fails in these states (KMS developer guide, "Key states of AWS KMS keys").
check_key_enabled() {
  ! has_key_state "$1" '^(Disabled|PendingDeletion)$|NotFoundException' ||
    fail "the KMS key $1 is disabled or deleted, so a new instance could not read $AUTHORITY_PARAMETER." \
      "Cancel any deletion, then run: aws kms enable-key --region $REGION --key-id $1"
}

# Prints the CA that a single node keeps on its data volume, or nothing once it is in Parameter Store.
read_first_ca() {
  local instance
  if [ -z "$STAGE_GROWS" ] || has_recorded authority; then return; fi
  instance=$(instances launched,id state=running | sort | first)
  [ "$instance" ] || fail "no broker is running, so its CA cannot be copied."
  call_node "${instance#* }" print_own_ca || fail "could not read the CA from ${instance#* }."
}

check_ca_parameter() {
  local own key stored
  own=$(read_first_ca) || exit
  key=$(current_ca_key) || exit
  if [ -z "$own" ] || [ -z "$key" ]; then return; fi
  stored=$(read_ca) || exit
  [ "$stored" = "$own" ] || fail "$AUTHORITY_PARAMETER holds a different CA than the running broker. If no cluster uses that parameter, delete it."
}
