#!/bin/bash
# Prints the statistics of this node's server, which it has only as part of a quorum. `srvr` is the one command that every release
# allows (ZooKeeper administrator's guide, "ZooKeeper Commands").
ask_zookeeper() {
  docker exec zookeeper timeout 15 bash -c 'exec 3<> /dev/tcp/localhost/$ZOOKEEPER_CLIENT_PORT; echo srvr >&3; cat <&3' 2> /dev/null
}
