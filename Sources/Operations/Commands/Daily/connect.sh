#!/bin/bash
## connect [USER]
##   Produce and consume a test record, then print connection settings for applications.
#if client-users
##   Log in as the user, and save its client settings in secrets/USER, which git ignores. This runs as root on a node, so anyone
##   who may run it can read the certificate authority (CA).
#endif
run_connect() {
  local user=${1-} instance servers=$BOOTSTRAP_SERVERS listed=''
  choose_user
  load_resources
  instance=$(serving_instance)
#if advertises-addresses
  servers=$(aws ec2 describe-instances --instance-ids $(instances id state=running) --query "Reservations[].Instances[].[$ADVERTISED_FIELD]" |
    awk -v port="$ADVERTISED_PORT" 'NF && $1 != "None" {print $1 ":" port}' | paste -sd , -)
  [ "$servers" ] || fail "no instance has a $ADVERTISED_FIELD, which the listener on port $ADVERTISED_PORT advertises. Use public subnets."
  # A host name without a domain has no DNS record.
  if [[ $BOOTSTRAP_SERVERS != *.* ]]; then listed=$servers; fi
#endif
  time_limit=240 call_node "$instance" try_record > /dev/null || fail "could not write and read a record. Check $self status."
  echo "Wrote a record to the topic \`first\` and read it back."
#if client-users
  local topic directory=secrets/$user
  topic=$(select_rows 'user topic' topic "user=$user" <<< "$CLIENT_USERS")
  save_client_files "$instance" "$user" "$directory" "$BOOTSTRAP_SERVERS"
  echo "Logged in as $user. The client settings are in ${self%/*}/$directory: client.properties for Java, and kcat.conf for librdkafka clients."
  print_expiry "$user"
  printf 'To test them, copy that directory to a machine in the VPC and run:\n\n'
  if [ "$topic" = first ]; then echo "    kcat -F kcat.conf -t first -C -e"; else echo "    kcat -F kcat.conf -L"; fi
#else
  printf 'Applications in the VPC connect to these bootstrap servers, without TLS or authentication:\n\n    %s\n' "${listed:-$BOOTSTRAP_SERVERS}"
#endif
#if advertises-addresses
  printf '\nThe examples use the addresses that port %s advertises. They can change when an instance is stopped or replaced.\n' "$ADVERTISED_PORT"
#endif
  printf '%s\n' "${CLIENT_EXAMPLES//@SERVERS@/$servers}"
}

# Checks `user`, or sets it to the cluster's first user if it is empty.
choose_user() {
#if client-users
  user=${user:-${CLIENT_USERS%% *}}
  [ "$(select_rows 'user topic' user "user=$user" <<< "$CLIENT_USERS")" ] ||
    fail "unknown user $user. The users are: $(select_rows 'user topic' user <<< "$CLIENT_USERS" | xargs)"
#else
  [ -z "$user" ] || fail "this cluster has no users. Anyone who can reach it has full access."
#endif
}
#if client-users

# save_client_files INSTANCE USER DIRECTORY SERVERS: saves only settings that Kafka has accepted. A changed password is stored only on the
# node where it was changed, so the other nodes are tried after INSTANCE.
save_client_files() {
  local instance errors=$scratch/client.errors time_limit=$((120 + 15 * $(wc -w <<< "$BROKERS")))
  for instance in "$1" $(instances id state=running "id!=$1"); do
    if call_node "$instance" pack_client_files "$2" "$CLIENT_PROTOCOL" "$CLIENT_MECHANISM" "$4" "${BOOTSTRAP_SERVERS##*:}" \
      > "$scratch/client.tar" 2> "$scratch/error"; then
      (umask 077 && mkdir -p "$3" && echo '*' > secrets/.gitignore && tar -x -f "$scratch/client.tar" -C "$3") ||
        fail "could not save the client settings of $2 in ${self%/*}/$3."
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
#endif
