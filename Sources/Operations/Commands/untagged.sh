#!/bin/bash
# Looks for the cluster's name in the user-data of untagged instances. A cluster launched from pasted user-data may have no tags, and
# `launch` would then create a second, empty cluster with the same host names.
check_untagged() {
  local listed data instance matches=''
  listed=$(aws ec2 describe-instances --filters Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query "Reservations[].Instances[?!(Tags[?Key=='kafka-cluster'])][].[InstanceId, BlockDeviceMappings[1].Ebs.VolumeId]")
  # In a large account, check only instances with a second volume.
  if (($(wc -l <<< "$listed") > 50)); then listed=$(select_rows 'id disk' all disk!=None <<< "$listed"); fi
  for instance in $(select_rows 'id disk' id <<< "$listed"); do
    data=$(or_empty UnauthorizedOperation user_data "$instance")
    if grep -qE "^# kafka-cloud-init: broker .* of (cluster )?$CLUSTER, |^ *CLUSTER='?$CLUSTER'?$" <<< "$data"; then
      matches="$matches $instance"
    fi
  done
#if PASTED
  [ "$matches" ] || log "No cluster $CLUSTER was found. If you launched it without cluster.sh, its instances may lack their tags."
#else
  if [ -z "$matches" ]; then return; fi
#endif
  [ -z "$matches" ] || log "These instances run cluster $CLUSTER but lack its tags:$matches"
  log "Tag each instance and its data volume, then run this command again:"
  log "  aws ec2 create-tags --region $REGION --resources INSTANCE VOLUME --tags Key=kafka-cluster,Value=$CLUSTER" \
    "Key=kafka-broker-id,Value=BROKER${CLUSTER_ID:+ Key=kafka-cluster-id,Value=$CLUSTER_ID}"
  confirm "Launch a new, empty cluster?"
}

user_data() {
  local data
  data=$(aws ec2 describe-instance-attribute --instance-id "$1" --attribute userData --query UserData.Value) || return
  decode_user_data <<< "$data"
}

decode_user_data() { base64 --decode 2> /dev/null | gzip -dcf 2> /dev/null | tr -d '\0' || true; }
