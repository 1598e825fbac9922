#!/bin/bash
## roll [--dry-run] [--new-image]
##   Apply the rendered changes by restarting or replacing one broker at a time. Brokers that are down go first, and the
##   quorum leader last. The roll stops at the first unhealthy broker; run it again to resume.
##   --dry-run prints the plan. --new-image also moves the brokers to the latest AMI.
run_roll() {
  local plan lost broker action replaced
#if latest-image
  if has_option --new-image; then new_image=yes; fi
#else
  if has_option --new-image; then usage_error "--new-image has no effect, because the profile sets instance.image."; fi
#endif
  if has_option --dry-run; then load_cluster; else take_lock; fi
  plan=$(plan_roll)
  if has_option --dry-run; then
#if cloudformation
    action=$(deployed_template)
    [ "$action" = "$(cat cloudformation.yaml)" ] || log "The stack $STACK would be deployed first."
#endif
#if stage
    is_stage 'done' || log "Stage: $STAGE_PURPOSE${STAGE_STEPS:+. Steps (phase, brokers, action):$'\n'$STAGE_STEPS}"
#endif
    echo "${plan:-All brokers are up to date.}"
#if topic-changes
    show_topic_changes
#endif
    return
  fi
  lost=$(lost_brokers)
  [ -z "$lost" ] || fail "no data volume found for broker ${lost// /, }. Run $self launch first."
  replaced=$(select_rows 'broker action' broker action=replace <<< "$plan")
  for broker in $(instances broker "broker=$replaced"); do
    [ "$(volumes id "broker=$broker")" ] || fail "no data volume found for broker $broker. Run $self replace $broker first."
    check_replaceable "$broker"
  done
  check_can_launch "$replaced"
  replaced=$(missing_brokers)
#if stage
  begin_stage
#endif
  apply
#if stage
  run_phase deployed
#endif
  # Plan again if `apply` has just launched instances for brokers that had none.
  if [ "$replaced" ]; then wait_until have_instances; plan=$(plan_roll); fi
#if topic-changes
  if [ "$plan" ]; then apply_topic_retention; fi
#endif
  set -- $plan
  while (($#)); do
    load_resources
    advice=$(rollback_advice "$1" "$2") "$2" "$1"
    [ "$2" != replace ] || runs_rendered_files "$1" ||
      fail "the new instance of broker $1 does not have the rendered user-data or AMI. Update your launch template, and point your" \
        "Auto Scaling group at the new version."
    shift 2
  done
  CALM=0 wait_healthy
#if stage
  finish_stage
#endif
  echo "All brokers are up to date."
#if topic-changes
  apply_topics
#endif
#if STAGE_NEXT
  log "The stage is complete. Next: $STAGE_NEXT"
#endif
}

rollback_advice() {
#if alters-quorum
  if ! is_stage 'done'; then
    echo "The stage stopped at broker $1. Check $self status, fix that broker, and run $self roll again."
    return
  fi
#endif
  local undo='revert the profile'
  if [ "$new_image" ]; then undo="set instance.image to $(instances image "broker=$1" | first) in the profile"; fi
  echo "The roll stopped at broker $1; check $self status. To go back, $undo, render, and run $self roll." \
    "Do this soon: until then, any replacement instance gets the new configuration."
}

# Prints "BROKER ACTION" for each broker that is out of date, in the order of the roll.
plan_roll() {
  local broker
  for broker in $BROKERS; do plan_broker "$broker"; done | sort -n | cut -d ' ' -f 2-
}

# Prints "RANK BROKER ACTION". The action is replace, restart or grant.
plan_broker() {
  local instance difference action='' files rank
  instance=$(instance "$1") || exit
  if [ -z "$instance" ]; then echo "0 $1 replace" && return; fi
  difference=$(instance_difference "$1" "$instance") || exit
  if [ "$difference" ]; then action=replace; fi
  wait_until read_node_files "$1" "$instance" "$action"
  # Put an unreachable instance first in the roll: after a failed roll, it may never respond.
  if [ -z "$files" ]; then echo "0 $1 replace" && return; fi
#if alters-quorum
  ! is_stage 'done' ||
#endif
  [ "$(sed 1,2d <<< "$files" | quorum)" = "$(quorum < "broker-$1/docker-compose.yml")" ] ||
    fail "roll cannot change the ZooKeeper servers or KRaft voters that broker $1 uses. Follow the steps that render printed" \
      "(docs/upgrade.md)."
  is_accepted "$1" docker-compose.yml "$(first <<< "$files")" || action=${action:-restart}
#if secured
  if [ -z "$action" ] && ! is_accepted "$1" acls "$(sed -n 2p <<< "$files")"; then
    # Restart for SASL/PLAIN, because brokers read PLAIN users only at startup.
    action=grant
    if [[ $CLIENT_MECHANISM = PLAIN && $(grep '^user ' <<< "$files") != "$(grep '^user ' acls)" ]]; then action=restart; fi
  fi
#endif
  if [ -z "$action" ]; then return; fi
  rank=$(call_node "$instance" roll_rank "$1") || fail "could not check whether broker $1 is up. Check $self status."
  echo "$rank $1 $action"
}

# is_accepted BROKER PART HASH: whether HASH counts as up to date. PART is `launch` or a file name.
is_accepted() { [[ " $ACCEPTED_HASHES " = *" $1:$2:$3 "* ]]; }

# instance_difference BROKER INSTANCE: prints how the instance differs from the rendered files, or nothing.
instance_difference() {
  local data image
  image=$(node "$1" image)
#if latest-image
  if [ "$new_image" ]; then image=$(resolve_image "$image") || exit; fi
#endif
  data=$(user_data "$2") || exit
  launch_difference "$1" "$(instances type "id=$2")" "$(instances image "id=$2")" "$image" <<< "$data"
}

# launch_difference BROKER TYPE IMAGE RENDERED_IMAGE: reads the user-data from standard input. Any AMI matches a parameter's latest one.
launch_difference() {
  if [ "$2" != "$(node "$1" type)" ]; then
    echo "has the instance type $2, not $(node "$1" type)"
  elif [[ $4 = ami-* && $3 != "$4" ]]; then
    echo "has the AMI $3, not $4"
  elif ! is_user_data_current "$1" "$2"; then
    echo "does not have the rendered user-data"
  fi
}

# is_user_data_current BROKER TYPE: reads the user-data from standard input.
is_user_data_current() {
  local data hash
  data=$(cat)
  hash=$(sed -n '2s/.*, launch \([0-9a-f]*\)$/\1/p' <<< "$data")
#if old-hashes
  if [ -z "$hash" ]; then
    # Older user-data has no hash. Hash the instance type and the user-data, excluding the files that a restart can update.
    hash=old-$({
      echo "$2"
      awk '/^- path: / {skip = $3 ~ /(docker-compose.yml|broker-[0-9]+.yml|acls)$/} /^[a-z]/ {skip = 0} !skip' <<< "$data"
    } | openssl sha256 -r | cut -c -8)
    if is_accepted "$1" launch none; then return; fi
  fi
#endif
  is_accepted "$1" launch "$hash"
}

# read_node_files BROKER INSTANCE ACTION: sets `files` to the output of describe_files. Waits for an unreachable node, unless it will be
# replaced anyway.
read_node_files() {
  local status=0
  files=$(call_node "$2" describe_files 2> "$scratch/error") || status=$?
  if [ $status = 0 ]; then return; fi
  if [ "$3" ] && [ $status != 254 ]; then files='' && return; fi
  reason="cannot read the configuration of broker $1: $(tail -n 1 "$scratch/error")"
  advice="If the instance is broken, run $self replace $1."
  if [ $status != 255 ] || has_option --dry-run; then fail "$reason. $advice"; fi
  return 1
}

# Prints the quorum settings without ports. Enabling security changes the controller port, which is not a change of voters.
quorum() { grep -E 'ZOOKEEPER_SERVERS|QUORUM_VOTERS' | sed 's/:[0-9]*//g'; }

restart() {
  wait_healthy "$1"
  log "Broker $1: restarting Kafka with the new compose file"
  update_files "$1" restart_kafka "$1" "$(at_most 900)"
  wait_healthy
}
#if secured

grant() {
  log "Broker $1: updating users and ACLs"
  update_files "$1" update_users
}
#endif

# update_files BROKER FUNCTION ARGUMENT...: see install_files. Only a restart gets the compose file.
update_files() {
  local instance
  instance=$(require_instance "$1")
  if [ "$2" = restart_kafka ]; then send_file "$instance" "broker-$1/docker-compose.yml"; fi
  if [ -e acls ]; then send_file "$instance" acls; fi
  time_limit=3600 call_node "$instance" install_files "${@:2}" ||
    fail "the update of broker $1 failed, so the roll stopped. Fix the error shown above, render, and run $self roll again."
}
