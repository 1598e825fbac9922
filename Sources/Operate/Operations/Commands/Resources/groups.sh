# Creates and deletes the Auto Scaling groups.
# own_group_size GROUP: prints the desired capacity, or nothing if the cluster has no such Auto Scaling group. A group that was created from
# pasted commands may lack the cluster's tag, but then has its instances or launch template.
own_group_size() {
  local row size tag template
  row=$(describe_group "$1" "[DesiredCapacity, $(tag_query kafka-cluster), LaunchTemplate.LaunchTemplateName]") || exit
  if [ -z "$row" ]; then return; fi
  read -r size tag template <<< "$row"
  if [[ $tag = "$CLUSTER" || $(instances id "group=$1") || "$templates " = *" $template "* ]]; then
    echo "$size"
  else
    refuse_unrelated 'Auto Scaling group' "$1"
  fi
}

# Sets `own_groups`.
plan_groups() {
  local group size subnets current
  own_groups=''
  while read -r group size subnets; do
    current=$(own_group_size "$group")
    if [ -z "$current" ]; then
      check_cli_creates_group "$group"
      plan_step "Create the Auto Scaling group $group with a capacity of $size in ${subnets//,/, }, and suspend its process AZRebalance."
      continue
    fi
    ((current <= size)) || fail "the Auto Scaling group $group has a capacity of $current, not $size, and Auto Scaling would choose which" \
      "instance to terminate. Terminate the extra instance yourself (docs/change.md), then run this command again."
    current=$(describe_group "$group" '[MinSize, MaxSize, DesiredCapacity, VPCZoneIdentifier]')
    current=$(list_changes "$(group_settings $current)" "$(group_settings "$size" "$size" "$size" "$subnets")")
    if [ "$current" ]; then plan_step "Update the Auto Scaling group $group: $current."; fi
    current=$(describe_group "$group" '[InstanceMaintenancePolicy.MinHealthyPercentage, InstanceMaintenancePolicy.MaxHealthyPercentage]')
    [ "${current/$'\t'/,}" = "$(maintenance_policy "$group" | tr -dc 0-9,)" ] || plan_maintenance_policy "$group"
    plan_rebalancing "$group"
    own_groups="$own_groups $group"
  done < <(grep . <<< "$SCALING_GROUPS")
}

# check_cli_creates_group GROUP: the CLI rejects a parameter that its skeleton lacks. Printing the skeleton makes no request.
check_cli_creates_group() {
  local skeleton setting=AvailabilityZoneDistribution
  grep -q $setting "autoscaling/$1.json" || return 0
  skeleton=$(aws autoscaling create-auto-scaling-group --generate-cli-skeleton 2> /dev/null) || return 0
  [[ $skeleton != *AutoScalingGroupName* || $skeleton = *$setting* ]] || fail "this AWS CLI is too old to create the Auto Scaling group $1," \
    "because it lacks $setting. Nothing was changed. Install a version from 2025 or later, and run this command again."
}

plan_maintenance_policy() { plan_step "Give the Auto Scaling group $1 an instance maintenance policy that terminates before it launches."; }

group_settings() { printf 'MinSize: %s\nMaxSize: %s\nDesiredCapacity: %s\nSubnets: %s\n' "$@" | sed $'s/,/\\\nSubnets: /g'; }

make_groups() {
  local group size subnets
  while read -r group size subnets; do
    if [[ "$own_groups " = *" $group "* ]]; then
      aws autoscaling update-auto-scaling-group --auto-scaling-group-name "$group" --min-size "$size" --max-size "$size" \
        --desired-capacity "$size" --vpc-zone-identifier "$subnets"
    else
      sed '/"InstanceMaintenancePolicy"/,/}/d' "autoscaling/$group.json" > "$scratch/$group.json"
      retrying "$UNKNOWN_PROFILE" aws autoscaling create-auto-scaling-group --cli-input-json "file://$scratch/$group.json" \
        --vpc-zone-identifier "$subnets"
    fi
    set_maintenance_policy "$group"
    suspend_rebalancing "$group"
  done < <(grep . <<< "$SCALING_GROUPS")
}

maintenance_policy() { echo "{$(grep HealthyPercentage "autoscaling/$1.json")}"; }

# This is a call of its own, because an AWS CLI from before November 2023, such as Debian 12's, rejects the option.
set_maintenance_policy() {
  local error
  error=$(aws autoscaling update-auto-scaling-group --auto-scaling-group-name "$1" \
    --instance-maintenance-policy "$(maintenance_policy "$1")" 2>&1) && return
  [[ $error = *'Unknown options'* ]] || fail "$(grep . <<< "$error")"
  log "Warning: this AWS CLI is too old to set the instance maintenance policy of $1. Update it, and run $self launch again."
}

plan_group_removal() {
  local group size
  own_groups=''
  while read -r group _; do
    size=$(own_group_size "$group")
    if [ -z "$size" ]; then continue; fi
    plan_action delete "$group" "Delete the Auto Scaling group $group."
    own_groups="$own_groups $group"
  done < <(grep . <<< "$SCALING_GROUPS")
}

remove_groups() {
  local group
  for group in $own_groups; do ignore_error 'not found' delete_group "$group"; done
}
