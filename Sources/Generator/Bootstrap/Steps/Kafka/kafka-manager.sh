#!/bin/bash
# Registers the cluster with Kafka Manager.
step_kafka-manager() {
  # A restart can remove the service, but not this step.
  grep -q kafka-manager: "$COMPOSE_FILE" || return 0
  # Check the text of the response, because Kafka Manager returns HTTP status 200 even for errors.
  # -x '' turns off any proxy.
  sed -n 's/^KAFKA_MANAGER_PASSWORD=/user=admin:/p' "$MOUNT/.kafka-node" |
    curl -sSfm 20 -x '' -K - localhost:9000/clusters \
      --data-urlencode "zkHosts=$(docker exec kafka-manager printenv ZK_HOSTS)" \
      -d "name=$CLUSTER&kafkaVersion=2.2.0&securityProtocol=${SECURITY_PROTOCOL-PLAINTEXT}&pollConsumers=true" |
    grep -oE 'Done!|already exists' || fail "Kafka Manager did not register the cluster. Run: sudo docker logs kafka-manager"
}
