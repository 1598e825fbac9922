# Lists the cluster's instances, volumes and snapshots.
# Loads the cluster's AWS resources into tables, which the commands query by column name (see select_rows). The AWS CLI prints None for a
# missing value.
OWN_IDS=${CLUSTER_ID:-None}
VOLUME_COLUMNS='broker id instance state zone size created volume-type iops throughput cluster_id backup requires role time started'
INSTANCE_COLUMNS='broker id state address type group zone cluster_id launched image subnet vpc disk stopped security_groups'
SNAPSHOT_COLUMNS='broker id started size volume state backup cluster_id final requires stage'
volumes() { select_rows "$VOLUME_COLUMNS" "$@" <<< "$DATA_VOLUMES"; }
restore_volumes() { select_rows "$VOLUME_COLUMNS" "$@" <<< "$RESTORE_VOLUMES"; }
all_volumes() { volumes "$1" && restore_volumes "$1" "id!=$(volumes id)"; }
instances() { select_rows "$INSTANCE_COLUMNS" "$@" <<< "$INSTANCES"; }
snapshots() { select_rows "$SNAPSHOT_COLUMNS" "$@" <<< "$SNAPSHOTS"; }
missing_brokers() { nodes broker "broker!=$(instances broker)" | xargs; }
# Who has created the Auto Scaling group of a pasted cluster (see load_pasted_group).
group_state=''
# groups_of BROKERS: prints the Auto Scaling groups that the deployment gives these brokers, if any.
groups_of() { if [[ $SCALING_GROUPS || $group_state = ours ]]; then nodes directory "broker=$1" | uniq | sed "s/^/$CLUSTER-/"; fi; }
tag_query() { echo "Tags[?Key=='$1']|[0].Value"; }

listed_instances='' listed_volumes=''
# The restored volumes that count as data volumes even before they have the tag kafka-broker-id (see start-order.sh).
ordered_volumes=''
# An instance that has lost its volume, and its broker (see former-instances.sh).
former_instance='' former_broker=''

# relist PREVIOUS COMMAND...: prints the rows of COMMAND, whose second column is an ID. An answer can omit a resource that exists (EC2 API
# reference, "Eventual consistency"), so a resource of the PREVIOUS rows counts as gone only if two answers in a row omit it.
relist() {
  local previous=$1 rows
  while true; do
    rows=$("${@:2}") || exit
    if has_all_ids "$previous" "$rows"; then break; fi
    previous=$rows
    sleep 4
  done
  echo "$rows"
}

# has_all_ids PREVIOUS ROWS
has_all_ids() {
  local id
  while read -r _ id _; do [[ $2 = *"$id"* ]] || return; done <<< "$1"
}

load_resources() {
  local listed
  load_volumes
  listed=$(relist "$listed_instances" aws ec2 describe-instances --filters "Name=tag:kafka-cluster,Values=$CLUSTER" \
    Name=instance-state-name,Values=pending,running,stopping,stopped,shutting-down \
    --query "Reservations[].Instances[].[$(tag_query kafka-broker-id), InstanceId, State.Name, PrivateIpAddress, InstanceType,
      $(tag_query aws:autoscaling:groupName), Placement.AvailabilityZone, $(tag_query kafka-cluster-id), LaunchTime, ImageId,
      SubnetId, VpcId, BlockDeviceMappings[?DeviceName=='$DEVICE']|[0].Ebs.VolumeId, $(tag_query kafka-stopped),
      join(',', SecurityGroups[].GroupId || ['None'])]") || exit
  listed_instances=$listed
  FOREIGN_INSTANCES=$(select_rows "$INSTANCE_COLUMNS" id "cluster_id!=$OWN_IDS" state!=shutting-down <<< "$listed")
  TERMINATING=$(select_rows "$INSTANCE_COLUMNS" id "cluster_id=$OWN_IDS" state=shutting-down <<< "$listed")
  # Identify an instance without a broker tag by its volume.
  INSTANCES=$(select_rows "$INSTANCE_COLUMNS" all "cluster_id=$OWN_IDS" state!=shutting-down <<< "$listed" |
    while read -r broker id rest; do
      if [ "$broker" = None ]; then broker=$(volumes broker "instance=$id" | first); fi
      if [ "$id" = "$former_instance" ]; then broker=$former_broker; fi
      # With `identity: volume`, keep an instance that has no broker tag and no volume: it may be booting.
      if [[ $broker || $IDENTITY = volume ]]; then echo "${broker:-None} $id $rest"; fi
    done | sort -n)
}

# Loads the volumes. Omits root volumes. A volume in the state `error` counts as lost (Amazon EBS user guide, "Volume states").
load_volumes() {
  local listed own
  listed=$(relist "$listed_volumes" aws ec2 describe-volumes --filters "Name=tag:kafka-cluster,Values=$CLUSTER" \
    --query "Volumes[?State != 'deleting' && !(Attachments[0].DeleteOnTermination)].[$(tag_query kafka-broker-id), VolumeId,
      Attachments[0].InstanceId, State, AvailabilityZone, Size, CreateTime, VolumeType, Iops, Throughput, $(tag_query kafka-cluster-id),
      $(tag_query kafka-backup), $(tag_query kafka-requires), $(tag_query kafka-restore)]") || exit
  listed_volumes=$listed
  own=$(select_rows "$VOLUME_COLUMNS" all "cluster_id=$OWN_IDS" <<< "$listed")
  DATA_VOLUMES=$(select_rows "$VOLUME_COLUMNS" all broker!=None state!=error <<< "$own" | sort -n)
  # The last column is the tag kafka-restore, ROLE/BROKER/TIME[/STARTED] (see tag_restore).
  RESTORE_VOLUMES=$(awk 'split($NF "/None", tag, "/") > 3 {$1 = tag[2]; $NF = tag[1] " " tag[3] " " tag[4]; print}' <<< "$own" | sort -n)
  WITHHELD_VOLUMES=${ordered_volumes:+$(restore_volumes id "id=$ordered_volumes" "id!=$(volumes id)" state!=error)}
  if [ "$WITHHELD_VOLUMES" ]; then DATA_VOLUMES=$({ volumes all && restore_volumes all "id=$WITHHELD_VOLUMES"; } | sort -n); fi
  WITHOUT_ID=$(select_rows "$VOLUME_COLUMNS" id cluster_id=None <<< "$listed")
  if [ "$(select_rows "$VOLUME_COLUMNS" id "cluster_id=${CLUSTER_ID:-None}" <<< "$listed")" ]; then WITHOUT_ID=''; fi
}

load_snapshots() {
  SNAPSHOTS=$(aws ec2 describe-snapshots --owner-ids self --filters "Name=tag:kafka-cluster,Values=$CLUSTER" \
    --query "Snapshots[].[$(tag_query kafka-broker-id), SnapshotId, StartTime, VolumeSize, VolumeId, State,
      $(tag_query kafka-backup), $(tag_query kafka-cluster-id), $(tag_query kafka-final), $(tag_query kafka-requires),
      $(tag_query kafka-stage)]") || exit
  # Versions 1 and 2 of the AWS CLI write UTC differently.
  SNAPSHOTS=$(awk '{sub(/(Z|[+]00:00)$/, "", $3); print}' <<< "$SNAPSHOTS")
  FOREIGN_SNAPSHOTS=$(snapshots id "cluster_id!=$OWN_IDS None" broker!=None)
  SNAPSHOTS=$(snapshots all "cluster_id=$OWN_IDS" broker!=None)
}

# volume BROKER, instance BROKER: print the ID, if the broker has one.
volume() { only_one volumes "$1" 'data volume' 'Remove the tag kafka-broker-id from the wrong ones.'; }
instance() { only_one instances "$1" instance 'Terminate those without its data volume.'; }
only_one() {
  local ids
  ids=$("$1" id "broker=$2" | xargs)
  [[ $ids != *' '* ]] || fail "broker $2 has more than one $3: $ids. $4"
  echo "$ids"
}

# check_unambiguous [IGNORED_VOLUMES]: exits if a broker has two instances or data volumes. AWS Backup can copy a volume with its tags.
check_unambiguous() {
  local broker
  for broker in $(volumes broker "id!=${1-}" | uniq -d); do volume "$broker" > /dev/null; done
  for broker in $(instances broker broker!=None | uniq -d); do instance "$broker" > /dev/null; done
}

require_instance() {
  local id
  id=$(instance "$1") || exit
  grep . <<< "$id" || fail "broker $1 has no usable instance. Run $self launch."
}

# are_listed TABLE IDS [CONDITION...]: whether EC2 lists all these volumes yet. New volumes and tags appear with a delay (EC2 API reference,
# "Eventual consistency").
are_listed() {
  load_volumes
  (($("$1" id "id=$2" "${@:3}" | wc -l) == $(wc -w <<< "$2"))) || unmet "EC2 does not list these volumes as ready yet: $(xargs <<< "$2")"
}

have_instances() {
  load_resources
  if [ -z "$(missing_brokers)" ]; then return; fi
  report_boot_errors
  unmet "no instance yet for broker $(missing_brokers)"
}

# shellcheck disable=SC2059  # The argument is the format of each row.
print_rows() { while read -r row; do printf "  $1\n" $row; done | grep . || echo '  none'; }
print_volumes() { select_rows "$VOLUME_COLUMNS" broker,id,size,created | print_rows 'broker %s: %s, %s GiB, created %.10s'; }

# check_unlisted_volumes INSTANCES: load_volumes omits a data volume that EC2 deletes with its instance. Exits if one of these instances has
# such a volume, unless the user has asked to delete the data without a snapshot.
check_unlisted_volumes() {
  local broker instance disk deleted
  while read -r -u 3 broker instance disk; do
    if [ -z "$broker" ]; then continue; fi
    deleted=''
    if [[ $disk = vol-* && $listed_volumes != *"$disk"* ]]; then
      deleted=$(aws ec2 describe-volumes --filters "Name=volume-id,Values=$disk" \
        --query 'Volumes[?Attachments[0].DeleteOnTermination].[VolumeId]') || exit
    fi
    if [ "$deleted" ]; then
      has_option --no-snapshot || fail "terminating $instance would delete $disk, the data volume of broker $broker, because" \
        "DeleteOnTermination is set. To keep the volume, run: aws ec2 modify-instance-attribute --region $REGION --instance-id $instance" \
        "--block-device-mappings 'DeviceName=$DEVICE,Ebs={DeleteOnTermination=false}'"
      plan_step "DELETE the data volume $disk of broker $broker WITHOUT A SNAPSHOT: EC2 deletes it with $instance."
    elif [ -z "$(volumes id "broker=$broker")$(restore_volumes id "instance=$instance")" ]; then
      plan_step "No data volume was found for broker $broker. Its data may be deleted with the instance."
    fi
  done 3<<< "$(instances broker,id,disk "id=$1")"
}

# Prints the Availability Zone that the broker's instance must be in, if it is known.
data_zone() { { volumes zone "broker=$1" && node "$1" zone; } | first; }
