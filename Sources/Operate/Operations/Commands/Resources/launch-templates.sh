# Creates and updates the launch templates.
# Stands for the ID of a security group that is only planned.
NEW_SECURITY_GROUP=sg-to-be-created

# latest_template DIRECTORY QUERY [OPTION...]
latest_template() { describe_template "$CLUSTER-$1" '$Latest' "${@:2}"; }

# Sets `template_changes` to one row for each launch template to create or update: directory, AWS CLI command and version description. The
# description holds the JSON file's checksum and the AMI's source.
plan_templates() {
  local directory file source image row deployed_image profile groups description expected deployed pinned=''
  template_changes=''
  for directory in $(nodes directory | uniq); do
    file=$directory/launch-template.json
    source=$(nodes image "directory=$directory" | first)
    # Read these together: a second query may not find the launch template (EC2 developer guide, "Eventual consistency").
    row=$(latest_template "$directory" '[LaunchTemplateData.ImageId, LaunchTemplateData.IamInstanceProfile | Name || Arn,
      LaunchTemplateData.to_string(SecurityGroupIds || NetworkInterfaces[0].Groups), VersionDescription]')
    read -r deployed_image profile groups description <<< "$row"
    # Pin the AMI, so that a replacement instance boots the same AMI as the other brokers.
    image=$(select_rows 'source image' image "source=$source" <<< "$pinned" | first)
    if [[ -z $image$new_image && $description = *" $source" ]]; then image=$deployed_image; fi
    image=${image:-$(resolve_image "$source")}
    pinned="$pinned$source $image"$'\n'
    expected="$(cksum < "$file") $source"
    if [ "$deployed_image $description" = "$image $expected" ] && ! lacks_security_group "$groups"; then continue; fi
    profile=$(next_profile "$directory" "${profile##*/}" "$description")
    groups=$(added_security_groups "$directory" "$groups")
    sed "s|\"$source\"|\"$image\"|" "$file" | with_profile "$profile" | with_security_groups "$groups" > "$scratch/$directory.json"
    if [ "$deployed_image" ]; then
      deployed=$(latest_template "$directory" LaunchTemplateData --output json)
      [ "$deployed" ] || plan_step "Could not read the launch template $CLUSTER-$directory, so this plan does not show which settings it loses."
      plan_change "Add a version to the launch template $CLUSTER-$directory" "$deployed" "$(< "$scratch/$directory.json")"
      template_changes+="$directory create-launch-template-version $expected"$'\n'
    else
      plan_step "Create the launch template $CLUSTER-$directory, with the AMI $image."
      template_changes+="$directory create-launch-template $expected"$'\n'
    fi
  done
}

make_templates() {
  local directory command description tags
  while read -r directory command description; do
    if [ -z "$directory" ]; then continue; fi
    tags=''
    [[ $command = *-version ]] || tags=$(tag_specification launch-template Name "$CLUSTER-$directory")
    sed "s/\"$NEW_SECURITY_GROUP\"/\"$security_group\"/" "$scratch/$directory.json" > "$scratch/template.json"
    aws ec2 "$command" --launch-template-name "$CLUSTER-$directory" --version-description "$description" \
      --launch-template-data "file://$scratch/template.json" ${tags:+--tag-specifications "$tags"} > /dev/null
  done <<< "$template_changes"
}

# lacks_security_group GROUPS: unlike a single instance, an Auto Scaling group takes its security group only from the launch template.
lacks_security_group() { [ "$RULES" ] && creates_pasted_group && [[ $1 != *"${security_group:-$NEW_SECURITY_GROUP}"* ]]; }
