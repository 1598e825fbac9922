# The same for every cluster. It runs in the user's own shell, so it sets no shell option and never exits.
# shellcheck shell=bash disable=SC2016,SC2034,SC2153  # JMESPath; the manual's procedures use the variables
OUTPUT=$(dirname "${BASH_SOURCE[0]:-$0}")
# Without zones in the profile, cluster.sh has recorded the region.
CLUSTER_REGION=${CLUSTER_REGION:-$(cat "$OUTPUT/launched-in" "$OUTPUT/prepared-in" 2> /dev/null |
  sed -nE 's/^[0-9]+ ([a-z]+(-[a-z]+)+-[0-9]+)$/\1/p' | sed -n 1p || true)}
if [ -z "$CLUSTER_REGION" ] && [ -s "$OUTPUT/launched-in" ]; then echo "warning: $OUTPUT/launched-in is damaged, and names no region" >&2; fi
export AWS_REGION=${CLUSTER_REGION:-${AWS_REGION:-${AWS_DEFAULT_REGION:-$(aws configure get region)}}}
export AWS_DEFAULT_REGION=$AWS_REGION AWS_PAGER=''
# The shell may have been used for another cluster.
unset BROKER FILES TEMPLATE INSTANCE VOLUME ROLE POLICY STOPPED

# FILTERS and the query condition OWNED select the cluster's resources. No filter can leave out those of a namesake that has an id.
WITHOUT_ID='!(Tags[?Key==`kafka-cluster-id`])'
FILTERS=("Name=tag:kafka-cluster,Values=$CLUSTER")
OWNED=$WITHOUT_ID
if [ "$CLUSTER_ID" ]; then
  FILTERS+=("Name=tag:kafka-cluster-id,Values=$CLUSTER_ID")
  OWNED="Tags[?Key=='kafka-cluster-id' && Value=='$CLUSTER_ID']"
fi

# Stores an answer of the AWS CLI in FOUND. A failure unsets it, because a pasted block continues after an error.
look_up() { FOUND=$(aws "$@" --output text) || { unset FOUND && false; }; }

# Like look_up, if the previous answer was empty.
or_else() { [ "${FOUND?the previous command failed}" ] || look_up "$@"; }

has_no_namesake() {
  look_up ec2 describe-volumes --filters "Name=tag:kafka-cluster,Values=$CLUSTER" Name=tag-key,Values=kafka-broker-id \
    --query "Volumes[?!($OWNED)].VolumeId" || return
  [ -z "$FOUND" ] || { echo "error: another cluster named $CLUSTER has $FOUND. Use cluster.sh instead" >&2 && false; }
}

# select_broker ID: sets BROKER, FILES, TEMPLATE, INSTANCE and VOLUME, and ROLE and POLICY for the nodes' generated role.
select_broker() {
  local directory=broker-$1 suffix=-broker-$1 instance volume holder
  if [ "$IDENTITY" = volume ]; then directory=brokers suffix=''; fi
  BROKER=$1 FILES=$OUTPUT/$directory TEMPLATE=$CLUSTER-$directory INSTANCE='' VOLUME=''
  if [ "$HAS_ROLES" ]; then ROLE=kafka-$CLUSTER$suffix POLICY=$OUTPUT/iam/policy$suffix.json; fi
  look_up ec2 describe-instances --filters "${FILTERS[@]}" "Name=tag:kafka-broker-id,Values=$1" \
    Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query "Reservations[].Instances[?$OWNED][].[InstanceId, BlockDeviceMappings[?DeviceName=='$DEVICE'] | [0].Ebs.VolumeId]" || return
  if [[ $FOUND = *$'\n'* ]]; then echo "broker $1 is ambiguous: $FOUND" && return 1; fi
  read -r instance volume <<< "${FOUND:-None None}"
  # The volume may be detached, or held by an instance that is shutting down. An instance that shares its launch template has no broker id tag.
  if [ "$volume" = None ]; then
    find_volume "$1" '[Attachments[0].InstanceId, VolumeId]' || return
    if [[ $FOUND = *$'\n'* ]]; then echo "broker $1 is ambiguous: $FOUND" && return 1; fi
    read -r holder volume <<< "${FOUND:-None None}"
    # Any instance can hold the volume, such as one that is used for a repair.
    if [ "$holder" != None ]; then
      look_up ec2 describe-instances --filters "${FILTERS[@]}" "Name=instance-id,Values=$holder" --query 'Reservations[].Instances[].InstanceId' || return
      instance=${FOUND:-$instance}
    fi
  fi
  INSTANCE=$instance VOLUME=$volume
  echo "broker $1: instance $INSTANCE, data volume $VOLUME"
}

# find_volume BROKER [FIELDS]: a root volume can have the same tags, but is deleted with its instance.
find_volume() {
  look_up ec2 describe-volumes --filters "${FILTERS[@]}" "Name=tag:kafka-broker-id,Values=$1" \
    --query "Volumes[?$OWNED] | [?!(Attachments[0].DeleteOnTermination) || Attachments[0].Device=='$DEVICE'].${2:-VolumeId}"
}

# create_volume BROKER ZONE NAME: prints the id of the broker's data volume, after creating a blank one if it has none.
create_volume() {
  local tags="$TAGS, {\"Key\": \"kafka-broker-id\", \"Value\": \"$1\"}, {\"Key\": \"Name\", \"Value\": \"$3\"}"
  if [ "$BACKUP_TAG" ]; then tags+=", {\"Key\": \"kafka-backup\", \"Value\": \"$BACKUP_TAG\"}"; fi
  find_volume "$1" && or_else ec2 create-volume --availability-zone "$2" "${VOLUME_OPTIONS[@]}" --query VolumeId \
    --tag-specifications "[{\"ResourceType\": \"volume\", \"Tags\": [$tags]}]" && echo "$FOUND"
}

# set_record ACTION HOST TTL ADDRESS
set_record() {
  aws route53 change-resource-record-sets --hosted-zone-id "${ZONE:?}" --query ChangeInfo.Status --change-batch \
    "Changes=[{Action=$1,ResourceRecordSet={Name=$2,Type=A,TTL=$3,ResourceRecords=[{Value=$4}]}}]"
}

# The AWS CLI does not fetch the further pages of this call.
find_zone() {
  local zone token
  look_up route53 list-hosted-zones-by-vpc --vpc-id "$VPC" --vpc-region "$AWS_REGION" "$@" \
    --query "[HostedZoneSummaries[?Name=='$ZONE_NAME.'] | [0].HostedZoneId, NextToken]" || return
  read -r zone token <<< "$FOUND"
  if [ "$zone" != None ]; then echo "$zone"; elif [ "${token:-None}" != None ]; then find_zone --next-token "$token"; fi
}

# GROUP, VPC and ZONE stay empty until their resources exist. A security group from version 0.8 lacks the cluster's id.
[ "$GROUP" ] || GROUP=$(aws ec2 describe-security-groups --filters "Name=tag:kafka-cluster,Values=$CLUSTER" "Name=group-name,Values=kafka-$CLUSTER" \
  --query "(SecurityGroups[?$OWNED] || SecurityGroups[?$WITHOUT_ID])[].GroupId" --output text)
if [[ -z $VPC && -n $GROUP ]]; then
  VPC=$(aws ec2 describe-security-groups --group-ids "$GROUP" --query 'SecurityGroups[].VpcId' --output text)
fi
if [[ -n $VPC && -n $ZONE_NAME ]]; then
  ZONE=$(find_zone)
fi
