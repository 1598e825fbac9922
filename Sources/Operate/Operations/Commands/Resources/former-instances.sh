# Finds the instance of a broker that has lost its data volume.
# With `identity: volume`, only the volume's tag says which broker an instance is. Once that volume has failed or lost its tag, the instance
# is listed without a broker, like one that is booting. But it never claims another volume, and it keeps its Auto Scaling group full.
FORMER_INSTANCES=''
former_instances() { select_rows 'broker id disk state' "$@" <<< "$FORMER_INSTANCES"; }

# Loads the instances that still hold such a volume. `state` is the volume's. `restore` deals with the volumes that it has set aside.
load_former_instances() {
  local disks rows
  disks=$(instances disk broker=None "disk!=None $(volumes id) $(restore_volumes id)" | paste -sd , -)
  rows=${disks:+$(aws ec2 describe-volumes --filters "Name=volume-id,Values=$disks" \
    --query "Volumes[].[$(tag_query kafka-broker-id), VolumeId, State, $(tag_query Name)]")} || exit
  FORMER_INSTANCES=$(while read -r broker disk state host; do
    [[ $broker = None || $state = error ]] || continue
    # A volume is named after its broker's host, unless the user has created it.
    if [ "$broker" = None ]; then broker=$(nodes broker "host=$host"); fi
    echo "${broker:-None} $(instances id "disk=$disk") $disk $state"
  done <<< "$rows")
}

# identify_former_instance BROKER: from now on, load_resources lists that instance with its broker.
identify_former_instance() {
  local found instance
  if [ "$(instances id "broker=$1")" ]; then return; fi
  load_former_instances
  found=$(former_instances id "broker=$1" | first)
  # A compromised node can lie, so ask the nodes only if EC2 cannot tell.
  if [ -z "$found" ]; then found=$(ask_for_former_instance "$1"); fi
  if [ "$found" ]; then
    former_instance=$found former_broker=$1
    load_resources
    return
  fi
  for instance in $(instances id broker=None "zone=$(data_zone "$1")" "id!=$(former_instances id broker!=None)"); do
    plan_step "Keep $instance, which has no broker and may be booting. If it has attached no data volume ten minutes after one is free," \
      "terminate it yourself."
  done
}

# ask_for_former_instance BROKER: prints the instance without a data volume whose node says that it is this broker.
ask_for_former_instance() {
  local instance minutes=0
  # EC2 lists an attachment with a delay (EC2 API reference, "Eventual consistency"), so a node may just have claimed the broker's volume.
  if [ "$(volumes id "broker=$1")" ]; then minutes=5; fi
  for instance in $(former_instances id broker=None) $(instances id state=running broker=None disk=None "zone=$(data_zone "$1")"); do
    if [ "$(time_limit=$(at_most 30) call_node "$instance" print_broker_id $minutes 2> /dev/null)" = "$1" ]; then echo "$instance" && return; fi
  done
}

advise_on_former_instances() {
  local broker instance disk state
  former_instances all | while read -r broker instance disk state; do
    if [ "$broker" = None ]; then
      echo "$instance holds $disk, which is not tagged for a broker, so it takes no other volume"
    elif [ "$(instances id "broker=$broker")" ]; then
      echo "$instance holds $disk, which broker $broker no longer uses. To terminate it, run:" \
        "aws ec2 terminate-instances --region $REGION --instance-ids $instance"
    elif [ "$state" = error ]; then
      echo "$instance holds $disk, which has failed. $(advise_on_lost_volume "$broker")"
    else
      echo "$instance holds $disk, which has lost its tag. If that volume is intact, and broker $broker has no other, run:" \
        "aws ec2 create-tags --region $REGION --resources $disk --tags Key=kafka-broker-id,Value=$broker"
      echo "  Otherwise the volume counts as lost. $(advise_on_lost_volume "$broker")"
    fi
  done
}

advise_on_lost_volume() {
  if [[ $(brokers_without_volume) = *' '* ]]; then
    echo "Another broker has none either. See \"Two volumes are lost\" in docs/recover.md"
  else
    echo "Run $self replace $1"
  fi
}
