# Launches the instances that no Auto Scaling group launches.
plan_instances() {
  local instance
  if [ "$SCALING_GROUPS" ]; then return; fi
  for instance in $(instances id state=stopped "broker=$BROKERS"); do plan_step "Start the stopped instance $instance."; done
}

launch_instances() {
  local broker instance volume job assigned='' attaching='' failed=''
  if [ "$SCALING_GROUPS" ]; then return; fi
  load_resources
  for broker in $(nodes broker "broker=$1" "broker!=$held"); do
    instance=$(instances id "broker=$broker" | first)
    # With `identity: volume`, an instance that has not claimed a volume yet can become any broker in its zone.
    instance=${instance:-$(instances id broker=None "zone=$(node "$broker" zone)" "id!=$assigned" | first)}
    if [[ -z $instance && $IDENTITY = volume && $(instances id group!=None) ]]; then
      log_once "Waiting for the Auto Scaling group $(instances group group!=None | first). Set its capacity to $(nodes broker | grep -c .)."
      continue
    fi
    if [ -z "$instance" ]; then
      log "Broker $broker: launching an instance"
      instance=$(launch_instance "$broker")
    elif [ "$(instances id "id=$instance" state=stopped)" ]; then
      log "Broker $broker: starting the stopped instance $instance"
      aws ec2 start-instances --instance-ids "$instance" > /dev/null
    fi
    assigned="$assigned $instance"
    if [ "$CLAIMS" ]; then continue; fi
    volume=$(volume "$broker")
    if [ "$(volumes id "id=$volume" "instance!=$instance")" ]; then attach_volume "$volume" "$instance" & attaching="$attaching $!"; fi
  done
  # The volumes are attached in parallel, so that one stuck volume does not keep the other brokers down.
  for job in $attaching; do wait "$job" || failed=yes; done
  [ -z "$failed" ] || fail "a data volume could not be attached. Check $self status, then run this command again."
}

# Launches an instance in the zone of the broker's volume, and prints its ID. If there is no volume, the launch template creates one.
launch_instance() {
  local zone disk='' subnet address network instance
  SECURITY_GROUPS=${SECURITY_GROUPS:-$(find_security_group)} || exit
  zone=$(volumes zone "broker=$1" | first)
  if [[ $zone && -z $CLAIMS ]]; then disk="--block-device-mappings DeviceName=$DEVICE,NoDevice="; fi
  zone=${zone:-$(node "$1" zone)}
  subnet=$(node "$1" subnet)
  if [[ -z $subnet && $1 = "${replaced_broker-}" ]]; then subnet=$previous_subnet; fi
  network="--security-group-ids ${SECURITY_GROUPS//,/ } ${subnet:+--subnet-id $subnet}"
  address=$(node "$1" address)
  [ -z "$address" ] || network="--network-interfaces DeviceIndex=0,PrivateIpAddress=$address${subnet:+,SubnetId=$subnet},Groups=[$SECURITY_GROUPS]"
  instance=$(aws ec2 run-instances --launch-template "LaunchTemplateName=$CLUSTER-$(node "$1" directory),Version=\$Latest" $disk $network \
    ${zone:+--placement "AvailabilityZone=$zone"} --query 'Instances[].[InstanceId]') || exit
  # Wait until EC2 lists the instance; otherwise another run would launch a second instance.
  aws ec2 wait instance-exists --instance-ids "$instance" || exit
  echo "$instance"
}

# attach_volume VOLUME INSTANCE
attach_volume() {
  aws ec2 wait volume-available --volume-ids "$1"
  aws ec2 wait instance-running --instance-ids "$2"
  aws ec2 attach-volume --device "$DEVICE" --instance-id "$2" --volume-id "$1" > /dev/null
}
