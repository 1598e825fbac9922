# On a node: runs the tools that need ZooKeeper.
# Logs in as the broker on secured nodes (where ZOOKEEPER is set), because only brokers may write to ZooKeeper.
zookeeper_tool() { tool ${ZOOKEEPER:+env KAFKA_OPTS=-Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf} "$@"; }
zookeeper_servers() { echo "${ZOOKEEPER:-$(docker exec broker printenv KAFKA_ZOOKEEPER_CONNECT)}"; }
