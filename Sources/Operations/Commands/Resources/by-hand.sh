#!/bin/bash
# Without CloudFormation or Terraform, this script creates and deletes each resource itself.

# latest_template DIRECTORY QUERY: prints nothing if the launch template does not exist.
latest_template() {
  or_empty 'NotFound|does not exist' aws ec2 describe-launch-template-versions --launch-template-name "$CLUSTER-$1" \
    --versions '$Latest' --query "LaunchTemplateVersions[].$2"
}

# Sets `templates` to the names of the cluster's launch templates that exist.
load_deployment() {
  local directory tags data
  templates=''
  for directory in $(nodes directory | uniq); do
    tags=$(latest_template "$directory" '[VersionNumber, LaunchTemplateData.TagSpecifications[].Tags[].[Key, Value]]') || exit
    if [ -z "$tags" ]; then continue; fi
    if grep -qx "kafka-cluster[[:space:]]$CLUSTER" <<< "$tags"; then
      check_owner "$tags" "the launch template $CLUSTER-$directory"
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
#if groups
  plan_groups
#else
  plan_instances
#endif
  plan_backup
}

# Plans what a new instance needs, apart from its volume.
plan_launch_resources() {
#if roles
  plan_roles
#endif
#if bundle
  plan_bundle
#endif
  plan_templates
#if security-group
  plan_security_group
#endif
}

deploy() {
#if roles
  make_roles
#endif
#if bundle
  upload_bundle
#endif
  make_templates
#if security-group
  make_security_group
#endif
  make_volumes
#if groups
  make_groups
#else
  make_instances
#endif
  make_backup
}

plan_destroy() {
  local template
#if groups
  plan_group_removal
#endif
#if security-group
  plan_security_group_removal
#endif
  for template in $templates; do plan_action delete "$template" "Delete the launch template $template."; done
#if roles
  plan_role_removal
#endif
  plan_backup_removal
}

# destroy INSTANCES
destroy() {
  local template
#if groups
  remove_groups
#endif
  if [ "$1$TERMINATING" ]; then aws ec2 wait instance-terminated --instance-ids $1 $TERMINATING; fi
#if security-group
  remove_security_group
#endif
  for template in $templates; do ignore_error NotFound delete_launch_template "$template"; done
#if roles
  remove_roles
#endif
  remove_backup
}

# Sets `template_changes` to one row for each launch template to create or update: directory, AWS CLI command and version description. The
# description holds the JSON file's checksum and the AMI's source.
plan_templates() {
  local directory file source image deployed_image description expected added pinned=''
  template_changes=''
  for directory in $(nodes directory | uniq); do
    file=$directory/launch-template.json
    source=$(nodes image "directory=$directory" | first)
    description=$(latest_template "$directory" '[LaunchTemplateData.ImageId, VersionDescription]')
    read -r deployed_image description <<< "$description"
    image=$source
#if latest-image
    # Pin the AMI, so that a replacement instance boots the same AMI as the other brokers.
    image=$(select_rows 'source image' image "source=$source" <<< "$pinned" | first)
    if [[ -z $image$new_image && $description = *" $source" ]]; then image=$deployed_image; fi
    image=${image:-$(resolve_image "$source")}
    pinned="$pinned$source $image"$'\n'
#endif
    expected="$(cksum < "$file") $source"
    if [ "$deployed_image $description" = "$image $expected" ]; then continue; fi
    added=$(added_settings "$directory")
    sed "1s|{|{$added|; s|\"$source\"|\"$image\"|" "$file" > "$scratch/$directory.json"
    if [ "$deployed_image" ]; then
      plan_step "Add a version to the launch template $CLUSTER-$directory, with the AMI $image."
      template_changes+="$directory create-launch-template-version $expected"$'\n'
    else
      plan_step "Create the launch template $CLUSTER-$directory, with the AMI $image."
      template_changes+="$directory create-launch-template $expected"$'\n'
    fi
  done
}

make_templates() {
  local directory command description
  while read -r directory command description; do
    if [ -z "$directory" ]; then continue; fi
    aws ec2 "$command" --launch-template-name "$CLUSTER-$directory" --version-description "$description" \
      --launch-template-data "file://$scratch/$directory.json" > /dev/null
  done <<< "$template_changes"
}

# added_settings DIRECTORY: prints the JSON members that the README's commands add to launch-template.json, if the launch template has
# them. A new version must keep them, or the next instance would be unreachable.
added_settings() {
  local row profile groups
  row=$(latest_template "$1" 'LaunchTemplateData.[IamInstanceProfile.Name, to_string(SecurityGroupIds)]') || exit
  read -r profile groups <<< "$row"
  if [ "$profile" = "kafka-$CLUSTER" ] && ! grep -q '"IamInstanceProfile"' "$1/launch-template.json"; then
    printf '"IamInstanceProfile": {"Name": "%s"},' "$profile"
  fi
  if [[ $groups = *sg-* ]] && ! grep -qE '"(SecurityGroupIds|NetworkInterfaces)"' "$1/launch-template.json"; then
    printf '"SecurityGroupIds": %s,' "$groups"
  fi
}
