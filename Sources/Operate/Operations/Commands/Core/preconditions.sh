# Checks what each command needs of the cluster.
# The columns of COMMAND_NEEDS:
#   trusts      the kinds of ownership (see classification.sh) that need no question
#   unattended  the kinds that are also enough without a terminal, unless --yes would also answer all further questions
#   stopped     whether it accepts a stopped cluster
#   restoring   whether it accepts an interrupted restore
#   files       whether the rendered files must fit the running cluster; the other commands deploy nothing, or replace all data
#   id          whether it adds a new cluster_id to the cluster's resources
#   launch      whether it records a launch for a cluster that has not run
COMMAND_NEEDS='
launch     own,found         pasted,similar  no   no   checked  added  yes
roll       own,found         pasted,similar  no   no   checked  added  yes
relocate   own,found         pasted,similar  no   no   checked  -      yes
replace    own,found         pasted,similar  no   no   checked  -      yes
restore    own,found         -               no   yes  -        -      yes
delete     own               -               yes  yes  -        -      no'

# command_has COLUMN=VALUE
command_has() {
  [[ ,$(select_rows 'command trusts unattended stopped restoring files id launch' "${1%=*}" "command=$name" <<< "$COMMAND_NEEDS"), = *",${1#*=},"* ]]
}

# Loads the AWS resources before a command changes them, and verifies that they belong to this cluster.
load_cluster() {
  load_resources
  if command_has id=added && was_launched_without_id; then add_cluster_id; fi
  advise_on_cluster_id
  [ -z "$FOREIGN_INSTANCES" ] || fail "another cluster named $CLUSTER is running in this region. Choose a different name."
  command_has restoring=yes || check_no_pending_restore
  command_has stopped=yes || [ -z "$(instances id stopped=yes)" ] ||
    fail "$CLUSTER is stopped, or its stop or start was interrupted. Run $self start."
  choose_vpc
  classify_cluster
  if is_disputed; then plan_dispute; fi
  command_has "trusts=$ownership" || confirm_ownership
  if command_has files=checked; then check_running_state; fi
}

confirm_ownership() {
  local lines="$ACCOUNT $REGION\\n"
  if is_disputed; then ask_for_ownership && return; fi
  if may_have_run; then lines+="up $BROKERS\\n"; fi
  log "A cluster named $CLUSTER exists, but it was not launched from this directory. If it is not yours, choose a different name."
  if has_volumes_or_instances; then log "It has $({ instances id && volumes id; } | xargs). Once you confirm it, this directory can also delete them."; fi
  if runs_outside_prepared_vpc; then
    log "Its instances are in $(instances vpc | sort -u | xargs), but this directory has prepared $(recorded vpc)." \
      "If you have selected the wrong VPC, confirm that the cluster is yours. $self prepare then prints the repair."
  fi
  if is_dry_run; then return; fi
  if [ -t 0 ] && ! has_option --yes; then
    ask_for_ownership
  elif has_option --yes || ! command_has "unattended=$ownership"; then
    fail "cannot verify that the cluster is yours. If it is, run: printf '$lines$(confirmation_lines)' > ${self%/*}/launched-in"
  fi
}

# The history gets the answer only if the plan is approved.
ask_for_ownership() { plan_question "Is it your cluster?" none && remember_confirmation; }

# Prints the lines of remember_confirmation as a format for printf.
confirmation_lines() { confirmable_ids | awk -v cluster="$CLUSTER" '{printf "resource %s confirmed %s\\n", cluster, $1}'; }

plan_dispute() {
  local difference
  difference="do not have the host names $(nodes host | xargs)"
  if runs_in_other_network; then difference="are not in $(recorded 'vpc security-group' | xargs | sed 's/ / or /g'), as launched-in says"; fi
  plan_step "Warning: this may be ANOTHER TEAM'S cluster named $CLUSTER. Its instances $(instances id | xargs) $difference." \
    "If it is yours, use the directory from which it was last launched. If that is this one, confirm it, which also allows delete --yes:" \
    "printf '$(confirmation_lines)' >> ${self%/*}/launched-in"
}

# refuse_unrelated KIND NAME: a resource has one of the cluster's names, but not its tags. `delete` leaves it alone; other commands exit.
refuse_unrelated() {
  [ "$name" = delete ] || fail "an unrelated $1 is named $2. Delete it, or choose a different cluster name."
  plan_step "Keep the $1 $2, which does not belong to this cluster."
}
