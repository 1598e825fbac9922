#!/bin/bash
## stop
##   Stop Kafka and the instances, to save money. Data volumes, private addresses and host names are kept.
run_stop() {
  local ids unsafe
  take_lock
  ids=$(instances id)
  [ "$ids" ] || fail "$CLUSTER has no instances."
  unsafe=$(instances id disk=None "id!=$(volumes instance)" | xargs)
  [ -z "$unsafe" ] || fail "no EBS data volume is attached to $unsafe, so a stop could erase data. Check $self status."
  ignore_error DryRunOperation aws ec2 stop-instances --dry-run --instance-ids $ids
  log "Records and backups keep expiring while the cluster is stopped. Kafka deletes expired records when it starts again."
  confirm "Kafka will be unavailable until you run $self start. Stop $CLUSTER?"
  set_supervision suspend disable
  aws ec2 create-tags --resources $ids --tags Key=kafka-stopped,Value=yes
  # A controlled shutdown needs the quorum, so controllers and ZooKeeper stop last, with their instances.
  log "Stopping the brokers. This can take six minutes."
  stop_brokers "broker!=$VOTERS"
  stop_brokers "broker=$VOTERS"
  aws ec2 stop-instances --instance-ids $ids > /dev/null
  aws ec2 wait instance-stopped --instance-ids $ids
  echo "Stopped $CLUSTER. Its volumes and other resources are still billed${STOPPED_COST:+: about $STOPPED_COST USD a month$PRICE_CAVEAT}."
  echo "To start it again, run $self start."
}

# stop_brokers CONDITION: stops the brokers in parallel. In combined mode, a controlled shutdown needs the other controllers.
stop_brokers() {
  local instance job pids='' failed=''
  create_reply_key
  for instance in $(instances id state=running "$1"); do
    time_limit=420 call_node "$instance" stop_broker > /dev/null & pids="$pids $!"
  done
  for job in $pids; do wait "$job" || failed=yes; done
  if [ -z "$failed" ]; then return; fi
  log "A broker did not stop, and may need log recovery at its next start. If you cancel now, run $self start."
  confirm "Stop the instances anyway?"
}

## start
##   Start a stopped cluster, and wait until it is ready for clients.
run_start() {
  local ids instance missing failed=''
  take_lock
  if [ -z "$INSTANCES" ]; then set_supervision resume enable; fail "$CLUSTER has no instances. Run $self launch."; fi
  # After an interrupted `stop`, an instance can be running without its broker.
  for instance in $(instances id state=running stopped=yes); do call_node "$instance" start_broker > /dev/null || true; done
  ids=$(instances id state=stopping)
  if [ "$ids" ]; then aws ec2 wait instance-stopped --instance-ids $ids; fi
  ids=$(instances id 'state=stopping stopped')
  log "Starting the brokers. This takes several minutes."
  for instance in $ids; do aws ec2 start-instances --instance-ids "$instance" > /dev/null || failed="$failed $instance"; done
  [ -z "$failed" ] || fail "could not start$failed. Run $self start again. If the zone has no capacity, you can change the" \
    "type of a stopped instance in the EC2 console."
  ignore_error 'Max attempts exceeded' aws ec2 wait instance-status-ok --instance-ids $(instances id)
  set_supervision resume enable
  aws ec2 delete-tags --resources $(instances id) --tags Key=kafka-stopped
  missing=$(missing_brokers)
  [ -z "$missing" ] || fail "broker ${missing// /, } has no instance. Run $self launch."
  wait_healthy
  echo "All brokers are up."
}

# set_supervision suspend|resume disable|enable: pauses or resumes health checks and alarms. Otherwise Auto Scaling would replace stopped
# instances (Auto Scaling user guide, "Considerations for suspending processes").
set_supervision() {
  local group groups
  groups=$(instances group group!=None)
#if has-groups
  groups="$groups $(nodes directory | sed "s/^/$CLUSTER-/")"
#endif
  for group in $(printf '%s\n' $groups | sort -u); do
    ignore_error 'not found' aws autoscaling "$1-processes" --auto-scaling-group-name "$group" --scaling-processes HealthCheck ReplaceUnhealthy
  done
#if alarms
  # Each call accepts up to 100 alarm names (CloudWatch API reference, DisableAlarmActions).
  xargs -n 100 <<< "$ALARMS" | while read -r names; do aws cloudwatch "$2-alarm-actions" --alarm-names $names; done
#endif
}

check_not_stopped() { [ -z "$(instances id stopped=yes)" ] || fail "$CLUSTER is stopped, or its stop or start was interrupted. Run $self start."; }
