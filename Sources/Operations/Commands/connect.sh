#!/bin/bash
## connect [USER]
##   Produce and consume a test record, then print connection settings for applications.
#if client-users
##   Save the user's client settings in secrets/USER, which git ignores.
#endif
run_connect() {
  local user=${1-} instance servers=$BOOTSTRAP_SERVERS
  choose_user
  load_resources
  instance=$(serving_instance)
#if advertises-addresses
  servers=$(aws ec2 describe-instances --instance-ids $(instances id state=running) --query "Reservations[].Instances[].[$ADVERTISED_FIELD]" |
    awk -v port="$ADVERTISED_PORT" 'NF && $1 != "None" {print $1 ":" port}' | paste -sd , -)
  [ "$servers" ] || fail "no instance has a $ADVERTISED_FIELD, which the listener on port $ADVERTISED_PORT advertises. Use public subnets."
#endif
  time_limit=240 call_node "$instance" try_record > /dev/null || fail "could not write and read a record. Check $self status."
  echo "Wrote a record to the topic \`first\` and read it back."
#if client-users
  local topic directory=secrets/$user
  topic=$(select_rows 'user topic' topic "user=$user" <<< "$CLIENT_USERS")
  save_client_files "$instance" "$user" "$directory" "$BOOTSTRAP_SERVERS"
  echo "The client settings are in ${self%/*}/$directory: client.properties for Java, and kcat.conf for librdkafka clients."
  print_expiry "$user"
  printf 'To test them, copy that directory to a machine in the VPC and run:\n\n'
  if [ "$topic" = first ]; then echo "    kcat -F kcat.conf -t first -C -e"; else echo "    kcat -F kcat.conf -L"; fi
#else
  printf 'Applications in the VPC connect to these bootstrap servers, without TLS or authentication:\n\n    %s\n' "$BOOTSTRAP_SERVERS"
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

# save_client_files INSTANCE USER DIRECTORY SERVERS
save_client_files() {
  (
    umask 077
    mkdir -p "$3"
    echo '*' > secrets/.gitignore
    call_node "$1" pack_client_files "$2" "$CLIENT_PROTOCOL" "$CLIENT_MECHANISM" "$4" | tar -x -f - -C "$3"
  ) || fail "could not download the client settings of $2. The error is shown above."
}
#endif
