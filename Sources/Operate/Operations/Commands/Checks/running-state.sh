# Refuses files that do not fit the running cluster.
# Exits unless the cluster is in the state of the rendered files (REQUIRES), or in one that `render` has checked them against (DEPLOYS_OVER).
# The tag kafka-requires is set before a roll restarts the first broker, and misses changes by hand. So if it does not fit, the nodes decide.
check_running_state() {
  local tags tag
  [ -z "$NEEDS_DATA" ] || has_volumes_or_instances || fail "these files continue a cluster that has grown or is migrating, and cannot start" \
    "a new one. To get its data back, run $self restore. For a new cluster, remove this directory and render again."
  tags=$(volumes requires "broker=$BROKERS" requires!=None | sort -u)
  for tag in ${tags:-None}; do
    is_deployable_over "$tag" || check_nodes "$tag"
  done
}

is_deployable_over() {
  local pattern
  # shellcheck disable=SC2053  # A field is * where an earlier version of this program did not record it.
  while read -r pattern; do if [[ $1 = $pattern ]]; then return; fi; done <<< "$REQUIRES"$'\n'"$DEPLOYS_OVER"
  return 1
}

# check_nodes TAG: TAG is None if the volumes have none.
check_nodes() {
  local broker instance file is_answered='' silent=''
  while read -r -u 3 broker instance; do
    if [ "$instance" ] && file=$(time_limit=$(at_most 30) call_node "$instance" print_running_compose_file 2> /dev/null) && [ "$file" ]; then
      is_answered=yes
      check_state "$(node_state "$broker" "$1" "$file")" "broker $broker"
    else
      silent+=" $broker"
    fi
  done 3<<< "$(instances broker,id "broker=$BROKERS" state=running)"
  if [[ $is_answered && $silent && $1 != None ]]; then
    plan_step "The tag kafka-requires is $1, and broker$silent cannot show whether it has run with those settings."
    plan_question "Continue as if it had not? If unsure, answer no."
  fi
  if [ "$is_answered" ]; then return; fi
  if [ "$1" = None ]; then check_launched_state; else check_state "$1" "the data on $(volumes id "requires=$1" | xargs)"; fi
}

# Checks the user-data of the newest instance. A restart may have upgraded its broker since, so only a later release is certain.
check_launched_state() {
  local broker instance file state release
  read -r _ broker instance <<< "$(instances launched,broker,id "broker=$BROKERS" | sort | tail -n 1)"
  if [ -z "$instance" ]; then return; fi
  file=$(user_data "$instance" | embedded_compose_file "$broker") || exit
  if [ -z "$file" ]; then return; fi
  state=$(node_state "$broker" None "$file")
  if is_deployable_over "$state"; then return; fi
  release=$(state_field release "$state")
  is_earlier_or_same_release "$release" "${RELEASE%.*}" || refuse_files "$state" "the user-data of $instance"
  plan_step "No node responds, and the user-data of $instance $(describe_mismatch "$state"). render has not checked that change."
  plan_question "Do the brokers already run the settings of the rendered files? If unsure, answer no."
}

is_earlier_or_same_release() { [ "$(printf '%s\n' "$1" "$2" | sort -t . -k 1,1n -k 2,2n | tail -n 1)" = "$2" ]; }

# check_state STATE SUBJECT
check_state() {
  local old new
  if is_deployable_over "$1"; then return; fi
  old=$(state_field security "$1")
  new=$(state_field security "$REQUIRES")
  is_deployable_over "${1/security:$old/security:$new}" || refuse_files "$1" "$2"
  # The stages exist so that old and new brokers can talk to each other, which they need not if none runs.
  if ! is_kafka_stopped; then
    log "To change the security of all nodes at once, first stop Kafka on each: $self shell BROKER sudo kafka-node stop"
    refuse_files "$1" "$2"
  fi
  plan_step "No broker is running, so security changes all at once: $old → $new."
  if [[ $old != off && $new != on ]]; then plan_risk "Clients GET ACCESS without an ACL."; fi
}

is_kafka_stopped() {
  local instance
  if [ -e "$scratch/kafka-stopped" ]; then return; fi
  for instance in $(instances id state!=stopped); do
    time_limit=$(at_most 30) call_node "$instance" is_broker_stopped &> /dev/null || return
  done
  : > "$scratch/kafka-stopped"
}

# refuse_files STATE SUBJECT
refuse_files() {
  local advice="Get the output directory that was last deployed, from git or from the person who deployed it. Then render over that directory,"
  advice+=" without --not-launched. If it is lost, see \"The output directory is lost\" in docs/recover.md."
  print_fitting_commit "$1"
  fail "$2 $(describe_mismatch "$1"), and render has not checked that change. Nothing was changed. $advice"
}

# state_field NAME STATE
state_field() { tr / '\n' <<< "$2" | sed -n "s/^$1://p"; }

# node_state BROKER TAG COMPOSE_FILE: prints the node's state in the form of REQUIRES.
node_state() {
  local running rendered field value state=''
  running=$(read_state <<< "$3")
  rendered=$(read_state < "broker-$1/docker-compose.yml")
  for field in release protocol metadata security quorum; do
    value=$(state_field $field "$running")
    # A compose file shows less than the profile, such as no release for an image of the user's own.
    if [ "$value" = "$(state_field $field "$rendered")" ]; then value=$(state_field $field "$REQUIRES"); fi
    # The only static quorum that can become dynamic is a single broker's.
    if [[ $field = quorum && -z $value ]]; then value=$1; fi
    if [ "$2" != None ] && is_decided_by_tag $field "$1" "$2" "$3"; then value=$(state_field $field "$2"); fi
    state+=${value:+/$field:$value}
  done
  echo "${state#/}"
}

# is_decided_by_tag FIELD BROKER TAG COMPOSE_FILE: a migration or a growth changes the data before it changes the compose files. Only a
# ZooKeeper ensemble is changed by hand.
is_decided_by_tag() {
  case $1 in
    metadata) ;;
    quorum) [[ $3 != */metadata:zookeeper/* || $(quorum <<< "$4") != "$(quorum < "broker-$2/docker-compose.yml")" ]] ;;
    *) return 1 ;;
  esac
}

# Prints what the compose file on standard input shows of the fields that Cluster+Requirements.swift defines.
read_state() {
  broker_settings | awk -F '\t' '{ setting[$1] = $2 }
    END {
      if (match(setting["image"], /:[0-9]+\.[0-9]+\./)) release = substr(setting["image"], RSTART + 1, RLENGTH - 2)
      # Releases 5, 6 and 7 contain Kafka 2.x, 2.(x + 6) and 3.x.
      split(release, number, ".")
      own = (number[1] < 7 ? 2 : 3) "." (number[2] + (number[1] == 6 ? 6 : 0))
      if (match(setting["INTER_BROKER_PROTOCOL_VERSION"], /^[0-9]+\.[0-9]+/)) protocol = substr(setting["INTER_BROKER_PROTOCOL_VERSION"], 1, RLENGTH)
      metadata = !("PROCESS_ROLES" in setting) ? "zookeeper" : setting["PROCESS_ROLES"] == "broker" ? "kraft-isolated" : "kraft-combined"
      if (setting["SSL_KEYSTORE_LOCATION"] !~ "^/etc/kafka/secrets") security = "off"
      else if (setting["SUPER_USERS"] !~ "ANONYMOUS") security = "on"
      else if (index("," setting["LISTENER_SECURITY_PROTOCOL_MAP"], "," setting["INTER_BROKER_LISTENER_NAME"] ":SSL")) security = "plaintext-clients"
      else security = "plaintext-everybody"
      printf "release:%s/protocol:%s/metadata:%s/security:%s", release, (protocol == own ? "" : protocol), metadata, security
      print "/quorum:" ("CONTROLLER_QUORUM_BOOTSTRAP_SERVERS" in setting ? "dynamic" : "")
    }'
}
