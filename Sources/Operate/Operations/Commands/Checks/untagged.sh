# Finds the cluster's instances that lack its tags.
UNTAGGED=''
untagged() { select_rows 'broker id disk group' "$@" <<< "$UNTAGGED"; }

# Sets UNTAGGED to the instances that have the cluster's name in their user-data, but that load_resources cannot find.
load_untagged() {
  local candidates instance rest data broker
  UNTAGGED=''
  if [ -z "$USES_AWS_CLI$PASTED" ]; then return; fi
  candidates=$(untagged_candidates | sort -u)
  if [ -z "$candidates" ]; then return; fi
  log "Looking for a copy of $CLUSTER that was launched from pasted user-data. This reads the user-data of these untagged instances," \
    "and stores none of it: $(select_rows id all <<< "$candidates" | xargs)"
  while read -r -u 3 instance rest; do
    data=$(or_skip 'untagged instances' or_empty NotFound user_data "$instance")
    is_own_user_data <<< "$data" || continue
    broker=$(user_data_broker <<< "$data")
    UNTAGGED+="${broker:-None} $instance $rest"$'\n'
  done 3<<< "$candidates"
}

# Prints "INSTANCE DISK GROUP" for the instances that have the cluster's name in a tag, or in the name of their launch template, Auto Scaling
# group or security group. While the first launch is incomplete, it adds the other instances in the brokers' zones.
untagged_candidates() {
  local columns='id zone disk second_disk template lacks_tag lacks_name group' listed templates zones
  local named="Tags[?Key=='kafka-cluster' && Value=='$CLUSTER']" tagged
  tagged="$named && Tags[?Key=='kafka-broker-id']"
  if [ "$IDENTITY" = volume ]; then tagged=$named; fi
  listed=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query "Reservations[].Instances[?!($tagged)][].[InstanceId, Placement.AvailabilityZone,
      BlockDeviceMappings[?DeviceName=='$DEVICE']|[0].Ebs.VolumeId, BlockDeviceMappings[1].Ebs.VolumeId, $(tag_query aws:ec2launchtemplate:id),
      !(Tags[?Key=='kafka-cluster']), !($named || SecurityGroups[?GroupName=='kafka-$CLUSTER']), $(tag_query aws:autoscaling:groupName)]" |
    select_rows "$columns" all "id!=$(instances id) $FOREIGN_INSTANCES") || exit
  if [ -z "$listed" ]; then return; fi
  templates=$(or_skip 'untagged instances' aws ec2 describe-launch-templates --query 'LaunchTemplates[].[LaunchTemplateId, LaunchTemplateName]' |
    select_rows 'id name' id "name=$(documented_names)") || exit
  select_rows "$columns" id,disk,group lacks_name=False <<< "$listed"
  select_rows "$columns" id,disk,group "template=$templates" <<< "$listed"
  select_rows "$columns" id,disk,group "group=$(documented_names)" <<< "$listed"
  if [ -z "$(nodes broker "broker=$(missing_brokers)" "broker!=$(launched_brokers)")" ]; then return; fi
  zones=$(nodes zone zone!=-)
  listed=$(select_rows "$columns" all lacks_tag=True ${zones:+"zone=$zones"} <<< "$listed")
  # In a large account, check only instances with a second volume.
  if (($(wc -l <<< "$listed") > 50)); then listed=$(select_rows "$columns" all second_disk!=None <<< "$listed"); fi
  select_rows "$columns" id,disk,group <<< "$listed"
}

# Only the instances of a shared launch template need no tag kafka-broker-id.
has_shared_template() { [[ $IDENTITY = volume && $BROKERS = *' '* ]]; }

# Prints the names that the cluster's README gives its launch templates and Auto Scaling groups.
documented_names() { nodes directory | uniq | sed "s/^/$CLUSTER-/"; }

# Asks before a second, empty cluster gets the host names of one that runs without its tags.
plan_beside_untagged() {
  if [ "$UNTAGGED" ]; then
    report_untagged
    plan_question "Launch a new, empty cluster?" none
  elif [ "$PASTED" ] && ! has_volumes_or_instances && ! is_launched; then
    log "No cluster $CLUSTER was found. If you launched it without cluster.sh, its instances may lack their tags."
    print_tagging_advice "BROKER INSTANCE VOLUME"
    plan_question "Launch a new, empty cluster?"
  fi
}

# The script terminates only instances with the cluster's tags, so these would keep running.
check_no_untagged() {
  load_untagged
  if [ -z "$UNTAGGED" ]; then return; fi
  report_untagged
  fail "nothing was deleted, because these instances would keep running: $(untagged id | xargs). If they are yours, tag them."
}

report_untagged() {
  log "These instances run cluster $CLUSTER but lack its tags: $(untagged id | xargs)"
  if [ "$(untagged id group!=None)" ]; then log "Their Auto Scaling group is $(untagged group group!=None | sort -u | xargs)."; fi
  print_tagging_advice "$(untagged broker,id,disk)"
}

# print_tagging_advice ROWS: a row is "BROKER INSTANCE VOLUME".
print_tagging_advice() {
  local broker instance volume
  log "If they are yours, add the tags to their launch template. Tag each instance and its data volume, then run this command again:"
  while read -r broker instance volume; do log "  $(tagging_command "$broker" "$instance" "$volume")"; done <<< "$1"
}

# tagging_command BROKER INSTANCE VOLUME: with `identity: volume`, a volume has its tags before any instance.
tagging_command() {
  local resources="$2 ${3#None}" broker_tag=" Key=kafka-broker-id,Value=${1/None/BROKER}"
  if [ "$IDENTITY" = volume ]; then resources=$2 broker_tag=" Key=kafka-broker-id,Value=$BROKERS"; fi
  if has_shared_template; then broker_tag=''; fi
  echo "aws ec2 create-tags --region $REGION --resources ${resources% } --tags" \
    "Key=kafka-cluster,Value=$CLUSTER$broker_tag${CLUSTER_ID:+ Key=kafka-cluster-id,Value=$CLUSTER_ID}"
}

# Reads the user-data from standard input.
user_data_broker() { LC_ALL=C sed -n 's/^# kafka-cloud-init: broker \([0-9]*\) of .*/\1/p' | first; }
