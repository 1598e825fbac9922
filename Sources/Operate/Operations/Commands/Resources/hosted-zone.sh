# Creates or associates the hosted zone of a pasted cluster, and deletes it or the cluster's DNS records there.
# What the plan does to the zone (`create`, `associate` or nothing), and the names that it gives a placeholder, one on each line.
zone_action='' unreserved_names=''
# The rows "HOST TTL ADDRESS" of the DNS records that `delete` removes.
own_records=''

# Sets `dns_vpc`, `dns_zone`, and `zone_comment` for a zone that is found by its name.
load_hosted_zone() {
  zone_comment=''
  if [ "$HOSTED_ZONE" ]; then
    dns_zone=$HOSTED_ZONE
    dns_vpc=$(find_vpc)
    return
  fi
  load_private_zone
  if [ "$dns_zone" ]; then zone_comment=$(aws route53 get-hosted-zone --id "$dns_zone" --query HostedZone.Config.Comment); fi
}

can_read_zone() { [ -z "$HOSTED_ZONE" ] || is_permitted 'the DNS records' aws route53 get-hosted-zone --id "$HOSTED_ZONE"; }
is_zone_of_neighbor() { [[ $PRIVATE_ZONE && $zone_comment = "${ZONE_COMMENT%% for *} for "* && $zone_comment != "$ZONE_COMMENT" ]]; }

# A node deletes its DNS record in the cluster's own zone when it is terminated. The wildcard answers until its successor has written one.
record_names() { host_names && if [ "$PRIVATE_ZONE" ]; then echo "*.$PRIVATE_ZONE"; fi; }

plan_hosted_zone() {
  zone_action='' unreserved_names=''
  if [ -z "$PRIVATE_ZONE$HOSTED_ZONE$WRITES_DNS" ]; then return; fi
  # The nodes' policy needs the ID of the cluster's own zone at every deployment.
  [[ $PRIVATE_ZONE || $name = prepare ]] || { [ "$HOSTED_ZONE" ] && creates_pasted_group; } || return 0
  if has_volumes_or_instances && ! can_read_zone; then return; fi
  load_hosted_zone
  ! is_zone_of_neighbor || fail "the hosted zone $PRIVATE_ZONE of $dns_vpc belongs to another cluster (${zone_comment#* for })." \
    "Change nodes.host, and render again."
  if [ "$dns_zone" ]; then
    plan_association
  elif creates_private_zone; then
    plan_step "Create the private hosted zone ${PRIVATE_ZONE:-$DOMAIN} in $dns_vpc. It then answers for that whole domain in the VPC."
    zone_action=create
  else
    plan_step "Create no private hosted zone, which could hide other DNS records. Your own DNS must resolve the host names to the instances."
    return
  fi
  plan_placeholders
}

plan_association() {
  local zone
  if [[ -z $HOSTED_ZONE || $INSTANCES ]]; then return; fi
  zone=$(aws route53 get-hosted-zone --id "$dns_zone" --query '[HostedZone.Config.PrivateZone, to_string(VPCs)]')
  if [[ $zone != True* || $zone = *"$dns_vpc"* ]]; then return; fi
  plan_step "Associate the hosted zone $dns_zone with $dns_vpc. It then answers for its whole domain in that VPC."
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
  unreserved_names=$(record_names | select_rows host all "host!=$existing ${INSTANCES:+$(host_names)}")
  while read -r host; do
    plan_action create "$host" "Create the DNS record $host with a placeholder address."
  done <<< "$unreserved_names"
}

make_hosted_zone() {
  local host
  case $zone_action in
    create) create_private_zone ;;
    associate) aws route53 associate-vpc-with-hosted-zone --hosted-zone-id "$dns_zone" --vpc "VPCRegion=$REGION,VPCId=$dns_vpc" > /dev/null ;;
  esac
  while read -r host; do create_dns_record "$dns_zone" "$host" "$PLACEHOLDER_ADDRESS"; done < <(grep . <<< "$unreserved_names")
}

plan_record_removal() {
  local rows host ttl address
  own_records=''
  if [ -z "$PRIVATE_ZONE$HOSTED_ZONE$WRITES_DNS" ] || ! can_read_zone; then return; fi
  if [[ $WRITES_DNS && $(load_hosted_zone 2>&1) = *AccessDenied* ]]; then
    plan_step "Skip the DNS records, because AWS denies reading the hosted zone. iam/operator.json has the permissions."
    return
  fi
  load_hosted_zone
  if [ -z "$dns_zone" ] || is_zone_of_neighbor; then return; fi
  rows=$(address_records "$dns_zone" "host=$(record_names)")
  while read -r -u 3 host ttl address; do
    if is_own_record "$address"; then
      plan_action delete "$host" "Delete the DNS record $host."
      own_records+="$host $ttl $address"$'\n'
    else
      plan_step "Keep the DNS record $host, because its address $address may not be this cluster's. $(record_removal_advice "$host" "$ttl" "$address")"
    fi
  done 3< <(grep . <<< "$rows")
  plan_zone_removal
}

# is_own_record ADDRESS: another cluster may have taken the host name over.
is_own_record() {
  local others
  if [[ $1 = "$PLACEHOLDER_ADDRESS" || $(instances id "address=$1") ]]; then return; fi
  others=$(aws ec2 describe-instances --filters "Name=private-ip-address,Values=$1" Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query 'Reservations[].Instances[].[InstanceId]') || exit
  [ -z "$others" ] && is_own_address "$1"
}

# record_removal_advice HOST TTL ADDRESS
record_removal_advice() {
  echo "To delete it, run: aws route53 change-resource-record-sets --region $REGION --hosted-zone-id $dns_zone --change-batch" \
    "'Changes=[{Action=DELETE,ResourceRecordSet={Name=$1,Type=A,TTL=$2,ResourceRecords=[{Value=$3}]}}]'"
}

plan_zone_removal() {
  local count
  if [ "$zone_comment" != "$ZONE_COMMENT" ]; then
    plan_step "Keep the hosted zone $dns_zone, which this script did not create for $CLUSTER. It is still billed."
    return
  fi
  count=$(aws route53 list-resource-record-sets --hosted-zone-id "$dns_zone" --query "ResourceRecordSets[?Type != 'NS' && Type != 'SOA'].[Type]" | wc -l)
  if ((count > $(printf %s "$own_records" | wc -l))); then
    plan_step "Keep the hosted zone $dns_zone, because it has other DNS records. It is still billed."
  else
    plan_action delete "$dns_zone" "Delete the private hosted zone ${PRIVATE_ZONE:-$DOMAIN} ($dns_zone)."
  fi
}

# A terminated node may have deleted its DNS record, and the operator's policy of an earlier version may deny the call.
# The wildcard goes first, because has_written_dns_record takes it for a sign of a launch if it is alone.
remove_records() {
  local host ttl address error
  while read -r host ttl address; do
    if error=$(delete_dns_record "$dns_zone" "$host" "$ttl" "$address" 2>&1) || [[ $error = *'but it was not found'* ]]; then continue; fi
    [[ $error = *AccessDenied* ]] || fail "$(grep . <<< "$error")"
    log "Warning: you may not delete the DNS record $host. $(record_removal_advice "$host" "$ttl" "$address")"
  done < <(grep . <<< "$own_records" | LC_ALL=C sort)
}

remove_hosted_zone() { if is_planned delete "$dns_zone"; then delete_hosted_zone "$dns_zone"; fi; }
