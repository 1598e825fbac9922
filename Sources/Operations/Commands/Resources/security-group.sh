# Creates and deletes the security group.
plan_security_group() {
  local security_group
  if [ -z "$RULES" ]; then return; fi
  security_group=$(find_security_group)
  if [ "$security_group" ]; then
    plan_step "Add any missing rules to the security group $security_group."
  else
    plan_step "Create the security group kafka-$CLUSTER."
  fi
  if [[ $RULES = *'here '* ]]; then
    own_address=${own_address:-$(curl -fsS --max-time 20 https://checkip.amazonaws.com)} ||
      fail "Cannot find this machine's public IP address for SSH. Set network.administrators in the profile, and render again."
    plan_step "Allow SSH from this machine's public IP address, which checkip.amazonaws.com reports as $own_address."
  fi
}

# Each line of RULES has a source and its ports. A source is `nodes`, `vpc`, `here` (this machine's public IP address) or a CIDR block.
make_security_group() {
  local vpc source option ports port address security_group
  if [ -z "$RULES" ]; then return; fi
  vpc=$(find_vpc)
  security_group=$(find_security_group)
  [ "$security_group" ] || security_group=$(aws ec2 create-security-group --group-name "kafka-$CLUSTER" --vpc-id "$vpc" \
    --description "Kafka cluster $CLUSTER" --query GroupId)
  while read -r source ports; do
    option=--cidr
    if [ "$source" = nodes ]; then option=--source-group source=$security_group; fi
    if [ "$source" = vpc ]; then
      source=$(admitted_blocks "$security_group" "$ports")
      source=$(client_blocks "$vpc" "$source")
    fi
    if [ "$source" = here ]; then source=$own_address/32; fi
    for port in $ports; do
      for address in $source; do
        ignore_error InvalidPermission.Duplicate aws ec2 authorize-security-group-ingress --group-id "$security_group" --protocol tcp \
          --port "$port" $option "$address"
      done
    done
  done <<< "$RULES"
}

# admitted_blocks SECURITY_GROUP PORTS: prints the CIDR blocks that may reach all of those PORTS that are open.
admitted_blocks() {
  aws ec2 describe-security-groups --group-ids "$1" \
    --query "SecurityGroups[].IpPermissions[?contains(\`[${2// /, }]\`, FromPort)][].IpRanges[].[CidrIp]" |
    awk '++ports[$1] > most { most++ } END { for (block in ports) if (ports[block] == most) printf "%s ", block }'
}

# Prints the ID of the cluster's security group, if it exists. It is the cluster's if it has its tag, or the description that this script
# and the README's commands give it.
find_security_group() {
  local vpc row id tag description
  if [ -z "$RULES" ]; then return; fi
  vpc=$(find_vpc) || exit
  row=$(aws ec2 describe-security-groups --filters "Name=group-name,Values=kafka-$CLUSTER" "Name=vpc-id,Values=$vpc" \
    --query "SecurityGroups[].[GroupId, $(tag_query kafka-cluster), Description]") || exit
  if [ -z "$row" ]; then return; fi
  read -r id tag description <<< "$row"
  if [[ $tag = "$CLUSTER" || $description = "Kafka cluster $CLUSTER" ]]; then echo "$id" && return; fi
  log "If $id is the security group of $CLUSTER, give it the tag kafka-cluster=$CLUSTER."
  refuse_unrelated 'security group' "kafka-$CLUSTER"
}

# Sets `own_security_group`.
plan_security_group_removal() {
  own_security_group=$(find_security_group)
  plan_action delete "$own_security_group" "Delete the security group $own_security_group."
}

remove_security_group() {
  if [ -z "$own_security_group" ]; then return; fi
  delete_security_group "$own_security_group" ||
    fail "Security group $own_security_group was not deleted. Detach it from all resources, and run this command again."
}
