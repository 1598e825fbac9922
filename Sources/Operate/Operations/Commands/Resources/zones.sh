# Finds and creates the hosted zone of the host names.
# The zone and the brokers' VPC, once they are known, and what the plan does to the zone: `create`, `associate` or nothing.
dns_zone='' dns_vpc='' zone_action=''
ZONE_DOMAIN=${PRIVATE_ZONE:-$DOMAIN}
# The comment tells whose the zone is.
ZONE_COMMENT="Created by kafka-cloud-init for $CLUSTER"

# Sets `dns_vpc`, `dns_zone` and the zone's details.
load_hosted_zone() {
  if [ "$HOSTED_ZONE" ]; then
    dns_zone=$HOSTED_ZONE
    dns_vpc=$(find_vpc) || exit
  else
    load_private_zone
  fi
  load_zone_details
}

# Sets `dns_vpc`, and `dns_zone` to its private hosted zone for the brokers' domain, if there is one.
load_private_zone() {
  dns_vpc=$(instances vpc | first)
  if [[ -z $dns_vpc || $(recorded vpc) ]]; then dns_vpc=$(find_vpc) || exit; fi
  dns_zone=$(zones_of_vpc | select_rows 'name id' id "name=$ZONE_DOMAIN.") || exit
  dns_zone=${dns_zone##*/}
}

# Sets `zone_name`, `zone_vpcs` (None for a public zone) and `zone_comment`. They are empty if `dns_zone` is gone, or may not be read.
load_zone_details() {
  local row
  row=${dns_zone:+$(or_empty "NoSuchHostedZone|$ACCESS_DENIED" aws route53 get-hosted-zone --id "$dns_zone" \
    --query "[HostedZone.Name, join(',', VPCs[].VPCId || ['None']), HostedZone.Config.Comment]")} || exit
  read -r zone_name zone_vpcs zone_comment <<< "$row"
  zone_name=${zone_name%.}
}

# Prints "NAME ID" for each private hosted zone of `dns_vpc`. The AWS CLI has no paginator for this call (github.com/boto/botocore/issues/3772).
zones_of_vpc() {
  local page token=''
  until [ "$token" = None ]; do
    page=$(explaining_shared_vpc aws route53 list-hosted-zones-by-vpc --vpc-id "$dns_vpc" --vpc-region "$REGION" ${token:+--next-token "$token"} \
      --query '[[[NextToken]], HostedZoneSummaries[].[Name, HostedZoneId]][]') || return
    token=$(first <<< "$page" | grep . || echo None)
    sed 1d <<< "$page"
  done
}

# resolves_host_names VPC: fails if the host names are in a private hosted zone that this VPC lacks.
resolves_host_names() {
  local dns_zone
  [ "$PRIVATE_ZONE$HOSTED_ZONE$WRITES_DNS" ] || return 0
  load_hosted_zone
  [[ $zone_vpcs != vpc-* || $zone_vpcs = *"$1"* ]]
}

# Whether the plan creates a missing zone. Running brokers without one use other DNS records, which it would hide.
creates_private_zone() {
  if [ "$PRIVATE_ZONE" ]; then return; fi
  [[ $DOMAIN && -z $SHARED_DOMAIN$INSTANCES$UNTAGGED && $(recorded zone) ]]
}

# Route 53 rejects a second private zone of that name in the VPC (ConflictingDomainExists).
create_private_zone() {
  dns_zone=$(explaining_shared_vpc aws route53 create-hosted-zone --name "$ZONE_DOMAIN." --vpc "VPCRegion=$REGION,VPCId=$dns_vpc" \
    --hosted-zone-config "PrivateZone=true,Comment=$ZONE_COMMENT" --caller-reference "$CLUSTER-$(date +%s)" --query HostedZone.Id) || exit
  dns_zone=${dns_zone##*/}
  record_resource zone "$dns_zone"
}

# Route 53 rejects another account's VPC with InvalidVPCId (its API reference, CreateHostedZone).
SHARED_VPC_ADVICE="Only the owner of a shared VPC can associate a private hosted zone with it. Create the zone in a VPC of your own account, have"
SHARED_VPC_ADVICE+=" the owner associate it, and set route53.zone_id (docs/cluster-sh.md)."

explaining_shared_vpc() {
  local error status=0
  { error=$("$@" 2>&1 >&3 3>&-) || status=$?; } 3>&1
  if [ "$error" ]; then echo "$error" >&2; fi
  if [[ $error =~ InvalidVPCId|NotAuthorizedException|not\ owned ]]; then log "$dns_vpc may belong to another account. $SHARED_VPC_ADVICE"; fi
  return $status
}

# plan_zone_in_vpc DOMAIN: plans the consequences of a new private hosted zone in `dns_vpc`.
plan_zone_in_vpc() {
  local owner hidden
  owner=$(aws ec2 describe-vpcs --vpc-ids "$dns_vpc" --query 'Vpcs[].[OwnerId]')
  if [[ $owner = [0-9]* && $owner != "$ACCOUNT" ]]; then plan_step "Warning: $dns_vpc belongs to account $owner. $SHARED_VPC_ADVICE"; fi
  hidden=$(hidden_records "$1")
  if [ -z "$hidden" ]; then return; fi
  plan_step "The hosted zone $1 will HIDE $(grep -c . <<< "$hidden") existing DNS name(s) from all of $dns_vpc, such as" \
    "$(sed -n 1,10p <<< "$hidden" | paste -sd ' ' -). To keep them, change nodes.host, or set route53.zone_id to their zone."
  plan_question "Hide these DNS records?"
}

# hidden_records DOMAIN: the most specific private zone answers alone (Route 53 developer guide, "Considerations when working with a private
# hosted zone"). This can search only the account's own zones.
hidden_records() {
  local private public domain zone own=''
  private=$(or_skip 'hidden DNS records' zones_of_vpc) || exit
  public=$(or_skip 'hidden DNS records' aws route53 list-hosted-zones --query 'HostedZones[?!(Config.PrivateZone)].[Name, Id]') || exit
  if may_have_run; then own=$(host_names); fi
  printf '%s\n' "$private" "$public" | while read -r domain zone; do
    if [[ -z $zone || .$1. != *".${domain%.}." ]]; then continue; fi
    or_skip 'hidden DNS records' or_empty NoSuchHostedZone aws route53 list-resource-record-sets --hosted-zone-id "$zone" \
      --query "ResourceRecordSets[?(Name == '$1.' || ends_with(Name, '.$1.')) && !(Name == '$domain' && contains(['NS', 'SOA'], Type))].[Name]" || exit
  done | sed 's/[.]$//; s/^\\052/*/' | sort -u | select_rows host all "host!=$own $(recorded placeholder)"
}

# For the zone that a stack or module creates. Terraform can get its VPC from a variable, which this script does not know.
plan_tracked_zone() {
  local existing
  dns_vpc=$(find_vpc 2> /dev/null) || return 0
  existing=$(or_skip 'hidden DNS records' zones_of_vpc | select_rows 'name id' id "name=$PRIVATE_ZONE.")
  [ "$existing" ] || plan_zone_in_vpc "$PRIVATE_ZONE"
}
