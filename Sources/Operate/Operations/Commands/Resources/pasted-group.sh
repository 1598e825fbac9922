# Manages the one Auto Scaling group of a pasted cluster.
# The script creates, enlarges and deletes that group. It never shrinks it, because Auto Scaling would choose the instance to terminate.

# The Auto Scaling group that launches the instances, if it exists.
pasted_group=''

# Sets `group_state` to `missing` if the cluster has neither a group nor instances, to `ours` if its group has the name and the tags
# that its README gives, and otherwise to `users`. Sets SCALING_GROUPS if the command must create or delete the group.
load_pasted_group() {
  local rows own=$CLUSTER-brokers subnets
  if [[ -z $NEEDS_OWN_GROUP || $group_state ]]; then return; fi
  rows=$(aws autoscaling describe-auto-scaling-groups --query "AutoScalingGroups[?!Status && (Tags[?Key=='kafka-cluster' && Value=='$CLUSTER'] ||
    contains($GROUP_TEMPLATE.LaunchTemplateName, '$own'))].[AutoScalingGroupName, DesiredCapacity, $(tag_query kafka-created-by)]") || exit
  pasted_group=$(select_rows 'name size creator' name size!=0 <<< "$rows" | first)
  if [ "$(select_rows 'name size creator' name "name=$own" creator=kafka-cloud-init <<< "$rows")" ]; then
    group_state=ours pasted_group=$own
  elif [ "$rows$INSTANCES" ]; then
    group_state=users
  else
    group_state=missing
  fi
  case $group_state/$name in
    ours/delete | missing/delete) SCALING_GROUPS=$own ;;
    missing/launch | missing/restore | missing/roll)
      wait_until is_not_deleting "$own"
      subnets=$(choose_subnets) || exit
      SCALING_GROUPS="$own $(nodes broker | grep -c .) $subnets" ;;
  esac
}

# A deleted group keeps its name for some minutes, with the status "Delete in progress" (Auto Scaling API reference, AutoScalingGroup).
is_not_deleting() { [[ $(describe_group "$1" '[Status]') != Delete* ]] || unmet "the earlier Auto Scaling group $1 is still being deleted"; }

creates_pasted_group() { [[ $group_state = missing && $SCALING_GROUPS ]]; }

# Plans the group's growth, and the calls that follow its creation, in case a launch was interrupted between them. Sets `growth` to the
# options of the update, and `needs_maintenance_policy`.
plan_group_completion() {
  local row size maximum minimum_healthy subnets zones count
  growth='' needs_maintenance_policy=''
  if [[ ! $group_state/$name =~ ^ours/(launch|roll)$ ]]; then return; fi
  row=$(describe_group "$pasted_group" "[DesiredCapacity, MaxSize, InstanceMaintenancePolicy.MinHealthyPercentage, VPCZoneIdentifier,
    join(' ', AvailabilityZones)]")
  [ "$row" ] || fail "Auto Scaling no longer lists the group $pasted_group. Run this command again."
  read -r size maximum minimum_healthy subnets zones <<< "$row"
  count=$(nodes broker | grep -c .)
  if ((size < count)); then
    if [ "$(nodes zone "zone!=$zones")" ]; then subnets+=,$(choose_subnets "zone!=$zones"); fi
    plan_step "Enlarge the Auto Scaling group $pasted_group: capacity $size → $count, in ${subnets//,/, }."
    growth="--min-size $count --max-size $((maximum > count ? maximum : count)) --desired-capacity $count --vpc-zone-identifier $subnets"
  fi
  if [[ $growth || $minimum_healthy = None ]]; then
    plan_maintenance_policy "$pasted_group"
    needs_maintenance_policy=yes
  fi
  plan_rebalancing "$pasted_group"
}

complete_group() {
  if [[ ! $group_state/$name =~ ^ours/(launch|roll)$ ]]; then return; fi
  if [ "$needs_maintenance_policy" ]; then set_maintenance_policy "$pasted_group"; fi
  suspend_rebalancing "$pasted_group"
  if [ "$growth" ]; then aws autoscaling update-auto-scaling-group --auto-scaling-group-name "$pasted_group" $growth; fi
}
