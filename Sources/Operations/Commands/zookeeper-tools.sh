#!/bin/bash
# A secured node has ZOOKEEPER, and only the broker's login may write there.
zookeeper_tool() { tool ${ZOOKEEPER:+env KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf} "$@"; }
zookeeper_servers() { echo "${ZOOKEEPER:-$(docker exec broker printenv KAFKA_ZOOKEEPER_CONNECT)}"; }
