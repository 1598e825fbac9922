# Launches the instances that no Auto Scaling group launches.
plan_instances() {
  local broker instance state volume subnet
  if [ "$SCALING_GROUPS" ]; then return; fi
  for broker in $1; do
    read -r instance state <<< "$(instances id,state "broker=$broker")"
    if [ "$state" = stopped ]; then plan_step "Start the stopped instance $instance."; fi
    if [ -z "$instance$pasted_group" ]; then
      subnet=$(launch_subnet "$broker")
      if [ "$subnet" ]; then plan_step "Use $subnet for broker $broker."; fi
    fi
    if [ "$CLAIMS" ]; then continue; fi
    volume=$(volumes id "broker=$broker" "instance!=$instance")
    if [ "$volume" ]; then plan_step "Attach the data volume $volume to ${instance:-the new instance} of broker $broker."; fi
    [ "$instance$volume" ] || plan_step "Create a data volume of ${VOLUME##* } GiB for broker $broker."
  done
}

launch_instances() {
  local broker instance group volume job assigned='' attaching='' failed=''
  if [ "$SCALING_GROUPS" ]; then return; fi
  load_resources
  for broker in $(nodes broker "broker=$1" "broker!=$held"); do
    instance=$(instances id "broker=$broker" | first)
    # With `identity: volume`, an instance that has not claimed a volume yet can become any broker in its zone.
    instance=${instance:-$(instances id broker=None "zone=$(node "$broker" zone)" "id!=$assigned" | first)}
    group=${pasted_group:-$(instances group group!=None | first)}
    if [[ -z $instance && $IDENTITY = volume && $group ]]; then
      log_once "Waiting for the Auto Scaling group $group. Its capacity must be $(nodes broker | grep -c .)."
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
    # start_in_order attaches the volumes of a restore.
    if [ "$CLAIMS$ordered_volumes" ]; then continue; fi
    volume=$(volume "$broker")
    if [ "$(volumes id "id=$volume" "instance!=$instance")" ]; then attach_volume "$volume" "$instance" & attaching="$attaching $!"; fi
  done
  # The volumes are attached in parallel, so that one stuck volume does not keep the other brokers down.
  for job in $attaching; do wait "$job" || failed=yes; done
  [ -z "$failed" ] || fail "a data volume could not be attached. Check $self status, then run this command again."
}

# Launches an instance, and prints its ID.
launch_instance() {
  local request instance
  request=$(launch_options "$1") || exit
  instance=$(retrying "$UNKNOWN_PROFILE" aws ec2 run-instances $request --query 'Instances[].[InstanceId]') || exit
  # Wait until EC2 lists the instance; otherwise another run would launch a second instance.
  aws ec2 wait instance-exists --instance-ids "$instance" || exit
  forget_lines "^network $1 "
  echo "$instance"
}

# launch_options BROKER: places the instance in the zone of the broker's volume. If there is no volume, the launch template creates one.
launch_options() {
  local zone subnet address groups
  echo "--launch-template LaunchTemplateName=$CLUSTER-$(node "$1" directory),Version=\$Latest"
  zone=$(volumes zone "broker=$1" | first)
  if [[ $zone && -z $CLAIMS ]]; then echo "--block-device-mappings DeviceName=$DEVICE,NoDevice="; fi
  zone=${zone:-$(node "$1" zone)}
  subnet=$(launch_subnet "$1") || exit
  address=$(node "$1" address)
  groups=$(successor_groups "$1") || exit
  if [ "$address" ]; then
    echo "--network-interfaces DeviceIndex=0,PrivateIpAddress=$address${subnet:+,SubnetId=$subnet},Groups=[${groups// /,}]"
  elif [ "$groups" ]; then
    echo "--security-group-ids $groups ${subnet:+--subnet-id $subnet}"
  fi
  echo "${zone:+--placement AvailabilityZone=$zone}"
}

# launch_subnet BROKER: prints nothing for a default subnet, unless that spreads the brokers. EC2 can then choose a zone that offers the
# instance type.
launch_subnet() {
  local zone subnet vpc rows
  zone=$(data_zone "$1")
  subnet=$(node "$1" subnet)
  subnet=${subnet:-$(recorded_networks subnet "broker=$1" "zone=$zone" subnet!=None | tail -n 1)}
  if [ "$subnet" ]; then echo "$subnet" && return; fi
  vpc=$(find_vpc) || exit
  rows=$(list_subnets "$vpc" all) || exit
  subnet=$(choose_subnet "$1" "$zone" "$rows") || exit
  if [[ -z $zone && $BROKERS = *' '* ]]; then echo "$subnet" && return; fi
  select_rows "$SUBNET_COLUMNS" id "id=$subnet" default!=True <<< "$rows"
}

# The request's groups replace the launch template's, so repeat those. Unless the profile lists the groups, also keep the predecessor's.
successor_groups() {
  local listed kept=''
  if [ "$SCALING_GROUPS$(instances id "broker=$1" group!=None)" ]; then return; fi
  listed=$(latest_template "$(node "$1" directory)" 'LaunchTemplateData.[to_string([SecurityGroupIds, NetworkInterfaces])]') || exit
  [ "$listed" ] || fail "EC2 does not list the launch template of broker $1. Run $self launch."
  # EC2 rejects a subnet or groups beside a network interface (EC2 API reference, RunInstances).
  if [[ $listed = *DeviceIndex* && -z $(node "$1" address) ]]; then return; fi
  if [ "$RULES" ]; then kept=$(instances security_groups "broker=$1" | grep . || recorded_networks security_groups "broker=$1"); fi
  grep -oE 'sg-[0-9a-f]+' <<< "$SECURITY_GROUPS $security_group $listed $kept" | sort -u | xargs ||
    fail "found no security group for broker $1. Run $self launch."
}

# Pasted user-data may run in a network that the profile does not name. Record it, in case the command is interrupted after the termination.
prepare_successors() {
  local broker request result
  if [ "$SCALING_GROUPS" ]; then return; fi
  for broker in $(instances broker "broker=$1" group=None); do
    forget_lines "^network $broker "
    remember "network $(instances broker,zone,subnet,security_groups "broker=$broker")"
    request=$(launch_options "$broker")
    # A valid request fails with DryRunOperation (EC2 API reference, RunInstances). These codes would fail the real one too ("Error codes").
    result=$(aws ec2 run-instances --dry-run $request 2>&1 | grep .) || true
    [[ ! $result =~ \((UnauthorizedOperation|Invalid(AMIID|Group|KeyPair|ParameterCombination|Subnet)) ]] ||
      fail "EC2 would reject the new instance of broker $broker, so the old one keeps running. $result"
  done
}

# attach_volume VOLUME INSTANCE
attach_volume() {
  aws ec2 wait volume-available --volume-ids "$1"
  aws ec2 wait instance-running --instance-ids "$2"
  aws ec2 attach-volume --device "$DEVICE" --instance-id "$2" --volume-id "$1" > /dev/null
}
