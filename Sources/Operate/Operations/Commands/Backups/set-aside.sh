# Sets data volumes aside, and takes snapshots.
# The tag kafka-restore=ROLE/BROKER/TIME[/STARTED] records the progress of a restore. The role is `new` for a volume that is being
# restored, and `old` for a volume that was set aside. TIME is the timestamp of the volume's data. STARTED is that of the snapshot from
# which the volume was created, and which may expire before the restore is finished.
tag_restore() { aws ec2 create-tags --resources "$1" --tags "Key=kafka-restore,Value=$2"; }

# plan_set_aside VOLUMES
plan_set_aside() {
  local broker volume size
  volumes broker,id,size "id=$1" | while read -r broker volume size; do
    plan_action untag "$volume" "Set aside $volume of broker $broker ($size GiB): remove its broker and backup tags. It is kept, and still billed."
  done
}

# set_aside VOLUMES TIME: removes the broker tags from data volumes, so that no node claims them.
set_aside() {
  local volume broker started
  if [ -z "$1" ]; then return; fi
  for volume in $1; do
    broker=$({ volumes broker "id=$volume" && restore_volumes broker "id=$volume"; } | first)
    # Only a volume that no broker has used still has the data of its snapshot.
    started=$(restore_volumes started "id=$volume" "id!=$(volumes id)" started!=None)
    [ "$broker" ] || fail "EC2 no longer lists $volume as a data volume. Run this command again."
    tag_restore "$volume" "old/$broker/$2${started:+/$started}"
  done
  # Untag all volumes in one call, so that an interruption cannot leave only some of them tagged.
  remove_tags "$1" kafka-broker-id kafka-backup
}

# Prints the volumes that an abandoned restore has not given to a broker. With the role `new`, they would name the wrong restore as pending.
abandoned_volumes() { restore_volumes "$1" role=new "id!=$restored $(volumes id)"; }

plan_abandoned() {
  local abandoned
  abandoned=$(abandoned_volumes id | xargs)
  if [ "$abandoned" ]; then plan_step "Set aside $abandoned, which an earlier restore has not used. They are kept, and still billed."; fi
}

set_aside_abandoned() {
  local volume broker time started
  abandoned_volumes id,broker,time,started | while read -r volume broker time started; do
    started=${started#None}
    tag_restore "$volume" "old/$broker/$time${started:+/$started}"
  done
}

# Exits if a restore was interrupted after it set the volumes aside. Any command except restore or delete would give the brokers blank
# volumes, or start the old instances on the old data.
check_no_pending_restore() {
  local time
  if [ "$(restore_volumes id role=new "id=$(volumes id)" | sort)" != "$(volumes id | sort)" ]; then return; fi
  time=$(restore_volumes time role=new "broker!=$(volumes broker)" | first)
  if [ "$(restore_volumes id role=old "instance=$(instances id)")" ]; then time=$(restore_volumes time role=new | first); fi
  [ -z "$time" ] || fail "a restore was interrupted. To finish it, run: $self restore $time"
}

# A restore can be interrupted just before it removes its tags. Once another command deploys, the volumes are in ordinary use, and a later
# restore of the same backup must not resume with them.
plan_restore_tag_removal() {
  local tagged
  tagged=$(volumes id role!=None | xargs)
  if [ "$name" != restore ]; then plan_action untag "$tagged" "Remove the tag kafka-restore, which an interrupted restore left on $tagged."; fi
}

remove_restore_tags() {
  local tagged
  tagged=$(volumes id role!=None "id=$(planned_ids untag vol-)")
  if [ "$name" != restore ] && [ "$tagged" ]; then remove_tags "$tagged" kafka-restore; fi
}

# create_volume BROKER TAGS OPTION...: prints the new volume's ID.
create_volume() {
  aws ec2 create-volume "${@:3}" --query VolumeId --tag-specifications "$(tag_specification volume Name "$(node "$1" host)" $2)"
}

# snapshot_volume BROKER VOLUME TIME [STAGE]: starts a snapshot that `restore TIME` can use, and prints its ID.
snapshot_volume() {
  local description="Final snapshot of broker $1 of $CLUSTER" requires
  if [ "${4-}" ]; then description="Broker $1 of $CLUSTER ${4%/*} the stage ${4#*/}"; fi
  requires=$({ volumes id,requires && restore_volumes id,requires; } | select_rows 'id requires' requires "id=$2" requires!=None | first)
  aws ec2 create-snapshot --volume-id "$2" --description "$description" --query SnapshotId --tag-specifications \
    "$(tag_specification snapshot kafka-broker-id "$1" kafka-final "$3" ${requires:+kafka-requires $requires} ${4:+kafka-stage $4})"
}

# wait_for_snapshots IDS CONSEQUENCE: has no time limit, because the first snapshot of a large volume can take hours.
wait_for_snapshots() {
  local failed missing misses=0
  log "Waiting for the snapshots $(xargs <<< "$1"). Large volumes can take hours; you can interrupt this and run it again."
  until load_snapshots && (($(snapshots id "id=$1" state=completed | wc -l) == $(wc -w <<< "$1"))); do
    failed=$(snapshots id "id=$1" state=error | xargs)
    [ -z "$failed" ] || fail "the snapshot $failed failed, so $2. Run this command again."
    # A new snapshot can be listed with a delay (EC2 API reference, "Eventual consistency"), so allow five minutes.
    missing=$(printf '%s\n' $1 | select_rows id all "id!=$(snapshots id)" | xargs)
    if [ "$missing" ]; then misses=$((misses + 1)); else misses=0; fi
    ((misses <= 20)) || fail "EC2 no longer lists the snapshot $missing, so $2. Run this command again."
    sleep 15
  done
}

# tag_specification TYPE KEY VALUE...: prints a tag specification with the given tags and the cluster's tags.
tag_specification() { echo "[{\"ResourceType\": \"$1\", \"Tags\": [$(printf '{"Key": "%s", "Value": "%s"}, ' "${@:2}")$TAGS]}]"; }

now() { date -u +%Y-%m-%dT%H:%M:%S; }
