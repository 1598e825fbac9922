# Revokes the users and ACLs that the profile has dropped.
# What plan_revocation has found, in the form of print_grants.
dropped_grants=''

# Users and ACLs that were made by hand are in no node's list, so they stay.
plan_revocation() {
  local instance grants='' line
  for instance in $(instances id state=running broker!=None); do
    # The roll replaces a node that doesn't respond, and revoke_dropped then reads its volume too.
    grants+=$(time_limit=$(at_most 30) call_node "$instance" print_grants 2> /dev/null | grep . ||
      launched_acls "$instance" | split_acls)$'\n'
  done
  dropped_grants=$(select_dropped <<< "$grants")
  if [ -z "$dropped_grants" ]; then return; fi
  while read -r line; do plan_step "REVOKE, because the profile no longer has it: $line"; done <<< "$dropped_grants"
  plan_question "Clients that use these users or ACLs will be cut off. Revoke them?"
}

# launched_acls INSTANCE: prints the list of users and ACLs in the instance's user-data, or in its bundle if that is still stored.
launched_acls() {
  local data bundle
  data=$(user_data "$1") || return
  embedded_file acls <<< "$data"
  bundle=$(embedded_file node.env <<< "$data" | sed -n "s/^BUNDLE='\(.*\)'$/\1/p")
  if [ -z "$bundle" ]; then return; fi
  aws ssm get-parameters-by-path --path "${bundle%/*}" --query 'Parameters[].[Name, Value]' | sed -n "s|^$bundle-||p" | sort -n |
    awk '{printf "%s", $2}' | base64 -d | { gzip -d 2> /dev/null || true; } |
    awk 'sub(/^  printf %s \047/, "") {text = ""} /^\047 > .*\/acls\047$/ {printf "%s", text} {text = text $0 "\n"}'
}

select_dropped() { awk 'NR == FNR {kept[$0]; next} NF && !($0 in kept)' <(echo && tr -d '\r' < acls | split_acls) - | sort -u; }

# Must precede whatever can replace an instance or its list of ACLs.
save_grants() {
  local instance
  for instance in $(instances id state=running broker!=None); do
    time_limit=$(at_most 30) call_node "$instance" record_grants &> /dev/null || true
  done
}

revoke_dropped() {
  local instance left='' advice="Run $self roll again."
  if [ "$dropped_grants" ]; then
    log "Revoking the users and ACLs that the profile no longer has"
    for instance in $(instances id state=running broker!=None); do
      time_limit=$(at_most 3600) call_node "$instance" revoke_grants "$dropped_grants" || fail "the revocation failed. $advice"
    done
  fi
  for instance in $(instances id state=running broker!=None); do
    if [ "$dropped_grants" ]; then call_node "$instance" forget_grants "$dropped_grants" || fail "could not update $instance. $advice"; fi
    left+=$(call_node "$instance" print_grants)$'\n' || fail "could not read the users and ACLs on $instance. $advice"
  done
  left=$(select_dropped <<< "$left" | paste -sd ';' -)
  [ -z "$left" ] || fail "the plan could not read these, which the profile no longer has, so they are still in effect: $left. $advice"
}
