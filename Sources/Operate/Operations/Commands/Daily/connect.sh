# The command `connect`.
## connect [USER]
##   Produce and consume a test record, then print connection settings for applications.
##   On a secured cluster, log in as the user, and save its client settings in secrets/USER, which git ignores. This runs as root on a
##   node, so anyone who may run it can read the certificate authority (CA).
run_connect() {
  local user instance servers=$BOOTSTRAP_SERVERS listed=''
  user=$(choose_user "$@")
  load_resources
  instance=$(serving_instance)
  if [ "$ADVERTISED_FIELD" ]; then
    servers=$(advertised_servers)
    [ "$servers" ] || fail "no instance has a $ADVERTISED_FIELD, which the listener on port $ADVERTISED_PORT advertises. Use public subnets."
    # A host name without a domain has no DNS record.
    if [[ $BOOTSTRAP_SERVERS != *.* ]]; then listed=$servers; fi
  fi
  time_limit=240 call_node "$instance" try_record > /dev/null || fail "could not write and read a record. Check $self status."
  echo "Wrote a record to the topic \`first\` and read it back."
  if [ "$CLIENT_USERS" ]; then
    local topic directory=secrets/$user
    topic=$(client_users topic "user=$user")
    save_client_files "$instance" "$user" "$directory" "${listed:-$BOOTSTRAP_SERVERS}"
    (umask 077 && print_spring_settings "$directory/client.properties" | fill_in "$servers" "$user" > "$directory/spring.properties")
    echo "Logged in as $user. The client settings are in ${self%/*}/$directory: client.properties for Java, spring.properties for Spring Boot," \
      "and kcat.conf for librdkafka clients. Run your application in a copy of that directory. These files hold the credentials, so do not commit them."
    print_expiry "$user"
    printf 'To test them, copy that directory to a machine in the VPC and run:\n\n'
    if [ "$topic" = first ]; then echo "    kcat -F kcat.conf -t first -C -e"; else echo "    kcat -F kcat.conf -L"; fi
  else
    printf 'Applications connect to these bootstrap servers, without TLS or authentication:\n\n    %s\n' "${listed:-$BOOTSTRAP_SERVERS}"
    advise_on_clients
  fi
  if [ "$ADVERTISED_FIELD" ]; then
    printf '\nThe examples use the addresses that port %s advertises. They can change when an instance is stopped or replaced.\n' "$ADVERTISED_PORT"
  fi
  fill_in "$servers" "$user" <<< "$CLIENT_EXAMPLES"
}

# fill_in SERVERS USER
fill_in() { sed "s|@SERVERS@|$1|g; s|@HOST@|${1%%:*}|g; s|@USER@|$2|g"; }

# print_spring_settings CLIENT_PROPERTIES: the registry's client reads its TLS settings only under its own prefix.
print_spring_settings() {
  echo "$SPRING_SETTINGS"
  sed '/^bootstrap[.]servers=/d; s|^|spring.kafka.properties.|' "$1"
  if [[ $SPRING_SETTINGS = *=https://* ]]; then sed -n 's/^ssl[.]/spring.kafka.properties.schema.registry.&/p' "$1"; fi
}

# Prints the bootstrap servers of the listener that advertises the instances' addresses.
advertised_servers() {
  aws ec2 describe-instances --instance-ids $(instances id state=running) --query "Reservations[].Instances[].[$ADVERTISED_FIELD]" |
    awk -v port="$ADVERTISED_PORT" 'NF && $1 != "None" {print $1 ":" port}' | paste -sd , -
}
