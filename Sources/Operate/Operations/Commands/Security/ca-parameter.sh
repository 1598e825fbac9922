# The command `authority`, and the CA in Parameter Store.
## authority [--dry-run]
##   Create the certificate authority (CA) if it does not exist. launch does this too. If you deploy with CloudFormation or
##   Terraform yourself, run this during the deployment: the nodes wait for the CA.
run_authority() {
  local is_replacement=''
  take_lock
  check_ca_parameter
  if is_ca_lost; then
    is_replacement=yes
    plan_step "The CA of the running brokers has been deleted."
    plan_question "Create a new CA? All nodes and clients must then switch to it."
  fi
  plan_ca_creation
  plan_bundle
  review_plan
  upload_bundle
  create_ca
  if [ -z "$is_replacement" ]; then return; fi
  log "To switch to the new CA, run the first command on all nodes at the same time. Once the brokers are up, run the second on each node:"
  log "  sudo kafka-node certificates && sudo systemctl restart kafka-node"
  case $CLIENT_MECHANISM in
    SCRAM-SHA-512) log "  sudo kafka-node new-passwords" ;;
    PLAIN) log "  sudo kafka-node new-passwords && sudo kafka-node certificates && sudo systemctl restart kafka-node" ;;
    *) log "  sudo kafka-node user-certificates" ;;
  esac
  log "Then give the clients their new settings ($self connect USER)."
}

has_ca_parameter() { [ "$(current_ca_key)" ] || unmet "Parameter Store does not list $AUTHORITY_PARAMETER"; }

# For a command that launches an instance, but creates no CA.
require_ca() {
  local key
  key=$(current_ca_key) || exit
  [ "$key" ] || fail "the certificate authority $AUTHORITY_PARAMETER does not exist, so a new instance could not start. Run $self authority."
  check_key_enabled "$key"
}

check_ca_exists() {
  ! is_ca_lost || fail "the certificate authority of the running brokers, $AUTHORITY_PARAMETER, has been deleted." \
    "To replace it, run $self authority."
}

# Whether brokers are running but their CA was deleted. Nodes with a new CA would not trust them. Plans a question if that is unknown.
is_ca_lost() {
  local key instance had_ca unreachable=''
  # The plan has checked this, and the instances that were launched since are waiting for the CA.
  if is_approved; then return 1; fi
  key=$(current_ca_key) || exit
  if [ "$key" ] || [ -z "$INSTANCES" ]; then return 1; fi
  key=$(read_first_ca) || exit
  if [ "$key" ]; then return 1; fi
  if has_recorded_ca; then return 0; fi
  for instance in $(instances id state=running); do
    had_ca=$(call_node "$instance" has_ca) || unreachable="$unreachable $instance"
    if [ "$had_ca" ]; then return 0; fi
  done
  if [ "$unreachable" ]; then plan_question "Could not check whether these instances already have a CA:$unreachable. Create a new one?"; fi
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
  elif is_planned delete "$AUTHORITY_PARAMETER"; then
    return
  elif is_key_deleted "$key"; then
    load_snapshots
    [ -z "$INSTANCES$DATA_VOLUMES$RESTORE_VOLUMES$SNAPSHOTS" ] ||
      fail "the KMS key $key is scheduled for deletion, and the nodes need it to read $AUTHORITY_PARAMETER. Run:" \
        "aws kms cancel-key-deletion --region $REGION --key-id $key && aws kms enable-key --region $REGION --key-id $key" \
        $'\n'"If the key no longer exists, delete that parameter, and run $self authority."
    # This happens if a failed first launch has rolled back.
    plan_action delete "$AUTHORITY_PARAMETER" "Delete the CA in $AUTHORITY_PARAMETER, whose KMS key $key is deleted, and create a new CA."
  else
    check_key_enabled "$key"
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
  log "Creating the certificate authority $AUTHORITY_PARAMETER"
  echo "$text" | aws ssm put-parameter --key-id "$key" --name "$AUTHORITY_PARAMETER" --type SecureString --tier Intelligent-Tiering \
    --description "$KEY_DESCRIPTION" --value file:///dev/stdin > /dev/null || exit
  remember authority
  # The subshell keeps the resources that the plan has loaded.
  (verify has_ca_parameter) || exit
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

# Prints the KMS key that encrypts the CA, or nothing if there is no CA.
current_ca_key() {
  aws ssm describe-parameters --parameter-filters "Key=Name,Values=$AUTHORITY_PARAMETER" --query 'Parameters[].[KeyId]'
}

read_ca() { aws ssm get-parameter --with-decryption --name "$AUTHORITY_PARAMETER" --query Parameter.Value; }

# Do not change this text. It identifies existing KMS keys after their alias is deleted.
KEY_DESCRIPTION="Authority of the Kafka cluster $CLUSTER"

# other_ca_owner [SHARED_KEY]: prints the other cluster that has created the CA, if a copied profile has kept security.authority_parameter.
# The parameters of earlier versions have no description, so their KMS key decides, unless it is SHARED_KEY.
other_ca_owner() {
  local row key description prefix=${KEY_DESCRIPTION% *}
  if [ "$AUTHORITY_PARAMETER" = "/kafka-cloud-init/$CLUSTER" ]; then return; fi
  row=$(aws ssm describe-parameters --parameter-filters "Key=Name,Values=$AUTHORITY_PARAMETER" --query 'Parameters[].[KeyId, Description]') || exit
  read -r key description <<< "$row"
  if [[ $key && $key != "${1-}" && $description != "$prefix "* ]]; then
    description=$(or_empty 'NotFound|AccessDenied' aws kms describe-key --key-id "$key" --query KeyMetadata.Description) || exit
  fi
  if [[ $description = "$prefix "* && $description != "$KEY_DESCRIPTION" ]]; then echo "${description##* }"; fi
}

check_ca_owner() {
  local owner
  # security.kms_key may name the key of another cluster.
  owner=$(other_ca_owner "$AUTHORITY_KEY")
  [ -z "$owner" ] || fail "the CA in $AUTHORITY_PARAMETER belongs to the cluster $owner, and this command would overwrite it." \
    "Give this cluster its own security.authority_parameter, and render again."
}

# Prints the KMS key that should encrypt the CA, or nothing if it does not exist yet.
find_ca_key() {
  if [ "$AUTHORITY_KEY" != "alias/kafka-$CLUSTER" ]; then echo "$AUTHORITY_KEY" && return; fi
  aws kms list-aliases --query "Aliases[?AliasName=='$AUTHORITY_KEY'].[TargetKeyId]"
}

# Like find_ca_key, but creates the KMS key unless a stack or module does.
intended_ca_key() {
  local key
  key=$(find_ca_key) || exit
  if [[ -z $key && $ROLE_POLICIES ]]; then
    key=$(aws kms create-key --description "$KEY_DESCRIPTION" --tags "TagKey=kafka-cluster,TagValue=$CLUSTER" --query KeyMetadata.KeyId) || exit
    aws kms create-alias --alias-name "$AUTHORITY_KEY" --target-key-id "$key" || exit
    aws kms enable-key-rotation --key-id "$key" || exit
  fi
  echo "$key"
}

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

# Plans to delete the CA, and its KMS key if that was created for this cluster. Sets `ca_key` to that key.
plan_ca_deletion() {
  local description foreign owner
  ca_key=$(current_ca_key) || exit
  if [ -z "$ca_key" ]; then return; fi
  owner=$(other_ca_owner)
  if [ "$owner" ]; then
    plan_step "Keep the CA in $AUTHORITY_PARAMETER, which belongs to the cluster $owner."
    ca_key=''
    return
  fi
  # The parameter's name has no cluster ID, so all clusters of this name share the CA.
  load_snapshots
  foreign=$({ select_rows "$VOLUME_COLUMNS" id "cluster_id!=$OWN_IDS" broker!=None <<< "$listed_volumes" && echo "$FOREIGN_SNAPSHOTS"; } | xargs)
  [ -z "$foreign" ] || fail "another cluster named $CLUSTER may need the CA in $AUTHORITY_PARAMETER for its data: $foreign." \
    "To keep the CA, run this command without --no-snapshot."
  if [ "$(snapshots id)" ]; then plan_step "The cluster's snapshots are kept, but the certificates and passwords in them need this CA."; fi
  plan_action delete "$AUTHORITY_PARAMETER" "Delete the certificate authority (CA) in the parameter $AUTHORITY_PARAMETER."
  if [ "$AUTHORITY_KEY" = "alias/kafka-$CLUSTER" ]; then plan_action delete "$AUTHORITY_KEY" "Delete the KMS alias $AUTHORITY_KEY."; fi
  description=$(or_empty 'NotFound|AccessDenied' aws kms describe-key --key-id "$ca_key" --query KeyMetadata.Description) || exit
  if [ "$description" = "$KEY_DESCRIPTION" ]; then
    plan_action delete "$ca_key" "Schedule the KMS key $ca_key for deletion in 30 days."
  else
    plan_step "Keep the KMS key $ca_key, which is not known to belong to this cluster."
  fi
}

# Deletes the parameter last, because a rerun needs it to find the KMS key.
delete_ca() {
  if [ -z "$ca_key" ]; then return; fi
  if is_planned delete "$AUTHORITY_KEY" && [[ $AUTHORITY_KEY = alias/* ]]; then ignore_error NotFound delete_key_alias "$AUTHORITY_KEY"; fi
  if is_planned delete "$ca_key"; then ignore_error KMSInvalidState schedule_key_deletion "$ca_key"; fi
  delete_parameter "$AUTHORITY_PARAMETER"
  verify is_ca_deleted
}

is_ca_deleted() {
  local key
  { key=$(current_ca_key) && [ -z "$key" ]; } || unmet "Parameter Store still lists $AUTHORITY_PARAMETER"
}

plan_ca_edit() {
  check_ca_owner
  plan_action overwrite "$AUTHORITY_PARAMETER" "Overwrite the CA in the parameter $AUTHORITY_PARAMETER."
}

# edit_ca FUNCTION ARGUMENT...: pipes the CA through a function. If the output is a CA, it is stored; otherwise it is printed.
edit_ca() {
  local text key
  text=$(read_ca) || exit
  text=$(printf '%s\n' "$text" | "$@") || fail "$AUTHORITY_PARAMETER has an unexpected format and was not changed."
  if [[ $text != *'PRIVATE KEY'* ]]; then echo "$text" && return; fi
  # Pass the current KMS key: without --key-id, Parameter Store would switch to the account's default key.
  key=$(current_ca_key) || exit
  echo "$text" | overwrite_secret "$AUTHORITY_PARAMETER" "$key"
}

# Prints the CA that a single node keeps on its data volume, or nothing once it is in Parameter Store.
read_first_ca() {
  local instance
  if [ -z "$STAGE_GROWS" ] || has_recorded_ca; then return; fi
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
