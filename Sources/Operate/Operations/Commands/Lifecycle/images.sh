# Pulls new container images before a roll stops a broker.
# The rows "BROKER ACTION IMAGE [PLATFORM]" that are yet to be pulled.
pending_pulls=''

# plan_pulls BROKER ACTION
plan_pulls() {
  local current row
  current=$(running_compose_file "$1")
  while read -r row; do
    plan_step "Before any broker stops, pull ${row%% *} on the running nodes that need it."
    pending_pulls+="$1 $2 $row"$'\n'
  done < <(comm -13 <(list_images <<< "$current") <(list_images < "broker-$1/docker-compose.yml"))
}

# Reads a compose file, and prints "IMAGE [PLATFORM]" for each image that Compose certainly pulls under that name.
list_images() {
  flatten | awk -F '\t' '
    split($1, path, ".") < 3 || path[1] != "services" { next }
    { setting[path[2], path[3]] = $2; services[path[2]] }
    END {
      for (name in services) {
        if ((name, "build") in setting) built[setting[name, "image"]]
      }
      for (name in services) {
        image = setting[name, "image"]
        if (image ~ /^$|[$]/ || image in built || (name, "profiles") in setting || setting[name, "pull_policy"] == "never") continue
        print image, setting[name, "platform"]
      }
    }' | sort -u
}

# pull_images [deployed]: runs before the deployment, so that no launch template gets a wrong image. But only the deployment lets the
# nodes' role read a new repository of Amazon ECR, so such an image waits for a second call.
pull_images() {
  local rows=$pending_pulls broker action image platform error difference attempt=(pull_on_node) advice="Fix that, render, and run $self roll again."
  local denied='not authorized to perform: ecr:|[.]dkr[.]ecr.*403 Forbidden'
  pending_pulls=''
  if [ "${1-}" ]; then
    advice+=" Do this soon: until then, any replacement instance gets that image."
    # A new IAM policy takes effect with a delay.
    attempt=(retrying "$denied" pull_on_node)
  fi
  while read -r -u 3 broker action image platform; do
    log "Broker $broker: pulling $image"
    if error=$("${attempt[@]}" "$broker" "$image" "$platform" 2>&1); then
      if [ "$error" ]; then log "$error"; fi
      continue
    fi
    difference=''
    if [ "$action" = replace ]; then difference=$(describe_pull_difference "$broker" "$error"); fi
    if [ "$difference" ]; then
      log "Warning: broker $broker cannot pull $image. Continuing, because its new instance gets $difference. $(first <<< "$error")"
    elif [[ -z ${1-} && $error =~ $denied ]]; then
      pending_pulls+="$broker $action $image $platform"$'\n'
    else
      log "$error"
      [ "$action" != replace ] || log "A new instance does not get a login that you add to this one. If you are sure that it can pull the" \
        "image, run $self launch --no-wait, and $self replace $broker."
      fail "broker $broker cannot pull $image, so no broker was restarted. The cause is shown above. $advice"
    fi
  done 3< <(grep . <<< "$rows")
}

# pull_on_node BROKER IMAGE PLATFORM: a broker that is unreachable must still be replaceable.
pull_on_node() {
  local instance status=255
  instance=$(instances id "broker=$1" state=running)
  if [ "$instance" ]; then
    status=0
    time_limit=1200 call_node "$instance" pull_missing_image "$@" || status=$?
  fi
  if [ $status = 255 ]; then echo "Skipped the pull, because broker $1 is unreachable."; else return $status; fi
}

# describe_pull_difference BROKER ERROR: prints why the broker's next instance may be able to pull what the running one cannot.
describe_pull_difference() {
  local instance type image settings architectures profile
  read -r instance type image <<< "$(instances id,type,image "broker=$1")"
  settings=$(user_data "$instance" | print_pull_settings) || exit
  architectures=$(aws ec2 describe-instance-types --instance-types $({ echo "$type" && node "$1" type; } | uniq) \
    --query "InstanceTypes[].[contains(ProcessorInfo.SupportedArchitectures, 'arm64')]" | sort -u) || exit
  profile=$(aws ec2 describe-instances --instance-ids "$instance" --query 'Reservations[].Instances[].[IamInstanceProfile.Arn]') || exit
  if [[ $architectures = *$'\n'* && $2 != *'An image does not exist.'* ]]; then
    echo 'another architecture'
  elif [ "$settings" != "$(print_pull_settings < "$(node "$1" directory)/user-data.yaml")" ]; then
    echo 'other settings for Docker, a registry or a proxy'
  elif [[ $(node "$1" image) = ami-* && $(node "$1" image) != "$image" ]]; then
    echo 'another AMI, which can hold credentials'
  elif [[ $2 = *.dkr.ecr* && ! ${profile##*/} =~ ^${INSTANCE_PROFILE:-$STACK.*}$ ]]; then
    echo 'another instance profile'
  elif [[ $2 = *'no space left on device'* ]]; then
    echo 'an empty root volume'
  fi
}

# Reads user-data, and prints its ECR registries, and each of the profile's files and keys that mentions Docker, a proxy or CA certificates.
print_pull_settings() {
  tr -d '\r' | decode_files | awk '
    function flush() { if (!is_generated && tolower(item) ~ /docker|proxy|ca.(cert|trust)/) print item; item = "" }
    /^ *REGISTRIES=/ { $1 = $1; print }
    /^[-a-z]/ { flush(); is_generated = /^- (path: (\/etc\/kafka-node\/|\/usr\/sbin\/kafka-node|\/etc\/systemd\/.*\/kafka-)|systemctl )/ }
    # Our own daemon.json, which only some packings write as a file of its own.
    /^    [{]"live-restore": true, "log-driver": "local", "bip": "[^"]*", "default-address-pools": [^]]*[]][}]$/ { is_generated = 1 }
    !/^#/ { item = item $0 "\n" }
    END { flush() }'
}
