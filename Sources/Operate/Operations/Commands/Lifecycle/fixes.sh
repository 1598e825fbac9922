# Replaces the instances that lack a fix that protects data.
# NODE_FIXES has a row for each such fix: a word in the code of a node that has it, then the risk without it.
fix_markers() { cut -d ' ' -f 1 <<< "$NODE_FIXES"; }

# describe_risks REPORT: prints the risks of the fixes that a node's report lists as "lacks: MARKER".
describe_risks() {
  local marker risk risks=''
  while read -r marker risk; do
    if grep -qxF "lacks: $marker" <<< "$1"; then risks+="; $risk"; fi
  done <<< "$NODE_FIXES"
  echo "${risks:2}"
}

# fix_difference BROKER REPORT: prints why the roll replaces the instance for a fix, if it does. The files "fixed" and "unfixed" in
# $scratch list the brokers that lack one.
fix_difference() {
  local risks obstacle
  risks=$(describe_risks "$2")
  if [ -z "$risks" ]; then return; fi
  obstacle=$(describe_fix_obstacle "$1") || exit
  if [ "$obstacle" ]; then
    echo "$1 Broker $1 still lacks a fix, without which $risks. $obstacle" >> "$scratch/unfixed"
  else
    echo "$1" >> "$scratch/fixed"
    echo "lacks a fix, without which $risks"
  fi
}
: > "$scratch/fixed"
: > "$scratch/unfixed"

# describe_fix_obstacle BROKER: prints why the roll must not replace the instance only for a fix, and what to do instead.
describe_fix_obstacle() {
  local role problem
  # A pinned protocol version is raised in a second stage.
  if ! is_stage 'done' || [[ $BETWEEN_STAGES || ($STAGE_NAME = upgrade-release && $REQUIRES = */protocol:*) ]]; then
    echo "When the last stage of the current change is done, run $self roll again."
    return
  fi
  if changes_address "$1"; then
    echo "A new instance gets a new address. When you can update your clients, run $self replace $1."
    return
  fi
  role=$(describe_container_access "$1") || exit
  if [ "$role" ]; then
    echo "$role, which a new instance blocks. If they need it, set instance.metadata_hop_limit to 2, render, and run $self roll." \
      "Otherwise run $self replace $1."
  elif ! problem=$({ check_has_volume "$1" && check_replaceable "$1" && check_successors "$1" && check_own_template_fixes "$1"; } 2>&1); then
    echo "It cannot be replaced now: $(sed -n '$s/^cluster.sh: //; $p' <<< "$problem") Then run $self roll again."
  fi
}

# describe_container_access BROKER: says so if the containers of a secured node may use its role, although the profile does not allow that.
describe_container_access() {
  local instance metadata
  if [[ -z $SECURED || $(rendered_hop_limit) != 1 ]]; then return; fi
  instance=$(instance "$1") || exit
  metadata=$(aws ec2 describe-instances --instance-ids "$instance" \
    --query 'Reservations[].Instances[].[MetadataOptions.HttpPutResponseHopLimit, MetadataOptions.HttpTokens]') || exit
  if [[ ${metadata%%[[:space:]]*} != 1 || $metadata = *optional ]]; then echo "The containers on $instance can use its IAM role"; fi
}

# The deployment updates every other launch template.
check_own_template_fixes() {
  local own
  own=$(brokers_with_own_template "$1") || exit
  check_template_fixes "$own"
}

# check_template_fixes BROKERS: exits unless each broker's next instance would get all fixes. The launch hash does not cover them.
check_template_fixes() {
  local broker code marker
  for broker in $1; do
    code=$(deployed_code "$broker") || exit
    for marker in $(fix_markers); do
      [[ $code = *"$marker"* ]] || fail "the launch template of broker $broker lacks the fix too. Paste" \
        "${self%/*}/$(node "$broker" directory)/$USER_DATA_FILE into a new version, and select that version in the Auto Scaling group."
    done
  done
}

has_fixes() {
  local instance missing
  instance=$(require_instance "$1") || exit
  missing=$(call_node "$instance" list_missing_markers $(fix_markers)) || unmet "cannot read the boot code of broker $1" || return
  [ -z "$missing" ] || unmet "the new instance of broker $1 lacks a fix, without which $(describe_risks "$missing")"
}

plan_unfixed_brokers() {
  local sentence
  while read -r _ sentence; do plan_step "$sentence"; done < "$scratch/unfixed"
}

# Prints the result of a roll. `render` reads the history's line.
report_fixes() {
  if [ -s "$scratch/unfixed" ]; then
    cut -d ' ' -f 2- "$scratch/unfixed" | sed 's/^/Warning: /' >&2
    echo "Broker $(cut -d ' ' -f 1 "$scratch/unfixed" | paste -sd , - | sed 's/,/, /g') still needs a new instance. Everything else is up to date."
    return
  fi
  if grep -qs '"predates_index_repair"' cluster.json; then remember "fixed $INDEX_REPAIR"; fi
  echo "All brokers are up to date."
}
