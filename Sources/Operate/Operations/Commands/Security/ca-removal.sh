# Finds and deletes the CA and its KMS key, even if the profile no longer has them.
# Do not change this text. It identifies existing KMS keys after their alias is deleted.
KEY_DESCRIPTION="Authority of the Kafka cluster $CLUSTER"
KEY_ALIAS=alias/kafka-$CLUSTER
# What the plan deletes.
own_ca_parameters='' own_ca_keys=''

# ca_key_of PARAMETER: prints the KMS key that encrypts the CA, or nothing if there is no CA.
ca_key_of() { aws ssm describe-parameters --parameter-filters "Key=Name,Values=$1" --query 'Parameters[].[KeyId]'; }

# describe_key KEY FIELD
describe_key() { or_empty 'NotFound|AccessDenied' aws kms describe-key --key-id "$1" --query "KeyMetadata.$2"; }

# other_ca_owner PARAMETER [SHARED_KEY]: prints the other cluster that has created the CA, if a copied profile has kept security.authority_parameter.
# The parameters of earlier versions have no description, so their KMS key decides, unless it is SHARED_KEY.
other_ca_owner() {
  local row key description prefix=${KEY_DESCRIPTION% *}
  if [ "$1" = "/kafka-cloud-init/$CLUSTER" ]; then return; fi
  row=$(aws ssm describe-parameters --parameter-filters "Key=Name,Values=$1" --query 'Parameters[].[KeyId, Description]') || exit
  read -r key description <<< "$row"
  if [[ $key && $key != "${2-}" && $description != "$prefix "* ]]; then
    description=$(describe_key "$key" Description) || exit
  fi
  if [[ $description = "$prefix "* && $description != "$KEY_DESCRIPTION" ]]; then echo "${description##* }"; fi
}

plan_ca_deletion() {
  local parameter key keys owner target=''
  keys=$(recorded key)
  for parameter in $AUTHORITY_PARAMETER $(recorded parameter "id!=$AUTHORITY_PARAMETER"); do
    key=$(ca_key_of "$parameter")
    owner=${key:+$(other_ca_owner "$parameter")}
    if [ "$owner" ]; then
      plan_step "Keep the CA in $parameter, which belongs to the cluster $owner."
    elif [ "$key" ]; then
      plan_action delete "$parameter" "Delete the certificate authority (CA) in the parameter $parameter."
      own_ca_parameters+=" $parameter" keys+=" $key"
    fi
  done
  if [ -z "$keys" ]; then return; fi
  check_ca_unshared
  if [[ $AUTHORITY_KEY = "$KEY_ALIAS" || $(recorded key) ]]; then target=$(describe_key "$KEY_ALIAS" KeyId); fi
  for key in $(printf '%s\n' $keys $target | sort -u); do plan_key_deletion "$key"; done
  if [ "$own_ca_keys" ] && { [[ -z $target && $AUTHORITY_KEY = "$KEY_ALIAS" ]] || is_planned delete "$target"; }; then
    plan_action delete "$KEY_ALIAS" "Delete the KMS alias $KEY_ALIAS."
  fi
}

# The parameter's name has no cluster ID, so all clusters of this name share the CA.
check_ca_unshared() {
  local foreign
  load_snapshots
  foreign=$({ select_rows "$VOLUME_COLUMNS" id "cluster_id!=$OWN_IDS" broker!=None <<< "$listed_volumes" && echo "$FOREIGN_SNAPSHOTS"; } | xargs)
  [ -z "$foreign" ] || fail "another cluster named $CLUSTER may need the CA${own_ca_parameters:+ in$own_ca_parameters} for its data: $foreign." \
    "To keep the CA, run this command without --no-snapshot."
  if [ "$(snapshots id)" ]; then plan_step "The cluster's snapshots are kept, but the certificates and passwords in them need this CA."; fi
}

plan_key_deletion() {
  local others
  is_own_key "$1" || { plan_step "Keep the KMS key $1, which is not known to belong to this cluster." && return; }
  # The security.kms_key of another cluster can name this key or its alias.
  others=$(aws ssm describe-parameters --parameter-filters Key=Type,Values=SecureString \
    --query "Parameters[?KeyId && (ends_with(KeyId, '${1##*:key/}') || ends_with(KeyId, '$KEY_ALIAS'))].[Name]" |
    select_rows name all "name!=$own_ca_parameters" | xargs)
  if [ "$others" ]; then plan_step "Keep the KMS key $1, which also encrypts $others." && return; fi
  plan_action delete "$1" "Schedule the KMS key $1 for deletion in 30 days. It becomes unusable at once."
  own_ca_keys+=" $1"
}

# Deletes the parameter last, because a rerun needs it to find the KMS key. The policy of a profile without `security` allows none of this.
delete_ca() {
  local key parameter
  if is_planned delete "$KEY_ALIAS"; then
    or_leave_to_administrator "aws kms delete-alias --region $REGION --alias-name $KEY_ALIAS" ignore_error NotFound delete_key_alias "$KEY_ALIAS"
  fi
  for key in $own_ca_keys; do
    or_leave_to_administrator "aws kms schedule-key-deletion --region $REGION --key-id $key" \
      ignore_error 'KMSInvalidState|NotFound' schedule_key_deletion "$key"
  done
  for parameter in $own_ca_parameters; do
    or_leave_to_administrator "aws ssm delete-parameter --region $REGION --name $parameter" delete_parameter "$parameter"
  done
  if is_planned delete "$AUTHORITY_PARAMETER"; then verify is_ca_deleted; fi
}

is_ca_deleted() {
  local key
  { key=$(ca_key_of "$AUTHORITY_PARAMETER") && [ -z "$key" ]; } || unmet "Parameter Store still lists $AUTHORITY_PARAMETER"
}
