# Keeps the security groups and the instance profile that were added to a launch template by hand.
# The description of a version that this script has created: a checksum, a size and the AMI's source.
OWN_VERSION='^[0-9]+ [0-9]+ (ami-|resolve:)'

rendered_profile() { sed -n '/"IamInstanceProfile"/,/}/s/.*"Name": "\(.*\)".*/\1/p' "$1/launch-template.json"; }

# The user pastes these too, so only the history shows that they came from the profile.
remember_profile_settings() {
  local value
  for value in ${SECURITY_GROUPS//,/ } $INSTANCE_PROFILE; do record_resource from-profile "$value"; done
}

# origin_of DIRECTORY VALUE: prints who has put a security group or instance profile into the launch template: `profile`, `hand` or `unknown`.
origin_of() {
  local versions origin
  if [ "$(recorded 'from-profile security-group role' "id=$2")" ]; then echo profile && return; fi
  versions=$(describe_template "$CLUSTER-$1" '' '[VersionNumber,
    LaunchTemplateData.to_string([SecurityGroupIds, NetworkInterfaces[].Groups, IamInstanceProfile]), VersionDescription]') || exit
  # A version that was copied from another can have the same description. Earlier versions may have been deleted.
  origin=$(sort -n <<< "$versions" | awk -F '\t' -v value="$2\"" -v own="$OWN_VERSION" '
    { has = index($2, "\"" value) || index($2, "/" value) }
    has && !had {
      if ($1 != number + 1) origin = "unknown"
      else if ($3 ~ own && $3 != description) origin = "profile"
      else origin = $1 == 1 ? "unknown" : "hand"
    }
    { had = has; number = $1; description = $3 }
    END { print origin }')
  if [ "${origin:-unknown}" = unknown ] && { has_complete_history || ! may_have_run; }; then origin=hand; fi
  echo "${origin:-unknown}"
}

# added_security_groups DIRECTORY DEPLOYED: prints the security groups that the next version needs besides the rendered ones.
added_security_groups() {
  local group origin own=''
  if lacks_security_group "$2"; then own=${security_group:-$NEW_SECURITY_GROUP}; fi
  for group in $(grep -oE 'sg-[0-9a-f]+' <<< "$2" | select_rows id all "id!=${SECURITY_GROUPS//,/ }"); do
    origin=profile
    if [ "$group" != "$security_group" ]; then origin=$(origin_of "$1" "$group") || exit; fi
    if [[ $origin = hand || ($origin = unknown && -z $SECURITY_GROUPS) ]]; then
      plan_step "Keep the security group $group, which was added to the launch template $CLUSTER-$1 by hand."
      echo "$group"
    elif [ "$RULES" ]; then
      own=${security_group:-$NEW_SECURITY_GROUP}
    fi
  done
  echo "$own"
}

# next_profile DIRECTORY DEPLOYED DESCRIPTION: prints the instance profile of the next version. DEPLOYED is empty without a launch template.
next_profile() {
  local rendered origin
  rendered=$(rendered_profile "$1")
  case $2 in
    '') echo "${rendered:-${has_session_role:+$SESSION_ROLE}}" && return ;;
    "kafka-$CLUSTER") echo "${rendered:-$2}" && return ;;
    None | "$rendered" | "kafka-$CLUSTER-broker-"*) echo "$rendered" && return ;;
  esac
  origin=$(origin_of "$1" "$2") || exit
  if [ "$origin" = profile ] || { [ "$rendered" ] && replaces_profile "$2" "$rendered" "$3"; }; then
    echo "$rendered"
  else
    plan_step "Keep the instance profile $2 in the launch template $CLUSTER-$1.${rendered:+ The nodes DO NOT START unless its role has the \
permissions of $rendered.}"
    echo "$2"
  fi
}

# replaces_profile DEPLOYED RENDERED DESCRIPTION: the answer changes the plan, so this asks before the plan is printed.
replaces_profile() {
  local answer='' question="Replace the launch template's instance profile $1 with $2?"
  if [[ -z $INSTANCE_PROFILE && $(recorded kept-profile "id=$1") ]]; then return 1; fi
  # A job on a running cluster is not asked.
  if has_option --yes || is_approved || { is_launched && [[ ! -t 0 || $3 =~ $OWN_VERSION ]]; }; then return 0; fi
  if [ "$INSTANCE_PROFILE" ]; then plan_question "$question" && return; fi
  if is_dry_run; then plan_step "Ask first: $question" && return; fi
  printf '%s If not, you must give its role the policy in iam/. [y/N] ' "$question" >&2
  read -r answer || log
  if [[ $answer = [yY]* ]]; then return; fi
  record_resource kept-profile "$1"
  return 1
}

# These edit launch-template.json, which has one value on each line.
with_profile() {
  awk -v name="$1" '/^  "IamInstanceProfile"/, /}/ { next }
    { print }
    NR == 1 && name != "" { print "  \"IamInstanceProfile\": {\n    \"Name\": \"" name "\"\n  }," }'
}

# A network interface has its own list of security groups (EC2 API reference, RequestLaunchTemplateData).
with_security_groups() {
  local json anchor='^[{]' key=SecurityGroupIds
  json=$(cat)
  if [[ $json = *'"NetworkInterfaces": ['* ]]; then anchor='^ *"DeviceIndex":' key=Groups; fi
  if [[ $json = *"\"$key\": ["* ]]; then anchor="^ *\"$key\":" key=''; fi
  awk -v groups="$(xargs <<< "$1")" -v anchor="$anchor" -v key="$key" '{ print }
    $0 ~ anchor && (count = split(groups, ids, " ")) {
      match($0, /^ */); indent = RLENGTH ? substr($0, 1, RLENGTH) : "  "
      if (key) print indent "\"" key "\": ["
      for (i = 1; i <= count; i++) print indent "  \"" ids[i] "\"" (key && i == count ? "" : ",")
      if (key) print indent "],"
    }' <<< "$json"
}
