# Decides whose the cluster is, and whether it has run.
# The answers do not depend on the command; preconditions.sh has what each command needs. In doubt, a cluster has run, and a resource is
# somebody else's.
#
# cluster_state  launched  the history or AWS shows that an instance has run
#                doubtful  an instance may have run, so a missing volume or CA may be lost
#                prepared  resources exist, but nothing suggests that an instance has run
#                new       neither the history nor AWS has anything of this cluster
# ownership      own       the cluster's ID or the history proves it, or there is no data volume and no instance
#                disputed  there is no ID, the instances contradict the history of a launch from this directory, and nobody has confirmed them
#                found     there is no data volume, instance or ID, but another directory has prepared this name in this VPC first
#                pasted    this directory has prepared the cluster, and the instances have its user-data or its security group
#                similar   the instances or volumes have this directory's user-data or host names
#                unused    only the name matches, but no instance is known to have run
#                unknown   only the name matches
cluster_state='' ownership=''

classify_cluster() {
  classify_state
  classify_ownership
  remember_classification
}

is_launched() { [ "$cluster_state" = launched ]; }
may_have_run() { [[ $cluster_state = launched || $cluster_state = doubtful ]]; }
is_disputed() { [ "$ownership" = disputed ]; }
is_new_cluster() { [ "$cluster_state" = new ]; }
has_volumes_or_instances() { [ "$DATA_VOLUMES$INSTANCES" ]; }

has_history() { [ "$(saved_history)" ]; }
has_deployed_from_here() { [ -e launched-in ]; }
has_only_prepared_here() { [[ -e prepared-in && ! -e launched-in ]]; }
has_recorded_launch() { grep -qs ^up launched-in; }
# Whether the history lists all that the script has created. That of version 0.10 does not, nor one that began after the cluster.
has_complete_history() { [ "$(recorded history id=complete)" ]; }
was_prepared_elsewhere() { [ "$(recorded history id=found)" ]; }
was_launched_without_id() { [ "$WITHOUT_ID" ] && has_recorded_launch && ! grep -q ^id launched-in; }

# The lines "up BROKERS" and "maybe-up BROKERS" tell a broker whose volume is lost from a new one.
launched_brokers() { nodes broker "broker=$(print_history | grep '^up ')"; }
doubtful_brokers() { nodes broker "broker=$(print_history | grep '^maybe-up ')"; }
present_brokers() { nodes broker "broker=$(volumes broker) $(instances broker)" | xargs; }
brokers_without_volume() { nodes broker "broker!=$(volumes broker)" | xargs; }

classify_state() {
  if has_recorded_launch || has_used_resources; then
    cluster_state=launched
  elif has_traces_of_launch; then
    cluster_state=doubtful
  elif has_history || has_security_group; then
    cluster_state=prepared
  else
    cluster_state=new
  fi
}

has_used_resources() {
  if [ "$INSTANCES$RESTORE_VOLUMES" ]; then return; fi
  [ "$DATA_VOLUMES" ] || return
  # Unless nodes claim their volumes, only an instance creates one.
  if [[ -z $CLAIMS || $TERMINATING$(volumes id instance!=None) ]] || has_launch_tag; then return; fi
  has_terminated_instance || has_written_dns_record is_own_zone
}

has_launch_tag() { [ "$(volumes id requires!=None)" ]; }

has_traces_of_launch() {
  if [ "$(doubtful_brokers)$(stray_volumes)" ]; then return; fi
  if [ "$DATA_VOLUMES" ] && ! has_history; then return; fi
  if has_snapshot || has_untagged_volume || has_tagged_group; then return; fi
  # Another cluster can write to a shared hosted zone, so its DNS records count only where data may be lost.
  [[ $DATA_VOLUMES$(recorded volume) && $(brokers_without_volume) ]] && has_written_dns_record true
}

# EC2 lists a terminated instance for about an hour (its API reference, DescribeInstances).
has_terminated_instance() {
  local launches
  launches=$(aws ec2 describe-instances --filters "Name=tag:kafka-cluster,Values=$CLUSTER" --query 'Reservations[].Instances[].[LaunchTime]') || exit
  [[ ! $(sort <<< "$launches" | tail -n 1) < $(volumes created | sort | first) ]]
}

# has_written_dns_record ZONE_CONDITION: a node overwrites its placeholder. In the cluster's own zone it deletes that DNS record when it is
# terminated, and only the wildcard stays.
has_written_dns_record() {
  local dns_zone rows
  [[ $PRIVATE_ZONE$HOSTED_ZONE && -z $TRACKS_RESOURCES ]] || return
  load_hosted_zone
  [ "$zone_name" ] && "$1" || return
  rows=$(address_records "$dns_zone") || exit
  if [ "$(select_rows 'host ttl address' host "host=$(host_names)" "address!=$PLACEHOLDER_ADDRESS" <<< "$rows")" ]; then return; fi
  [ "$(select_rows 'host ttl address' host "address=$PLACEHOLDER_ADDRESS" <<< "$rows")" = "*.$PRIVATE_ZONE" ]
}

# Prints the cluster's volumes that belong to no broker, except those that were left when its data was deleted.
stray_volumes() { select_rows "$VOLUME_COLUMNS" id "cluster_id=$OWN_IDS" "id!=$(all_volumes id) $(recorded remnant)" <<< "$listed_volumes"; }

# Whether a prepared volume still exists, but has lost the tags by which it is found.
has_untagged_volume() {
  local ids
  ids=$(recorded volume "id!=$(volumes id)" | paste -sd , -)
  ids=${ids:+$(aws ec2 describe-volumes --filters "Name=volume-id,Values=$ids" --query "Volumes[?State != 'deleting'].[VolumeId]")} || exit
  [ "$ids" ]
}

# Prints the cluster's newest snapshot, unless that is a final one, with which the data was deleted on purpose.
newest_backup() {
  load_snapshots
  snapshots started,id,final,stage | sort | tail -n 1 | awk '$3 == "None" || $4 != "None" {print $2}'
}

# The backup policy also takes snapshots of volumes that are only prepared. So a snapshot is no proof.
has_snapshot() {
  local snapshot
  snapshot=$(or_skip snapshots newest_backup) || exit
  [[ $snapshot && -z $(recorded remnant "id=$snapshot") ]]
}

has_tagged_group() {
  local groups
  [[ $CLAIMS && -z $TRACKS_RESOURCES ]] || return
  groups=$(tagged_groups AutoScalingGroupName) || exit
  [ "$groups" ]
}

has_security_group() {
  local vpc rows
  [ "$RULES" ] || return
  vpc=$(or_empty 'no default VPC' find_vpc) || exit
  [ "$vpc" ] || return
  rows=$(aws ec2 describe-security-groups --filters "Name=group-name,Values=kafka-$CLUSTER" "Name=vpc-id,Values=$vpc" \
    --query "SecurityGroups[].[$(tag_query kafka-cluster-id)]") || exit
  [ "$(select_rows id all "id=$OWN_IDS None" <<< "$rows")" ]
}

classify_ownership() {
  if has_deployed_from_here; then
    ownership=own
    if [ "$CLUSTER_ID" ] || is_confirmed; then return; fi
    if runs_in_other_network || has_other_hosts or_skip 'the host names'; then ownership=disputed; fi
  elif [ -z "$DATA_VOLUMES$RESTORE_VOLUMES$INSTANCES" ]; then
    if was_prepared_elsewhere; then ownership=found; else ownership=own; fi
  elif has_other_hosts; then
    ownership=unknown
  elif [ "$CLUSTER_ID" ] || has_prepared_volumes; then
    ownership=own
  elif runs_outside_prepared_vpc; then
    ownership=unknown
  elif [ "$INSTANCES" ] && has_only_prepared_here && ! was_prepared_elsewhere && { has_prepared_security_group || is_similar; }; then
    ownership=pasted
  elif is_similar; then
    ownership=similar
  elif ! is_launched; then
    ownership=unused
  else
    ownership=unknown
  fi
}

# A confirmation names the instances and volumes, so it holds for as long as one of them is in use, and not for a later namesake.
is_confirmed() { [ "$(instances id "id=$(recorded confirmed)")$(instances id "disk=$(recorded confirmed)")" ]; }
confirmable_ids() { if [ -z "$CLUSTER_ID" ]; then instances id && all_volumes id; fi; }
remember_confirmation() {
  local id
  for id in $(confirmable_ids); do record_resource confirmed "$id"; done
}

# A volume's ID is not recorded after an interruption, or by version 0.10. The volumes must then be unused, and have the host names.
has_prepared_volumes() {
  if [[ $(all_volumes id) && -z $(all_volumes id | select_rows id all "id!=$(recorded volume)") ]]; then return; fi
  [ "$cluster_state" = prepared ] && ! was_prepared_elsewhere && has_own_hosts
}

has_prepared_security_group() { [ "$(instances security_groups | tr , '\n' | select_rows id all "id=$(recorded security-group)")" ]; }
runs_outside_prepared_vpc() { [[ $INSTANCES && $(recorded vpc) && -z $(instances id "vpc=${VPC:-$(recorded vpc)}") ]]; }

# A restore changes the volumes, but never the network. The history of version 0.10 has neither the VPC nor the security group.
runs_in_other_network() {
  [[ $(instances id vpc!=None) && $(recorded 'vpc security-group') && -z $(instances id "vpc=$(recorded vpc)") ]] && ! has_prepared_security_group
}

# Everybody who tries a shipped profile has the same user-data and host names.
is_similar() { [ -z "$SHIPPED_NAME" ] && { runs_own_user_data || has_own_hosts; }; }

# Whether an instance has user-data that was rendered into this directory.
runs_own_user_data() {
  local instance file hash known=$EARLIER_USER_DATA
  for file in broker*/user-data.yaml; do known+=" $(hash_user_data < "$file")"; done
  for instance in $(instances id); do
    hash=$(user_data "$instance" | hash_user_data) || exit
    if [[ $known = *"$hash"* ]]; then return; fi
  done
  return 1
}

# Whether each broker has the profile's host name and zone.
has_own_hosts() {
  local table=instances broker id zone host text
  if [ -z "$(instances id broker!=None)" ]; then table=volumes; fi
  [ "$($table id broker!=None)" ] || return
  while read -r -u 3 broker id zone; do
    host=$(node "$broker" host)
    [[ $host && $(nodes broker "broker=$broker" "zone=$zone -") ]] || return
    if [ $table = instances ]; then
      text=$(user_data "$id") || exit
    else
      text=$(aws ec2 describe-volumes --volume-ids "$id" --query "Volumes[].[$(tag_query Name)]") || exit
    fi
    mentions_any "$host" <<< "$text" || return
  done 3<<< "$($table broker,id,zone broker!=None)"
}

# has_other_hosts [WRAPPER...]: whether the running cluster has none of the profile's host names, as when a copy has kept both the name and
# the ID. A denied request is fatal unless WRAPPER accepts it, which is right only if the history already shows the owner.
has_other_hosts() {
  local data file
  [ "$INSTANCES" ] || return
  file=$(nodes directory | first)/user-data.yaml
  # Brokers that advertise their addresses have no host names in their user-data.
  if [ -e "$file" ] && ! decode_files < "$file" | mentions_any "$(nodes host)"; then return 1; fi
  data=$("$@" user_data "$(instances id | first)" | decode_files) || exit
  is_own_user_data <<< "$data" && ! mentions_any "$(nodes host)" <<< "$data" && ! runs_own_user_data
}

# Reads user-data from standard input. Other teams' scripts can set a variable CLUSTER too.
is_own_user_data() {
  LC_ALL=C awk -v header="^# kafka-cloud-init: .*broker.* of (cluster )?${CLUSTER}[,;] " -v setting="^ *CLUSTER='?$CLUSTER'?$" '
    $0 ~ header { has_name = has_marker = 1 }
    $0 ~ setting { has_name = 1 }
    index($0, "/etc/kafka-node/") { has_marker = 1 }
    END { exit !(has_name && has_marker) }'
}

# mentions_any HOSTS: searches standard input.
mentions_any() { tr -cs 'A-Za-z0-9.-' '\n' | grep -xF -e "$1" > /dev/null; }

# AWS forgets the evidence, so the history keeps the result.
remember_classification() {
  local volume brokers
  # Another cluster's instances say nothing about this one.
  if is_disputed; then return; fi
  if [ -z "$CLUSTER_ID" ] && ! has_history && ! is_launched && ! is_new_cluster; then record_resource history found; fi
  case $cluster_state in
    launched) has_recorded_launch || remember_launch ;;
    doubtful)
      brokers=$(or_skip snapshots brokers_that_had_volumes) || exit
      remember "maybe-up ${brokers:-$BROKERS}" ;;
    prepared) if [ "$ownership" = own ]; then for volume in $(volumes id); do record_resource volume "$volume"; done; fi ;;
    new) record_resource history complete ;;
  esac
}

# The profile may have added brokers since its volumes were prepared. Prints nothing unless a complete history accounts for every volume.
brokers_that_had_volumes() {
  if ! has_complete_history || [[ -z $(recorded volume) || $(stray_volumes) ]]; then return; fi
  load_snapshots
  [ "$(recorded volume "id!=$(volumes id) $(snapshots volume)")" ] ||
    nodes broker "broker=$(volumes broker) $(snapshots broker "volume=$(recorded volume)")" | xargs
}

# Whether the cluster is exactly what this directory has prepared, and nothing proves that it has run.
is_as_prepared() { ! is_launched && has_complete_history && [[ $DATA_VOLUMES && $(volumes id | sort) = "$(recorded volume | sort)" ]]; }

# Whether at most snapshots are left of the cluster.
is_without_data() { [ -z "$INSTANCES$DATA_VOLUMES$RESTORE_VOLUMES$(stray_volumes)" ] && ! has_untagged_volume; }

remember_launch() {
  if has_launch_tag || [ "$RESTORE_VOLUMES" ] || { [ "$CLAIMS" ] && ! has_deployed_from_here; }; then
    remember "up $BROKERS"
    return
  fi
  # People paste one broker after the other, and a launch can be interrupted.
  remember "up $(present_brokers)"
  if [ "$(brokers_without_volume)" ] && has_traces_of_launch; then remember "maybe-up $BROKERS"; fi
}

# may_have_had_ca SILENT_INSTANCES: whether the cluster's data may depend on a CA, although no node has reported one.
may_have_had_ca() {
  local tags
  tags=$(volumes requires)
  may_have_run && [[ $tags != *security:off* ]] || return
  if history_has authority; then return; fi
  if is_as_prepared && [ -z "$(recorded parameter)" ]; then return 1; fi
  if [[ -z $1 && $(instances id state=running) ]]; then
    # A stack or module sets the tag of the first stage before the CA exists.
    [[ $tags =~ security:(on|plaintext-clients) ]] && ! is_first_deployment
  else
    ! is_first_deployment || has_signaled_stack
  fi
}

# With a CreationPolicy, a stack is complete only after its brokers have started.
has_signaled_stack() {
  local status
  grep -qs CreationPolicy cloudformation.yaml || return
  status=$(or_empty "does not exist|$ACCESS_DENIED" aws cloudformation describe-stacks --stack-name "$STACK" --query 'Stacks[].[StackStatus]') || exit
  [[ $status = CREATE_COMPLETE || $status = UPDATE_* ]]
}

# Anyone who deploys without this script creates the CA after the volumes, and with a stack or module also after the instances.
is_first_deployment() {
  [ "$TRACKS_RESOURCES" ] || ! is_launched || return
  [ "$DATA_VOLUMES" ] && (($(hours_since "$(volumes created | sort | first)") < 2))
}

# Launch steps by hand leave no history, but their resources have the cluster's ID. Some have only its name or its host names, so they
# may be those of a cluster whose profile was copied.
may_have_unrecorded_resources() {
  local others
  others=$(clusters_with_id kafka-cluster-id) || exit
  [[ $CLUSTER_ID && -z $TRACKS_RESOURCES$others$(select_rows "$VOLUME_COLUMNS" id "cluster_id!=$OWN_IDS" <<< "$listed_volumes") ]]
}

# check_owner TAGS NAME: exits if the resource belongs to another cluster. Resources that predate cluster_id have no ID tag.
check_owner() {
  if [[ $CLUSTER_ID && $1 = *"$CLUSTER_ID"* ]]; then return; fi
  if [[ $1 != *kafka-cluster-id* ]] && { [ -z "$CLUSTER_ID" ] || has_volumes_or_instances; }; then return; fi
  fail "$2 belongs to another cluster named $CLUSTER. Choose a different name, or delete that cluster from its own directory."
}

# is_template_of_namesake TEMPLATE: for a launch template that has the cluster's name in its tags.
is_template_of_namesake() {
  local data
  [ -z "$CLUSTER_ID" ] && has_only_prepared_here && ! is_launched || return
  data=$(describe_template "$1" '$Latest' '[LaunchTemplateData.UserData]' | decode_user_data | decode_files) || exit
  is_own_user_data <<< "$data" && ! mentions_any "$(nodes host && recorded placeholder)" <<< "$data"
}

# These are about the hosted zone that load_zone_details has read. One that the profile names is the user's.
is_own_zone() { [[ $dns_zone != "$HOSTED_ZONE" && ($zone_comment = "$ZONE_COMMENT" || $(recorded zone "id=$dns_zone")) ]]; }
is_zone_of_neighbor() { [[ $zone_comment = "${ZONE_COMMENT%% for *} for "* && $zone_comment != "$ZONE_COMMENT" ]]; }

# is_own_placeholder HOST: all clusters reserve their host names with the same address.
is_own_placeholder() {
  if [ "$(recorded placeholder "id=$1" "zone=$dns_zone")" ] || is_own_zone; then return; fi
  ! has_complete_history && ! is_zone_of_neighbor
}

# is_reserved_by_other HOST: for a host name that has the placeholder address.
is_reserved_by_other() { ! may_have_run && load_zone_details && [ "$zone_name" ] && ! is_own_placeholder "$1"; }

# With the user's own security groups, no tagged resource shows that another checkout of this cluster has written a placeholder.
may_be_own_reservation() { [[ $SECURITY_GROUPS && -z $TRACKS_RESOURCES ]] && ! is_zone_of_neighbor; }

# is_own_record HOST ADDRESS: whether no other cluster can have written this DNS record.
is_own_record() {
  local others
  if [ "$2" = "$PLACEHOLDER_ADDRESS" ]; then is_own_placeholder "$1"; return; fi
  if [ "$(instances id "address=$2")" ]; then return; fi
  # Another VPC can have the same addresses, as all default VPCs do.
  [ "$zone_vpcs" = "$dns_vpc" ] || return
  others=$(aws ec2 describe-instances --filters "Name=private-ip-address,Values=$2" Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query 'Reservations[].Instances[].[InstanceId]') || exit
  [ -z "$others" ] && is_own_address "$2"
}

# is_own_address ADDRESS: whether an instance of the cluster has it, or may have had it. EC2 forgets the address of a terminated instance,
# so that is any unused address of the VPC, if the cluster has been launched.
is_own_address() {
  local blocks users
  [[ $1 != *' '* ]] || return
  if [ "$(instances id "address=$1")" ]; then return; fi
  is_launched || return
  has_recorded_launch || { load_zone_details && [ "$zone_vpcs" = "$dns_vpc" ]; } || return
  blocks=$(vpc_cidr_blocks "$dns_vpc") || exit
  is_in_blocks "$1" "$blocks" || return
  # dns_record has looked at the primary addresses of instances, but not at others, such as those of load balancers and pods.
  users=$(aws ec2 describe-network-interfaces --filters "Name=vpc-id,Values=$dns_vpc" --query "NetworkInterfaces[?
    contains(PrivateIpAddresses[].PrivateIpAddress, '$1') && !(Attachment.InstanceId && PrivateIpAddress == '$1') &&
    !(TagSet[?Key=='kafka-cluster' && Value=='$CLUSTER'])].[NetworkInterfaceId]") || exit
  [ -z "$users" ]
}

# other_users_of SECURITY_GROUP: prints what keeps EC2 from deleting it once the brokers are gone (EC2 API reference, DeleteSecurityGroup).
other_users_of() {
  aws ec2 describe-instances --filters "Name=instance.group-id,Values=$1" Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query 'Reservations[].Instances[].[InstanceId]' | select_rows id all "id!=$(instances id) $TERMINATING" || exit
  aws ec2 describe-network-interfaces --filters "Name=group-id,Values=$1" --query 'NetworkInterfaces[?RequesterManaged].[NetworkInterfaceId]' || exit
  aws ec2 describe-security-groups --filters "Name=ip-permission.group-id,Values=$1" --query "SecurityGroups[?GroupId != '$1'].[GroupId]"
}

is_own_key() {
  local description
  description=$(describe_key "$1" Description) || exit
  [[ $description = "$KEY_DESCRIPTION" || $(recorded key "id=$1") ]]
}
