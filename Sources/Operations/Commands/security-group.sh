#!/bin/bash
# Each line of RULES has a source and its ports. A source is `nodes`, `vpc`, `here` (this machine's public IP address) or a CIDR block.
make_security_group() {
  local vpc source option ports port address security_group
  vpc=$(find_vpc)
  security_group=$(find_security_group)
  [ "$security_group" ] || security_group=$(aws ec2 create-security-group --group-name "kafka-$CLUSTER" --vpc-id "$vpc" \
    --description "Kafka cluster $CLUSTER" --query GroupId)
  while read -r source ports; do
    option=--cidr
    case $source in
      nodes) option=--source-group source=$security_group ;;
#if finds-clients
      vpc)
        source=$(admitted_blocks "$security_group" "$ports")
        source=$(client_blocks "$vpc" "$source") ;;
#endif
#if ssh-from-here
      here)
        source=$(curl -sS --max-time 20 https://checkip.amazonaws.com)/32 ||
          fail "Cannot find this machine's public IP address for SSH. Set network.administrators in the profile, and render again." ;;
#endif
    esac
    for port in $ports; do
      for address in $source; do
        ignore_error InvalidPermission.Duplicate aws ec2 authorize-security-group-ingress --group-id "$security_group" --protocol tcp \
          --port "$port" $option "$address"
      done
    done
  done <<< "$RULES"
}
#if finds-clients

# admitted_blocks SECURITY_GROUP PORTS: prints the CIDR blocks that may reach all of those PORTS that are open.
admitted_blocks() {
  aws ec2 describe-security-groups --group-ids "$1" \
    --query "SecurityGroups[].IpPermissions[?contains(\`[${2// /, }]\`, FromPort)][].IpRanges[].[CidrIp]" |
    awk '++ports[$1] > most { most++ } END { for (block in ports) if (ports[block] == most) printf "%s ", block }'
}
#endif

find_security_group() {
  local vpc
  vpc=$(find_vpc) || exit
  aws ec2 describe-security-groups --filters "Name=group-name,Values=kafka-$CLUSTER" "Name=vpc-id,Values=$vpc" \
    --query 'SecurityGroups[].[GroupId]'
}

remove_security_group() {
  local security_group
  security_group=$(find_security_group)
  if [ -z "$security_group" ]; then return; fi
  aws ec2 delete-security-group --group-id "$security_group" > /dev/null ||
    fail "Security group $security_group was not deleted. Detach it from all resources, and run this command again."
}
