# The users of a secured cluster, and their client settings.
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

# Prints when the saved certificates of the given users expire, with a warning in their last 30 days.
print_expiry() {
  local user file end renewal
  for user; do
    file=secrets/$user/$user.pem
    end=$(openssl x509 -noout -enddate -in "$file" 2> /dev/null) || continue
    renewal="To renew it, run $self connect $user. Then copy secrets/$user again to the applications that use Schema Registry."
    if [ "$CLIENT_PROTOCOL" = SSL ]; then renewal="To renew it, run $self connect $user. Then copy its settings to the applications again."; fi
    if ! openssl x509 -noout -checkend 0 -in "$file" > /dev/null; then
      echo "Warning: The certificate of $user EXPIRED on ${end#*=}. $renewal"
      continue
    fi
    openssl x509 -noout -checkend 2592000 -in "$file" > /dev/null || printf 'Warning: '
    echo "The certificate of $user is valid until ${end#*=}. $renewal"
  done
}

# choose_user [USER]: prints the user, or else the cluster's first user. Prints nothing if clients do not authenticate.
choose_user() {
  local user=${1:-${CLIENT_USERS%% *}}
  if [ -z "$user" ]; then return; fi
  [ "$CLIENT_USERS" ] || fail "this cluster has no users. Anyone who can reach it has full access."
  client_users user "user=$user" | grep . || fail "unknown user $user. The users are: $(client_users user | xargs)"
}

client_users() { select_rows 'user topic' "$@" <<< "$CLIENT_USERS"; }

# save_client_files INSTANCE USER DIRECTORY SERVERS: saves only settings that Kafka has accepted. A changed password is stored only on the
# node where it was changed, so the other nodes are tried after INSTANCE.
save_client_files() {
  local instance errors=$scratch/client.errors time_limit=$((120 + 15 * $(wc -w <<< "$BROKERS")))
  for instance in "$1" $(instances id state=running "id!=$1"); do
    if call_node "$instance" pack_client_files "$2" "$CLIENT_PROTOCOL" "$CLIENT_MECHANISM" "$4" "${BOOTSTRAP_SERVERS##*:}" \
      > "$scratch/client.tar" 2> "$scratch/error"; then
      unpack_client_files "$2" "$3" || fail "could not save the client settings of $2 in ${self%/*}/$3."
      return
    fi
    echo "Broker $(instances broker "id=$instance"): $(tail -n 1 "$scratch/error")" >> "$errors"
  done
  log "$(cat "$errors")"
  if [ "$CLIENT_MECHANISM" = SCRAM-SHA-512 ] && grep -q 'Kafka rejected' "$errors"; then
    fail "no node has a valid password for $2, so nothing was saved. If it was changed on a broker that is down, start that broker." \
      "Otherwise set a new one: $self shell $(instances broker "id=$1") sudo kafka-node users --password $2"
  fi
  fail "no node has working client settings for $2, so nothing was saved. Fix the error shown above, then run this command again."
}

# unpack_client_files USER DIRECTORY: writes only the expected names, and only as regular files, because a node created the archive.
unpack_client_files() (
  umask 077
  files=$(tar -t -f "$scratch/client.tar" | grep -Fx -e ca.pem -e ca.jks -e client.properties -e kcat.conf -e "$1.pem") || exit
  mkdir -p "$2" && echo '*' > secrets/.gitignore || exit
  for file in $files; do tar -x -O -f "$scratch/client.tar" -- "$file" > "$2/$file" || exit; done
)
