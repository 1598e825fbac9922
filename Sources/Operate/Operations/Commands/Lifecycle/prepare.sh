# The command `prepare`.
## prepare [--dry-run] [--blank-volumes]
##   Create what pasted user-data needs, and print what to select in the EC2 console. It never creates or changes a launch template, Auto
##   Scaling group or instance. Run it again once the instances exist, to check your settings, and to add DNS records, backups and alarms.
##   --blank-volumes allows a blank volume for each broker whose data volume is lost.
run_prepare() {
  take_lock
  plan_launch_checks
  plan_preparation
  review_plan
  remember_identity
  save_remaining_volumes
  make_prerequisites
  make_volumes
  make_backup
  create_ca
  ensure_ca_key
  if [ "$held" ]; then create_held_volumes; fi
  load_resources
  update_backup_tags
  update_dns
  verify_preparation
  make_alarms
  check_backup_policy
  if [ "$INSTANCES" ]; then review_pasted_settings; fi
  if [ "$(missing_brokers)" ]; then
    print_console_choices
  elif [ "${has_mistakes-}" ]; then
    echo "The resources of $CLUSTER exist, but its next instance may fail. Fix the warnings above, and run $self prepare again."
  else
    echo "Prepared $CLUSTER. To check its brokers, run: $self status"
  fi
  print_required_access
}

plan_preparation() {
  check_volumes
  if [[ $INSTANCES && -z $CLAIMS ]]; then check_unlisted_volumes "$(instances id state=running | xargs)"; fi
  check_ca_exists
  plan_ca
  plan_ca_key
  plan_prerequisites
  plan_volumes
  plan_backup
  plan_backup_tags
  if is_launched; then plan_requirements; fi
  if [ "$INSTANCES" ]; then plan_dns ''; fi
  if [ -z "$(missing_brokers)" ]; then plan_alarms; fi
  # Exit now if a zone has no subnet.
  choose_subnets "broker=$(missing_brokers)" > /dev/null
}

verify_preparation() {
  if [ "$CLAIMS" ]; then verify have_data_volumes; fi
  verify have_rendered_size
  if [ -e bundle.sh ]; then verify is_bundle_uploaded; fi
  if ! is_launched; then return; fi
  remember "up $(present_brokers)"
  verify_volume_tags ''
}

have_data_volumes() {
  local missing
  missing=$(nodes broker "broker!=$(volumes broker)" | xargs)
  [ -z "$missing" ] || unmet "broker ${missing// /, } has no data volume"
}

# Warns about the mistakes in the console that would break a broker or its replacement.
review_pasted_settings() {
  local directory group
  for directory in $(nodes directory | uniq); do review_template "$directory"; done
  for group in $(instances group group!=None | sort -u); do review_group "$group"; done
}

# Sets `has_mistakes`.
report_mistake() { log "Warning: $*" && has_mistakes=yes; }

review_template() {
  local template row type profile groups tag data place wanted_type
  template=$(next_template "$(nodes broker "directory=$1" | first)")
  row=${template:+$(describe_template $template "[LaunchTemplateName, LaunchTemplateData.[InstanceType, IamInstanceProfile.Name || IamInstanceProfile.Arn,
    SecurityGroupIds[0] || NetworkInterfaces[0].Groups[0], TagSpecifications[].Tags[] | [?Key=='kafka-cluster'] | [0].Value, UserData]]" | tr '\n' ' ')}
  if [ -z "$row" ]; then return; fi
  read -r template type profile groups tag data <<< "$row"
  place="in a new version of the launch template $template," wanted_type=$(nodes type "directory=$1" | first)
  [ "$(decode_user_data <<< "$data" | tr -d '\r')" = "$(< "$1/user-data.yaml")" ] ||
    report_mistake "$place paste ${self%/*}/$1/$USER_DATA_FILE. It has other user-data."
  [ "$type" = "$wanted_type" ] || report_mistake "$place select the instance type $wanted_type, for which the heaps are sized."
  [ "$tag" = "$CLUSTER" ] || report_mistake "$place add the tags of instances, by which this script finds them."
  if [ "$profile" = None ] && grep -q '"IamInstanceProfile"' "$1/launch-template.json"; then report_mistake "$place select the instance profile."; fi
  # A single instance can get its security group at launch.
  if [[ $groups = None && $(instances id group!=None) ]]; then report_mistake "$place select the security group."; fi
}

review_group() {
  local row minimum maximum checks suspended size=1 place="in the Auto Scaling group $1,"
  row=$(describe_group "$1" '[MinSize, MaxSize, HealthCheckType, to_string(SuspendedProcesses)]')
  if [ -z "$row" ]; then return; fi
  read -r minimum maximum checks suspended <<< "$row"
  if [ "$IDENTITY" = volume ]; then size=$(nodes broker | grep -c .); fi
  [ "$minimum $maximum" = "$size $size" ] || report_mistake "$place the capacity is $minimum to $maximum. Set the minimum, desired and maximum capacity to $size."
  [[ ! $checks =~ ELB|LATTICE ]] || report_mistake "$place use only EC2 health checks. A load balancer's check can terminate a broker that is starting."
  [[ $suspended = *AZRebalance* ]] || report_mistake "$place suspend the process AZRebalance, which can terminate a healthy broker."
}

print_console_choices() {
  local directory vpc subnets profile
  vpc=$(find_vpc)
  echo "Prepared $CLUSTER. In the EC2 console of $REGION, select these. ${self%/*}/README.md has the other settings."
  echo "  VPC: $vpc"
  echo "  Security groups: ${SECURITY_GROUPS:-$security_group (kafka-$CLUSTER)}"
  for directory in $(nodes directory "broker=$(missing_brokers)" | uniq); do
    subnets=$(choose_subnets "directory=$directory")
    profile=$(sed -n '/"IamInstanceProfile"/,/}/s/.*"Name": "\(.*\)".*/\1/p' "$directory/launch-template.json")
    echo "  Launch template $CLUSTER-$directory"
    echo "    User data: ${self%/*}/$directory/$USER_DATA_FILE"
    echo "    Instance profile: ${profile:-${SESSION_ROLE:-none}}"
    echo "    Subnets, for its instance or group: ${subnets//,/, }"
  done
  if [[ $USER_DATA_FILE = *base64 ]]; then echo 'Select "User data has already been base64 encoded".'; fi
  if [ "$(instances id broker=None)" ]; then echo "Some instances have not attached a data volume yet, which takes a few minutes."; fi
  echo "Once all instances run, run $self prepare again.${WRITES_DNS:+ The brokers wait for the DNS records that it then writes.}"
}

# The script changes neither a role nor a security group of the user's own.
print_required_access() {
  local source ports policy
  if [ "$SECURITY_GROUPS" ]; then
    echo "Your security groups ($SECURITY_GROUPS) must allow these inbound TCP ports:"
    grep . <<< "$INGRESS" | while read -r source ports; do
      source=${source/vpc/the VPC}
      echo "  ${ports// /, } from ${source/nodes/the nodes}"
    done
  fi
  for policy in ${INSTANCE_PROFILE:+iam/policy*.json iam/session.json}; do
    if [ ! -e "$policy" ]; then continue; fi
    echo "Add ${self%/*}/$policy to the role of your instance profile $INSTANCE_PROFILE, with $ACCOUNT in place of any" \
      "ACCOUNT${PRIVATE_ZONE:+, and $dns_zone in place of ZONE}."
  done
}
