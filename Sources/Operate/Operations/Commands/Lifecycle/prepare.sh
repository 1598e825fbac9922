# The command `prepare`.
## prepare [--dry-run] [--blank-volumes]
##   Create what pasted user-data needs, and print what to select in the EC2 console. It never creates or changes a launch template, Auto
##   Scaling group or instance. Run it again once the instances exist, to check your settings, and to add DNS records, backups and alarms.
##   --blank-volumes allows a blank volume for each broker whose data volume is lost.
##   It finishes its work, and then exits with status 1 if an instance has another broker's user-data, is in a zone or VPC in which it
##   cannot work, or lacks its tags, its data volume's tags, its security group or a role that its boot needs. Other mistakes are warnings.
run_prepare() {
  take_lock
  load_untagged
  review_paste
  warn_of_groups
  plan_launch_checks
  plan_preparation
  review_plan
  remember_identity
  save_remaining_volumes
  make_prerequisites
  make_volumes
  make_backup
  ensure_ca_key
  if [ "$held" ]; then create_held_volumes; fi
  load_resources
  update_backup_tags
  update_dns
  verify_preparation
  make_alarms
  check_backup_policy
  print_mistakes
  [ "$has_errors" ] || print_next_step
  print_required_access
  [ -z "$has_errors" ] || fail "the resources of $CLUSTER exist, but its instances cannot work. Fix the errors above, and run $self prepare again."
}

print_next_step() {
  local returning='' new
  # The launch template of these brokers would create a blank volume.
  if [ -z "$CLAIMS" ]; then returning=$(nodes broker "broker=$(missing_brokers)" "broker=$(launched_brokers) $(all_volumes broker)" | xargs); fi
  new=$(nodes broker "broker=$(missing_brokers)" "broker!=$returning" | xargs)
  if [ "$new" ]; then print_console_choices "$new"; fi
  if [ "$returning" ]; then
    echo "Do not launch broker ${returning// /, } in the EC2 console: it has run before, and its launch template creates a blank data volume."
    volumes broker,id "broker=$returning" | awk '{print "  Broker " $1 " has the data volume " $2 "."}'
    echo "Run $self launch instead. It attaches a kept volume, and asks before it replaces a lost one."
  elif [ "$new" ]; then
    return
  elif [ "$has_warnings" ]; then
    echo "The resources of $CLUSTER exist, but its next instance may fail. Fix the warnings above, and run $self prepare again."
  else
    echo "Prepared $CLUSTER. To check its brokers, run: $self status"
  fi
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
  missing=$(brokers_without_volume)
  [ -z "$missing" ] || unmet "broker ${missing// /, } has no data volume"
}

# print_console_choices BROKERS
print_console_choices() {
  local directory vpc subnets zones profile doubtful target=instance
  if [ "$CLAIMS" ]; then target='instance or group'; fi
  vpc=$(find_vpc)
  echo "Prepared $CLUSTER. In the EC2 console of $REGION, select these. ${self%/*}/README.md has the other settings."
  echo "  VPC: $vpc"
  echo "  Security groups: ${SECURITY_GROUPS:-$security_group (kafka-$CLUSTER)}"
  for directory in $(nodes directory "broker=$1" | uniq); do
    subnets=$(choose_subnets "directory=$directory")
    zones=$(nodes zone "directory=$directory" zone!=- | awk '!seen[$0]++' | xargs)
    profile=$(rendered_profile "$directory")
    echo "  Launch template $CLUSTER-$directory"
    echo "    User data: ${self%/*}/$directory/$USER_DATA_FILE"
    echo "    Instance profile: ${profile:-${SESSION_ROLE:-none}}"
    echo "    Subnets, for its $target: ${subnets//,/, }"
    if [ "$zones" ]; then echo "    Their Availability Zones: ${zones// /, }"; fi
  done
  doubtful=$(nodes broker "broker=$1" "broker=$(doubtful_brokers)" | xargs)
  if [[ $doubtful && -z $CLAIMS ]]; then
    echo "Warning: broker ${doubtful// /, } may have run before, and its launch template creates a blank data volume. If it has, see docs/recover.md instead."
  fi
  if [[ $USER_DATA_FILE = *base64 ]]; then echo "Select $CHECKBOX."; fi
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
      source=${source/admitted/your applications}
      echo "  ${ports// /, } from ${source/nodes/the nodes}"
    done
  fi
  for policy in ${INSTANCE_PROFILE:+iam/policy*.json iam/session.json}; do
    if [ ! -e "$policy" ]; then continue; fi
    echo "Add ${self%/*}/$policy to the role of your instance profile $INSTANCE_PROFILE, with $ACCOUNT in place of any" \
      "ACCOUNT${PRIVATE_ZONE:+, and $dns_zone in place of ZONE}."
  done
}

# The instance of a broker that does not claim its volume belongs in no Auto Scaling group.
warn_of_groups() {
  local broker group
  if [ "$CLAIMS" ]; then return; fi
  instances broker,group group!=None broker!=None | while read -r broker group; do
    log "Warning: broker $broker is in the Auto Scaling group $group, and a replacement would not get its data volume." \
      "See \"Single instances in a group\" in docs/paste.md."
  done
}
