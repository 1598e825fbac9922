# Protects other clusters whose ID or host names a copied profile has kept.
# clusters_with_id TAG: prints the other clusters whose volumes have this cluster's ID in that tag.
clusters_with_id() {
  if [ -z "$CLUSTER_ID" ]; then return; fi
  aws ec2 describe-volumes --filters "Name=tag:$1,Values=$CLUSTER_ID" --query "Volumes[?State != 'deleting'].[$(tag_query kafka-cluster)]" |
    select_rows cluster all "cluster!=$CLUSTER None" | sort -u | xargs
}

# Clusters that already share an ID keep it, because their data depends on it.
check_id_unused() {
  local others
  if has_volumes_or_instances || [ "$RESTORE_VOLUMES" ]; then return; fi
  others=$(clusters_with_id kafka-cluster-id)
  [ -z "$others" ] || fail "the cluster $others already has the ID $CLUSTER_ID, so nothing was changed. If you have renamed that cluster," \
    "restore its name. If this profile is a copy, set cluster_id: $(openssl rand -hex 4)QAC$(openssl rand -hex 5)A in it, and render with --not-launched."
}

# plan_dependent_backups CONSEQUENCE: a backup policy selects volumes by the ID, so it may be the only one of a cluster with the same ID.
plan_dependent_backups() {
  local others other own theirs
  others=$(clusters_with_id kafka-backup)
  for other in $others; do
    if own=$(backup_policies "$CLUSTER" id) && theirs=$(backup_policies "$other" id state=ENABLED) && [[ -z $own || $theirs ]]; then continue; fi
    plan_step "Warning: the cluster $other has the same ID, and depends on this backup policy. $1 To give it a policy of its own," \
      "render $other and run its cluster.sh launch."
  done
}

# neighbors_records ZONE [CONDITION]: prints "HOST CLUSTER" for each DNS record that points to an instance of another cluster.
neighbors_records() {
  local records others address cluster
  records=$(address_records "$@") || exit
  if [ -z "$records" ]; then return; fi
  others=$(aws ec2 describe-instances --filters Name=tag-key,Values=kafka-cluster Name=instance-state-name,Values=pending,running,stopping,stopped \
    --query "Reservations[].Instances[].[PrivateIpAddress, $(tag_query kafka-cluster)]") || exit
  # Two VPCs can have the same addresses.
  select_rows 'address cluster' all "cluster!=$CLUSTER" "address!=$(instances address)" <<< "$others" | while read -r address cluster; do
    select_rows 'host ttl address' host "address=$address" <<< "$records" | awk -v cluster="$cluster" '{print $1, cluster}'
  done
}

# check_zone_unshared ZONE: a stack or module deletes its hosted zone with all DNS records.
check_zone_unshared() {
  local row
  row=$(neighbors_records "$1" "host!=$(host_names)" | first)
  [ -z "$row" ] || fail "the hosted zone $1 would be deleted, but the cluster ${row#* } has the DNS record ${row% *} there. Delete that" \
    "cluster first, or move it to another hosted zone."
}
