# Records which settings the data requires.
# The tag kafka-requires records on each data volume which settings its data requires. Snapshots copy the tag, and `restore` compares it.

# Prints the volumes whose tag is out of date. Until `roll` starts a stage, the brokers run the previous files, whatever is deployed.
unrecorded_volumes() {
  if [ "$name" != roll ] && ! is_stage started; then return; fi
  volumes id "broker=$BROKERS" "requires!=$REQUIRES" | xargs
}

plan_requirements() {
  local outdated
  outdated=$(unrecorded_volumes)
  if [ "$outdated" ]; then plan_step "Tag $outdated with kafka-requires=$REQUIRES, so that restore can tell which backups fit."; fi
}

record_requirements() {
  local outdated
  outdated=$(unrecorded_volumes)
  if [ "$outdated" ]; then aws ec2 create-tags --resources $outdated --tags "Key=kafka-requires,Value=$REQUIRES"; fi
}

# A launch template creates its volumes after the deployment, so this also tags them.
has_recorded_requirements() {
  [ "$(unrecorded_volumes)" ] || return 0
  record_requirements || exit
  unmet "these data volumes lack the tag kafka-requires=$REQUIRES: $(unrecorded_volumes)"
}
