# Decides whose the cluster is, and whether it has run.
has_volumes_or_instances() { [ "$DATA_VOLUMES$INSTANCES" ]; }
has_deployed_from_here() { [ -e launched-in ]; }
has_only_prepared_here() { [ -e prepared-in ]; }
has_recorded_launch() { grep -qs ^up launched-in; }
has_recorded_ca() { grep -qsx authority launched-in; }
launched_brokers() { print_history | grep ^up; }

# The line "up BROKERS" tells a broker whose volume is lost from a new one.
is_launched() { print_history | grep ^up > /dev/null; }

# Adds that line for a cluster that was launched without this directory, or from pasted user-data.
recognize_launch() {
  if is_launched || [ -z "$DATA_VOLUMES$INSTANCES" ]; then return; fi
  if [ "$(volumes id requires!=None)" ]; then
    # Only a launched cluster gets that tag.
    remember "up $BROKERS"
  elif [[ $name != prepare && ! -e prepared-in ]]; then
    [ -e launched-in ] || remember "up $BROKERS"
  elif [ -z "$CLAIMS" ]; then
    # The user launches one instance after the other, and each creates its volume.
    remember "up $(present_brokers)"
  elif has_run; then
    remember "up $BROKERS"
  fi
}

present_brokers() { nodes broker "broker=$(volumes broker) $(instances broker)" | xargs; }

# Whether AWS shows that an instance may have used the data volumes. It lists a terminated one for about an hour (EC2 API reference,
# DescribeInstances), but the DNS records show it for longer.
has_run() {
  local launches
  if [ "$INSTANCES$TERMINATING$RESTORE_VOLUMES$(volumes id instance!=None)" ]; then return; fi
  launches=$(aws ec2 describe-instances --filters "Name=tag:kafka-cluster,Values=$CLUSTER" --query 'Reservations[].Instances[].[LaunchTime]') || exit
  [[ ! $(sort <<< "$launches" | tail -n 1) < $(volumes created | sort | first) ]] || has_written_dns_record
}

# A node overwrites its placeholder. In the cluster's own zone it deletes that DNS record when it is terminated, and only the wildcard stays.
has_written_dns_record() {
  local dns_zone=$HOSTED_ZONE dns_vpc rows
  if [ "$PRIVATE_ZONE" ]; then load_private_zone; fi
  rows=${dns_zone:+$(address_records "$dns_zone")} || exit
  if [ "$(select_rows 'host ttl address' host "host=$(host_names)" "address!=$PLACEHOLDER_ADDRESS" <<< "$rows")" ]; then return; fi
  [ "$(select_rows 'host ttl address' host "address=$PLACEHOLDER_ADDRESS" <<< "$rows")" = "*.$PRIVATE_ZONE" ]
}

# Loads the AWS resources before a command changes them, and verifies that they belong to this cluster.
load_cluster() {
  load_resources
  # If cluster_id was added to the profile after the launch, adopt the resources that have no ID tag yet.
  if [[ $name = launch || $name = roll ]] && [ "$WITHOUT_ID" ] && grep -qs ^up launched-in && ! grep -q ^id launched-in; then
    add_cluster_id
  fi
  if [[ $FOREIGN_INSTANCES && -e prepared-in ]]; then
    log "If these instances are yours, they lack the cluster's ID: $(xargs <<< "$FOREIGN_INSTANCES")"
    print_tagging_advice
  fi
  [ -z "$FOREIGN_INSTANCES" ] || fail "another cluster named $CLUSTER is running in this region. Choose a different name."
  if [[ $name != restore && $name != delete ]]; then check_no_pending_restore; fi
  if [[ $name != stop && $name != start && $name != delete ]]; then check_not_stopped; fi
  # Somebody else may have launched a cluster of this name since `prepare`.
  if [[ $DATA_VOLUMES$INSTANCES && ! -e launched-in && (! -e prepared-in || $INSTANCES && $name != prepare) ]]; then
    if [ -z "$CLUSTER_ID" ] || has_other_hosts; then confirm_ownership; fi
  fi
  recognize_launch
  # The other commands deploy nothing, or replace all data.
  if [[ ! $name =~ ^(stop|start|delete|restore)$ ]]; then check_running_state; fi
  # Pasted user-data may run in a VPC that the profile does not name.
  if [ -z "$VPC$(nodes subnet subnet!=-)" ]; then VPC=$(instances vpc vpc!=None | first); fi
}

# Without a terminal, the user-data or the host names must show that the cluster is ours.
# That is not enough for --yes, or to delete or restore it.
confirm_ownership() {
  log "A cluster named $CLUSTER exists, but it was not launched from this directory. If it is not yours, choose a different name."
  if is_dry_run; then return; fi
  if [ -t 0 ] && ! has_option --yes; then
    plan_question "Is it your cluster?" none
  elif has_option --yes || [[ $name = delete || $name = restore ]] || ! { runs_own_user_data || has_own_hosts; }; then
    fail "cannot verify that the cluster is yours. If it is, run: printf '$ACCOUNT $REGION\\nup $BROKERS\\n' > ${self%/*}/launched-in"
  fi
}

# Whether an instance has user-data that was rendered into this directory. A first deployment needs its CA before it has instances.
runs_own_user_data() {
  local instance file hash known=$EARLIER_USER_DATA
  if [[ $name =~ ^(authority|prepare)$ && -z $INSTANCES$(volumes id requires!=None) ]]; then return; fi
  for file in broker*/user-data.yaml; do known+=" $(hash_user_data < "$file")"; done
  for instance in $(instances id); do
    hash=$(user_data "$instance" | hash_user_data) || exit
    if [[ $known = *"$hash"* ]]; then return; fi
  done
  return 1
}

# Whether each broker has the profile's host name and zone. Everybody who tries a shipped profile has the same ones.
has_own_hosts() {
  local table=instances broker id zone host text
  if [ -z "$(instances id broker!=None)" ]; then table=volumes; fi
  [[ -z $SHIPPED_NAME && $($table id broker!=None) ]] || return
  while read -r -u 3 broker id zone; do
    host=$(node "$broker" host)
    [[ $host && $(nodes broker "broker=$broker" "zone=$zone -") ]] || return
    if [ $table = instances ]; then
      text=$(user_data "$id") || exit
    else
      text=$(aws ec2 describe-volumes --volume-ids "$id" --query "Volumes[].[$(tag_query Name)]") || exit
    fi
    tr -cs 'A-Za-z0-9.-' '\n' <<< "$text" | grep -xF -e "$host" > /dev/null || return
  done 3<<< "$($table broker,id,zone broker!=None)"
}

# Whether the running cluster has none of the profile's host names, as when a copy has kept both the name and the ID.
has_other_hosts() {
  local data
  [ "$INSTANCES" ] || return
  data=$(user_data "$(instances id | first)" | decode_files) || exit
  is_own_user_data <<< "$data" && ! tr -cs 'A-Za-z0-9.-' '\n' <<< "$data" | grep -xF -e "$(nodes host)" > /dev/null && ! runs_own_user_data
}

# check_owner TAGS NAME: exits if the resource belongs to another cluster. Resources that predate cluster_id have no ID tag.
check_owner() {
  if [[ $CLUSTER_ID && $1 = *"$CLUSTER_ID"* ]]; then return; fi
  if [[ $1 != *kafka-cluster-id* && (-z $CLUSTER_ID || $DATA_VOLUMES$INSTANCES) ]]; then return; fi
  fail "$2 belongs to another cluster named $CLUSTER. Choose a different name, or delete that cluster from its own directory."
}

# refuse_unrelated KIND NAME: a resource has one of the cluster's names, but not its tags. `delete` leaves it alone; other commands exit.
refuse_unrelated() {
  [ "$name" = delete ] || fail "an unrelated $1 is named $2. Delete it, or choose a different cluster name."
  plan_step "Keep the $1 $2, which does not belong to this cluster."
}
