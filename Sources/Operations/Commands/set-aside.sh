#!/bin/bash
# The tag kafka-restore=ROLE/BROKER/TIME records the progress of a restore. The role is `new` for a volume that is being
# restored, and `old` for a volume that was set aside. TIME is the timestamp of the volume's data.
tag_restore() { aws ec2 create-tags --resources "$1" --tags "Key=kafka-restore,Value=$2"; }

# set_aside VOLUMES TIME: removes the broker tags from data volumes, so that no node claims them.
set_aside() {
  local volume
  if [ -z "$1" ]; then return; fi
  for volume in $1; do tag_restore "$volume" "old/$(volumes broker "id=$volume")/$2"; done
  # Untag all volumes in one call, so that an interruption cannot leave only some of them tagged.
  aws ec2 delete-tags --resources $1 --tags Key=kafka-broker-id Key=kafka-backup
}

# Exits if a restore was interrupted: any command except restore or delete would give the brokers blank volumes.
check_no_pending_restore() {
  local time
  time=$(restore_volumes time role=new "broker!=$(volumes broker)" | first)
  [ -z "$time" ] || fail "a restore was interrupted. To finish it, run: $self restore $time"
}

# Once the brokers are healthy, restored volumes become ordinary data volumes, and unused ones are set aside.
finish_restore() {
  local in_use
  in_use=$(restore_volumes id "id=$(volumes id)")
  if [ "$in_use" ]; then aws ec2 delete-tags --resources $in_use --tags Key=kafka-restore; fi
  restore_volumes broker,id,time role=new "id!=$(volumes id)" | while read -r broker volume time; do
    tag_restore "$volume" "old/$broker/$time"
  done
}

# create_volume BROKER TAGS OPTION...: prints the new volume's ID.
create_volume() {
  aws ec2 create-volume "${@:3}" --query VolumeId --tag-specifications "$(tag_specification volume Name "$(node "$1" host)" $2)"
}

# snapshot_volume BROKER VOLUME TIME: starts a snapshot that `restore TIME` can use, and prints its ID.
snapshot_volume() {
  aws ec2 create-snapshot --volume-id "$2" --description "Final snapshot of broker $1 of $CLUSTER" --query SnapshotId \
    --tag-specifications "$(tag_specification snapshot kafka-broker-id "$1" kafka-final "$3")"
}

# tag_specification TYPE KEY VALUE...: prints a tag specification with the given tags and the cluster's tags.
tag_specification() { echo "[{\"ResourceType\": \"$1\", \"Tags\": [$(printf '{"Key": "%s", "Value": "%s"}, ' "${@:2}")$TAGS]}]"; }

now() { date -u +%Y-%m-%dT%H:%M:%S; }
