# Checks the account and the region, and adds a cluster ID.
# Sets ACCOUNT and REGION, and checks them against the profile and the history.
check_account() {
  local account='' region='' fix='Switch credentials' region_fix
  read -r account region _ <<< "$(print_history)"
  region_fix="Set nodes.zones to zones in $region and render again"
  if [ -z "$REGION" ]; then
    region_fix="Set AWS_REGION=$region"
    REGION=${AWS_REGION:-${AWS_DEFAULT_REGION:-${region:-$(env aws configure get region || true)}}}
    [ "$REGION" ] || fail "no region is set. Set AWS_REGION, or add nodes.zones to the profile."
  fi
  export AWS_REGION=$REGION AWS_DEFAULT_REGION=$REGION
  ACCOUNT=$(aws sts get-caller-identity --query Account)
  [ "${PROFILE_ACCOUNT:-$ACCOUNT}" = "$ACCOUNT" ] ||
    fail "the profile is for account $PROFILE_ACCOUNT, but your credentials are for account $ACCOUNT. Switch credentials."
  if [ "${account:-$ACCOUNT} ${region:-$REGION}" = "$ACCOUNT $REGION" ]; then return; fi
  if [ "$account" = "$ACCOUNT" ]; then fix=$region_fix; fi
  fail "$CLUSTER was launched in account $account, $region, not in account $ACCOUNT, $REGION. $fix. For a second cluster," \
    "render into another directory."
}

# Treats resources without a cluster ID as part of this cluster. `apply` tags them once all checks have passed.
add_cluster_id() {
  plan_step "Tag these data volumes, their snapshots and the instances with the cluster ID $CLUSTER_ID:" $WITHOUT_ID
  plan_question "The data volumes of $CLUSTER have no cluster ID yet. Tag them with $CLUSTER_ID?"
  OWN_IDS="$CLUSTER_ID None"
  load_resources
}

tag_cluster_id() {
  local id
  if [[ $OWN_IDS != "$CLUSTER_ID" && $WITHOUT_ID ]]; then
    load_snapshots
    # Tag the volumes last, in one call. If this loop is interrupted, the next run finds them untagged and repeats it.
    for id in $(snapshots id) $(instances id) "$WITHOUT_ID"; do
      aws ec2 create-tags --resources $id --tags "Key=kafka-cluster-id,Value=$CLUSTER_ID"
    done
  fi
}

# Explains why the resources of a prepared cluster look like another cluster's.
advise_on_cluster_id() {
  local prepared
  has_only_prepared_here || return 0
  prepared=$(saved_history | sed -n 's/^id //p' | tail -n 1)
  if [ "${prepared:-$CLUSTER_ID}" != "$CLUSTER_ID" ]; then
    log "This directory has prepared a cluster with the ID $prepared. To use or delete its resources, restore that cluster_id, and render again."
  elif [ "$FOREIGN_INSTANCES" ]; then
    log "If these instances are yours, they lack the cluster's ID: $(xargs <<< "$FOREIGN_INSTANCES")"
    print_tagging_advice "BROKER INSTANCE VOLUME"
  fi
}
