# Finds a cluster that was launched without its tags.
# Looks for the cluster's name in the user-data of untagged instances. A cluster launched from pasted user-data may have no tags, and
# `launch` would then create a second, empty cluster with the same host names.
check_untagged() {
  local listed candidates zones data instance matches=''
  # The history shows that any earlier cluster was launched with its tags.
  if [ -z "$USES_AWS_CLI$PASTED" ] || has_recorded_launch; then return; fi
  zones=$(nodes zone zone!=- | sort -u | paste -sd , -)
  listed=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running,stopping,stopped \
    ${zones:+"Name=availability-zone,Values=$zones"} \
    --query "Reservations[].Instances[?!(Tags[?Key=='kafka-cluster'])][].[InstanceId, BlockDeviceMappings[1].Ebs.VolumeId]")
  # In a large account, check only instances with a second volume.
  if (($(wc -l <<< "$listed") > 50)); then listed=$(select_rows 'id disk' all disk!=None <<< "$listed"); fi
  candidates=$(select_rows 'id disk' id <<< "$listed" | xargs)
  if [ "$candidates" ]; then
    log "Looking for a copy of $CLUSTER that was launched from pasted user-data. This reads the user-data of these untagged instances," \
      "and stores none of it: $candidates"
  fi
  for instance in $candidates; do
    data=$(or_empty UnauthorizedOperation user_data "$instance")
    if is_own_user_data <<< "$data"; then matches="$matches $instance"; fi
  done
  if [ "$matches" ]; then
    log "These instances run cluster $CLUSTER but lack its tags:$matches"
    print_tagging_advice
    plan_question "Launch a new, empty cluster?" none
  elif [ "$PASTED" ]; then
    log "No cluster $CLUSTER was found. If you launched it without cluster.sh, its instances may lack their tags."
    print_tagging_advice
    plan_question "Launch a new, empty cluster?"
  fi
}

print_tagging_advice() {
  log "Tag each instance and its data volume, then run this command again:"
  log "  aws ec2 create-tags --region $REGION --resources INSTANCE VOLUME --tags Key=kafka-cluster,Value=$CLUSTER" \
    "Key=kafka-broker-id,Value=BROKER${CLUSTER_ID:+ Key=kafka-cluster-id,Value=$CLUSTER_ID}"
}

# Reads the user-data from standard input.
is_own_user_data() { grep -E "^# kafka-cloud-init: .*broker.* of (cluster )?${CLUSTER}[,;] |^ *CLUSTER='?$CLUSTER'?$" > /dev/null; }
