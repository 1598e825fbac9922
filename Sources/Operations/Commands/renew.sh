#!/bin/bash
## renew [--authority] [--dry-run]
##   Renew every node's certificates without a restart. --authority replaces the certificate authority (CA) and the passwords
##   in three steps. Run it once for each step, and update the clients in between.
run_renew() {
  local broker
  load_resources
  if has_option --authority; then rotate_ca; return; fi
  for broker in $BROKERS; do
    log "Broker $broker: renewing its certificates"
    has_option --dry-run || run_step "$broker" renew
  done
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
  local step hash broker instance restarted needs=('' ca.pem 'certificate, if they use one' password)
  local steps=('' 'the nodes trust a second CA' "the new CA signs the nodes' certificates" 'the old CA is removed, and each user gets a new password')
#if !shared-authority
  [[ $BROKERS != *" "* ]] || fail "cannot rotate a CA that is stored in a file on each node. Replace the files manually," \
    "as described in docs/secure.md."
#endif
  has_option --dry-run || take_lock
  step=$(edit_ca read_rotation_step)
  if has_option --dry-run; then
    for step in $(seq "${step% next}" 3); do log "Step $step: ${steps[step]}"; done
    return
  fi
  wait_healthy
  if [[ $step = *next ]]; then
    step=${step% next}
    edit_ca change_authority "$step"
  fi
  log "Step $step of 3: ${steps[step]}"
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
  log "Step $step of 3 is complete. Give the clients their new ${needs[step]} ($self connect USER)."
  ((step == 3)) || log "Then run this command again."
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
  write_ca --overwrite --key-id "$key" <<< "$text"
#else
  local instance
  instance=$(require_instance "$BROKERS") || exit
  call_node "$instance" edit_ca_file "$@"
#endif
}
