#!/bin/bash
published=''

plan_dns() {
  local vpc zone host old
  vpc=$(instances vpc | first)
  vpc=${vpc:-$(find_vpc)} || exit
  zone=$(find_private_zone) || exit
  for host in $(nodes host); do
    old=''
    if [ "$zone" ]; then old=$(dns_record "$host") || exit; fi
    plan_action overwrite "$host" "Overwrite the DNS record $host${old:+ (now $old)} if its broker has another address."
  done
}

find_private_zone() {
  aws route53 list-hosted-zones-by-vpc --vpc-id "$vpc" --vpc-region "$REGION" \
    --query "HostedZoneSummaries[?Name=='$DOMAIN.'].[HostedZoneId]"
}

# Writes the A records to the private hosted zone, or prints them if there is no zone. Does nothing until all brokers have instances, or if
# the command has not planned it.
update_dns() {
  local addresses vpc zone broker address
  is_planned overwrite "$(nodes host | first)" || return 0
  if [ "$(nodes broker "broker!=$held $(instances broker)")" ]; then return; fi
  addresses=$(instances broker,address "broker=$BROKERS")
  if [ "$addresses" = "$published" ]; then return; fi
  vpc=$(instances vpc | first)
  zone=$(find_private_zone) || exit
  if [ -z "$zone" ] && [ -t 0 ] && wants_private_zone; then
    zone=$(aws route53 create-hosted-zone --name "$DOMAIN" --vpc "VPCRegion=$REGION,VPCId=$vpc" --caller-reference "$(date +%s)" \
      --query HostedZone.Id) || exit
  fi
  if [ -z "$zone" ]; then log "Create these DNS records. Brokers and clients need them:"; fi
  while read -r broker address; do
    if [ "$zone" ]; then write_record "$(node "$broker" host)" "$address"; else log "  $(node "$broker" host) A $address"; fi
  done <<< "$addresses"
  published=$addresses
}

wants_private_zone() {
  local answer
  log "$vpc has no private hosted zone for $DOMAIN. Creating one would hide that domain's other DNS records inside the VPC."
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
  [ "$old" = "$2" ] || overwrite_dns_record "$zone" "$1" "$2" || exit
}

# dns_record HOST: prints its addresses. Exits if it is another cluster's DNS record, whose clients would otherwise connect here.
dns_record() {
  local old other
  old=$(aws route53 list-resource-record-sets --hosted-zone-id "$zone" \
    --query "ResourceRecordSets[?Name=='$1.' && Type=='A'].not_null(ResourceRecords[].Value, [AliasTarget.DNSName])[]" | xargs) || exit
  [[ $old != *[a-z]* ]] || fail "$1 is an alias of $old. Choose different host names in the profile."
  if [ "$old" ] && [ -z "$(instances id "address=$old")" ]; then
    other=$(aws ec2 describe-instances --filters "Name=private-ip-address,Values=${old// /,}" --query "Reservations[].Instances[?
      (VpcId == '$vpc' || Tags[?Key=='kafka-cluster']) && !(Tags[?Key=='kafka-cluster' && Value=='$CLUSTER'])][].[InstanceId]") || exit
    [ -z "$other" ] || fail "$1 resolves to $other, which is not part of this cluster. Delete that record from the hosted zone" \
      "$zone, or choose different host names in the profile."
  fi
  echo "$old"
}
