# Writes the brokers' DNS records.
# The addresses that update_dns has last written.
published=''
# The address of a host name until its node starts. It is reserved for documentation (RFC 5737).
PLACEHOLDER_ADDRESS=192.0.2.1

# host_names [CONDITION]: prints the brokers' host names as Route 53 lists them.
host_names() { nodes host "$@" | tr '[:upper:]' '[:lower:]'; }

# address_records ZONE [CONDITION]: prints "HOST TTL ADDRESS" for each A record. Route 53 lists a * as \052.
address_records() {
  or_empty NoSuchHostedZone aws route53 list-resource-record-sets --hosted-zone-id "$1" \
    --query "ResourceRecordSets[?Type=='A'].[Name, TTL, ResourceRecords[0].Value]" | sed $'s/[.]\t/ /; s/^\\\\052/*/' |
    select_rows 'host ttl address' all "${@:2}"
}

# plan_dns BROKERS: plans the DNS records of these brokers, which get new instances, and every record that is missing or outdated.
plan_dns() {
  local broker host old='' new
  if [ -z "$WRITES_DNS" ]; then return; fi
  load_private_zone
  if [ -z "$dns_zone$zone_action" ]; then
    plan_action overwrite "$(nodes host)" "Print the DNS records for $(nodes host), or ask to create a private hosted zone for them."
    return
  fi
  for broker in $BROKERS; do
    host=$(node "$broker" host)
    old=${dns_zone:+$(dns_record "$host")}
    new=$(instances address "broker=$broker" "broker!=$1" | first)
    if [[ $new && $new = "$old" ]]; then continue; fi
    plan_action overwrite "$host" "Set the DNS record $host: ${old:-none} → ${new:-the address of the new instance}."
    plan_takeover "$broker" "$old"
  done
}

# plan_takeover BROKER ADDRESS: asks if the broker's host name resolves to something else.
plan_takeover() {
  local host
  host=$(host_names "broker=$1")
  if [ "$2" = "$PLACEHOLDER_ADDRESS" ] && is_reserved_by_other "$host"; then plan_reserved_name "$host"; fi
  if [[ -z $2 || $2 = "$PLACEHOLDER_ADDRESS" ]] || is_own_address "$2"; then return; fi
  plan_step "$(node "$1" host) does not point to this cluster. Clients that use that name for $2 will connect to broker $1 instead."
  plan_question "Overwrite the DNS record $(node "$1" host)?"
}

plan_reserved_name() {
  may_be_own_reservation || fail "$(describe_reservation "$1")"
  plan_step "Use $1, which another cluster, or another checkout of this one, has reserved. To skip the question, copy prepared-in from that checkout."
  plan_question "Were the host names reserved for this cluster?" none
  record_resource placeholder "$1" "$dns_zone"
}

describe_reservation() {
  echo "another cluster has reserved $1 in the hosted zone $dns_zone. Change nodes.host, and render again. If no cluster needs that" \
    "DNS record, delete it. If another checkout of this cluster has written it, copy its file prepared-in or launched-in."
}

# is_in_blocks ADDRESS CIDR_BLOCKS
is_in_blocks() {
  printf '%s\n' "$1" $2 | awk -F '[./]' '{ number = (($1 * 256 + $2) * 256 + $3) * 256 + $4 }
    NR == 1 { address = number }
    NR > 1 && number <= address && address < number + 2 ^ (32 - $5) { is_inside = 1 }
    END { exit !is_inside }'
}

# Writes the planned A records to the private hosted zone, or prints them if there is no zone.
update_dns() {
  local addresses broker address
  if [ -z "$WRITES_DNS" ]; then return; fi
  addresses=$(instances broker,address address!=None "broker=$(nodes broker "host=$(planned_ids overwrite '')")")
  if [[ -z $addresses || $addresses = "$published" ]]; then return; fi
  [ "$dns_zone" ] || load_private_zone
  if [ -z "$dns_zone" ] && [ -t 0 ] && wants_private_zone; then create_private_zone; fi
  if [ -z "$dns_zone" ]; then log "Create these DNS records. Brokers and clients need them:"; fi
  while read -r broker address; do
    if [ "$dns_zone" ]; then write_record "$(node "$broker" host)" "$address"; else log "  $(node "$broker" host) A $address"; fi
  done <<< "$addresses"
  published=$addresses
}

wants_private_zone() {
  local answer
  log "$dns_vpc has no private hosted zone for $DOMAIN. Creating one would hide that domain's other DNS records inside the VPC."
  if [ "$SHARED_DOMAIN" ]; then
    read -rp "No application in the VPC could resolve them. To create it anyway, type the domain: " answer && [ "$answer" = "$DOMAIN" ]
  else
    read -rp "Create it? [y/N] " answer && [[ $answer = [yY]* ]]
  fi
}

# write_record HOST ADDRESS
write_record() {
  local old
  old=$(dns_record "$1") || exit
  [ "$old" = "$2" ] || overwrite_dns_record "$dns_zone" "$1" "$2" || exit
}

# dns_record HOST: prints its addresses. Exits if it is another cluster's DNS record, whose clients would otherwise connect here.
dns_record() {
  local host old other
  host=$(tr '[:upper:]' '[:lower:]' <<< "$1")
  old=$(aws route53 list-resource-record-sets --hosted-zone-id "$dns_zone" \
    --query "ResourceRecordSets[?Name=='$host.' && contains(['A', 'CNAME'], Type)].not_null(ResourceRecords[].Value, [AliasTarget.DNSName])[]" | xargs) || exit
  [[ $old != *[a-z]* ]] || fail "$1 is an alias of $old. Choose different host names in the profile."
  if [ "$old" ] && [ -z "$(instances id "address=$old")" ]; then
    other=$(aws ec2 describe-instances --filters "Name=private-ip-address,Values=${old// /,}" --query "Reservations[].Instances[?
      (VpcId == '$dns_vpc' || Tags[?Key=='kafka-cluster']) && !(Tags[?Key=='kafka-cluster' && Value=='$CLUSTER'])][].[InstanceId]") || exit
    [ -z "$other" ] || fail "$1 resolves to $other, which is not part of this cluster. Delete that record from the hosted zone" \
      "$dns_zone, or choose different host names in the profile."
  fi
  echo "$old"
}
