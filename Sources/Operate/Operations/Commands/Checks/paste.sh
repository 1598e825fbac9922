# Checks what was entered in the EC2 console.
# An error is an instance that cannot work. A launch template or group that differs is a warning, because the manual runs `prepare` during changes.
has_errors='' has_warnings=''
report_error() { echo "Error: $*" >> "$scratch/mistakes" && has_errors=yes; }
report_warning() { echo "Warning: $*" >> "$scratch/mistakes" && has_warnings=yes; }
report_repair() { echo "  - $*" >> "$scratch/mistakes"; }

print_mistakes() {
  if [ ! -e "$scratch/mistakes" ]; then return; fi
  sed "s/$NEW_SECURITY_GROUP/${security_group:-&}/" "$scratch/mistakes" >&2
  rm "$scratch/mistakes"
}

# This runs before the plan, because a mistake can stop that. The findings are printed last in any case.
review_paste() {
  local cluster_vpc directory group broker instance disk
  exit_hooks+=' print_mistakes'
  cluster_vpc=$(find_vpc)
  check_network
  for directory in $(nodes directory | uniq); do review_template "$directory"; done
  for group in $({ instances group && untagged group && documented_names; } | sort -u | grep -vx None); do review_group "$group"; done
  while read -r broker instance disk; do
    report_error "$instance lacks the cluster's tags, by which this script and the nodes' policy find it. Add the tags as an administrator:" \
      "$(tagging_command "$broker" "$instance" "$disk")"
  done < <(untagged broker,id,disk && { has_shared_template || instances broker,id,disk broker=None; })
  for instance in $(instances id "broker=$BROKERS None"); do review_instance "$instance" "$(instances broker "id=$instance")"; done
}

# review_template DIRECTORY: checks the version that the next instance would get.
review_template() {
  local broker brokers group template latest had_warnings=$has_warnings
  broker=$(nodes broker "directory=$1" | first)
  # An instance of a shared launch template has no broker until it has attached a volume.
  brokers=$broker
  if [ "$IDENTITY" = volume ]; then brokers="$BROKERS None"; fi
  group=$({ instances group "broker=$brokers" group!=None && untagged group "broker=$brokers" group!=None && echo "$CLUSTER-$1"; } | first)
  template=$(or_skip 'Auto Scaling groups' group_template "$group")
  has_warnings=''
  review_template_version "$1" "$broker" "${template:-$CLUSTER-$1 \$Latest}"
  if [[ $template && $template != *Latest ]]; then
    latest=$(describe_template "${template%[[:space:]]*}" '$Latest' '[VersionNumber]')
    if [[ $has_warnings || $(describe_template $template '[VersionNumber]') != "$latest" ]]; then
      report_warning "the Auto Scaling group $group uses version ${template#*[[:space:]]} of its launch template, so a new version has no effect." \
        "Edit the group, and select the version Latest."
    fi
  fi
  has_warnings=${has_warnings:-$had_warnings}
}

# review_template_version DIRECTORY BROKER TEMPLATE_AND_VERSION
review_template_version() {
  local broker=$2 template=$3 row type profile groups tag id_tag broker_tag hop_limit tokens data place wanted
  local tags="TagSpecifications[?ResourceType=='instance'].Tags[] | [?Key=="
  row=$(describe_template $template "[LaunchTemplateName, LaunchTemplateData.[InstanceType, IamInstanceProfile.Name || IamInstanceProfile.Arn,
    join(',', SecurityGroupIds || NetworkInterfaces[0].Groups || ['None']), $tags'kafka-cluster'] | [0].Value, $tags'kafka-cluster-id'] | [0].Value,
    $tags'kafka-broker-id'] | [0].Value, MetadataOptions.HttpPutResponseHopLimit, MetadataOptions.HttpTokens, UserData]]" | tr '\n' '\t')
  if [ -z "$row" ]; then return; fi
  IFS=$'\t' read -r template type profile groups tag id_tag broker_tag hop_limit tokens data <<< "$row"
  place="in a new version of the launch template $template,"
  [ "$(decode_user_data <<< "$data" | tr -d '\r')" = "$(< "$1/user-data.yaml")" ] ||
    report_warning "$place paste ${self%/*}/$1/$USER_DATA_FILE. It has other user-data."
  if is_unreadable "$data"; then report_warning "$place paste ${self%/*}/$1/$USER_DATA_FILE again, and select $CHECKBOX. $UNREADABLE"; fi
  [ "$type" = "$(node "$broker" type)" ] || report_warning "$place select the instance type $(node "$broker" type), for which the heaps are sized."
  if has_shared_template; then broker_tag=$broker; fi
  [[ $tag = "$CLUSTER" && $id_tag = "${CLUSTER_ID:-None}" && $broker_tag = "$broker" ]] ||
    report_warning "$place add the tags of instances as in ${self%/*}/README.md, by which this script finds them."
  wanted=$(rendered_profile "$1")
  [[ -z $wanted || ${profile##*/} = "$wanted" ]] || report_warning "$place select $wanted as the instance profile."
  # Without a value, Amazon Linux 2023 gets 2 (EC2 API reference, RegisterImage: ImdsSupport).
  ((${hop_limit/None/2} <= $(rendered_hop_limit))) || report_warning "$place set the metadata response hop limit to $(rendered_hop_limit). $HOP_LIMIT_RISK"
  # Without a value, the account's default and then the AMI decide (Amazon EC2 user guide, "Order of precedence for instance metadata options").
  [ "$tokens" = required ] || report_warning "$place select the metadata version \"V2 only (token required)\". $TOKEN_RISK"
  # A single instance can get its security group at launch.
  if [[ $NEEDS_OWN_GROUP$(instances id group!=None) && $(missing_security_groups "$groups") ]]; then
    report_warning "$place select $(missing_security_groups "$groups") as a security group."
  fi
}

CHECKBOX='"User data has already been base64 encoded"'
UNREADABLE='Without that, the user-data is encoded twice, and cloud-init ignores it.'

# is_unreadable ENCODED_USER_DATA: where cloud-init removes a second encoding, it gives up at a line break (maybe_b64decode in its util.py).
is_unreadable() {
  is_encoded_twice "$1" && [[ -z $DECODES_USER_DATA || $(base64 --decode <<< "$1" | wc -l) -gt 0 ]]
}

ROLE_RISK="every container can use the instance role${AUTHORITY_PARAMETER:+, and read the key of the CA}"
HOP_LIMIT_RISK="With a higher one, $ROLE_RISK."
# The hop limit applies only to the request for a token (EC2 API reference, InstanceMetadataOptionsRequest).
TOKEN_RISK="If tokens are optional, $ROLE_RISK, whatever the hop limit."

# missing_security_groups GROUPS
missing_security_groups() { tr , '\n' <<< "${SECURITY_GROUPS:-${security_group:-kafka-$CLUSTER}}" | select_rows id all "id!=${1//,/ }" | xargs; }

review_group() {
  local row minimum maximum checks least most subnets distribution suspended brokers=$BROKERS size=1 wanted place="in the Auto Scaling group $1,"
  row=$(or_skip 'Auto Scaling groups' describe_group "$1" "[MinSize, MaxSize, HealthCheckType, InstanceMaintenancePolicy.MinHealthyPercentage,
    InstanceMaintenancePolicy.MaxHealthyPercentage, VPCZoneIdentifier || 'None', AvailabilityZoneDistribution.CapacityDistributionStrategy,
    to_string(SuspendedProcesses)]")
  if [ -z "$row" ]; then return; fi
  IFS=$'\t' read -r minimum maximum checks least most subnets distribution suspended <<< "$row"
  if [ "$IDENTITY" = volume ]; then size=$(nodes broker | grep -c .); else brokers="$(instances broker "group=$1") ${1#"$CLUSTER"-broker-}"; fi
  [ "$minimum $maximum" = "$size $size" ] || report_warning "$place the capacity is $minimum to $maximum. Set the minimum, desired and maximum capacity to $size."
  [[ ! $checks =~ ELB|LATTICE ]] || report_warning "$place use only EC2 health checks. A load balancer's check can terminate a broker that is starting."
  [[ $suspended = *AZRebalance* ]] || report_warning "$place suspend the process AZRebalance, which can terminate a healthy broker."
  wanted=$(((size - 1) * 100 / size))
  [ "$least $most" = "$wanted 100" ] || report_warning "$place set the instance maintenance policy \"Terminate and launch\", with $wanted% to 100%" \
    "healthy. A replacement must wait for its volume, one at a time. An AWS CLI from before 2024 cannot read this setting."
  if [[ $distribution != balanced-only && $distribution != None && $subnets = *,* ]] && has_shared_template; then
    report_warning "$place set the Availability Zone distribution \"Balanced only\". Otherwise a replacement can start in a zone without a free volume."
  fi
  review_subnets "$place" "$subnets" "$(nodes broker "broker=$brokers")"
}

# review_subnets PLACE SUBNETS BROKERS: a volume can be attached only in its own zone.
review_subnets() {
  local zones usable surplus lacking
  zones=$(nodes zone "broker=$3" zone!=-)
  if [[ -z $zones || $2 = None ]]; then return; fi
  usable=$(list_subnets "$cluster_vpc" id,zone "id=${2//,/ }" "zone=$zones")
  surplus=$(tr , '\n' <<< "$2" | select_rows id all "id!=$usable" | xargs)
  lacking=$(nodes zone "broker=$3" "zone!=$usable" | sort -u | xargs)
  if [ "$surplus" ]; then report_warning "$1 remove the subnet $surplus. It is outside $cluster_vpc or the brokers' zones, so an instance there cannot work."; fi
  if [ "$lacking" ]; then report_warning "$1 add a subnet in $lacking, such as $(choose_subnets "zone=$lacking")."; fi
}

# review_instance INSTANCE BROKER: BROKER is None until an instance of a shared launch template has attached a volume.
review_instance() {
  local encoded data vpc zone expected
  encoded=$(or_skip user-data print_marked_user_data "$1")
  # The last line tells empty user-data from a denied request.
  data=${encoded:+$(first <<< "$encoded" | decode_user_data && echo '#')}
  if is_unreadable "$(first <<< "$encoded")"; then
    report_error "$1 was launched without $CHECKBOX. $UNREADABLE"
    report_replacement "$1" "$2" keep
  else
    review_user_data "$1" "$2" "$data"
  fi
  review_role "$1" "$2" "$data"
  review_volume_tags "$1" "$2"
  read -r vpc zone <<< "$(instances vpc,zone "id=$1")"
  expected=$(node "$2" zone)
  if [[ $vpc != "$cluster_vpc" && $vpc != None ]] && ! resolves_host_names "$vpc"; then
    report_error "$1 is in $vpc, but the cluster's hosted zone is in $cluster_vpc. To move the whole cluster, set network.vpc and render. Otherwise:"
    report_replacement "$1" "$2" keep
    return
  fi
  if lacks_volume_in_zone "$1" "$2"; then
    report_error "$1 is in $zone, where no data volume is free for it."
    report_replacement "$1" "$2" keep
  elif [ "${expected:-$zone}" != "$zone" ]; then
    report_warning "$1 of broker $2 is in $zone, not in $expected, so one zone may hold several replicas. To move it:"
    report_replacement "$1" "$2" blank
  fi
  review_security_groups "$1"
}

lacks_volume_in_zone() {
  if [ "$2" = None ]; then
    [[ $(missing_brokers) && $(stray_instances) = *"$1"* ]]
  else
    [[ $CLAIMS && $(instances id "id=$1" disk=None "zone!=$(data_zone "$2")") ]]
  fi
}

# review_role INSTANCE BROKER USER_DATA: no repair needs a new instance, because the node retries its steps.
review_role() {
  local row profile hop_limit tokens wanted report=report_warning
  row=$(aws ec2 describe-instances --filters "Name=instance-id,Values=$1" Name=instance-state-name,Values=running \
    --query 'Reservations[].Instances[].[IamInstanceProfile.Arn, MetadataOptions.HttpPutResponseHopLimit, MetadataOptions.HttpTokens]')
  if [ -z "$row" ]; then return; fi
  read -r profile hop_limit tokens <<< "$row"
  [ "$tokens" != optional ] || report_warning "$1 does not require metadata tokens (IMDSv2). $TOKEN_RISK Run:" \
    "aws ec2 modify-instance-metadata-options --region $REGION --instance-id $1 --http-tokens required --http-endpoint enabled"
  ((${hop_limit/None/1} <= $(rendered_hop_limit))) || report_warning "$1 has a metadata hop limit above $(rendered_hop_limit). $HOP_LIMIT_RISK Run:" \
    "aws ec2 modify-instance-metadata-options --region $REGION --instance-id $1 --http-put-response-hop-limit $(rendered_hop_limit)"
  wanted=$(rendered_profile "$(node "${2/None/${BROKERS%% *}}" directory)")
  if [[ -z $wanted || ${profile##*/} = "$wanted" ]]; then return; fi
  if [ "$profile" != None ]; then
    report_warning "$1 has the instance profile ${profile##*/}. Unless its role has the policy in iam/, select $wanted under Actions, Security, Modify IAM role."
    return
  fi
  if needs_role_to_boot <<< "$3"; then report=report_error; fi
  $report "$1 has no IAM role. As an administrator, run:" \
    "aws ec2 associate-iam-instance-profile --region $REGION --instance-id $1 --iam-instance-profile Name=$wanted"
}

# Reads the instance's own user-data, which may be from before the profile needed a role.
needs_role_to_boot() {
  tr -d '\r' | decode_files |
    grep -E "^ *(STEPS='packages (bundle|.*(claim|route53)) |AUTHORITY_PARAMETER='|(image: |COMPOSE_IMAGE=).*[.]dkr[.-]ecr)" > /dev/null
}

# review_user_data INSTANCE BROKER USER_DATA
review_user_data() {
  local data=$3 actual broker=${2/None/${BROKERS%% *}} others
  if [ -z "$data" ]; then return; fi
  actual=$(user_data_broker <<< "$data")
  others=$(instances id "broker=$2" broker!=None "id!=$1" | xargs)
  if ! grep -aq '^# kafka-cloud-init: ' <<< "$data"; then
    report_warning "$1 does not have the rendered user-data. If its broker does not start:"
    report_replacement "$1" "$2" keep
  elif ! is_own_user_data <<< "$data"; then
    report_error "$1 has the user-data of another cluster."
    report_replacement "$1" "$2" blank
  elif [[ $actual && $2 != None && $actual != "$2" && $others ]]; then
    report_error "$1 has the user-data of broker $actual, but the tag of broker $2. Run: $(tagging_command "$actual" "$1" "$(instances disk "id=$1")")"
  elif [[ $actual && $2 != None && $actual != "$2" ]]; then
    report_error "$1 should be broker $2, but has the user-data of broker $actual, and runs as that broker. A new template version does not change it."
    report_replacement "$1" "$2" blank
  elif [[ $others && $(instances launched,id "broker=$2" | sort | first) != *"$1" ]]; then
    report_error "$1 has the user-data and the tag of broker $2, and $others has that tag too. If $1 is the surplus instance:"
    report_termination "$1" blank
    report_repair "Launch each missing broker from its own launch template."
  elif [[ $data = *', launch '* ]] && ! is_user_data_current "$broker" "$(instances type "id=$1")" <<< "$data"; then
    report_warning "$1 has the user-data of an earlier render. To replace it and keep its data, run: $self roll"
  fi
}

print_marked_user_data() { encoded_user_data "$1" && echo '#'; }

# A launch template tags the volume that it creates only if its tags also apply to volumes.
review_volume_tags() {
  local disk
  disk=$(instances disk "id=$1" "disk!=None $(all_volumes id)")
  if [[ -z $disk || $CLAIMS ]]; then return; fi
  # check_unlisted_volumes reports a volume that is deleted with its instance.
  disk=$(aws ec2 describe-volumes --filters "Name=volume-id,Values=$disk" --query 'Volumes[?!(Attachments[0].DeleteOnTermination)].[VolumeId]')
  if [ "$disk" ]; then report_error "the data volume $disk lacks its tags, so it would be neither backed up nor reused. Run: $(tagging_command "$2" "$1" "$disk")"; fi
}

# A security group of the user's own can do the same job, so that is only a warning.
review_security_groups() {
  local groups missing own port=${BOOTSTRAP_SERVERS##*:} report=report_error
  local admits="IpPermissions[?IpProtocol == '-1' || (FromPort <= \`$port\` && ToPort >= \`$port\`)]"
  groups=$(instances security_groups "id=$1" security_groups!=None)
  missing=$(missing_security_groups "$groups")
  if [ -z "$missing" ]; then return; fi
  # A VPC's default group starts with a rule that admits only its members (Amazon VPC user guide, "Default security groups").
  own=${groups:+$(aws ec2 describe-security-groups --group-ids ${groups//,/ } \
    --query "SecurityGroups[?$admits.IpRanges[] || (GroupName != 'default' ${RULES:+&& $admits})].[GroupId]")}
  if [ "$own" ]; then report=report_warning; fi
  $report "$1 lacks the security group $missing. Run:" \
    "aws ec2 modify-instance-attribute --region $REGION --instance-id $1 --groups" ${groups//,/ } "${missing/#kafka-*/$NEW_SECURITY_GROUP}"
}

# report_replacement INSTANCE BROKER VOLUME: VOLUME is `keep`, or `blank` if the broker cannot use the volume that this instance has created.
report_replacement() {
  local subnet
  report_repair "Fix any warning above about its launch template or group."
  report_termination "$1" "$3"
  if [ "$(instances id "id=$1" group!=None)" ]; then
    report_repair "Wait for its Auto Scaling group to launch a new instance."
  elif [[ $3 = keep || $CLAIMS ]]; then
    report_repair "Launch a new instance with the same data volume: $self launch"
  else
    subnet=$(choose_subnets "broker=$2")
    report_repair "Launch a new instance in $subnet, from the latest version of $CLUSTER-$(node "$2" directory). It creates a blank volume."
  fi
}

# report_termination INSTANCE VOLUME
report_termination() {
  local disk
  disk=$(instances disk "id=$1" disk!=None)
  report_repair "If clients use the cluster, make sure that all other brokers are in sync. Terminate the instance:" \
    "aws ec2 terminate-instances --region $REGION --instance-ids $1"
  if [[ $2 = keep || $CLAIMS || -z $disk ]]; then return; fi
  report_repair "Set its data volume aside, and delete it once you know that no records are missing:" \
    "aws ec2 delete-tags --region $REGION --resources $disk --tags Key=kafka-broker-id Key=kafka-backup"
}

# Prints the instances that have no data volume, and are in a zone where no broker lacks an instance.
stray_instances() {
  local broker zones=''
  for broker in $(missing_brokers); do zones="$zones $(data_zone "$broker")"; done
  instances id broker=None disk=None "zone!=$zones"
}
