#!/bin/bash
## replace BROKER [--blank-volumes]
##   Replace the broker's instance and keep its data volume. Nothing is terminated unless all other brokers are in sync.
##   --blank-volumes allows a blank volume if the broker's data volume is lost.
run_replace() {
  take_lock
  check_replaceable "$1"
  if [ -z "$(volumes id "broker=$1")" ]; then confirm_blank_volumes "$1"; fi
  replace "$1"
}

check_replaceable() {
  local instance
  volume "$1" > /dev/null
  instance=$(instance "$1")
#if !claims
  [ -z "$(instances id "broker=$1" group!=None)" ] ||
    fail "the Auto Scaling group would give the new instance a blank volume, because data.claim is false. If every partition has" \
      "another replica, run: aws autoscaling terminate-instance-in-auto-scaling-group --region $REGION" \
      "--no-should-decrement-desired-capacity --instance-id $instance"
#endif
  check_zones "$(volumes broker,id,zone "broker=$1")"
  check_can_terminate "$instance"
}

replace() {
  local old group status=0
  old=$(instance "$1")
  group=$(instances group "broker=$1" group!=None)
  if [ -z "$(volumes id "broker=$1")" ]; then
#if several-brokers
    wait_healthy "$1" elect_leaders
#endif
#if creates-volumes
    create_volumes "$1"
#endif
    apply
  fi
#if instances
  # Pasted user-data may run in a subnet that the profile does not list.
  local replaced_broker=$1 previous_subnet
  previous_subnet=$(instances subnet "broker=$1" "zone=$(volumes zone "broker=$1")" subnet!=None)
#endif
  if [ "$old" ]; then
    hint="If broker $1 is also down, terminate $old in the EC2 console and run $self launch. Its data volume is kept." wait_healthy "$1"
    log "Broker $1: stopping Kafka and terminating $old"
    time_limit=$(at_most 600) run_on_instance "$old" 'sudo systemctl stop kafka-node' || status=$?
    if [ "$status" = 254 ]; then confirm "AWS refused the request to stop Kafka. Terminate the instance anyway?"; fi
    [ "$status" = 0 ] || log "Could not stop Kafka. Terminating the instance without a controlled shutdown."
    aws ec2 terminate-instances --instance-ids "$old" > /dev/null
  fi
  # From here on, running `replace` again would terminate the new instance.
  if [ "$name" = replace ]; then resume="run $self launch"; fi
  if [ "$old" ]; then wait_terminated "$old"; fi
#if instances
  # If the old instance was in an Auto Scaling group, even one that the user created, that group launches the replacement.
  [ "$group" ] || make_instances
#endif
  log "Broker $1: waiting for the new instance. This takes several minutes."
  advice=${advice:-"Check $self status. Running replace again would terminate the new instance."} wait_healthy
  log "Broker $1 is up"
}

# Waits at most 10 minutes, and ignores a timeout: terminating an instance on a failed host can take hours.
wait_terminated() { ignore_error 'Max attempts exceeded' aws ec2 wait instance-terminated --instance-ids $1; }
