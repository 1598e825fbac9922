#!/bin/bash
## status
##   Print one line for each broker, any problems and what to do about them, and the age of the newest backup.
run_status() {
  local broker running instance problems=''
  load_resources
  if [ "$(instances id stopped=yes)" ]; then instances broker,id,state && check_not_stopped; fi
  running=$(instances id state=running "broker=$BROKERS")
  if [ "$running" ] && has_agent $running; then all_online=yes; fi
  create_reply_key
  # The first node also checks the cluster as a whole.
  for instance in $running; do
    time_limit=$(at_most 240) call_node "$instance" report_status "$(instances broker "id=$instance")" "${running##"$instance"*}" \
      > "$scratch/$instance.status" 2> "$scratch/$instance.error" || echo 'no answer' > "$scratch/$instance.status" &
  done
  wait
  for broker in $BROKERS; do print_broker "$broker" || problems=yes; done
#if volume-identity
  if [ "$(instances id broker=None)" ]; then
    instances id,zone,state broker=None | print_rows '%s in %s is %s, and has not attached a data volume yet'
    report_boot_errors
  fi
#endif
  check_no_pending_restore
#if client-users
  print_expiry $(cut -d ' ' -f 1 <<< "$CLIENT_USERS")
#endif
#if has-backup
  print_backup_age
#endif
#if IMAGE_NAMES
  print_image_age
#endif
  if [ "$problems" ]; then return 1; fi
  problems=$(sed -n 's/^cluster: //p' "$scratch/$(first <<< "$running").status")
  [ -z "$problems" ] || fail "$problems"
  echo healthy
}

# Fails if the broker has a problem.
print_broker() {
  local instance state zone report advice='' line
  read -r instance state zone <<< "$(instances id,state,zone "broker=$1" | first)"
  report=${state:-no instance}
#if volume-identity
  if [ -z "$state" ] && [ "$(instances id broker=None "zone=$(node "$1" zone)")" ]; then report=booting; fi
#endif
  if [ "$state" = running ]; then report=$(grep -v '^cluster: ' "$scratch/$instance.status"); fi
  echo "$1 $(node "$1" host) $instance $(first <<< "$report")"
  case $(first <<< "$report") in
    'no instance')
#if own-group
      advice="Check the activity history of your Auto Scaling group. To create the group, see ${self%/*}/README.md"
#else
      advice="Run $self launch"
#endif
      ;;
#if volume-identity
    booting) advice="Wait until an instance in its zone attaches the data volume" ;;
#endif
    stopped) advice="Run $self start" ;;
    'no answer')
      advice="Neither Systems Manager nor SSH can reach it: $(tail -n 1 "$scratch/$instance.error")"
      # Do not suggest `replace` after a permission or throttling error, which says nothing about the broker.
      [[ $advice =~ AccessDenied|Throttling|RequestLimit ]] || advice="$advice. $(unreachable_advice "$1" "$instance")"
      ;;
    'not up, '*)
      advice="Run $self shell $1 sudo kafka-node status"
      [ "$(volumes id "broker=$1")" ] || advice="No data volume found. Run $self replace $1"
      line=$(volumes zone "broker=$1" "zone!=$zone" | first)
      if [ "$line" ]; then advice="The instance is in $zone, but its data volume is in $line. Run $self replace $1"; fi
      ;;
    *' volume 9'?% | *' volume 100%') advice="The data volume is nearly full. Increase data.volume.size, render, and run $self launch" ;;
    *'not renewed, '*) advice="Run $self shell $1 sudo kafka-node status" ;;
    up,*) ;;
    *) advice="Wait for the instance to change its state" ;;
  esac
  report=$(sed 1d <<< "$report")
  # A problem that all brokers report is printed once.
  grep . <<< "$report" | while read -r line; do log_once "  $line" 2>&1; done
  line=$(stuck_volume_advice "$1")
  if [ "$line$advice" ]; then echo "  ${line:-$advice}"; fi
  [ -z "$report$advice" ]
}

# unreachable_advice BROKER INSTANCE: an instance without a role may be healthy, and a replacement would be just as unreachable.
unreachable_advice() {
  if [ "$(aws ec2 describe-instances --instance-ids "$2" --query 'Reservations[].Instances[].[IamInstanceProfile.Arn]')" = None ]; then
    echo "It has no IAM role: attach one that allows Systems Manager, or open port 22. If it was reachable before, run $self replace $1"
  else
    echo "Unless it is still booting, run $self replace $1"
  fi
}
#if has-backup

# Prints the age of the newest backup. Succeeds even if the snapshots cannot be listed.
print_backup_age() {
  local time untagged
  untagged=$(volumes broker "backup!=$BACKUP_TAG" | xargs)
  if [ "$untagged" ]; then echo "Warning: broker ${untagged// /, } is not being backed up. Run $self launch."; fi
  time=$(load_backups && list_backups time missing=- kind=daily | tail -n 1) || return 0
  if [ -z "$time" ]; then echo "Newest backup: none yet" && return; fi
  echo "Newest backup: $time UTC, $(hours_since "$time") hours ago"
  if (($(hours_since "$time") > 48)); then echo "Warning: backups should be daily. Check the policy in Data Lifecycle Manager."; fi
}
#endif
#if IMAGE_NAMES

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
#endif
