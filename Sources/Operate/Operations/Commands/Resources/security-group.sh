# Creates, updates and deletes the security group.
# The group's ID, and the rows "PORT SOURCE [DESCRIPTION]" of the rules that the plan adds.
security_group='' missing_rules=''
# The groups that `delete` leaves to their other users.
kept_security_groups=''

check_network() { security_group=$(find_security_group); }

# Each line of RULES has a source and its ports. A source is `nodes`, `vpc`, `here` (this machine's public IP address), `admitted` (for a
# new port, those that reach the first port), a CIDR block, a security group or a prefix list.
plan_security_group() {
  local rules='' kind ports reached sources source port missing own_address=''
  if [ -z "$RULES" ]; then return; fi
  security_group=${security_group:-$(find_security_group)} missing_rules=''
  if [ "$security_group" ]; then rules=$(list_rules); else plan_step "Create the security group kafka-$CLUSTER."; fi
  while read -r kind ports; do
    if [ "$kind" = here ] && ! needs_ssh; then continue; fi
    reached=$ports
    if [ "$kind" = admitted ]; then
      reached=${ports%% *}
      # A port with any rule is not new. So this row comes first, or an interrupted run would have left the nodes' rule.
      ports=$(printf '%s\n' $ports | select_rows port all "port!=$(select_rows 'port source' port <<< "$rules")" | xargs)
      if [ -z "$ports" ]; then continue; fi
    fi
    sources=$(rule_sources "$kind" "$(select_rows 'port source' source "port=$reached" source!=nodes <<< "$rules")")
    if [ "$kind" = here ]; then own_address=$sources; fi
    for source in $sources; do
      missing=$(printf '%s\n' $ports | select_rows port all "port!=$(select_rows 'port source' port "source=$source" <<< "$rules")" | xargs)
      if [ -z "$missing" ]; then continue; fi
      plan_step "OPEN port ${missing// /, } of the security group ${security_group:-kafka-$CLUSTER} to ${source/nodes/the nodes}${own_address:+, which \
checkip.amazonaws.com reports as the address of this machine}."
      for port in $missing; do missing_rules+="$port $source ${own_address:+cluster.sh}"$'\n'; done
      if [ "$security_group" ]; then pause=20; fi
      if [[ $security_group && $kind != nodes && $kind != here ]]; then mark_plan_risky; fi
    done
  done <<< "$(sed -n '/^admitted /p' <<< "$RULES" && sed '/^admitted /d' <<< "$RULES")"
  plan_ssh_removal "$rules" "$own_address"
}

# Whether this script must reach the nodes over SSH. If AWS denies Systems Manager, that needs the user's consent (see run_ssh).
needs_ssh() {
  local running
  running=$(instances id state=running | xargs)
  # An instance that has just started is not online in Systems Manager yet.
  if [[ $has_session_role && -z $running ]]; then return 1; fi
  if [ -z "$running" ]; then return; fi
  ! has_agent $running && { [ "${USE_SSH-}" ] || ! grep -qs AccessDenied "$scratch/${running%% *}.denied"; }
}

# Prints "PORT SOURCE DESCRIPTION" for each rule of one TCP port.
list_rules() {
  aws ec2 describe-security-groups --group-ids "$security_group" --query "SecurityGroups[].IpPermissions[?IpProtocol == 'tcp' &&
    FromPort == ToPort][].[FromPort, join('|', [UserIdGroupPairs[].GroupId, PrefixListIds[].PrefixListId,
    IpRanges[].join(' ', [CidrIp, Description || 'None'])][])]" |
    awk -F '[\t|]' -v own="$security_group" '{for (i = 2; i <= NF; i++) if ($i != "") print $1, ($i == own ? "nodes" : $i)}'
}

# rule_sources KIND CURRENT_SOURCES: a block of the VPC counts as admitted if it may reach all the ports that are open.
rule_sources() {
  local vpc address
  case $1 in
    vpc)
      vpc=$(find_vpc) || exit
      client_blocks "$vpc" "$(awk 'NF && ++ports[$1] > most {most++} END {for (one in ports) if (ports[one] == most) print one}' <<< "$2" | xargs)" ;;
    here)
      address=$(curl -fsS --max-time 20 https://checkip.amazonaws.com) ||
        fail "Cannot find this machine's public IP address for SSH. Set network.administrators in the profile, and render again."
      echo "$address/32" ;;
    admitted) echo "$2" ;;
    *) echo "$1" ;;
  esac
}

# plan_ssh_removal RULES OWN_ADDRESS: only a rule with the description cluster.sh is this script's.
plan_ssh_removal() {
  local source
  for source in $(awk 'NF == 3' <<< "$1" | select_rows 'port source description' source port=22 description=cluster.sh "source!=$2 $RULES"); do
    [[ $source != */32 ]] || plan_action revoke "$source" "Close port 22 of the security group $security_group to the earlier address $source."
  done
}

make_security_group() {
  local vpc port source description
  if [[ $RULES && -z $security_group ]]; then
    vpc=$(find_vpc)
    security_group=$(aws ec2 create-security-group --group-name "kafka-$CLUSTER" --vpc-id "$vpc" --description "Kafka cluster $CLUSTER" \
      --tag-specifications "$(tag_specification security-group Name "kafka-$CLUSTER")" --query GroupId)
    aws ec2 wait security-group-exists --group-ids "$security_group"
  fi
  if [ "$security_group" ] && ! is_disputed; then record_resource security-group "$security_group"; fi
  for source in $(planned_ids revoke ''); do ignore_error InvalidPermission.NotFound revoke_ssh "$security_group" "$source"; done
  while read -r port source description; do
    case $source in
      '') continue ;;
      nodes) source="UserIdGroupPairs=[{GroupId=$security_group}]" ;;
      sg-*) source="UserIdGroupPairs=[{GroupId=$source}]" ;;
      pl-*) source="PrefixListIds=[{PrefixListId=$source}]" ;;
      *) source="IpRanges=[{CidrIp=$source${description:+,Description=$description}}]" ;;
    esac
    ignore_error InvalidPermission.Duplicate retrying InvalidGroup.NotFound aws ec2 authorize-security-group-ingress --group-id "$security_group" \
      --ip-permissions "IpProtocol=tcp,FromPort=$port,ToPort=$port,$source"
  done <<< "$missing_rules"
}

# Prints the ID of the cluster's security group, if it exists. It is the cluster's if it has its tag, or the description that this script
# gives it.
find_security_group() {
  local vpc row id tag cluster_id description
  if [ -z "$RULES" ]; then return; fi
  vpc=$(find_vpc) || exit
  row=$(aws ec2 describe-security-groups --filters "Name=group-name,Values=kafka-$CLUSTER" "Name=vpc-id,Values=$vpc" \
    --query "SecurityGroups[].[GroupId, $(tag_query kafka-cluster), $(tag_query kafka-cluster-id), Description]") || exit
  if [ -z "$row" ]; then return; fi
  read -r id tag cluster_id description <<< "$row"
  if [[ $cluster_id != None && -z $INSTANCES ]]; then check_owner "kafka-cluster-id $cluster_id" "the security group $id"; fi
  if [[ $tag = "$CLUSTER" || $description = "Kafka cluster $CLUSTER" ]]; then echo "$id" && return; fi
  log "If $id is the security group of $CLUSTER, give it the tag kafka-cluster=$CLUSTER."
  refuse_unrelated 'security group' "kafka-$CLUSTER"
}

# The history also has the groups in VPCs that were only prepared. One that the profile now lists is the user's.
plan_security_group_removal() {
  local earlier group users
  security_group=$(find_security_group)
  earlier=$(recorded security-group "id!=$security_group ${SECURITY_GROUPS//,/ }" | paste -sd , -)
  earlier=${earlier:+$(aws ec2 describe-security-groups --filters "Name=group-id,Values=$earlier" --query 'SecurityGroups[].[GroupId]')}
  for group in $security_group $earlier; do
    if [[ $kept_security_groups = *"$group"* ]]; then continue; fi
    users=$(or_skip 'other users of the security group' other_users_of "$group" | xargs)
    if [ "$users" ]; then
      plan_step "Keep the security group $group, which is also used by $users."
      kept_security_groups+=" $group"
    else
      plan_action delete "$group" "Delete the security group $group."
    fi
  done
}

remove_security_groups() {
  local group
  for group in $kept_security_groups; do
    log "Once $group is free, and before another cluster gets this name, run: aws ec2 delete-security-group --region $REGION --group-id $group"
  done
  for group in $(planned_ids delete sg- | grep -xE 'sg-[0-9a-f]+'); do
    if [ "$group" = "$security_group" ]; then
      PATIENCE=$(at_most 300) wait_until --advice "Detach it from all resources, and run this command again." try_security_group_deletion
    else
      refusal=DependencyViolation or_leave_to_administrator "aws ec2 delete-security-group --region $REGION --group-id $group" \
        delete_security_group "$group"
    fi
  done
}

# The network interfaces of terminated instances can hold the group for a while (github.com/hashicorp/terraform/issues/11047).
try_security_group_deletion() {
  local error
  if error=$(delete_security_group "$security_group" 2>&1); then return; fi
  [[ $error = *DependencyViolation* ]] || fail "$(grep . <<< "$error")"
  unmet "the security group $security_group is still in use"
}
