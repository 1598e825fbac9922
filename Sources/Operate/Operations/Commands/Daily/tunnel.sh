# The command `tunnel`.
## tunnel [USER]
##   Forward Kafka to localhost until you press Ctrl-C, and print client settings. The tunnel carries less than 1 MB/s per broker.
##   If the cluster has Schema Registry, it is forwarded too. To give it another port: LOCAL_PORT=18081 ./cluster.sh tunnel
##   iam/developer.json allows this command. On a secured cluster, its holder needs an operator's secrets/USER from connect.
run_tunnel() {
  local user broker port instance directory registry_port=${LOCAL_PORT:-$REGISTRY_PORT}
  user=$(choose_user "$@")
  directory=secrets/$user/tunnel
  while read -r broker port; do
    add_session "$port" "$TUNNEL_PORT" "$broker" "broker $broker" "set tunnel.base_port in the profile, render, and run $self roll"
  done <<< "$TUNNEL_BROKERS"
  if [ "$REGISTRY_PORT" ]; then
    add_session "$registry_port" "$REGISTRY_PORT" "$REGISTRY_BROKERS" 'Schema Registry' "choose another: LOCAL_PORT=18081 $self tunnel"
  fi
  load_resources
  instance=$(running_instance)
  if has_agent "$instance"; then check_plugin; fi
  if [ "$CLIENT_USERS" ]; then
    prepare_client_files "$user" "$directory"
    echo "$JAVA_SETTING" >> "$directory/client.properties"
    echo "$LIBRDKAFKA_SETTING" >> "$directory/kcat.conf"
  fi
  log "Opening the tunnel to $CLUSTER."
  open_sessions
  for port in $(select_rows 'broker port' port <<< "$TUNNEL_BROKERS"); do
    if is_open "$port"; then
      print_tunnel_settings "$user" "$directory" "$registry_port"
      keep_sessions_open
    fi
  done
  fail "could not connect to any broker. The errors are shown above."
}

# prepare_client_files USER DIRECTORY: fetching the settings runs a command on a node, which the developer's policy denies.
prepare_client_files() (
  saved=secrets/$1 advice="an operator must run $self connect $1, and give you the directory ${self%/*}/secrets/$1"
  instance=$(running_instance)
  if time_limit=$(at_most 30) run_on_instance "$instance" true 2> "$scratch/error" || ! grep -q AccessDenied "$scratch/error"; then
    instance=$(serving_instance)
    save_client_files "$instance" "$1" "$2" "$TUNNEL_SERVERS"
    exit
  fi
  if [[ ! -s $saved/kcat.conf || ! -s $saved/client.properties ]] ||
    { [ -e "$saved/$1.pem" ] && ! openssl x509 -noout -checkend 0 -in "$saved/$1.pem" > /dev/null; }; then
    fail "the client settings of $1 are missing or have expired. With the developer's policy, $advice."
  fi
  log "Using the saved client settings, because you may not fetch the current ones. If Kafka rejects them, $advice."
  umask 077
  mkdir -p "$2"
  echo '*' > secrets/.gitignore
  find "$saved/" -maxdepth 1 -type f ! -name spring.properties -exec cp -f {} "$2" ';'
  for file in kcat.conf client.properties; do sed "s/^bootstrap.servers=.*/bootstrap.servers=$TUNNEL_SERVERS/" "$saved/$file" > "$2/$file"; done
)

# With the default fetch size of 50 MB, a fetch from a backlog takes longer than the request timeout, so a Java consumer never gets a record.
JAVA_SETTING=fetch.max.bytes=4000000
# librdkafka would also try ::1, but the Session Manager plugin listens only on 127.0.0.1.
LIBRDKAFKA_SETTING=broker.address.family=v4

# AWS supports no older plugin (Systems Manager user guide, "Session Manager plugin latest version and release history").
check_plugin() {
  local version page=https://docs.aws.amazon.com/systems-manager/latest/userguide/session-manager-working-with-install-plugin.html
  version=$(session-manager-plugin --version 2> /dev/null) || fail "the tunnel needs the Session Manager plugin. Install it: $page"
  awk -F . '{exit $1 * 1e8 + $2 * 1e4 + $3 < 100020764}' <<< "$version" ||
    fail "the tunnel needs version 1.2.764 or later of the Session Manager plugin, but you have $version. Upgrade it: $page"
}

# print_tunnel_settings USER DIRECTORY REGISTRY_PORT
print_tunnel_settings() {
  local user=$1 directory=$2 registry_port=$3 kcat topic=first
  printf '\nThe tunnel is open until you press Ctrl-C. It carries less than 1 MB/s per broker.\n'
  if [ "$CLIENT_USERS" ]; then
    kcat='kcat -F kcat.conf'
    topic=$(client_users topic "user=$user")
    printf '\nThe settings of user %s are in client.properties for Java, and in kcat.conf for librdkafka clients. Run clients in their directory:\n' "$user"
    printf '\n    cd %q\n%s' "$PWD/$directory" "$LIBRDKAFKA_NOTE"
  else
    kcat="kcat -b $TUNNEL_SERVERS -X $LIBRDKAFKA_SETTING"
    print_block 'Java clients:' "bootstrap.servers=$TUNNEL_SERVERS" "$JAVA_SETTING"
    print_block 'librdkafka clients (Python, Node.js, Go and .NET):' "bootstrap.servers=$TUNNEL_SERVERS" "$LIBRDKAFKA_SETTING"
  fi
  if [ "$REGISTRY_SCHEME" = https ]; then
    print_block 'Schema Registry:' "curl --cacert ca.pem --cert $user.pem https://localhost:$registry_port/subjects"
  elif [ "$REGISTRY_SCHEME" ]; then
    print_block 'Schema Registry:' "schema.registry.url=http://localhost:$registry_port"
  fi
  if [ "$topic" != first ]; then
    print_block 'To test the tunnel, run this in another terminal:' "$kcat -L"
    return
  fi
  print_block 'To write and read a record, run this in another terminal:' "echo hello | $kcat -t first -P" "$kcat -t first -C -e"
  if [ -z "$CREATES_TOPICS" ]; then printf '\nIf the topic `first` does not exist yet, %s connect creates it.\n' "$self"; fi
}

# print_block TITLE LINE...
print_block() {
  printf '\n%s\n\n' "$1"
  printf '    %s\n' "${@:2}"
}
