#!/bin/bash
# A broker that owes nothing to this project, laid out like cp-all-in-one 5.3.1. The directories belong to 12345, but Kafka writes as root.
# Usage: hand-made.sh HOST_NAME
set -eu
mkfs.xfs -qf /dev/xvdf
mount --mkdir /dev/xvdf /data
install -d -o 12345 -g 12345 /data/kafka-data /data/zk-data /data/zk-txn-logs
systemctl start docker
docker network create kafka
docker run -d --name zookeeper --network kafka -e ZOOKEEPER_CLIENT_PORT=2181 \
  -v /data/zk-data:/var/lib/zookeeper/data -v /data/zk-txn-logs:/var/lib/zookeeper/log confluentinc/cp-zookeeper:5.3.1
docker run -d --name broker --network kafka --network-alias "$1" --restart on-failure -p 29092:29092 -p 9092:9092 -v /data/kafka-data:/var/lib/kafka/data \
  -e KAFKA_BROKER_ID=0 -e KAFKA_ZOOKEEPER_CONNECT=zookeeper:2181 -e KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR=1 -e KAFKA_LOG_RETENTION_HOURS=720 \
  -e KAFKA_DELETE_TOPIC_ENABLE=false -e KAFKA_LISTENER_SECURITY_PROTOCOL_MAP=PLAINTEXT:PLAINTEXT,PLAINTEXT_HOST:PLAINTEXT \
  -e "KAFKA_ADVERTISED_LISTENERS=PLAINTEXT://$1:29092,PLAINTEXT_HOST://localhost:9092" confluentinc/cp-kafka:5.3.1
