# Chooses the stack's parameters.
# Prints NAME=VALUE for each stack parameter to set. Other parameters keep their values.
choose_parameters() {
  local vpc='' resources='' name place value
  if [ "$state" ]; then resources=$(stack_resources name,id) || exit; fi
  for name in $PARAMETERS; do
    place=${name#*:}
    name=${name%:*}
    value=$(stack_parameter "$name")
    if [ "$name" = Clients ]; then
      # A stack from before this parameter, or from a profile that named its clients, has none.
      grep -q '^  Clients:' cloudformation.yaml || continue
      # Without a login, a stack keeps what it admits, and a new one admits nobody.
      if [ "$AWAITS_CLIENTS" ]; then echo "Clients=$value" && continue; fi
      vpc=${vpc:-$(stack_parameter Vpc)}
      vpc=${vpc:-$(find_vpc)} || exit
      choose_clients "$vpc"
      continue
    fi
    if [ "$name" = AuthorityKeyId ]; then
      # If this stack has no KMS key for the CA, reuse the one that an earlier stack left behind.
      if [ "$value" ] || grep -q '^AuthorityKey[[:space:]]' <<< "$resources"; then continue; fi
      value=$(find_retained_key) || exit
      if [ "$value" ]; then echo "$name=$value"; fi
      continue
    fi
    if [[ $name = Broker* ]]; then
      # Use the data volume that this stack created, or else a volume that an earlier stack left behind.
      value=${value:-$(select_rows 'name id' id "name=${name%Id}" <<< "$resources")}
      if [ "$value" ] && [[ $DATA_VOLUMES = *"$value"* ]]; then continue; fi
      value=$(volume "$place") || exit
    elif [ "$value" ]; then
      continue
    else
      vpc=${vpc:-$(find_vpc)} || exit
      if [ "$name" = Vpc ]; then value=$vpc; else value=$(find_subnet "$vpc" "$place") || exit; fi
    fi
    if [ "$value" ]; then echo "$name=$value"; fi
  done
  if [ "$IMAGES" ]; then choose_images; fi
}

stack_parameter() { tr ' ' '\n' <<< "$state" | sed -n "s/^$1=//p"; }

# choose_clients VPC: sets the parameters for the VPC's CIDR blocks. If the operator has set Clients to another, the profile must ask for them.
choose_clients() {
  local blocks primary clients block number free=''
  blocks=$(vpc_cidr_blocks "$1") || exit
  primary=${blocks%%$'\n'*}
  clients=$(stack_parameter Clients)
  if [ -z "$clients" ]; then
    echo "Clients=$primary"
  elif [ "$clients" != "$primary" ]; then
    [ "$NAMES_VPC" ] || return 0
    primary=$clients
  fi
  for number in 2 3 4 5; do
    block=$(stack_parameter Clients$number)
    if [ "$block" ]; then clients="$clients $block"; else free="$free $number"; fi
  done
  blocks=$(client_blocks "$1" "$clients") || exit
  set -- $free
  for block in $blocks; do
    if [[ " $primary $clients " = *" $block "* ]]; then continue; fi
    if (($#)); then
      echo "Clients$1=$block"
      shift
    else
      log "warning: Clients in $block cannot connect: the stack admits clients from at most five VPC CIDR blocks. Set network.clients."
    fi
  done
}

# Pins the AMI, so that replacement instances match the other brokers. It changes only with --new-image or a new operating system.
choose_images() {
  local name path current image
  while read -r name path _; do
    current=$(stack_parameter "$name")
    # Keep a custom Systems Manager parameter path that the operator has set.
    if [[ $current && $current != /aws/service/* ]]; then path=$current; fi
    image=None
    if [ "$current" = "$path" ] && [ -z "$new_image" ]; then
      if [ "$(stack_parameter "${name}Id")" ]; then continue; fi
      image=$(aws cloudformation describe-stacks --stack-name "$STACK" \
        --query "Stacks[].Parameters[?ParameterKey == '$name'][].[ResolvedValue]") || exit
    fi
    if [[ $image != ami-* ]]; then image=$(aws ssm get-parameters --names "$path" --query 'Parameters[].[Value]') || exit; fi
    [[ $image = ami-* ]] || fail "Parameter $path has no AMI in $REGION. Set instance.image in the profile, and render again."
    printf '%s\n' "$name=$path" "${name}Id=$image"
  done <<< "$IMAGES"
}

# find_subnet VPC ZONE: prints the zone's default subnet, or its only subnet.
find_subnet() {
  local subnet
  subnet=$(list_subnets "$1" id "zone=$2" default=True) || exit
  subnet=${subnet:-$(list_subnets "$1" id "zone=$2")} || exit
  [ "$(wc -w <<< "$subnet")" -eq 1 ] ||
    fail "Cannot choose a subnet of $1 in $2. Set network.subnets in the profile, and render again. Found:" ${subnet:-none}
  echo "$subnet"
}
