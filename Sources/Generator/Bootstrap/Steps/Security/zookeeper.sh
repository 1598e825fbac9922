#!/bin/bash
# Restricts ZooKeeper so that only Kafka can create and delete top-level znodes, such as /controller. Creates /kafka-manager
# beforehand, because Kafka Manager does not authenticate and could not create it later.
step_zookeeper() {
  # Leave the znodes open while some brokers do not authenticate yet.
  if [ "${ZOOKEEPER_ACL-}" ]; then
    return
  fi
  printf '%s\n' 'create /kafka-manager {}' 'setAcl / sasl:kafka:cdrwa,world:anyone:r' 'getAcl /' quit |
    zookeeper_shell | grep "'sasl,'kafka" > /dev/null || fail "could not restrict write access to ZooKeeper."
}

# Runs the commands on standard input, logged in as the broker.
zookeeper_shell() {
  tool env KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf timeout 5m zookeeper-shell "$ZOOKEEPER"
}
