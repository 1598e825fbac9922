#!/bin/bash
## connect [USER]
##   Produce and consume a test record, then print connection settings for applications.
#if client-users
##   Save the user's client settings in secrets/USER, which git ignores.
#endif
run_connect() {
  local user=${1-} instance servers=$BOOTSTRAP_SERVERS
#if client-users
  local topic directory
  user=${user:-${CLIENT_USERS%% *}}
  topic=$(select_rows 'user topic' topic "user=$user" <<< "$CLIENT_USERS")
  [ "$topic" ] || fail "unknown user $user. The users are: $(select_rows 'user topic' user <<< "$CLIENT_USERS" | xargs)"
#else
  [ -z "$user" ] || fail "this cluster has no users. Anyone who can reach it has full access."
#endif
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
  directory=secrets/$user
  (
    umask 077
    mkdir -p "$directory"
    echo '*' > secrets/.gitignore
    call_node "$instance" pack_client_files "$user" "$CLIENT_PROTOCOL" "$CLIENT_MECHANISM" "$BOOTSTRAP_SERVERS" | tar -x -f - -C "$directory"
  ) || fail "could not download the client settings of $user. The error is shown above."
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
