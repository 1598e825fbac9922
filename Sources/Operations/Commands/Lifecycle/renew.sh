#!/bin/bash
## renew [--authority] [--dry-run]
##   Renew every node's certificates without a restart. --authority replaces the certificate authority (CA) and the passwords
##   in three steps. Run it once for each step, and update the clients in between.
run_renew() {
  local broker instance
  take_lock
  if has_option --authority; then rotate_ca; return; fi
  for broker in $BROKERS; do
    instance=$(require_instance "$broker")
    plan_step "Renew the certificates of broker $broker on $instance, without a restart."
  done
  review_plan
  for broker in $BROKERS; do
    log "Broker $broker: renewing its certificates"
    run_step "$broker" renew
  done
  verify have_fresh_certificates
  echo "Renewed the certificates of all brokers."
}

have_fresh_certificates() {
  local broker
  for broker in $BROKERS; do
    reason="broker $broker has not confirmed new certificates. If the CA expires within a year, run $self renew --authority"
    call_node "$(require_instance "$broker")" are_certificates_fresh || return
  done
}

# A restore brings back Kafka's passwords from the backup, but the new instances derive theirs from the current CA, which may have been
# rotated since. This function stores the derived passwords in Kafka, so that the older ones stop working.
reconcile_passwords() {
  local instance users changed='' retry="Run this command again: it resumes the restore."
  if [ "$CLIENT_MECHANISM" = SCRAM-SHA-512 ]; then
    for instance in $(instances id state=running); do
      users=$(time_limit=$(at_most 600) call_node "$instance" list_changed_passwords) || fail "could not read the passwords on $instance. $retry"
      changed=$(printf '%s\n' $changed $users | sort -u | xargs)
    done
    # Leave out the changed passwords: the derived password of such a user may be the one that has leaked.
    for instance in $(instances id state=running); do
      time_limit=$(at_most 3600) call_node "$instance" store_passwords "$changed" || fail "could not store the passwords in Kafka. $retry"
    done
  fi
  log "Warning: Kafka has the users and ACLs of the backup. Repeat each kafka-node users --remove or --password that you have run since."
  if [ "$changed" ]; then
    log "Warning: these users have the password that was set before the backup, even if the CA was rotated since: $changed." \
      "To replace one, run $self shell ${BROKERS%% *} sudo kafka-node users --password USER, then $self connect USER."
  fi
}

# Prints when the downloaded certificates of the given users expire.
print_expiry() {
  local user end
  for user; do
    end=$(openssl x509 -noout -enddate -checkend 2592000 -in "secrets/$user/$user.pem" 2> /dev/null) || [ -z "$end" ] || printf 'Warning: '
    if [ "$end" ]; then echo "The certificate of $user is valid until $(first <<< "${end#*=}"). To renew it, run $self connect $user."; fi
  done
}

# run_step BROKER STEP
run_step() {
  local instance
  instance=$(require_instance "$1")
  run_on_instance "$instance" "sudo kafka-node $2" > "$scratch/step" 2>&1 || fail "broker $1: $(cat "$scratch/step")"
}

# Runs the next step of a CA rotation. Progress is stored with the CA: RENEWAL is `1` during step 1, then `2 next`, and so on.
rotate_ca() {
  local progress step later hash broker instance restarted needs=('' ca.pem 'certificate, if they use one' password)
  local goals=('' 'the nodes trust a second CA' "the new CA signs the nodes' certificates" 'the old CA is removed, and each user gets a new password')
#if !shared-authority
  [[ $BROKERS != *" "* ]] || fail "cannot rotate a CA that is stored in a file on each node. Replace the files manually," \
    "as described in docs/secure.md."
#endif
  progress=$(edit_ca read_rotation_step)
  step=${progress% next}
  plan_step "Step $step of 3: ${goals[step]}."
#if shared-authority
  plan_action overwrite "$AUTHORITY_PARAMETER" "Overwrite the CA in the parameter $AUTHORITY_PARAMETER."
#else
  plan_step "Overwrite the CA file on the node."
#endif
  for broker in $BROKERS; do
    instance=$(require_instance "$broker")
    plan_step "Restart broker $broker on $instance, unless it has loaded that CA."
  done
  for ((later = step + 1; later <= 3; later++)); do plan_step "Not in this run: step $later, in which ${goals[later]}."; done
  review_plan
  wait_healthy
  if [[ $progress = *next ]]; then edit_ca change_authority "$step"; fi
  log "Step $step of 3: ${goals[step]}"
  hash=$(edit_ca hash_certificates)
  for broker in $BROKERS; do
    instance=$(require_instance "$broker")
    restarted=$(time_limit=$(at_most 1800) call_node "$instance" restart_with_ca "$hash") ||
      fail "broker $broker did not load the new CA, so step $step is incomplete. Run this command again when it is reachable."
    if [ "$restarted" ]; then log "Broker $broker: restarting"; fi
    wait_healthy
  done
  if ((step < 3)); then
    edit_ca write_rotation_step "$((step + 1)) next"
  else
    if [ "$CLIENT_MECHANISM" = SCRAM-SHA-512 ]; then for broker in $BROKERS; do run_step "$broker" new-passwords; done; fi
    edit_ca write_rotation_step ''
  fi
  verify is_rotated "$((step % 3 + 1)) next" "$hash"
  log "Step $step of 3 is complete. Give the clients their new ${needs[step]} ($self connect USER)."
  ((step == 3)) || log "Then run this command again."
}

# is_rotated PROGRESS HASH: whether the stored CA has this progress, and still the certificates that the brokers have loaded.
is_rotated() {
  reason="the stored CA differs from the one that this command wrote"
  [ "$(edit_ca read_rotation_step)" = "$1" ] && [ "$(edit_ca hash_certificates)" = "$2" ]
}

# edit_ca FUNCTION ARGUMENT...: pipes the CA through a function. If the output is a CA, it is stored; otherwise it is printed.
edit_ca() {
#if shared-authority
  local text key
  text=$(read_ca) || exit
  text=$(printf '%s\n' "$text" | "$@") || fail "$AUTHORITY_PARAMETER has an unexpected format and was not changed."
  if [[ $text != *'PRIVATE KEY'* ]]; then echo "$text" && return; fi
  # Pass the current KMS key: without --key-id, Parameter Store would switch to the account's default key.
  key=$(current_ca_key) || exit
  echo "$text" | overwrite_secret "$AUTHORITY_PARAMETER" "$key"
#else
  local instance
  instance=$(require_instance "$BROKERS") || exit
  call_node "$instance" edit_ca_file "$@"
#endif
}
