#!/bin/bash
# become_broker ID VOLUME: installs the settings and the compose file of the broker that the volume is tagged for.
become_broker() {
  local files=/etc/kafka-node/broker-$1
  [ -e "$files.env" ] || fail "$2 is tagged for broker $1, which is not in the profile. Correct its tag kafka-broker-id."
  cp "$files.yml" /etc/kafka-node/docker-compose.yml
  # After a power loss, the settings must not exist without the compose file.
  sync
  cp "$files.env" /etc/kafka-node/broker.env
  echo "kafka-node: this instance is now broker $1."
}
