# Looks up the VPC, its subnets and its CIDR blocks.
PROFILE_VPC=$VPC

# Sets VPC if the profile does not decide it. The cluster keeps to its recorded VPC, unless all its instances can work in another.
choose_vpc() {
  local running subnets
  if [ "$VPC$(nodes subnet subnet!=-)" ]; then return; fi
  if [ -z "$SECURITY_GROUPS$TRACKS_RESOURCES" ]; then VPC=$(recorded vpc); fi
  running=$(instances vpc vpc!=None | first)
  if [ "$running" ]; then
    if [ -z "$VPC" ] || { [ -z "$(instances id "vpc=$VPC")" ] && resolves_host_names "$running"; }; then VPC=$running; fi
  elif [[ -z $VPC && $NEEDS_OWN_GROUP && $DATA_VOLUMES ]]; then
    subnets=$(tagged_groups VPCZoneIdentifier | first)
    if [[ $subnets = subnet-* ]]; then VPC=$(aws ec2 describe-subnets --subnet-ids "${subnets%%,*}" --query 'Subnets[].[VpcId]'); fi
  fi
}

remember_vpc() {
  local vpc
  # Recording another team's network would erase the contradiction.
  if is_disputed; then return; fi
  vpc=$(find_vpc)
  if [[ -z $vpc || $vpc = "$(recorded vpc)" || ($INSTANCES && -z $(instances id "vpc=$vpc")) ]]; then return; fi
  forget_resources vpc
  record_resource vpc "$vpc"
}

find_vpc() {
  local vpc=$VPC subnet
  subnet=$({ nodes subnet subnet!=- && recorded_networks subnet subnet!=None; } | first)
  if [[ -z $vpc && $subnet ]]; then
    aws ec2 describe-subnets --subnet-ids "$subnet" --query 'Subnets[].[VpcId]'
    return
  fi
  if [[ -z $vpc$TRACKS_RESOURCES && $SECURITY_GROUPS ]]; then
    aws ec2 describe-security-groups --group-ids "${SECURITY_GROUPS%%,*}" --query 'SecurityGroups[].[VpcId]'
    return
  fi
  vpc=${vpc:-$(aws ec2 describe-vpcs --filters Name=is-default,Values=true --query 'Vpcs[].[VpcId]')} || exit
  grep . <<< "$vpc" || fail "$REGION has no default VPC. Set network.vpc and network.subnets in the profile, and render again."
}

# The networks of the instances that were terminated, and have no successor yet.
recorded_networks() { print_history | select_rows 'kind broker zone subnet security_groups' "$@" kind=network; }

SUBNET_COLUMNS='id public zone default block'
# list_subnets VPC OUTPUT [CONDITION...]
list_subnets() {
  aws ec2 describe-subnets --filters "Name=vpc-id,Values=$1" --query 'Subnets[].[SubnetId, MapPublicIpOnLaunch, AvailabilityZone, DefaultForAz, CidrBlock]' |
    select_rows "$SUBNET_COLUMNS" "${@:2}"
}

# choose_subnet BROKER ZONE SUBNETS: prints the profile's subnet, the one with the broker's address, the default one, or one of the kind
# that the listeners need. SUBNETS are rows of list_subnets, and ZONE may be empty.
choose_subnet() {
  local subnet address id block condition is_public=${PUBLIC_LISTENER:+True}
  subnet=$(node "$1" subnet)
  address=$(node "$1" address)
  while read -r id block; do
    if [[ -z $subnet && $address ]] && is_in_blocks "$address" "$block"; then subnet=$id; fi
  done <<< "$(select_rows "$SUBNET_COLUMNS" id,block <<< "$3")"
  for condition in default=True "public=${is_public:-False}" id!=; do
    subnet=${subnet:-$(sort -k 3,3 -k 1,1 <<< "$3" | select_rows "$SUBNET_COLUMNS" id ${2:+"zone=$2"} "$condition" | first)}
  done
  grep . <<< "$subnet" || fail "the VPC has no subnet${2:+ in $2}. Change nodes.zones or network.subnets in the profile, and render again."
}

# choose_subnets [CONDITION]: prints the subnets of these brokers, separated by commas.
choose_subnets() {
  local vpc rows broker
  vpc=$(find_vpc) || exit
  rows=$(list_subnets "$vpc" all) || exit
  for broker in $(nodes broker "$@"); do choose_subnet "$broker" "$(node "$broker" zone)" "$rows"; done | awk '!seen[$0]++' | paste -sd , -
}

# vpc_cidr_blocks VPC: prints its IPv4 CIDR blocks, the primary one first.
vpc_cidr_blocks() {
  aws ec2 describe-vpcs --vpc-ids "$1" \
    --query "Vpcs[].[CidrBlock, CidrBlockAssociationSet[?CidrBlockState.State == 'associated'].CidrBlock][][].[@]" | awk '!seen[$0]++'
}

# client_blocks VPC ADMITTED: prints the VPC's CIDR blocks that clients may connect from, the primary one first. ADMITTED lists the blocks
# that AWS admits now. Only a new cluster gets every block: an existing one never admits more addresses unless the profile says so.
client_blocks() {
  local blocks block
  blocks=$(vpc_cidr_blocks "$1") || exit
  first <<< "$blocks"
  for block in $(sed 1d <<< "$blocks"); do
    if { [ -z "$2" ] && ! may_have_run; } || [[ " $2 " = *" $block "* ]] || history_has "clients $block"; then
      # Record the block, so that it is admitted again after an interrupted launch or a delete.
      remember "clients $block"
      echo "$block"
    else
      log_once "Note: clients in the VPC's block $block cannot connect. To admit them, list all client blocks in network.clients."
    fi
  done
}
