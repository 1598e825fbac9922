# Compares instances and launch templates with the rendered files.
# verify_brokers [BROKERS [ADVICE]]: every broker must have a running instance with its data volume. BROKERS must also run the rendered files.
verify_brokers() {
  local broker
  verify --advice "${2-}" have_volumes_attached
  check_unambiguous
  for broker in ${1-}; do verify --advice "${2-}" runs_rendered_files "$broker"; done
}

have_volumes_attached() {
  local broker instance
  for broker in $BROKERS; do
    instance=$(instances id "broker=$broker" state=running | xargs)
    [[ $instance && $instance != *' '* ]] || unmet "broker $broker should have one running instance, but has ${instance:-none}" || return
    [ "$(volumes id "broker=$broker" "instance=$instance")$(instances id "id=$instance" disk!=None)" ] ||
      unmet "$instance of broker $broker has no data volume attached" || return
  done
}

runs_rendered_files() {
  local instance difference
  instance=$(instance "$1") || exit
  [ "$instance" ] || unmet "broker $1 has no instance" || return
  difference=$(instance_difference "$1" "$instance") || exit
  [ -z "$difference" ] || unmet "the new instance $instance of broker $1 $difference"
}

# is_accepted BROKER PART HASH: whether HASH counts as up to date. PART is `launch` or a file name.
is_accepted() { [[ " $ACCEPTED_HASHES " = *" $1:$2:$3 "* ]]; }

# instance_difference BROKER INSTANCE: prints how the instance differs from the rendered files, or nothing.
instance_difference() {
  local data image
  image=$(node "$1" image)
  if [ "$new_image" ]; then image=$(resolve_image "$image") || exit; fi
  data=$(user_data "$2") || exit
  launch_difference "$1" "$(instances type "id=$2")" "$(instances image "id=$2")" "$image" <<< "$data"
}

# launch_difference BROKER TYPE IMAGE RENDERED_IMAGE: reads the user-data from standard input. Any AMI matches a parameter's latest one.
launch_difference() {
  local changes=''
  [ "$2" = "$(node "$1" type)" ] || changes+=", instance type $2 → $(node "$1" type)"
  [[ $4 != ami-* || $3 = "$4" ]] || changes+=", AMI $3 → $4"
  is_user_data_current "$1" "$2" || changes+=", user-data"
  if [ "$changes" ]; then echo "differs from the rendered files (${changes:2})"; fi
}

# is_user_data_current BROKER TYPE: reads the user-data from standard input.
is_user_data_current() {
  local data hash
  data=$(cat)
  hash=$(sed -n '2s/.*, launch \([0-9a-f]*\)$/\1/p' <<< "$data")
  if [ -z "$hash" ]; then
    # Older user-data has no hash. Hash the instance type and the user-data, excluding the files that a restart can update.
    hash=old-$({
      echo "$2"
      awk '/^- path: / {skip = $3 ~ /(docker-compose.yml|broker-[0-9]+.yml|acls)$/} /^[a-z]/ {skip = 0} !skip' <<< "$data"
    } | openssl sha256 -r | cut -c -8)
    if is_accepted "$1" launch none; then return; fi
  fi
  is_accepted "$1" launch "$hash"
}

user_data() { encoded_user_data "$1" | decode_user_data; }
encoded_user_data() { aws ec2 describe-instance-attribute --instance-id "$1" --attribute userData --query UserData.Value; }

decode_user_data() {
  local data
  data=$(cat)
  if is_encoded_twice "$data"; then data=$(base64 --decode <<< "$data" | tr -d '\r'); fi
  base64 --decode <<< "$data" 2> /dev/null | gzip -dcf 2> /dev/null | tr -d '\0' || true
}

# The EC2 console encodes user-data.gz.base64 again unless its checkbox is selected. That file begins with H4sI.
is_encoded_twice() { [[ $1 = SDRzS* ]]; }

rendered_hop_limit() { sed -n 's/.*"HttpPutResponseHopLimit": \([0-9]*\).*/\1/p' broker*/launch-template.json | sort -n | tail -n 1; }

# Reads lines of user-data, and prints them as they would be if no file were encoded.
decode_files() {
  local line
  while IFS='' read -r line; do
    case $line in
      '  encoding: gz+b64') ;;
      '  content: H4sI'*)
        echo '  content: |'
        decode_user_data <<< "${line#*: }" | awk '{ print (length($0) ? "    " $0 : "") }'
        ;;
      *) printf '%s\n' "$line" ;;
    esac
  done
}

# check_templates BROKERS: exits unless each broker's next instance would get the rendered files.
check_templates() {
  local broker difference
  for broker in $1; do
    difference=$(template_difference "$broker") || exit
    [ -z "$difference" ] || fail "$difference, so broker $broker was not replaced. Run $self launch --no-wait to deploy the rendered files." \
      "If the Auto Scaling group or its launch template is your own, update it yourself."
  done
}

# has_rendered_template BROKER: no deployment updates an Auto Scaling group of the user's own, so that gets only a warning.
has_rendered_template() {
  local difference
  difference=$(template_difference "$1") || exit
  if [ -z "$difference" ]; then return; fi
  [ "$(instances group "broker=$1" "group!=None $CLUSTER-$(node "$1" directory)")" ] || unmet "$difference" || return
  log "Warning: $difference. Update it: until then, a replacement of broker $1 would not get the rendered files."
}

# outdated_own_templates BROKERS: like template_difference, but only for the launch templates that a deployment would not update.
outdated_own_templates() {
  local brokers broker
  brokers=$(brokers_with_own_template "$1") || exit
  for broker in $brokers; do template_difference "$broker"; done
}

brokers_with_own_template() {
  local broker group template
  for broker in $(instances broker "broker=$1" "group!=None ${TRACKS_RESOURCES:+$(groups_of "$1")}"); do
    group=$(instances group "broker=$broker" | first)
    template=$(describe_group "$group" "$GROUP_TEMPLATE.[LaunchTemplateName, Version]" | xargs) || exit
    [ "$template" = "$CLUSTER-$(node "$broker" directory) \$Latest" ] || echo "$broker"
  done
}

GROUP_TEMPLATE='[LaunchTemplate || MixedInstancesPolicy.LaunchTemplate.LaunchTemplateSpecification][]'

# next_template BROKER: prints the ID or name, and the version, of the launch template of the broker's next instance.
next_template() {
  local group
  group=$(instances group "broker=$1" group!=None | first)
  group=${group:-$(groups_of "$1")}
  if [ -z "$group" ]; then echo "$CLUSTER-$(node "$1" directory) \$Latest" && return; fi
  group_template "$group"
}

group_template() { describe_group "$1" "$GROUP_TEMPLATE.[LaunchTemplateId, Version]" | sed -n 's/None$/$Default/; /^lt-/p'; }

# describe_template TEMPLATE VERSION QUERY [OPTION...]: an empty VERSION means all. Prints nothing if the launch template does not exist.
describe_template() {
  local selector=name
  if [[ $1 =~ ^lt-[0-9a-f]+$ ]]; then selector=id; fi
  or_empty 'NotFound|does not exist' aws ec2 describe-launch-template-versions --launch-template-$selector "$1" ${2:+--versions "$2"} \
    --query "LaunchTemplateVersions[].$3" "${@:4}"
}

# template_difference BROKER: prints how the launch template of the broker's next instance differs from the rendered files, or nothing.
template_difference() {
  local directory template version row image type data expected difference
  directory=$(node "$1" directory)
  row=$(next_template "$1") || exit
  [ "$row" ] || { echo "found no launch template for the Auto Scaling group of broker $1" && return; }
  read -r template version <<< "$row"
  row=$(describe_template "$template" "$version" 'LaunchTemplateData.[ImageId, InstanceType, UserData]') || exit
  [ "$row" ] || { echo "found no launch template $template" && return; }
  read -r image type data <<< "$row"
  data=$(decode_user_data <<< "$data")
  expected=$(node "$1" image)
  # A group can set the instance type itself, and a template can name a parameter instead of an AMI. The new instance is verified too.
  if [ "$type" = None ]; then type=$(node "$1" type); fi
  if [[ $image != ami-* ]]; then image=$expected; fi
  difference=$(launch_difference "$1" "$type" "$image" "$expected" <<< "$data")
  if [ -z "$difference" ] && [ "$(kafka_files <<< "$data")" != "$(kafka_files < "$directory/user-data.yaml")" ]; then
    difference='does not have the rendered compose file or ACLs'
  fi
  if [ "$difference" ]; then echo "version $version of the launch template $template $difference"; fi
}

# kafka_files [LINE]: prints that line of the user-data, and the files that the launch hash leaves out because a restart can update them.
# They may be in the bundle.
kafka_files() {
  tr -d '\r' | awk -v header="${1-0}" '
    /^- path: / { is_shown = $3 ~ /(docker-compose.yml|broker-[0-9]+.yml|acls)$/ }
    /^[a-z]/ { is_shown = 0 }
    is_shown || NR == header || /^ *BUNDLE=/' | decode_files
}

# Hashes what all forms of one user-data have in common. Lineage.swift computes the same.
hash_user_data() { kafka_files 2 | hash_text; }
hash_text() { tr -d '\r' | openssl sha256 -r | cut -c -8; }

# embedded_file NAME: prints that file of /etc/kafka-node from the user-data on standard input.
embedded_file() {
  tr -d '\r' | awk -v path="^/etc/kafka-node/($1)$" '/^[^ ]/ { is_shown = $3 ~ path } is_shown' | decode_files | sed -n 's/^    //p'
}

embedded_compose_file() { embedded_file "docker-compose.yml|broker-$1.yml"; }
