# The users of a secured cluster.
wait_for_users() {
  local instance
  if [ -z "$SECURED" ]; then return; fi
  for instance in $(instances id state=running); do wait_until has_users "$instance"; done
}

has_users() {
  time_limit=$(at_most 900) call_node "$1" create_users > /dev/null 2> "$scratch/error" ||
    unmet "$1 has not created the users and ACLs: $(tail -n 1 "$scratch/error")"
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
