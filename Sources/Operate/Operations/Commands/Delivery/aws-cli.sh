# Deploys by creating and deleting each resource with the AWS CLI.
# Sets `templates` to the names of the cluster's launch templates that exist.
load_deployment() {
  local directory tags data
  templates=''
  for directory in $(nodes directory | uniq); do
    tags=$(latest_template "$directory" '[VersionNumber, LaunchTemplateData.TagSpecifications[].Tags[].[Key, Value]]') || exit
    if [ -z "$tags" ]; then continue; fi
    if grep -qx "kafka-cluster[[:space:]]$CLUSTER" <<< "$tags"; then
      check_owner "$tags" "the launch template $CLUSTER-$directory"
      if is_template_of_namesake "$CLUSTER-$directory"; then refuse_unrelated 'launch template' "$CLUSTER-$directory" && continue; fi
    else
      # A launch template for pasted user-data may leave the tags to its Auto Scaling group.
      data=$(latest_template "$directory" '[LaunchTemplateData.UserData]') || exit
      if [ -z "$INSTANCES" ] || ! decode_user_data <<< "$data" | is_own_user_data; then
        refuse_unrelated 'launch template' "$CLUSTER-$directory"
        continue
      fi
    fi
    templates="$templates $CLUSTER-$directory"
  done
  load_pasted_group
}

is_deployed() { [ "$templates" ]; }

plan_deploy() {
  local broker
  for broker in $(instances broker "broker!=$BROKERS None"); do
    plan_step "Broker $broker is no longer in the profile. Its instance $(instances id "broker=$broker" | xargs) keeps running until you" \
      "terminate it (docs/change.md)."
  done
  plan_launch_resources
  plan_volumes
  plan_groups
  plan_group_completion
  plan_backup
  if [[ $name = launch || $name = roll ]]; then plan_alarms; fi
}

plan_restore_deploy() {
  if creates_pasted_group; then check_cli_creates_group "${SCALING_GROUPS%% *}"; fi
  plan_launch_resources
}

prepare_restore() { make_launch_resources; }
resume_deployment() { :; }

# Plans what a new instance needs, apart from its volume.
plan_launch_resources() {
  plan_prerequisites
  plan_templates
}

make_launch_resources() {
  make_prerequisites
  make_templates
  if [[ $INSTANCE_PROFILE && -z $INSTANCES ]]; then print_required_access >&2; fi
}

# The script changes neither a role nor a security group of the user's own.
print_required_access() {
  local source ports policy
  if [ "$SECURITY_GROUPS" ]; then
    echo "Your security groups ($SECURITY_GROUPS) must allow these inbound TCP ports:"
    grep . <<< "$INGRESS" | while read -r source ports; do
      source=${source/vpc/the VPC}
      source=${source/admitted/your applications}
      echo "  ${ports// /, } from ${source/nodes/the nodes}"
    done
  fi
  for policy in ${INSTANCE_PROFILE:+iam/policy*.json iam/session.json}; do
    if [ ! -e "$policy" ]; then continue; fi
    echo "Add ${self%/*}/$policy to the role of your instance profile $INSTANCE_PROFILE, with $ACCOUNT in place of any" \
      "ACCOUNT${PRIVATE_ZONE:+, and $dns_zone in place of ZONE}."
  done
}

# Plans what a launch template and its user-data refer to.
plan_prerequisites() {
  plan_hosted_zone
  plan_roles
  plan_bundle
  plan_security_group
  remember_profile_settings
}

make_prerequisites() {
  remember_vpc
  # Placeholders have no tags, so another checkout recognizes them as its own only if the security group exists.
  make_security_group
  make_hosted_zone
  make_roles
  if [ -e bundle.sh ]; then record_resource bundle "$BUNDLE_PATH"; fi
  upload_bundle
  create_ca
}

deploy() {
  make_launch_resources
  make_volumes
  make_groups
  complete_group
  make_backup
}

plan_destroy() {
  local template
  plan_group_removal
  plan_security_group_removal
  for template in $templates; do
    plan_action delete "$template" "Delete the launch template $template."
    # plan_action shows an ID once, and an Auto Scaling group has the name of its template.
    plan_step "Delete the launch template $template."
  done
  plan_role_removal
  plan_backup_removal
  plan_dns_removal
  plan_alarm_removal
}

# destroy INSTANCES
destroy() {
  local template
  # The alarms go before they fire, and the DNS records while a group's instances still show whose they are.
  remove_alarms
  remove_records
  remove_groups
  if [ "$1$TERMINATING" ]; then wait_until are_terminated "$1 $TERMINATING"; fi
  remove_hosted_zones
  remove_security_groups
  for template in $templates; do ignore_error NotFound delete_launch_template "$template"; done
  remove_roles
  remove_backup
}

# Plans again. This exits if it finds a resource that the first listing omitted, because an approved plan accepts no more.
verify_destroy() {
  plan_destroy
  # Another cluster may now reserve the host names.
  forget_resources placeholder
  forget_resources association
}
