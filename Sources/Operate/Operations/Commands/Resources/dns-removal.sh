# Deletes a pasted cluster's DNS records, hosted zones and associations.
# The rows "ZONE HOST TTL ADDRESS" of the DNS records that `delete` removes, and the zones that it then deletes.
own_records='' own_zones=''

# The history also has the zones and host names that the profile no longer has.
plan_dns_removal() {
  local current='' names
  own_records='' own_zones=''
  if [ "$PRIVATE_ZONE$HOSTED_ZONE$WRITES_DNS" ]; then
    load_hosted_zone
    current=$dns_zone
  fi
  for dns_zone in $(printf '%s\n' $current $(recorded zone) $(recorded_resources zone 'kind=placeholder association') | sort -u); do
    load_zone_details
    if [ -z "$zone_name" ]; then
      is_permitted "the DNS records in the hosted zone $dns_zone" aws route53 get-hosted-zone --id "$dns_zone" || true
      continue
    fi
    names=$(recorded placeholder "zone=$dns_zone")
    if [ "$dns_zone" = "$current" ] || is_own_zone; then names+=" $(host_names) ${PRIVATE_ZONE:+*.$PRIVATE_ZONE}"; fi
    plan_record_removal "$names"
    plan_zone_removal
    plan_disassociation
  done
}

# plan_record_removal NAMES
plan_record_removal() {
  local rows host ttl address sentence
  rows=$(address_records "$dns_zone" "host=$1")
  while read -r -u 3 host ttl address; do
    if is_own_record "$host" "$address"; then
      sentence="Delete the DNS record $host from the hosted zone $dns_zone."
      # plan_action shows a name once, but two zones can have it.
      plan_action delete "$host" "$sentence" && plan_step "$sentence"
      own_records+="$dns_zone $host $ttl $address"$'\n'
    else
      plan_step "Keep the DNS record $host, because its address $address may not be this cluster's. To delete it, run:" \
        "$(record_deletion_command "$dns_zone" "$host" "$ttl" "$address")"
    fi
  done 3< <(grep . <<< "$rows")
}

# record_deletion_command ZONE HOST TTL ADDRESS
record_deletion_command() {
  echo "aws route53 change-resource-record-sets --region $REGION --hosted-zone-id $1 --change-batch" \
    "'Changes=[{Action=DELETE,ResourceRecordSet={Name=$2,Type=A,TTL=$3,ResourceRecords=[{Value=$4}]}}]'"
}

plan_zone_removal() {
  local count
  if ! is_own_zone; then
    plan_step "Keep the hosted zone $dns_zone, which this script did not create for $CLUSTER. It is still billed."
    return
  fi
  count=$(zone_contents | wc -l)
  if ((count > $(select_rows zone all "zone=$dns_zone" <<< "$own_records" | wc -l))); then
    plan_step "Keep the hosted zone $dns_zone, because it has other DNS records. It is still billed."
    return
  fi
  plan_action delete "$dns_zone" "Delete the private hosted zone $zone_name ($dns_zone)."
  # The next launch then creates a zone again.
  record_resource zone "$dns_zone"
  own_zones+=" $dns_zone"
}

# Once a cluster has run, or another has been prepared in the VPC, applications may depend on the association.
plan_disassociation() {
  local vpc neighbors
  for vpc in $(recorded association "zone=$dns_zone" "id=${zone_vpcs//,/ }"); do
    neighbors=$(aws ec2 describe-security-groups --filters "Name=vpc-id,Values=$vpc" \
      --query "SecurityGroups[?Tags[?Key=='kafka-cluster' && Value!='$CLUSTER']].[GroupId]")
    # Route 53 does not remove a private zone's last VPC (its API reference, DisassociateVPCFromHostedZone).
    if [ "$zone_vpcs" = "$vpc" ]; then continue; fi
    if may_have_run || [ "$neighbors" ]; then
      plan_step "Keep the hosted zone $dns_zone associated with $vpc. If nothing there uses it, run: $(disassociation_command "$dns_zone" "$vpc")"
    else
      plan_action disassociate "$dns_zone/$vpc" "Remove the association $dns_zone/$vpc, which this script has added to the hosted zone."
    fi
  done
}

disassociation_command() { echo "aws route53 disassociate-vpc-from-hosted-zone --region $REGION --hosted-zone-id $1 --vpc VPCRegion=$REGION,VPCId=$2"; }

# A terminated node may have deleted its DNS record. The wildcard goes first, because has_written_dns_record takes it for a sign of a launch
# if it is alone.
remove_records() {
  local row
  while read -r -a row; do
    or_leave_to_administrator "$(record_deletion_command "${row[@]}")" ignore_error 'but it was not found' delete_dns_record "${row[@]}"
  done < <(grep . <<< "$own_records" | LC_ALL=C sort)
}

remove_hosted_zones() {
  local zone pair
  for zone in $own_zones; do
    # The zone is not empty if the deletion of a DNS record was denied.
    refusal=HostedZoneNotEmpty or_leave_to_administrator "aws route53 delete-hosted-zone --region $REGION --id $zone" delete_hosted_zone "$zone"
  done
  for pair in $(planned_ids disassociate ''); do
    or_leave_to_administrator "$(disassociation_command "${pair%/*}" "${pair#*/}")" disassociate_zone "${pair%/*}" "${pair#*/}"
  done
}
