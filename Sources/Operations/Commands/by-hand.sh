#!/bin/bash
# Without CloudFormation or Terraform, this script creates and deletes each resource itself.
DEPLOYMENT="The cluster's launch templates, IAM roles, and Auto Scaling or security groups will be deleted"

# latest_template DIRECTORY QUERY: prints nothing if the launch template does not exist.
latest_template() {
  or_empty 'NotFound|does not exist' aws ec2 describe-launch-template-versions --launch-template-name "$CLUSTER-$1" \
    --versions '$Latest' --query "LaunchTemplateVersions[].$2"
}

load_deployment() {
  local directory tags
  for directory in $(nodes directory | uniq); do
    tags=$(latest_template "$directory" 'LaunchTemplateData.TagSpecifications[].Tags[].[Key, Value]')
    if [ -z "$tags" ]; then continue; fi
    [[ $tags = *kafka-cluster[[:space:]]"$CLUSTER"* ]] ||
      fail "an unrelated launch template is named $CLUSTER-$directory. Delete it, or choose a different cluster name."
    check_owner "$tags" "the launch template $CLUSTER-$directory"
  done
}

# Creates the resources that instances depend on. Create the IAM roles first, so that a name conflict stops the launch early.
prepare() {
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
}

deploy() {
  if [ "$(instances id "broker!=$BROKERS None")" ]; then
    log "These brokers are no longer in the profile. They keep running until you terminate them (docs/grow.md)."
    print_instances "broker!=$BROKERS None" >&2
  fi
  prepare
  make_volumes
#if groups
  make_groups
#else
  make_instances
#endif
  make_backup
}

destroy() {
  local directory
#if groups
  remove_groups
#else
  if [ "$INSTANCES" ]; then aws ec2 terminate-instances --instance-ids $(instances id) > /dev/null; fi
#endif
  if [ "$INSTANCES$TERMINATING" ]; then aws ec2 wait instance-terminated --instance-ids $(instances id) $TERMINATING; fi
#if security-group
  remove_security_group
#endif
  for directory in $(nodes directory | uniq); do
    ignore_error NotFound aws ec2 delete-launch-template --launch-template-name "$CLUSTER-$directory"
  done
#if roles
  remove_roles
#endif
  remove_backup
}

# Creates or updates the launch templates. The version description holds the JSON file's checksum and the AMI's source.
make_templates() {
  local directory file source image deployed_image description expected added pinned=''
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
    sed "1s|{|{$added|; s|\"$source\"|\"$image\"|" "$file" > "$scratch/template.json"
    set -- --launch-template-name "$CLUSTER-$directory" --version-description "$expected" --launch-template-data "file://$scratch/template.json"
    if [ "$deployed_image" ]; then aws ec2 create-launch-template-version "$@"; else aws ec2 create-launch-template "$@"; fi > /dev/null
  done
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
