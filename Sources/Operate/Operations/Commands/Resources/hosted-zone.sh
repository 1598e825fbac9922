# Creates or associates the hosted zone of a pasted cluster, and reserves its host names.
# The names that the plan gives a placeholder, one on each line.
unreserved_names=''

plan_hosted_zone() {
  zone_action='' unreserved_names=''
  needs_hosted_zone || return 0
  load_hosted_zone
  # This call exits with the cause.
  if [[ $dns_zone && -z $zone_name ]]; then aws route53 get-hosted-zone --id "$dns_zone" > /dev/null && load_zone_details || exit; fi
  if [ "$PRIVATE_ZONE" ] && is_zone_of_neighbor; then
    fail "the hosted zone $PRIVATE_ZONE of $dns_vpc belongs to another cluster (${zone_comment#* for }). Change nodes.host, and render again."
  fi
  if is_own_zone; then
    record_resource zone "$dns_zone"
  elif [ "$dns_zone" ]; then
    plan_association
  elif creates_private_zone; then
    plan_step "Create the private hosted zone $ZONE_DOMAIN in $dns_vpc. It then answers for that whole domain in the VPC."
    plan_zone_in_vpc "$ZONE_DOMAIN"
    zone_action=create
  else
    plan_step "Create no private hosted zone, which could hide other DNS records. Your own DNS must resolve the host names to the instances."
    return
  fi
  plan_placeholders
}

needs_hosted_zone() {
  # The nodes' policy needs the ID of the cluster's own zone at every deployment.
  if [ "$PRIVATE_ZONE" ]; then return; fi
  if [ "$HOSTED_ZONE" ]; then creates_pasted_group; else [ "$WRITES_DNS" ] && creates_private_zone; fi
}

plan_association() {
  if [[ -z $HOSTED_ZONE || $zone_vpcs = None || $zone_vpcs = *"$dns_vpc"* || $INSTANCES ]]; then return; fi
  plan_step "Associate the hosted zone $dns_zone with $dns_vpc. It then answers for its whole domain in that VPC."
  plan_zone_in_vpc "$zone_name"
  zone_action=associate
}

# Resolvers would cache a missing name for up to 15 minutes.
plan_placeholders() {
  local broker host old existing=''
  if [ "$dns_zone" ]; then
    for broker in $(missing_brokers); do
      old=$(dns_record "$(node "$broker" host)")
      plan_takeover "$broker" "$old"
    done
    existing=$(address_records "$dns_zone")
  fi
  # A booting node may write its DNS record at any time.
  if [ -z "$INSTANCES" ]; then unreserved_names=$(host_names | select_rows host all "host!=$existing"); fi
  if [ "$PRIVATE_ZONE" ]; then plan_wildcard "$(select_rows 'host ttl address' all "host=*.$PRIVATE_ZONE" <<< "$existing")"; fi
  while read -r host; do
    plan_action create "$host" "Create the DNS record $host with a placeholder address${dns_zone:+, in the hosted zone $dns_zone}."
  done <<< "$unreserved_names"
}

# plan_wildcard EXISTING_ROW: a terminated node deletes its DNS record, and the wildcard answers until its successor has written one. It also
# answers for every other missing name, so only a zone that serves this cluster alone gets one.
plan_wildcard() {
  local host ttl address others
  read -r host ttl address <<< "$1"
  if [ "$dns_zone" ] && ! is_own_zone; then
    [ "$address" != "$PLACEHOLDER_ADDRESS" ] || log "Note: $host answers for every missing name in the hosted zone $dns_zone. If others use" \
      "that zone, run: $(record_deletion_command "$dns_zone" "$host" "$ttl" "$address")"
  elif [ -z "$host" ]; then
    others=${dns_zone:+$(zone_contents | select_rows host all "host!=$(host_names) $(recorded placeholder)")}
    [ "$others" ] || unreserved_names+=$'\n'"*.$PRIVATE_ZONE"
  fi
}

# Prints the name of each DNS record in `dns_zone`, except its own NS and SOA records.
zone_contents() {
  aws route53 list-resource-record-sets --hosted-zone-id "$dns_zone" \
    --query "ResourceRecordSets[?!(contains(['$zone_name', '$zone_name.'], Name) && contains(['NS', 'SOA'], Type))].[Name]" | sed 's/[.]$//'
}

# Neither an association nor a placeholder shows whose it is, so each is recorded before the call, which may be interrupted.
make_hosted_zone() {
  local host status
  case $zone_action in
    create) create_private_zone ;;
    associate)
      record_resource association "$dns_vpc" "$dns_zone"
      # After a failure, somebody else may associate the zone.
      explaining_shared_vpc aws route53 associate-vpc-with-hosted-zone --hosted-zone-id "$dns_zone" --vpc "VPCRegion=$REGION,VPCId=$dns_vpc" \
        > /dev/null || { status=$? && forget_resources "association $dns_vpc" && exit $status; } ;;
  esac
  while read -r host; do
    record_resource placeholder "$host" "$dns_zone"
    create_dns_record "$dns_zone" "$host" "$PLACEHOLDER_ADDRESS"
  done < <(grep . <<< "$unreserved_names")
}
