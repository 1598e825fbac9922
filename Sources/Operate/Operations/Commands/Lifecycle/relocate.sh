# The command `relocate`.
## relocate BROKER,BROKER... [--dry-run] [--blank-volumes]
##   Move these brokers to their new zones in the profile. Each gets a blank volume and replicates from the other brokers, and its old
##   volume is kept. The old zone may be down. --blank-volumes confirms the blank volumes. If interrupted, run it again to resume.
run_relocate() {
  local moved=${1//,/ } broker old_volumes old_instances blank
  take_lock
  check_stage_prepared
  check_unambiguous
  for broker in $moved; do [ "$(node "$broker" zone)" ] || fail "broker $broker has no zone. Set nodes.zones and render again."; done
  [ "$(instances id "broker!=$moved None")" ] || fail "no other broker has an instance to replicate from. Run $self restore instead."
  check_zones "$(volumes broker,id,zone "broker!=$moved")"
  check_no_other_lost "$moved"
  old_volumes=$(in_old_zones volumes "$moved" | xargs)
  old_instances=$(instances_to_relocate "$moved" | xargs)
  blank=$(nodes broker "broker=$moved" "broker!=$(volumes broker "id!=$old_volumes")" | xargs)
  if [ "$blank$old_instances" ]; then
    check_relocation "$moved"
    check_successors "$moved"
    check_group_zones "$moved" own
  fi
  plan_set_aside "$old_volumes"
  for broker in $blank; do plan_step "Give broker $broker a blank volume in $(node "$broker" zone), and fill it from the other brokers."; done
  load_deployment
  check_ca_exists
  plan_ca
  plan_volume_release "$blank"
  # Neither CloudFormation nor Terraform can plan to change the zone of the old volumes.
  plan_step "Deploy the rendered files. That plan depends on the new volumes, so it is shown once the old ones are set aside."
  plan_action terminate "$old_instances" "Stop Kafka, and terminate $old_instances. The new instances start in the new zones."
  for broker in $(instances broker "id=$old_instances" broker!=None); do plan_successor "$broker"; done
  plan_dns "$(instances broker "id=$old_instances")"
  if [ "$blank" ]; then plan_question "Move broker ${blank// /, } without its data volume?" --blank-volumes; fi
  review_plan

  set_aside "$old_volumes" "$(now)"
  wait_until are_unlisted "$old_volumes"
  release_volumes
  create_volumes "$blank"
  # Deploy first, so that an Auto Scaling group launches the successor in the new zone.
  load_resources
  reopen_plan
  plan_deployment "$moved"
  load_resources
  review_plan
  apply "$moved"
  check_templates "$moved"
  check_group_zones "$moved"
  prepare_successors "$(instances broker "id=$old_instances")"
  terminate_relocated_instances "$moved" "$old_instances"
  if [ -z "$(instances id group!=None)" ]; then launch_instances "$moved"; fi
  log "Waiting for broker ${moved// /, } to start and replicate. This can take hours for large volumes."
  wait_healthy "If the broker is still replicating, run this command again to keep waiting; otherwise check $self status."
  verify_deployment
  verify_brokers "$moved"
  verify are_relocated "$moved"
  check_backup_policy
  for broker in $moved; do echo "Broker $broker is up in $(node "$broker" zone)."; done
  if [ "$old_volumes" ]; then echo "These volumes hold the previous data, and are billed until you delete them: $old_volumes"; fi
}

# in_old_zones TABLE BROKERS: prints these brokers' volumes or instances that are not in the profile's zones.
in_old_zones() {
  local broker
  for broker in $2; do "$1" id "broker=$broker" "zone!=$(node "$broker" zone)"; done
}

# With `identity: volume`, an instance whose volume is set aside may no longer be listed under its broker.
instances_to_relocate() {
  {
    in_old_zones instances "$1"
    instances id broker=None "id=$(restore_volumes instance "broker=$1")"
    instances id broker=None "zone!=$(nodes zone)"
  } | sort -u
}

are_relocated() {
  local ids
  ids=$({ in_old_zones volumes "$1" && instances_to_relocate "$1"; } | xargs)
  [ -z "$ids" ] || unmet "these resources are still in the old zone: $ids"
}

# check_relocation BROKERS: exits unless the other brokers have all records and a majority of the quorum.
check_relocation() {
  local voter instance problems
  voter=$(nodes broker "broker=$1" "broker=$VOTERS" | xargs)
  if [[ $voter = *' '* ]] || { [ "$voter" ] && (($(wc -w <<< "$VOTERS") < 3)); }; then
    fail "the quorum cannot spare the data of broker ${voter// /, }. Move one of at least three controller or ZooKeeper nodes at a time," \
      "or run $self restore."
  fi
  problems="no other broker is running"
  for instance in $(instances id state=running "broker!=$1 None"); do
    if problems=$(call_node "$instance" check_without_brokers "$1" "$voter" "$(node "$voter" host)" 2> "$scratch/error"); then break; fi
    problems="$instance is unreachable: $(tail -n 1 "$scratch/error")"
  done
  [ -z "$problems" ] || fail "broker ${1// /, } cannot move without its data volume yet: ${problems//$'\n'/; }. Check $self status."
}

# terminate_relocated_instances BROKERS PLANNED_INSTANCES
terminate_relocated_instances() {
  local instance ids launched
  ids=$({ instances_to_relocate "$1" && instances id "id=$2"; } | sort -u | xargs)
  if [ -z "$ids" ]; then return; fi
  launched=$(instances id "id=$ids" "id!=$2" group!=None | xargs)
  join_plan terminate "$launched" "Terminate $launched, which an Auto Scaling group launched in the old zone meanwhile."
  for instance in $ids; do
    time_limit=$(at_most 600) run_on_instance "$instance" 'sudo systemctl stop kafka-node' ||
      log "Could not stop Kafka on $instance. Terminating it without a controlled shutdown."
  done
  terminate_instances "$ids"
  wait_terminated "$ids"
  load_resources
}
