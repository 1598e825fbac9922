# Creates and enlarges the data volumes.
plan_volumes() {
  local broker volume changes option value
  for broker in $(nodes broker "broker=$(volumes broker)"); do
    volume=$(volumes id "broker=$broker" | first)
    changes=$(volume_changes "$broker" "$volume" | xargs -n 2 | while read -r option value; do
      if [ "$option" ]; then printf '; %s %s → %s' "${option#--}" "$(volumes "${option#--}" "id=$volume")" "$value"; fi
    done)
    if [ "$changes" ]; then plan_step "Modify the data volume $volume of broker $broker:${changes#;}."; fi
  done
  if [ -z "$CLAIMS" ]; then return; fi
  for broker in $(nodes broker "broker!=$held $(instances broker) $(volumes broker)"); do
    plan_step "Create a data volume of ${VOLUME##* } GiB for broker $broker."
  done
}

have_rendered_size() {
  local small
  small=$(volumes id,size "broker=$BROKERS" | awk -v least="${VOLUME##* }" '$2 < least + 0 {print $1}' | xargs)
  [ -z "$small" ] || unmet "these data volumes are smaller than ${VOLUME##* } GiB: $small"
}

# Applies the profile's type, IOPS, throughput and size to the data volumes, and creates the volumes of new brokers.
make_volumes() {
  local broker
  load_volumes
  for broker in $(nodes broker "broker=$(volumes broker)"); do modify_volume "$broker" "$(volumes id "broker=$broker" | first)"; done
  # A broker with an instance is not new, so it gets a blank volume only as planned. The held brokers get theirs later.
  create_volumes "$(nodes broker "broker!=$held $(instances broker "broker!=$blank_brokers")")"
}

# create_volumes BROKERS: creates a blank volume for each listed broker that has no volume.
create_volumes() {
  local broker volume created=''
  if [[ -z $CLAIMS || $name = restore ]]; then return; fi
  for broker in $(nodes broker "broker=$1" "broker!=$(volumes broker)"); do
    volume=$(create_volume "$broker" "kafka-broker-id $broker ${BACKUP_TAG:+kafka-backup $BACKUP_TAG}" \
      --availability-zone "$(node "$broker" zone)" $VOLUME $ENCRYPTED) || exit
    is_launched || record_resource volume "$volume"
    created="$created $volume"
  done
  if [ "$created" ]; then wait_until are_listed volumes "$created"; fi
}

# The volumes are found by their tags, and a stack is given their IDs.
plan_volume_release() { :; }
release_volumes() { :; }

# volume_changes BROKER VOLUME: prints the options for modify-volume. They never make a volume smaller or slower than it is.
volume_changes() {
  local type option wanted actual changes=''
  type=$(volumes volume-type "id=$2")
  while read -r option wanted; do
    actual=$(volumes "${option#--}" "id=$2")
    if [[ $option != --size && $VOLUME != *" $type "* ]]; then
      # Across volume types, ignore IOPS and throughput. Change the type only if the current one is slower.
      if [[ " $SLOWER_TYPES " = *" $type "* ]]; then changes+=" $option $wanted" && continue; fi
    elif [ "$wanted" != "$actual" ] && ((wanted > ${actual/None/0})); then
      changes+=" $option $wanted" && continue
    fi
    [ "$wanted" = "$actual" ] || log_once "Broker $1: keeping the manual change to $2: ${option#--} is $actual, not the profile's $wanted"
  done < <(xargs -n 2 <<< "$VOLUME")
  echo "$changes"
}

# modify_volume BROKER VOLUME
modify_volume() {
  local changes
  changes=$(volume_changes "$1" "$2")
  if [ -z "$changes" ]; then return; fi
  if ! aws ec2 modify-volume --volume-id "$2" $changes > /dev/null 2> "$scratch/volume"; then
    grep -qE 'ModificationRate|IncorrectModificationState|OPTIMIZING' "$scratch/volume" || fail "$(grep . "$scratch/volume")"
    log "Broker $1: EBS cannot modify $2 again yet. Run $self launch later. $(grep . "$scratch/volume")"
    return
  fi
  # Wait for the state `optimizing`, in which the new size becomes usable.
  while [ "$(aws ec2 describe-volumes-modifications --volume-ids "$2" \
    --query 'VolumesModifications[].[ModificationState]')" = modifying ]; do sleep 5; done
}
