# Looks up the VPC, its subnets and its CIDR blocks.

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
  local zone=$2 subnet address id block
  subnet=$(node "$1" subnet)
  address=$(node "$1" address)
  while read -r id block; do
    if [[ -z $subnet && $address ]] && is_in_blocks "$address" "$block"; then subnet=$id; fi
  done <<< "$(select_rows "$SUBNET_COLUMNS" id,block <<< "$3")"
  if [[ -z $subnet$zone && $BROKERS = *' '* ]]; then zone=$(spread_zone "$1" "$3") || exit; fi
  subnet=${subnet:-$(preferred_subnets "$3" id ${zone:+"zone=$zone"} | first)}
  grep . <<< "$subnet" || fail "the VPC has no subnet${zone:+ in $zone}. Change nodes.zones or network.subnets in the profile, and render again."
}

# preferred_subnets SUBNETS OUTPUT [CONDITION]: queries the subnets of the best kind that exists, by zone.
preferred_subnets() {
  local kind is_public=${PUBLIC_LISTENER:+True}
  for kind in default=True "public=${is_public:-False}" id!=; do
    if sort -k 3,3 -k 1,1 <<< "$1" | select_rows "$SUBNET_COLUMNS" "${@:2}" "$kind" | grep .; then return; fi
  done
}

# spread_zone BROKER SUBNETS: a broker that has a volume or an instance stays in its zone. Each of the others, in turn, gets the zone with
# the fewest brokers among those that offer its instance type. So the result does not change while they are launched.
spread_zone() {
  local offered zones
  offered=$(or_skip 'the zones of the instance type' aws ec2 describe-instance-type-offerings --location-type availability-zone \
    --filters "Name=instance-type,Values=$(node "$1" type)" --query 'InstanceTypeOfferings[].[Location]') || exit
  zones=$(preferred_subnets "$2" zone ${offered:+"zone=$offered"} | uniq | xargs)
  { volumes broker,zone && instances broker,zone && nodes broker,zone zone!=-; } | awk -v wanted="$1" -v brokers="$BROKERS" -v zones="$zones" '
    $1 != "None" && !($1 in placed) { placed[$1] = $2; count[$2]++ }
    END {
      split(brokers, broker, " ")
      last = split(zones, zone, " ")
      for (i = 1; !(wanted in placed); i++) {
        if (broker[i] in placed) continue
        best = zone[1]
        for (z = 2; z <= last; z++) if (count[zone[z]] + 0 < count[best] + 0) best = zone[z]
        placed[broker[i]] = best; count[best]++
      }
      print placed[wanted]
    }'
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
    if { [ -z "$2" ] && ! may_have_run; } || [[ $NAMES_VPC || " $2 " = *" $block "* ]] || history_has "clients $block"; then
      # Record the block, so that it is admitted again after an interrupted launch or a delete.
      remember "clients $block"
      echo "$block"
    else
      log_once "Note: clients in the VPC's block $block cannot connect. To admit them, add vpc to network.clients."
    fi
  done
}
