# The command `status`.
## status
##   Print one line for each broker, any problems and what to do about them, and the age of the newest backup.
run_status() {
  local broker running instance suspended group problems=''
  load_resources
  if [ "$(instances id stopped=yes)" ]; then instances broker,id,state && check_not_stopped; fi
  if [ "$(missing_brokers)" ]; then load_untagged; fi
  load_former_instances
  running=$(instances id state=running "broker=$BROKERS")
  if [ "$running" ] && has_agent $running; then all_online=yes; fi
  create_reply_key
  # The first node also checks the cluster as a whole.
  for instance in $running; do
    time_limit=$(at_most 240) call_node "$instance" report_status "$(instances broker "id=$instance")" "${running##"$instance"*}" \
      $(fix_markers) > "$scratch/$instance.status" 2> "$scratch/$instance.error" || echo 'no answer' > "$scratch/$instance.status" &
  done
  wait
  for broker in $BROKERS; do print_broker "$broker" || problems=yes; done
  advise_on_full_volumes
  advise_on_blocked_clients
  warn_of_missing_fixes
  warn_of_groups
  print_unclaimed_instances
  if [ "$UNTAGGED" ]; then report_untagged 2>&1; fi
  advise_on_cluster_id
  report_launch_errors
  suspended=$(suspended_groups)
  for group in $suspended; do
    echo "The Auto Scaling group $group is suspended, so it would not replace a failed instance. To resume it, run $self start"
    problems=yes
  done
  check_no_pending_restore
  if [ "$running" ] && has_only_prepared_here; then log "Warning: the launch is not finished${ALARMS:+, so there are no alarms}. Run $self prepare again."; fi
  print_expiry $(client_users user)
  if [ "$BACKUP_TAG" ]; then print_backup_status; fi
  if [ "$IMAGE_NAMES" ]; then print_image_age; fi
  if [ "$problems" ]; then return 1; fi
  problems=$(sed -n 's/^cluster: //p' "$scratch/$(first <<< "$running").status")
  [ -z "$problems" ] || fail "$problems"
  echo healthy
  sed -n 's/^note: /Note: /p' "$scratch/$(first <<< "$running").status" >&2
  print_pending_finalization "$(first <<< "$running")"
}

# print_pending_finalization INSTANCE: the user finalizes a KRaft upgrade on a node, so only Kafka knows whether that is done.
print_pending_finalization() {
  local supported finalized
  is_stage 'done' || return 0
  if [[ $REQUIRES = */protocol:* ]]; then
    log "Note: the upgrade is not finalized. When you no longer need to downgrade, remove inter.broker.protocol.version from the profile," \
      "render, and run $self roll."
  elif [ "$FINALIZATION" ]; then
    read -r supported finalized <<< "$(call_node "$1" print_metadata_versions 2> /dev/null)"
    if [[ $finalized != "$supported" && "$FINALIZATION " = *" $supported "* ]]; then
      log "Note: the upgrade from Kafka $finalized is not finalized. To finalize it, which cannot be undone, run on one node: $FINALIZATION"
    elif [[ -z $finalized && $STAGE_NAME = upgrade-release ]]; then
      log "Note: could not check whether the upgrade is finalized. To finalize it, which cannot be undone, run on one node: $FINALIZATION"
    fi
  fi
}

# Fails if the broker has a problem.
print_broker() {
  local instance state report advice line
  read -r instance state <<< "$(instances id,state "broker=$1" | first)"
  report=${state:-no instance}
  if [ -z "$state" ] && [ "$(instances id broker=None "zone=$(data_zone "$1")" "id!=$(former_instances id)")" ]; then report=booting; fi
  if [ "$state" = running ]; then report=$(grep -vE '^(cluster|lacks|note): ' "$scratch/$instance.status"); fi
  echo "$1 $(node "$1" host) $instance $(first <<< "$report")"
  advice=$(stuck_volume_advice "$1")
  if [ -z "$advice" ]; then advice=$(advise "$1" "$instance" "$report"); fi
  exit_if_signed_out
  report=$(sed 1d <<< "$report")
  # A problem that all brokers report is printed once.
  grep . <<< "$report" | while read -r line; do log_once "  $line" 2>&1; done
  if [ "$advice" ]; then awk '{print "  " $0}' <<< "$advice"; fi
  [ -z "$report$advice" ]
}

warn_of_missing_fixes() {
  local marker risk broker instance brokers
  while read -r marker risk; do
    brokers=$(instances broker,id state=running | while read -r broker instance; do
      if grep -qsxF "lacks: $marker" "$scratch/$instance.status"; then echo "$broker"; fi
    done | sort -n | xargs)
    if [ "$brokers" ]; then
      log "Warning: broker ${brokers// /, } lacks a fix, without which $risk. Run $self roll."
    fi
  done <<< "$NODE_FIXES"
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

# advise BROKER INSTANCE REPORT: prints what to do. It suggests `replace` only for a broker that is known to be down.
advise() {
  local summary zone container
  summary=$(first <<< "$3")
  zone=$(instances zone "id=$2" "zone!=$(data_zone "$1")")
  if [[ $summary != up,* && $zone && $(volumes id "broker=$1" instance=None) && $(instances id "id=$2" disk=None) ]]; then
    echo "The instance is in $zone, but its data volume is in $(data_zone "$1"). $(advise_on_replacement "$1")"
    return
  fi
  if [[ $summary != up,* && $(restore_volumes id "broker=$1" role=new) && -z $(volumes id "broker=$1") ]]; then
    echo "It waits for its restored volume, which $self restore gives it in turn. Do not tag or attach the volume yourself"
    return
  fi
  if advise_on_disks "$1" "$3"; then return; fi
  case $summary in
    'no instance') advise_on_missing_instance "$1" ;;
    'no answer') advise_on_unreachable_instance "$1" "$2" ;;
    stopped) echo "Run $self start" ;;
    pending | *', still booting'*) echo "It is still booting, which takes several minutes. Wait, then run $self status again" ;;
    booting | 'not up, '*)
      if [ -z "$(volumes id "broker=$1")" ]; then
        echo "No data volume found. $(advise_on_lost_volume "$1")"
      elif [ "$2" ]; then
        echo "Run $self shell $1 sudo kafka-node status"
      else
        echo "Wait until an instance in its zone attaches the data volume, then run $self status again"
      fi
      ;;
    *'not renewed, '*) echo "Run $self shell $1 sudo kafka-node status" ;;
    up,*)
      container=$(sed -n 's/^container \([^ ]*\) is not up: .*/\1/p' <<< "$3" | first)
      if grep -q '^step .* failed' <<< "$3"; then container=boot; fi
      if [ "$container" ]; then echo "For details, run $self logs $1 $container"; fi
      ;;
    *) echo "Wait for the instance to change its state" ;;
  esac
}

registered_brokers() { grep -hs '^up, sees ' "$scratch"/*.status | sed 's/^up, sees //; s/,.*//' | xargs || true; }

# advise_on_replacement BROKER
advise_on_replacement() {
  local others
  others=$(nodes broker "broker!=$1 $(registered_brokers)" | xargs)
  if [ -z "$others" ]; then
    echo "Run $self replace $1"
  elif [ "$(registered_brokers)" ]; then
    echo "No node sees broker ${others// /, } either, so replace would only wait. See \"A lost majority\" in docs/recover.md"
  else
    echo "No node reports on the other brokers. If your clients fail, see \"A lost majority\" in docs/recover.md. Otherwise run $self replace $1"
  fi
}

# advise_on_lost_volume BROKER
advise_on_lost_volume() {
  if [[ $(brokers_without_volume) = *' '* ]]; then
    echo "Another broker has none either. See \"Two volumes are lost\" in docs/recover.md"
  else
    echo "Run $self replace $1"
  fi
}

# Prints the Availability Zone that the broker's instance must be in, if it is known.
data_zone() { { volumes zone "broker=$1" && node "$1" zone; } | first; }

# advise_on_disks BROKER REPORT: fails if no disk is full.
advise_on_disks() {
  local status=1 root_is_full='^/ (or .* )?is (full|[0-9]+% used)'
  if [[ $(first <<< "$2") =~ $DATA_IS_FULL ]]; then
    echo "The data volume is nearly full. Increase data.volume.size, render, and run $self launch"
    # Nodes from earlier versions of this program report "/ or /data is full" for either volume.
    status=0 root_is_full='^/ is (full|[0-9]+% used)'
  fi
  grep -qE "$root_is_full" <<< "$2" || return $status
  echo "The root volume is nearly full. To delete unused images, run $self shell $1 sudo docker image prune -af"
}

advise_on_missing_instance() {
  if [ "$(untagged id "broker=$1 None")" ]; then
    echo "Its instance lacks the cluster's tags. Add them as shown below"
  elif [ "$(former_instances id "broker=$1")" ]; then
    echo "Its instance has no usable data volume, as shown below"
  elif [ "$(stray_instances)" ]; then
    echo "It needs an instance in $(data_zone "$1"). Terminate the instance that is in the wrong zone, as shown below"
  elif [ "$NEEDS_OWN_GROUP" ]; then
    echo "Check the capacity and the activity history of your Auto Scaling group. If there is no group yet, run $self launch"
  else
    echo "Run $self launch"
  fi
}

# advise_on_unreachable_instance BROKER INSTANCE: Kafka does not depend on Systems Manager or SSH, so the broker may be healthy.
advise_on_unreachable_instance() {
  local error registered checks
  error=$(tail -n 1 "$scratch/$2.error")
  echo "Neither Systems Manager nor SSH can reach it: $error"
  registered=$(registered_brokers)
  if [[ $error =~ AccessDenied|Throttling|RequestLimit ]]; then
    echo "AWS refused the request, which says nothing about the broker. Fix that error, then run $self status again"
    return
  elif [[ " $registered " = *" $1 "* ]]; then
    echo "Another broker reports that it is up, so leave it running. $(advise_on_access "$2")"
    return
  fi
  # EC2 API reference, InstanceStatusSummary.
  checks=$(aws ec2 describe-instance-status --instance-ids "$2" \
    --query 'InstanceStatuses[].[InstanceStatus.Status, SystemStatus.Status]') || checks=unknown
  if [[ $checks = *impaired* ]]; then
    echo "It fails EC2's status checks. $(advise_on_replacement "$1")"
  elif [[ $checks = *initializing* ]]; then
    echo "It is still booting, which takes several minutes. Wait, then run $self status again"
  elif [ -z "$registered" ]; then
    echo "Kafka may be healthy, so leave it running. $(advise_on_access "$2")"
  elif is_new "$2"; then
    print_boot_error "$2"
    echo "The other brokers do not see it. It started recently, and may still be booting. $(advise_on_access "$2")"
  else
    echo "The other brokers do not see it, so it is down. $(advise_on_replacement "$1")"
  fi
}

advise_on_access() {
  if [ "$(aws ec2 describe-instances --instance-ids "$1" --query 'Reservations[].Instances[].[IamInstanceProfile.Arn]')" = None ]; then
    echo "It has no IAM role: attach one that allows Systems Manager, or open port 22. Then run $self status again"
  else
    echo "Check that its IAM role allows Systems Manager and that it has outbound internet access. Then run $self status again"
  fi
}

# Prints the instances that have no data volume, and are in a zone where no broker lacks an instance.
stray_instances() {
  local broker zones=''
  for broker in $(missing_brokers); do zones="$zones $(data_zone "$broker")"; done
  instances id broker=None disk=None "zone!=$zones"
}

# An instance has no broker ID until it has attached a data volume.
print_unclaimed_instances() {
  local instance zone state
  advise_on_former_instances
  instances id,zone,state broker=None "id!=$(former_instances id)" | while read -r instance zone state; do
    echo "$instance in $zone is $state, and has not attached a data volume yet"
    print_boot_error "$instance" | sed 's/^/  /'
    if grep -qx "$instance" <<< "$(stray_instances)"; then
      echo "  No data volume in $zone needs an instance. Check that the Auto Scaling group has a subnet in each volume's zone, then run:" \
        "aws ec2 terminate-instances --region $REGION --instance-ids $instance"
    fi
  done
}

# Reports if a newer AMI has been available for at least 30 days. AMIs published on the same day count as one version.
print_image_age() {
  local images columns='created id owner' created image owner newer
  images=$(aws ec2 describe-images --include-deprecated --filters "Name=name,Values=$IMAGE_NAMES" \
    --query 'Images[].[CreationDate, ImageId, OwnerId]' 2> /dev/null | sort) || return 0
  read -r created image owner <<< "$(select_rows "$columns" all "id=$(instances image)" <<< "$images")"
  newer=$(select_rows "$columns" created "owner=$owner" <<< "$images" | awk -v day="${created%T*}" 'substr($0, 1, 10) > day' | first)
  if [ "$newer" ] && (($(hours_since "$newer") >= 30 * 24)); then
    echo "A newer AMI than $image has been available since ${newer%T*}. To move to the latest one, run $self roll --new-image."
  fi
}
