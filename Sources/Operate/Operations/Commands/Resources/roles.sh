# Creates and deletes IAM roles.
# Whether SESSION_ROLE exists. It lets the user log in to nodes that need no permissions. Only `prepare` creates it, because
# the operator's policy of such a cluster allows no new role.
has_session_role=''

plan_session_role() {
  local existing
  if [[ -z $SESSION_ROLE || $name != launch ]]; then return; fi
  existing=$(session_role_region)
  # IAM may not show a role yet that `prepare` has just created.
  if [ -z "$existing" ] && has_only_prepared_here; then
    sleep 4
    existing=$(session_role_region)
  fi
  if [ "$existing" = "$REGION" ]; then
    has_session_role=yes
  elif [ -z "$INSTANCES" ]; then
    plan_step "The nodes get no IAM role, so this machine must reach them over SSH. To use Systems Manager instead, first run $self prepare."
  fi
}

session_role_region() { if has_instance_profile "$SESSION_ROLE"; then region_of "$SESSION_ROLE"; fi; }

# has_instance_profile ROLE
has_instance_profile() {
  local role
  role=$(or_empty 'NoSuchEntity|AccessDenied' aws iam get-instance-profile --instance-profile-name "$1" \
    --query 'InstanceProfile.Roles[].[RoleName]') || exit
  [ "$role" ]
}

# as_administrator PATTERN COMMAND...: like ignore_error, for a call that only an administrator may be allowed.
as_administrator() {
  local error
  error=$("${@:2}" 2>&1) || [[ $error =~ $1 ]] && return
  [[ $error = *AccessDenied* ]] || fail "$(grep . <<< "$error")"
  fail "you may not create IAM roles, so an administrator must run $self $name. $(grep . <<< "$error")"
}

# Sets `partition` and `has_new_role`.
plan_roles() {
  local policy role deployed
  plan_session_role
  if [ -z "$ROLE_POLICIES" ]; then return; fi
  partition=$(aws sts get-caller-identity --query Arn | cut -d : -f 2)
  [ "$partition" ] || fail "AWS did not report the ARN of your credentials. Run this command again."
  for policy in $ROLE_POLICIES; do
    role=$(role_of "$policy")
    if has_role "$role"; then
      deployed=$(boot_policy "$role")
      if [ "$(list_changes "$deployed" "$(print_policy "$policy")")" ] || ! has_instance_profile "$role"; then
        plan_change "Set the policy of the IAM role and instance profile $role to $policy" "$deployed" "$(print_policy "$policy")"
      fi
      deployed=${POLICIES:+$(aws iam list-attached-role-policies --role-name "$role" --query 'AttachedPolicies[].[PolicyArn]')}
      plan_policy_risks "$deployed"
    else
      plan_step "Create the IAM role and instance profile $role, with the policy $policy."
      has_new_role=yes
    fi
    plan_boundary "$role"
    if [ "$POLICIES" ]; then plan_step "Attach to the IAM role $role: $POLICIES"; fi
  done
}

# Exits if the role is not this cluster's. IAM is global, so a cluster in another region may use the same name.
has_role() {
  local region
  region=$(region_of "$1") || exit
  case $region in
    '') return 1 ;;
    "$REGION") ;;
    unrelated) refuse_unrelated 'IAM role' "$1" ;;
    *) fail "Role $1 belongs to another cluster named $CLUSTER, in $region. Rename this cluster." ;;
  esac
}

plan_boundary() {
  local old
  if [ -z "$BOUNDARY" ]; then return; fi
  old=$(or_empty NoSuchEntity aws iam get-role --role-name "$1" --query Role.PermissionsBoundary.PermissionsBoundaryArn)
  [ "$old" = "$BOUNDARY" ] || plan_step "Set the permissions boundary of the IAM role $1: ${old:-None} → $BOUNDARY."
}

# make_role ROLE TRUST_POLICY
make_role() {
  as_administrator EntityAlreadyExists aws iam create-role --role-name "$1" --assume-role-policy-document "$2" \
    --description "${CLUSTER_ID:+Cluster ID $CLUSTER_ID. }For $CLUSTER in $REGION" ${BOUNDARY:+--permissions-boundary "$BOUNDARY"}
  if [ "$BOUNDARY" ]; then aws iam put-role-permissions-boundary --role-name "$1" --permissions-boundary "$BOUNDARY"; fi
}

# Creates an IAM role and instance profile for each policy file.
make_roles() {
  local policy role arn
  if [ -z "$ROLE_POLICIES" ]; then return; fi
  for policy in $ROLE_POLICIES; do
    role=$(role_of "$policy")
    record_resource role "$role"
    make_role "$role" file://iam/trust.json
    aws iam put-role-policy --role-name "$role" --policy-name boot --policy-document "$(print_policy "$policy")"
    for arn in $POLICIES; do aws iam attach-role-policy --role-name "$role" --policy-arn "$arn"; done
    ignore_error EntityAlreadyExists aws iam create-instance-profile --instance-profile-name "$role"
    ignore_error LimitExceeded aws iam add-role-to-instance-profile --instance-profile-name "$role" --role-name "$role"
  done
  # Wait for new roles to become visible to EC2.
  if [[ -z $INSTANCES || ${has_new_role-} ]]; then sleep 15; fi
}

print_policy() {
  sed "s/:\*:ACCOUNT:/:$REGION:ACCOUNT:/; s/:ACCOUNT:/:$ACCOUNT:/; s/arn:aws:/arn:$partition:/; s,hostedzone/ZONE\",hostedzone/${dns_zone:-ZONE}\"," "$1"
}
boot_policy() { or_empty NoSuchEntity aws iam get-role-policy --role-name "$1" --policy-name boot --query PolicyDocument --output json; }
role_of() { basename "kafka-$CLUSTER${1#iam/policy}" .json; }

# region_of ROLE: prints the region of the cluster that owns the role, `unrelated`, or nothing if there is no such role. Older roles have
# the region only in their policy, or nowhere.
region_of() {
  local text region
  text=$(or_empty NoSuchEntity aws iam get-role --role-name "$1" --query 'Role.[RoleName, Description]') || exit
  if [ -z "$text" ]; then return; fi
  if [[ $text = *"Cluster ID "*" in $REGION" && $text != *"Cluster ID $CLUSTER_ID. "* ]]; then echo unrelated && return; fi
  if [[ $text = *"For $CLUSTER in "* ]]; then echo "${text##* }" && return; fi
  # The role of the cluster orders-backup has the name of the backup role of orders.
  if [[ $text = *"For "*" in $REGION" ]]; then echo unrelated && return; fi
  text=$(boot_policy "$1") || exit
  if [ -z "$text" ]; then echo unrelated && return; fi
  region=$(sed -nE 's/.*"arn:[^:]*:[^:]*:([a-z0-9-]+):.*/\1/p' <<< "$text" | first)
  echo "${region:-$REGION}"
}

# Sets `own_roles`. The history also has the roles that the profile no longer needs, and the policy may no longer allow those.
plan_role_removal() {
  local policy role region roles=''
  own_roles=''
  for policy in $ROLE_POLICIES; do roles+=" $(role_of "$policy")"; done
  for role in $({ recorded role && print_history | sed -n 's/^role //p'; } | sort -u | select_rows role all "role!=$roles $INSTANCE_PROFILE"); do
    if [[ $role = "$SESSION_ROLE" && $(all_volumes id) ]] && ! has_option --and-data; then
      plan_step "Keep the IAM role $role, which is free. The next launch needs it, and cannot create it."
    elif is_permitted "any IAM role $role" aws iam get-role --role-name "$role"; then
      roles+=" $role"
    fi
  done
  for role in $roles; do
    region=$(region_of "$role") || exit
    if [ "$region" = "$REGION" ]; then
      plan_role_deletion "$role" boot
      if is_planned delete "$role"; then own_roles="$own_roles $role"; fi
    elif [ "$region" ]; then
      refuse_unrelated 'IAM role' "$role"
    fi
  done
}

# plan_role_deletion ROLE INLINE_POLICY: IAM deletes a role only without policies and instance profiles (its API reference, DeleteRole).
plan_role_deletion() {
  local others policy
  others=$(or_empty "NoSuchEntity|$ACCESS_DENIED" aws iam list-instance-profiles-for-role --role-name "$1" \
    --query "InstanceProfiles[?InstanceProfileName != '$1'].[InstanceProfileName]" | xargs)
  if [ "$others" ]; then plan_step "Keep the IAM role $1, because the instance profile $others uses it." && return; fi
  plan_action delete "$1" "Delete the IAM role $1, its policy $2 and any instance profile of that name. Detach its managed policies."
  others=$(or_empty "NoSuchEntity|$ACCESS_DENIED" aws iam list-role-policies --role-name "$1" --query "PolicyNames[?@ != '$2'].[@]")
  for policy in $others; do plan_action delete "$1/$policy" "Delete the inline policy $1/$policy, which somebody has added to that role."; done
}

remove_roles() {
  local role
  for role in $own_roles; do
    delete_instance_profile "$role"
    delete_role "$role" boot
  done
}
