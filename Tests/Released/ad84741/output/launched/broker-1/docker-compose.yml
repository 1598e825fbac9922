services:
  broker:
    image: confluentinc/cp-kafka:8.3.0
    container_name: broker
    # The node's name for other containers.
    networks: {default: {aliases: [kafka.launched.internal]}}
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      CLUSTER_ID: UaWGmzG1V86EKvY52Srp8w
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka.launched.internal:9095
      KAFKA_CONTROLLER_LISTENER_NAMES: QUORUM
      KAFKA_BROKER_RACK: ap-northeast-2a
      # Clients use CLIENT.
      KAFKA_LISTENERS: INTERNAL://0.0.0.0:29094,CLIENT://0.0.0.0:9094,QUORUM://:9095
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://kafka.launched.internal:29094,CLIENT://kafka.launched.internal:9094
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:SSL,CLIENT:SASL_SSL,QUORUM:SSL
      KAFKA_INTER_BROKER_LISTENER_NAME: INTERNAL
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: 'false'
      KAFKA_DEFAULT_REPLICATION_FACTOR: 1
      KAFKA_MIN_INSYNC_REPLICAS: 1
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: 1
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: 1
      KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: 0
      KAFKA_SSL_KEYSTORE_TYPE: PKCS12
      KAFKA_SSL_KEYSTORE_LOCATION: /etc/kafka/secrets/node.p12
      KAFKA_SSL_KEYSTORE_PASSWORD: ${KEY_STORE_PASSWORD}
      KAFKA_SSL_TRUSTSTORE_LOCATION: /etc/kafka/secrets/ca.jks
      KAFKA_SSL_CLIENT_AUTH: required
      KAFKA_AUTHORIZER_CLASS_NAME: org.apache.kafka.metadata.authorizer.StandardAuthorizer
      KAFKA_SUPER_USERS: User:CN=kafka
      KAFKA_SASL_ENABLED_MECHANISMS: SCRAM-SHA-512
      KAFKA_HEAP_OPTS: -Xms1024m -Xmx1024m -XX:+ExitOnOutOfMemoryError
      KAFKA_OPTS: -Djava.security.auth.login.config=/etc/kafka/secrets/jaas.conf
    ports:
    - '127.0.0.1:29094:29094'
    - '9094:9094'
    volumes:
    - /data/kafka-data:/var/lib/kafka/data
    - /data/.certificates/broker:/etc/kafka/secrets:ro
    restart: unless-stopped
    stop_grace_period: 5m
    ulimits: {nofile: 100000}
    security_opt: ['no-new-privileges:true']
    cap_drop: [ALL]
