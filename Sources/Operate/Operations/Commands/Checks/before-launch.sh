# Checks the account's quotas, network and keys before a launch.
# check_capacity BROKERS: checks the AWS account before these brokers get new instances. Only problems that are certain to fail the launch
# are errors.
check_capacity() {
  local launched=$1 types key
  local -x AWS_MAX_ATTEMPTS=2
  # An instance without a broker id is still booting.
  if [[ $launched != *[0-9]* ]] || [ "$(instances id broker=None)" ]; then return; fi
  types=$(nodes type "broker=$launched" | sort -u)
  if [ "$(nodes broker,type "broker=$launched" | sort)" != "$(instances broker,type "broker=$launched" | sort)" ]; then
    pause=5
    run_check 'instance type' check_offerings
    run_check 'account plan' check_plan
    run_check 'vCPU quota' check_quota
    plan_cost
  fi
  run_check 'outbound access' check_outbound_access
  if [[ $name = launch && -t 0 ]] && grep -q '^warning: subnet-' "$scratch/checks"; then
    plan_question "A subnet has no outbound internet access, so its nodes need a proxy or mirrors to start. Launch anyway?"
  fi
  if [[ $HOSTED_ZONE && (-z $INSTANCES || $name = roll) ]]; then run_check 'hosted zone' check_hosted_zone; fi
  if [ "$(nodes broker address=-)" ]; then run_check DNS check_dns; fi
  run_check 'Docker range' check_docker_ranges
  for key in $EBS_KEYS; do run_check 'EBS key' check_ebs_key "$key"; done
  if grep . "$scratch/checks" >&2; then pause=20; fi
  if grep -q ^error "$scratch/checks"; then fail "Nothing was launched. Fix the errors above and run $self $name again."; fi
  type session-manager-plugin &> /dev/null || log "note: $self tunnel, ui and shell need the Session Manager plugin:" \
    https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html
}

plan_cost() {
  if [ "$COST" ]; then
    plan_step "The cluster costs about $COST USD a month$PRICE_CAVEAT."
  else
    plan_step "The monthly cost is unknown; run kafka-cloud-init plan to see which prices are missing."
  fi
}

# run_check NAME COMMAND...: skips the check if an AWS call fails. Run it in the background: `||` would turn off set -e.
run_check() {
  "${@:2}" >> "$scratch/checks" 2> "$scratch/error" &
  wait $! || log "note: skipped the $1 check: $(grep . "$scratch/error" | tail -n 1)"
}

# RunInstances fails with Unsupported in a zone that does not offer the type (EC2 API reference, "Error codes").
check_offerings() {
  offered=$(aws ec2 describe-instance-type-offerings --location-type availability-zone \
    --filters "Name=instance-type,Values=${types//$'\n'/,}" --query 'InstanceTypeOfferings[].[InstanceType, Location]')
  nodes zone,type "broker=$launched" | sort -u | while read -r zone type; do
    zones=$(select_rows 'type zone' zone "type=$type" <<< "$offered" | sort | xargs)
    [[ $zones && " - $zones " = *" $zone "* ]] ||
      echo "error: $type is not offered in ${zone/#-/$REGION}. Change instance.type${zones:+, or use these zones: $zones}"
  done
}

# The AWS Free plan allows only free-tier instance types (github.com/aws-samples/eks-workshop-v2/issues/1644). Accounts created before July
# 2025 have no plan.
check_plan() {
  plan=$(or_empty ResourceNotFoundException aws freetier get-account-plan-state --region us-east-1 --query accountPlanType)
  if [ "$plan" != FREE ]; then return; fi
  paid=$(instance_types type free=False)
  [ -z "$paid" ] || echo "error: Account $ACCOUNT is on the Free plan, which does not allow" $paid. "Set instance.type to m7i-flex.large," \
    "or upgrade: aws freetier upgrade-account-plan --region us-east-1 --account-plan-type PAID"
}

instance_types() {
  aws ec2 describe-instance-types --instance-types $types --query 'InstanceTypes[].[InstanceType, VCpuInfo.DefaultVCpus, FreeTierEligible]' |
    select_rows 'type vcpus free' "$@"
}

# The standard instance families share one vCPU quota (EC2 user guide, "On-Demand Instance quotas"). Spot, reserved and dedicated capacity
# does not count, and neither do the instances that will be replaced.
check_quota() {
  local code=L-1216C47A
  quota=$(aws service-quotas get-service-quota --service-code ec2 --quota-code $code --query Quota.Value)
  needed=$(instance_types type,vcpus | while read -r type vcpus; do
    echo "$type $vcpus $(nodes broker "broker=$launched" "type=$type" | wc -l)"
  done | sum_vcpus)
  used=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running \
    --query "Reservations[].Instances[?!InstanceLifecycle && !CapacityReservationId && Placement.Tenancy != 'host'][].[
      InstanceType, CpuOptions.CoreCount, CpuOptions.ThreadsPerCore, InstanceId]" |
    select_rows 'type cores threads id' all "id!=$(instances id "broker=$launched")" | sum_vcpus)
  ((needed == 0 || used + needed <= ${quota%.*})) ||
    echo "error: The brokers need $needed vCPUs, but the quota in $REGION is ${quota%.*}, with $used in use. Request an increase:" \
      "aws service-quotas request-service-quota-increase --region $REGION --service-code ec2 --quota-code $code --desired-value $((used + needed))"
}

# Sums the vCPUs of rows "TYPE A B", where A × B is the vCPU count.
sum_vcpus() { awk '/^[acdhimrtz][0-9]/ {sum += $2 * $3} END {print sum + 0}'; }

# A missing default route is only a warning: the nodes may use a proxy, VPC endpoints or mirrors.
check_outbound_access() {
  local default="DestinationCidrBlock == '0.0.0.0/0' && State == 'active'" reason='Nodes must download packages and images.'
  vpc=$(find_vpc)
  subnets=$(list_subnets "$vpc" all)
  tables=$(aws ec2 describe-route-tables --filters "Name=vpc-id,Values=$vpc" \
    --query "RouteTables[].[RouteTableId, length(Routes[?$default]), length(Routes[?$default && starts_with(GatewayId || '-', 'igw-')]),
      join(' ', Associations[].to_string(SubnetId || Main))]")
  for broker in $launched; do
    subnet=$(node "$broker" subnet)
    if [ -z "$TRACKS_RESOURCES" ]; then subnet=$(choose_subnet "$broker" "$(node "$broker" zone)" "$subnets"); fi
    filter=${subnet:+id=$subnet}
    read -r _ subnet is_public <<< "$(select_rows "$SUBNET_COLUMNS" default,id,public "${filter:-zone=$(node "$broker" zone)}" <<< "$subnets" | sort -r)"
    if [ -z "$subnet" ]; then continue; fi
    # A subnet without its own route table uses the VPC's main route table.
    read -r table routes gateways _ <<< "$(grep -w "$subnet" <<< "$tables" || grep -w true <<< "$tables")"
    if [ "$routes" = 0 ]; then
      echo "warning: $subnet has no default route. $reason Add one:" \
        "aws ec2 create-route --region $REGION --route-table-id $table --destination-cidr-block 0.0.0.0/0 --nat-gateway-id NAT_GATEWAY" \
        "(in a public subnet: --gateway-id INTERNET_GATEWAY)"
    elif [[ ${gateways:-0} != 0 && $SCALING_GROUPS && $(node "$broker" address) ]]; then
      echo "warning: $subnet routes to an internet gateway, but a node with a fixed address gets no public IP address. $reason" \
        "Use a subnet with a NAT gateway."
    elif [[ ${gateways:-0} != 0 && $is_public = False ]]; then
      echo "warning: $subnet routes to an internet gateway, but assigns no public IP addresses. $reason Use a subnet with a NAT" \
        "gateway, or run: aws ec2 modify-subnet-attribute --region $REGION --subnet-id $subnet --map-public-ip-on-launch"
    fi
  done | sort -u
}

# Route 53 rejects a DNS record outside the zone's domain (its developer guide, "Working with records").
check_hosted_zone() {
  domain=$(aws route53 get-hosted-zone --id "$HOSTED_ZONE" --query HostedZone.Name)
  for host in $(host_names); do
    [[ -z $domain || .$host = *".${domain%.}" ]] ||
      echo "error: $host is outside ${domain%.}, the domain of the hosted zone $HOSTED_ZONE. Change nodes.host or route53.zone_id, and render again."
  done | first
  neighbors_records "$HOSTED_ZONE" "host=$(host_names)" | while read -r host cluster; do
    echo "error: $host points to the cluster $cluster, and a new node would overwrite that DNS record. Change nodes.host, and render again."
  done
  if is_launched; then return; fi
  dns_zone=$HOSTED_ZONE
  # A cluster in another region or account can use the same hosted zone.
  address_records "$HOSTED_ZONE" "host=$(host_names)" | while read -r host _ address; do
    if [ "$address" != "$PLACEHOLDER_ADDRESS" ]; then
      echo "warning: $host already resolves to $address. If another cluster uses that name, change nodes.host."
    elif is_reserved_by_other "$host"; then
      # Where the plan reserves the host names, it asks about this one.
      { [ "$NEEDS_OWN_GROUP" ] && may_be_own_reservation; } || echo "error: $(describe_reservation "$host")"
    fi
  done
}

uses_private_zone() {
  if [ "$HOSTED_ZONE" ]; then
    [ "$(aws route53 get-hosted-zone --id "$HOSTED_ZONE" --query HostedZone.Config.PrivateZone)" = True ]
  elif [ "$WRITES_DNS" ]; then
    load_private_zone && { [ "$dns_zone" ] || creates_private_zone; }
  else
    [ "$PRIVATE_ZONE" ]
  fi
}

# See the Route 53 developer guide, "Considerations when working with a private hosted zone".
check_dns() {
  local level=warning
  if [ -z "$INSTANCES" ] && uses_private_zone; then level=error; fi
  vpc=$(find_vpc)
  for attribute in Support Hostnames; do
    value=$(aws ec2 describe-vpc-attribute --vpc-id "$vpc" --attribute enableDns$attribute --query EnableDns$attribute.Value)
    [ "$value" != False ] || echo "$level: enableDns$attribute is off in $vpc, so host names in a private hosted zone do not resolve. Turn it on:" \
      "aws ec2 modify-vpc-attribute --region $REGION --vpc-id $vpc --enable-dns-$(tr SH sh <<< $attribute)"
  done
  if [ -z "$PRIVATE_ZONE" ]; then return; fi
  value=$(aws ec2 describe-vpcs --vpc-ids "$vpc" --query 'Vpcs[].[CidrBlock, DhcpOptionsId]')
  IFS=$'/\t' read -r network _ dhcp_options <<< "$value"
  if [[ $dhcp_options != dopt-* ]]; then return; fi
  resolver=${network%.*}.$((${network##*.} + 2))
  servers=$(aws ec2 describe-dhcp-options --dhcp-options-ids "$dhcp_options" \
    --query "DhcpOptions[].DhcpConfigurations[?Key == 'domain-name-servers'][].Values[].[Value]" |
    select_rows server all "server!=AmazonProvidedDNS 169.254.169.253 fd00:ec2::253 $resolver" | xargs)
  [ -z "$servers" ] || echo "warning: $vpc uses custom DNS servers ($servers). The brokers resolve each other only if those servers" \
    "forward $PRIVATE_ZONE to the VPC's resolver, $resolver. Add a forwarding rule, or give each node an address in the profile."
}

# A node routes these ranges to its own bridges. Two CIDR blocks overlap if one contains the other's first address.
check_docker_ranges() {
  local level=error blocks range block
  if [ "$INSTANCES" ]; then level=warning; fi
  vpc=$(find_vpc)
  blocks=$(vpc_cidr_blocks "$vpc")
  for range in $DOCKER_RANGES; do
    for block in $blocks; do
      if is_in_blocks "${range%/*}" "$block" || is_in_blocks "${block%/*}" "$range"; then
        echo "$level: Docker's range $range overlaps $block of $vpc, so the nodes cannot reach hosts there. Change it in" \
          "network.containers, or in your compose file, and render again."
      fi
    done
  done
}

# EBS cannot create or attach a volume if its KMS key is unusable (KMS developer guide, "How unusable KMS keys affect data keys").
check_ebs_key() {
  local key=$1
  if [ "$key" = default ]; then key=$(aws ec2 get-ebs-default-kms-key-id --query KmsKeyId); fi
  if [[ $key = *alias/aws/ebs ]]; then return; fi
  row=$(aws kms describe-key --key-id "$key" --query 'KeyMetadata.[Arn, KeyManager, KeyState]')
  read -r key manager state <<< "$row"
  if [ "$manager" != CUSTOMER ]; then return; fi
  case $state in
    Disabled) echo "error: The EBS key $key is disabled. Enable it: aws kms enable-key --region $REGION --key-id $key" ;;
    PendingDeletion | PendingImport) echo "error: The EBS key $key is in state $state. Set data.volume.kms_key to another key." ;;
  esac
  [[ $1 != default || $DATA_VOLUMES || -z $CLAIMS ]] || echo "warning: The account's default EBS key is customer managed, and the nodes' roles may be" \
    "unable to attach volumes with it. Set data.volume.kms_key to $key or to alias/aws/ebs."
  if [ -z "$SCALING_GROUPS$NEEDS_OWN_GROUP" ]; then return; fi
  # Only warn: the key policy can allow the role without naming it (Auto Scaling user guide, "Required AWS KMS key policy").
  local role=AWSServiceRoleForAutoScaling
  access=$(aws kms get-key-policy --key-id "$key" --policy-name default --query Policy &&
    aws kms list-grants --key-id "$key" --query 'Grants[].[GranteePrincipal]')
  [[ $access = *$role* ]] || echo "warning: No key policy or grant explicitly gives $role access to $key, so Auto Scaling may be unable" \
    "to launch instances. Run these (the first fails if the role exists):
  aws iam create-service-linked-role --region $REGION --aws-service-name autoscaling.amazonaws.com
  aws kms create-grant --region $REGION --key-id $key --grantee-principal" \
    "${key%%:kms:*}:iam::$ACCOUNT:role/aws-service-role/autoscaling.amazonaws.com/$role --operations Encrypt Decrypt ReEncryptFrom" \
    "ReEncryptTo GenerateDataKey GenerateDataKeyWithoutPlaintext DescribeKey CreateGrant"
}
