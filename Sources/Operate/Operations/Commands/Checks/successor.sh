# Shows what the successor of an instance will not get.
# plan_successor BROKER: compares the instance with the deployed launch template. The deployment's plan shows how that template changes.
plan_successor() {
  local instance template old new changes groups keys='AMI: ImageId, KeyName: KeyName'
  instance=$(instances id "broker=$1" | first)
  if [ -z "$instance" ]; then return; fi
  template=$(next_template "$1")
  old=$(aws ec2 describe-instances --instance-ids "$instance" --output json --query "Reservations[].Instances[].{$keys,
    InstanceProfile: IamInstanceProfile.Arn, SecurityGroups: SecurityGroups[].GroupId, Tags: Tags[?!starts_with(Key, 'aws:')].Key,
    OtherVolumes: BlockDeviceMappings[?!contains(['/dev/xvda', '/dev/sda1', '$DEVICE'], DeviceName)].Ebs.VolumeId,
    ElasticIP: NetworkInterfaces[?Attachment.DeleteOnTermination && Association.IpOwnerId != 'amazon'].Association.PublicIp}")
  new=${template:+$(describe_template $template "LaunchTemplateData.{$keys, InstanceProfile: IamInstanceProfile.Name || IamInstanceProfile.Arn,
    SecurityGroups: SecurityGroupIds || NetworkInterfaces[0].Groups, Tags: TagSpecifications[?ResourceType == 'instance'].Tags[].Key}" --output json)}
  if [ -z "$new" ]; then
    plan_step "The successor of $instance gets only the rendered settings, in place of these: $(list_changes "$old" '' | sed 's/ → none//g')."
    return
  fi
  groups=$(successor_groups "$1")
  # A network interface with a fixed address keeps its security groups.
  if [ "$groups" ] || [[ $new != *'"sg-'* ]]; then
    new=$(grep -v '"sg-' <<< "$new" && printf 'SecurityGroups: %s\n' ${groups:-$(grep -o 'sg-[0-9a-f]*' <<< "$old")})
  fi
  changes=$(list_changes "$(without_arns <<< "$old")" "$(without_arns <<< "$new")")
  if [ "$changes" ]; then plan_step "$instance differs from its launch template, so its successor changes: $changes."; fi
}

# warn_of_unfixed_templates BROKERS ADVICE: BOOT_FIXES is a table like NODE_FIXES, of the fixes that only a new instance needs.
warn_of_unfixed_templates() {
  local broker code marker risk
  if [ -z "$BOOT_FIXES" ]; then return; fi
  for broker in $1; do
    code=$(deployed_code "$broker") || { log "Warning: could not check the boot code in the launch template of broker $broker." && continue; }
    while read -r marker risk; do
      if [[ $code && $code != *"$marker"* ]]; then log_once "Warning: the launch template lacks a fix, without which $risk. $2"; fi
    done <<< "$BOOT_FIXES"
  done
}

# deployed_code BROKER: prints the user-data and the bundle of its next instance, or nothing if it has no launch template.
deployed_code() {
  local data bundle
  data=$(deployed_user_data "$1" | tr -d '\r' | decode_files) || return
  echo "$data"
  bundle=$(sed -n "s/^ *BUNDLE='\(.*\)'$/\1/p" <<< "$data")
  if [ "$bundle" ]; then print_bundle "$bundle"; fi
}

without_arns() { sed 's,"arn:[^"]*/,",'; }
