# The command `roll`.
## roll [--dry-run] [--new-image]
##   Deploy all that launch would, and restart or replace one broker at a time. Brokers that are down go first, and the
##   quorum leader last. The roll stops at the first unhealthy broker; run it again to resume.
##   It replaces each instance that lacks a fix that protects data, unless its address would change.
##   It first pulls any new container image on the running nodes, and restarts nothing if that fails. It only warns if a
##   new instance may succeed, because it gets other credentials, another proxy or another architecture.
##   It asks before it lets Kafka delete records, starts an upgrade, or revokes a user or ACL that the profile has dropped.
##   After an upgrade there is no way back, except to restore the snapshots that it takes first.
##   --dry-run prints one line "BROKER ACTION" for each outdated broker, and the plan on standard error. It exits with
##   status 1 if the roll would be refused.
##   --new-image also moves the brokers to the latest AMI.
run_roll() {
  local steps missing replaced broker action is_unbalanced=''
  if has_option --new-image; then
    [ "$IMAGES" ] || usage_error "--new-image has no effect, because the profile sets instance.image."
    new_image=yes
  fi
  take_lock
  is_dry_run || check_can_roll
  missing=$(missing_brokers)
  steps=$(order_brokers "$(nodes broker "broker!=$missing")")
  if is_dry_run; then print_actions "$missing" "$steps"; fi
  replaced=$(select_rows 'broker action' broker action=replace <<< "$steps")
  for broker in $replaced; do
    check_has_volume "$broker"
    check_replaceable "$broker"
  done
  check_successors "$missing $replaced"
  check_flush_is_chosen
  plan_stage
  plan_deployment "$BROKERS"
  plan_dns "$missing $replaced"
  plan_ca_key
  plan_brokers "$steps"
  plan_unfixed_brokers
  [[ $steps$missing || -s $scratch/unfixed ]] || plan_step "No broker needs a restart or a new instance."
  if [[ $missing$(select_rows 'broker action' broker action!=grant <<< "$steps") ]] && balances_leaders; then
    plan_step "At the end, return each partition to its preferred leader."
    is_unbalanced=yes
  fi
  plan_topic_changes
  plan_revocation
  plan_election_restarts
  if is_dry_run; then
    [[ $steps$missing$dropped_grants$alarm_action || -s $scratch/unfixed ]] || echo "All brokers are up to date."
    report_topics
  fi
  review_plan
  pull_images
  prepare_topics
  begin_stage
  apply "$BROKERS"
  ensure_ca_key
  pull_images deployed
  [ "$steps" ] || grow_file_systems
  run_phase deployed
  check_templates "$replaced"
  check_template_fixes "$(< "$scratch/fixed")"
  if [ "$missing" ]; then
    wait_until have_instances
    steps=$(order_new_instances "$missing" && echo "$steps")
  fi
  while read -r -u 3 broker action _; do
    if [ "$broker" ]; then roll_broker "$broker" "$action" "$(rollback_advice "$broker")"; fi
  done 3<<< "$steps"
  CALM=0 wait_for_brokers
  finish_stage
  verify_deployment
  verify_brokers "$BROKERS"
  end_unclean_elections
  revoke_dropped
  apply_topics
  if [ "$is_unbalanced" ]; then restore_leaders; fi
  make_alarms
  check_backup_policy
  report_fixes
  report_topics
  if [ "$STAGE_NEXT" ]; then log "The stage is complete. Next: $STAGE_NEXT"; fi
}

balances_leaders() { [[ $BROKERS = *' '* ]] && ! grep -qiE "KAFKA_AUTO_LEADER_REBALANCE_ENABLE: ['\"]?false" broker-*/docker-compose.yml; }

# A restarted broker leads nothing until Kafka's next check, which runs every five minutes (leader.imbalance.check.interval.seconds).
restore_leaders() {
  (time_limit=$(at_most 180) call_node "$(instances id state=running broker!=None | first)" elect_preferred_leaders) &> "$scratch/election" ||
    log "Note: the preferred leader election failed ($(grep -v $'^\tat ' "$scratch/election" | tail -n 1))." \
      "Kafka repeats it on its own, by default within five minutes."
}

# print_actions MISSING_BROKERS STEPS: scripts read these lines, so they come before any check that refuses the roll.
print_actions() {
  local broker
  for broker in $1; do echo "$broker replace"; done
  select_rows 'broker action' all <<< "$2"
  check_can_roll
}

# A roll changes a cluster that exists. Without instances, it only resumes the replacement of the last one.
check_can_roll() {
  local lost
  if [ -z "$INSTANCES" ]; then
    load_deployment
    if [ -z "$DATA_VOLUMES" ] || ! is_deployed; then
      fail "no cluster $CLUSTER is running in account $ACCOUNT, $REGION. Check your credentials. To create the cluster, run $self launch."
    fi
  fi
  lost=$(lost_brokers)
  [ -z "$lost" ] || fail "no data volume found for broker ${lost// /, }. Run $self launch first."
}

check_has_volume() { [ "$(volumes id "broker=$1")" ] || fail "no data volume found for broker $1. Run $self replace $1 first."; }

# plan_brokers STEPS
plan_brokers() {
  local broker action difference
  while read -r -u 3 broker action difference; do
    case $action in
      replace) plan_replacement "$broker" "The instance $difference." ;;
      restart) plan_step "Restart broker $broker on $(instance "$broker") with the new compose file." ;;
      grant) plan_step "Update the users and ACLs on broker $broker, without a restart." ;;
    esac
    if [ "$action" ]; then plan_node_acl_risks "$(instances id "broker=$broker" state=running)"; fi
    if [[ $action != replace && $action != restart ]]; then continue; fi
    plan_compose_changes "$broker"
    plan_flush "$broker"
    plan_pulls "$broker" "$action"
    if [[ $STAGE_NAME = add-nodes ]] && ! is_stage 'done'; then
      plan_step "Broker $broker goes down only after the copy. Topics with \`replicas: 1\` in the profile can be offline meanwhile."
      continue
    fi
    plan_outage "$broker"
  done 3<<< "$1"
}

# order_new_instances BROKERS: like order_brokers. An Auto Scaling group can launch an instance from the previous template just before the
# deployment.
order_new_instances() {
  local added broker instance
  added=$(order_brokers "$1") || exit
  for broker in $(select_rows 'broker action' broker action=replace <<< "$added"); do
    check_templates "$broker"
    check_template_fixes "$(grep -x "$broker" "$scratch/fixed")"
    instance=$(instance "$broker") || exit
    join_plan terminate "$instance" "Replace broker $broker: terminate its new instance $instance, which lacks the rendered files."
  done
  echo "$added"
}

# roll_broker BROKER ACTION ADVICE
roll_broker() {
  load_resources
  case $2 in
    replace)
      check_has_volume "$1"
      replace "$1" "$3" "$3"
      verify --advice "$3" runs_rendered_files "$1"
      if grep -qx "$1" "$scratch/fixed"; then verify --advice "$3" has_fixes "$1"; fi ;;
    restart)
      wait_for_others "$1" "$3"
      log "Broker $1: restarting Kafka with the new compose file"
      update_files "$1" restart_kafka "$1" "$(at_most 900)"
      wait_healthy "$3"
      verify --advice "$3" has_rendered_compose_file "$1" ;;
    grant)
      log "Broker $1: updating users and ACLs"
      update_files "$1" update_users ;;
  esac
}

has_rendered_compose_file() {
  local instance files
  instance=$(require_instance "$1") || exit
  files=$(call_node "$instance" describe_files) || unmet "cannot read the configuration of broker $1" || return
  is_compose_file_current "$1" "$(first <<< "$files")" || unmet "broker $1 does not have the rendered compose file"
}

rollback_advice() {
  if is_changing_quorum; then
    echo "The stage stopped at broker $1. Check $self status, fix that broker, and run $self roll again."
    return
  fi
  local undo='revert the profile'
  if [[ $STAGE_NAME = upgrade-release && $REQUIRES = *metadata:kraft* ]] && ! is_stage 'done'; then
    echo "The roll stopped at broker $1; check $self status. Fix that broker and run $self roll again, or see \"Abandon an upgrade\" in docs/upgrade.md."
    return
  fi
  if [ "$new_image" ]; then undo="set instance.image to $(instances image "broker=$1" | first) in the profile"; fi
  echo "The roll stopped at broker $1; check $self status. To go back, $undo, render, and run $self roll." \
    "Do this soon: until then, any replacement instance gets the new configuration."
}

# order_brokers BROKERS: prints "BROKER ACTION DIFFERENCE" for each that is out of date, in the order of the roll.
order_brokers() {
  local broker
  for broker in $1; do rank_broker "$broker"; done | sort -n | cut -d ' ' -f 2-
}

# Prints "RANK BROKER ACTION DIFFERENCE". The action is replace, restart or grant.
rank_broker() {
  local instance difference action='' files rank advice="If the instance is broken, run $self replace $1."
  instance=$(require_instance "$1") || exit
  difference=$(instance_difference "$1" "$instance") || exit
  if [ "$difference" ]; then action=replace; fi
  files=$(wait_until --advice "$advice" print_node_files "$1" "$instance" "$action" "$advice") || exit
  # Put an unreachable instance first in the roll: after a failed roll, it may never respond.
  if [ -z "$files" ]; then echo "0 $1 replace $difference" && return; fi
  check_same_quorum "$1" "$files"
  echo "$files" > "$scratch/report-$1"
  if [ -z "$action" ]; then difference=$(fix_difference "$1" "$files") || exit; fi
  if [ "$difference" ]; then action=replace; else withhold_flush "$1" "$files"; fi
  is_compose_file_current "$1" "$(first <<< "$files")" || action=${action:-restart}
  if [[ $SECURED && -z $action ]] && ! is_accepted "$1" acls "$(sed -n 2p <<< "$files")"; then
    # Restart for SASL/PLAIN, because brokers read PLAIN users only at startup.
    action=grant
    if [[ $CLIENT_MECHANISM = PLAIN && $(grep '^user ' <<< "$files") != "$(grep '^user ' acls)" ]]; then action=restart; fi
  fi
  if [ -z "$action" ]; then return; fi
  { rank=$(call_node "$instance" roll_rank "$1") && [[ $rank = [012] ]]; } || fail "could not check whether broker $1 is up. Check $self status."
  echo "$rank $1 $action $difference"
}

# print_node_files BROKER INSTANCE ACTION ADVICE: prints the output of describe_files. For an unreachable node, it prints nothing if the node
# will be replaced anyway, and is otherwise unmet.
print_node_files() {
  local status=0 files problem
  files=$(call_node "$2" describe_files $(fix_markers) 2> "$scratch/error") || status=$?
  if [ $status = 0 ] && [ "$files" ]; then echo "$files" && return; fi
  if [ "$3" ] && [ $status != 254 ]; then return; fi
  problem="cannot read the configuration of broker $1: $(tail -n 1 "$scratch/error")"
  if [ $status != 255 ] || is_dry_run; then fail "$problem. $4"; fi
  unmet "$problem"
}

# check_same_quorum BROKER FILES: only a stage may change the quorum.
check_same_quorum() {
  if is_changing_quorum; then return; fi
  [ "$(sed 1,2d <<< "$2" | quorum)" = "$(quorum < "broker-$1/docker-compose.yml")" ] ||
    fail "roll cannot change the ZooKeeper servers or KRaft voters that broker $1 uses. Follow the steps that render printed" \
      "(docs/old-releases.md)."
}

# Prints the quorum settings without ports, which `security` changes. A sole voter may change its host name, because no other voter uses it.
quorum() { grep -E 'ZOOKEEPER_SERVERS|QUORUM_VOTERS' | sed 's/:[0-9]*//g; /,/!s/@.*//'; }

# update_files BROKER FUNCTION ARGUMENT...: see install_files. Only a restart gets the compose file.
update_files() {
  local instance
  instance=$(require_instance "$1")
  if [ "$2" = restart_kafka ]; then send_file "$instance" "$(compose_file "$1")"; fi
  if [ -e acls ]; then send_file "$instance" acls; fi
  time_limit=3600 call_node "$instance" install_files "${@:2}" ||
    fail "the update of broker $1 failed, so the roll stopped. Fix the error shown above, render, and run $self roll again."
}
