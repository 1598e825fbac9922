#!/bin/bash
# Registers the cluster with Kafka Manager.
step_kafka-manager() {
  # Kafka Manager also returns status 200 for errors, so the response is checked.
  sed -n 's/^KAFKA_MANAGER_PASSWORD=/user=admin:/p' "$MOUNT/.kafka-node" |
    curl -sSfm 20 -K - localhost:9000/clusters \
      --data-urlencode "zkHosts=$(docker exec kafka-manager printenv ZK_HOSTS)" \
      -d "name=$CLUSTER&kafkaVersion=2.2.0&securityProtocol=${SECURITY_PROTOCOL-PLAINTEXT}&pollConsumers=true" |
    grep -oE 'Done!|already exists'
}
