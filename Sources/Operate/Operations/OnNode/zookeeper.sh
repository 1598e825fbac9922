# On a node: checks the ZooKeeper ensemble.
# check_quorum EXCLUDED_BROKER EXCLUDED_HOST: checks that every other ZooKeeper server is a leader or follower. With TLS, checks only that
# each accepts connections.
check_quorum() {
  local server probe='echo srvr >&3; grep -q Mode <&3'
  if print_variable KAFKA_ZOOKEEPER_SSL_CLIENT_ENABLE > /dev/null; then probe=true; fi
  for server in $(print_variable KAFKA_ZOOKEEPER_CONNECT | sed 's:/.*::' | tr , ' '); do
    [ "${server%:*}" = "$2" ] || docker exec broker timeout 20 bash -c "exec 3<> /dev/tcp/${server/://}; $probe" 2> /dev/null ||
      echo "ZooKeeper at $server is not responding"
  done
  if [ -z "$MIGRATING" ]; then return; fi
  # A broker in ZooKeeper mode cannot describe the controller quorum, so only check that the controllers accept connections.
  for server in $(print_variable KAFKA_CONTROLLER_QUORUM_VOTERS | sed 's/[0-9]*@//g; s/,/ /g'); do
    [ "${server%:*}" = "$2" ] || docker exec broker timeout 20 bash -c "exec 3<> /dev/tcp/${server/://}" 2> /dev/null ||
      echo "the controller at $server is not responding"
  done
}

# Reports if this node's ZooKeeper server, or during a migration its controller, has not joined its quorum.
check_own_voter() {
  local status
  has_zookeeper_status Mode || echo "its ZooKeeper server is not in the quorum"
  # A controller that cannot join exits again and again.
  status=$(docker ps -a -f 'name=^controller$' --format '{{.Status}}') || return
  [[ -z $status || $status =~ ^Up.*(minute|hour|day) ]] || echo "its controller has not been running for a minute"
}

# The servers of an ensemble are fixed.
check_voters() { :; }

print_variable() {
  # Ask the controller container first: during a migration, only it always has both the ZooKeeper and the KRaft settings.
  if [ "$MIGRATING" ] && docker exec controller printenv "$1" 2> /dev/null; then return; fi
  docker exec broker printenv "$1"
}

is_quorum_leader() { has_zookeeper_status leader; }

# has_zookeeper_status WORD: searches the statistics of this node's server, which it has only as part of a quorum.
has_zookeeper_status() {
  docker exec zookeeper bash -c 'exec 3<> /dev/tcp/localhost/$ZOOKEEPER_CLIENT_PORT; echo srvr >&3; grep "$0" <&3' "$1" &> /dev/null
}
